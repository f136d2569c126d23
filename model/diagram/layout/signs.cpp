#include "diagram/layout/signs.h"

#include "diagram/layered/layered.h"
#include "diagram/layout/calls.h"
#include "diagram/layout/frame_builder.h"
#include "diagram/layout/traffic/sign_arrows.h"
#include "diagram/layout/traffic/sign_columns.h"
#include "diagram/layout/traffic/sign_list.h"
#include "diagram/layout/word_width.h"

#include <algorithm>
#include <numeric>
#include <set>

namespace maqueta::diagram {
namespace {

// A band has one of these forms. Its lengths count heights of small words.
struct SignForm {
    int lines;
    double padding; // above and below the lines together
    double betweenRows;
    bool roomy; // Signs keep room for their kind and port, and gutters for the words of arrows.
};
// The first of them is for one row alone.
constexpr SignForm signForms[] = {
    {3, 0.7, 0.5, true}, {2, 0.6, 0.6, true}, {1, 0.7, 0.55, true}, {1, 0.3, 0.35, false}};
constexpr double betweenSigns = 0.8;
constexpr int seldomLong = 8, oftenLong = 3; // One box in so many may take several columns.
constexpr double wordedGap = arrowWord + 0.35;
constexpr double smallLine = 1.25;
constexpr std::size_t pillsInBand = 4;
// No screen holds more, so a large cluster is not planned in full at each try.
constexpr std::size_t mostInBand = 240;
constexpr std::size_t mostWithoutRoom = 60;

// Estimates the size of the signs' labels, because a layout has no fonts.
class SignSizes {
public:
    SignSizes(const FrameBuilder& frame, const SignForm& form)
        : frame_(frame), form_(form), w_(frame.words) {}

    double height(int lines) const {
        return form_.padding * w_ + 1.2 * namePx(lines) + (lines - 1) * smallLine * w_;
    }
    double small(std::string_view text) const { return wordWidth(text, w_, 1.02); }
    double name(std::string_view text, int lines) const {
        return wordWidth(text, namePx(lines), 1.1);
    }
    // The width does not depend on what is wrong with a sign, so trouble moves nothing.
    double width(const Sign& sign) const {
        const bool counts = sign.kind == Sign::Kind::Service && !frame_.onPage();
        double first = (signLead + signTip) * w_ + name(sign.title(), form_.lines);
        if (counts) first += countWidth(sign);
        if (form_.lines > 1) return std::max(first, (form_.lines == 2 ? 16.5 : 11.5) * w_);
        if (const cluster::RouterPicture* router = routerAt(frame_.picture, sign.number))
            return first + (router->kind == "Ingress" ? 4.6 : 6.6) * w_ +
                   (form_.roomy ? std::min(small(router->hostsText()), 12 * w_) + w_ : 0);
        return first + (form_.roomy ? 7.5 * w_ : 0);
    }
    double pillWidth(const SignList& list) const {
        double width = (form_.lines == 1 ? 10 : 8.5) * w_;
        for (std::size_t i = 0; list.pills > 1 && i < list.pills; ++i)
            width =
                std::max(width, std::min(name(list.signs[i].name, 2) + 2 * w_, frame_.width() / 5));
        return width;
    }
    double width(const PolicySign& policy) const {
        const double first = (signLead + 1) * w_ + name(policy.title, 1);
        const double says = small(localText(policy.says, frame_.options.local)) + w_;
        if (!form_.roomy) return first + says;
        const double kind = small("NetworkPolicy") + w_;
        return policy.lines == 1 ? first + kind + says : std::max(first + kind, says + w_);
    }

private:
    double namePx(int lines) const {
        const double px = signNamePx(lines);
        if (frame_.onPage()) return px;
        const Room& room = frame_.options.room;
        return room.empty() ? std::max(w_, px * projectorWords)
                            : room.lettering.px(px, frame_.layout.fit.scale);
    }
    double countWidth(const Sign& sign) const {
        if (frame_.picture.services[sign.number].type == "ExternalName") return 0;
        const std::string digits(std::to_string(sign.pods).size(), '0');
        return 0.5 * w_ + small(digits + " de " + digits);
    }

