// "/api/v1/componentstatuses": what an API server hears when it asks the scheduler and the
// controller manager of its machine, and etcd, how they are.
#pragma once

#include "app/server/handler/request_info.h"
#include "app/server/handler/world_backend.h"

namespace maqueta::app {

HttpResponse componentPage(const RequestInfo& asked, const WorldBackend& backend);

} // namespace maqueta::app
