#include "api/kinds/node.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "visits/traffic_step.h"

#include "api/kinds/pod.h"
#include "api/names.h"
#include "machines/saved_state.h"
#include "visits/day_curve.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

constexpr sim::Duration calm = sim::seconds(10); // An outage ends after this long without failures.

} // namespace

base::Status Visits::set(const SetVisitors& wish) {
    if (wish.perSecond > 0)
        if (base::Status known = checkAim(wish.to); !known) return known;
    std::vector<VisitorGroup>& groups = state().groups;
    auto group = std::find_if(groups.begin(), groups.end(), [&](const VisitorGroup& g) {
        return g.wish.name == wish.name && g.wish.perSecond > 0;
    });
    if (group == groups.end() && wish.perSecond == 0)
        return base::refusal({MAQUETA_TEXT("Refusals", "there are no visitors called {name}"),
                              {{"name", wish.name}}});
    if (group == groups.end()) group = groups.insert(groups.end(), VisitorGroup());
    group->wish = wish;
    ++group->life;
    const auto index = static_cast<std::uint32_t>(group - groups.begin());
    begin();
    planArrival(index);
    return {};
}

void Visits::noteAction() {
    if (seen().groups.empty()) return;
    for (VisitorGroup& group : state().groups) group.flows.closeLosses();
}

void Visits::load(const SavedState& saved) {
    own_.lastServed = saved.store.root.table;
}

void Visits::resume(const SavedState& saved) {
    resumeNodes(saved);
    for (const SetVisitors& wish : saved.visitors) static_cast<void>(set(wish));
    if (!saved.arrivals || saved.arrivals->next.size() != seen().groups.size()) return;

    state().rng = sim::Rng(saved.arrivals->rng);
    for (std::uint32_t index = 0; index < seen().groups.size(); ++index) {
        ++state().groups[index].life;
        planArrival(index, std::max(now(), saved.arrivals->next[index]));
    }
}

// Rules are read only while somebody asks for something.
void Visits::begin() {
    if (state().looks) return;
    state().rng = sim::Rng::stream(w_.seed() ^ static_cast<std::uint64_t>(now().ns), "visitors");
    state().charged = now();
    lookAtNodes();
    readRules();
    state().looks = true;
    schedule(EventKind::TrafficLook, now() + sim::seconds(1));
}

std::int64_t Visits::standsFor() const {
    std::int64_t all = 0;
    for (const VisitorGroup& group : seen().groups) all += group.wish.perSecond;
    return std::max<std::int64_t>(1, (all + mostVisitsPerSecond - 1) / mostVisitsPerSecond);
}

void Visits::planArrival(std::uint32_t index) {
    const VisitorGroup& group = seen().groups[index];
    if (group.wish.perSecond <= 0) return;
    const std::int64_t mean = 1'000'000'000 * standsFor() / rateOf(group.wish, now());
    planArrival(index, now() + sim::nanoseconds(state().rng.between(0, 2 * mean)));
}

void Visits::planArrival(std::uint32_t index, sim::Time at) {
    VisitorGroup& group = state().groups[index];
    group.nextArrival = at;
    schedule(EventKind::VisitorComes, at, index, 0, group.life);
}

void Visits::arrive(std::uint32_t index, std::uint16_t life) {
    if (index >= seen().groups.size() || seen().groups[index].life != life) return;
    planArrival(index);
    VisitorGroup& group = state().groups[index];
    Visit visit;
    visit.group = static_cast<std::uint16_t>(index);
    visit.stands = standsFor();
    visit.began = now();
    group.all.sent += visit.stands;

    enter(std::move(visit), entranceOf(group.wish.to, 0));
}

void Visits::wait(Visit&& visit, Visit::Stage stage, sim::Time at) {
    visit.stage = stage;
    const std::uint32_t slot = own_.underWay.put(std::move(visit));
    schedule(EventKind::VisitGoesOn, std::max(at, now()), slot);
}

void Visits::giveUp(Visit&& visit) {
    if (visit.exchange != 0) exchanges().lost(visit);
    const sim::Time at = visit.began + visitTimeout;
    wait(std::move(visit), Visit::Stage::GivesUp, at);
}

