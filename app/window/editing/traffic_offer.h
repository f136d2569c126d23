// What the button behind the caption does in the Traffic view.
#pragma once

#include "application/wiring/wire.h"
#include "views/canvas/frame.h"

namespace maqueta::app {

// The edit that would let the told request through its policy. It may be empty.
application::Wire fixOfBlockedRequest(const views::Frame& frame);
// One request for each rule of an Ingress, a Gateway or a route, with its host and path. It is
// empty for any other object.
std::vector<std::pair<QString, cluster::SendRequest>>
requestsThrough(const application::ObjectId& router, const cluster::Picture& now);
// A request to the open record: from a pod that calls it, or else from any other, or from outside.
cluster::SendRequest firstRequestTo(const application::ObjectId& open, const views::Frame& frame);

} // namespace maqueta::app
