#include "app/picture/design.h"

#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "app/cli/headless.h"
#include "app/platform/files.h"
#include "base/strings.h"
#include "cluster/defaults.h"
#include "document/side_file_text.h"
#include "picture/picture.h"
#include "picture/words/pod_refusal.h"

#include <algorithm>
#include <set>

namespace maqueta::app {
namespace {

using application::ObjectId;

constexpr sim::Duration designStep = sim::minutes(1);
constexpr int mostDesignSteps = 4;
constexpr int mostGrowths = 3;

std::string designText(const base::Json& object, const std::string& pointer) {
    const base::Json::json_pointer at(pointer);
    return object.contains(at) && object[at].is_string() ? object[at].get<std::string>() : "";
}

std::string accountOf(const base::Json& workload) {
    for (const char* field : {"spec.serviceAccountName", "spec.serviceAccount"})
        if (std::string name = api::templateOf(workload).text(field); !name.empty()) return name;
    return "default";
}

// Quotas, limits and classes come before the objects they govern; workloads come last.
auto designOrderOf(const manifest::ManifestObject& object) {
    const std::string kind = designText(object.json, "/kind");
    const bool makesPods = api::info(kind).hasPods();
    const bool judges = kind == "ResourceQuota" || kind == "LimitRange" || kind.ends_with("Class");
    return std::tuple(!judges, makesPods, kind, designText(object.json, "/metadata/namespace"),
                      designText(object.json, "/metadata/name"),
                      designText(object.json, "/apiVersion"));
}

bool hasSettled(const cluster::Picture& picture) {
    const auto runs = [](const cluster::PodPicture& pod) {
        return pod.look == cluster::PodLook::Ready || pod.look == cluster::PodLook::Succeeded;
    };
    return std::ranges::all_of(picture.pods, runs) &&
           std::ranges::all_of(picture.workloads, [](const cluster::WorkloadPicture& w) {
               return cluster::runsOnSchedule(w.kind) || w.suspended ||
                      (w.lasts() ? w.available == w.wanted : w.ended);
           });
}

// Whether another worker would help. A new worker
// does not help a DaemonSet's pod, which belongs to one node.
bool waitsForRoom(const cluster::PodPicture& pod) {
    if (pod.machine >= 0 || api::info(pod.workloadKind).workload.pods == api::Pods::OnePerNode)
        return false;
    return pod.trouble && needsAnotherNode(*pod.trouble);
}

// Each waiting pod gets a worker of its own, up to a few. Beyond that the workers are larger.
std::vector<cluster::MachineSpec> workersFor(const cluster::Picture& picture) {
    constexpr std::int64_t few = 8, podsAWorker = 100;
    std::int64_t waiting = 0, cpu = 0, memory = 0;
    for (const cluster::PodPicture& pod : picture.pods) {
        if (!waitsForRoom(pod)) continue;
        ++waiting;
        cpu = std::max(cpu, pod.cpuMilli);
        memory = std::max(memory, pod.memory);
    }
    // No machine is as large as that, so such a pod is a mistake and shall be seen as one.
    constexpr std::int64_t mostCpu = 256'000, mostMemory = 4096LL << 30;
    if (waiting == 0 || cpu > mostCpu || memory > mostMemory) return {};
    const std::int64_t workers = std::max(std::min(waiting, few), waiting / podsAWorker + 1);
    const std::int64_t each = (waiting + workers - 1) / workers;
    cluster::MachineSpec spec;
    spec.cpuMilli = std::min(mostCpu, spec.cpuMilli + each * cpu);
    spec.memoryBytes = std::min(mostMemory, spec.memoryBytes + each * memory);

    std::vector<cluster::MachineSpec> specs;
    for (std::int64_t i = 0; i < workers; ++i) {
        spec.zone = std::string(1, "cab"[i % 3]); // The default cluster lacks a third zone.
        specs.push_back(spec);
    }
    return specs;
}

// Returns the only namespace that has workloads beside the default one.
std::optional<std::string> namespaceMeant(const std::vector<manifest::ManifestObject>& objects) {
    std::set<std::string> names;
    for (const manifest::ManifestObject& object : objects)
        if (const ObjectId id = api::idOf(object.json); api::info(id.kind).hasPods())
            names.insert(id.ns);
    if (names.erase("default") == 0 || names.size() != 1) return {};
    return *names.begin();
}

// The namespaces, accounts and classes that the objects need, and that neither they nor the cluster
// have.
std::set<ObjectId> lackingOf(const std::vector<manifest::ManifestObject>& objects,
                             const store::Root& cluster) {
    std::set<ObjectId> present, needed;
    for (const manifest::ManifestObject& object : objects) {
        const ObjectId& id = *present.insert(api::idOf(object.json)).first;
        if (!id.ns.empty()) needed.insert({.kind = "Namespace", .name = id.ns});
        if (!api::info(id.kind).hasPods()) continue;

        needed.insert({"ServiceAccount", id.ns, accountOf(object.json)});
        const std::string priority = api::templateOf(object.json).text("spec.priorityClassName");
        if (!priority.empty() && !priority.starts_with("system-"))
            needed.insert({.kind = "PriorityClass", .name = priority});
    }

    // A cluster that has not started yet will make these by itself.
    for (const char* name : {"kube-system", "kube-public", "kube-node-lease"})
        present.insert({.kind = "Namespace", .name = name});
    std::erase_if(needed, [&](const ObjectId& id) {
        return id.name == "default" || present.contains(id) ||
               api::ClusterView(cluster.table).get(api::info(id.kind).kind, id.ns, id.name);
    });
    return needed;
}

manifest::ManifestObject standInFor(const ObjectId& id) {
    manifest::ManifestObject object;
    object.json = {{"apiVersion", api::info(id.kind).apiVersion()},
                   {"kind", id.kind},
                   {"metadata", {{"name", id.name}}}};
    if (id.kind == "PriorityClass") object.json["value"] = 0;
    if (!id.ns.empty()) object.json["metadata"]["namespace"] = id.ns;
    return object;
}

// Each kind gets one warning in place of the refusals of its objects.
void warnOfUndefined(manifest::Review& review) {
    std::set<std::pair<std::string, std::string>> kinds;
    const std::vector<base::Error> refused = std::exchange(review.refused, {});
    for (std::size_t i = 0; i < refused.size(); ++i)
        if (const manifest::RefusedObject& object = review.refusedObjects.at(i);
            object.lacksDefinition)
            kinds.emplace(designText(object.json, "/kind"), designText(object.json, "/apiVersion"));
        else
            review.refused.push_back(refused[i]);

    for (const auto& [kind, version] : kinds)
        review.warnings.push_back(base::refusal(
            {MAQUETA_TEXT("Refusals", "the manifests lack the definition of {kind} of {version}, "
                                      "so its objects are drawn, but not simulated"),
             {{"kind", kind}, {"version", version}}}));
}

// Returns false if the object has no such field. `path` is as in "spec.containers[0].requests". An
// item of a list that has no other field becomes null.
bool eraseField(base::Json& object, std::string_view path) {
    base::Json::json_pointer pointer;
    for (const std::string_view step : base::wordsOf(path, ".[]")) pointer /= std::string(step);
    if (pointer.empty() || !object.contains(pointer)) return false;

    // An unknown field may itself be called "containers[0]".
    base::Json& holder = object[pointer.parent_pointer()];
    if (!holder.is_object() || holder.erase(pointer.back()) == 0) return false;

    // An empty rule of a NetworkPolicy has a meaning.
    if (holder.empty() && path.contains("ontainers[") &&
        path.substr(0, path.rfind('.')).ends_with(']'))
        holder = nullptr;
    return true;
}

void eraseNullItems(base::Json& value) {
    if (value.is_array()) std::erase(value.get_ref<base::Json::array_t&>(), nullptr);
    if (value.is_structured())
        for (base::Json& part : value) eraseNullItems(part);
}

// Helm and older kubectls pass over such fields, so many manifests have one. Returns the refusals
// that are thereby mended.
base::Warnings dropUnknownFields(std::vector<manifest::ManifestObject>& objects,
                                 const manifest::Review& review) {
    constexpr std::string_view mark = "unknown field \"";
    base::Warnings mended;
    for (std::size_t i = 0; i < review.refused.size(); ++i) {
        const std::string_view message = review.refused[i].message;
        if (!message.contains(mark)) continue;

        const ObjectId id = api::idOf(review.refusedObjects.at(i).json);
        const auto object = std::ranges::find_if(
            objects, [&](const auto& each) { return api::idOf(each.json) == id; });
        bool hasChanged = false;
        for (std::size_t at = message.find(mark); at != message.npos && object != objects.end();
             at = message.find(mark, at + 1))
            hasChanged |=
                eraseField(object->json, base::cut(message.substr(at + mark.size()), '"').first);
        if (!hasChanged) continue;

        eraseNullItems(object->json);
        object->text.clear();
        mended.push_back(review.refused[i]);
    }
    return mended;
}

manifest::Review reviewAdapted(std::vector<manifest::ManifestObject> objects,
                               const store::Root& cluster, api::Version version, bool sorts) {
    for (const ObjectId& id : lackingOf(objects, cluster))
        objects.insert(objects.begin(), standInFor(id));
    if (sorts) std::ranges::stable_sort(objects, {}, designOrderOf);

    const bool runs = api::ClusterView(cluster.table).get(api::Kind::Namespace, "", "default");
    const auto reviewAll = [&] {
        return manifest::review(objects, runs ? &cluster : nullptr, manifest::Definitions::AllKnown,
                                version);
    };
    manifest::Review review = reviewAll();
    if (const base::Warnings dropped = dropUnknownFields(objects, review); !dropped.empty()) {
        review = reviewAll();
        review.warnings.insert(review.warnings.end(), dropped.begin(), dropped.end());
    }
    review.drawsRefused = review.isDesign = true;

    warnOfUndefined(review);
    if (const auto meant = namespaceMeant(objects))
        review.warnings.push_back(base::refusal(
            {MAQUETA_TEXT("Refusals", "some objects are in the default namespace: if they belong "
                                      "to {name}, give them that one (--target-namespace {name})"),
             {{"name", *meant}}}));
    return review;
}

} // namespace

manifest::Review reviewOfDesign(std::vector<manifest::ManifestObject> objects,
                                const store::Root& cluster, api::Version version) {
    return reviewAdapted(std::move(objects), cluster, version, true);
}

manifest::Review reviewInOwnOrder(std::vector<manifest::ManifestObject> objects,
                                  const store::Root& cluster, api::Version version) {
    return reviewAdapted(std::move(objects), cluster, version, false);
}

std::vector<cluster::MachineSpec> runUntilSettled(history::History& history,
                                                  const std::atomic<bool>* stop) {
    std::vector<cluster::MachineSpec> added;
    for (int step = 0, growths = 0; step < mostDesignSteps && !(stop && *stop); ++step) {
        const cluster::Picture picture = cluster::pictureOf(history.world());
        if (hasSettled(picture)) break;

        const auto workers = growths < mostGrowths ? workersFor(picture) : decltype(added)();
        for (const cluster::MachineSpec& worker : workers)
            if (history.act(cluster::AddMachine{worker})) added.push_back(worker);
        growths += !workers.empty();
        history.advance(history.now() + designStep);
    }
    return added;
}

std::vector<cluster::MachineSpec> workersLackingFor(const manifest::Review& design,
                                                    const std::atomic<bool>* stop) {
    HeadlessPlan plan;
    plan.document = document::newCluster(cluster::defaultTopology());
    plan.document.settings.version = design.version;
    plan.configuration = plan.document.settings.configuration().value();
    plan.review = design;
    plan.objects = design.objects();

    history::History history = beginHistory(plan).value();
    if (!runPlan(history, plan, designStep)) return {};
    return runUntilSettled(history, stop);
}

QStringList waitingInModelOnly(const cluster::World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    std::map<std::string, std::string> reasons;
    // The server of a webhook may be installed by other manifests.
    const api::ClusterView view = world.storeRoot();
    if (!hasSettled(picture))
        for (const api::Kind kind : api::workloadKinds())
            for (const api::Object* owner : view.all(kind))
                if (const api::Event* failed = view.failedCreateOf(*owner);
                    failed && base::contains(failed->message, "failed calling webhook"))
                    reasons.emplace(owner->meta.name.str(), failed->message.str());
    for (const cluster::PodPicture& pod : picture.pods) {
        if (pod.isFine()) continue;
        const std::string why = picture.why(pod).text();
        // An image that is never pulled is built on the user's machine.
        const bool hasWrongImage =
            base::contains(pod.reason, "Image") && pod.reason != "ErrImageNeverPull";
        if (waitsForRoom(pod) || hasWrongImage) return {};
        reasons.emplace(pod.workload, why.empty() ? pod.reason : why);
    }
    QStringList lines;
    for (const auto& [name, why] : reasons)
        lines << QString::fromStdString(name) + ": " + QString::fromStdString(why);
    return lines;
}

base::Result<application::SideFile> loadSideFile(const std::string& path) {
    const auto text = platform::readPlainFile(path, document::largestSideFile);
    if (!text) return text.error();
    return document::readSideFile(*text, path);
}

QString moreWorkersText(std::size_t added) {
    const QString workers =
        added == 1 ? QStringLiteral("1 more worker") : QStringLiteral("%1 more workers").arg(added);
    return QStringLiteral("The simulated cluster was given %1, because some pods did not fit.")
        .arg(workers);
}

} // namespace maqueta::app
