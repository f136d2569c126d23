// The machines of the Traffic view. As many as fit stand below the network: those on the way, and
// then the most telling. A control plane that runs CoreDNS stands above it.
#include "diagram/layout/named_parts.h"
#include "diagram/machine/folding.h"
#include "diagram/machine/machine_forms.h"
#include "diagram/text/picture_names.h"
#include "diagram/text/short_names.h"
#include "diagram/traffic/traffic_draft.h"
#include "picture/machine_marks.h"
#include "picture/machine_state.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

using cluster::MachinePicture;

constexpr double nodeGap = 0.7, namedNode = 26, foldedWidth = 7.5, addButtonWidth = 3;
constexpr double wayRoom = 1.7; // At the right of a card, where ways pass its name and its switch.

bool isInTrouble(const MachinePicture& machine) {
    return !machine.ready || isOutOfReach(machine);
}

bool isOnWayOf(const cluster::RequestLeg& leg, const std::string& machine) {
    return machine == leg.fromNode || machine == leg.node || machine == leg.headsForNode;
}

bool standsBelow(const TrafficDraft& draft, std::uint32_t index) {
    const MachinePicture& machine = draft.picture.machines[index];
    if (takesWorkloads(draft.picture, index)) return true;
    return machine.spec.isNode() && draft.request &&
           isOnWayOf(*draft.request->leg, machine.spec.name);
}

enum CardClaim : std::uint8_t {
    HasDns = 1,
    HasEndpoint,
    HasMark,
    HasTrouble,
    AskedFor,
    PassedBefore,
    OnRequestsWay,
    InThisStep
};

int claimOfState(const MachinePicture& machine) {
    if (isInTrouble(machine)) return machine.exists ? HasTrouble : -1;
    if (!marksOf(machine).empty()) return HasMark;
    return machine.dnsPods > 0 ? HasDns : 0;
}

// The higher, the sooner it gets a card.
std::vector<int> claimsToCards(const TrafficDraft& draft) {
    std::vector<int> claims(draft.picture.machines.size());
    const auto raise = [&](std::string_view name, int claim) {
        if (const std::int32_t at = draft.picture.machineIndex(name); at >= 0)
            claims[std::size_t(at)] = std::max(claims[std::size_t(at)], claim);
    };

    std::ranges::transform(draft.picture.machines, claims.begin(), claimOfState);
    for (const cluster::FaultPicture& fault : draft.picture.faults)
        if (fault.others.empty())
            raise(draft.picture.machines[fault.machines.front()].spec.name, HasMark);
    for (const cluster::ServicePicture* service : draft.services)
        for (const cluster::EndpointPicture& endpoint : service->endpoints)
            raise(endpoint.node, HasEndpoint);
    if (draft.options.compared) // Both sides of a comparison draw the same machines.
        for (const MachinePicture& other : draft.options.compared->machines)
            if (other.exists && isInTrouble(other)) raise(other.spec.name, HasTrouble);
    for (const std::string& machine : draft.options.traffic.machines) raise(machine, AskedFor);
    for (const std::string& machine : draft.options.toldMachines) raise(machine, AskedFor);
    if (!draft.request) return claims;

    for (const cluster::RequestLeg& leg : draft.picture.request)
        for (const std::string* machine :
             {&leg.fromNode, &leg.node, &leg.headsForNode, &leg.dnsNode, &leg.lostOn})
            raise(*machine, &leg == draft.request->leg ? OnRequestsWay : PassedBefore);
    raise(draft.request->from.machine, InThisStep);
    raise(draft.request->to.machine, InThisStep);
    return claims;
}

