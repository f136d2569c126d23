#include "diagram/layout/signs.h"

#include "diagram/layered/layered.h"
#include "diagram/layout/calls.h"
#include "diagram/layout/word_width.h"

#include <algorithm>
#include <utility>

namespace maqueta::diagram {
namespace {

constexpr double arrowLane = 8;   // above the signs
constexpr double wideSign = 50;   // two lines
constexpr double narrowSign = 25; // one line
constexpr double rowGap = 5;
constexpr double pillWidth = 116;
constexpr double besidePill = 42;
constexpr double apart = 34; // room for an arrow with its word
constexpr double besides = 10;
constexpr double signGrowth = 70;
constexpr double aroundName = 66; // the hexagon before it, "4" and the tip behind it
constexpr std::size_t mostPills = 2;
constexpr std::size_t mostInOneRow = 7;
constexpr std::size_t mostOnScreen = 14;
constexpr std::size_t mostSignsOnPaper = 60;

// Signs in the order in which a request comes to them, then all others by name.
class Order {
public:
    Order(const cluster::Picture& picture, const Asking& asking)
        : asking_(asking), taken_(picture.services.size() + picture.ingresses.size()) {
        for (const std::optional<std::size_t>& first : asking.visitors)
            if (first) follow(*first);
        // Who asks others, and is asked by nobody, begins a row.
        for (std::size_t i = 0; i < taken_.size(); ++i)
            if (asks(i) && !isAsked(i)) follow(i);
        for (std::size_t i = 0; i < taken_.size(); ++i) follow(i);
    }
    const std::vector<std::size_t>& signs() const { return order_; }

private:
    bool asks(std::size_t sign) const {
        return std::any_of(asking_.asks.begin(), asking_.asks.end(),
                           [&](const auto& one) { return one.first == sign; });
    }
    bool isAsked(std::size_t sign) const {
        return std::any_of(asking_.asks.begin(), asking_.asks.end(),
                           [&](const auto& one) { return one.second == sign; });
    }
    void follow(std::size_t sign) {
        if (taken_[sign]) return;
        taken_[sign] = true;
        order_.push_back(sign);
        for (const auto& [from, to] : asking_.asks)
            if (from == sign) follow(to);
    }

