// The questions that a script asks with "expect". Each is one struct and one row of the table.
#include "api/client/client.h"
#include "api/kinds/deployment.h"
#include "api/kinds/lease.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/names.h"
#include "cluster/etcd/quorum.h"
#include "cluster/world.h"
#include "expectations/expectation.h"
#include "sim/duration_text.h"

#include <array>

namespace maqueta::expectations {
namespace {

using namespace cluster;
using base::Sentence;

// What was looked at: how many are as expected, and the first that is not.
struct Tally {
    std::int64_t all = 0;
    std::int64_t good = 0;
    std::string first;
    Sentence why;

    void add(bool ok, auto&& name, auto&& reason) {
        ++all;
        good += ok ? 1 : 0;
        if (ok || !first.empty()) return;
        first = name();
        why = reason();
    }
    bool allGood() const { return all > 0 && good == all; }
    Mismatch mismatch() const {
        if (all == 0) return {.was = {MAQUETA_TEXT("Expectations", "there is none")}};
        return {
            {all == 1 ? MAQUETA_TEXT("Expectations", "{first} is not")
                      : MAQUETA_TEXT("Expectations", "{bad} of {all} are not, first {first}"),
             {{"first", first}, {"bad", std::to_string(all - good)}, {"all", std::to_string(all)}}},
            why};
    }
};

// An empty `wanted` means all namespaces but kube-system.
bool inSight(std::string_view wanted, std::string_view ns) {
    return wanted.empty() ? ns != api::names::systemNamespace : ns == wanted;
}

template <class T>
void eachObject(const store::Root& root, std::string_view ns, auto&& f) {
    api::forEach(root.table, T::kindOf, ns, [&](const api::Versioned& v) { f(v.as<T>()); });
}

const api::Node* storedNode(const store::Root& root, std::string_view name) {
    const auto* kv = root.table.find(api::keyOf(api::Kind::Node, {}, name));
    return kv ? static_cast<const api::Node*>(kv->value.get()) : nullptr;
}

Sentence aboutPod(const PodPicture& p, const Picture& picture) {
    const Sentence why = picture.why(p);
    return {why.text().empty() ? MAQUETA_TEXT("Expectations", "pod {pod} is {phase}")
                               : MAQUETA_TEXT("Expectations", "pod {pod} is {phase}: {why}"),
            {{"pod", p.ns + "/" + p.name}, {"phase", std::string(picture.phaseOf(p))}},
            {{"why", why}}};
}

// Reads a field whose value is one of `known`, and returns its index; 0 after a failure.
std::size_t needChoice(base::Fields& f, const char* name,
                       const std::vector<std::string_view>& known) {
    const std::string given = f.needText(name);
    std::string list;
    for (std::size_t i = 0; i < known.size(); ++i) {
        if (known[i] == given) return i;
        list.append(i == 0 ? "" : ", ").append(known[i]);
    }
    f.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
            {{"name", name}, {"given", given}, {"known", list}}});
    return 0;
}

