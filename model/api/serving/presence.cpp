#include "api/serving/presence.h"

#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/kinds/lease.h"
#include "api/kinds/network/service.h"
#include "api/names.h"
#include "api/registry/registry.h"
#include "api/view/manifests.h"
#include "base/bytes/digest.h"
#include "base/hash.h"

namespace maqueta::api {

ObjectRef identityLease(const Text& hostname, sim::Time startedAt) {
    std::string name = "apiserver-";
    for (const char byte : base::sha256(hostname).substr(0, 26))
        name += "abcdefghijklmnopqrstuvwxyz234567"[byte & 31];
    sim::Rng own(base::hashBytes(name, static_cast<std::uint64_t>(startedAt.ns)));
    const auto lease = base::makeRef<Lease>();
    lease->meta.ns = names::systemNamespace;
    lease->meta.name = name;
    lease->meta.labels.set(identityLabel, "kube-apiserver");
    lease->meta.labels.set(names::labelHostname, hostname);
    lease->holderIdentity = name + "_" + newUid(own);
    lease->leaseDurationSeconds = static_cast<std::int32_t>(identityDuration.wholeSeconds());
    return lease;
}

base::Ref<Object> endpointsOfApiServers(const std::vector<Text>& addresses) {
    base::Json subset;
    for (const Text& ip : addresses) subset["addresses"].push_back({{"ip", ip.view()}});
    subset["ports"].push_back({{"name", "https"}, {"port", 6443}, {"protocol", "TCP"}});

    const auto endpoints = base::makeRef<Kept>(Kind::Endpoints);
    endpoints->meta.ns = "default";
    endpoints->meta.name = "kubernetes";
    endpoints->meta.labels.set("endpointslice.kubernetes.io/skip-mirror", "true");
    endpoints->rest = base::shareJson({{"subsets", base::Json::array({subset})}});
    return endpoints;
}

std::vector<Text> addressesIn(const Object& endpoints) {
    std::vector<Text> addresses;
    for (const EndpointSubset& subset : readEndpoints(endpoints).subsets)
        for (const EndpointAddress& address : subset.addresses) addresses.push_back(address.ip);
    return addresses;
}

base::Ref<Object> sliceOfApiServers(const Object& endpoints) {
    const Located from{codec::valueOf(endpoints.rest)};
    base::Json content = {{"addressType", "IPv4"}};
    for (const Located& ip : from.all("subsets.addresses.ip"))
        content["endpoints"].push_back(
            {{"addresses", base::Json::array({ip.value})}, {"conditions", {{"ready", true}}}});
    for (const Located& port : from.all("subsets.ports")) content["ports"].push_back(port.value);
    const auto slice = base::makeRef<Kept>(Kind::EndpointSlice);
    slice->meta.ns = endpoints.meta.ns;
    slice->meta.name = endpoints.meta.name;
    slice->meta.labels.set("kubernetes.io/service-name", endpoints.meta.name);
    slice->rest = base::shareJson(std::move(content));
    return slice;
}

} // namespace maqueta::api
