#include "app/server/forward/outside_gate.h"

#include "acts/request_headers.h"
#include "base/strings.h"
#include "traffic/http/proxies.h"
#include "traffic/known.h"

#include <set>

namespace maqueta::app {
namespace {

std::string relayHeaderOf(const std::string& mark) {
    return "Maqueta-Relay: " + mark + "\r\n";
}

// Returns whether the request had it.
bool takeRelayMark(std::string& request, const std::string& mark) {
    const std::string header = relayHeaderOf(mark);
    const std::size_t at = mark.empty() ? std::string::npos : request.find(header);
    if (at == std::string::npos) return false;

    request.erase(at, header.size());
    return true;
}

// What a server needs to read a request and to choose its answer. Without the conditions of a
// cache, no server answers 304.
constexpr std::string_view allowedHeaders = "host user-agent accept accept-language content-type "
                                            "content-length transfer-encoding sec-fetch-dest";

// Returns the names of the credentials among the headers that were dropped.
std::set<std::string> filterRequest(cluster::ConnectToPod& act, const cluster::World& world) {
    base::Ref<const traffic::Known> known = world.traffic()->known;
    const auto isDropped = [&](std::string_view name) {
        if (base::isListed(base::lowerCase(name), allowedHeaders)) return false;
        if (cluster::isCredentialHeader(name)) return true;

        known = traffic::known(world.storeRoot().table, known);
        return !known->proxies->matchesOn(name);
    };
    cluster::FilteredRequest filtered = cluster::withoutHeaders(act.bytes, isDropped);
    act.bytes = std::move(filtered.bytes);

    std::erase_if(filtered.dropped, std::not_fn(cluster::isCredentialHeader));
    return {filtered.dropped.begin(), filtered.dropped.end()};
}

} // namespace

base::Status OutsideGate::connect(ServedCluster& cluster, cluster::ConnectToPod act) {
    const bool isTyped = takeRelayMark(act.bytes, cluster.relayMark());
    const std::string dropped =
        isTyped ? "" : base::joined(filterRequest(act, cluster.world()), ", ");
    const std::string notice = act.session + ' ' + dropped;

    base::Status done = cluster.act(std::move(act));
    if (!dropped.empty() && std::exchange(toldOf_, notice) != notice)
        cluster.tell(
            {MAQUETA_TEXT("Warnings", "A request reached the pod without {headers}, to keep "
                                      "your logins out of the simulation file."),
             {{"headers", dropped}}});
    return done;
}

std::string withRelayMark(std::string request, const std::string& mark) {
    const std::size_t firstLineEnd = request.find('\n', request.find_first_not_of("\r\n"));
    if (cluster::isHttpRequest(request) && firstLineEnd != std::string::npos)
        request.insert(firstLineEnd + 1, relayHeaderOf(mark));
    return request;
}

} // namespace maqueta::app