std::string needWord(base::Fields& f, const char* name) {
    std::string word = f.needText(name);
    if (word.empty())
        f.fail(base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is empty"), name));
    return word;
}

// A Deployment has all replicas that it is to have.
struct DeploymentAvailable final : Condition {
    std::string name; // "*" means all, and at least one.
    std::string ns;

    explicit DeploymentAvailable(base::Fields& f)
        : name(needWord(f, "deployment")), ns(f.text("namespace")) {}

    bool holds(const Observation& seen) const override {
        return seen.world && tally(*seen.world, nullptr).allGood();
    }
    Sentence sentence() const override {
        const base::SentenceFields fields{{"name", name}, {"namespace", ns}};
        if (name == "*")
            return {ns.empty() ? MAQUETA_TEXT("Expectations", "every Deployment is available")
                               : MAQUETA_TEXT("Expectations",
                                              "every Deployment of {namespace} is available"),
                    fields};
        return {ns.empty()
                    ? MAQUETA_TEXT("Expectations", "Deployment {name} is available")
                    : MAQUETA_TEXT("Expectations", "Deployment {namespace}/{name} is available"),
                fields};
    }
    Mismatch explain(const Observation& seen) const override {
        const World& w = *seen.world;
        const Picture picture = w.picture();
        return tally(w, &picture).mismatch();
    }

    // Only an explanation pays for a picture.
    Tally tally(const World& w, const Picture* picture) const {
        Tally out;
        eachObject<api::Deployment>(w.storeRoot(), ns, [&](const api::Deployment& d) {
            if (!inSight(ns, d.meta.ns.view()) || (name != "*" && d.meta.name != name)) return;
            out.add(
                d.status.observedGeneration >= d.meta.generation &&
                    d.status.availableReplicas >= d.replicas,
                [&] { return d.meta.ns.str() + "/" + d.meta.name.str(); },
                [&] { return picture ? whyNot(d, *picture) : Sentence(); });
        });
        return out;
    }
    static Sentence whyNot(const api::Deployment& d, const Picture& picture) {
        if (d.status.observedGeneration < d.meta.generation)
            return {MAQUETA_TEXT("Expectations", "its controller has not seen its newest change")};
        const Sentence count{
            MAQUETA_TEXT("Expectations", "{available} of {replicas} replicas are available"),
            {{"available", std::to_string(d.status.availableReplicas)},
             {"replicas", std::to_string(d.replicas)}}};
        for (const PodPicture& p : picture.pods) {
            if (p.ns != d.meta.ns.view() || p.workload != d.meta.name.view()) continue;
            if (p.look == PodLook::Ready || p.look == PodLook::Terminating) continue;
            return {MAQUETA_TEXT("Expectations", "{count}; {pod}"),
                    {},
                    {{"count", count}, {"pod", aboutPod(p, picture)}}};
        }
        return count;
    }
};

struct NodeIsReady final : Condition {
    std::string name; // "*" means all, and at least one.

    explicit NodeIsReady(base::Fields& f) : name(needWord(f, "node")) {}

    bool holds(const Observation& seen) const override {
        return seen.world && tally(*seen.world, nullptr).allGood();
    }
    Sentence sentence() const override {
        return {name == "*" ? MAQUETA_TEXT("Expectations", "every node is Ready")
                            : MAQUETA_TEXT("Expectations", "node {name} is Ready"),
                {{"name", name}}};
    }
    Mismatch explain(const Observation& seen) const override {
        const World& w = *seen.world;
        const Picture picture = w.picture();
        return tally(w, &picture).mismatch();
    }

    // It counts every machine that is to be a node, and every Node that has no machine, as a
    // summary lists them: a node that has not come yet is not Ready.
    Tally tally(const World& w, const Picture* picture) const {
        const store::Root root = w.storeRoot();
        Tally out;
        const auto add = [&](const std::string& own, const api::Node* node) {
            if (name != "*" && name != own) return;
            const MachinePicture* shown = picture ? picture->machine(own) : nullptr;
            out.add(
                node && node->ready(), [&] { return own; },
                [&] { return shown ? picture->why(*shown) : Sentence(); });
        };
        for (std::uint32_t i = 0; i < w.machineCount(); ++i) {
            const World::Machine& m = w.machine(network::MachineId{i});
            const bool node = m.spec.role == Role::ControlPlane || m.spec.role == Role::Worker;
            if (m.exists && node) add(m.spec.name, storedNode(root, m.spec.name));
        }
        eachObject<api::Node>(root, {}, [&](const api::Node& node) {
            if (!w.findMachine(node.meta.name.view()).valid()) add(node.meta.name.str(), &node);
        });
        return out;
    }
};

struct HasLeader final : Condition {
    static constexpr std::array led{ProcessKind::Etcd, ProcessKind::Scheduler,
                                    ProcessKind::ControllerManager};
    ProcessKind process;

    explicit HasLeader(base::Fields& f)
        : process(led[needChoice(f, "of", {text(led[0]), text(led[1]), text(led[2])})]) {}

    // The Lease's holder must also run and know of it: a machine without power still stands there.
    bool holds(const Observation& seen) const override {
        if (!seen.world) return false;
        const World& w = *seen.world;
        if (process == ProcessKind::Etcd) return w.etcdLeader().valid();
        const std::string holder = holderOfLease(w);
        for (std::uint32_t i = 0; i < w.processCount(); ++i) {
            const World::Process& p = w.process(network::ProcessId{i});
            if (p.kind != process || !p.running || p.paused) continue;
            const bool leads = p.kind == ProcessKind::Scheduler
                                   ? w.schedulerOf(p).leading()
                                   : w.controllerManagerOf(p).leading();
            if (leads && w.machine(p.machine).spec.name == holder) return true;
        }
        return false;
    }
    std::string holderOfLease(const World& w) const {
        const store::Root root = w.storeRoot();
        const std::string_view lease = process == ProcessKind::Scheduler
                                           ? api::names::schedulerLease
                                           : api::names::controllerManagerLease;
        const auto* kv =
            root.table.find(api::keyOf(api::Kind::Lease, api::names::systemNamespace, lease));
        if (!kv) return {};
        const std::string identity = api::objectAs<api::Lease>(*kv->value).holderIdentity.str();
        return identity.substr(0, identity.find('_'));
    }
    bool changesSilently() const override { return true; }
    Sentence sentence() const override {
        return {MAQUETA_TEXT("Expectations", "{process} has a leader"),
                {{"process", std::string(text(process))}}};
    }
    Mismatch explain(const Observation& seen) const override {
        const World& w = *seen.world;
        Mismatch out{.was = {MAQUETA_TEXT("Expectations", "it has none")}};
        if (process == ProcessKind::Etcd) {
            const Quorum q = quorumOf(w.picture());
            out.why = {MAQUETA_TEXT("Expectations",
                                    "{answering} of {voters} members answer, {needed} are needed"),
                       {{"answering", std::to_string(q.answering)},
                        {"voters", std::to_string(q.voters)},
                        {"needed", std::to_string(q.needed())}}};
        } else if (const std::string holder = holderOfLease(w); !holder.empty()) {
            out.why = {MAQUETA_TEXT("Expectations", "the Lease still names {machine}"),
                       {{"machine", holder}}};
        }
        return out;
    }
};

// So many pods are in a phase.
struct PodsInPhase final : Condition {
    std::string phase;
    std::int64_t count = 0;
    std::string ns;

    explicit PodsInPhase(base::Fields& f) {
        const std::vector<std::string_view> phases{"Pending", "Running", "Succeeded", "Failed",
                                                   "Unknown"};
        phase = phases[needChoice(f, "phase", phases)];
        if (!f.has("count"))
            f.fail(base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "count"));
        count = f.number("count", 0, 0, INT32_MAX);
        ns = f.text("namespace");
    }

    bool holds(const Observation& seen) const override {
        return seen.world && countIn(*seen.world) == count;
    }
    Sentence sentence() const override {
        return {ns.empty()
                    ? MAQUETA_TEXT("Expectations", "the number of pods that are {phase} is {count}")
                    : MAQUETA_TEXT("Expectations", "the number of pods of {namespace} that are "
                                                   "{phase} is {count}"),
                {{"phase", phase}, {"count", std::to_string(count)}, {"namespace", ns}}};
    }
    // It names the first pod that should not be in the phase, or the first that is missing there.
    Mismatch explain(const Observation& seen) const override {
        const World& w = *seen.world;
        const std::int64_t found = countIn(w);
        const Sentence was{found == 1 ? MAQUETA_TEXT("Expectations", "1 is")
                                      : MAQUETA_TEXT("Expectations", "{count} are"),
                           {{"count", std::to_string(found)}}};
        const Picture picture = w.picture();
        for (const PodPicture& p : picture.pods)
            if (!p.onlyRunning && inSight(ns, p.ns) &&
                (picture.phaseOf(p) == phase) == (found > count))
                return {was, aboutPod(p, picture)};
        return {was};
    }

    std::int64_t countIn(const World& w) const {
        const store::Root root = w.storeRoot();
        // A pod counts as Picture::phaseOf() has it.
        const auto phaseOf = [&](const api::Pod& pod) -> std::string_view {
            if (pod.status.phase != api::PodPhase::Running) return api::text(pod.status.phase);
            const network::MachineId machine = w.findMachine(pod.nodeName.view());
            const api::Node* node = storedNode(root, pod.nodeName.view());
            const bool up = machine.valid() && w.machine(machine).on && node && node->ready();
            return up ? "Running" : "Unknown";
        };
        std::int64_t found = 0;
        eachObject<api::Pod>(root, ns, [&](const api::Pod& pod) {
            found += inSight(ns, pod.meta.ns.view()) && phaseOf(pod) == phase;
        });
        return found;
    }
};

