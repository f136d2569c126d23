#include "diagram/traffic/request_close_up.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using base::verbatim;
using Event = cluster::RequestEvent;
using Fact = RequestCloseUp::Fact;

constexpr const char* fromLabel = MAQUETA_TEXT("Traffic", "from");
constexpr const char* toLabel = MAQUETA_TEXT("Traffic", "to");

base::Sentence withPort(const std::string& address, std::int32_t port) {
    return verbatim(port == 0 ? address : address + ':' + std::to_string(port));
}

base::Sentence formerAddress(const std::string& address) {
    return {MAQUETA_TEXT("Traffic", "was {address}"), {{"address", address}}};
}

RequestCloseUp answerOfDns(const cluster::RequestLeg& leg, Event event) {
    constexpr std::size_t mostShown = 3;
    RequestCloseUp out{
        {MAQUETA_TEXT("Traffic", "The answer to “Where is {name}?”"), {{"name", leg.asks}}}};
    out.facts[0].value = verbatim(leg.fullName.empty() ? leg.asks : leg.fullName);
    if (event == Event::UnknownName && !leg.triedName.empty())
        out.facts[0].value = verbatim(leg.triedName);
    if (isFailure(event)) {
        out.facts[1] = {{},
                        {event == Event::UnknownName ? MAQUETA_TEXT("Traffic", "has no address")
                                                     : MAQUETA_TEXT("Traffic", "no answer")},
                        {},
                        true};
        return out;
    }

    const std::size_t shown = std::min(leg.records.size(), mostShown);
    const std::string addresses = base::joined(std::span(leg.records).first(shown), ", ") +
                                  (shown < leg.records.size() ? ", …" : "");
    out.facts[1] = {{MAQUETA_TEXT("Traffic", "is")},
                    verbatim(leg.alias.empty() ? addresses : leg.alias),
                    verbatim(leg.alias.empty() ? "" : addresses)};
    return out;
}

RequestCloseUp ruleOfRouter(const cluster::RequestLeg& leg, Event event) {
    const cluster::RequestRule& rule = leg.rule;
    const Fact asked{{MAQUETA_TEXT("Traffic", "request")}, verbatim(rule.asked)};
    if (event == Event::NoRouterRule)
        return {{MAQUETA_TEXT("Traffic", "The rules of Ingresses and routes")},
                {asked, {{}, {MAQUETA_TEXT("Traffic", "no rule matches")}, verbatim("404"), true}}};

    const std::string target = rule.backend.empty() ? std::to_string(rule.status) : rule.backend;
    return {verbatim(leg.routers.empty() ? ""
                                         : leg.routers.back().kind + ' ' + leg.routers.back().name),
            {asked,
             {{MAQUETA_TEXT("Traffic", "rule")},
              verbatim(rule.match + " → " + target),
              verbatim(rule.percent < 100 ? std::to_string(rule.percent) + " %" : ""),
              isFailure(event)}}};
}

const char* resultOfRule(const cluster::RequestLeg& leg, Event event) {
    switch (event) {
    case Event::NoRuleNeeded: return MAQUETA_TEXT("Traffic", "is no Service, and stays as it is");
    case Event::NoEndpoint: return MAQUETA_TEXT("Traffic", "has no endpoint");
    case Event::NoLocalEndpoint: return MAQUETA_TEXT("Traffic", "has no endpoint on this node");
    case Event::NoSuchPort:
    case Event::ClosedPort: return MAQUETA_TEXT("Traffic", "has no rule for this port");
    case Event::NoRule:
    case Event::DnsWithoutRule: return MAQUETA_TEXT("Traffic", "has no rule here");
    default: break;
    }
    if (leg.endpointCount == 1) return MAQUETA_TEXT("Traffic", "becomes the only one");
    return leg.sticky ? MAQUETA_TEXT("Traffic", "becomes one of {n}, by the caller")
                      : MAQUETA_TEXT("Traffic", "becomes one of {n}, by chance");
}

std::vector<std::string> choicesOf(const cluster::RequestLeg& leg) {
    const std::ptrdiff_t all = std::ssize(leg.endpoints), shown = std::min<std::ptrdiff_t>(all, 3);
    const std::ptrdiff_t chosen =
        std::ranges::find(leg.endpoints, leg.toAddress) - leg.endpoints.begin();
    const auto first =
        leg.endpoints.begin() + std::clamp<std::ptrdiff_t>(chosen - 1, 0, all - shown);
    std::vector<std::string> choices(first, first + shown);
    if (leg.toPort != 0 && leg.toPort != leg.port)
        for (std::string& choice : choices) choice += ':' + std::to_string(leg.toPort);
    return choices;
}