    const FrameBuilder& frame_;
    const SignForm& form_;
    double w_;
};

// Places the policies in rows from the top of the room on, and returns the y below them. They take
// one line or two, whichever is lower, but two where one would cut their words.
double placePolicies(std::vector<PolicySign>& policies, const SignSizes& sizes, const Box& room,
                     double gap) {
    if (policies.empty()) return room.y;
    std::vector<PolicySign> best;
    double below = 0;
    for (const int lines : {1, 2}) {
        std::vector<SignColumns::Need> needs;
        for (PolicySign& policy : policies) {
            policy.lines = lines;
            needs.push_back({sizes.width(policy)});
        }
        const double widest = std::ranges::max(needs, {}, &SignColumns::Need::width).width;
        if (lines == 1 && widest > room.w) continue;
        const SignColumns columns = signColumnsFor(needs, room.w, 2 * gap, seldomLong);
        const double height = sizes.height(lines);
        for (std::size_t i = 0; i < policies.size(); ++i) {
            const SignColumns::Cell& cell = columns.cells[i];
            policies[i].box = {
                room.x + cell.x, room.y + static_cast<double>(cell.row) * (height + gap),
                policies.size() == 1 ? std::min(widest, room.w) : cell.width, height};
        }
        if (const double y = room.y + static_cast<double>(columns.rows) * (height + gap);
            best.empty() || y < below) {
            best = policies;
            below = y;
        }
    }
    policies = std::move(best);
    return below;
}

// One way to place a list.
struct SignPlan {
    SignBand band;
    Box more;
    std::vector<int> lanes;         // One row has these,
    std::optional<Gutters> gutters; // and columns have these.
};

class SignPlanner {
public:
    SignPlanner(const FrameBuilder& frame, const Band& band, const SignList& list,
                const SignForm& form)
        : band_(band)
        , list_(list)
        , form_(form)
        , sizes_(frame, form)
        , w_(band.words)
        , forArrow_((form.roomy ? wordedGap : 1.2) * w_)
        , pill_(list.pills > 0 ? sizes_.pillWidth(list) : 0) {}

    // Returns nothing when the signs or their arrows need more than a row.
    std::optional<SignPlan> inRow() const {
        constexpr int mostLanes = 3;
        const std::size_t count = list_.signs.size();
        if (list_.pills > 1 || list_.leftOut > 0 || count - list_.pills > mostSignsInRow) return {};
        SignPlan plan = begin(list_.namespaces > 1);
        plan.lanes = lanesOverRow(list_.calls);
        const int lanes = plan.lanes.empty() ? 0 : std::ranges::max(plan.lanes);
        const double forWord = wordedGap * w_;
        std::vector<double> before(count, betweenSigns * w_), widths(count, pill_);
        for (const CallEdge& call : list_.calls)
            if (call.to == call.from + 1) before[call.to] = forWord;
        if (count > 0) before.front() = 0;
        for (std::size_t i = list_.pills; i < count; ++i)
            widths[i] = sizes_.width(plan.band.signs[i]);
        const double free = band_.width - std::reduce(before.begin(), before.end()) -
                            std::reduce(widths.begin(), widths.end());
        if (lanes > mostLanes || free < 0) return {};
        widenAlike(widths, free);
        const double y = plan.band.bottom + lanes * arrowLane * w_ + (lanes > 0 ? 0.6 * w_ : 0);
        double x = band_.x;
        for (std::size_t i = 0; i < count; ++i) {
            plan.band.signs[i].box = {x + before[i], y, widths[i], sizes_.height(form_.lines)};
            x += before[i] + widths[i];
        }
        plan.band.posts = true;
        plan.band.bottom = y + sizes_.height(form_.lines);
        return plan;
    }

