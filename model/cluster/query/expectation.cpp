#include "cluster/query/expectation.h"

#include "api/client/client.h"
#include "api/kinds/deployment.h"
#include "api/kinds/lease.h"
#include "api/kinds/node.h"
#include "api/kinds/pod.h"
#include "api/names.h"
#include "cluster/etcd/quorum.h"
#include "cluster/world.h"

#include <algorithm>
#include <array>

namespace maqueta::cluster {
namespace {

using base::Sentence;
using About = Expectation::About;

constexpr std::array phasesOfPods{"Pending", "Running", "Succeeded", "Failed", "Unknown"};
constexpr std::array ledProcesses{ProcessKind::Etcd, ProcessKind::Scheduler,
                                  ProcessKind::ControllerManager};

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
};

bool inSight(const Expectation& e, std::string_view ns) {
    return e.ns.empty() ? ns != api::names::systemNamespace : ns == e.ns;
}

template <class T>
void eachObject(const store::Root& root, std::string_view ns, auto&& f) {
    api::forEach(root.table, T::kindOf, ns, [&](const api::Versioned& v) { f(v.as<T>()); });
}

class Judge {
public:
    Judge(const Expectation& expected, const World& world)
        : e_(expected), w_(world), root_(world.storeRoot()) {}

    bool holds() {
        switch (e_.about) {
        case About::Available: return deployments([](auto&) { return Sentence(); }).allGood();
        case About::Ready: return nodes([](auto&) { return Sentence(); }).allGood();
        case About::Leader: return hasLeader();
        case About::Pods: return countPods() == e_.count;
        }
        return false;
    }

    Judgement judge() {
        Judgement out{.ok = holds()};
        if (out.ok) {
            out.message = sentenceOf(e_);
            return out;
        }
        const Picture picture = w_.picture();
        switch (e_.about) {
        case About::Available:
            tell(deployments([&](const api::Deployment& d) { return whyNot(d, picture); }), out);
            break;
        case About::Ready:
            tell(nodes([&](const std::string& name) {
                     const MachinePicture* node = picture.machine(name);
                     return node ? picture.why(*node) : Sentence();
                 }),
                 out);
            break;
        case About::Leader: tellLeader(picture, out); break;
        case About::Pods: tellPods(picture, out); break;
        }
        out.message = {out.why.text().empty()
                           ? MAQUETA_TEXT("Expectations", "expected: {expected}; but {was}")
                           : MAQUETA_TEXT("Expectations", "expected: {expected}; but {was}: {why}"),
                       {},
                       {{"expected", sentenceOf(e_)}, {"was", out.was}, {"why", out.why}}};
        return out;
    }

private:
    static bool available(const api::Deployment& d) {
        return d.status.observedGeneration >= d.meta.generation &&
               d.status.availableReplicas >= d.replicas;
    }

    Tally deployments(auto&& why) {
        Tally tally;
        eachObject<api::Deployment>(root_, e_.ns, [&](const api::Deployment& d) {
            if (!inSight(e_, d.meta.ns.view()) || (e_.name != "*" && d.meta.name != e_.name))
                return;
            tally.add(
                available(d), [&] { return d.meta.ns.str() + "/" + d.meta.name.str(); },
                [&] { return why(d); });
        });
        return tally;
    }

    // Every machine that is to be a node, and every Node that has no machine, as a summary lists
    // them: a node that has not come yet is not Ready.
    Tally nodes(auto&& why) {
        Tally tally;
        const auto add = [&](const std::string& name, const api::Node* node) {
            if (e_.name != "*" && e_.name != name) return;
            tally.add(
                node && node->ready(), [&] { return name; }, [&] { return why(name); });
        };
        for (std::uint32_t i = 0; i < w_.machineCount(); ++i) {
            const World::Machine& m = w_.machine(network::MachineId{i});
            const bool node = m.spec.role == Role::ControlPlane || m.spec.role == Role::Worker;
            if (m.exists && node) add(m.spec.name, nodeOf(m.spec.name));
        }
        eachObject<api::Node>(root_, {}, [&](const api::Node& node) {
            const std::string name = node.meta.name.str();
            if (!w_.findMachine(name).valid()) add(name, &node);
        });
        return tally;
    }

