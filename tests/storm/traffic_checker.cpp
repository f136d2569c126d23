#include "storm/traffic_checker.h"

#include "api/codec/typed.h"
#include "api/walk.h"
#include "picture/picture.h"

#include <algorithm>

namespace storm {

namespace api = maqueta::api;
namespace cluster = maqueta::cluster;
using maqueta::base::Json;
using maqueta::traffic::Rules;

namespace {

// One policy protects the pods of one Deployment, and names at most one that may ask them.
struct Wall {
    std::string protects;
    std::string letsIn; // empty = nobody
};

std::string appOf(const Json& tree, const std::string& selector) {
    return api::codec::textAt(api::codec::follow(tree, selector + ".matchLabels"), "app").str();
}

std::vector<Wall> wallsOf(const maqueta::store::Root& root) {
    std::vector<Wall> walls;
    api::forEachObject(root.table, api::Kind::NetworkPolicy, {}, [&](const api::Object& object) {
        Wall wall{appOf(object.rest->value, "spec.podSelector"), {}};
        const Json& rules = api::codec::follow(object.rest->value, "spec.ingress");
        if (!rules.empty()) wall.letsIn = appOf(rules[0]["from"][0], "podSelector");
        walls.push_back(std::move(wall));
    });
    return walls;
}

bool mayAsk(const std::vector<Wall>& walls, const std::string& from, const std::string& to) {
    const auto protects = [&](const Wall& wall) { return wall.protects == to; };
    return std::none_of(walls.begin(), walls.end(), protects) ||
           std::any_of(walls.begin(), walls.end(), [&](const Wall& wall) {
               return protects(wall) && !from.empty() && wall.letsIn == from;
           });
}

bool isEndpoint(const Rules& rules, const std::string& service, const std::string& address) {
    const maqueta::traffic::Service* found = rules.find("default", service);
    return found != nullptr && std::ranges::any_of(found->endpoints, [&](const auto& endpoint) {
               return endpoint.ready && endpoint.address.text() == address;
           });
}

} // namespace

std::vector<Probe> probesOf(const cluster::World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    const std::vector<Wall> walls = wallsOf(world.storeRoot());
    const Rules rules(world.storeRoot().table);
    std::vector<Probe> probes;
    for (const cluster::ServicePicture& service : picture.services) {
        if (service.ready == 0) continue;
        probes.push_back({{.pod = {}, .workload = {}, .to = "service/default/" + service.name},
                          service.name,
                          mayAsk(walls, {}, service.name),
                          rules});
        for (const cluster::WorkloadPicture& d : picture.workloads)
            if (d.isDeployment() && d.available > 0 &&
                d.name != service.name) // one may always ask itself
                probes.push_back({{.pod = {}, .workload = d.name, .to = service.address + ":80"},
                                  service.name,
                                  mayAsk(walls, d.name, service.name),
                                  rules});
    }
    return probes;
}

bool isOver(const cluster::World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    return !picture.request.empty() &&
           picture.request.front()[cluster::Question::Back].given(picture.now);
}

bool wasAnswered(const cluster::World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    return !picture.request.empty() && picture.request.front()[cluster::Question::Back].good;
}

bool wentToEndedPod(const cluster::World& world, const Probe& probe) {
    const cluster::Picture picture = cluster::pictureOf(world);
    if (picture.request.empty()) return false;
    const cluster::RequestLeg& leg = picture.request.front();
    return !leg[cluster::Question::Back].good &&
           isEndpoint(probe.rules, probe.service, leg.toAddress) &&
           !isEndpoint(Rules(world.storeRoot().table), probe.service, leg.toAddress);
}

void judge(const cluster::World& world, const Probe& probe, Court& court) {
    const cluster::Picture picture = cluster::pictureOf(world);
    if (picture.request.empty()) return;
    const cluster::RequestLeg& leg = picture.request.front();
    const bool answered = wasAnswered(world);
    const std::string who = probe.request.workload.empty() ? "a visitor" : probe.request.workload;
    // A visitor who enters by the pod's own node comes from there, and that may always ask it.
    const bool ofNode = leg.pod.empty() && leg.node == leg.toNode;
    std::string said;
    for (const cluster::RequestAnswer& answer : leg.answers) said += "; " + answer.says.text();
    if (answered && !probe.allowed && !ofNode)
        court.report(promise::forbidden,
                     who + " may not ask " + probe.service + ", and did" + said);
    if (!answered && probe.allowed)
        court.report(promise::services, who + " asked " + probe.service + " in vain" + said);
}

} // namespace storm
