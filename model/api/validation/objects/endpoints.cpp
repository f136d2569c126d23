// Validation of Endpoints (pkg/apis/core/validation) and of EndpointSlices
// (pkg/apis/discovery/validation).
#include "api/validation/addresses.h"
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation::objects {
namespace {

void checkSliceAddress(const Field& address, const std::string& type) {
    if (type == "FQDN") {
        if (address.need()) checkDomainName(address, 2);
        return;
    }
    if (type != "IPv4" && type != "IPv6") return;
    if (familyOf(address.text()) != type) address.invalid("must be a valid " + type + " address");
    address.follows(routableIpErrors);
}

void checkSliceEndpoint(const Field& endpoint, const std::string& type) {
    const Field addresses = endpoint["addresses"];
    endpoint.check("Endpoint");
    for (const Field& address : addresses.items()) checkSliceAddress(address, type);
    endpoint.check("Endpoint", "afterAddresses");
    if (endpoint["hints"]["forZones"].maxItems(8)) endpoint["hints"].check("EndpointHints");
}

} // namespace

void endpoints(const Field& object) {
    for (const Field& subset : object["subsets"].items()) {
        if (!subset["addresses"] && !subset["notReadyAddresses"])
            subset.required("must specify `addresses` or `notReadyAddresses`");
        subset.check("EndpointSubset");
        for (const Field& port : subset["ports"].items()) {
            if (subset["ports"].size() > 1) port["name"].need();
            port.check("EndpointPort");
        }
    }
}

void endpointSlice(const Field& object) {
    const Field type = object["addressType"];
    if (object["endpoints"].maxItems(1000))
        for (const Field& endpoint : object["endpoints"].items())
            checkSliceEndpoint(endpoint, type.text());
    if (object["ports"].maxItems(20000)) object.check("EndpointSlice", "ports");
}

void sliceChange(const Field& object, const Field& old) {
    object["addressType"].keeps(old["addressType"]);
}

} // namespace maqueta::api::validation::objects
