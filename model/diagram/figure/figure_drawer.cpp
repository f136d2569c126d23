// Draws arranged parts on a board, with the labels of their lines and the legend.
#include "base/strings.h"
#include "diagram/application/text_layout.h"
#include "diagram/figure/arranged_parts.h"
#include "diagram/figure/line_words.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

class FigureDrawer {
public:
    FigureDrawer(const Survey& survey, const FigureParts& figure, const ArrangedParts& arranged,
                 Board& board)
        : survey_(survey)
        , figure_(figure)
        , arranged_(arranged)
        , board_(board)
        , sketch_(board, survey.options()) {}

    std::vector<std::size_t> run() {
        for (const layered::Frame& frame : arranged_.frames) addFrame(frame);
        for (std::size_t p = 0; p < figure_.parts.size(); ++p) addPart(p);
        for (std::size_t c = 0; c < figure_.calls.size(); ++c) addCall(c);
        for (const Label& note : arranged_.words) sketch_.remark(note.at, note.text, note.style);

        LineWords words(board_, survey_.options().pageWidth);
        std::vector<std::size_t> unsaid = addLabels(words);
        if (arranged_.says != Says::Names || arranged_.entryPorts) addPorts(words);
        if (arranged_.says != Says::Names)
            std::ranges::copy(addPaths(words), std::back_inserter(unsaid));

        explainSharedTrunks(words);
        explainShapes();
        std::vector<std::string> said{sketch_.say({whatIsKnownOfCalls()}), whatIsUsual(),
                                      figure_.shortenedNames};
        std::erase(said, "");
        board_.common = base::joined(said, " · ");
        return unsaid;
    }

private:
    const char* whatIsKnownOfCalls() const {
        if (arranged_.isSaved && std::ranges::any_of(figure_.parts, &FigurePart::lacksLines))
            return MAQUETA_TEXT("Board", "Calls of monitoring and shared parts have no lines.");
        if (figure_.knowsCalls)
            return hasOnlyGuesses()
                       ? MAQUETA_TEXT("Board", "Every call between these workloads is a guess.")
                       : "";
        if (std::ranges::count_if(figure_.parts, &FigurePart::pods) < 2) return "";

        if (figure_.guessesOwnStores)
            return MAQUETA_TEXT("Board",
                                "No call is known. Stores are matched to their owners by name.");
        return hasOwnStores() ? MAQUETA_TEXT("Board", "No call is known besides those drawn.")
                              : MAQUETA_TEXT("Board", "No call between these workloads is known.");
    }

    std::string whatIsUsual() const {
        if (arranged_.says != Says::Names || !hidesExceptions()) return figure_.usual;
        if (figure_.usual.empty() || survey_.options().fillsPage) return {};
        return sketch_.say({MAQUETA_TEXT("Board", "Workloads are shown by name only.")});
    }

    // A person's names choose their places first. Returns the calls whose names have found none.
    std::vector<std::size_t> addLabels(LineWords& words) const {
        std::vector<std::size_t> unsaid;
        for (std::size_t c = 0; c < figure_.calls.size(); ++c) {
            const FigureCall& call = figure_.calls[c];
            if (call.label.empty() || call.pathsInBox) continue;
            if (!words.atTail(c, {call.label}, true) && !words.along(c, call.label))
                unsaid.push_back(c);
        }
        return unsaid;
    }

    // Names alone would hide that a part is not the usual one.
    bool hidesExceptions() const {
        return std::ranges::any_of(figure_.parts, [](const FigurePart& part) {
            if (part.keepsPods) return part.pods > 0 && !part.facts.empty();
            return part.pods > 1 || (part.pods > 0 && !part.facts.empty());
        });
    }
    bool hasOwnStores() const {
        return std::ranges::any_of(figure_.parts, &FigurePart::hasOwnStore);
    }