    SignPlan inColumns(bool headed) const {
        SignPlan plan = begin(list_.namespaces > 1 && !headed);
        SignBand& out = plan.band;
        const bool calls = !list_.calls.empty();
        const Gutters gutters{calls ? forArrow_ : betweenSigns * w_, form_.betweenRows * w_,
                              band_.x + band_.width, w_};
        const double indent = pill_ + (calls || list_.pills > 0 ? gutters.betweenColumns : 0);
        // The lowest form gives a heading a cell, and the others give it a line of its own.
        using Begins = SignColumns::Begins;
        const Begins heading = form_.roomy ? Begins::Row : Begins::Group;
        std::vector<SignColumns::Need> needs;
        std::vector<Box*> boxes;
        out.headings.reserve(list_.namespaces);
        for (Sign& sign : std::span(out.signs).subspan(list_.pills)) {
            Begins begins = Begins::Nothing;
            if (headed && (out.headings.empty() || out.headings.back().ns != sign.ns)) {
                const double wide =
                    std::min(sizes_.small("namespace " + sign.ns) + w_, band_.width - indent);
                out.headings.push_back({sign.ns, {0, 0, wide, 1.1 * w_}});
                if (heading == Begins::Row) begins = heading;
                if (heading == Begins::Group) {
                    needs.push_back({wide, heading});
                    boxes.push_back(&out.headings.back().box);
                }
            }
            needs.push_back({sizes_.width(sign), begins});
            boxes.push_back(&sign.box);
        }
        if (list_.leftOut > 0) {
            needs.push_back({6 * w_, Begins::Group});
            boxes.push_back(&plan.more);
        }
        const SignColumns columns =
            signColumnsFor(needs, band_.width - indent, gutters.betweenColumns,
                           form_.roomy ? seldomLong : oftenLong);
        const double height = sizes_.height(form_.lines), x = band_.x + indent;
        const double pitch = height + gutters.betweenRows;
        double y = out.bottom; // Each heading with a line of its own pushes the rows below it down.
        auto next = out.headings.begin();
        for (std::size_t i = 0; i < needs.size(); ++i) {
            const SignColumns::Cell& cell = columns.cells[i];
            const double down = static_cast<double>(cell.row) * pitch;
            if (needs[i].begins == Begins::Row) {
                next->box = next->box.movedBy({x, y + down});
                y += (next++)->box.h + gutters.betweenRows;
            }
            *boxes[i] = {x + cell.x, y + down, cell.width, height};
        }
        const double top = boxes.empty() ? y : boxes.front()->y;
        out.bottom = y + static_cast<double>(columns.rows) * pitch - gutters.betweenRows;
        plan.gutters = gutters;
        placePills(out, top, height, gutters.betweenRows);
        leaveCallsOut(out, gutters, x);
        out.posts = columns.rows == 1 && out.callsNote.empty();
        return plan;
    }

private:
    SignPlan begin(bool sayNamespaces) const {
        SignPlan plan;
        SignBand& out = plan.band;
        out.signs = list_.signs;
        out.callEdges = list_.calls;
        out.policies = list_.policies;
        for (Sign& sign : out.signs) {
            sign.lines = form_.lines;
            sign.saysNamespace = sayNamespaces && sign.kind != Sign::Kind::Visitors;
        }
        out.bottom = placePolicies(out.policies, sizes_, {band_.x, band_.y, band_.width, 0},
                                   form_.betweenRows * w_);
        return plan;
    }
    // The narrowest signs grow first, so that neighbours look alike.
    void widenAlike(std::vector<double>& widths, double free) const {
        const auto signs = std::span(widths).subspan(list_.pills);
        std::vector<double> sorted(signs.begin(), signs.end());
        std::sort(sorted.begin(), sorted.end());
        double level = (form_.lines == 1 ? 28 : 21) * w_;
        for (std::size_t i = 0; i < sorted.size(); ++i) {
            free += sorted[i];
            level = std::min(level, free / static_cast<double>(i + 1));
        }
        for (double& width : signs) width = std::max(width, level);
    }
    // One group of visitors has two lines wherever the rows beside it are that high.
    void placePills(SignBand& out, double y, double height, double gap) const {
        for (std::size_t i = 0; i < list_.pills; ++i) {
            Sign& pill = out.signs[i];
            pill.box = {band_.x, y + static_cast<double>(i) * (height + gap), pill_, height};
            if (list_.pills == 1 && y + sizes_.height(2) <= out.bottom) {
                pill.lines = 2;
                pill.box.h = sizes_.height(2);
            }
            out.bottom = std::max(out.bottom, pill.box.bottom());
        }
    }
    // Arrows of different callers would share their gutters, and nobody could tell them apart.
    void leaveCallsOut(SignBand& out, const Gutters& gutters, double x) const {
        std::set<std::size_t> callers;
        for (const CallEdge& call : out.callEdges)
            if (call.from >= list_.pills &&
                !isNextTo(out.signs[call.from].box, out.signs[call.to].box, gutters))
                callers.insert(call.from);
        for (CallEdge& call : out.callEdges) {
            const Sign& from = out.signs[call.from];
            call.always = callers.size() <= 1 || call.refused || from.kind != Sign::Kind::Service ||
                          isNextTo(from.box, out.signs[call.to].box, gutters);
            out.callEdgesUnseen += !call.always;
        }
        // The note also has the word that narrow gutters lack.
        if (out.callEdgesUnseen == 0 && (form_.roomy || out.callEdges.empty())) return;
        out.callsNote = {x, out.bottom + gutters.betweenRows / 2, gutters.right - x, 1.2 * w_};
        out.bottom = out.callsNote.bottom() - gutters.betweenRows;
    }

