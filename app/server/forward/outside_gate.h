// The one way by which a request from the real computer enters the cluster: through port-forward,
// proxy, or a port for the browser.
//
// Each request stays in the simulation file, which students hand in. A browser sends the cookies of
// all of localhost to each of its ports, and any header may hold a key. So only a few allowed
// headers pass, and those that an Ingress or a route matches on, unless they are logins. The
// terminal's own requests keep all: those were typed in the simulation, and its relay marks them.
#pragma once

#include "app/server/handler/api_handler.h"

namespace maqueta::app {

class OutsideGate {
public:
    // Performs the action without what must not be saved. Tells the user of dropped credentials,
    // once for each session.
    base::Status connect(ServedCluster& cluster, cluster::ConnectToPod act);

private:
    std::string toldOf_; // The session and the headers of the last notice.
};

// `mark` is the ServedCluster::relayMark() of the server that will get the request.
std::string withRelayMark(std::string request, const std::string& mark);

} // namespace maqueta::app
