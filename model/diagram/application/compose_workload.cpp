// Composes the unit of a workload: its Services, its NetworkPolicies, and its card with the pods.
#include "diagram/application/composer.h"

namespace maqueta::diagram {

using application::EdgeType;

namespace {

constexpr double unitInset = 11;
constexpr double fenceWidth = 7;
constexpr double boardSignTip = 8;
constexpr double forEndpoints = 110; // Rough width of a Service's count of endpoints.
constexpr double serviceArrowX = 24; // The x of the arrow from the lowest Service to the card.
constexpr double serviceArrowPitch =
    10; // Distance between the other Services' arrows, at the right.
constexpr double smallPodPitch = 15;

// Returns the width that the arrows of the upper signs take.
double widthBesideSigns(std::size_t signs) {
    return signs < 2 ? 0 : serviceArrowPitch * static_cast<double>(signs + 1);
}

std::string servicePortsText(const application::Service& service, bool withTarget) {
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

    const bool joined = isFolded(UnitFold::Arrow) && !plan_.signs.empty();
    const std::vector<std::size_t> above = signs(joined, fenced);
    const bool policiesAbove = fenced && !isFolded(UnitFold::Uses);
    if (policiesAbove)
        addPoliciesAboveFence(policies, above.size());
    else if (!above.empty() && !joined)
        y_ += fenced ? m_.arrow - fenceWidth : m_.arrow;

    const double inset = fenced ? fenceWidth : 0;
    const double outer = joined ? width_ - boardSignTip : width_;
    std::optional<std::size_t> fence;
    if (fenced) fence = addFence(graph_.edges[policies.front()].from, outer, joined);

    const bool namedByService = joined && plan_.signs.back()->id.name == node.id.name;
    const std::size_t body =
        card({inset, joined ? y_ : y_ + inset, outer - 2 * inset, 0}, !namedByService,
             policiesAbove ? std::vector<std::size_t>() : policies);
    at(body).joined = joined;
    const double middle = at(body).box.y + std::min(at(body).box.h / 2, 45.0);
    namedCalls(body);
    y_ = at(body).box.bottom() + inset;

    if (fence) {
        at(*fence).box.h = y_ - at(*fence).box.y;
        piece_.fence = {*fence, {0, middle}, 0};
    }
    if (!joined) connectServices(above, body, !fenced && !isFolded(UnitFold::ArrowWords));
    piece_.entries[node.id.text()] = {body, {0, middle}, 14};
    addExits(body, {outer, middle});
    addUsesAndProblems(fence.value_or(body));
}

void Composer::addPoliciesAboveFence(const std::vector<std::size_t>& policies,
                                     std::size_t services) {
    const double right = width_ - widthBesideSigns(services);
    if (services > 0) y_ += 3;
    for (const std::size_t edge : policies) {
        const Node& policy = *graph_.find(graph_.edges[edge].from);
        const std::size_t row = add(Form::Line, policy.id, {42, y_, right - 42, 0});
        at(row).detail = survey_.say(policy.as<application::Policy>()->says);
        TextLayout words = textLayout(row, 2, 0, 20);
        words.icon(policy.id.kind).put(policy.id.name + ' ' + at(row).detail, m_.plain);
        y_ += at(row).box.h = 20 + words.grown();
    }
    y_ += 3;
}

// The caller sets the fence's height, once the card inside it is composed.
std::size_t Composer::addFence(const ObjectId& policy, double width, bool joined) {
    const std::size_t fence = add(Form::Fence, policy, {0, y_, width, 0});
    at(fence).joined = joined;
    if (!joined) add(Form::Gate, policy, {serviceArrowX - 12, y_ - 3, 24, 10});
    return fence;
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

    const double x = tabbed.empty() ? 0 : tab + 1;
    const double top = y_;
    const double middle = top + m_.signHeight / 2;
    const std::size_t first =
        x > 0 ? add(Form::Sign, tabbed.back()->id, {0, top, tab, m_.signHeight}) : 0;
    const std::size_t body = add(Form::Card, node.id, {x, top, width_ - x, 0});

    TextLayout words = textLayout(body, 20, 9, m_.signHeight);
    const std::string count = tallyText(true);
    const double reserve = labelWidth("00/00", m_.plain);
    words.put(survey_.shownName(node.id.name), m_.name)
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
        addEntry(service->id.text(), first, m_.signHeight);
        if (service != tabbed.back()) foldAway(service->id, first);
    }
    piece_.entries[node.id.text()] = {body, {0, middle}, 14};

    for (const EdgeType type : {EdgeType::Scales, EdgeType::Protects})
        for (const std::size_t edge : survey_.to(node.id, type))
            foldAway(graph_.edges[edge].from, body);
    for (const Use& use : uses()) foldUse(use, body);

    addExits(body, {width_, middle});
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
    const std::string ports = servicePortsText(facts, withTarget);
    const std::string both = servicePortsText(facts, true);
    const std::string type = typeText(survey_, facts);
    at(board).detail = both + (ports.empty() || type.empty() ? "" : " · ") + type;
    at(board).broken = hasProblem(node);
    at(board).hollow = !paper_ && facts.endpoints == 0 && facts.externalName.empty();

