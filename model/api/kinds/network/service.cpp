#include "api/kinds/network/service.h"

#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

const Service& readService(const Object& service) {
    return codec::readCached<Service>(service.rest);
}

Endpoints readEndpoints(const Object& endpoints) {
    return readKept<Endpoints>(endpoints);
}

EndpointSlice readEndpointSlice(const Object& slice) {
    return readKept<EndpointSlice>(slice);
}

} // namespace maqueta::api
