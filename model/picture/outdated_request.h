// A followed request is a past event. Once the cause of its failure is gone, the picture drops it,
// so that it is not drawn over a cluster in which it would succeed.
#pragma once

#include "api/view/cluster_view.h"
#include "traffic/known.h"
#include "visits/followed.h"

namespace maqueta::cluster {

// False for a leg that has not failed, and for a cause that cannot be checked without sending.
bool hasLostItsCause(const RequestLeg& leg, const traffic::Known& known,
                     const api::ClusterView& view, bool hasFaults);

} // namespace maqueta::cluster
