// The parts of a unit that only a print layout has.
#include "diagram/application/composer.h"

namespace maqueta::diagram {

using application::EdgeType;

// A page has no visitors of its own, and shows where they come in. The arrow ends at the element
// that is added next.
void Composer::entrance() {
    const std::size_t people = add(
        Form::Visitors, {"Visitors", plan_.main->id.ns, plan_.main->id.name}, {0, 0, width_, 20});
    at(people).name = say(MAQUETA_TEXT("Board", "Visitors"));
    textLayout(people, 12, 0, 18).icon("Visitors", 18).put(at(people).name, {14, 600});
    y_ = 37;
    connect(people, people + 1, {{21, 20}, {21, y_}});
}

void Composer::badge(Element& host, Point centre, const std::string& letter) {
    host.icons.push_back({"Badge", centre, 18});
    host.labels.push_back({centre + Point{0, 4.7}, letter, {13, 500}, Label::Align::Middle});
}

double Composer::badges(std::size_t body, double middle) {
    constexpr double pitch = 20;
    double taken = 0;
    for (const std::string& letter : plan_.badges) {
        badge(at(body), {at(body).box.w - 14 - taken, middle}, letter);
        taken += pitch;
    }
    return taken;
}

void Composer::hubCaption() {
    const std::size_t caption = add(Form::Remark, {}, {0, y_ + 3, width_, 20});
    at(caption).name =
        say(MAQUETA_TEXT("Board", "{n} callers"), {{"n", std::to_string(plan_.hubCallers)}});
    badge(at(caption), {14, 10}, survey_.badgeOf(plan_.key));
    textLayout(caption, 28, 0, 20).put(at(caption).name, m_.plain);
    y_ = at(caption).box.bottom();
}

// A call with a name leaves from a row that says it, because the gaps have no room for words.
void Composer::namedCalls(std::size_t body) {
    for (const std::size_t index : survey_.from(plan_.main->id, EdgeType::Calls)) {
        const application::Edge& call = graph_.edges[index];
        if (call.label.empty()) continue;
        Box& box = at(body).box;
        at(body).rules.push_back(box.h);
        piece_.exits.push_back(
            {body, {box.right(), box.bottom() + 11}, call.to.text(), index, {}, call.label});
        TextLayout words(at(body), shortfall_, {9, box.h + 15.7}, box.w - 9, m_.line);
        box.h += 23 + words.putRight(call.label, m_.plain).grown();
    }
}

std::string Composer::hintText(const application::Problem& hint) const {
    using Kind = application::Problem::Kind;
    if (hint.kind == Kind::Port)
        return say(MAQUETA_TEXT("Board", "port {port}"), {{"port", std::to_string(hint.port)}});
    if (hint.kind == Kind::Selector) return say(MAQUETA_TEXT("Board", "its pods"));
    if (hint.target.empty() || graph_.find(hint.target)) return survey_.say(hint.title);
    return (hint.kind == Kind::Service ? ""
            : hint.kind == Kind::Claim ? "PVC "
                                       : hint.target.kind + ' ') +
           hint.target.name + (hint.target.ns == hint.object.ns ? "" : '.' + hint.target.ns);
}

} // namespace maqueta::diagram
