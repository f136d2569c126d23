// The visits of the open Service as lines: into the rules of each node, and from there to its pods.
// Between workers only the hops that fail are drawn.
#include "base/strings.h"
#include "diagram/layout/calls.h"
#include "diagram/traffic/record_sheet.h"
#include "diagram/traffic/traffic_draft.h"
#include "picture/machine_state.h"
#include "story/judging/visit_checks.h"
#include "story/wording/visits.h"

#include <algorithm>
#include <cmath>

namespace maqueta::diagram {
namespace {

using Form = DrawnShape::Form;
using Look = DrawnShape::Look;

using cluster::FlowEnd;

std::string rateText(double perSecond) {
    const long long whole = std::llround(perSecond);
    if (whole == 0) return perSecond > 0 ? "<1/s" : "0/s";
    return (whole < 10'000 ? std::to_string(whole) : std::to_string(whole / 1000) + 'k') + "/s";
}

class StreamDrawer {
public:
    explicit StreamDrawer(TrafficDraft& draft)
        : draft_(draft)
        , picture_(draft.picture)
        , sketch_(draft.sketch)
        , words_(draft.sketch.words()) {
        for (const cluster::VisitorsPicture& group : picture_.visitors) readFlows(group);
    }

    void draw() {
        addWarnings();
        addVisitors();
        for (const WorkerCard& card : draft_.layout.workers) {
            addRules(draft_, card, sends(card) ? Look::Actor : Look::Plain);
            for (const PodSlot& slot : card.pods) addPodStream(card, slot);
        }
        for (const VisitLoss& loss : draft_.rates.losses)
            if (openService(loss.step.service) || loss.step.service.empty()) addLoss(loss);
    }

private:
    const cluster::ServicePicture* openService(std::string_view called) const {
        const auto [ns, name] = base::cut(called, '/');
        const cluster::ServicePicture* service = picture_.service(ns, name);
        return base::isAmong(service, draft_.services) ? service : nullptr;
    }

    void readFlows(const cluster::VisitorsPicture& group) {
        for (const auto& second : group.flows.seconds) {
            if (picture_.now - second->ended > sim::seconds(5)) continue;
            for (const cluster::FlowSecond::Flow& flow : second->flows) {
                const VisitStep step = second->stepOf(flow);
                const cluster::ServicePicture* service = openService(step.service);
                if (!service) continue;

                if (!step.from.empty()) {
                    callers_[podCalled(picture_, step.from)] +=
                        static_cast<double>(flow.visits) / 5;
                } else if (!base::isAmong(&group, feeding_)) {
                    feeding_.push_back(&group);
                    entry_ = service;
                }
            }
        }
    }

    bool getsVisitors(const cluster::MachinePicture& node) const {
        if (!entry_ || !node.getsVisitors) return false;
        const bool needsOwnPod =
            entry_->localOutside && entry_->type == "LoadBalancer" && entry_->ready > 0;
        return !needsOwnPod || std::ranges::any_of(entry_->endpoints, [&](const auto& endpoint) {
            return endpoint.ready && endpoint.node == node.spec.name;
        });
    }

    bool sends(const WorkerCard& card) const {
        const cluster::MachinePicture& node = picture_.machines[card.machine];
        const auto calls = [&](const PodSlot& slot) {
            return callers_.contains(std::int32_t(slot.pod));
        };
        return !card.proxy.empty() && !isOutOfReach(node) &&
               (getsVisitors(node) || std::ranges::any_of(card.pods, calls));
    }

    void addWarnings() {
        std::string text =
            story::failingVisits(picture_) ? sketch_.say(story::visitsNow(picture_)) : "";
        for (const cluster::ServicePicture* service : draft_.services)
            for (const cluster::EndpointPicture& endpoint : service->endpoints)
                if (isStillListed(endpoint, picture_) && picture_.machine(endpoint.node)->ready)
                    text = sketch_.say(
                        {MAQUETA_TEXT("Traffic",
                                      "{address} is still listed, until {node} is NotReady"),
                         {{"address", endpoint.address}, {"node", endpoint.node}}});
        if (text.empty() || draft_.options.traffic.asks) return;

        const Box& room = draft_.middle;
        const double width = std::min(room.w, sketch_.widthOf(text, boldText) + words_);
        sketch_.addLabel({Form::Pill,
                          {room.centre().x - width / 2, room.y, width, draft_.size(1.4, 2)},
                          Look::Warning},
                         text, boldText);
        draft_.traffic.spoken = text;
    }

    void addPill(const Box& box, const std::string& name, const base::Sentence& detail,
                 api::ObjectId object) {
        const Box inside = inset(box, 0.6 * words_, 0.35 * words_);
        const std::string second = sketch_.say(detail);
        sketch_.add(DrawnShape{Form::Pill,
                               box,
                               Look::Plain,
                               std::move(object),
                               name + ": " + second,
                               {{name, lineOf(inside, 0, 2), boldText, true},
                                {second, lineOf(inside, 1, 2), softText, true}}});
    }

    void addGroup(const cluster::VisitorsPicture& group, const Box& box) {
        const std::string name = picture_.visitors.size() > 1
                                     ? group.name
                                     : sketch_.say({MAQUETA_TEXT("Traffic", "Visitors")});
        addPill(box, name,
                {MAQUETA_TEXT("Traffic", "{n} a second"), {{"n", std::to_string(group.perSecond)}}},
                {"Visitors", {}, group.name});
    }

    std::string wayInName() const {
        const auto aim = aimedAt(picture_, feeding_.front()->to);
        const cluster::RouterPicture* router = aim ? routerAt(picture_, *aim) : nullptr;
        if (entry_->type == "LoadBalancer")
            return sketch_.say({MAQUETA_TEXT("Traffic", "Load balancer")});
        // A ClusterIP is no entrance from outside.
        if (!router && entry_->type == "ClusterIP")
            return sketch_.say({MAQUETA_TEXT("Traffic", "From inside")});
        return router ? router->kind : entry_->type;
    }

    // The entry's box follows the first group of visitors that uses it.
    void addVisitors() {
        std::vector<const cluster::VisitorsPicture*> row = feeding_;
        if (entry_) row.insert(row.begin() + 1, nullptr);
        for (const cluster::VisitorsPicture& group : picture_.visitors)
            if (!base::isAmong(&group, row)) row.push_back(&group);

        const Box& room = draft_.middle;
        const double gap = 2.2 * words_, pitch = std::min(13 * words_, (room.w + gap) / 2),
                     height = draft_.size(2.8, 3.9);
        row.resize(std::min(row.size(), std::size_t((room.w + gap) / pitch + 0.01)));
        Box box{room.centre().x - (pitch * static_cast<double>(row.size()) - gap) / 2,
                room.bottom() - height, pitch - gap, height};

        for (std::size_t i = 0; i < row.size(); ++i, box.x += pitch) {
            if (!row[i]) {
                addWayIn(box);
                continue;
            }
            addGroup(*row[i], box);
            if (i > 2 || !base::isAmong(row[i], feeding_)) continue;
            const Point edge{i == 0 ? box.right() : box.x, box.centre().y};
            addEntering({{edge, edge + Point{i == 0 ? gap : -gap, 0}}},
                        static_cast<double>(row[i]->perSecond));
        }
    }

    void addEntering(Road road, double perSecond) {
        const bool isForOne = entry_->workloads.size() == 1 && draft_.services.size() == 1;
        const ShapeHue hue{entry_->ns, isForOne ? entry_->workloads.front() : ""};
        sketch_.add(DrawnLine{DrawnLine::Kind::Stream, std::move(road), hue, perSecond});
    }

    void addWayIn(const Box& box) {
        const bool isLocal = entry_->localOutside && entry_->type == "LoadBalancer";
        addPill(box, wayInName(),
                {isLocal ? MAQUETA_TEXT("Traffic", "to its pods' nodes")
                         : MAQUETA_TEXT("Traffic", "to any live node")},
                {});

        const double lane = draft_.layout.network.y + 0.3 * draft_.layout.network.h;
        const auto leadAlong = [&](const Road& back) {
            Road way{{{box.centre().x, box.bottom()}, {box.centre().x, lane}}};
            way.to(back.reversed());
            addEntering(std::move(way), static_cast<double>(feeding_.front()->perSecond));
        };
        for (const WorkerCard& card : draft_.layout.workers)
            if (!card.proxy.empty() && getsVisitors(picture_.machines[card.machine]))
                leadAlong(wayToNetwork(
                    card, {card.entry.x, sends(card) ? card.proxy.y : card.entry.y}, lane));

        const auto isEntry = [&](std::uint32_t machine) {
            return getsVisitors(picture_.machines[machine]);
        };
        const Box& folded = draft_.traffic.foldedBox;
        if (std::ranges::any_of(draft_.traffic.folded, isEntry))
            leadAlong({{{folded.centre().x, folded.y}, {folded.centre().x, lane}}});
    }

    void addPodStream(const WorkerCard& card, const PodSlot& slot) {
        const auto index = std::int32_t(slot.pod);
        const cluster::PodPicture& pod = picture_.pods[slot.pod];
        const auto rate = draft_.rates.gets.find(slot.pod);
        const double gets = rate == draft_.rates.gets.end() ? 0 : rate->second;
        double loses = 0;
        for (const VisitLoss& loss : draft_.rates.losses)
            loses += loss.pod == index ? loss.perSecond : 0;

        // A rate is that of the last seconds, when a lost machine may still have answered.
        const bool isLost = isOutOfReach(picture_.machines[card.machine]);
        const bool isOpen = isEndpoint(draft_, pod), isVisited = entry_ || !callers_.empty();
        if (loses > 0 && (isOpen || !isLost))
            addPodLabel(
                draft_, index,
                sketch_.say({MAQUETA_TEXT("Traffic", "{rate} lost"), {{"rate", rateText(loses)}}}),
                failedText);
        else if (isOpen)
            addPodLabel(draft_, index, isVisited && !isLost ? rateText(gets) : pod.ip, boldText);
        if (slot.name != PodName::Below || isLost) return;

        const Road down{{{slot.at.x, card.proxy.bottom()}, slot.at - Point{0, slot.radius + 1}}};
        if (isOpen && isVisited && gets > 0)
            sketch_.add(DrawnLine{loses > 0 ? DrawnLine::Kind::Loss : DrawnLine::Kind::Stream,
                                  down,
                                  {pod.ns, pod.workload},
                                  gets,
                                  loses == 0});
        else if (callers_.contains(index))
            sketch_.add(DrawnLine{DrawnLine::Kind::Stream,
                                  down.reversed(),
                                  {pod.ns, pod.workload},
                                  callers_.at(index)});
    }

    void addLossAtMachine(const WorkerCard& lost, double perSecond) {
        if (!lostMachines_.insert(lost.machine).second) return;

        const double lane = draft_.layout.network.y + 0.72 * draft_.layout.network.h;
        for (const WorkerCard& card : draft_.layout.workers) {
            if (!sends(card)) continue;

            Road way = wayToNetwork(card, {card.box.right() - 0.55 * words_, card.proxy.y}, lane);
            way.to(wayToNetwork(lost, lost.entry, lane).reversed());
            sketch_.add(DrawnLine{DrawnLine::Kind::Loss, std::move(way), {}, perSecond, false});
        }
        sketch_.addEnd(Form::Cross, lost.entry);
    }

    void addLoss(const VisitLoss& loss) {
        const FlowEnd end = loss.step.end;
        const WorkerCard* card =
            loss.pod < 0 ? nullptr : draft_.layout.workerOrNone(picture_.podAt(loss.pod)->machine);
        if (card && isOutOfReach(picture_.machines[card->machine]))
            return addLossAtMachine(*card, loss.perSecond);

        if (const PodSlot* slot = slotOfPod(draft_, loss.pod))
            sketch_.addEnd(end == FlowEnd::NotLetIn || end == FlowEnd::NotLetOut ? Form::NoEntry
                                                                                 : Form::Cross,
                           slot->at - Point{0, slot->radius + 0.5 * words_});
        if (const WorkerCard* entry =
                end == FlowEnd::NodeLost ? draft_.cardOf(loss.step.to) : nullptr)
            sketch_.addEnd(Form::Cross, entry->entry);
        if (end != FlowEnd::NoEndpoints) return;

        for (const WorkerCard& each : draft_.layout.workers) {
            const auto serves = [&](const PodSlot& slot) {
                return isEndpoint(draft_, picture_.pods[slot.pod]);
            };
            if (sends(each) && std::ranges::none_of(each.pods, serves))
                sketch_.addEnd(Form::Cross, {each.entry.x, each.proxy.centre().y});
        }
    }

    TrafficDraft& draft_;
    const cluster::Picture& picture_;
    ShapeSketch& sketch_;
    double words_;
    const cluster::ServicePicture* entry_ =
        nullptr; // The open Service that visitors call directly.
    std::vector<const cluster::VisitorsPicture*> feeding_; // The groups that do.
    std::map<std::int32_t, double> callers_;               // Calls a second, by the calling pod.
    std::set<std::uint32_t> lostMachines_;
};

} // namespace

void addStreams(TrafficDraft& draft) {
    StreamDrawer(draft).draw();
}

} // namespace maqueta::diagram