    const api::Node* nodeOf(std::string_view name) const {
        const auto* kv = root_.table.find(api::keyOf(api::Kind::Node, {}, name));
        return kv ? static_cast<const api::Node*>(kv->value.get()) : nullptr;
    }

    // Who holds the Lease must also run and know of it: a machine without power still stands there.
    bool hasLeader() const {
        if (e_.process == ProcessKind::Etcd) return w_.etcdLeader().valid();
        const std::string holder = holderOfLease();
        for (std::uint32_t i = 0; i < w_.processCount(); ++i) {
            const World::Process& p = w_.process(network::ProcessId{i});
            if (p.kind != e_.process || !p.running || p.paused) continue;
            const bool leads = p.kind == ProcessKind::Scheduler
                                   ? w_.schedulerOf(p).leading()
                                   : w_.controllerManagerOf(p).leading();
            if (leads && w_.machine(p.machine).spec.name == holder) return true;
        }
        return false;
    }
    std::string holderOfLease() const {
        const std::string_view lease = e_.process == ProcessKind::Scheduler
                                           ? api::names::schedulerLease
                                           : api::names::controllerManagerLease;
        const auto* kv =
            root_.table.find(api::keyOf(api::Kind::Lease, api::names::systemNamespace, lease));
        if (!kv) return {};
        const std::string identity = api::objectAs<api::Lease>(*kv->value).holderIdentity.str();
        return identity.substr(0, identity.find('_'));
    }

    // What the pod counts as, as Picture::phaseOf() has it.
    std::string_view phaseOf(const api::Pod& pod) const {
        if (pod.status.phase != api::PodPhase::Running) return api::text(pod.status.phase);
        const network::MachineId machine = w_.findMachine(pod.nodeName.view());
        const api::Node* node = nodeOf(pod.nodeName.view());
        const bool up = machine.valid() && w_.machine(machine).on && node && node->ready();
        return up ? "Running" : "Unknown";
    }
    std::int64_t countPods() const {
        std::int64_t count = 0;
        eachObject<api::Pod>(root_, e_.ns, [&](const api::Pod& pod) {
            count += inSight(e_, pod.meta.ns.view()) && phaseOf(pod) == e_.phase;
        });
        return count;
    }

    // --- what is so instead ---

    void tell(const Tally& tally, Judgement& out) const {
        if (tally.all == 0) {
            out.was = {MAQUETA_TEXT("Expectations", "there is none")};
            return;
        }
        out.was = {tally.all == 1
                       ? MAQUETA_TEXT("Expectations", "{first} is not")
                       : MAQUETA_TEXT("Expectations", "{bad} of {all} are not, first {first}"),
                   {{"first", tally.first},
                    {"bad", std::to_string(tally.all - tally.good)},
                    {"all", std::to_string(tally.all)}}};
        out.why = tally.why;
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
    static Sentence aboutPod(const PodPicture& p, const Picture& picture) {
        const Sentence why = picture.why(p);
        return {why.text().empty() ? MAQUETA_TEXT("Expectations", "pod {pod} is {phase}")
                                   : MAQUETA_TEXT("Expectations", "pod {pod} is {phase}: {why}"),
                {{"pod", p.ns + "/" + p.name}, {"phase", std::string(picture.phaseOf(p))}},
                {{"why", why}}};
    }

    void tellLeader(const Picture& picture, Judgement& out) const {
        out.was = {MAQUETA_TEXT("Expectations", "it has none")};
        if (e_.process == ProcessKind::Etcd) {
            const Quorum q = quorumOf(picture);
            out.why = {MAQUETA_TEXT("Expectations",
                                    "{answering} of {voters} members answer, {needed} are needed"),
                       {{"answering", std::to_string(q.answering)},
                        {"voters", std::to_string(q.voters)},
                        {"needed", std::to_string(q.needed())}}};
        } else if (const std::string holder = holderOfLease(); !holder.empty()) {
            out.why = {MAQUETA_TEXT("Expectations", "the Lease still names {machine}"),
                       {{"machine", holder}}};
        }
    }

    // Of too many the first that should not be there, of too few the first that is missing.
    void tellPods(const Picture& picture, Judgement& out) const {
        const std::int64_t count = countPods();
        out.was = {count == 1 ? MAQUETA_TEXT("Expectations", "1 is")
                              : MAQUETA_TEXT("Expectations", "{count} are"),
                   {{"count", std::to_string(count)}}};
        const auto first =
            std::find_if(picture.pods.begin(), picture.pods.end(), [&](const PodPicture& p) {
                return !p.onlyRunning && inSight(e_, p.ns) &&
                       (picture.phaseOf(p) == e_.phase) == (count > e_.count);
            });
        if (first != picture.pods.end()) out.why = aboutPod(*first, picture);
    }

    const Expectation& e_;
    const World& w_;
    const store::Root root_;
};

template <class List>
std::string namesIn(const List& names) {
    std::string out;
    for (const auto& name : names) out += (out.empty() ? "" : ", ") + std::string(name);
    return out;
}

void failChoice(base::Fields& f, const char* field, const std::string& given,
                const std::string& known) {
    f.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
            {{"name", field}, {"given", given}, {"known", known}}});
}

