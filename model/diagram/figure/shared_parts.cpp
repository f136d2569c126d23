// Monitors and hubs have lines to most other parts. Notes say those calls, and the parts stand with
// the notes in a frame at the figure's foot.
#include "application/figure/tiers.h"
#include "base/strings.h"
#include "diagram/figure/face.h"

namespace maqueta::diagram {
namespace {

constexpr std::ptrdiff_t manyLines = 6;

class NoteWriter {
public:
    NoteWriter(FigureParts whole, const Survey& survey)
        : figure_(std::move(whole)), parts_(figure_.parts), survey_(survey) {}

    FigureParts run() {
        for (std::size_t p = 0; p < parts_.size(); ++p)
            parts_[p].isHub = parts_[p].isHub &&
                              std::ranges::count(figure_.calls, p, &FigureCall::to) >= manyLines;
        findMonitors();
        std::vector<FigureCall> drawn;
        for (const FigureCall& call : figure_.calls) (isSaid(call) ? said_ : drawn).push_back(call);
        if (said_.empty()) return std::move(figure_);
        figure_.calls = std::move(drawn);
        for (const FigureCall& call : said_)
            parts_[call.from].inNotes = parts_[call.to].inNotes = true;
        moveToFoot();
        for (std::size_t p = 0; p < parts_.size(); ++p)
            if (needsNote(p)) addNote(p);
        const auto isUnsaid = [&](const FigureCall& call) {
            return !needsNote(call.from) && !needsNote(call.to);
        };
        if (std::ranges::any_of(said_, isUnsaid))
            figure_.notesTitle =
                survey_.say({MAQUETA_TEXT("Board", "{title} (not all their calls are listed)"),
                             {{"title", figure_.notesTitle}}});
        // What only a monitor names, and nobody declares, is no part of the application.
        std::vector<bool> onlyNamed;
        for (std::size_t p = 0; p < parts_.size(); ++p)
            onlyNamed.push_back(parts_[p].role == FigurePart::Role::Missing && parts_[p].inNotes &&
                                !parts_[p].isHub &&
                                !base::findBy(figure_.calls, &FigureCall::to, p));
        // A slide has no room for notes, nor for the boxes beside them.
        std::set<std::string> aside;
        for (std::size_t p = 0; p < parts_.size(); ++p)
            if (parts_[p].atFoot && survey_.options().fillsPage)
                onlyNamed[p] = aside.insert(parts_[p].name).second;
        if (!aside.empty())
            figure_.leftOut = survey_.say(
                {MAQUETA_TEXT("Board", "Not shown: {parts}"), {{"parts", listOf(aside)}}});
        eraseParts(figure_, onlyNamed);
        return std::move(figure_);
    }

private:
    template <class Holds>
    bool allCallsTo(std::size_t part, const Holds& holds) const {
        return std::ranges::all_of(
            figure_.calls, [&](const FigureCall& call) { return call.to != part || holds(call); });
    }

    bool isStatusPage(std::size_t p) const {
        const std::string& name = parts_[p].name;
        return (base::contains(name, "status") || base::contains(name, "health")) &&
               std::ranges::count(figure_.calls, p, &FigureCall::from) >= manyLines &&
               allCallsTo(p, [&](const FigureCall& call) { return isWayIn(parts_[call.from]); });
    }

    // There are none where they have few lines, or where monitoring is what the application does.
    void findMonitors() {
        for (std::size_t p = 0; p < parts_.size(); ++p)
            monitors_.push_back(parts_[p].pods > 0 &&
                                (application::isMonitor(*parts_[p].node) || isStatusPage(p)));
        const auto ofMonitor = [&](const FigureCall& call) { return monitors_[call.from]; };
        for (const FigureCall& call : figure_.calls)
            if (parts_[call.to].role == FigurePart::Role::Store && allCallsTo(call.to, ofMonitor))
                monitors_[call.to] = true;
        const auto crosses = [&](const FigureCall& call) {
            return monitors_[call.from] != monitors_[call.to];
        };
        if (std::ranges::count_if(figure_.calls, crosses) < manyLines ||
            2 * std::ranges::count(monitors_, true) >= std::ssize(parts_))
            monitors_.assign(parts_.size(), false);
    }

    // A fault keeps its line, unless its target is what is missing. So does an entry that would
    // else lead nowhere.
    bool isSaid(const FigureCall& call) const {
        const FigurePart &from = parts_[call.from], &to = parts_[call.to];
        if (call.problem && !(to.isHub && to.role == FigurePart::Role::Missing)) return false;
        if (isWayIn(from))
            return monitors_[call.to] &&
                   std::ranges::any_of(figure_.calls, [&](const FigureCall& other) {
                       return other.from == call.from && !monitors_[other.to];
                   });
        return (to.isHub && call.paths.empty()) || monitors_[call.from] || monitors_[call.to];
    }

