#include "app/cli/summary.h"

#include "api/treatment.h"
#include "api/view/cluster_view.h"
#include "app/cli/assumed.h"
#include "app/console/output.h"
#include "base/utf8.h"
#include "manifest/cluster_objects.h"
#include "picture/picture.h"
#include "picture/words/pod_trouble.h"
#include "whatif/findings.h"

#include <algorithm>
#include <cstdio>
#include <map>
#include <sstream>

namespace maqueta::app {
namespace {

using base::Json;

Json jsonOf(const cluster::WorkloadPicture& w) {
    Json out = {{"kind", w.kindName()}, {"namespace", w.ns}, {"name", w.name}};
    if (cluster::runsOnSchedule(w.kind)) {
        out["schedule"] = w.schedule;
        out["suspended"] = w.suspended;
        out["running"] = w.running;
        return out;
    }
    out["replicas"] = w.wanted;
    out["ready"] = w.ready;
    if (w.isDeployment()) out["available"] = w.available;
    if (cluster::runsOnce(w.kind)) {
        out["succeeded"] = w.succeeded;
        out["failed"] = w.failed;
    }
    return out;
}

Json jsonOf(const cluster::VisitorsPicture& v) {
    const auto milliseconds = [](const std::optional<sim::Duration>& time) {
        return time ? Json(static_cast<double>(time->ns) / 1e6) : Json();
    };
    return {{"name", v.name},
            {"sent", v.sent},
            {"answered", v.answered},
            {"timed_out", v.timedOut},
            {"refused", v.refused},
            {"p50_ms", milliseconds(v.median)},
            {"p99_ms", milliseconds(v.p99)}};
}

// How many pods are in which phase, which of them wait, and what became of workloads.
struct Counts {
    std::map<std::string, int> phases;
    Json pending = Json::array();
    Json workloads = Json::array();

