#include "diagram/application/arrangement.h"

#include "diagram/application/survey.h"

#include <set>

namespace maqueta::diagram {
namespace {

constexpr double widestUnit = 330;
// Three units of this width fit a page. Inside a frame they are a little narrower.
constexpr double widthOnPaper = 196;
constexpr double framedOnPaper = 186;

// Whole units have at least this much room to their right and below them.
constexpr Point roomAround{64, 20};
// Folded units leave this much for the lines.
constexpr Point leastRoomAround{30, 8};

double usualWidth(const Plan& plan) {
    if (plan.visitors) return 86;
    return plan.main && plan.main->as<application::Router>() ? 200 : 216;
}

layered::Stands standingOf(application::Tier tier) {
    return tier == application::Tier::Entry     ? layered::Stands::First
           : tier == application::Tier::Storage ? layered::Stands::Last
                                                : layered::Stands::Anywhere;
}

class Arranger {
public:
    Arranger(const Survey& survey, const Arrangement* before)
        : survey_(survey), plans_(survey.plans()), options_(survey.options()), before_(before) {}

    Arranged run() {
        now_.asked = {options_.wider, options_.larger};
        const bool paper = survey_.onPaper();
        now_.fold = paper ? UnitFold::Arrow : UnitFold::Nothing;
        for (const Plan& plan : plans_) {
            const double onPage = plan.group.empty() ? widthOnPaper : framedOnPaper;
            out_.pieces.push_back(
                paper ? compose(survey_, plan, now_.fold, onPage, onPage)
                      : compose(survey_, plan, now_.fold, usualWidth(plan), widestUnit));
        }
        tie();
        now_.whole.input = inputOfPlans();
        now_.whole.input.places = rememberedPlaces();
        place(&Arrangement::whole);
        const bool zoomedOut = !paper && (options_.larger > 1 || options_.wider > 1);
        if (zoomedOut) foldToFit();
        if (paper ? options_.larger > 1 : showsGroups()) {
            foldGroups();
        } else {
            if (zoomedOut) tie();
            hideCalls();
            now_.shown.input = inputOfPlans();
            if (zoomedOut) now_.shown.input.places = squeezedPlaces();
        }
        if (zoomedOut || out_.overview)
            place(&Arrangement::shown);
        else
            now_.shown.placement = now_.whole.placement;
        const bool same = before_ && before_->shown.input == now_.shown.input &&
                          before_->shown.placement.boxes == now_.shown.placement.boxes &&
                          before_->shown.placement.bounds == now_.shown.placement.bounds;
        now_.routes =
            same ? before_->routes : layered::route(now_.shown.input, now_.shown.placement);
        out_.arrangement = std::make_shared<const Arrangement>(std::move(now_));
        return std::move(out_);
    }

private:
    void place(Arrangement::Solved Arrangement::*which) {
        Arrangement::Solved& step = now_.*which;
        const bool same = before_ && (before_->*which).input == step.input;
        step.placement = same ? (before_->*which).placement : layered::place(step.input);
    }

    // Joins each exit to the entry that it names.
    void tie() {
        std::map<std::string_view, std::size_t> pieceOf;
        for (std::size_t i = 0; i < out_.pieces.size(); ++i)
            for (const auto& [key, entry] : out_.pieces[i].entries) pieceOf.emplace(key, i);
        out_.ties.clear();
        for (std::size_t i = 0; i < out_.pieces.size(); ++i)
            for (const Piece::Exit& exit : out_.pieces[i].exits)
                if (const auto to = pieceOf.find(exit.to); to != pieceOf.end())
                    out_.ties.push_back(tieOf(i, exit, to->second));
        // Calls to several ports of one target are one line.
        std::set<std::tuple<std::size_t, double, std::size_t, std::size_t, bool>> drawn;
        std::erase_if(out_.ties, [&](const Arranged::Tie& line) {
            return !drawn
                        .emplace(line.from, line.exit.at.y, line.to, line.entry.element,
                                 line.exit.problem.has_value())
                        .second;
        });
    }

