// The search finds the teacher's own exercise for some hand-ins. The copy inside a hand-in only
// says what to look for, and is never graded against. It reads files, so it runs on a worker. Among
// files with the right id and version, one with a solution wins.
#pragma once

#include "app/course/hand_in_files.h"
#include "lessons/performance.h"

#include <QStringList>

namespace maqueta::app {

struct FoundExercise {
    std::shared_ptr<const lessons::Lesson> lesson; // Null when none was found.
    QString name = {}; // The lesson's path, or the id of a built-in one.
    // The title in most submissions. Empty when no file is a submission.
    lessons::Words claimedTitle = {};
};

base::Result<FoundExercise> loadExercise(const QString& name);

// `known` names the teacher's lessons. The folders of `paths` are searched after them. Only an
// exercise with the id and the version of most hand-ins is taken.
FoundExercise findExercise(const QList<HandInFile>& handIns, const QStringList& paths,
                           QStringList known, const std::atomic<bool>& stop);

} // namespace maqueta::app
