#include "diagram/traffic/told_request.h"

#include "application/graph.h"
#include "base/strings.h"

namespace maqueta::diagram {
namespace {

using Event = cluster::RequestEvent;
using PlaceKind = RequestPlace::Kind;

// A failure stays, although the caller goes on waiting.
RequestMoment latestMomentOf(const std::vector<cluster::RequestLeg>& legs) {
    RequestMoment latest;
    sim::Time at;
    for (std::size_t i = 0; i < legs.size(); ++i) {
        const auto& [where, which, allowed, back] = legs[i].answers;
        for (const cluster::RequestAnswer* answer :
             {&where, &which, &legs[i].hop, &allowed, &back}) {
            if (isFailure(answer->event)) return {i, answer->event};
            if (answer->event == Event::None || answer->at < at) continue;
            latest = {i, answer->event};
            at = answer->at;
        }
    }

    // Behind an Ingress controller, the answer is that of the backend.
    const bool wasPassedOn = legs.size() > 1 && !legs[1].routers.empty();
    if (latest == RequestMoment{0, Event::Answered} && wasPassedOn) latest.leg = 1;
    return latest;
}

RequestPlace senderOf(const cluster::RequestLeg& leg) {
    if (leg.fromNode.empty()) return {};
    return {PlaceKind::Pod, leg.fromNode, leg.ns, leg.pod};
}

RequestPlace receiverOf(const cluster::RequestLeg& leg) {
    if (leg.toNode.empty()) return {PlaceKind::Beyond};
    return {leg.toPod.empty() ? PlaceKind::Machine : PlaceKind::Pod, leg.toNode, leg.toNs,
            leg.toPod};
}

std::pair<RequestPlace, RequestPlace> endsOf(const ToldRequest& told, bool hasRules) {
    const cluster::RequestLeg& leg = *told.leg;
    const RequestPlace sender = senderOf(leg), receiver = receiverOf(leg),
                       lost{PlaceKind::Machine, leg.lostOn};
    const RequestPlace rules = hasRules ? RequestPlace{PlaceKind::Rules, leg.node} : sender;
    const RequestPlace dns =
        leg.dnsNode.empty() ? sender
                            : RequestPlace{PlaceKind::Dns, leg.dnsNode, "kube-system", leg.dns};
    // A packet that came from elsewhere goes on from the node that has changed it.
    const bool startsAtRules = told.passesRules() && !leg.dialled.empty() &&
                               (leg.node != leg.fromNode || sender == receiver);
    const RequestPlace& start = startsAtRules ? rules : sender;

    switch (told.event) {
    case Event::ServiceName:
    case Event::HeadlessName:
    case Event::ExternalName:
    case Event::OtherName: return {dns, sender};
    case Event::UnknownName: return {sender, dns};
    case Event::DnsDown: return {sender, leg.dnsNode.empty() ? rules : dns};
    case Event::DnsForbidden: return {sender, leg.policy.ofSender ? sender : dns};
    case Event::DnsLost: return {sender, lost};
    case Event::MachineLost: return {start, lost};
    case Event::Address:
    case Event::ApiProxy:
    case Event::PickedByProxy:
    case Event::NoLiveNode:
    case Event::NotLetOut: return {sender, sender};
    case Event::LoadBalancer:
    case Event::NodePort:
    case Event::LetInByModel: return {sender, {PlaceKind::Machine, leg.node}};
    case Event::RouterRule: return {sender, leg.fromNode.empty() ? rules : sender};
    case Event::Redirect:
    case Event::NoRouterRule:
    case Event::NoBackend:
        return leg.toPod.empty() ? std::pair(sender, sender) : std::pair(start, receiver);
    case Event::Answered: return {receiver, start};
    default: return told.isOfRule() ? std::pair(sender, rules) : std::pair(start, receiver);
    }
}

} // namespace

RequestMoment requestMomentOf(const cluster::Beat& beat) {
    return {static_cast<std::size_t>(beat.get(cluster::field::leg).value_or(0)),
            requestEventOf(beat)};
}

bool ToldRequest::isOfName() const {
    return base::isAmong(event, std::array{Event::ServiceName, Event::HeadlessName,
                                           Event::ExternalName, Event::OtherName,
                                           Event::UnknownName, Event::DnsDown, Event::DnsLost});
}

bool ToldRequest::isOfRouter() const {
    return base::isAmong(event, std::array{Event::RouterRule, Event::Redirect, Event::NoRouterRule,
                                           Event::NoBackend});
}

bool ToldRequest::isOfRule() const {
    return base::isAmong(event,
                         std::array{Event::Picked, Event::PickedByModel, Event::PickedByProxy,
                                    Event::NoRuleNeeded, Event::NoEndpoint, Event::NoLocalEndpoint,
                                    Event::NoSuchPort, Event::NoRule, Event::ClosedPort,
                                    Event::DnsWithoutRule});
}

bool ToldRequest::passesRules() const {
    const Event entry = (*leg)[cluster::Question::Where].event;
    return entry != Event::PortForward && entry != Event::ApiProxy &&
           (*leg)[cluster::Question::Which].event != Event::PickedByProxy;
}

bool ToldRequest::isOfPacket() const {
    return base::isAmong(event, std::array{Event::Crosses, Event::StaysOnNode, Event::ToMachine,
                                           Event::LeavesCluster});
}

bool ToldRequest::isOfPolicy() const {
    return base::isAmong(event, std::array{Event::PolicyAllows, Event::NotLetIn, Event::NotLetOut,
                                           Event::DnsForbidden});
}

api::ObjectId ToldRequest::record() const {
    if (isOfRouter() && !leg->routers.empty()) {
        const cluster::RequestLeg::Router& router = leg->routers.back();
        return application::drawnId(router.kind, router.ns, router.name);
    }
    if (!leg->named.empty() && (isOfName() || leg->service.empty()))
        return {"Service", leg->namedNs, leg->named};
    if (!leg->service.empty()) return {"Service", leg->serviceNs, leg->service};
    return isOfPolicy() ? api::ObjectId{"NetworkPolicy", leg->policy.ns, leg->policy.name}
                        : api::ObjectId{};
}

std::optional<ToldRequest> toldRequestOf(const cluster::Picture& picture, RequestMoment moment) {
    if (moment.event == Event::None || moment.leg >= picture.request.size())
        moment = latestMomentOf(picture.request);
    if (moment.event == Event::None) return {};

    ToldRequest told{&picture.request[moment.leg], moment.event};
    const cluster::MachinePicture* node = picture.machine(told.leg->node);
    std::tie(told.from, told.to) = endsOf(told, node && node->spec.isNode());
    told.goesOutside = moment.event == Event::Answered &&
                       picture.request.front().fromNode.empty() &&
                       (moment.leg == 0 || !told.leg->routers.empty());
    return told;
}

} // namespace maqueta::diagram
