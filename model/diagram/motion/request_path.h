// The path of a followed request in the diagram: how far it has come, what lies ahead, and where
// its four questions are decided. It follows the links and avoids text.
#pragma once

#include "diagram/layout/layout.h"

#include <optional>
#include <vector>

namespace maqueta::diagram {

// The leg that was answered last, which the diagram and the panel show. Empty while no request is
// followed.
std::optional<std::size_t> legNow(const cluster::Picture& picture);

struct RequestPath {
    struct Mark {
        cluster::Question question = cluster::Question::Where;
        Point at;
        bool answered = false;
        bool good = true;
    };
    // The node's rules lie between `gone` and `ahead`.
    std::vector<Road> gone;
    std::vector<Road> ahead;
    Point now;                  // the request's position
    std::optional<Point> dns;   // of the cluster's DNS, where it answers on a control plane
    bool lost = false;          // the request ends at `now`
    std::vector<Mark> marks;    // only of questions whose place is in the diagram
    std::int32_t deciding = -1; // the machine whose rules choose the pod
    std::int32_t from = -1;     // index into Picture::pods; -1 = somebody outside
    std::int32_t to = -1;       // the pod that gets it, once that is known
    std::int32_t towards = -1;  // its machine
};

// Requires a layout of the Traffic view.
RequestPath pathOf(const cluster::Picture& picture, const Layout& layout,
                   const cluster::RequestLeg& leg);

} // namespace maqueta::diagram
