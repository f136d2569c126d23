// The unit of a workload has the signs of its Services, its fence and its card with the pods.
#include "diagram/board/composer.h"

namespace maqueta::diagram {

using application::EdgeType;

namespace {

constexpr double unitInset = 11;
constexpr double fenceWidth = 7;
constexpr double boardSignTip = 8;
constexpr double forEndpoints = 110; // A sign needs about so much for their number.
constexpr double firstPost = 24;     // The arrow below the last sign runs at this x.
constexpr double postPitch = 10;     // The arrows of other signs pass at the right, so far apart.

// Returns the width that the arrows of the upper signs take.
double widthBesideSigns(std::size_t signs) {
    return signs < 2 ? 0 : postPitch * static_cast<double>(signs + 1);
}

std::string portsText(const application::Service& service, bool withTarget) {
    constexpr std::size_t most = 3;
    std::string text;
    for (std::size_t i = 0; i < std::min(most, service.ports.size()); ++i) {
        const application::ServicePort& port = service.ports[i];
        const std::string number = std::to_string(port.port);
        text += (i == 0 ? ":" : " :") + number;
        if (withTarget && !port.target.empty() && port.target != number) text += "→" + port.target;
        if (port.protocol != "TCP") text += '/' + port.protocol;
    }
    if (service.ports.size() > most) text += " +" + std::to_string(service.ports.size() - most);
    return text;
}

// Returns nothing for the usual kind of Service.
std::string typeText(const Survey& survey, const application::Service& service) {
    if (service.headless) return survey.say({MAQUETA_TEXT("Board", "headless")});
    return service.type == "ClusterIP" ? "" : service.type;
}

// Returns the image without its registry and digest. An image that is named as its workload shows
// only its version.
std::string imageText(const Survey& survey, std::string image, const std::string& workload) {
    constexpr std::size_t longestTag = 20, shortImageName = 12;
    image = image.substr(0, image.find('@'));
    image.erase(0, image.rfind('/') + 1);
    const std::size_t colon = image.find(':');
    if (colon == std::string::npos) return image;
    if (image.size() - colon > longestTag) return image.substr(0, colon);
    const std::size_t digit = image.find_first_of("0123456789", colon);
    if (image.substr(0, colon) != workload || digit > colon + 2 || image.size() <= shortImageName)
        return image;
    return survey.say({MAQUETA_TEXT("Board", "image {tag}"), {{"tag", image.substr(colon + 1)}}});
}

} // namespace

void Composer::workload() {
    const Node& node = *plan_.main;
    std::vector<std::size_t> policies = survey_.to(node.id, EdgeType::Protects);
    std::erase_if(policies, [&](std::size_t edge) {
        return graph_.edges[edge].from.kind != "NetworkPolicy";
    });
    const bool fenced = !policies.empty() && !paper_; // A page has them as lines of the card.

    const bool namesake = !plan_.signs.empty() && plan_.signs.back()->id.name == node.id.name;
    const bool joined = gaveWay(UnitFold::Arrow) && !plan_.signs.empty();
    const std::vector<std::size_t> above = signs(joined, fenced);
    const bool toldAtGate = fenced && !gaveWay(UnitFold::Uses);
    if (toldAtGate) {
        const double right = width_ - widthBesideSigns(above.size());
        y_ += above.empty() ? 0 : 3;
        for (const std::size_t edge : policies) {
            const Node& policy = *graph_.find(graph_.edges[edge].from);
            const std::size_t told = add(Form::Line, policy.id, {42, y_, right - 42, 0});
            at(told).detail = survey_.say(policy.as<application::Policy>()->says);
            TextLayout words = textLayout(told, 2, 0, 20);
            words.icon(policy.id.kind).put(policy.id.name + ' ' + at(told).detail, m_.plain);
            y_ += at(told).box.h = 20 + words.grown();
        }
        y_ += 3;
    } else if (!above.empty() && !joined) {
        y_ += fenced ? m_.arrow - fenceWidth : m_.arrow;
    }
    const double inset = fenced ? fenceWidth : 0;
    const double outer = joined ? width_ - boardSignTip : width_;
    const std::size_t fence = piece_.elements.size();
    if (fenced) {
        const ObjectId& policy = graph_.edges[policies.front()].from;
        add(Form::Fence, policy, {0, y_, outer, 0});
        at(fence).joined = joined;
        if (!joined) add(Form::Gate, policy, {firstPost - 12, y_ - 3, 24, 10});
    }
    const std::size_t body =
        card({inset, joined ? y_ : y_ + inset, outer - 2 * inset, 0}, !(joined && namesake),
             toldAtGate ? std::vector<std::size_t>() : policies);
    at(body).joined = joined;
    const double middle = at(body).box.y + std::min(at(body).box.h / 2, 45.0);
    namedCalls(body);
    y_ = at(body).box.bottom() + inset;
    if (fenced) at(fence).box.h = y_ - at(fence).box.y;
    if (!joined) posts(above, body, !fenced && !gaveWay(UnitFold::ArrowWords));
    piece_.entries[node.id.text()] = {body, {0, middle}, 14};
    if (fenced) piece_.fence = {fence, {0, middle}, 0};
    leave(body, {outer, middle});
    hang(fenced ? fence : body);
}

void Composer::workloadInOneLine() {
    constexpr double tab = 13;
    const Node& node = *plan_.main;
    // A Service with a problem keeps its sign, or the problem would seem to be the workload's.
    std::vector<const Node*> tabbed;
    for (const Node* service : plan_.signs) {
        if (hasProblem(*service)) {
            sign(*service, width_, false);
            y_ += 2;
        } else {
            tabbed.push_back(service);
        }
    }
    const double x = tabbed.empty() ? 0 : tab + 1, top = y_, middle = top + m_.signHeight / 2;
    const std::size_t first =
        x > 0 ? add(Form::Sign, tabbed.back()->id, {0, top, tab, m_.signHeight}) : 0;
    const std::size_t body = add(Form::Card, node.id, {x, top, width_ - x, 0});
    TextLayout words = textLayout(body, 20, 9, m_.signHeight);
    const std::string count = tallyText(true);
    const double reserve = labelWidth("00/00", m_.plain);
    words.put(node.id.name, m_.name)
        .putRight(labelWidth(count, m_.plain) <= reserve + 1 ? count
                                                             : count.substr(0, count.find('/')),
                  m_.plain, reserve + 1);
    y_ += at(body).box.h = m_.signHeight + words.grown();
    const std::optional<Tally> tally = survey_.tallyOf(node.id);
    Element& pod = at(add(Form::Pod, {}, {x + 5, middle - 6, 12, 12}));
    pod.name = node.id.name;
    pod.hue = survey_.hueOf(node.id);
    pod.hollow = tally && tally->ready < tally->wanted;
    trouble(body, {.pods = words.at().y});
    for (const Node* service : tabbed) {
        enter(service->id.text(), first, m_.signHeight);
        if (service != tabbed.back()) foldAway(service->id, first);
    }
    piece_.entries[node.id.text()] = {body, {0, middle}, 14};
    for (const EdgeType type : {EdgeType::Scales, EdgeType::Protects})
        for (const std::size_t edge : survey_.to(node.id, type))
            foldAway(graph_.edges[edge].from, body);
    for (const Use& use : uses()) foldUse(use, body);
    leave(body, {width_, middle});
    problems(body, y_);
}

bool Composer::hasProblem(const Node& service) const {
    return std::ranges::any_of(plan_.problems, [&](std::size_t index) {
        return graph_.problems[index].object == service.id && !survey_.isHint(index);
    });
}

std::size_t Composer::sign(const Node& node, double width, bool withTarget) {
    const auto& facts = *node.as<application::Service>();
    const std::size_t board = add(Form::Sign, node.id, {0, y_, width, 0});
    const std::string ports = portsText(facts, withTarget);
    const std::string type = typeText(survey_, facts);
    at(board).detail = portsText(facts, true) + (ports.empty() || type.empty() ? "" : " · ") + type;
    at(board).broken = hasProblem(node);
    at(board).hollow = !paper_ && facts.endpoints == 0 && facts.externalName.empty();
    TextLayout words = textLayout(board, unitInset - 1, boardSignTip + 5, m_.signHeight);
    words.put(node.id.name, m_.signName);
    if (paper_) {
        const bool written = words.tryRight(ports, m_.code);
        if (!type.empty()) words.newLine().put(type, m_.soft);
        if (!written) words.putRight(ports, m_.code);
    } else if (gaveWay(UnitFold::Pods)) {
        words.tryRight(ports, m_.code);
    } else {
        // The target port has left the arrow, and stands here where that costs no room.
        const std::string both = portsText(facts, true);
        const double room = words.room() - (gaveWay(UnitFold::Volumes) ? 0 : forEndpoints);
        words.put(gaveWay(UnitFold::ArrowWords) && labelWidth(both, m_.code) <= room ? both : ports,
                  m_.code);
        endpoints(words, board, facts);
    }
    if (!facts.externalName.empty() && !gaveWay(UnitFold::Units)) {
        at(board).detail += ' ' + facts.externalName;
        words.newLine().sentence(facts.externalName, m_.code);
    }
    y_ += at(board).box.h = m_.signHeight + words.grown();
    enter(node.id.text(), board, m_.signHeight);
    return board;
}

void Composer::endpoints(TextLayout& words, std::size_t element,
                         const application::Service& service) {
    constexpr double noEntry = 18;
    const std::string type = typeText(survey_, service);
    if (!service.externalName.empty()) {
        if (gaveWay(UnitFold::Volumes))
            words.tryRight(type, m_.soft);
        else
            words.putRight(type, m_.soft);
        return;
    }
    const auto counted = [&](std::size_t n) {
        return (type.empty() ? "" : type + " · ") +
               survey_.count(n, MAQUETA_TEXT("Board", "{n} endpoint"),
                             MAQUETA_TEXT("Board", "{n} endpoints"));
    };
    const std::string none = say(MAQUETA_TEXT("Board", "no endpoint"));
    const Label::Style bold{m_.soft.px, 600};
    const double reserve =
        std::max(labelWidth(counted(44), m_.soft), labelWidth(none, bold) + noEntry);
    if (gaveWay(UnitFold::Volumes) && reserve + 6 > words.room()) return;
    if (service.endpoints == 0) {
        words.putRight(none, bold, reserve);
        at(element).icons.push_back(
            {"Refused", words.at() - Point{labelWidth(none, bold) + 11, 4.5}, 14});
        return;
    }
    const auto ready = static_cast<std::size_t>(service.endpoints.value_or(0));
    const std::string text = service.endpoints ? counted(ready) : type;
    words.putRight(labelWidth(text, m_.soft) <= reserve ? text : std::to_string(ready), m_.soft,
                   reserve);
}

std::vector<std::size_t> Composer::signs(bool joined, bool fenced) {
    std::vector<std::size_t> above;
    for (const Node* service : plan_.signs) {
        const bool last = service == plan_.signs.back();
        if (!above.empty()) y_ += joined ? 2 : 6;
        const double shorter = joined ? 0 : widthBesideSigns(plan_.signs.size());
        above.push_back(sign(*service, width_ - shorter,
                             paper_ || (!gaveWay(UnitFold::ArrowWords) && (fenced || !last))));
    }
    if (joined) at(above.back()).joined = true;
    return above;
}

void Composer::posts(const std::vector<std::size_t>& above, std::size_t body, bool withPort) {
    double x = width_ - postPitch;
    for (const std::size_t board : above) {
        const Box& box = at(board).box;
        const double top = at(body).box.y, middle = box.centre().y;
        const bool last = board == above.back();
        Connector& post =
            last ? connect(board, body, {{firstPost, box.bottom()}, {firstPost, top}})
                 : connect(board, body, {{box.right(), middle}, {x, middle}, {x, top}});
        x -= postPitch;
        for (const std::size_t edge : survey_.from(at(board).id, EdgeType::Selects)) {
            if (!post.edge) post.edge = edge;
            if (const std::int32_t port = graph_.edges[edge].port;
                port > 0 && post.says.size() < 12)
                post.says += (post.says.empty() ? "" : ", ") + std::to_string(port);
        }
        if (last && withPort) post.label = Label{{11, 16}, post.says, m_.code};
    }
}

std::size_t Composer::card(const Box& box, bool named, const std::vector<std::size_t>& policies) {
    const Node& node = *plan_.main;
    const auto& facts = *node.as<application::Workload>();
    const bool roomy = !gaveWay(UnitFold::Volumes);
    const std::size_t body = add(Form::Card, node.id, box);
    const std::string image = imageText(survey_, facts.mainImage, node.id.name);
    at(body).detail = node.id.kind + (image.empty() ? "" : " · " + image);
    double h = 0;
    CardLines lines;
    if (named) {
        const double row = roomy ? 35 : paper_ ? 30 : 24;
        TextLayout words = textLayout(body, unitInset + (roomy ? 1 : -1), unitInset, row);
        words.put(node.id.name, m_.name);
        if (roomy)
            words.putRight(node.id.kind, m_.soft);
        else if (!paper_)
            words.tryRight(node.id.kind, m_.soft);
        lines.name = words.at().y;
        h = row + words.grown() - (roomy ? 11 : 6);
    }
    const double row = roomy ? 42 : paper_ ? 30 : 26;
    // On paper the kind stands beside the image, or beside the pods where the image is long.
    constexpr double forPods = 92;
    const double kind = labelWidth(node.id.kind, m_.soft), inside = box.w - 19;
    const bool besidePods = paper_ && plan_.badges.empty() &&
                            labelWidth(image, m_.soft) + 5 + kind > inside &&
                            kind + forPods <= inside && !cluster::runsOnEachNode(node.id.kind) &&
                            !cluster::runsOnSchedule(node.id.kind);
    pods(body, h + row / 2, besidePods ? kind : badges(body, h + row / 2));
    lines.pods = h + row / 2 + m_.strong.px * 0.36;
    if (besidePods)
        at(body).labels.push_back(
            {{box.w - 9, h + row / 2 + 4.7}, node.id.kind, m_.soft, Label::Align::Right});
    h += row;
    if (paper_) {
        TextLayout words(at(body), shortfall_, {unitInset - 1, h + 9}, box.w - 9, m_.line);
        lines.image = words.at().y;
        h += 18 + words.sentence(image, m_.soft)
                      .putRight(besidePods ? "" : node.id.kind, m_.soft)
                      .grown();
    }
    at(body).box.h = h;
    foot(body, policies);
    if (roomy && at(body).rules.empty()) {
        const bool unreached =
            !facts.ports.empty() && survey_.to(node.id, EdgeType::Selects).empty();
        at(body).rules.push_back(h);
        TextLayout words(at(body), shortfall_, {unitInset + 1, h + 17.5}, box.w - 9, m_.line);
        lines.image = words.at().y;
        words.sentence(unreached ? say(MAQUETA_TEXT("Board", "No Service leads here")) : image,
                       m_.soft);
        at(body).box.h += 26 + words.grown();
    }
    trouble(body, lines);
    return body;
}

std::string Composer::tallyText(bool brief) const {
    const Node& node = *plan_.main;
    if (const std::optional<Tally> tally = survey_.tallyOf(node.id))
        return say(
            brief                             ? "{ready}/{wanted}"
            : cluster::runsOnce(node.id.kind) ? MAQUETA_TEXT("Board", "{ready} of {wanted} done")
                                              : MAQUETA_TEXT("Board", "{ready} of {wanted}"),
            {{"ready", std::to_string(tally->ready)}, {"wanted", std::to_string(tally->wanted)}});
    if (cluster::runsOnSchedule(node.id.kind) && !paper_ && !brief) {
        const auto ended = [&](std::uint32_t pod) {
            const cluster::PodLook look = survey_.picture()->pods[pod].look;
            return look == cluster::PodLook::Succeeded || look == cluster::PodLook::Failed;
        };
        return say(std::ranges::all_of(survey_.podsOf(node.id), ended)
                       ? MAQUETA_TEXT("Board", "waits")
                       : MAQUETA_TEXT("Board", "runs now"));
    }
    if (brief || node.id.kind == "Pod") return {};
    if (cluster::runsOnce(node.id.kind)) return say(MAQUETA_TEXT("Board", "runs once"));
    if (cluster::runsOnSchedule(node.id.kind)) return say(MAQUETA_TEXT("Board", "on schedule"));
    if (cluster::runsOnEachNode(node.id.kind)) return say(MAQUETA_TEXT("Board", "one per node"));
    const std::optional<std::int32_t> replicas = node.as<application::Workload>()->replicas;
    return replicas ? "× " + std::to_string(*replicas) : "";
}

// The row has the same size whatever the pods do. Where they are too many, a number stands for
// some.
void Composer::pods(std::size_t body, double middle, double taken) {
    const Node& node = *plan_.main;
    const bool roomy = !gaveWay(UnitFold::Volumes);
    const std::optional<Tally> tally = survey_.tallyOf(node.id);
    const auto living = paper_ ? std::span<const std::uint32_t>() : survey_.podsOf(node.id);
    // A page with state shows no pod that it cannot count, such as that of a Job that is gone.
    const std::int32_t wanted = tally ? tally->wanted
                                : paper_ && survey_.picture()
                                    ? 0
                                    : node.as<application::Workload>()->replicas.value_or(1);
    const std::size_t all = std::max(living.size(), static_cast<std::size_t>(std::max(wanted, 0)));

    const Box box = at(body).box;
    const double left = roomy ? unitInset + 1 : unitInset - 2;
    constexpr double smallPitch = 15;
    const auto roomBeside = [&](const std::string& text) {
        return box.w - left - unitInset - labelWidth(text, m_.strong) - taken - 4;
    };
    shortfall_.needed = std::max(shortfall_.needed, smallPitch - roomBeside("00/00"));
    const std::string count = tallyText(roomBeside(tallyText(false)) < smallPitch);
    const double room = roomBeside(count);
    double pitch = roomy ? 24 : 18;
    if (cluster::hasOrdinals(node.id.kind)) pitch += 4; // Each pod stands on a disk.
    if (pitch * static_cast<double>(all) > room) pitch = smallPitch;
    std::size_t shown = all;
    std::string rest;
    if (all > 1 && (gaveWay(UnitFold::Pods) || pitch * static_cast<double>(all) > room)) {
        shown = 1;
        rest = "× " + std::to_string(all);
        if (paper_ || labelWidth(rest, m_.plain) + pitch + 6 > room) rest.clear();
    }
    const double radius = std::min(pitch / 2 - 0.5, roomy    ? 13.0
                                                    : paper_ ? 8.5
                                                             : 10.0),
                 baseline = middle + m_.strong.px * 0.36;
    for (std::size_t i = 0; i < shown; ++i) {
        const double x = box.x + left + pitch * static_cast<double>(i);
        Element& pod = at(add(Form::Pod, {}, {x, box.y + middle - radius, 2 * radius, 2 * radius}));
        pod.name = node.id.name;
        pod.detail = node.id.kind;
        pod.hue = survey_.hueOf(node.id);
        pod.hollow = tally ? std::cmp_greater_equal(i, tally->ready) : !paper_;
        if (i >= living.size() || shown < all) continue;
        pod.pod = living[i];
        if (node.id.kind != "Pod")
            pod.id = {"Pod", node.id.ns, survey_.picture()->pods[living[i]].name};
    }
    const Point behind{left + pitch * static_cast<double>(shown) + (shown > 0 ? 4 : 1), baseline};
    if (!rest.empty()) at(body).labels.push_back({behind, rest, m_.plain});
    if (count.empty()) return;
    at(body).labels.push_back(
        paper_ ? Label{behind, count, m_.strong}
               : Label{{box.w - unitInset, baseline}, count, m_.strong, Label::Align::Right});
}

std::string Composer::scalerText(const Node& node, bool widest) const {
    const auto& facts = *node.as<application::Autoscaler>();
    const base::SentenceFields fields{{"least", std::to_string(facts.least)},
                                      {"most", std::to_string(facts.most)},
                                      {"aim", facts.aim}};
    if (paper_ && !facts.aim.empty())
        return say(MAQUETA_TEXT("Board", "{least} to {most}, at {aim}"), fields);
    const std::string range = say("{least}–{most}", fields);
    constexpr std::string_view percent = " % ", widestUse = "100 %";
    const std::size_t unit = facts.aim.find(percent);
    if (unit == std::string::npos || gaveWay(UnitFold::Arrow) || !survey_.picture()) return range;
    const ObjectId& id = plan_.main->id;
    const auto* now = survey_.picture()->autoscalerOf(id.kind, id.ns, id.name);
    const std::string use = widest ? std::string(widestUse) : now ? now->use : "";
    if (use.empty() || use.size() > widestUse.size()) return range;
    return range + " · " + facts.aim.substr(unit + percent.size()) + ' ' + use;
}

void Composer::foot(std::size_t body, const std::vector<std::size_t>& policies) {
    const Node& node = *plan_.main;
    Point cursor;
    if (const std::string& schedule = node.as<application::Workload>()->schedule; !schedule.empty())
        line(body, cursor, {}, "CronJob", schedule);
    for (const EdgeType type : {EdgeType::Scales, EdgeType::Protects})
        for (const std::size_t edge : survey_.to(node.id, type)) {
            const Node& rule = *graph_.find(graph_.edges[edge].from);
            if (rule.as<application::Autoscaler>())
                line(body, cursor, rule.id, rule.id.kind, scalerText(rule, false),
                     scalerText(rule, true));
            else if (const auto* budget = rule.as<application::Budget>())
                line(body, cursor, rule.id, rule.id.kind, survey_.say(budget->says));
        }
    usesAsLines(body, cursor);
    for (const std::size_t hint : plan_.hints)
        at(line(body, cursor, {}, "Hint", hintText(graph_.problems[hint]))).problem = hint;
    for (const std::size_t edge : policies) {
        const Node& policy = *graph_.find(graph_.edges[edge].from);
        line(body, cursor, policy.id, policy.id.kind,
             survey_.say(policy.as<application::Policy>()->says));
    }
}

} // namespace maqueta::diagram