void Visits::goOn(std::uint32_t slot) {
    Visit visit = own_.underWay.take(slot);
    switch (visit.stage) {
    case Visit::Stage::GivesUp: return end(visit, VisitEnd::TimedOut, now());
    case Visit::Stage::Arrives: return atPod(std::move(visit));
    case Visit::Stage::Works: return worked(std::move(visit));
    case Visit::Stage::Leaves:
        if (visit.seeksServer) return exchanges().beyondPods(std::move(visit));
        return answerFromOutside(std::move(visit));
    }
}

void Visits::end(const Visit& visit, VisitEnd how, sim::Time at) {
    // A program has its own patience.
    if (how == VisitEnd::Answered && visit.exchange == 0 && at > visit.began + visitTimeout)
        how = VisitEnd::TimedOut;
    tellEnd(visit, how, at);
    if (visit.exchange != 0) exchanges().ended(visit, how, at);
    if (visit.group == Visit::nobody) return;
    VisitorGroup& group = state().groups[visit.group];
    (how == VisitEnd::Answered   ? group.all.answered
     : how == VisitEnd::TimedOut ? group.all.timedOut
                                 : group.all.refused) += visit.stands;
    if (how != VisitEnd::Answered) {
        if (!visit.blamed) logStep(visit, {.end = FlowEnd::AnswerLost});
        group.failures += visit.stands;
        return tellFailure(group, visit, how);
    }
    group.flowing.answered += visit.stands;
    group.flows.answered += visit.stands;
    group.timesOfSecond.push_back(at - visit.began);
    group.latencies.add(at - visit.began, visit.stands);
    state().latencies.add(at - visit.began, visit.stands);
    if (!group.failing || now() < group.lastFailure + calm) return;
    group.failing = false;
    const bool late = group.lastWhy == VisitEnd::TimedOut;
    beat(plainBeat(BeatKind::VisitsAnswered, "visitors", group.wish.to,
                   "are all answered again: " + std::to_string(group.failures) +
                       (late ? " were not in time" : " were refused"),
                   {{field::name, nameOfAim(group.wish.to)},
                    {field::count, group.failures},
                    {field::reason, late ? "late" : "refused"}}));
    group.failures = 0;
}

void Visits::noteFlow(Visit& visit, std::size_t callers, std::string_view to, FlowEnd end) {
    // A visit that is too late already goes on, but those whom it meets then are not to blame.
    if (visit.group == Visit::nobody || visit.blamed) return;
    visit.blamed = end != FlowEnd::Served;
    const std::string service =
        visit.service.empty() ? std::string() : visit.serviceNs.str() + "/" + visit.service.str();
    const std::string_view from =
        callers > 0 ? std::string_view(visit.pods[callers - 1].pod->target) : "";
    logStep(visit, {from, service, to, end});
}

void Visits::logStep(const Visit& visit, FlowStep<std::string_view> step) {
    VisitorGroup& group = state().groups[visit.group];
    if (step.end != FlowEnd::Served) {
        const Hindrance hindrance = causeOfLoss(visit, step);
        step.cause = hindrance.cause;
        if (hindrance.machine.valid()) step.machine = w_.machine(hindrance.machine).spec.name;
        group.flows.addLoss(step, visit.stands, visit.began, now());
    }
    group.flowing.add(step, visit.stands);
}

Hindrance Visits::causeOfLoss(const Visit& visit, const FlowStep<std::string_view>& step) const {
    using enum FlowEnd;
    if (step.end == NoEndpoints) return {LossCause::NoEndpoint};
    if (step.end == NotLetIn || step.end == NotLetOut || step.end == NoName) return {};

    const auto [ns, name] = base::cut(step.to, '/');
    if (visit.hindrance.machine.valid() || name.empty()) return visit.hindrance;

    const api::Pod* pod = api::ClusterView(w_.storeRoot()).get<api::Pod>(ns, name);
    return !pod || pod->meta.terminating() ? Hindrance{LossCause::StoppingPod} : visit.hindrance;
}

void Visits::tellFailure(VisitorGroup& group, const Visit& visit, VisitEnd how) {

    group.lastFailure = now();
    group.lastWhy = how;
    if (std::exchange(group.failing, true)) return;
    const bool late = how == VisitEnd::TimedOut;
    beat(
        plainBeat(BeatKind::VisitsFail, "visitors", group.wish.to,
                  late ? "get no answer in time" : "are refused",
                  {{field::name, nameOfAim(group.wish.to)},
                   {field::reason, late ? "late" : "refused"},
                   {field::node, visit.lostOn.valid() ? w_.machine(visit.lostOn).spec.name : ""}}));
}