template <class Question>
std::shared_ptr<const Condition> readQuestion(base::Fields& f) {
    return std::make_shared<const Question>(f);
}

constexpr std::pair<std::string_view, std::shared_ptr<const Condition> (*)(base::Fields&)>
    expectationTable[] = {
        {"available", readQuestion<DeploymentAvailable>},
        {"ready", readQuestion<NodeIsReady>},
        {"leader", readQuestion<HasLeader>},
        {"pods", readQuestion<PodsInPhase>},
};

} // namespace

Expectation readExpectation(base::Fields& f) {
    std::vector<std::string_view> known;
    for (const auto& row : expectationTable) known.push_back(row.first);
    Expectation out{.what = expectationTable[needChoice(f, "expect", known)].second(f)};
    if (f.has("within")) out.within = sim::readDuration(f, "within");
    if (f.has("for")) out.lasting = sim::readDuration(f, "for");
    return out;
}

Judgement judge(const Condition& expected, const Observation& seen) {
    if (expected.holds(seen)) return {true, expected.sentence()};
    const Mismatch found = expected.explain(seen);
    return {false,
            {found.why.text().empty()
                 ? MAQUETA_TEXT("Expectations", "expected: {expected}; but {was}")
                 : MAQUETA_TEXT("Expectations", "expected: {expected}; but {was}: {why}"),
             {},
             {{"expected", expected.sentence()}, {"was", found.was}, {"why", found.why}}}};
}

} // namespace maqueta::expectations
