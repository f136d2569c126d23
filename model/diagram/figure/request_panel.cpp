#include "diagram/figure/request_panel.h"

#include "base/strings.h"
#include "diagram/traffic/request_close_up.h"
#include "story/words.h"

namespace maqueta::diagram {
namespace {

constexpr double requestPanelHeight = 84, requestPlaceWidth = 146, requestArrowLength = 40;

// The last thing that a request has passed before it comes to a node.
std::pair<base::Sentence, std::string> wordsOfOutside(const cluster::RequestLeg& leg) {
    if (!leg.pod.empty()) return {{MAQUETA_TEXT("Traffic", "You")}, {}};
    if (!leg.routers.empty())
        return {base::verbatim(leg.routers.back().kind), leg.routers.back().name};

    switch (leg[cluster::Question::Where].event) {
    case cluster::RequestEvent::LoadBalancer:
        return {{MAQUETA_TEXT("Traffic", "Load balancer")}, leg.address};
    case cluster::RequestEvent::LetInByModel: return {{MAQUETA_TEXT("Traffic", "From a node")}, {}};
    case cluster::RequestEvent::PortForward:
    case cluster::RequestEvent::ApiProxy: return {{MAQUETA_TEXT("Traffic", "API server")}, {}};
    default: return {{MAQUETA_TEXT("Traffic", "Visitor")}, {}};
    }
}

// What it is, and its address.
std::pair<base::Sentence, std::string> wordsOfPlace(const RequestPlace& place,
                                                    const cluster::RequestLeg& leg) {
    switch (place.kind) {
    case RequestPlace::Kind::Outside: return wordsOfOutside(leg);
    case RequestPlace::Kind::Rules: return {{MAQUETA_TEXT("Traffic", "kube-proxy's rules")}, {}};
    case RequestPlace::Kind::Dns: return {base::verbatim("CoreDNS"), {}};
    case RequestPlace::Kind::Machine: return {{MAQUETA_TEXT("Traffic", "the node")}, {}};
    case RequestPlace::Kind::Beyond:
        return {{MAQUETA_TEXT("Traffic", "on no node")}, leg.toAddress};
    case RequestPlace::Kind::Pod: break;
    }
    if (place.pod == leg.pod) return {base::verbatim(leg.workload), leg.fromAddress};
    return {base::verbatim(leg.toWorkload), leg.toAddress};
}

std::size_t addRequestPlace(Sketch& sketch, const ToldRequest& told, const RequestPlace& place,
                            Point corner) {
    const auto [name, address] = wordsOfPlace(place, *told.leg);
    const bool endsHere = place == told.to && isFailure(told.event);
    const Box box{corner.x, corner.y, requestPlaceWidth, requestPanelHeight};
    const std::size_t card = sketch.box(Element::Form::Card, box, sketch.say(name),
                                        endsHere ? Element::Mark::Failed : Element::Mark::None);

    const auto write = [&](double y, const std::string& text, const Label::Style& style) {
        if (!text.empty())
            sketch.write(card, {box.centre().x, box.y + y}, shortened(text, style, box.w - 4),
                         style, Label::Align::Middle);
    };
    write(16, place.machine, figureSoft);
    write(42, sketch.say(name), figureBold);
    write(64, address, figurePlain);
    return card;
}

void addPanelCloseUp(Sketch& sketch, const ToldRequest& told, const Box& box) {
    const RequestCloseUp closeUp = closeUpOf(told);
    const std::size_t card =
        sketch.box(Element::Form::Card, box, sketch.say(closeUp.title), Element::Mark::Lead);
    Point at = box.corner() + Point{10, 16};
    sketch.write(card, at, shortened(sketch.say(closeUp.title), figureBold, box.w - 20),
                 figureBold);

    for (const RequestCloseUp::Fact& fact : closeUp.facts) {
        std::vector<std::string> words{sketch.say(fact.label), sketch.say(fact.value),
                                       sketch.say(fact.note)};
        const bool isRemark = !fact.value.empty() && !fact.note.empty();
        if (isRemark) words.back() = '(' + words.back() + ')';
        std::erase(words, "");
        if (fact.value.empty() && !closeUp.choices.empty())
            words.push_back("→ " + told.leg->toAddress);

        const Label::Style style = fact.isWrong ? tinted(figureBold, Tint::Failed) : figurePlain;
        at.y += 25;
        sketch.write(card, at, shortened(base::joined(words, " "), style, box.w - 20), style);
    }
}

} // namespace

double addRequestPanel(Sketch& sketch, const ToldRequest& told, double top, double width) {
    constexpr double second = requestPlaceWidth + requestArrowLength,
                     third = second + requestPlaceWidth + 14;
    const std::size_t from = addRequestPlace(sketch, told, told.from, {0, top});
    if (told.from != told.to) {
        const double y = top + requestPanelHeight / 2;
        sketch.arrow(from, addRequestPlace(sketch, told, told.to, {second, top}),
                     {{requestPlaceWidth, y}, {second, y}},
                     isFailure(told.event) ? Tint::Failed : Tint::Lead);
    }

    addPanelCloseUp(sketch, told, {third, top, width - third, requestPanelHeight});
    return top + requestPanelHeight;
}

double addEndpointsLine(Sketch& sketch, const cluster::Picture& picture, const cluster::Beat& beat,
                        double top, double width) {
    const story::Named name = story::namedIn(beat.object);
    const cluster::ServicePicture* service = picture.service(name.ns, name.name);
    if (!service) return top;

    std::string text = "Service " + name.name + " →";
    for (const cluster::EndpointPicture& endpoint : service->endpoints)
        text += (endpoint.ready ? "  " : "  × ") + endpoint.address + " (" + endpoint.node + ')';
    sketch.remark({2, top + 13}, shortened(text, figurePlain, width - 2),
                  tinted(figurePlain, Tint::Lead));
    return top + 20;
}

} // namespace maqueta::diagram