    // The dashes of a short line are easily missed.
    bool hasOnlyGuesses() const {
        std::size_t calls = 0, guesses = 0;
        for (const FigureCall& call : figure_.calls) {
            const bool ofPods = figure_.parts[call.from].pods > 0;
            calls += ofPods;
            guesses += ofPods && call.dashed && call.edge &&
                       survey_.graph().edges[*call.edge].origin == application::EdgeOrigin::Guess;
        }
        return guesses > 1 && guesses == calls;
    }

    void addFrame(const layered::Frame& frame) {
        const auto known = figure_.frames.find(frame.group);
        const std::string& title = known == figure_.frames.end() ? frame.group : known->second;
        const std::size_t made = sketch_.box(Element::Form::Frame, frame.box, title);
        const auto group = survey_.groups().find(frame.group);
        const bool own = group != survey_.groups().end();
        if (own) sketch_[made].id = group->second.id;
        sketch_.write(made, frame.box.corner() + Point{frame.titleX + 11, 15}, title,
                      own ? figureBold : figureSoft);
    }

    // A line that goes down begins below the person, where the word has room to give way.
    Box boxOfVisitors(std::size_t index) const {
        constexpr double toPerson = 15;
        const Box& box = arranged_.boxes[index];
        const FigureCall* call = base::findBy(figure_.calls, &FigureCall::from, index);
        if (!call || arranged_.isSaved || base::findBy(figure_.calls, &FigureCall::to, index))
            return box;
        const Point tail =
            arranged_.routes[std::size_t(call - figure_.calls.data())].road.points.front();
        const Box moved{tail.x - toPerson, box.y, box.w, box.h};
        const bool free = tail.y == box.bottom() && moved.right() <= arranged_.bounds.right() &&
                          std::ranges::none_of(arranged_.boxes, [&](const Box& other) {
                              return &other != &box && other.intersects(moved);
                          });
        return free ? moved : box;
    }

    // An operator or the number of nodes may decide, and a Job runs only for a while.
    std::vector<std::string> podsInWords(const FigurePart& part) const {
        if (!part.node || !api::info(part.node->id.kind).workload.scales()) return {};

        const std::string count = "×" + std::to_string(part.pods);
        if (part.unready == 0) return {count};
        return {count + ", " +
                survey_.say({MAQUETA_TEXT("Board", "{n} not Ready"),
                             {{"n", std::to_string(part.unready)}}})};
    }

    void addPart(std::size_t index) {
        const FigurePart& part = figure_.parts[index];
        const Box box =
            part.role == FigurePart::Role::Visitors ? boxOfVisitors(index) : arranged_.boxes[index];
        const std::size_t first = board_.elements.size();
        bodies_.push_back(Face(part, arranged_.says, survey_).draw(sketch_, box));
        sketch_[bodies_.back()].pods = podsInWords(part);
        for (const application::Node* service : part.services) {
            Element& folded = sketch_[sketch_.box(Element::Form::Line, box, service->id.name)];
            folded.id = service->id;
            folded.folded = true;
        }
        for (std::size_t i = first; i < board_.elements.size(); ++i)
            sketch_[i].unit = board_.units.size();
        board_.units.push_back(
            {part.key, part.group == noCallGroup ? "" : part.group, box, part.id});
        board_.places[part.key] = box.corner();
    }

    void addCall(std::size_t index) {
        const FigureCall& call = figure_.calls[index];
        Connector& line = sketch_.arrow(bodies_[call.from], bodies_[call.to],
                                        arranged_.routes[index].road.points);
        line.gaps = arranged_.routes[index].gaps;
        line.edge = call.edge;
        line.problem = call.problem;
        line.dashed = call.dashed && !call.problem;
        line.says = call.paths.empty() ? portsText(call.ports, 4) : base::joined(call.paths, ", ");
        if (!call.label.empty() && !call.ports.empty()) line.says += ' ' + portsText(call.ports, 4);
    }

