#include "diagram/motion/request_path.h"

#include "diagram/layout/route.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using cluster::Question;

constexpr double besideMiddle = 6; // up and down one ramp
constexpr double fromRoadEnd = 24; // behind the last ramp

class Pathfinder {
public:
    Pathfinder(const cluster::Picture& picture, const Layout& layout,
               const cluster::RequestLeg& leg)
        : picture_(picture)
        , layout_(layout)
        , traffic_(std::get<TrafficLayout>(layout.subject))
        , leg_(leg) {}

    RequestPath find() {
        out_.deciding = picture_.machineIndex(leg_.node);
        const WorkerCard* node = layout_.workerOrNone(out_.deciding);
        if (!node || node->proxy.empty()) return out_;
        out_.from = leg_.pod.empty() ? -1 : picture_.podIndex(leg_.ns, leg_.pod);
        begin(*node);
        const bool chosen = answered(Question::Which) && good(Question::Which);
        out_.to = leg_.toPod.empty() ? -1 : picture_.podIndex(leg_.toNs, leg_.toPod);
        out_.towards = picture_.machineIndex(leg_.toNode);
        if (chosen) end(*node);
        marks(*node);
        divide();
        return std::move(out_);
    }

private:
    const PodSlot* slotOf(const WorkerCard& card, std::int32_t pod) const {
        return pod < 0 ? nullptr : slotFor(picture_, card, static_cast<std::uint32_t>(pod));
    }
    bool answered(Question q) const { return leg_[q].given(picture_.now); }
    bool good(Question q) const { return leg_[q].good; }
    double lane() const { return layout_.machineLane; }

    // From who asks to the rules of the node.
    void begin(const WorkerCard& node) {
        if (out_.from < 0) {
            first_.to(traffic_.visitorsRoad);
            const double x = node.entry.x - besideMiddle;
            first_.to({x, lane()});
            first_.to({x, node.proxy.y});
            return;
        }
        if (const PodSlot* slot = slotOf(node, out_.from)) {
            first_.to(roadToPod(node, *slot).reversed());
            first_.to({first_.points.back().x, node.proxy.bottom()});
        }
    }

    // From there to the pod that gets it.
    void end(const WorkerCard& node) {
        const WorkerCard* card = layout_.workerOrNone(out_.towards);
        if (!card) return;
        const PodSlot* slot = slotOf(*card, out_.to);
        if (card == &node) {
            if (!slot) return;
            const Road down = roadToPod(*card, *slot);
            second_.to({down.points.front().x, node.proxy.bottom()});
            second_.to(down);
            return;
        }
        const double up = node.entry.x + (out_.from < 0 ? besideMiddle : 0);
        second_.to({up, node.proxy.y});
        second_.to({up, lane()});
        second_.to({card->entry.x, lane()});
        toRamp_ = second_.length();
        second_.to({card->entry.x, card->proxy.y - 2});
        if (!slot) return;
        const Road last = roadToPod(*card, *slot);
        second_.to({last.points.front().x, card->proxy.y - 2});
        second_.to(last);
    }

    void mark(Question question, Point at) {
        out_.marks.push_back({question, at, answered(question), good(question)});
    }

    void marks(const WorkerCard& node) {
        const std::vector<Sign>& signs = traffic_.band.signs;
        // Who answers for the cluster's DNS; or the name that visitors know.
        if (const WorkerCard* home = layout_.workerOrNone(picture_.machineIndex(leg_.dnsNode)))
            mark(Question::Where, {home->proxy.right() - 3, home->proxy.centre().y});
        else if (!leg_.dnsNode.empty())
            mark(Question::Where,
                 *(out_.dns = Point{layout_.highway.right() - fromRoadEnd, lane()}));
        else if (leg_.pod.empty() && !signs.empty())
            mark(Question::Where, {signs.front().box.right() - 6, signs.front().box.y + 3});
        mark(Question::Which, {node.proxy.right() - (node.dns ? dnsRoom : 0), node.proxy.y + 2});
        const WorkerCard* card = layout_.workerOrNone(out_.towards);
        if (const PodSlot* slot = card ? slotOf(*card, out_.to) : nullptr)
            mark(Question::Allowed, {slot->at.x + slot->radius, slot->at.y - slot->radius});
        if (lost() && out_.towards >= 0 && card) mark(Question::Back, {card->entry.x, lane()});
    }
    bool lost() const {
        const cluster::RequestAnswer& back = leg_[Question::Back];
        return (answered(Question::Back) && !back.good) || leg_.waits(picture_.now);
    }

    // What it has passed is solid. Before the pod is chosen it stands at the rules.
    void divide() {
        const auto split = [&](const Road& road, double part) {
            if (road.points.size() < 2) return;
            if (part > 0) out_.gone.push_back(road.upTo(part));
            if (part < 1) out_.ahead.push_back(road.reversed().upTo(1 - part).reversed());
            if (part > 0 || out_.gone.empty()) out_.now = road.at(part);
        };
        const bool chosen = answered(Question::Which);
        split(first_, chosen ? 1 : answered(Question::Where) ? 0.5 : 0);
        if (!chosen || second_.points.size() < 2) return;
        out_.lost = lost() && toRamp_ > 0; // at the ramp of the machine that does not answer
        const bool arrived = answered(Question::Allowed) && good(Question::Allowed);
        split(second_, out_.lost ? toRamp_ / second_.length() : arrived ? 1 : 0);
    }

    const cluster::Picture& picture_;
    const Layout& layout_;
    const TrafficLayout& traffic_;
    const cluster::RequestLeg& leg_;
    RequestPath out_;
    Road first_;        // to the rules of the node
    Road second_;       // from there on
    double toRamp_ = 0; // of its length: to where it leaves the network
};

} // namespace

std::optional<std::size_t> legNow(const cluster::Picture& picture) {
    std::optional<std::size_t> now;
    sim::Time latest;
    for (std::size_t i = 0; i < picture.request.size(); ++i)
        for (const cluster::RequestAnswer& answer : picture.request[i].answers)
            if (answer.given(picture.now) && (!now || answer.at >= latest)) {
                now = i;
                latest = answer.at;
            }
    if (!now && !picture.request.empty()) now = 0;
    return now;
}

RequestPath pathOf(const cluster::Picture& picture, const Layout& layout,
                   const cluster::RequestLeg& leg) {
    return Pathfinder(picture, layout, leg).find();
}

} // namespace maqueta::diagram
