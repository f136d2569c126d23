#include "diagram/figure/live_figure.h"

#include "api/kind.h"
#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "diagram/figure/sketch.h"
#include "diagram/layout/free_place.h"
#include "picture/pod_table.h"

#include <ranges>
#include <set>

namespace maqueta::diagram {
namespace {

constexpr double stateBadge = 19; // Its height.

// What is true of a workload's pods, whatever the API says.
struct PodHealth {
    application::ObjectId id = {};
    bool exists = false;
    int wanted = 0;
    int serving = 0;
    bool losesCalls = false;     // A pod is dead, and its Service does not know it yet.
    std::string newMachine = {}; // A pod that has come during the story serves there.

    bool isDown() const { return wanted > 0 && serving == 0; }
    bool lacks() const { return serving < wanted; }
};

// A Job has no pods most of the time, and nothing is wrong with that.
bool hasState(const Board& figure, const application::ObjectId& id) {
    return api::info(id.kind).hasPods() && !cluster::runsOnce(id.kind) &&
           !cluster::runsOnSchedule(id.kind) && !figure.stateless.contains(id);
}

PodHealth healthOf(const application::ObjectId& id, const cluster::Picture& now,
                   const cluster::PodsByWorkload& all, std::optional<sim::Time> storyBegin = {}) {
    const cluster::WorkloadKey key{id.kind, id.ns, id.name};
    const cluster::WorkloadPicture* workload = now.workload(key);
    const auto pods = all.find(key);
    PodHealth health{id, workload || pods != all.end()};
    health.wanted = workload ? workload->wanted : int(health.exists);
    if (pods == all.end()) return health;

    for (const std::uint32_t index : pods->second) {
        const cluster::PodPicture& pod = now.pods[index];
        const cluster::MachinePicture* machine = now.machineAt(pod.machine);
        if (!workload && pod.look == cluster::PodLook::Succeeded) health.wanted = 0;
        if (pod.look != cluster::PodLook::Ready) continue;

        const bool serves = pod.running && machine && machine->plugged;
        health.serving += int(serves);
        health.losesCalls = health.losesCalls || !serves;
        if (serves && storyBegin && pod.created >= *storyBegin)
            health.newMachine = machine->spec.name;
    }
    return health;
}

std::string fewOf(const std::set<std::string>& names) {
    constexpr std::size_t most = 4;
    if (names.size() <= most + 1) return base::joined(names, ", ");
    return base::joined(names | std::views::take(most), ", ") + " +" +
           std::to_string(names.size() - most);
}

class StateMarker {
public:
    StateMarker(const cluster::Picture& now, const LayoutOptions& options)
        : now_(now)
        , options_(options)
        , board_(*options.liveFigure)
        , sketch_(board_, options)
        , pods_(cluster::podsByWorkload(now))
        , units_(board_.units.size()) {}

    Board run() {
        for (std::size_t i = 0; i < board_.elements.size(); ++i) addToUnit(i);
        for (const UnitState& unit : units_) {
            if (unit.workloads.empty()) continue;
            markPods(unit);
            markBox(unit);
        }
        for (Connector& line : board_.connectors) markCall(line);

        board_.bounds = board_.whole = options_.liveFigure->bounds;
        return std::move(board_);
    }

private:
    struct UnitState {
        std::optional<std::size_t> body; // Elements.
        std::vector<std::size_t> hexagons;
        std::vector<PodHealth> workloads; // The first is the box's own, and others are folded in.

        bool isDown() const { return !workloads.empty() && workloads.front().isDown(); }
    };

    void addToUnit(std::size_t index) {
        const Element& element = board_.elements[index];
        if (!element.unit) return;

        UnitState& unit = units_[*element.unit];
        if (!unit.body) unit.body = index;
        if (element.form == Element::Form::Pod) unit.hexagons.push_back(index);
        if (hasState(board_, element.id))
            unit.workloads.push_back(healthOf(element.id, now_, pods_, options_.storyBegin));
    }