    // A lone path that takes everything says nothing. A workload's calls of one name share a trunk.
    std::vector<std::size_t> addPaths(LineWords& words) const {
        std::vector<std::size_t> unsaid;
        std::set<std::size_t> named; // Their trunks have their words.
        for (std::size_t c = 0; c < figure_.calls.size(); ++c) {
            const FigureCall& call = figure_.calls[c];
            const bool takesAll =
                call.paths == std::vector<std::string>{"/"} &&
                std::ranges::count(figure_.calls, call.from, &FigureCall::from) == 1;
            const bool alike = std::ranges::all_of(figure_.calls, [&](const FigureCall& other) {
                return other.from != call.from || other.paths == call.paths ||
                       (other.paths.empty() && !isWayIn(figure_.parts[call.from]));
            });
            if (call.paths.empty() || !call.label.empty() || call.pathsInBox || takesAll ||
                named.contains(call.from))
                continue;
            if (!words.atTail(c, pathTexts(call), !alike) &&
                !(arranged_.isSaved && words.along(c, pathTexts(call).back())))
                unsaid.push_back(c);
            else if (alike)
                named.insert(call.from);
        }
        return unsaid;
    }

    // Lines that have joined share their words.
    void addPorts(LineWords& words) const {
        std::map<std::tuple<std::size_t, double, double>,
                 std::pair<std::size_t, std::set<std::int32_t>>>
            heads;
        for (std::size_t c = 0; c < figure_.calls.size(); ++c) {
            const Point tip = board_.connectors[c].road.points.back();
            auto& [line, ports] = heads[{figure_.calls[c].to, -tip.x, tip.y}];
            line = c;
            if (arranged_.entryPorts &&
                figure_.parts[figure_.calls[c].to].role != FigurePart::Role::Entry)
                continue;
            if (!figure_.calls[c].hasUsualPort)
                ports.insert(figure_.calls[c].ports.begin(), figure_.calls[c].ports.end());
        }
        // Arrowheads on one side of a box share a port. A line with two heads has it first.
        std::set<std::tuple<std::size_t, std::set<std::int32_t>, double>> written;
        for (const bool twoHeads : {true, false})
            for (const auto& [tip, head] : heads) {
                const auto& [line, ports] = head;
                const FigureCall& call = figure_.calls[line];
                const std::tuple side{call.to, ports, std::get<2>(tip)};
                if (!ports.empty() && hasCall(figure_, call.to, call.from) == twoHeads &&
                    !written.contains(side) &&
                    words.atHead(line, {portsText(ports, 2), portsText(ports, 1)}))
                    written.insert(side);
            }
    }

    bool nameCallers(LineWords& words, std::size_t call, double stem,
                     const std::set<std::size_t>& callers) {
        // A slide of names alone has no smaller words.
        if (namedCallers_.contains(callers) ||
            (survey_.options().fillsPage && arranged_.says == Says::Names))
            return true;
        std::vector<std::string> names;
        for (const std::size_t caller : callers) names.push_back(figure_.parts[caller].name);
        const std::string last = std::move(names.back());
        names.pop_back();
        const bool named = words.atStem(call, stem,
                                        sketch_.say({MAQUETA_TEXT("Board", "from {callers} and"),
                                                     {{"callers", base::joined(names, ", ")}}}),
                                        last);
        if (named) namedCallers_.insert(callers);
        return named;
    }

    // A stem may lead to targets in several layers, which then share no track.
    void nameStems(LineWords& words) {
        for (std::size_t c = 0; c < figure_.calls.size(); ++c) {
            const std::vector<Point>& p = board_.connectors[c].road.points;
            if (p.size() < 6 || p[p.size() - 3].x != p[p.size() - 4].x) continue;
            const Point foot = p[p.size() - 3];
            std::set<std::size_t> callers, targets;
            for (std::size_t other = 0; other < figure_.calls.size(); ++other)
                if (board_.connectors[other].road.crosses(squareAround(foot - Point{0, 2}, 0.1)))
                    callers.insert(figure_.calls[other].from),
                        targets.insert(figure_.calls[other].to);
            if (callers.size() > 1 && targets.size() > 1 && callers != targets &&
                nameCallers(words, c, foot.y - p[p.size() - 4].y, callers))
                sketch_.explain("Trunk", MAQUETA_TEXT("Board", "each calls each"));
        }
    }