    Arranged::Tie tieOf(std::size_t from, const Piece::Exit& exit, std::size_t to) const {
        const Piece& callee = out_.pieces[to];
        Arranged::Tie made{from, to, exit, callee.entries.at(exit.to)};
        const application::Graph& graph = survey_.graph();
        if (!exit.edge || graph.edges[*exit.edge].refusedBy.empty()) return made;
        const application::Edge& call = graph.edges[*exit.edge];
        for (const std::size_t index : plans_[to].problems)
            if (graph.problems[index].object == call.from &&
                graph.problems[index].target == call.to)
                made.exit.problem = index;
        made.entry = callee.fence.value_or(made.entry);
        return made;
    }

    layered::Input inputOfPlans() {
        layered::Input input{.pageWidth = options_.pageWidth};
        for (std::size_t i = 0; i < plans_.size(); ++i)
            input.blocks.push_back(
                {plans_[i].key, plans_[i].group, out_.pieces[i].width, out_.pieces[i].height,
                 survey_.onPaper() ? standingOf(plans_[i].tier) : layered::Stands::Anywhere});
        for (const Arranged::Tie& line : out_.ties) {
            const bool guessed = line.exit.edge && survey_.graph().edges[*line.exit.edge].guessed;
            const bool named = !line.exit.says.empty();
            input.links.push_back({line.from,
                                   line.to,
                                   line.exit.at,
                                   line.entry.at,
                                   line.entry.room,
                                   line.exit.problem ? 1
                                   : guessed         ? 2
                                   : named           ? 3 + int(line.from)
                                                     : 0,
                                   {0, named ? 18.0 : 0}});
        }
        for (const auto& [key, group] : survey_.groups()) {
            const Piece& head = out_.frames[key] = composeFrame(survey_, key, now_.fold);
            input.groups.push_back({key, head.width, head.height});
        }
        return input;
    }

    // A unit without a place takes the one that it had under another key: a Service that joins a
    // workload, or that is left by it, stays where it was.
    std::map<std::string, Point> rememberedPlaces() const {
        std::map<std::string, Point> places;
        const auto take = [&](const std::string& key, const std::string& from) {
            if (const auto at = options_.positions.find(from); at != options_.positions.end())
                places.emplace(key, at->second);
        };
        for (const Plan& plan : plans_) {
            take(plan.key, plan.key);
            for (const application::Node* sign : plan.signs) take(plan.key, sign->id.text());
            if (!plan.main || !plan.main->as<application::Service>()) continue;
            for (const api::Kind kind : api::workloadKinds())
                if (const application::ObjectId gone{std::string(api::info(kind).name),
                                                     plan.main->id.ns, plan.main->id.name};
                    !survey_.graph().find(gone))
                    take(plan.key, gone.text());
        }
        for (const auto& [key, group] : survey_.groups()) take(key, key);
        return places;
    }

    std::map<std::string, Point> squeezedPlaces() const {
        std::map<std::string, Point> places;
        const auto add = [&](const std::string& key, const Box& box) {
            places.emplace(key, Point{box.x * options_.wider, box.y} * (1 / now_.larger));
        };
        for (const layered::Frame& frame : now_.whole.placement.frames) add(frame.group, frame.box);
        for (std::size_t i = 0; i < plans_.size(); ++i)
            add(plans_[i].key, now_.whole.placement.boxes[i]);
        return places;
    }

    // Composes all pieces for that fold. With `test` it gives up when they would not fit.
    bool tryFold(UnitFold fold, double larger, bool test) {
        const double across = options_.wider / larger;
        const std::vector<Box>& whole = now_.whole.placement.boxes;
        std::set<double> columns;
        for (const Box& box : whole) columns.insert(box.x);
        std::vector<Piece> pieces;
        double spare = 0; // The workloads have so much more height than they need.
        for (std::size_t i = 0; i < plans_.size(); ++i) {
            const Box& box = whole[i];
            const double most =
                std::min((box.w + roomAround.x) * across - leastRoomAround.x, widestUnit);
            const Piece& piece = pieces.emplace_back(
                compose(survey_, plans_[i], fold,
                        std::max(40.0, std::min({box.w * across, box.w, most})), most));
            const auto next = columns.lower_bound(box.right() + roomAround.x / 2);
            if (test && piece.width > most + 0.5 && next != columns.end() &&
                piece.width + leastRoomAround.x - 6 > (*next - box.x) * across &&
                piece.width > box.w * across)
                return false;
            if (plans_[i].main && plans_[i].main->as<application::Workload>())
                spare += (box.h + roomAround.y) / larger - piece.height - leastRoomAround.y;
        }
        if (test && spare < 0) return false;
        out_.pieces = std::move(pieces);
        now_.fold = fold;
        now_.larger = larger;
        return true;
    }

