#include "diagram/motion/cargo.h"

#include "base/strings.h"
#include "diagram/motion/pose.h"
#include "picture/quorum_picture.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

using story::Milestone;

constexpr double captionFirst = 0.1; // The part of a lead-in before anything sets off.
constexpr double weighing = 0.42;    // The part in which the Scheduler looks at the workers.

// Returns how much of the time between `from` and `to` has passed.
double partBetween(double part, double from, double to) {
    return std::clamp((part - from) / (to - from), 0.0, 1.0);
}

// Returns the part of its road that a cargo has behind it. It rests at each of `rests`.
double partOfRoad(double time, std::span<const double> rests) {
    constexpr double rest = 0.09;
    const double moving = 1 - rest * double(rests.size());
    double from = 0;
    for (std::size_t i = 0; i <= rests.size(); ++i) {
        const double to = i < rests.size() ? rests[i] : 1, takes = (to - from) * moving;
        if (time < takes) return from + (to - from) * hopEasing(std::max(0.0, time) / takes);

        time -= takes + rest;
        from = to;
    }
    return 1;
}

bool copiesRecords(const story::Step& step) {
    const auto isSnapshot = [](const story::DiagramPart& end) {
        return end.kind == story::DiagramPart::Kind::Snapshot;
    };
    return isSnapshot(step.ways.front().front()) || isSnapshot(step.ways.front().back());
}

bool writesRecord(const story::Step& step) {
    using enum story::DiagramPart::Kind;
    if (step.ways.empty() || step.missing) return false;

    const story::DiagramPart::Kind end = step.ways.front().back().kind;
    return end == Record || end == Records;
}

// The winner asks everybody, and then the votes come back, one after another.
void addElection(double part, const story::Step& step, const cluster::Picture& picture,
                 const Layout& layout, Arrow& arrow, LeadIn& out) {
    constexpr double asked = 0.42, answered = 0.52, lastVote = 0.96;
    const cluster::ProcessPicture* winner = processAt(step.actor, picture);
    if (!winner) return;

    Ballot& ballot =
        out.ballot.emplace(Ballot{Router(picture, layout).chipOf(*winner), 1, picture.etcdQuorum});
    double leaves = 0; // One question after another, so that they do not cover each other.
    for (const cluster::ProcessPicture& member : picture.processes) {
        if (member.kind != winner->kind || &member == winner || part >= answered) continue;

        const double begins = std::exchange(leaves, (leaves + asked) / 2);

        const bool hears =
            member.works() && picture.health.linked(picture.machines[winner->machine].id,
                                                    picture.machines[member.machine].id);
        const Road road = roadBetween(*winner, member, picture, layout);
        const double ends = std::min(asked, begins + asked / 2);
        if (road.points.empty() || part < begins ||
            part >= (hears ? ends : ends + answered - asked))
            continue;
        out.cargo.push_back({Cargo::Kind::Question,
                             road.at(hopEasing(partBetween(part, begins, ends))),
                             partBetween(part, ends, ends + answered - asked)});
    }

    arrow.drawn = 0;
    for (std::size_t i = 0; i < arrow.roads.size(); ++i) {
        const double arrives = lastVote - 0.08 * double(arrow.roads.size() - 1 - i);
        const double along = hopEasing(partBetween(part, asked, arrives));
        arrow.drawn = along;
        ballot.votes += part >= arrives;
        if (part > asked && part < arrives)
            out.cargo.push_back({Cargo::Kind::Vote, arrow.roads[i].at(along)});
    }
}

// The pod leaves the tray for the arrow, and the arrow for its slot.
void carryPod(double part, const story::Step& step, const cluster::Picture& picture,
              const Layout& layout, Arrow& arrow, LeadIn& out) {
    constexpr double boards = 0.16, alights = 0.86;
    const std::int32_t pod = picture.podIndex(step.pod.ns, step.pod.name);
    if (pod < 0 || arrow.roads.empty()) return;

    arrow.drawn = partOfRoad(partBetween(part, boards, alights), arrow.rests);
    Point at = arrow.roads.front().at(arrow.drawn);
    if (const PodSlot* held =
            base::findBy(layout.tray()->waiting, &PodSlot::pod, std::uint32_t(pod)))
        at = between(held->at, at, inOutCubic(partBetween(part, 0, boards)));
    if (const WorkerCard* card = layout.workerOrNone(picture.podAt(pod)->machine))
        if (const PodSlot* slot = base::findBy(card->pods, &PodSlot::pod, std::uint32_t(pod)))
            at = between(at, slot->at, inOutCubic(partBetween(part, alights, 1)));
    out.cargo = {{Cargo::Kind::Pod, at}};
}