    TextLayout words = textLayout(board, unitInset - 1, boardSignTip + 5, m_.signHeight);
    words.put(survey_.shownName(node.id.name), m_.signName);
    if (paper_) {
        const bool written = words.tryRight(ports, m_.code);
        if (!type.empty()) words.newLine().put(type, m_.soft);
        if (!written) words.putRight(ports, m_.code);
    } else if (isFolded(UnitFold::Pods)) {
        words.tryRight(ports, m_.code);
    } else {
        // Once arrows have no labels, the target port stands here if there is room.
        const double room = words.room() - (isFolded(UnitFold::Volumes) ? 0 : forEndpoints);
        words.put(isFolded(UnitFold::ArrowWords) && labelWidth(both, m_.code) <= room ? both
                                                                                      : ports,
                  m_.code);
        endpoints(words, board, facts);
    }

    if (!facts.externalName.empty() && !isFolded(UnitFold::Units)) {
        at(board).detail += ' ' + facts.externalName;
        words.newLine().sentence(facts.externalName, m_.code);
    }
    y_ += at(board).box.h = m_.signHeight + words.grown();
    addEntry(node.id.text(), board, m_.signHeight);
    return board;
}

void Composer::endpoints(TextLayout& words, std::size_t element,
                         const application::Service& service) {
    constexpr double noEntry = 18;
    const std::string type = typeText(survey_, service);
    if (!service.externalName.empty()) {
        if (isFolded(UnitFold::Volumes))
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
    if (isFolded(UnitFold::Volumes) && reserve + 6 > words.room()) return;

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
                             paper_ || (!isFolded(UnitFold::ArrowWords) && (fenced || !last))));
    }
    if (joined) at(above.back()).joined = true;
    return above;
}

