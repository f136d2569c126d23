#include "history/series.h"

#include "api/kinds/pod.h"
#include "api/system_objects.h"
#include "api/walk.h"
#include "cluster/world.h"
#include "store/member.h"

namespace maqueta::history {
namespace {

constexpr std::uint32_t podsForOneStep = 2000;

sim::Duration commitLatency(const cluster::World& world) {
    std::int64_t sum = 0;
    std::int64_t members = 0;
    bool led = false;
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const cluster::World::Process& p = world.process(network::ProcessId{i});
        if (p.kind != cluster::ProcessKind::Etcd || !p.running) continue;
        const store::Member& member = world.member(p);
        led = led || (member.leads() && member.raft().tracker().quorumActive());
        if (member.commitLatency().ns == 0) continue;
        sum += member.commitLatency().ns;
        ++members;
    }
    return led && members > 0 ? sim::nanoseconds(sum / members) : sim::Duration{};
}

} // namespace

sim::Time Series::due() const {
    if (samples_.empty()) return sim::Time{(begin_.ns / step_.ns + 1) * step_.ns};
    return samples_.back().at + step_ * (1 + samples_.back().pods() / podsForOneStep);
}

void Series::count(const cluster::Transit& message) {
    if (message.seq <= counted_) return;
    counted_ = message.seq;
    ++now_.messages[static_cast<std::size_t>(message.kind)];
}

void Series::sample(const cluster::World& world) {
    now_.at = world.now();
    const store::Root root = world.storeRoot();
    api::forEachObject(root.table, api::Kind::Pod, {}, [this](const api::Object& object) {
        if (api::isSystemObject(object)) return;
        const auto& pod = api::objectAs<api::Pod>(&object);
        if (pod.finished() || pod.meta.deletionTime)
            ++now_.ended;
        else if (pod.nodeName.empty())
            ++now_.waiting;
        else if (pod.status.phase == api::PodPhase::Pending)
            ++now_.starting;
        else if (pod.ready())
            ++now_.ready;
        else
            ++now_.notReady;
    });
    now_.commit = commitLatency(world);
    const cluster::TrafficState& traffic = *world.traffic();
    for (const cluster::VisitorGroup& group : traffic.groups) {
        now_.answeredVisits += group.all.answered;
        now_.failedVisits += group.all.timedOut + group.all.refused;
        now_.visitRate += group.wish.perSecond;
    }
    now_.median = traffic.median.value_or(sim::Duration());
    now_.p99 = traffic.p99.value_or(sim::Duration());
    usage_.sample(world);
    samples_.push_back(now_);
    now_ = {};
    if (samples_.size() > mostSamples) thinOut();
}

// Those that stay are at multiples of the doubled step, and keep the messages of those that go.
void Series::thinOut() {
    step_ = step_ * 2;
    std::vector<Sample> kept;
    std::array<std::uint32_t, kindsOfMessages> before{};
    for (Sample& sample : samples_) {
        for (std::size_t i = 0; i < kindsOfMessages; ++i) before[i] += sample.messages[i];
        if (sample.at.ns % step_.ns != 0) continue;
        sample.messages = before;
        before = {};
        kept.push_back(sample);
    }
    samples_ = std::move(kept);
    for (std::size_t i = 0; i < kindsOfMessages; ++i) now_.messages[i] += before[i];
}

void Series::forgetAfter(sim::Time at, cluster::RecordSeq next,
                         const std::vector<cluster::Transit>& recent) {
    if (counted_ < next && (samples_.empty() || samples_.back().at <= at)) return; // nothing is
    while (!samples_.empty() && samples_.back().at > at) samples_.pop_back();
    usage_.forgetAfter(at);
    const sim::Time from = samples_.empty() ? begin_ : samples_.back().at;
    now_ = {};
    for (const cluster::Transit& message : recent)
        if (message.sent > from && message.seq < next)
            ++now_.messages[static_cast<std::size_t>(message.kind)];
    counted_ = next == 0 ? 0 : next - 1;
}

} // namespace maqueta::history