    const Asking& asking_;
    std::vector<bool> taken_;
    std::vector<std::size_t> order_;
};

// Where there are too many signs, these stay: what is followed, and what has a problem.
std::vector<std::size_t> mostImportant(const cluster::Picture& picture,
                                       std::vector<std::size_t> signs, std::size_t room) {
    if (signs.size() <= room) return signs;
    const auto weight = [&](std::size_t i) {
        if (ingressAt(picture, i)) return 2;
        const cluster::ServicePicture& service = picture.services[i];
        const bool followed =
            std::any_of(picture.request.begin(), picture.request.end(), [&](const auto& leg) {
                return leg.serviceNs == service.ns && leg.service == service.name;
            });
        return followed ? 0 : service.ready == 0 && service.type != "ExternalName" ? 1 : 2;
    };
    std::vector<std::size_t> chosen = signs;
    std::stable_sort(chosen.begin(), chosen.end(),
                     [&](std::size_t a, std::size_t b) { return weight(a) < weight(b); });
    chosen.resize(room);
    std::erase_if(signs, [&](std::size_t i) {
        return std::find(chosen.begin(), chosen.end(), i) == chosen.end();
    });
    return signs;
}

// The sign has no place yet.
Sign signAt(const cluster::Picture& picture, std::size_t sign) {
    if (const cluster::IngressPicture* ingress = ingressAt(picture, sign))
        return {Sign::Kind::Ingress, ingress->ns, ingress->name, sign};
    return {Sign::Kind::Service, picture.services[sign].ns, picture.services[sign].name, sign};
}

// The edges have no roads yet. The pills of visitors are counted before the signs.
std::vector<CallEdge> callEdgesOf(const Asking& asking, const std::vector<std::size_t>& signs,
                                  std::size_t pills) {
    std::vector<CallEdge> edges;
    for (std::size_t to = 0; to < signs.size(); ++to) {
        for (std::size_t i = 0; i < std::min(pills, asking.visitors.size()); ++i)
            if (asking.visitors[i] == signs[to]) edges.push_back({i, pills + to, {}});
        for (std::size_t from = 0; from < signs.size(); ++from)
            if (from != to && asking.between(signs[from], signs[to]))
                edges.push_back({pills + from, pills + to, {}});
    }
    return edges;
}

// Each has a lane of its own, and its own places on the upper edges of the two signs.
Road roadOver(const Box& from, const Box& to, double top, double lane) {
    const double y = top - arrowLane * (lane + 0.5);
    const auto on = [&](const Box& box) {
        return std::min(box.x + 20 + 14 * lane, box.right() - 16);
    };
    return {{{on(from), from.y}, {on(from), y}, {on(to), y}, {on(to), to.y - 1}}};
}

} // namespace

std::string Sign::kindName() const {
    return kind == Kind::Visitors ? "Visitors" : kind == Kind::Service ? "Service" : "Ingress";
}

SignBand placeSigns(const cluster::Picture& picture, const Band& band,
                    std::vector<MoreNote>& more) {
    const Asking asking = whoAsks(picture);
    const std::vector<std::size_t> signs = mostImportant(
        picture, Order(picture, asking).signs(), band.onPaper ? mostSignsOnPaper : mostOnScreen);
    const bool followsVisitor = !picture.request.empty() && picture.request.front().pod.empty();
    const std::size_t groups =
        std::max<std::size_t>(picture.visitors.size(), followsVisitor ? 1 : 0);
    const std::size_t pills = std::min(groups, mostPills);
    const std::size_t unseen =
        picture.services.size() + picture.ingresses.size() + groups - signs.size() - pills;
    const double pill = std::max(pillWidth, 6.5 * band.words);
    const auto widthsAt = [&](double px) {
        std::vector<double> widths;
        for (const std::size_t i : signs)
            widths.push_back(
                std::max(pill, aroundName + titleWidth(signAt(picture, i).name, px, band.words)));
        if (unseen > 0) widths.push_back(pill);
        return widths;
    };
    const double indent = pills > 0 ? pill + besidePill : 0;
    Flow flow{.firstRow = {band.x + indent, band.y, band.width - indent,
                           std::max(wideSign, 2.5 * band.words)},
              .gap = apart,
              .mostGrowth = signGrowth};
    const bool oneRow = signs.size() <= mostInOneRow && flow.rowsFor(widthsAt(15)) <= 1;

    SignBand out;
    const auto goesOver = [&](const CallEdge& edge) {
        return edge.to != std::max(edge.from + 1, pills);
    };
    out.callEdges = callEdgesOf(asking, signs, pills);
    if (!oneRow) {
        out.callEdgesUnseen = std::exchange(out.callEdges, {}).size();
        if (!band.onPaper) flow.firstRow.h = std::max(narrowSign, 1.3 * band.words);
        flow.pitch = flow.firstRow.h + rowGap;
        flow.gap = besides;
    }
    flow.firstRow.y +=
        arrowLane *
        static_cast<double>(std::count_if(out.callEdges.begin(), out.callEdges.end(), goesOver));
    const double top = flow.firstRow.y;
    const std::vector<Box> boxes = flow.place(widthsAt(oneRow || band.onPaper ? 15 : 13));
    const double ofPills = oneRow ? flow.firstRow.h : flow.pitch + flow.firstRow.h;
    out.bottom = std::max(top + ofPills, boxes.empty() ? 0 : boxes.back().bottom());

    for (std::size_t i = 0; i < pills; ++i) {
        const double pitch = (ofPills + rowGap) / static_cast<double>(pills);
        out.signs.push_back(
            {.kind = Sign::Kind::Visitors,
             .ns = {},
             .name = i < picture.visitors.size() ? picture.visitors[i].name : std::string(),
             .box = {band.x, out.bottom - ofPills + pitch * static_cast<double>(i), pill,
                     pitch - rowGap}});
    }
    for (std::size_t i = 0; i < signs.size(); ++i)
        out.signs.emplace_back(signAt(picture, signs[i])).box = boxes[i];
    if (unseen > 0) more.push_back({unseen, boxes.back()});
    double lane = 0;
    for (CallEdge& edge : out.callEdges) {
        const Box& from = out.signs[edge.from].box;
        const Box& to = out.signs[edge.to].box;
        const double y = from.centre().y;
        edge.road = goesOver(edge) ? roadOver(from, to, top, ++lane)
                                   : Road{{{from.right() + 4, y}, {to.x - 4, y}}};
    }
    return out;
}

SignBand placeSignsOnPage(const cluster::Picture& picture, const application::Graph* graph,
                          const Band& band) {
    constexpr double leastSign = 176, besideName = 46, roomForHeads = 30;
    const Asking asking = graph ? whoAsks(picture, *graph) : whoAsks(picture);
    SignBand out;
    for (const cluster::VisitorsPicture& visitors : picture.visitors)
        out.signs.push_back({.kind = Sign::Kind::Visitors, .ns = {}, .name = visitors.name});
    const std::size_t pills = out.signs.size();
    for (std::size_t i = 0; i < picture.services.size() + picture.ingresses.size(); ++i)
        out.signs.push_back(signAt(picture, i));
    for (std::size_t i = 0; i < pills; ++i)
        if (asking.visitors[i]) out.callEdges.push_back({i, pills + *asking.visitors[i], {}});
    for (const auto& [from, to] : asking.asks)
        if (from != to) out.callEdges.push_back({pills + from, pills + to, {}});

    layered::Input input{.pageWidth = band.width};
    for (const Sign& sign : out.signs)
        input.blocks.push_back(
            {.key = sign.kindName() + '/' + sign.ns + '/' + sign.name,
             .width = std::max(leastSign, besideName + wordWidth(sign.name, 15, 1.02)),
             .height = wideSign});
    for (const CallEdge& edge : out.callEdges)
        input.links.push_back({.from = edge.from,
                               .to = edge.to,
                               .tail = {input.blocks[edge.from].width, wideSign / 2},
                               .head = {0, wideSign / 2},
                               .headRoom = roomForHeads,
                               .dropLength = roomForHeads});
    const layered::Placement placement = layered::place(input);
    std::vector<layered::Route> routes = layered::route(input, placement);
    Box all = placement.bounds;
    for (const layered::Route& route : routes)
        for (const Point p : route.road.points) all = united(all, {p.x - 1, p.y - 1, 2, 2});
    const Point shift{band.x + (band.width - all.w) / 2 - all.x, band.y - all.y};
    for (std::size_t i = 0; i < out.signs.size(); ++i)
        out.signs[i].box = placement.boxes[i].movedBy(shift);
    for (std::size_t i = 0; i < routes.size(); ++i) {
        for (const Point p : routes[i].road.points) out.callEdges[i].road.to(p + shift);
        for (const Point p : routes[i].gaps) out.callEdges[i].gaps.push_back(p + shift);
    }
    out.bottom = band.y + all.h;
    return out;
}

} // namespace maqueta::diagram