void Composer::connectServices(const std::vector<std::size_t>& above, std::size_t body,
                               bool withPort) {
    double x = width_ - serviceArrowPitch;
    for (const std::size_t board : above) {
        const Box& box = at(board).box;
        const double top = at(body).box.y, middle = box.centre().y;
        const bool last = board == above.back();
        Connector& post =
            last ? connect(board, body, {{serviceArrowX, box.bottom()}, {serviceArrowX, top}})
                 : connect(board, body, {{box.right(), middle}, {x, middle}, {x, top}});
        x -= serviceArrowPitch;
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
    const bool roomy = !isFolded(UnitFold::Volumes);
    const std::size_t body = add(Form::Card, node.id, box);
    const std::string image = imageText(survey_, facts.mainImage, node.id.name);
    at(body).detail = node.id.kind + (image.empty() ? "" : " · " + image);

    CardLines lines;
    if (named) lines.name = addNameRow(body);

    const double row = sizeFor({.paper = 30, .roomy = 42, .compact = 26});
    const double middle = at(body).box.h + row / 2;
    const bool kindBesidePods = hasKindBesidePods(image, box.w);
    pods(body, middle, kindBesidePods ? labelWidth(node.id.kind, m_.soft) : badges(body, middle));
    lines.pods = middle + m_.strong.px * 0.36;
    if (kindBesidePods)
        at(body).labels.push_back(
            {{box.w - 9, middle + 4.7}, node.id.kind, m_.soft, Label::Align::Right});
    at(body).box.h += row;

    if (!paper_ && !(roomy && named)) addKindRow(body);
    if (paper_) lines.image = addImageRowOnPaper(body, image, kindBesidePods ? "" : node.id.kind);
    foot(body, policies);
    if (roomy && at(body).rules.empty()) lines.image = addImageRow(body, image);
    trouble(body, lines);
    return body;
}

// On paper the kind stands beside the image, or beside the pods where the image is long.
bool Composer::hasKindBesidePods(const std::string& image, double cardWidth) const {
    constexpr double forPods = 92;
    const std::string& kind = plan_.main->id.kind;
    if (!paper_ || !plan_.badges.empty()) return false;
    if (cluster::runsOnEachNode(kind) || cluster::runsOnSchedule(kind)) return false;

    const double kindWidth = labelWidth(kind, m_.soft);
    const double inside = cardWidth - 19;
    return labelWidth(image, m_.soft) + 5 + kindWidth > inside && kindWidth + forPods <= inside;
}

double Composer::addNameRow(std::size_t body) {
    const ObjectId& id = plan_.main->id;
    const bool roomy = !isFolded(UnitFold::Volumes);
    const double row = sizeFor({.paper = 30, .roomy = 35, .compact = 24});

    TextLayout words = textLayout(body, unitInset + (roomy ? 1 : -1), unitInset, row);
    words.put(survey_.shownName(id.name), m_.name);
    if (roomy) words.putRight(id.kind, m_.soft);
    at(body).box.h = row + words.grown() - (roomy ? 11 : 6);
    return words.at().y;
}

// In a compact card, the room beside the name is kept for trouble.
void Composer::addKindRow(std::size_t body) {
    constexpr double row = 13;
    Box& box = at(body).box;
    TextLayout(at(body), shortfall_, {unitInset - 1, box.h + 7}, box.w - 9, m_.line)
        .put(plan_.main->id.kind, m_.soft);
    box.h += row;
}

double Composer::addImageRowOnPaper(std::size_t body, const std::string& image,
                                    const std::string& kind) {
    Box& box = at(body).box;
    TextLayout words(at(body), shortfall_, {unitInset - 1, box.h + 9}, box.w - 9, m_.line);
    const double baseline = words.at().y;
    words.sentence(image, m_.soft).putRight(kind, m_.soft);
    box.h += 18 + words.grown();
    return baseline;
}

// A workload with ports but no Service says so instead of naming its image.
double Composer::addImageRow(std::size_t body, const std::string& image) {
    const Node& node = *plan_.main;
    const bool unreached = !node.as<application::Workload>()->ports.empty() &&
                           survey_.to(node.id, EdgeType::Selects).empty();

    Box& box = at(body).box;
    at(body).rules.push_back(box.h);
    TextLayout words(at(body), shortfall_, {unitInset + 1, box.h + 17.5}, box.w - 9, m_.line);
    const double baseline = words.at().y;
    words.sentence(unreached ? say(MAQUETA_TEXT("Board", "No Service leads here")) : image,
                   m_.soft);
    box.h += 26 + words.grown();
    return baseline;
}

std::string Composer::tallyText(bool brief) const {
    const Node& node = *plan_.main;
    if (const std::optional<Tally> tally = survey_.tallyOf(node.id)) {
        const char* inFull = cluster::runsOnce(node.id.kind)
                                 ? MAQUETA_TEXT("Board", "{ready} of {wanted} done")
                                 : MAQUETA_TEXT("Board", "{ready} of {wanted}");
        return say(
            brief ? "{ready}/{wanted}" : inFull,
            {{"ready", std::to_string(tally->ready)}, {"wanted", std::to_string(tally->wanted)}});
    }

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

std::int32_t Composer::wantedPods() const {
    if (const std::optional<Tally> tally = survey_.tallyOf(plan_.main->id)) return tally->wanted;
    // A page with state shows no pod that it cannot count, such as that of a Job that is gone.
    if (paper_ && survey_.picture()) return 0;
    return plan_.main->as<application::Workload>()->replicas.value_or(1);
}

Composer::PodSpacing Composer::spacePods(std::size_t count, double room) const {
    double pitch = isFolded(UnitFold::Volumes) ? 18 : 24;
    if (cluster::hasOrdinals(plan_.main->id.kind)) pitch += 4; // Each pod stands on a disk.
    if (pitch * static_cast<double>(count) > room) pitch = smallPodPitch;

    const double radius =
        std::min(pitch / 2 - 0.5, sizeFor({.paper = 8.5, .roomy = 13, .compact = 10}));
    const bool collapses = isFolded(UnitFold::Pods) || pitch * static_cast<double>(count) > room;
    if (count <= 1 || !collapses) return {pitch, radius, count};

    std::string multiplier = "× " + std::to_string(count);
    if (paper_ || labelWidth(multiplier, m_.plain) + pitch + 6 > room) multiplier.clear();
    return {pitch, radius, 1, std::move(multiplier)};
}

// The row keeps its size whatever the pods do. Too many pods are drawn as one, with their number.
void Composer::pods(std::size_t body, double middle, double taken) {
    const Node& node = *plan_.main;
    const std::optional<Tally> tally = survey_.tallyOf(node.id);
    const auto living = paper_ ? std::span<const std::uint32_t>() : survey_.podsOf(node.id);
    const std::size_t all =
        std::max(living.size(), static_cast<std::size_t>(std::max(wantedPods(), 0)));

    const Box box = at(body).box;
    const double left = isFolded(UnitFold::Volumes) ? unitInset - 2 : unitInset + 1;
    const auto roomBeside = [&](const std::string& text) {
        return box.w - left - unitInset - labelWidth(text, m_.strong) - taken - 4;
    };
    shortfall_.needed = std::max(shortfall_.needed, smallPodPitch - roomBeside("00/00"));
    const std::string count = tallyText(roomBeside(tallyText(false)) < smallPodPitch);
    const auto [pitch, radius, shown, multiplier] = spacePods(all, roomBeside(count));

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

    const double baseline = middle + m_.strong.px * 0.36;
    const Point behind{left + pitch * static_cast<double>(shown) + (shown > 0 ? 4 : 1), baseline};
    if (!multiplier.empty()) at(body).labels.push_back({behind, multiplier, m_.plain});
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
    if (unit == std::string::npos || isFolded(UnitFold::Arrow) || !survey_.picture()) return range;

    const ObjectId& id = plan_.main->id;
    const auto* now = survey_.picture()->autoscalerOf(id.kind, id.ns, id.name);
    std::string use = now ? now->use : "";
    if (widest) use = widestUse;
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
