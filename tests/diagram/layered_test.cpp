// The layered layout keeps its promises for any graph, in a window and on a page.
#include "diagram/layered/layered.h"
#include "sim/rng.h"
#include "test_program.h"

#include <QTest>

#include <set>

using namespace maqueta;

class LayeredTest : public QObject {
    Q_OBJECT

    using Box = diagram::Box;
    using Point = diagram::Point;
    using Input = diagram::layered::Input;
    using Placement = diagram::layered::Placement;

    static constexpr double page = 760;
    static inline const std::uint64_t seeds = maqueta::tests::quickOrLong(30U, 300U);

    static std::size_t block(Input& input, const std::string& key, const std::string& group = {},
                             double width = 196, double height = 96) {
        const auto known = std::ranges::find(input.blocks, key, &diagram::layered::Block::key);
        if (known != input.blocks.end()) return std::size_t(known - input.blocks.begin());
        input.blocks.push_back({key, group, width, height});
        return input.blocks.size() - 1;
    }

    static void link(Input& input, std::size_t from, std::size_t to) {
        const diagram::layered::Block& caller = input.blocks[from];
        input.links.push_back(
            {from, to, {caller.width, caller.height - 15}, {0, 14}, 20, to % 4 == 1 ? 1 : 0});
    }

    // A shop has a front that asks nearly everybody, and a checkout that asks many of the same.
    static Input shop(double pageWidth) {
        Input input{.pageWidth = pageWidth};
        const std::vector<std::pair<std::string, std::vector<std::string>>> calls{
            {"gate", {"front"}},
            {"front", {"ads", "basket", "checkout", "money", "goods", "hints", "post", "advice"}},
            {"checkout", {"basket", "money", "mail", "bank", "goods", "post"}},
            {"hints", {"goods"}},
            {"basket", {"cache"}}};
        for (const auto& [caller, callees] : calls)
            for (const std::string& callee : callees) {
                const std::size_t from = block(input, caller);
                link(input, from, block(input, callee));
            }
        return input;
    }

    // It has groups, circles, blocks that call themselves, and blocks without links.
    static Input anyGraph(std::uint64_t seed) {
        sim::Rng rng(seed);
        Input input{.pageWidth = seed % 3 == 0 ? page : 0, .stems = seed % 2 == 0};
        const std::uint64_t count = 1 + rng.below(30), groups = rng.below(4);
        for (std::uint64_t i = 0; i < count; ++i) {
            const std::uint64_t group = rng.below(groups + 1);
            block(input, "unit-" + std::to_string(i),
                  group == 0 ? "" : "group-" + std::to_string(group),
                  double(rng.between(120, input.pageWidth > 0 ? 196 : 300)),
                  double(rng.between(48, 220)));
        }
        for (std::uint64_t group = 1; group <= groups; ++group)
            input.groups.push_back({"group-" + std::to_string(group), 180});
        std::set<std::pair<std::size_t, std::size_t>> links;
        for (std::uint64_t i = rng.below(2 * count); i > 0; --i) {
            const std::size_t from = rng.below(count);
            links.emplace(from, rng.below(count));
        }
        for (const auto& [from, to] : links) link(input, from, to);
        return input;
    }

    // More lines may need more lanes than a page has, and then the page grows.
    static bool keepsWidth(const Input& input) {
        return input.pageWidth > 0 && input.links.size() <= 30;
    }

    static void remember(Input& input, const Placement& placement) {
        for (std::size_t b = 0; b < placement.boxes.size(); ++b)
            input.places[input.blocks[b].key] = {placement.boxes[b].x, placement.boxes[b].y};
        for (const auto& frame : placement.frames)
            input.places[frame.group] = {frame.box.x, frame.box.y};
    }

    static std::string overlapIn(const Input& input, const Placement& placement) {
        const std::vector<Box>& boxes = placement.boxes;
        for (std::size_t a = 0; a < boxes.size(); ++a) {
            const std::string& key = input.blocks[a].key;
            for (std::size_t b = 0; b < a; ++b)
                if (boxes[a].intersects(boxes[b])) return key + " lies on another block";
            for (const auto& frame : placement.frames)
                if (frame.box.intersects(boxes[a]) != (frame.group == input.blocks[a].group))
                    return key + " is on the wrong side of " + frame.group;
            if (keepsWidth(input) &&
                (boxes[a].x < -0.01 || boxes[a].right() > input.pageWidth + 0.1))
                return key + " leaves the page";
        }
        for (const auto& a : placement.frames)
            for (const auto& b : placement.frames)
                if (&a != &b && a.box.intersects(b.box)) return a.group + " lies on " + b.group;
        return {};
    }