    // One hexagon may stand for all pods, and a series of workloads has one row for all.
    void markPods(const UnitState& unit) {
        const PodHealth& own = unit.workloads.front();
        int wanted = 0, serving = 0;
        for (const PodHealth& each : unit.workloads) wanted += each.wanted, serving += each.serving;
        if (wanted != std::ssize(unit.hexagons)) serving = own.serving;

        // An autoscaler may want fewer than the figure has.
        const bool isAlone = own.exists && unit.workloads.size() == 1;
        int inUse = isAlone && own.wanted > 0 ? own.wanted : int(unit.hexagons.size());
        for (const std::size_t index : unit.hexagons) {
            sketch_[index].hollow = serving-- <= 0 || inUse <= 0;
            if (inUse-- <= 0) sketch_[index].mark = Element::Mark::Pale;
            if (options_.hueOf) sketch_[index].hue = options_.hueOf(own.id.ns, own.id.name);
        }
    }

    void markBox(const UnitState& unit) {
        Element& body = sketch_[*unit.body];
        const auto lacking = std::ranges::find_if(unit.workloads, &PodHealth::lacks);
        const auto moved = std::ranges::find_if(
            unit.workloads, [](const PodHealth& each) { return !each.newMachine.empty(); });

        if (lacking != unit.workloads.end()) {
            if (lacking->isDown() && lacking->id == body.id) body.mark = Element::Mark::Failed;
            const std::string owner = lacking->id == body.id ? "" : lacking->id.name + ": ";
            const std::string lack = sketch_.say(wordsOfLack(*lacking));
            addBadge(body, {owner + lack, lack}, Element::Mark::Failed);
        } else if (moved != unit.workloads.end()) {
            body.mark = Element::Mark::Lead;
            addBadge(body,
                     {sketch_.say({MAQUETA_TEXT("Board", "new on {machine}"),
                                   {{"machine", moved->newMachine}}}),
                      sketch_.say({MAQUETA_TEXT("Board", "new")})},
                     Element::Mark::Lead);
        } else if (!unit.workloads.front().exists) {
            body.mark = Element::Mark::Off;
        }
    }

    static base::Sentence wordsOfLack(const PodHealth& health) {
        if (health.isDown()) return {MAQUETA_TEXT("Board", "down")};
        return {MAQUETA_TEXT("Board", "{n} of {all} up"),
                {{"n", std::to_string(health.serving)}, {"all", std::to_string(health.wanted)}}};
    }

    // What a badge should not cover. A line counts as thin, so it is covered before a word is.
    std::vector<Box> takenAround(const Box& host) const {
        std::vector<Box> taken;
        for (const Element& element : board_.elements)
            if (element.form != Element::Form::Frame && !liesWhollyIn(element.box, host))
                taken.push_back(element.box);

        for (const Connector& line : board_.connectors) {
            const std::vector<Point>& points = line.road.points;
            for (std::size_t i = 1; i < points.size(); ++i)
                taken.push_back(grown(boxBetween(points[i - 1], points[i]), 0.3));
            taken.push_back(squareAround(points.back(), 12)); // For the sign of a failing call.
            if (!line.label) continue;

            const Point at = points.front() + line.label->at;
            taken.push_back({at.x, at.y - 11, labelWidth(line.label->text, figureCode), 13});
        }
        return taken;
    }

    // The lower edge comes first, because arrowheads and their ports mostly come from above.
    std::vector<Box> placesOfBadge(const Box& host, double width) const {
        constexpr double overhang = 8, inside = 5;
        const Box& all = options_.liveFigure->bounds;
        std::vector<Box> places;
        for (const double y : {host.bottom() - inside, host.y + inside - stateBadge})
            for (const double x : {host.right() + overhang - width, host.x - overhang,
                                   host.centre().x + 6, host.centre().x - 6 - width})
                if (y >= all.y)
                    places.push_back(
                        {std::max(all.x, std::min(x, all.right() - width)), y, width, stateBadge});
        return places;
    }