WorkerCard nodeCardAt(const TrafficDraft& draft, std::uint32_t machine, const Box& box) {
    const double words = draft.sketch.words();
    const Box& network = draft.layout.network;
    const bool isAbove = box.y < network.y, exists = draft.picture.machines[machine].exists;

    WorkerCard card;
    card.machine = machine;
    card.box = box;
    card.words = words;
    layOutHead(card,
               {box.x, box.y, box.w - (isAbove ? 0 : wayRoom * words - 6), draft.size(2.3, 2.8)},
               exists);
    card.lines.push_back(lineAbove(box, words));

    card.entry = {box.right() - (isAbove ? 3 : 1.3) * words, isAbove ? box.bottom() : box.y};
    if (!exists) return card;

    // The cable of a lower row runs between the cards above it.
    card.cable = {{card.entry}};
    if (box.y > network.bottom() + box.h) {
        const Point corner{box.right() + nodeGap * words / 2, box.y - 0.5 * words};
        card.cable.to(Road{{{card.entry.x, corner.y}, corner}});
    }
    card.cable.to({card.cable.points.back().x, isAbove ? network.y : network.bottom()});
    return card;
}

void addDnsCard(TrafficDraft& draft, std::uint32_t machine) {
    const double words = draft.sketch.words(), width = 16 * words, height = draft.size(4.3, 6.4);
    const Box box{draft.middle.x, draft.middle.bottom() - height, width, height};
    draft.middle.x += width + nodeGap * words;
    draft.middle.w -= width + nodeGap * words;
    WorkerCard& card = draft.layout.workers.emplace_back(nodeCardAt(draft, machine, box));

    const MachinePicture& node = draft.picture.machines[machine];
    const bool isAsked =
        draft.request && draft.request->isOfName() && draft.request->leg->dnsNode == node.spec.name;
    const Look quiet = draft.request ? Look::Pale : Look::Plain;
    const Box chip{box.x + 7 * words, card.head.bottom() + draft.size(0, 0.3), 8.2 * words,
                   draft.size(1.8, 2.4)};
    draft.sketch.addLabel({Form::Box, chip, isAsked ? Look::Actor : quiet}, "CoreDNS", {1.2, true});
    draft.dns[machine] = chip;

    card.lines.back() = {
        FactLine::Kind::Right, {box.x + 0.3 * words, chip.y, 6.4 * words, chip.h}, 6.4 * words};
    card.lines.front().kind = FactLine::Kind::Name;
    card.lines.push_back(lineAbove(box, words));
    if (!marksOf(node).empty()) return; // The mark takes the place of the pods.

    for (std::int32_t i = 0; i < std::min(node.dnsPods, 2); ++i)
        draft.sketch.addHexagon(node.on && i < node.readyDnsPods ? Form::Pod : Form::Endpoint,
                                {box.x + (2.1 + 2.8 * i) * words, chip.centre().y}, chip.h / 2,
                                isAsked ? Look::Plain : quiet, {});
}

void addWorkerCard(TrafficDraft& draft, const CardContent& content, const Box& box) {
    const double margin = 0.55 * draft.sketch.words();
    WorkerCard card = nodeCardAt(draft, content.machine, box);
    card.proxy = {box.x + margin, card.head.bottom(), box.w - 1.6 * margin, draft.size(1.6, 2.1)};

    const double top = card.proxy.bottom() + draft.size(1.5, 2.6);
    card.podArea = {box.x + margin, top, box.w - 2 * margin, box.bottom() - top};
    addPodRow(draft, card, content);
    draft.layout.workers.push_back(std::move(card));
}