    static std::string faultOfLine(const Input& input, const Placement& placement,
                                   const std::vector<Point>& p) {
        for (std::size_t i = 1; i < p.size(); ++i) {
            if (p[i].x != p[i - 1].x && p[i].y != p[i - 1].y) return "a line is slanted";
            if (keepsWidth(input) && (p[i].x < -0.01 || p[i].x > input.pageWidth + 0.1))
                return "a line leaves the page";
            const Box stretch{std::min(p[i].x, p[i - 1].x), std::min(p[i].y, p[i - 1].y),
                              std::abs(p[i].x - p[i - 1].x), std::abs(p[i].y - p[i - 1].y)};
            for (const Box& box : placement.boxes)
                if (stretch.intersects(grown(box, -0.01))) return "a line crosses a block";
        }
        return {};
    }

    // Returns what is wrong with the picture, or nothing.
    static std::string faultOf(const Input& input, const Placement& placement) {
        if (std::string overlap = overlapIn(input, placement); !overlap.empty()) return overlap;
        const auto routes = route(input, placement);
        for (std::size_t l = 0; l < routes.size(); ++l) {
            const std::vector<Point>& p = routes[l].road.points;
            const Box &from = placement.boxes[input.links[l].from],
                      &to = placement.boxes[input.links[l].to];
            if (p.empty() && input.pageWidth > 0 && &from == &to) continue;
            if (!grown(from, 0.01).contains(p.front()) || !grown(to, 0.01).contains(p.back()))
                return "a line ends in the air";
            if (std::string fault = faultOfLine(input, placement, p); !fault.empty()) return fault;
        }

        Placement wider = placement;
        for (auto& frame : wider.frames) frame.box = frameAroundLines(frame, input, routes);
        return overlapIn(input, wider);
    }

    // A frame is walled in when it cannot grow by a block to any side.
    static bool walledIn(const Input& input, const Placement& placement, const std::string& group) {
        const auto own =
            std::ranges::find(placement.frames, group, &diagram::layered::Frame::group);
        if (own == placement.frames.end()) return false;
        std::vector<Box> others;
        for (const auto& frame : placement.frames)
            if (frame.group != group) others.push_back(frame.box);
        for (std::size_t b = 0; b < placement.boxes.size(); ++b)
            if (input.blocks[b].group != group) others.push_back(placement.boxes[b]);
        return std::ranges::all_of(
            std::array{Point{300, 0}, Point{-300, 0}, Point{0, 150}, Point{0, -150}},
            [&](Point by) {
                const Box grown = united(own->box, own->box.movedBy(by));
                return std::ranges::any_of(others, [&](Box box) { return box.intersects(grown); });
            });
    }

    static QByteArray told(std::uint64_t seed, const std::string& what) {
        return QByteArray::fromStdString("seed " + std::to_string(seed) + ": " + what);
    }

private Q_SLOTS:
    void callersStandLeftOfThoseThatTheyAsk() {
        const Input input = shop(0);
        const Placement placement = place(input);
        for (const auto& one : input.links)
            QVERIFY(placement.boxes[one.from].right() < placement.boxes[one.to].x);
    }

    void equalCalleesStandSideBySide() {
        for (const double width : {0.0, 1200.0}) {
            Input input{.pageWidth = width};
            for (const char* callee : {"a", "b", "c", "d", "e"}) {
                const std::size_t from = block(input, "entry");
                link(input, from, block(input, callee));
            }
            const std::vector<Box> boxes = place(input).boxes;
            for (std::size_t b = 2; b < boxes.size(); ++b)
                QVERIFY(width > 0 ? boxes[b].y == boxes[1].y : boxes[b].x == boxes[1].x);
        }
    }

    void callersWithTheSameTargetsShareATrunkAndDoNotCross() {
        Input input = shop(2000);
        for (auto& one : input.links) one.style = 0;
        QCOMPARE(crossingsOf(route(input, place(input))), 0U);
    }

    void theirLinesComeDownInOneStem() {
        Input input = shop(2000);
        input.stems = true;
        for (auto& one : input.links) one.style = 0;
        const auto routes = route(input, place(input));
        std::vector<Point> feet;
        for (std::size_t l = 0; l < routes.size(); ++l)
            if (const auto& p = routes[l].road.points;
                input.blocks[input.links[l].to].key == "post")
                feet.push_back(p[p.size() > 3 ? p.size() - 3 : p.size() - 1]);
        QCOMPARE(feet.size(), 2U);
        QVERIFY(feet.front() == feet.back());
        QCOMPARE(crossingsOf(routes), 0U);
    }

    // Without lanes of their own, the lines from the core to the stores would cross others.
    void aLineWithTwoHeadsLeavesByTheSide() {
        Input input{.pageWidth = page};
        for (const auto& [from, to] :
             std::vector<std::pair<std::string, std::string>>{{"core", "jobs"},
                                                              {"jobs", "core"},
                                                              {"gate", "core"},
                                                              {"gate", "portal"},
                                                              {"core", "portal"},
                                                              {"core", "scan"},
                                                              {"core", "files"},
                                                              {"core", "cache"},
                                                              {"core", "sql"},
                                                              {"jobs", "files"},
                                                              {"jobs", "cache"},
                                                              {"scan", "cache"},
                                                              {"files", "cache"}}) {
            const std::size_t caller = block(input, from, {}, 90, 32);
            input.links.push_back({caller, block(input, to, {}, 90, 32)});
        }
        input.blocks[block(input, "sql")].stands = diagram::layered::Stands::Last;
        const Placement placement = place(input);
        const auto routes = route(input, placement);
        QCOMPARE(crossingsOf(routes), 0U);
        QVERIFY(routes[0].road.points == routes[1].road.reversed().points);
        QCOMPARE(routes[0].road.points.front().y, placement.boxes[0].centre().y);
    }

