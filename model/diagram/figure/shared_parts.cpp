// Monitors and hubs have lines to most other parts. Their boxes count those calls instead, and
// stand in a frame at the figure's foot.
#include "application/figure/tiers.h"
#include "base/strings.h"
#include "diagram/figure/face.h"

namespace maqueta::diagram {
namespace {

constexpr std::ptrdiff_t manyLines = 6;
constexpr std::ptrdiff_t manyOfTools = 3; // Those of monitors and registries tell a reader little.

class CallCounter {
public:
    CallCounter(FigureParts whole, const Survey& survey, bool omitsThem)
        : figure_(std::move(whole))
        , parts_(figure_.parts)
        , survey_(survey)
        , omitsThem_(omitsThem) {}

    FigureParts run() {
        for (std::size_t p = 0; p < parts_.size(); ++p)
            parts_[p].isHub =
                parts_[p].isHub && std::ranges::count(figure_.calls, p, &FigureCall::to) >=
                                       (isRegistry(parts_[p]) ? manyOfTools : manyLines);
        findMonitors();
        std::vector<FigureCall> drawn;
        for (const FigureCall& call : figure_.calls)
            (isOnlyCounted(call) ? counted_ : drawn).push_back(call);
        // Lines to one part cover nothing where there are no others.
        const auto isOther = [&](const FigureCall& call) {
            return !isWayIn(parts_[call.from]) && call.to != counted_.front().to;
        };
        if (counted_.empty() || std::ranges::none_of(figure_.calls, isOther))
            return std::move(figure_);
        figure_.calls = std::move(drawn);
        for (const FigureCall& call : counted_)
            parts_[call.from].lacksLines = parts_[call.to].lacksLines = true;
        moveToFoot();
        for (std::size_t p = 0; p < parts_.size(); ++p)
            if (monitors_[p] || parts_[p].isHub)
                addCounts(p);
            else
                explainLackOfLines(p);
        leaveOut();
        return std::move(figure_);
    }

private:
    template <class Holds>
    bool allCallsTo(std::size_t part, const Holds& holds) const {
        return std::ranges::all_of(
            figure_.calls, [&](const FigureCall& call) { return call.to != part || holds(call); });
    }

    // There are none where they have few lines, or where monitoring is what the application does.
    void findMonitors() {
        for (std::size_t p = 0; p < parts_.size(); ++p)
            monitors_.push_back(parts_[p].pods > 0 && !parts_[p].keepsLines &&
                                application::isMonitor(*parts_[p].node));
        const auto ofMonitor = [&](const FigureCall& call) { return monitors_[call.from]; };
        for (const FigureCall& call : figure_.calls)
            if (parts_[call.to].role == FigurePart::Role::Store && allCallsTo(call.to, ofMonitor))
                monitors_[call.to] = true;
        const auto crosses = [&](const FigureCall& call) {
            return monitors_[call.from] != monitors_[call.to];
        };
        if (std::ranges::count_if(figure_.calls, crosses) < manyOfTools ||
            2 * std::ranges::count(monitors_, true) >= std::ssize(parts_))
            monitors_.assign(parts_.size(), false);
    }

    // A fault keeps its line, unless its target is what is missing. So do a person's call, and an
    // entry that would else lead nowhere.
    bool isOnlyCounted(const FigureCall& call) const {
        const FigurePart &from = parts_[call.from], &to = parts_[call.to];
        if (call.problem && !(to.isHub && to.role == FigurePart::Role::Missing)) return false;
        if (call.isGiven) return false;
        if (isWayIn(from))
            return monitors_[call.to] && !call.paths.empty() &&
                   std::ranges::any_of(figure_.calls, [&](const FigureCall& other) {
                       return other.from == call.from && !monitors_[other.to];
                   });
        if (monitors_[call.from] && monitors_[call.to]) return false;
        return to.isHub || monitors_[call.from] || monitors_[call.to];
    }

    // A part does not leave its group.
    void moveToFoot() {
        const bool free = figure_.frames.empty();
        bool monitors = false, hubs = false;
        for (std::size_t p = 0; p < parts_.size(); ++p) {
            parts_[p].atFoot = free && (monitors_[p] || parts_[p].isHub) && !parts_[p].broken;
            monitors = monitors || monitors_[p];
            hubs = hubs || (parts_[p].isHub && !monitors_[p]);
        }
        // No line leaves the frame.
        for (bool changed = true; std::exchange(changed, false);)
            for (const FigureCall& call : figure_.calls)
                if (parts_[call.from].atFoot != parts_[call.to].atFoot) {
                    parts_[call.from].atFoot = parts_[call.to].atFoot = false;
                    changed = true;
                }
        figure_.sharedTitle = survey_.say(
            {!hubs ? MAQUETA_TEXT("Board", "Monitoring, without its lines to the rest")
             : monitors
                 ? MAQUETA_TEXT("Board",
                                "Monitoring and shared parts, without their lines to the rest")
                 : MAQUETA_TEXT("Board", "Shared parts, without their lines to the rest")});
    }