void addFoldedWorkers(TrafficDraft& draft, const Box& box) {
    ShapeSketch& sketch = draft.sketch;
    const std::vector<std::uint32_t>& folded = draft.traffic.folded;
    const auto troubled = std::ranges::count_if(folded, [&](std::uint32_t machine) {
        return isInTrouble(draft.picture.machines[machine]);
    });
    const std::string count = std::to_string(folded.size());
    const bool areWorkers = std::ranges::all_of(folded, [&](std::uint32_t machine) {
        return isMeantForPods(draft.picture.machines[machine]);
    });

    const Box words = inset(box, 0, box.h / 2 - 2.7 * sketch.words());
    DrawnShape shape{Form::Box, box, draft.request ? Look::Pale : Look::Plain};
    shape.texts = {
        {'+' + count, lineOf(words, 0, 3), {1.5, true}, true},
        {sketch.say({areWorkers ? "{n|worker|workers}" : "{n|Node|Nodes}", {{"n", count}}}),
         lineOf(words, 1, 3), softText, true}};
    if (troubled > 0)
        shape.texts.push_back(
            {sketch.say({MAQUETA_TEXT("Traffic", "{n} down"), {{"n", std::to_string(troubled)}}}),
             lineOf(words, 2, 3), failedText, true});

    sketch.add(std::move(shape));
    draft.traffic.foldedBox = box;
}

// The rows have the same columns.
void addCardsInRows(TrafficDraft& draft, const std::vector<std::uint32_t>& machines,
                    std::span<const Box> rows) {
    const double gap = nodeGap * draft.sketch.words();
    const std::size_t columns = (machines.size() + rows.size() - 1) / rows.size();
    const double pitch = (rows.front().w + gap) / double(columns);
    std::size_t nth = 0;
    for (const CardContent& content :
         contentsOf(draft.picture, machines, {}, draft.layout.namePrefix).cards) {
        const Box& row = rows[nth / columns];
        addWorkerCard(draft, content,
                      {row.x + pitch * double(nth++ % columns), row.y, pitch - gap, row.h});
    }
}

// Nothing else is drawn, so the row may be wider than the view.
void addNamedCards(TrafficDraft& draft, Box row) {
    std::vector<std::uint32_t> nodes = namedMachinesOf(draft.picture, draft.options);
    std::erase_if(nodes, [&](std::uint32_t i) { return !draft.picture.machines[i].spec.isNode(); });
    if (nodes.empty()) return;

    row.w = static_cast<double>(nodes.size()) * namedNode * draft.sketch.words();
    addCardsInRows(draft, nodes, {&row, 1});
}

// A worker is folded before its name loses more than the prefix that it shares with others.
double leastCardWidthOf(const TrafficDraft& draft, std::span<const std::uint32_t> workers) {
    constexpr double longestName = 20;
    const double words = draft.sketch.words();
    const std::vector<std::string> names = machineAndWorkloadNamesOf(draft.picture);
    double name = 0;
    for (const std::uint32_t i : workers.first(std::min(workers.size(), mostCards))) {
        const std::string host(hostOf(draft.picture.machines[i].spec.name));
        name = std::max(name,
                        machineNameWidth(withoutPrefix(host, droppablePrefixOf(host, names)), 1));
    }

    const double usual = draft.options.onPaper ? 11.5 : 12.5; // Paper has no switch.
    return std::max(usual * words,
                    (std::min(name, longestName) + wayRoom) * words + nameAt + switchRoom + 5);
}

std::size_t addWorkerRows(TrafficDraft& draft, std::vector<std::uint32_t> workers,
                          const std::function<int(std::uint32_t)>& claims, std::vector<Box> rows) {
    const double words = draft.sketch.words(), gap = nodeGap * words;
    const double least = leastCardWidthOf(draft, workers) + gap;
    const auto fitting = [&](double spared) {
        return rows.size() *
               std::max<std::size_t>(std::size_t((rows.front().w - spared + gap) / least), 2);
    };
    const auto takeFromRight = [&](double width) {
        for (Box& row : rows) row.w -= width + gap;
        return Box{rows.front().right() + gap, rows.front().y, width, rows.front().h};
    };
    // Further rows are used before the names of pods get short of room.
    constexpr double roomyCard = 20;
    const auto inRow = std::max<std::size_t>(
        std::size_t((rows.front().w + gap) / std::max(least, roomyCard * words)), 4);
    const std::size_t columns = std::min(inRow, fitting(0) / rows.size());
    rows.resize(std::clamp<std::size_t>((workers.size() + columns - 1) / columns, 1, rows.size()));

    if (draft.options.room.addWorker && fitting(addButtonWidth * words + gap) >= workers.size())
        draft.layout.addWorker = takeFromRight(addButtonWidth * words);
    if (workers.size() > fitting(0)) {
        const Box folded = takeFromRight(foldedWidth * words);
        draft.traffic.folded =
            foldMachines(workers, {double(std::min(fitting(0), workers.size() - 1)), 0, claims});
        addFoldedWorkers(draft, folded);
    }
    if (!workers.empty()) addCardsInRows(draft, workers, rows);
    return rows.size();
}

} // namespace