    void foldToFit() {
        // Neither a change of state nor a unit that is moved changes what has given way.
        if (before_ && before_->asked == now_.asked &&
            before_->whole.input.blocks == now_.whole.input.blocks) {
            now_.crowded = before_->crowded;
            tryFold(before_->fold, before_->larger, false);
            return;
        }
        using enum UnitFold;
        for (const UnitFold fold : {Nothing, ArrowWords, Volumes, Uses, Arrow, Pods, Units})
            if (tryFold(fold, options_.larger, true)) return;
        // Nothing is left that could give way, so the board cannot be zoomed out that far.
        now_.crowded = true;
        constexpr double step = 0.9, leastHeight = 6;
        for (double larger = std::min(options_.larger * step, leastHeight); larger > 1;
             larger *= step)
            if (tryFold(Pods, larger, true) || tryFold(Units, larger, true)) return;
        tryFold(Units, 1, false);
    }

    // The selection never gives way, and a few units tell more than their groups do.
    bool showsGroups() const {
        return now_.crowded && survey_.groups().size() > 1 && plans_.size() > mostUnitsWithCalls &&
               (options_.selected.empty() || survey_.groups().contains(options_.selected));
    }

    void foldGroups() {
        std::map<std::string, std::size_t> indexOf;
        for (const auto& [key, group] : survey_.groups()) indexOf[key];
        for (const Plan& plan : plans_) indexOf[plan.group];
        layered::Input input{.pageWidth = options_.pageWidth};
        out_.pieces.clear();
        out_.frames.clear();
        for (auto& [key, index] : indexOf) {
            index = out_.pieces.size();
            const Piece& card = out_.pieces.emplace_back(composeGroup(survey_, key));
            input.blocks.push_back({key, {}, card.width, card.height});
        }
        std::set<std::pair<std::size_t, std::size_t>> pairs;
        for (const Arranged::Tie& line : std::exchange(out_.ties, {})) {
            const std::size_t from = indexOf[plans_[line.from].group],
                              to = indexOf[plans_[line.to].group];
            if (from == to || !pairs.emplace(from, to).second) continue;
            const Point tail{out_.pieces[from].width, out_.pieces[from].height / 2};
            const Piece::Entry& entry = out_.pieces[to].entries.begin()->second;
            out_.ties.push_back({from, to, {.at = tail}, entry});
            input.links.push_back({from, to, tail, entry.at, entry.room});
        }
        now_.shown.input = std::move(input);
        out_.overview = true;
    }

    void hideCalls() {
        if (survey_.onPaper() || plans_.size() <= mostUnitsWithCalls) return;
        const auto selected = [&](std::size_t piece) {
            return plans_[piece].key == options_.selected ||
                   out_.pieces[piece].entries.contains(options_.selected);
        };
        out_.hiddenCalls = std::erase_if(out_.ties, [&](const Arranged::Tie& line) {
            return line.exit.edge && !line.exit.problem &&
                   survey_.graph().edges[*line.exit.edge].type == application::EdgeType::Calls &&
                   !selected(line.from) && !selected(line.to);
        });
    }

    const Survey& survey_;
    const std::vector<Plan>& plans_;
    const LayoutOptions& options_;
    const Arrangement* before_;
    Arrangement now_;
    Arranged out_;
};

} // namespace

Arranged arrange(const Survey& survey, const Arrangement* before) {
    return Arranger(survey, before).run();
}

} // namespace maqueta::diagram