    void manyPairsStandInColumns() {
        Input input{.pageWidth = page};
        for (int i = 0; i < 12; ++i) {
            const std::size_t user = block(input, "user-" + std::to_string(i), {}, 70, 30);
            link(input, user, block(input, "store-" + std::to_string(i), {}, 120 + 4 * i, 40));
        }
        std::set<long> middles;
        for (const Box& box : place(input).boxes) middles.insert(std::lround(box.centre().x));
        QCOMPARE(middles.size(), 4U);
    }

    void whereRowsWrapEachStoreStandsBelowItsOwner() {
        Input input{.pageWidth = page};
        const std::size_t gate = block(input, "gate", {}, 150, 40);
        std::vector<std::pair<std::size_t, std::size_t>> pairs;
        for (const std::string name : {"a", "b", "c", "d", "e", "f"}) {
            const std::size_t owner = block(input, name, {}, 190, 40);
            const std::size_t store = block(input, name + "-db", {}, 190, 40);
            input.blocks[store].stands = diagram::layered::Stands::Last;
            input.links.insert(input.links.end(), {{gate, owner}, {owner, store}});
            pairs.emplace_back(owner, store);
        }

        const Placement placement = diagram::layered::place(input);
        for (const auto& [owner, store] : pairs) {
            const auto isBetween = [&](const Box& box) {
                return box.y > placement.boxes[owner].y && box.y < placement.boxes[store].y;
            };
            QVERIFY(std::ranges::none_of(placement.boxes, isBetween));
        }
    }

    void inAWindowEachCallerHasItsOwnArrowhead() {
        const Input input = shop(0);
        std::set<std::pair<double, double>> heads;
        for (const auto& one : route(input, place(input)))
            heads.emplace(one.road.points.back().x, std::round(one.road.points.back().y / 4));
        QCOMPARE(heads.size(), input.links.size());
    }

    void nothingOverlapsAndNoLineCrossesABlock() {
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const Input input = anyGraph(seed);
            const std::string fault = faultOf(input, place(input));
            QVERIFY2(fault.empty(), told(seed, fault));
        }
    }

    void thatAlsoHoldsWhereAPersonPutTheBlocks() {
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            Input input = anyGraph(seed);
            input.pageWidth = 0;
            sim::Rng rng(seed);
            for (const auto& one : input.blocks)
                if (rng.below(5) > 0)
                    input.places[one.key] = {16 * double(rng.below(80)),
                                             16 * double(rng.below(50))};
            const std::string fault = faultOf(input, place(input));
            QVERIFY2(fault.empty(), told(seed, fault));
        }
    }

    void addingABlockMovesNoOtherUnlessItsFrameIsWalledIn() {
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            Input input = anyGraph(seed);
            input.pageWidth = 0;
            sim::Rng rng(seed);
            Placement before = place(input);
            for (int added = 0; added < 3; ++added) {
                remember(input, before);
                const std::size_t old = rng.below(input.blocks.size());
                const std::string group = input.blocks[old].group;
                const std::size_t fresh = block(input, "new-" + std::to_string(added), group);
                if (added > 0) link(input, added == 1 ? old : fresh, added == 1 ? fresh : old);
                const Placement after = place(input);
                QVERIFY2(
                    std::equal(before.boxes.begin(), before.boxes.end(), after.boxes.begin()) ||
                        walledIn(input, before, group),
                    told(seed, "a block moved"));
                QVERIFY2(overlapIn(input, after).empty(), told(seed, overlapIn(input, after)));
                before = after;
            }
        }
    }

    void theOrderOfTheInputChangesNothing() {
        for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
            const Input input = anyGraph(seed);
            Input other = input;
            std::ranges::reverse(other.blocks);
            std::ranges::reverse(other.links);
            const std::size_t last = input.blocks.size() - 1;
            for (auto& one : other.links) one.from = last - one.from, one.to = last - one.to;
            const Placement first = place(input), second = place(other);
            QVERIFY2(std::equal(first.boxes.begin(), first.boxes.end(), second.boxes.rbegin()),
                     told(seed, "a block stands elsewhere"));
            const auto a = route(input, first), b = route(other, second);
            for (std::size_t l = 0; l < a.size(); ++l)
                QVERIFY2(a[l].road.points == b[b.size() - 1 - l].road.points,
                         told(seed, "a line runs elsewhere"));
        }
    }
};

MAQUETA_TEST(LayeredTest)
#include "layered_test.moc"