    void add(const cluster::PodPicture& p, const cluster::Picture& picture) {
        ++phases[std::string(picture.phaseOf(p))];
        if (p.phase == "Pending")
            pending.push_back({{"pod", p.ns + "/" + p.name}, {"reason", picture.why(p).text()}});
    }
    void add(const cluster::WorkloadPicture& w) { workloads.push_back(jsonOf(w)); }
    void putInto(Json& out) const {
        out["pods"] = phases;
        out["pending"] = pending;
        out["workloads"] = workloads;
    }
};

Json placementOf(const cluster::Picture& picture) {
    std::map<std::string, std::vector<std::string>> placement;
    for (const cluster::MachinePicture& m : picture.machines)
        if (m.spec.isNode()) placement[m.spec.name];
    for (const cluster::PodPicture& p : picture.pods) {
        const bool finished = p.phase == "Succeeded" || p.phase == "Failed";
        if (p.machine < 0 || p.onlyRunning || finished) continue;
        const auto& node = picture.machines[static_cast<std::size_t>(p.machine)];
        placement[node.spec.name].push_back(p.ns + "/" + p.name);
    }
    for (auto& [node, pods] : placement) std::sort(pods.begin(), pods.end());
    return placement;
}

Json waitingResizesOf(const api::ClusterView& view) {
    Json waiting = Json::array();
    for (const api::Pod* pod : view.all<api::Pod>())
        if (const cluster::Trouble trouble = cluster::troubleOfResize(*pod); !trouble.empty())
            waiting.push_back(
                {{"pod", pod->meta.ns + "/" + pod->meta.name}, {"reason", trouble.plain.text()}});
    return waiting;
}

Json diagnosesOf(const cluster::Picture& picture) {
    const auto nameOf = [](const api::ObjectId& id) {
        return Json{{"kind", id.kind}, {"namespace", id.ns}, {"name", id.name}};
    };

    Json all = Json::array();
    for (const cluster::Diagnosis& each : picture.diagnoses) {
        Json& out = all.emplace_back(nameOf(each.object));
        out["reason"] = each.cause.word;
        out["cause"] = each.cause.plain.text();
        out["evidence"] = each.evidence.text();
        out["advice"] = each.advice.text();
        if (each.field.pointer.empty()) continue;

        out["field"] = nameOf(each.field.object);
        out["field"]["path"] = each.field.path();
    }
    return all;
}

// What the model leaves out of what people asked for.
Json remarksOf(const store::Root& root) {
    Json remarks = Json::array();
    const api::StoredObjects others(root.table);
    for (const Json& object : manifest::objectsToApply(root))
        for (const api::Remark& remark : api::remarksOn(object, &others))
            remarks.push_back({{"kind", object["kind"]},
                               {"namespace", object["metadata"].value("namespace", "")},
                               {"name", object["metadata"]["name"]},
                               {"field", remark.field},
                               {"message", remark.says.text()}});
    return remarks;
}

Json etcdOf(const cluster::Picture& picture) {
    std::string leader;
    if (picture.etcdLeader >= 0) {
        const auto& p = picture.processes[static_cast<std::size_t>(picture.etcdLeader)];
        leader = picture.machines[p.machine].spec.name;
    }
    Json believers = Json::array(); // of older terms
    for (const cluster::ProcessPicture& p : picture.processes)
        if (p.kind == cluster::ProcessKind::Etcd && p.mistaken())
            believers.push_back(picture.machines[p.machine].spec.name);
    return {{"leader", leader},
            {"believe_to_lead", believers},
            {"term", picture.etcdTerm},
            {"members", picture.etcdMembers},
            {"quorum", picture.etcdQuorum},
            {"revision", picture.etcdRevision}};
}

// The machine whose process of that kind does the work. A Lease still names its holder for a while
// after that has ended.
std::string workingOn(const cluster::Picture& picture, cluster::ProcessKind kind) {
    for (const cluster::ProcessPicture& p : picture.processes)
        if (p.kind == kind && p.leads) return picture.machines[p.machine].spec.name;
    return {};
}

// Counts begin again at a saved state. `since` is its time, or zero.
Json visitorsOf(const cluster::Picture& picture, sim::Time since) {
    Json all = Json::array();
    for (const cluster::VisitorsPicture& group : picture.visitors) {
        all.push_back(jsonOf(group));
        if (since > sim::Time{}) all.back()["counted_since"] = sim::clockText(since, 0);
    }
    return all;
}

void printVisitors(const Json& group) {
    print(stdout, "\nVisitors %s: %lld sent, %lld answered, %lld not in time, %lld refused\n",
          group["name"].get<std::string>().c_str(), group["sent"].get<long long>(),
          group["answered"].get<long long>(), group["timed_out"].get<long long>(),
          group["refused"].get<long long>());
    if (group.contains("counted_since"))
        print(stdout, "  Counted since the saved state at %s.\n",
              group["counted_since"].get<std::string>().c_str());
}

} // namespace

Json summaryOf(const history::History& history, const RunFacts& run) {
    const cluster::World& world = history.world();
    const cluster::Picture picture = cluster::pictureOf(world, {.system = true, .ns = {}});
    Json nodes = Json::array();
    for (const cluster::MachinePicture& m : picture.machines) {
        if (!m.spec.isNode()) continue;
        nodes.push_back({{"name", m.spec.name},
                         {"role", text(m.spec.role)},
                         {"ready", m.ready},
                         {"status", m.status()}});
        if (!m.ready) nodes.back()["reason"] = picture.why(m).text();
    }
    const store::Root root = world.storeRoot();
    Counts people, system;
    for (const cluster::PodPicture& p : picture.pods)
        if (!p.onlyRunning) (p.system ? system : people).add(p, picture);
    for (const cluster::WorkloadPicture& w : picture.workloads) (w.system ? system : people).add(w);
    const Json visitors = visitorsOf(picture, history.unknownPast().until);
    Json kept = Json::object();
    for (const auto& [kind, count] : picture.keptKinds) kept[kind] = count;
    Json refused = Json::array();
    for (const cluster::Beat& b : history.beats())
        if (b.kind == cluster::BeatKind::RequestAnswered && !b.get(cluster::field::ok))
            refused.push_back({{"request", b.object}, {"message", b.get(cluster::field::message)}});
    Json undrained = Json::array();
    for (const cluster::DrainPicture& d : picture.drains)
        undrained.push_back({{"node", d.node}, {"message", cluster::sentenceOf(d).text()}});
    Json expectations = Json::array();
    for (const Checked& c : run.checks)
        expectations.push_back({{"line", c.line}, {"ok", c.ok}, {"message", c.message}});
    Json out = {{"seed", run.seed},
                {"kubernetes_version", picture.version.text()},
                {"simulated_seconds", run.length.seconds()},
                {"wall_seconds", run.wallSeconds},
                {"events", world.events()},
                {"fingerprint", world.fingerprint().text()},
                {"nodes", nodes},
                {"etcd", etcdOf(picture)},
                {"leases",
                 {{"kube-scheduler", picture.schedulerHolder},
                  {"kube-controller-manager", picture.controllerManagerHolder}}},
                {"working",
                 {{"kube-scheduler", workingOn(picture, cluster::ProcessKind::Scheduler)},
                  {"kube-controller-manager",
                   workingOn(picture, cluster::ProcessKind::ControllerManager)}}},
                {"lease_problem", whatif::webhookAgainstLeaders(world).text()},
                {"placement", placementOf(picture)},
                {"kept_kinds", kept},
                {"remarks", remarksOf(root)},
                {"diagnoses", diagnosesOf(picture)},
                {"resizing", waitingResizesOf(root)},
                {"assumed", assumedOf(world, picture)},
                {"refused", refused},
                {"undrained", undrained},
                {"visitors", visitors},
                {"expectations", expectations}};
    for (const RanCommand& c : run.commands)
        out["commands"].push_back({{"line", c.line},
                                   {"pod", c.act.ns + "/" + c.act.pod},
                                   {"output", base::validUtf8(c.output)},
                                   {"exit_code", c.status ? Json(*c.status) : Json()}});
    people.putInto(out);
    system.putInto(out["system"]);
    return out;
}

namespace {

std::string orNobody(const Json& name) {
    const auto s = name.get<std::string>();
    return s.empty() ? "nobody" : s;
}

// " (why)"
std::string inBrackets(const std::string& why) {
    return why.empty() ? "" : " (" + why + ")";
}

// "2 of 3 ready"
std::string stateOf(const Json& workload) {
    const auto number = [&](const char* field) { return std::to_string(workload.value(field, 0)); };
    const std::string kind = workload["kind"];
    if (cluster::runsOnSchedule(kind))
        return number("running") + " running, " +
               (workload["suspended"].get<bool>()
                    ? "suspended"
                    : "at " + workload["schedule"].get<std::string>());
    if (kind != "Job") return number("ready") + " of " + number("replicas") + " ready";
    std::string out = number("succeeded") + " of " + number("replicas") + " succeeded";
    if (workload["failed"] != 0) out += ", " + number("failed") + " failed";
    return out;
}

std::string pathOf(const Json& object) {
    const std::string name = object["name"];
    return object.contains("namespace") ? object["namespace"].get<std::string>() + "/" + name
                                        : name;
}

// A column is as wide as its longest name.
int widthOfNames(const Json& objects, std::size_t least) {
    for (const Json& object : objects) least = std::max(least, pathOf(object).size());
    return static_cast<int>(least);
}

// A line break in a name must not begin a line of the summary.
void keepWithinLines(Json& json) {
    if (json.is_string()) json = oneLine(json.get_ref<const std::string&>());
    if (json.is_structured())
        for (Json& part : json) keepWithinLines(part);
}

void printDiagnosis(const Json& diagnosis) {
    const auto text = [&](const char* key) { return diagnosis[key].get<std::string>(); };
    print(stdout, "\n%s %s fails: %s (%s)\n", text("kind").c_str(), pathOf(diagnosis).c_str(),
          text("cause").c_str(), text("reason").c_str());
    for (const char* key : {"evidence", "advice"})
        if (!text(key).empty()) print(stdout, "  %s\n", text(key).c_str());
    if (!diagnosis.contains("field")) return;

    const Json& field = diagnosis["field"];
    print(stdout, "  See %s of the %s %s.\n", field["path"].get<std::string>().c_str(),
          field["kind"].get<std::string>().c_str(), field["name"].get<std::string>().c_str());
}

void printWorkloads(const Json& workloads) {
    Json deployments = Json::array();
    Json others = Json::array();
    for (const Json& w : workloads) (w.contains("available") ? deployments : others).push_back(w);

    if (!deployments.empty()) print(stdout, "\nDeployments (ready, available of desired)\n");
    int width = widthOfNames(deployments, 40);
    for (const Json& d : deployments)
        print(stdout, "  %-*s %d, %d of %d\n", width, pathOf(d).c_str(), d["ready"].get<int>(),
              d["available"].get<int>(), d["replicas"].get<int>());

    if (!others.empty()) print(stdout, "\nOther workloads\n");
    width = widthOfNames(others, 27);
    for (const Json& w : others)
        print(stdout, "  %-12s %-*s %s\n", w["kind"].get<std::string>().c_str(), width,
              pathOf(w).c_str(), stateOf(w).c_str());
}

} // namespace

void printSummary(const Json& summary) {
    Json shown = summary;
    keepWithinLines(shown);
    const Json& s = shown;
    const bool exact = s["fingerprint"].is_string();
    const std::string run =
        exact ? "fingerprint " + s["fingerprint"].get<std::string>() : "from the saved state";
    print(stdout, "Simulated %.1f s in %.2f s: %llu events, %s\n",
          s["simulated_seconds"].get<double>(), s["wall_seconds"].get<double>(),
          static_cast<unsigned long long>(s["events"].get<std::uint64_t>()), run.c_str());
    print(stdout, "Kubernetes %s\n", s["kubernetes_version"].get<std::string>().c_str());
    print(stdout, "\nNodes\n");
    int width = widthOfNames(s["nodes"], 24);
    for (const Json& n : s["nodes"])
        print(stdout, "  %-*s %-14s %s%s\n", width, pathOf(n).c_str(),
              n["role"].get<std::string>().c_str(), n["status"].get<std::string>().c_str(),
              inBrackets(n.value("reason", "")).c_str());
    const Json& etcd = s["etcd"];
    print(stdout, "\netcd leader %s, term %llu, %zu members (%zu must agree), revision %lld\n",
          orNobody(etcd["leader"]).c_str(),
          static_cast<unsigned long long>(etcd["term"].get<std::uint64_t>()),
          etcd["members"].get<std::size_t>(), etcd["quorum"].get<std::size_t>(),
          static_cast<long long>(etcd["revision"].get<std::int64_t>()));
    print(stdout, "kube-scheduler: %s; kube-controller-manager: %s\n",
          orNobody(s["working"]["kube-scheduler"]).c_str(),
          orNobody(s["working"]["kube-controller-manager"]).c_str());
    if (const auto problem = s["lease_problem"].get<std::string>(); !problem.empty())
        print(stdout, "%s\n", problem.c_str());
    else if (!exact && std::count(s["working"].begin(), s["working"].end(), "") > 0)
        print(stdout, "(The control plane has started again, and needs some seconds to choose its "
                      "leaders.)\n");
    printWorkloads(s["workloads"]);
    for (const Json& group : s["visitors"]) printVisitors(group);
    std::string pods;
    for (const auto& [phase, count] : s["pods"].items())
        pods += (pods.empty() ? "" : ", ") + std::to_string(count.get<int>()) + " " + phase;
    print(stdout, "\nPods: %s\n", pods.empty() ? "none" : pods.c_str());
    for (const Json& p : s["pending"])
        print(stdout, "  %s is Pending: %s\n", p["pod"].get<std::string>().c_str(),
              p["reason"].get<std::string>().c_str());
    for (const Json& p : s["resizing"])
        print(stdout, "  %s keeps its old size: %s\n", p["pod"].get<std::string>().c_str(),
              p["reason"].get<std::string>().c_str());
    for (const Json& r : s["refused"])
        print(stdout, "  refused: %s: %s\n", r["request"].get<std::string>().c_str(),
              r["message"].get<std::string>().c_str());
    for (const Json& d : s["undrained"])
        print(stdout, "  %s\n", d["message"].get<std::string>().c_str());
    for (const auto& [kind, count] : s["kept_kinds"].items())
        print(stdout, "  %d of kind %s: %s\n", count.get<int>(), kind.c_str(),
              api::remarkOnKind(api::findKindByWord(kind)).text().c_str());
    for (const Json& diagnosis : s["diagnoses"]) printDiagnosis(diagnosis);
    printAssumed(s["assumed"]);
    for (const Json& c : summary.value("commands", Json::array())) {
        const std::string end =
            c["exit_code"].is_null() ? "has not ended" : "ends with " + c["exit_code"].dump();
        print(stdout, "\nThe command of line %d in %s %s\n", c["line"].get<int>(),
              oneLine(c["pod"].get<std::string>()).c_str(), end.c_str());
        std::istringstream output(c["output"].get<std::string>());
        for (std::string line; std::getline(output, line);)
            print(stdout, "  %s\n", oneLine(line).c_str());
    }
}

} // namespace maqueta::app
