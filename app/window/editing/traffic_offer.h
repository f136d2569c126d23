// What the button behind the caption does in the Traffic view.
#pragma once

#include "application/wiring/wire.h"
#include "views/canvas/frame.h"

namespace maqueta::app {

// The edit that would let the told request through its policy. It may be empty.
application::Wire fixOfBlockedRequest(const views::Frame& frame);
// A request to the open record: from a pod that calls it, or else from any other, or from outside.
cluster::SendRequest firstRequestTo(const application::ObjectId& open, const views::Frame& frame);

} // namespace maqueta::app
