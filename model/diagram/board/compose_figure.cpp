// The parts of a unit that only a print layout has.
#include "base/strings.h"
#include "diagram/board/composer.h"
#include "picture/words/workload_trouble.h"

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

void Composer::summary() {
    constexpr double row = 26, nameInset = 26;
    const Node& node = *plan_.main;
    const auto* workload = node.as<application::Workload>();
    const std::size_t body =
        add(node.as<application::Service>() ? Form::Sign : Form::Card, node.id, {0, y_, width_, 0});
    at(body).detail = node.id.kind;
    TextLayout words = textLayout(body, workload ? nameInset : 9, 7 + badges(body, row / 2), row);
    words.put(survey_.shortName(node.id.name), m_.strong);
    if (!node.as<application::Service>() && !base::isListed(node.id.kind, "Deployment StatefulSet"))
        words.newLine().put(kindText(node), m_.soft);
    else if (node.id.kind == "Service" && plan_.tier == application::Tier::Entry)
        words.newLine().put(node.as<application::Service>()->type, m_.soft);
    if (const cluster::Trouble* wrong = survey_.troubleOf(node.id);
        wrong && cluster::isFailure(*wrong))
        words.newLine().put(wrong->word, m_.plain);
    std::vector<const Node*> doors = plan_.signs;
    doors.push_back(&node);
    double forArrows = 0;
    for (const Node* door : doors) forArrows += roomForArrows(door->id);
    at(body).box.h = std::max(row + words.grown(), std::min(forArrows, 2 * row));
    for (const Node* door : doors) enter(door->id.text(), body, at(body).box.h);
    for (const Node* service : plan_.signs) foldAway(service->id, body);
    if (workload) {
        Element& pod = at(add(Form::Pod, {}, {7, y_ + 6, 14, 14}));
        pod.name = node.id.name;
        pod.detail = node.id.kind;
        pod.hue = survey_.hueOf(node.id);
    }
    endCard(body);
}

double Composer::roomForArrows(const ObjectId& target) const {
    constexpr double eachArrow = 11;
    if (!survey_.badgeOf(target.text()).empty()) return 0;
    return eachArrow * double(survey_.to(target, EdgeType::Calls).size() +
                              survey_.to(target, EdgeType::Routes).size());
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
    for (Piece::Exit& exit : piece_.exits) exit.mayDrop = false;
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
           survey_.shortName(hint.target.name) +
           (hint.target.ns == hint.object.ns ? "" : '.' + hint.target.ns);
}

} // namespace maqueta::diagram