    const Band& band_;
    const SignList& list_;
    const SignForm& form_;
    SignSizes sizes_;
    double w_;
    double forArrow_;
    double pill_;
};

// Returns the lowest plan that the fold allows. A lower one must save more than a line, because a
// form that comes earlier tells more. To leave arrows out, it must save another one.
SignPlan planSigns(const FrameBuilder& frame, const Band& band, const SignList& list) {
    const std::size_t forms = band.fold == Fold::None ? 2 : band.fold == Fold::Low ? 3 : 4;
    std::optional<SignPlan> best;
    const auto offer = [&](std::optional<SignPlan> plan) {
        const double saves = band.fold == Fold::Least ? 0 : 1.1 * band.words;
        const auto cost = [&](const SignBand& of) {
            return of.bottom + (of.callEdgesUnseen > 0 ? saves : 0);
        };
        if (plan && (!best || cost(plan->band) + saves < cost(best->band))) best = std::move(plan);
    };
    for (const SignForm& form : std::span(signForms, forms)) {
        const SignPlanner planner(frame, band, list, form);
        offer(planner.inRow());
        if (best && band.fold == Fold::None) break;
        if (form.lines == 3) continue;
        if (list.namespaces > 1) offer(planner.inColumns(true));
        if (band.fold != Fold::None || list.namespaces <= 1 || list.namespaces > 4)
            offer(planner.inColumns(false));
    }
    return std::move(*best);
}

// Leaves out as few signs as it must. Policies give way before the signs do.
SignList signsThatFit(const FrameBuilder& frame, const Band& band, const SignList& all) {
    const auto first = [&](std::size_t count) {
        const std::size_t signs = std::min(count, all.signs.size() - all.pills);
        return all.only(2, signs, count - signs);
    };
    std::size_t low = 1;
    std::size_t high = std::min(mostInBand, all.signs.size() - all.pills + all.policies.size());
    while (low < high) {
        const std::size_t middle = (low + high + 1) / 2;
        if (planSigns(frame, band, first(middle)).band.bottom <= band.y + band.height)
            low = middle;
        else
            high = middle - 1;
    }
    return first(low);
}

const SignList& keptSignList(FrameBuilder& frame) {
    return frame.counted.once<SignList>([&] {
        const application::Graph none;
        SignList all = signListOf(frame.picture, frame.graph ? *frame.graph : none);
        const bool whole =
            frame.options.onPaper || frame.onPage() || frame.layout.as<TrafficLayout>();
        return whole ? std::move(all) : all.behindGateways();
    });
}

} // namespace

std::string Sign::kindName() const {
    return kind == Kind::Visitors ? "Visitors" : kind == Kind::Service ? "Service" : routerKind;
}

SignBand placeSigns(FrameBuilder& frame, const Band& band) {
    const SignList& all = keptSignList(frame);
    const std::size_t most = band.height > 0 ? mostInBand : mostWithoutRoom;
    const SignList list = band.fold == Fold::Least && band.height > 0
                              ? signsThatFit(frame, band, all)
                              : all.only(pillsInBand, most, most);
    SignPlan plan = planSigns(frame, band, list);
    if (list.leftOut > 0) frame.layout.more.push_back({list.leftOut, plan.more});
    if (frame.measuring) return std::move(plan.band);
    if (plan.gutters)
        routeThroughGutters(plan.band, *plan.gutters);
    else
        routeOverRow(plan.band, plan.lanes, band.words);
    return std::move(plan.band);
}

SignBand placeSignsOnPage(FrameBuilder& frame, const Band& band) {
    const SignForm& form = signForms[0];
    const SignSizes sizes(frame, form);
    const SignList list = keptSignList(frame).withWayIn(frame.picture);
    SignBand out;
    out.signs = list.signs;
    out.callEdges = list.calls;
    out.policies = list.policies;
    layered::Input input{.pageWidth = band.width, .rightwards = true};
    for (Sign& sign : out.signs) {
        const bool people = sign.kind == Sign::Kind::Visitors;
        sign.lines = !people ? form.lines : sign.name.empty() ? 1 : 2;
        sign.saysNamespace = list.namespaces > 1 && !people;
        input.blocks.push_back({.key = sign.kindName() + '/' + sign.ns + '/' + sign.name,
                                .width = people ? sizes.pillWidth(list)
                                                : std::max(13.5 * band.words, sizes.width(sign)),
                                .height = sizes.height(sign.lines)});
    }
    for (const CallEdge& edge : out.callEdges)
        input.links.push_back({.from = edge.from,
                               .to = edge.to,
                               .style = edge.refused                                       ? 1
                                        : out.signs[edge.from].kind == Sign::Kind::Service ? 0
                                                                                           : 2});
    layered::Placement placement = layered::place(input);
    if (placement.bounds.w > band.width) {
        input.rightwards = false;
        placement = layered::place(input);
    }
    const std::vector<layered::Route> routes = layered::route(input, placement);
    Box all = placement.bounds;
    for (const layered::Route& route : routes)
        for (const Point p : route.road.points) all = united(all, squareAround(p, 1));
    const Point shift{band.x + (band.width - all.w) / 2 - all.x, band.y - all.y};
    for (std::size_t i = 0; i < out.signs.size(); ++i)
        out.signs[i].box = placement.boxes[i].movedBy(shift);
    for (std::size_t i = 0; i < routes.size(); ++i)
        for (const Point p : routes[i].road.points) out.callEdges[i].road.to(p + shift);
    out.bottom = band.y + all.h;
    if (!out.policies.empty())
        out.bottom =
            placePolicies(out.policies, sizes, {band.x, out.bottom + cardGap, band.width, 0},
                          form.betweenRows * band.words);
    return out;
}

} // namespace maqueta::diagram