void Visits::look() {
    for (VisitorGroup& group : state().groups) {
        group.flowing.ended = now();
        group.flowing.median = medianOf(std::exchange(group.timesOfSecond, {}));
        group.flows.add(std::exchange(group.flowing, {}));
        if (group.wish.perSecond == 0) group.flows = {};
    }
    const auto& groups = seen().groups;
    if (std::none_of(groups.begin(), groups.end(),
                     [](const VisitorGroup& g) { return g.wish.perSecond > 0; }) &&
        own_.underWay.used() == 0 && seen().work.empty()) {
        state().looks = false;
        return;
    }
    lookAtNodes();
    readRules();
    charge();
    schedule(EventKind::TrafficLook, now() + sim::seconds(1));
}

void Visits::setKnown(const store::Table& objects) {
    const auto before = std::exchange(state().known, traffic::known(objects, seen().known));
    if (before.get() == seen().known.get()) return;

    state().names.clear();
    if (before && seen().looks) tellDroppedEndpoints(before->rules);
}

// The rules of all nodes that can be reached are the same: kube-proxy hears of a change within a
// second, as it does with its usual settings.
void Visits::readRules() {
    constexpr std::size_t mostRemembered = 500; // More pods would cost more than they save.
    TrafficState& now = state();
    if (const store::Table* served = servedObjects())
        now.objects = *served;
    else if (!now.looks) // nodes made their rules before the first visit came
        now.objects = own_.lastServed;
    setKnown(now.objects);
    auto older = std::exchange(now.pods, {});
    now.known->rules.forEachService([&](const traffic::Service& service) {
        for (const traffic::Endpoint& each : service.endpoints) {
            if (now.pods.size() >= mostRemembered) return;
            if (each.target.empty() || now.pods.contains(each.address)) continue;
            const api::Pod* pod = dataplane().podAt(each.address, each.target);
            if (!pod) continue;
            const network::MachineId machine = w_.findMachine(pod->nodeName);
            auto old = older.extract(each.address);
            if (old && old.mapped()->object.get() == pod && old.mapped()->machine == machine)
                now.pods.insert(std::move(old));
            else
                now.pods.emplace(each.address, ServingPodRef(new ServingPod(*pod, machine)));
        }
    });
}

void Visits::writeLogs() {
    for (const auto& [uid, work] : state().work) {
        if (work.lately == 0) continue;
        PodLog& log = state().logs[uid];
        log.machine = work.machine;
        std::vector<PodLog::Line>& lines = log.lines.write();
        if (lines.size() == PodLog::mostLines) lines.erase(lines.begin());
        lines.push_back({now(), work.lately});
    }
    std::erase_if(state().logs, [&](const auto& each) {
        return !w_.runtime(each.second.machine).find(each.first);
    });
}

// What visits cost becomes the measured use of the pods.
void Visits::charge() {
    constexpr sim::Duration every = sim::seconds(5);
    const sim::Duration passed = now() - seen().charged;
    if (passed < every) return;
    state().charged = now();
    state().median = state().latencies.percentile(50);
    state().p99 = state().latencies.percentile(99);
    state().latencies = {};
    writeLogs();
    std::map<base::Text, PodWork>& all = state().work;
    for (auto it = all.begin(); it != all.end();) {
        PodWork& work = it->second;
        const auto used = static_cast<std::int32_t>(work.cpuSinceCharge.ns * 1000 / passed.ns);
        const node::PodRecord* record = w_.runtime(work.machine).find(it->first);
        const node::ContainerRecord* server = record ? record->find(work.container) : nullptr;
        const bool runs = server && w_.machine(work.machine).on;
        if (runs && server->visitsCpuMilli != used)
            sandboxes().runtime(work.machine).setVisitsUse(it->first, work.container, used);
        const bool over = !runs || (used == 0 && work.freeAt < now());
        work.lately = 0;
        work.cpuSinceCharge = {};
        it = over ? all.erase(it) : std::next(it);
    }
}

} // namespace maqueta::cluster
