// Validation of NetworkPolicies (pkg/apis/networking/validation).
#include "api/validation/addresses.h"
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation::objects {
namespace {

void checkIpBlock(const Field& block) {
    const Field cidr = block["cidr"];
    if (!cidr.need()) return;
    const auto whole = parseCidr(cidr.text());
    checkCidr(cidr);
    if (!whole) return;
    for (const Field& except : block["except"].items()) {
        const auto part = parseCidr(except.text());
        if (!part)
            except.follows(cidrErrors);
        else if (part->bits <= whole->bits || !whole->contains(part->address))
            except.invalid("must be a strict subset of `cidr`");
    }
}

} // namespace

void checkPeer(const Field& peer) {
    const bool selects = peer["podSelector"] || peer["namespaceSelector"];
    if (!peer["ipBlock"]) {
        if (!selects) peer.required("must specify a peer");
        return;
    }
    checkIpBlock(peer["ipBlock"]);
    if (selects) peer.forbidden("may not specify both ipBlock and another peer");
}

void checkPolicyPort(const Field& entry) {
    const Field port = entry["port"], end = entry["endPort"];
    if (end && port.json().is_string())
        end.invalid("may not be specified when `port` is non-numeric");
    if (end && !port) end.invalid("may not be specified when `port` is not specified");
    if (port) checkPort(port);
    if (!end || !port.json().is_number()) return;
    if (end.number() < port.number())
        port.under(end).invalid("must be greater than or equal to `port`");
    checkPort(end);
}

void networkPolicy(const Field& object) {
    const Field types = object["spec"]["policyTypes"];
    if (types.size() > 2)
        return types.invalidAs(types.shownList("networking.PolicyType"),
                               "may not specify more than two policyTypes");
    object["spec"].check("NetworkPolicySpec", "types");
}

} // namespace maqueta::api::validation::objects
