// Validation of Endpoints (pkg/apis/core/validation) and of EndpointSlices
// (pkg/apis/discovery/validation).
#include "api/validation/addresses.h"
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation::objects {
namespace {

void checkSubsetAddress(const Field& address) {
    address["ip"].follows(ipErrors);
    if (address["hostname"]) address["hostname"].follows(dns1123LabelErrors);
    if (address["nodeName"]) address["nodeName"].follows(dns1123SubdomainErrors);
    address["ip"].follows(routableIpErrors);
}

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
    const Field addresses = endpoint["addresses"], zones = endpoint["hints"]["forZones"];
    addresses.need("must contain at least 1 address");
    checkItemCount(addresses, 100);
    for (const Field& address : addresses.items()) checkSliceAddress(address, type);
    if (endpoint["nodeName"]) endpoint["nodeName"].follows(dns1123SubdomainErrors);
    if (endpoint["hostname"]) endpoint["hostname"].follows(dns1123LabelErrors);
    if (!checkItemCount(zones, 8)) return;
    std::set<std::string> seen;
    for (const Field& zone : zones.items()) {
        checkUnique(zone["name"], seen);
        zone["name"].follows(labelValueErrors);
    }
}

} // namespace

void endpoints(const Field& object) {
    for (const Field& subset : object["subsets"].items()) {
        if (!subset["addresses"] && !subset["notReadyAddresses"])
            subset.required("must specify `addresses` or `notReadyAddresses`");
        for (const char* list : {"addresses", "notReadyAddresses"})
            for (const Field& address : subset[list].items()) checkSubsetAddress(address);
        for (const Field& port : subset["ports"].items()) {
            if (port["name"])
                port["name"].follows(dns1123LabelErrors);
            else if (subset["ports"].size() > 1)
                port["name"].required();
            checkPort(port["port"]);
            checkProtocol(port["protocol"]);
            if (port["appProtocol"]) port["appProtocol"].follows(qualifiedNameErrors);
        }
    }
}

void endpointSlice(const Field& object) {
    const Field type = object["addressType"];
    if (type.need()) type.oneOf({"FQDN", "IPv4", "IPv6"});
    if (checkItemCount(object["endpoints"], 1000))
        for (const Field& endpoint : object["endpoints"].items())
            checkSliceEndpoint(endpoint, type.text());
    if (!checkItemCount(object["ports"], 20000)) return;
    std::set<std::string> names;
    for (const Field& port : object["ports"].items()) {
        if (!port["name"].empty()) port["name"].follows(dns1123LabelErrors);
        checkUnique(port["name"], names);
        checkProtocol(port["protocol"]);
        if (port["appProtocol"]) port["appProtocol"].follows(qualifiedNameErrors);
    }
}

void sliceChange(const Field& object, const Field& old) {
    object["addressType"].keeps(old["addressType"]);
}

} // namespace maqueta::api::validation::objects