    // A part does not leave its group, nor the place that a person gave it.
    void moveToFoot() {
        const bool free = figure_.frames.empty() && survey_.options().positions.empty();
        bool monitors = false, hubs = false;
        for (std::size_t p = 0; p < parts_.size(); ++p) {
            parts_[p].atFoot = free && (monitors_[p] || parts_[p].isHub) && !parts_[p].broken;
            monitors = monitors || monitors_[p];
            hubs = hubs || (parts_[p].isHub && !monitors_[p]);
        }
        for (const FigureCall& call : figure_.calls)
            parts_[call.from].atFoot = parts_[call.to].atFoot = false;
        figure_.notesTitle =
            survey_.say({!hubs      ? MAQUETA_TEXT("Board", "Monitoring")
                         : monitors ? MAQUETA_TEXT("Board", "Monitoring and shared parts")
                                    : MAQUETA_TEXT("Board", "Shared parts")});
    }

    std::string listOf(const std::set<std::string>& names) const {
        constexpr std::size_t most = 16;
        std::vector<std::string> first(names.begin(), names.end());
        if (first.size() <= 1) return base::joined(first, "");
        const std::string last =
            first.size() > most ? survey_.say({MAQUETA_TEXT("Board", "{n} more"),
                                               {{"n", std::to_string(first.size() - most + 1)}}})
                                : first.back();
        first.resize(std::min(first.size(), most) - 1);
        return survey_.say({MAQUETA_TEXT("Board", "{first} and {last}"),
                            {{"first", base::joined(first, ", ")}, {"last", last}}});
    }

    // Namesakes have their namespace.
    std::string nameOf(const FigurePart& part) const {
        const bool twice = std::ranges::count_if(parts_, [&](const FigurePart& other) {
                               return other.node && other.name == part.name;
                           }) > 1;
        return twice && part.node ? part.node->id.ns + '/' + part.name : part.name;
    }

    std::string nameIn(const FigureCall& call, const FigurePart& end) const {
        std::vector<std::string> remarks = call.paths;
        if (call.dashed && call.edge)
            remarks.push_back(survey_.say({MAQUETA_TEXT("Board", "guessed")}));
        return nameOf(end) + (remarks.empty() ? "" : " (" + base::joined(remarks, " ") + ')');
    }

    // Names those that call, or else those that do not, whichever takes fewer words.
    std::string whoCalls(const FigurePart& part, const std::set<std::string>& callers) const {
        std::set<std::string> others = callers, silent;
        for (const FigurePart& above : parts_)
            if (above.pods > 0 && !above.atFoot && others.erase(nameOf(above)) == 0)
                silent.insert(nameOf(above));
        if (!part.atFoot || 3 * (silent.size() + others.size()) >= 2 * callers.size())
            return listOf(callers);
        const std::string most = survey_.say(
            {silent.empty() ? MAQUETA_TEXT("Board", "all workloads above")
                            : MAQUETA_TEXT("Board", "all workloads above except {parts}"),
             {{"parts", listOf(silent)}}});
        return others.empty()
                   ? most
                   : survey_.say({MAQUETA_TEXT("Board", "{first} and {last}"),
                                  {{"first", base::joined(others, ", ")}, {"last", most}}});
    }

    // A monitor with few calls gets no note, so its calls are in those of the others, or nowhere.
    bool needsNote(std::size_t p) const {
        constexpr std::ptrdiff_t leastCalls = 4;
        const auto fromEntry = [&](const FigureCall& call) {
            return call.to == p && isWayIn(parts_[call.from]);
        };
        return parts_[p].isHub ||
               (monitors_[p] && (!parts_[p].atFoot || std::ranges::any_of(said_, fromEntry) ||
                                 std::ranges::count(said_, p, &FigureCall::from) >= leastCalls));
    }

    // A call between two parts that have notes is in that of its target.
    void addNote(std::size_t index) {
        FigurePart& part = parts_[index];
        std::set<std::string> callers, targets;
        std::set<std::int32_t> ports;
        for (const FigureCall& call : said_)
            if (call.to == index) {
                callers.insert(nameIn(call, parts_[call.from]));
                ports.insert(call.ports.begin(), call.ports.end());
            } else if (call.from == index && !needsNote(call.to) &&
                       parts_[call.to].role != FigurePart::Role::Missing) {
                targets.insert(nameIn(call, parts_[call.to]));
            }
        if (!callers.empty() && !part.atFoot && part.isHub)
            part.facts.push_back(survey_.say(
                {MAQUETA_TEXT("Board", "{n} callers"),
                 {{"n",
                   std::to_string(std::ssize(callers) +
                                  std::ranges::count(figure_.calls, index, &FigureCall::to))}}}));
        std::vector<std::string> sentences;
        if (!callers.empty())
            sentences.push_back(survey_.say(
                {ports.size() == 1 ? MAQUETA_TEXT("Board", "Called at {ports} by {parts}.")
                                   : MAQUETA_TEXT("Board", "Called by {parts}."),
                 {{"parts", whoCalls(part, callers)}, {"ports", portsText(ports, 1)}}}));
        if (!targets.empty())
            sentences.push_back(survey_.say(
                {MAQUETA_TEXT("Board", "Calls {parts}."), {{"parts", listOf(targets)}}}));
        part.note = base::joined(sentences, "\n");
    }

    FigureParts figure_;
    std::vector<FigurePart>& parts_;
    const Survey& survey_;
    std::vector<bool> monitors_; // One per part.
    std::vector<FigureCall> said_;
};

} // namespace

FigureParts withSharedPartsInNotes(FigureParts whole, const Survey& survey) {
    return NoteWriter(std::move(whole), survey).run();
}

} // namespace maqueta::diagram