    // Lines of several callers to several targets meet on one track only where each calls each.
    // Their names stand at its stem. Beside a track they could be taken for those of another line.
    void explainSharedTrunks(LineWords& words) {
        struct Trunk {
            Point from, to;
            std::set<std::size_t> callers, targets;
            std::size_t call = 0; // One of those on it.
            Point foot;           // Where that call comes onto the track,
            double stem = 0;      // and how far all of them have come down together.
        };
        std::vector<Trunk> tracks, trunks;
        const auto before = [](Point a, Point b) {
            return std::pair(a.x, a.y) < std::pair(b.x, b.y);
        };
        for (std::size_t c = 0; c < figure_.calls.size(); ++c)
            if (const std::vector<Point>& p = board_.connectors[c].road.points; p.size() > 3) {
                const auto [from, to] = std::minmax(p[p.size() - 3], p[p.size() - 2], before);
                const Point foot = p[p.size() - 3];
                tracks.push_back({from,
                                  to,
                                  {figure_.calls[c].from},
                                  {figure_.calls[c].to},
                                  c,
                                  foot,
                                  foot.y - p[p.size() - 4].y});
            }
        std::ranges::stable_sort(tracks, before, &Trunk::from);
        for (Trunk& track : tracks) {
            const auto same = std::ranges::find_if(trunks, [&](const Trunk& trunk) {
                return (trunk.from.x == trunk.to.x) == (track.from.x == track.to.x) &&
                       Road{{trunk.from, trunk.to}}.crosses(squareAround(track.from, 0.1));
            });
            if (same == trunks.end()) {
                trunks.push_back(std::move(track));
                continue;
            }
            same->to = std::max(same->to, track.to, before);
            same->stem = same->foot == track.foot ? std::min(same->stem, track.stem) : 0;
            same->callers.merge(track.callers);
            same->targets.merge(track.targets);
        }
        // A line with two heads is two lines on one track, too.
        std::erase_if(trunks, [](const Trunk& trunk) {
            return trunk.callers.size() < 2 || trunk.targets.size() < 2 ||
                   trunk.callers == trunk.targets;
        });
        if (trunks.empty()) return nameStems(words);
        bool named = false;
        for (const Trunk& trunk : trunks)
            named = (trunk.stem > 0 && nameCallers(words, trunk.call, trunk.stem, trunk.callers)) ||
                    named;
        const Trunk& first = trunks.front();
        const auto name = [&](std::size_t part) { return figure_.parts[part].name; };
        const bool few = trunks.size() == 1 && first.callers.size() + first.targets.size() == 4;
        sketch_.explain("Trunk",
                        few && !named
                            ? MAQUETA_TEXT("Board", "{one} and {other} each call {a} and {b}")
                            : MAQUETA_TEXT("Board", "each calls each"),
                        {{"one", name(*first.callers.begin())},
                         {"other", name(*first.callers.rbegin())},
                         {"a", name(*first.targets.begin())},
                         {"b", name(*first.targets.rbegin())}});
        nameStems(words);
    }

    // Why the dashed calls are not certain, if that is the same for all.
    const char* whyGuessed() const {
        std::set<std::string_view> reasons;
        for (const Connector& line : board_.connectors) {
            if (!line.dashed || !line.edge) continue;
            const application::Edge& edge = survey_.graph().edges[*line.edge];
            reasons.insert(!edge.file.empty() ? MAQUETA_TEXT("Board", "found in the folder's files")
                           : edge.origin != application::EdgeOrigin::Guess
                               ? MAQUETA_TEXT("Board", "likely call")
                           : edge.found.empty()
                               ? MAQUETA_TEXT("Board", "guessed by name")
                               : MAQUETA_TEXT("Board", "guessed from a NetworkPolicy"));
        }
        return reasons.size() != 1 || survey_.options().fillsPage
                   ? MAQUETA_TEXT("Board", "likely call")
                   : reasons.begin()->data();
    }

