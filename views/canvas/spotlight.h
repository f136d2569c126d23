// Which parts of the diagram a story's step is about. The others are drawn pale.
#pragma once

#include "picture/picture.h"
#include "story/story.h"
#include "views/canvas/part.h"

#include <QVector>

namespace maqueta::views {

struct Spotlight {
    Part actor;           // It is filled with ink.
    QVector<Part> lit;    // Empty when the step is about the whole cluster.
    bool records = false; // The step is about all of them.
};

Spotlight spotlightOf(const story::Step& step, const cluster::Picture& picture);
// Adds the parts that a lesson speaks of. The first acts if it is a process, unless they are
// choices.
Spotlight spotlightOf(const QVector<Part>& parts, Spotlight ofStep, bool areChoices);

} // namespace maqueta::views