    // It has the first text that finds a free place, or else the last.
    void addBadge(const Element& body, const std::vector<std::string>& texts, Element::Mark mark) {
        const Box host = body.box;
        std::string owner = body.id.text(); // Without it, a badge would move on to another box.
        const Label::Style style =
            tinted(figureBold, mark == Element::Mark::Failed ? Tint::Failed : Tint::Lead);
        const std::vector<Box> taken = takenAround(host);
        const auto placeOf = [&](const std::string& text) {
            return bestPlaceOf(placesOfBadge(host, labelWidth(text, style) + 12), taken);
        };
        const std::string& shown =
            *std::find_if(texts.begin(), texts.end() - 1, [&](const std::string& text) {
                return labelWidth(text, style) <= host.w &&
                       areaCoveredBy(placeOf(text), taken) == 0;
            });

        const std::size_t badge = sketch_.box(Element::Form::Card, placeOf(shown), shown, mark);
        sketch_.name(badge, style);
        sketch_[badge].isOnTop = true;
        sketch_[badge].thing = std::move(owner);
    }

    // The sign is wider than the arrowhead that it replaces.
    static void stepAsideFromSign(Connector& line) {
        const Point fromTip = line.road.points.front() + line.label->at - line.road.points.back();
        if (fromTip.x > 0 && fromTip.x < 10 && std::abs(fromTip.y) < 20) line.label->at.x += 5;
    }

    void markCall(Connector& line) const {
        const auto from = board_.elements[line.from].unit, to = board_.elements[line.to].unit;
        const std::string& kind = board_.elements[line.from].id.kind;
        if (!from || !to || cluster::runsOnce(kind) || cluster::runsOnSchedule(kind)) return;

        const UnitState& target = units_[*to];
        if (units_[*from].isDown()) {
            line.tint = Tint::Faint;
        } else if (target.isDown() ||
                   (!target.workloads.empty() && target.workloads.front().losesCalls)) {
            line.tint = Tint::Failed;
            line.fails = target.isDown();
            if (line.fails && line.label) stepAsideFromSign(line);
        }
    }

    const cluster::Picture& now_;
    const LayoutOptions& options_;
    Board board_;
    Sketch sketch_;
    cluster::PodsByWorkload pods_;
    std::vector<UnitState> units_; // One for each of Board::units.
};

} // namespace

Board asLiveFigure(Board figure, const LayoutOptions& options) {
    Sketch sketch(figure, options);
    figure.isLive = true;
    figure.saved = nullptr;

    const Box drawn = figure.bounds;
    figure.bounds = {drawn.x - 8, drawn.y - 4, drawn.w + 16, drawn.h + stateBadge + 4};
    const auto remark = [&](const char* text) {
        sketch.remark({drawn.x, figure.bounds.bottom() + 6}, sketch.say({text}), figureSoft);
    };
    if (std::ranges::any_of(figure.connectors, &Connector::dashed))
        remark(MAQUETA_TEXT("Board", "A dashed call is likely, but not certain."));
    if (std::ranges::any_of(figure.connectors,
                            [](const Connector& line) { return bool(line.problem); }))
        remark(MAQUETA_TEXT("Board", "What is red from the start is a mistake in the manifests."));
    figure.whole = figure.bounds;
    return figure;
}

Board liveFigureAt(const cluster::Picture& now, const LayoutOptions& options) {
    return StateMarker(now, options).run();
}

std::optional<base::Sentence> harmIn(const Board& figure, const cluster::Picture& now) {
    const cluster::PodsByWorkload pods = cluster::podsByWorkload(now);
    std::set<std::string> down, lacking;
    for (const Element& element : figure.elements) {
        if (!element.unit || !hasState(figure, element.id)) continue;

        const PodHealth health = healthOf(element.id, now, pods);
        if (health.lacks()) (health.isDown() ? down : lacking).insert(element.id.name);
    }

    const base::SentenceFields names{{"down", fewOf(down)}, {"lacking", fewOf(lacking)}};
    if (down.empty() && lacking.empty()) return std::nullopt;

    const char* pattern = MAQUETA_TEXT("Board", "Down: {down}. Short of pods: {lacking}.");
    if (down.empty()) pattern = MAQUETA_TEXT("Board", "Short of pods: {lacking}.");
    if (lacking.empty()) pattern = MAQUETA_TEXT("Board", "Down: {down}.");
    return base::Sentence{pattern, names};
}

} // namespace maqueta::diagram
