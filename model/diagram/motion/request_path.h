// The way of a followed request on the board: how far it has come, what lies before it, and where
// its four questions are decided. It takes the roads, and passes beside words.
#pragma once

#include "diagram/layout/layout.h"

#include <optional>
#include <vector>

namespace maqueta::diagram {

// The leg whose answer was given last: that is what the board and the panel tell of. Nothing while
// no request is followed.
std::optional<std::size_t> legNow(const cluster::Picture& picture);

struct RequestPath {
    struct Mark {
        cluster::Question question = cluster::Question::Where;
        Point at;
        bool answered = false;
        bool good = true;
    };
    // Between the two parts of the way stand the node's rules.
    std::vector<Road> gone;
    std::vector<Road> ahead;
    Point now;                  // where it is
    std::optional<Point> dns;   // of the cluster's DNS, where it answers on a control plane
    bool lost = false;          // it ends here
    std::vector<Mark> marks;    // only of questions whose place is on the board
    std::int32_t deciding = -1; // the machine whose rules choose the pod
    std::int32_t from = -1;     // index into Picture::pods; -1 = somebody outside
    std::int32_t to = -1;       // the pod that gets it, once that is known
    std::int32_t towards = -1;  // its machine
};

// The subject of the layout has to be traffic.
RequestPath pathOf(const cluster::Picture& picture, const Layout& layout,
                   const cluster::RequestLeg& leg);

} // namespace maqueta::diagram
