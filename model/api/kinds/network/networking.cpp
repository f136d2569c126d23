#include "api/kinds/network/networking.h"

#include "api/codec/typed.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {

const Ingress& readIngress(const Object& ingress) {
    return codec::readCached<Ingress>(ingress.rest);
}

const IngressClass& readIngressClass(const Object& ingressClass) {
    return codec::readCached<IngressClass>(ingressClass.rest);
}

bool read(const base::Json& json, Cidr& out) {
    if (json.is_string()) out.range = network::readIpRange(json.get_ref<const std::string&>());
    return out.range.has_value();
}

bool NetworkPolicy::hasType(std::string_view type) const {
    // The API's default is Ingress, and also Egress when there is a rule for it.
    if (policyTypes.empty()) return type == "Ingress" || !egress.empty();
    return base::isAmong(type, policyTypes);
}

const NetworkPolicy& readNetworkPolicy(const Object& policy) {
    return codec::readCached<NetworkPolicy>(policy.rest);
}

} // namespace maqueta::api
