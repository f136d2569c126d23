#include "app/server/handler/leases.h"

#include "api/codec/parts.h"
#include "api/http/route.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::int64_t usualLeaseSeconds = 15; // client-go's leader election uses it.
constexpr std::int64_t longestLeaseSeconds = 3600;

const base::Json& inLease(const cluster::ClientRequest& write, const char* part) {
    static const base::Json absent;
    return write.body ? api::codec::at(*write.body, part) : absent;
}

std::string leaseHolderOf(const cluster::ClientRequest& write) {
    return api::codec::textAt(inLease(write, "spec"), "holderIdentity").str();
}

// "namespace/name"; empty when the request is about no Lease.
std::string leaseNameOf(const cluster::ClientRequest& write) {
    const auto route = api::http::routeOf(api::http::parseUrl(write.path));
    if (!route || route->group != "coordination.k8s.io" || route->plural != "leases") return {};
    const base::Text inBody = api::codec::textAt(inLease(write, "metadata"), "name");
    return route->ns + "/" + (route->name.empty() ? inBody.str() : route->name);
}

} // namespace

// Whoever takes a Lease or gives it up sets acquireTime and renewTime to the same moment
// (client-go/tools/leaderelection). A request with a session is a command that somebody typed.
LeaseWrite leaseWriteOf(const cluster::ClientRequest& request) {
    const base::Json& spec = inLease(request, "spec");
    const base::Text renewed = api::codec::textAt(spec, "renewTime");
    if (renewed.empty() || leaseNameOf(request).empty()) return LeaseWrite::None;
    if (!request.session.empty())
        return request.method == "PATCH" && request.body->size() == 1 && spec.size() == 1
                   ? LeaseWrite::Renewal
                   : LeaseWrite::None;
    const bool claims =
        request.method == "POST" || renewed == api::codec::textAt(spec, "acquireTime");
    return claims ? LeaseWrite::Claim : LeaseWrite::Renewal;
}

bool renewsLease(const cluster::Intervention& act) {
    const auto* request = std::get_if<cluster::ClientRequest>(&act);
    return request && leaseWriteOf(*request) == LeaseWrite::Renewal;
}

void UnstoredLeases::hold(const cluster::ClientRequest& write, std::int64_t now) {
    const std::int64_t seconds =
        api::codec::numberAt(inLease(write, "spec"), "leaseDurationSeconds", usualLeaseSeconds);
    holders_[leaseNameOf(write)] = {leaseHolderOf(write),
                                    now + std::min(seconds, longestLeaseSeconds)};
}

void UnstoredLeases::forget(const cluster::ClientRequest& write) {
    holders_.erase(leaseNameOf(write));
}

// Only its holder gives a Lease up, and that write names nobody.
bool UnstoredLeases::heldByAnother(const cluster::ClientRequest& write, std::int64_t now) const {
    const auto held = holders_.find(leaseNameOf(write));
    if (held == holders_.end() || now > held->second.until) return false;
    const std::string asks = leaseHolderOf(write);
    return !asks.empty() && !held->second.identity.empty() && asks != held->second.identity;
}

} // namespace maqueta::app