    // It would seem to take no part in the application.
    void explainLackOfLines(std::size_t index) {
        std::set<std::string> targets;
        for (const FigureCall& call : counted_)
            if (call.from == index) targets.insert(parts_[call.to].name);
        if (!targets.empty() && !hasLine(figure_, index))
            parts_[index].facts.push_back(survey_.say({MAQUETA_TEXT("Board", "calls {parts}"),
                                                       {{"parts", base::joined(targets, ", ")}}}));
    }

    void addCounts(std::size_t index) {
        FigurePart& part = parts_[index];
        std::size_t callers = 0, targets = 0, lastCaller = 0;
        std::vector<std::string> facts;
        for (const FigureCall& call : counted_) {
            if (call.to == index && isWayIn(parts_[call.from]))
                facts.push_back(survey_.say({MAQUETA_TEXT("Board", "{entry} path {path}"),
                                             {{"entry", parts_[call.from].name},
                                              {"path", base::joined(call.paths, " ")}}}));
            else if (call.to == index)
                ++callers, lastCaller = call.from;
            if (call.from == index && parts_[call.to].role != FigurePart::Role::Missing) ++targets;
        }
        facts.erase(std::ranges::unique(facts).begin(), facts.end());

        // Beside lines, a count is of further calls.
        const bool more = base::findBy(figure_.calls, &FigureCall::from, index) != nullptr;
        const auto drawn =
            std::size_t(std::ranges::count_if(figure_.calls, [&](const FigureCall& call) {
                return call.to == index && !isWayIn(parts_[call.from]);
            }));
        // The title of the frame says that lines are missing. Outside it, only a count does.
        const std::size_t worthSaying = part.atFoot ? std::size_t(manyOfTools) : 1;
        if (targets >= worthSaying && !(part.atFoot && part.isHub))
            facts.insert(facts.begin(),
                         more ? survey_.count(targets, MAQUETA_TEXT("Board", "calls {n} more part"),
                                              MAQUETA_TEXT("Board", "calls {n} more parts"))
                              : survey_.count(targets, MAQUETA_TEXT("Board", "calls {n} part"),
                                              MAQUETA_TEXT("Board", "calls {n} parts")));
        if (callers == 1)
            facts.insert(facts.begin(), survey_.say({MAQUETA_TEXT("Board", "called by {part}"),
                                                     {{"part", parts_[lastCaller].name}}}));
        else if (callers > 0 && callers + drawn >= worthSaying)
            facts.insert(facts.begin(),
                         survey_.count(callers + drawn, MAQUETA_TEXT("Board", "called by {n} part"),
                                       MAQUETA_TEXT("Board", "called by {n} parts")));
        part.hasCounts = !facts.empty();
        // A box has room for few facts, and a fault stays the first.
        part.facts.insert(part.facts.begin() + (part.broken && !part.facts.empty() ? 1 : 0),
                          facts.begin(), facts.end());
    }

    // What only a monitor names, and nobody declares, is no part of the application. A slide has
    // room only for the names of the parts at the foot.
    void leaveOut() {
        std::vector<bool> gone;
        for (std::size_t p = 0; p < parts_.size(); ++p) {
            const FigurePart& part = parts_[p];
            const bool named = part.atFoot && omitsThem_ && (monitors_[p] || !holdsData(part));
            if (named) figure_.omitted.insert(part.name);
            figure_.omitsShared = figure_.omitsShared || named;
            gone.push_back(named ||
                           (part.role == FigurePart::Role::Missing && part.lacksLines &&
                            !part.isHub && !base::findBy(figure_.calls, &FigureCall::to, p)));
        }
        eraseParts(figure_, gone);
    }

    FigureParts figure_;
    std::vector<FigurePart>& parts_;
    const Survey& survey_;
    bool omitsThem_;
    std::vector<bool> monitors_; // One per part.
    std::vector<FigureCall> counted_;
};

} // namespace

FigureParts withSharedPartsApart(FigureParts whole, const Survey& survey, bool omitsThem) {
    return CallCounter(std::move(whole), survey, omitsThem).run();
}

} // namespace maqueta::diagram
