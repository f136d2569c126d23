// What the inspector says about one part: texts and links, read from the world on its thread.
#pragma once

#include "app/session/reasons.h"
#include "picture/picture.h"
#include "trace/trace.h"
#include "views/canvas/part.h"
#include "views/inspector/facts.h"

namespace maqueta::application {
struct Graph;
}
namespace maqueta::history {
class History;
}

namespace maqueta::app {

using Inspection = views::Facts;

// The graph of the same moment adds the problems of an object. With `hidesCauses` troubles have
// their symptoms alone. Whoever asks often passes the whole picture of that moment, because
// painting it from nothing takes long in a large cluster.
Inspection inspect(const history::History& history, ReasonsDesk& desk, const views::Part& part,
                   const application::Graph* graph = nullptr, bool hidesCauses = false,
                   std::optional<cluster::Picture> whole = {});

} // namespace maqueta::app