// Returns about where a record will stand that has no card yet.
Point placeOfRecord(std::size_t index, const RecordBand& band) {
    if (index < band.cards.size()) return band.cards[index].box.centre();

    const Box& last = band.cards.empty() ? band.title : band.cards.back().box;
    return {std::min(last.right() + last.w / 2, band.box.right() - last.w / 2), last.centre().y};
}

// A copy of each record flies into its row of the snapshot. A restore sends them back.
void addCopies(double part, const story::Step& step, const cluster::Picture& picture,
               const ControlPlaneLayout& plane, LeadIn& out) {
    constexpr std::size_t mostCopies = 8;
    constexpr double flight = 0.42, allLanded = 0.94;
    const bool restores = step.actor.kind == story::DiagramPart::Kind::Snapshot;
    const auto* snapshot =
        base::findBy(picture.snapshots, &cluster::SnapshotPicture::number, step.actor.snapshot);

    std::vector<story::WorkloadId> copies;
    if (restores && snapshot && snapshot->workloads)
        for (const cluster::WorkloadPicture& workload : *snapshot->workloads)
            copies.push_back(story::idOf(workload));
    for (const RecordCard& card : plane.records.cards)
        if (!restores && !card.kind.empty()) copies.push_back(card.workload);
    copies.resize(std::min(copies.size(), mostCopies));

    const Box& snapshotCard = plane.snapshotPlace;
    if (!restores) out.comingSnapshot = snapshotCard;
    for (std::size_t i = 0; i < copies.size(); ++i) {
        const double share = double(i) / double(std::max<std::size_t>(copies.size() - 1, 1));
        const double begins = captionFirst + (allLanded - flight - captionFirst) * share;
        if (part <= begins) continue;

        const RecordCard* card =
            base::findBy(plane.records.cards, &RecordCard::workload, copies[i]);
        const Point record = card ? card->box.centre() : placeOfRecord(i, plane.records);
        const Point row{snapshotCard.centre().x,
                        snapshotCard.y + snapshotCard.h * (0.25 + 0.55 * share)};
        const double flown = inOutCubic(partBetween(part, begins, begins + flight)),
                     along = restores ? 1 - flown : flown;

        // It leaves the band downwards, and enters the snapshot from the side.
        const Point corner{record.x, row.y};
        out.cargo.push_back(
            {Cargo::Kind::Record,
             between(between(record, corner, along), between(corner, row, along), along), 0,
             copies[i].name, copies[i].ns, flown >= 1});
    }
}

// Inside etcd, a write goes from the leader to each other member.
void addReplication(double part, const cluster::Picture& picture, const Layout& layout,
                    LeadIn& out) {
    constexpr double lostAt = 0.5, newestEntryAt = 0.75;
    if (picture.etcdLeader < 0 || part == 0) return;

    const auto shapeOf = [&](const cluster::ProcessPicture& member) {
        const api::ObjectId id{"etcd", {}, picture.machines[member.machine].spec.name};
        return member.kind == cluster::ProcessKind::Etcd
                   ? base::findBy(layout.shapes.shapes, &DrawnShape::object, id)
                   : nullptr;
    };
    const DrawnShape* from = shapeOf(picture.processes[std::size_t(picture.etcdLeader)]);
    const Box& body = layout.as<StoreLayout>()->body;
    const double x = body.x + newestEntryAt * body.w;
    for (const cluster::ProcessPicture& member : picture.processes) {
        const DrawnShape* to = shapeOf(member);
        if (!from || !to || to == from) continue;

        const bool hears = member.works() && leaderReaches(picture, member);
        const double along = hopEasing(hears ? part : std::min(part, lostAt));
        out.cargo.push_back(
            {Cargo::Kind::Label,
             between(Point{x, from->box.centre().y}, Point{x, to->box.centre().y}, along),
             hears ? 0 : partBetween(part, lostAt, lostAt + 0.2)});
    }
}

