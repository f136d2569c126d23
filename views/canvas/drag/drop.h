// What can be dropped where, and what the label at the pointer says before release.
#pragma once

#include "application/wiring/wire.h"
#include "picture/picture.h"
#include "picture/words/scheduler_choice.h"
#include "views/canvas/drag/drag_item.h"
#include "views/canvas/part.h"

#include <QVector>

namespace maqueta::views {

struct DropVerdict {
    bool accepted = false;
    QString says;        // what will happen, or why it cannot
    bool ground = false; // it is not meant for one part: the whole picture takes it
    QString detail = {};
};

// What the drop of a workload would bring.
struct NewPods {
    int count = 0;
    cluster::SchedulerChoice choice = {}; // for the first of them
};

struct DropContext : NewPods {
    bool pinned = false; // Shift is held
};

// Returns the object that a new one of this kind is joined to when it is dropped on the target: a
// Service for a router, and for most others a workload, also through one of its pods. It returns
// none where the new object stands alone.
Part partnerOfNew(std::string_view kind, const Part& target, const cluster::Picture& picture);
// Returns what the drop of a new object writes, on any subject without a board.
application::Wire wireOfDrop(std::string_view kind, const Part& target,
                             const cluster::Picture& picture, const application::Graph& graph);
// A new policy keeps these Services open.
std::vector<application::ObjectId> servicesWithVisitors(const cluster::Picture& picture);
// Says whether the object is a pod, or of a built-in kind that makes pods.
bool makesPods(const ObjectReference& object);

// Whether a nodeSelector would move its pods. Those of a DaemonSet would only become fewer.
bool canBePinned(const ObjectReference& workload);

// `target` may be none: empty ground.
DropVerdict judgeDrop(const DragItem& item, const Part& target, const cluster::Picture& picture,
                      const DropContext& context = {});

// The target if it is a Service or a router, else the first Service that leads to its pods.
Part doorOfVisitors(const Part& target, const cluster::Picture& picture);

} // namespace maqueta::views