    // A slide explains only what nobody could guess.
    void explainShapes() {
        using Role = FigurePart::Role;
        std::vector<Board::Sign> met = std::exchange(board_.signs, {});
        const auto anyLine = [&](auto holds) {
            return std::ranges::any_of(board_.connectors, holds);
        };
        const auto anyPod = [&](bool hollow) {
            return std::ranges::any_of(board_.elements, [&](const Element& one) {
                return one.form == Element::Form::Pod && one.hollow == hollow;
            });
        };
        const auto has = [&](Role role) {
            return std::ranges::count(figure_.parts, role, shapeOf) > 0;
        };
        const bool all = !survey_.options().fillsPage;
        if (all && anyLine([](const Connector& line) { return !line.dashed; }))
            sketch_.explain("Call", arranged_.says == Says::Names || !figure_.knowsCalls
                                        ? MAQUETA_TEXT("Board", "calls")
                                        : MAQUETA_TEXT("Board", "calls, at this port"));
        if (anyLine([](const Connector& line) { return line.dashed; }))
            sketch_.explain("Guess", whyGuessed());
        if (anyLine([](const Connector& line) { return line.problem.has_value(); }))
            sketch_.explain("Refused", MAQUETA_TEXT("Board", "fails"));
        if (all && anyPod(false)) sketch_.explain("FigurePod", MAQUETA_TEXT("Board", "pod"));
        if (anyPod(true)) sketch_.explain("UnreadyPod", MAQUETA_TEXT("Board", "not ready"));
        if (all && has(Role::Entry)) sketch_.explain("Entry", MAQUETA_TEXT("Board", "entry"));
        if (hasOwnStores()) sketch_.explain("Store", MAQUETA_TEXT("Board", "has its own store"));
        if (all && has(Role::Store)) sketch_.explain("Store", MAQUETA_TEXT("Board", "store"));
        if (all && has(Role::Queue)) sketch_.explain("Queue", MAQUETA_TEXT("Board", "queue"));
        if (!all && !figure_.knowsCalls && !hasOwnStores() &&
            std::ranges::count_if(figure_.parts, &FigurePart::pods) > 1)
            sketch_.explain("Remark",
                            MAQUETA_TEXT("Board", "No call between these workloads is known."));
        for (Board::Sign& sign : met)
            if (all || sign.key == "Trunk") board_.signs.push_back(std::move(sign));
        keepLegendInOneLine();
    }

    // The signs go that a reader needs least, because their boxes say what they are.
    void keepLegendInOneLine() {
        constexpr double besideWords = 44;
        const auto fits = [&] {
            double width = 0;
            for (const Board::Sign& sign : board_.signs)
                width += besideWords + labelWidth(sign.says, figureSoft);
            return width <= survey_.options().pageWidth;
        };
        for (const std::string_view key : {"Entry", "Queue", "Store"})
            if (!fits())
                std::erase_if(board_.signs, [&](const auto& sign) { return sign.key == key; });
    }

    const Survey& survey_;
    const FigureParts& figure_;
    const ArrangedParts& arranged_;
    Board& board_;
    Sketch sketch_;
    std::set<std::set<std::size_t>> namedCallers_;
    std::vector<std::size_t> bodies_; // The element of each part.
};

} // namespace

std::vector<std::size_t> drawParts(const Survey& survey, const FigureParts& figure,
                                   const ArrangedParts& arranged, Board& board) {
    return FigureDrawer(survey, figure, arranged, board).run();
}

} // namespace maqueta::diagram