RequestCloseUp ruleOfNode(const cluster::RequestLeg& leg, Event event) {
    const char* title = MAQUETA_TEXT("Traffic", "The rules on {node}");
    if (event == Event::Picked)
        title = MAQUETA_TEXT("Traffic", "The rule for {service}, on {node}");
    if (event == Event::PickedByModel || event == Event::PickedByProxy)
        title = MAQUETA_TEXT("Traffic", "The endpoints of {service}");

    const base::Sentence result{resultOfRule(leg, event),
                                {{"n", std::to_string(leg.endpointCount)}}};
    return {{title, {{"node", leg.node}, {"service", leg.service}}},
            {Fact{{}, withPort(leg.dialled.empty() ? leg.asks : leg.dialled, leg.port)},
             isFailure(event) ? Fact{{}, result, {}, true} : Fact{{}, {}, result}},
            choicesOf(leg)};
}

RequestCloseUp policyOf(const cluster::RequestLeg& leg, Event event) {
    const cluster::RequestPolicy& policy = leg.policy;
    const std::string receiver = event == Event::DnsForbidden ? "CoreDNS" : leg.toWorkload;
    const std::string other = policy.ofSender ? receiver : leg.workload;
    const base::Sentence port{MAQUETA_TEXT("Traffic", "→ port {port}"),
                              {{"port", std::to_string(policy.port)}}};

    Fact seen{
        {other.empty() ? MAQUETA_TEXT("Traffic", "this is") : MAQUETA_TEXT("Traffic", "{name} has"),
         {{"name", other}}},
        verbatim(policy.other),
        port,
        isFailure(event)};
    if (isFailure(event) && policy.otherFits)
        seen = {
            seen.label, {"{other} {port}", {}, {{"other", seen.value}, {"port", port}}}, {}, true};

    return {{policy.selector.empty()
                 ? MAQUETA_TEXT("Traffic", "NetworkPolicy {name}, around all pods")
                 : MAQUETA_TEXT("Traffic", "NetworkPolicy {name}, around {labels}"),
             {{"name", policy.name}, {"labels", policy.selector}}},
            {Fact{{policy.ofSender ? MAQUETA_TEXT("Traffic", "lets out to")
                                   : MAQUETA_TEXT("Traffic", "lets in")},
                  policy.allows},
             seen}};
}

RequestCloseUp packetOf(const cluster::RequestLeg& leg, Event event) {
    Fact from{{fromLabel}, verbatim(leg.fromAddress), verbatim(leg.workload)};
    if (leg.fromAddress.empty()) from.value = {MAQUETA_TEXT("Traffic", "a visitor")};

    if (!leg.source.empty() && event >= Event::Picked && event != Event::Answered)
        from = {{fromLabel}, verbatim(leg.source), formerAddress(leg.fromAddress)};

    Fact to{
        {toLabel}, withPort(leg.toAddress, leg.toPort), verbatim(leg.toWorkload), isFailure(event)};

    if (event == Event::Answered) {
        std::swap(from.label, to.label);
        return {{MAQUETA_TEXT("Traffic", "The answer")}, {to, from}};
    }
    if (event == Event::NobodyListens && !leg.openPorts.empty())
        return {{MAQUETA_TEXT("Traffic", "The packet")},
                {to,
                 {{MAQUETA_TEXT("Traffic", "{name} listens on"), {{"name", leg.toWorkload}}},
                  verbatim(leg.openPorts)}}};

    const bool isBeforeRule = event < Event::Picked || leg.toAddress.empty();
    if (isBeforeRule) {
        const bool passesBalancer = event == Event::LoadBalancer && !leg.dialled.empty();
        to.value = withPort(leg.dialled.empty() ? leg.asks : leg.dialled, leg.port);
        to.note = passesBalancer ? formerAddress(leg.address) : base::Sentence();
    } else if (leg.dialled != leg.toAddress && event != Event::Arrives) {
        to.note = formerAddress(leg.dialled);
    }
    return {{MAQUETA_TEXT("Traffic", "The packet")}, {from, to}};
}

} // namespace

RequestCloseUp closeUpOf(const ToldRequest& told) {
    if (told.isOfName()) return answerOfDns(*told.leg, told.event);
    if (told.isOfRouter()) return ruleOfRouter(*told.leg, told.event);
    if (told.isOfRule()) return ruleOfNode(*told.leg, told.event);
    return told.isOfPolicy() ? policyOf(*told.leg, told.event) : packetOf(*told.leg, told.event);
}

} // namespace maqueta::diagram