Road wayToNetwork(const WorkerCard& card, Point from, double y) {
    Road way{{from}};
    if (const std::vector<Point>& cable = card.cable.points; cable.size() > 2)
        way.to(Road{{{from.x, cable[1].y}, cable[2]}});
    way.to({way.points.back().x, y});
    return way;
}

std::size_t addNodeCards(TrafficDraft& draft, std::span<const Box> rows) {
    if (!draft.options.only.empty()) {
        addNamedCards(draft, rows.front());
        return 1;
    }

    std::vector<std::uint32_t> below, above;
    for (std::uint32_t i = 0; i < draft.picture.machines.size(); ++i) {
        if (standsBelow(draft, i))
            below.push_back(i);
        else if (draft.picture.machines[i].dnsPods > 0)
            above.push_back(i);
    }
    const auto claims = [all = claimsToCards(draft)](std::uint32_t i) { return all[i]; };

    // The close-up and whoever comes from outside need the rest of the middle row.
    const bool fromOutside = draft.request && draft.picture.request.front().fromNode.empty();
    const double spare = draft.middle.w / draft.sketch.words() - (fromOutside ? 46 : 34);
    const bool asksDns = draft.request && !draft.request->leg->dnsNode.empty();
    foldMachines(above, {std::clamp(spare / 17, asksDns ? 1.0 : 0.0, 2.0), 0, claims});

    for (const std::uint32_t machine : above) addDnsCard(draft, machine);
    const std::size_t taken =
        addWorkerRows(draft, std::move(below), claims, {rows.begin(), rows.end()});
    std::ranges::sort(draft.layout.workers, {}, &WorkerCard::machine);
    return taken;
}

// Only rules that a packet passes reach across its way.
void addRules(TrafficDraft& draft, const WorkerCard& card, Look look) {
    const MachinePicture& node = draft.picture.machines[card.machine];
    if (card.proxy.empty() || !node.on) return;

    ShapeSketch& sketch = draft.sketch;
    const bool isPassed = look == Look::Actor || look == Look::Strong;
    Box box = card.proxy;
    box.w -= wayRoom * sketch.words();
    // The line needs no padding at its right, because widthOf() includes a margin.
    const double indent = 0.4 * sketch.words();
    const Box line{box.x + indent, box.y, box.w - indent, box.h};

    base::Sentence name{MAQUETA_TEXT("Traffic", "kube-proxy's rules")};
    if (sketch.widthOf(sketch.say(name), usualText) > line.w)
        name = {MAQUETA_TEXT("Traffic", "its rules")};
    if (node.rules == MachinePicture::Rules::Frozen)
        name = {MAQUETA_TEXT("Traffic", "frozen rules")};
    if (node.rules == MachinePicture::Rules::None) name = {MAQUETA_TEXT("Traffic", "no rules")};
    if (node.rules != MachinePicture::Rules::Current && look != Look::Actor) look = Look::Warning;

    sketch.add(DrawnShape{.form = Form::Box,
                          .box = isPassed ? card.proxy : box,
                          .look = look,
                          .texts = {{sketch.say(name), line, isPassed ? boldText : softText}}});
}

} // namespace maqueta::diagram