std::string needWord(base::Fields& f, const char* name) {
    std::string word = f.needText(name);
    if (word.empty())
        f.fail(base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is empty"), name));
    return word;
}

} // namespace

Expectation readExpectation(base::Fields& f) {
    Expectation e;
    const std::string about = f.needText("expect");
    if (about == "available") {
        e.about = About::Available;
        e.name = needWord(f, "deployment");
        e.ns = f.text("namespace");
    } else if (about == "ready") {
        e.about = About::Ready;
        e.name = needWord(f, "node");
    } else if (about == "leader") {
        e.about = About::Leader;
        const std::string of = f.needText("of");
        std::vector<std::string_view> known;
        for (const ProcessKind kind : ledProcesses) {
            known.push_back(text(kind));
            if (text(kind) == of) e.process = kind;
        }
        if (text(e.process) != of) failChoice(f, "of", of, namesIn(known));
    } else if (about == "pods") {
        e.about = About::Pods;
        e.phase = f.needText("phase");
        if (std::find(phasesOfPods.begin(), phasesOfPods.end(), e.phase) == phasesOfPods.end())
            failChoice(f, "phase", e.phase, namesIn(phasesOfPods));
        if (!f.has("count"))
            f.fail(base::Fields::about(MAQUETA_TEXT("Refusals", "{name} is missing"), "count"));
        e.count = f.number("count", 0, 0, INT32_MAX);
        e.ns = f.text("namespace");
    } else {
        failChoice(f, "expect", about, "available, ready, leader, pods");
    }
    return e;
}

Sentence sentenceOf(const Expectation& e) {
    const base::SentenceFields fields{{"name", e.name},
                                      {"process", std::string(text(e.process))},
                                      {"phase", e.phase},
                                      {"count", std::to_string(e.count)},
                                      {"namespace", e.ns}};
    const bool all = e.name == "*";
    const bool anywhere = e.ns.empty();
    switch (e.about) {
    case About::Available:
        if (all && anywhere)
            return {MAQUETA_TEXT("Expectations", "every Deployment is available"), fields};
        if (all)
            return {MAQUETA_TEXT("Expectations", "every Deployment of {namespace} is available"),
                    fields};
        if (anywhere)
            return {MAQUETA_TEXT("Expectations", "Deployment {name} is available"), fields};
        return {MAQUETA_TEXT("Expectations", "Deployment {namespace}/{name} is available"), fields};
    case About::Ready:
        return {all ? MAQUETA_TEXT("Expectations", "every node is Ready")
                    : MAQUETA_TEXT("Expectations", "node {name} is Ready"),
                fields};
    case About::Leader: return {MAQUETA_TEXT("Expectations", "{process} has a leader"), fields};
    case About::Pods:
        return {anywhere
                    ? MAQUETA_TEXT("Expectations", "the number of pods that are {phase} is {count}")
                    : MAQUETA_TEXT("Expectations", "the number of pods of {namespace} that are "
                                                   "{phase} is {count}"),
                fields};
    }
    return {};
}

bool holds(const Expectation& expected, const World& world) {
    return Judge(expected, world).holds();
}

Judgement judge(const Expectation& expected, const World& world) {
    return Judge(expected, world).judge();
}

} // namespace maqueta::cluster
