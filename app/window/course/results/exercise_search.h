// The search finds the teacher's own exercise for some hand-ins. The copy inside a hand-in only
// says what to look for, and is never graded against. It reads files, so it runs on a worker.
#pragma once

#include "lessons/performance.h"

#include <QStringList>

namespace maqueta::app {

struct FoundExercise {
    std::shared_ptr<const lessons::Lesson> lesson; // It is null when none was found.
    QString name = {}; // It is the lesson's path, or the id of a built-in one.
    // Most hand-ins claim this. It is empty when no file is a hand-in.
    lessons::Words claimedTitle = {};
};

base::Result<FoundExercise> loadExercise(const QString& name);

// `known` names the teacher's lessons. The folders of `paths` are searched after them. Only an
// exercise with the id and the version of most hand-ins is taken.
FoundExercise findExercise(const QStringList& handIns, const QStringList& paths, QStringList known,
                           const std::atomic<bool>& stop);

} // namespace maqueta::app