// The picture does not say which server the load balancer has chosen. So the way goes beyond it
// only if a single API server runs.
story::Way wayOfWaitingWrite(const cluster::Picture& picture) {
    using enum cluster::ProcessKind;
    const auto place = [](cluster::ProcessKind process, std::string machine = {}) {
        return story::DiagramPart{.kind = story::DiagramPart::Kind::Process,
                                  .machine = std::move(machine),
                                  .process = process};
    };
    const auto serves = [](const cluster::ProcessPicture& each) {
        return each.kind == ApiServer && each.running;
    };

    story::Way way{place(Client), place(LoadBalancer)};
    if (std::ranges::count_if(picture.processes, serves) != 1) return way;

    const cluster::MachinePicture& machine =
        picture.machines[std::ranges::find_if(picture.processes, serves)->machine];
    if (!machine.plugged) return way;

    way.push_back(place(ApiServer, machine.spec.name));
    if (const auto* member = picture.processOn(&machine, Etcd); member && member->running)
        way.push_back(place(Etcd, machine.spec.name));
    return way;
}

} // namespace

LeadIn waitingWriteAt(double ms, const cluster::Picture& picture, const Layout& layout,
                      Arrow& arrow) {
    constexpr double travelMs = 900;
    story::Step asks;
    asks.ways = {wayOfWaitingWrite(picture)};
    arrow = arrowOf(asks, picture, layout);
    if (arrow.roads.empty()) return {};

    arrow.drawn = partOfRoad(partBetween(ms, 0, travelMs), arrow.rests);
    return {{{Cargo::Kind::WaitingWrite, arrow.roads.front().at(arrow.drawn)}}, {}};
}

double leadInMs(const story::Step& step, int captionCharacters) {
    constexpr double least = 1100, most = 2700, ofAction = 1500, forWeighing = 1400;
    if (step.ways.empty()) return 0;

    const double reading = MovieMap::readingMs(captionCharacters);
    double ms = std::clamp(reading / 2, least, most);
    // Whoever has just clicked waits for the answer.
    if (step.actor.process == cluster::ProcessKind::Client) ms = std::min(ms, ofAction);
    if (copiesRecords(step)) ms = 2 * most; // They fly one after another.
    if (step.milestone == Milestone::Scheduled || step.milestone == Milestone::Leader)
        ms += forWeighing;
    return std::min(ms, reading - MovieMap::leastRestMs);
}

LeadIn leadInAt(double part, const story::Step& step, const cluster::Picture& picture,
                const Layout& layout, Arrow& arrow) {
    const bool weighs = step.milestone == Milestone::Scheduled;
    const double travelled = partBetween(part, weighs ? weighing : captionFirst, 1);
    LeadIn out;
    if (weighs) out.weighed = partBetween(part, captionFirst / 2, weighing);
    arrow.drawn = partOfRoad(travelled, arrow.rests);
    arrow.confirmations.clear();

    if (layout.as<StoreLayout>() && writesRecord(step))
        addReplication(travelled, picture, layout, out);

    const auto* plane = layout.as<ControlPlaneLayout>();
    if (!plane || step.ways.empty()) return out;

    if (step.milestone == Milestone::Leader) {
        addElection(part, step, picture, layout, arrow, out);
    } else if (copiesRecords(step)) {
        addCopies(part, step, picture, *plane, out);
        arrow.drawn = 0;
    } else if (travelled > 0 && !step.missing) { // What does not come has only its dotted arrow.
        for (const Road& road : arrow.roads)
            out.cargo.push_back({Cargo::Kind::Label, road.at(arrow.drawn)});
        if (step.milestone == Milestone::Started)
            carryPod(travelled, step, picture, layout, arrow, out);
    }
    return out;
}

} // namespace maqueta::diagram
