#include "app/picture/assumptions.h"

#include "api/codec/parts.h"
#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "api/view/references.h"
#include "app/console/output.h"
#include "app/picture/design.h"
#include "base/strings.h"
#include "picture/picture.h"

namespace maqueta::app {
namespace {

using Needs = std::map<api::ObjectId, std::set<std::string>>; // With the keys that are read.

Needs needsOf(const std::vector<manifest::ManifestObject>& objects) {
    Needs needs;
    for (const manifest::ManifestObject& object : objects) {
        for (const api::Reference& reference : api::referencesOf(object.json)) {
            const bool isClaim = reference.target.kind == "PersistentVolumeClaim" &&
                                 reference.use == api::Reference::Use::Files;
            if (!reference.blocksStart() && !isClaim) continue;

            std::set<std::string>& keys = needs[reference.target];
            for (const api::Located& key : reference.keys) keys.insert(key.text());
        }

        for (const char* path :
             {"spec.storageClassName", "spec.volumeClaimTemplates.spec.storageClassName"})
            for (const api::Located& name : api::Located{object.json}.all(path))
                if (!name.text().empty()) needs[{.kind = "StorageClass", .name = name.text()}];
    }

    // A volume that is written by hand needs no class.
    for (const manifest::ManifestObject& object : objects) {
        needs.erase(api::idOf(object.json));
        if (api::idOf(object.json).kind == "PersistentVolume")
            needs.erase({.kind = "StorageClass",
                         .name = api::Located{object.json}.text("spec.storageClassName")});
    }
    needs.erase({.kind = "StorageClass", .name = "standard"}); // The cluster has it.
    std::erase_if(needs, [](const auto& need) { return need.first.name == "kube-root-ca.crt"; });
    return needs;
}

// The model knows what these two make: a disk for one node, and a share for many.
constexpr const char* ofDisks = "ebs.csi.aws.com";
constexpr const char* ofShares = "efs.csi.aws.com";

constexpr const char* defaultClassNote = "storageclass.kubernetes.io/is-default-class";

// Returns the claims that several nodes will mount. Pods on one machine can share a disk, but these
// will be spread.
std::set<api::ObjectId> sharedClaimsOf(const std::vector<manifest::ManifestObject>& objects) {
    std::set<api::ObjectId> mounted, shared;
    for (const manifest::ManifestObject& object : objects) {
        const api::Located manifest{object.json};
        for (const api::Located& mode : manifest.all("spec.accessModes"))
            if (mode.text() == "ReadWriteMany") shared.insert(api::idOf(object.json));

        const base::Json& replicas = manifest.at("spec.replicas").value;
        for (const api::Located& name :
             api::templateOf(object.json).all("spec.volumes.persistentVolumeClaim.claimName")) {
            const api::ObjectId claim{"PersistentVolumeClaim", api::idOf(object.json).ns,
                                      name.text()};
            if (!mounted.insert(claim).second || (replicas.is_number() && replicas > 1))
                shared.insert(claim);
        }
    }
    return shared;
}

std::string provisionerOf(const std::string& storageClass,
                          const std::vector<manifest::ManifestObject>& objects) {
    const std::set<api::ObjectId> shared = sharedClaimsOf(objects);
    const auto needsShare = [&](const manifest::ManifestObject& object) {
        return shared.contains(api::idOf(object.json)) &&
               api::Located{object.json}.text("spec.storageClassName") == storageClass;
    };
    return std::ranges::any_of(objects, needsShare) ? ofShares : ofDisks;
}

// Returns the new object, which is as empty as it may be.
base::Json& addStandIn(const api::ObjectId& id, const std::set<std::string>& keys,
                       std::vector<manifest::ManifestObject>& objects) {
    base::Json json{{"apiVersion", "v1"}, {"kind", id.kind}, {"metadata", {{"name", id.name}}}};
    if (!id.ns.empty()) json["metadata"]["namespace"] = id.ns;
    for (const std::string& key : keys)
        json[id.kind == "Secret" ? "stringData" : "data"][key] = "unknown";

    if (id.kind == "StorageClass")
        json.update({{"apiVersion", "storage.k8s.io/v1"},
                     {"provisioner", provisionerOf(id.name, objects)},
                     {"volumeBindingMode", "WaitForFirstConsumer"}});
    if (id.kind == "PersistentVolumeClaim")
        json["spec"] = {{"accessModes", {"ReadWriteOnce"}},
                        {"resources", {{"requests", {{"storage", "1Gi"}}}}}};
    return objects.emplace(objects.begin())->json = std::move(json);
}

// Lets claims of the class "standard" take the default class. They keep theirs if the manifests
// have a volume of that class.
void dropStandardClass(std::vector<manifest::ManifestObject>& objects) {
    const auto isStandardVolume = [](const manifest::ManifestObject& object) {
        return api::idOf(object.json).kind == "PersistentVolume" &&
               api::Located{object.json}.text("spec.storageClassName") == "standard";
    };
    if (std::ranges::any_of(objects, isStandardVolume)) return;

    for (manifest::ManifestObject& object : objects)
        for (const char* path : {"spec", "spec.volumeClaimTemplates.spec"})
            for (const api::Located& spec : api::Located{object.json}.all(path)) {
                if (spec.text("storageClassName") != "standard") continue;

                object.json[base::Json::json_pointer(spec.pointer)].erase("storageClassName");
                object.text.clear();
            }
}

// The model's own class, "standard", has local disks, which would tie each store to the lost
// worker. A cloud's class of that name does not, nor does its default one.
void addAttachableDisks(std::vector<manifest::ManifestObject>& objects) {
    const auto decidesItself = [](const manifest::ManifestObject& object) {
        const api::ObjectId id = api::idOf(object.json);
        const base::Json& notes = api::Located{object.json}.at("metadata.annotations").value;
        const bool isDefault = api::codec::at(notes, defaultClassNote) == "true";
        return object.isExample ||
               (id.kind == "StorageClass" && (id.name == "standard" || isDefault));
    };
    const auto hasClaim = [](const manifest::ManifestObject& object) {
        return api::idOf(object.json).kind == "PersistentVolumeClaim" ||
               !api::Located{object.json}.all("spec.volumeClaimTemplates").empty();
    };
    if (std::ranges::any_of(objects, decidesItself) || std::ranges::none_of(objects, hasClaim))
        return;

    dropStandardClass(objects);
    const std::set<api::ObjectId> shared = sharedClaimsOf(objects);
    bool hasShare = false;
    for (manifest::ManifestObject& object : objects) {
        const api::ObjectId id = api::idOf(object.json);
        const base::Json& spec = api::Located{object.json}.at("spec").value;
        const bool lacksClass = spec.is_object() && !spec.contains("storageClassName");
        if (id.kind != "PersistentVolumeClaim" || !shared.contains(id) || !lacksClass) continue;

        object.json["spec"]["storageClassName"] = std::string(classOfShares);
        object.text.clear();
        hasShare = true;
    }
    if (hasShare)
        addStandIn({.kind = "StorageClass", .name = std::string(classOfShares)}, {}, objects);

    base::Json& disks =
        addStandIn({.kind = "StorageClass", .name = std::string(classOfDisks)}, {}, objects);
    disks["metadata"]["annotations"][defaultClassNote] = "true";
}

// A claim that names its volume would wait for ever if that is missing, or if the claim got the
// default class of a cluster that its authors do not have.
void letNamedVolumesBind(std::vector<manifest::ManifestObject>& objects) {
    std::map<std::string, std::string> classes; // By volume.
    for (const manifest::ManifestObject& object : objects)
        if (const api::ObjectId id = api::idOf(object.json); id.kind == "PersistentVolume")
            classes[id.name] = api::Located{object.json}.text("spec.storageClassName");

    for (manifest::ManifestObject& object : objects) {
        const std::string volume = api::Located{object.json}.text("spec.volumeName");
        if (volume.empty() || api::idOf(object.json).kind != "PersistentVolumeClaim") continue;

        base::Json& spec = object.json["spec"];
        if (classes.contains(volume)) {
            spec["storageClassName"] = classes.at(volume);
        } else {
            spec.erase("volumeName");
            spec.erase("storageClassName");
        }
        object.text.clear();
    }
}

// A Secret in a repository often lacks the keys that are really secret.
void letPodsStartWithoutKeys(std::vector<manifest::ManifestObject>& objects) {
    std::map<api::ObjectId, std::set<std::string>> keys;
    for (const manifest::ManifestObject& object : objects)
        for (const char* field : {"data", "stringData", "binaryData"})
            for (const api::Located data = api::Located{object.json}.at(field);
                 const auto& item : data.value.items())
                keys[api::idOf(object.json)].insert(item.key());

    for (manifest::ManifestObject& object : objects) {
        std::vector<std::string> lacking;
        for (const api::Reference& reference : api::referencesOf(object.json))
            for (const api::Located& key : reference.keys)
                if (reference.blocksStart() && !keys[reference.target].contains(key.text())) {
                    lacking.push_back(reference.source.pointer);
                    print(stderr, "%s %s lacks the key %s. Pods start without it.\n",
                          reference.target.kind.c_str(), reference.target.name.c_str(),
                          key.text().c_str());
                }

        for (const std::string& pointer : lacking)
            object.json[base::Json::json_pointer(pointer)]["optional"] = true;
        if (!lacking.empty()) object.text.clear();
    }
}

// A local volume names a machine of its authors' cluster. A worker takes the place of each.
void moveLocalVolumes(HeadlessPlan& plan) {
    std::vector<std::string> workers;
    for (const cluster::MachineSpec& machine : plan.document.topology.machines)
        if (machine.servesPods()) workers.push_back(machine.name);

    std::map<std::string, std::size_t> order; // In which the machines are first named.
    for (manifest::ManifestObject& object : plan.toDraw)
        for (const api::Located& term : api::Located{object.json}.all(
                 "spec.nodeAffinity.required.nodeSelectorTerms.matchExpressions")) {
            const std::vector<api::Located> hosts = term.all("values");
            if (term.text("key") != "kubernetes.io/hostname" || hosts.empty() || workers.empty() ||
                base::isAmong(hosts.front().text(), workers))
                continue;

            const std::size_t nth = order.emplace(hosts.front().text(), order.size()).first->second;
            object.json[base::Json::json_pointer(hosts.front().pointer)] =
                workers[nth % workers.size()];
            object.text.clear();
        }
}

// Returns whether the workload asked for labels of a node, or for devices such as a GPU.
bool dropWishesForNodes(base::Json& workload) {
    const api::Located pod = api::templateOf(workload).at("spec");
    std::vector<base::Json::json_pointer> wishes;
    for (const char* path : {"nodeSelector", "affinity.nodeAffinity"})
        if (!pod.at(path).value.empty()) wishes.emplace_back(pod.at(path).pointer);

    for (const api::Located& container : api::containersOf(workload))
        for (const char* path : {"resources.requests", "resources.limits"})
            for (const api::Located list = container.at(path);
                 const auto& item : list.value.items())
                if (item.key().contains('/'))
                    wishes.push_back(base::Json::json_pointer(list.pointer) / item.key());

    for (const auto& wish : wishes) workload[wish.parent_pointer()].erase(wish.back());
    return !wishes.empty();
}

// Returns whether there were any that no machine of the model suits.
bool freeUnscheduled(const cluster::World& world, std::vector<manifest::ManifestObject>& objects) {
    const cluster::Picture picture = cluster::pictureOf(world);
    std::set<api::ObjectId> waiting;
    for (const cluster::PodPicture& pod : picture.pods)
        if (pod.machine < 0) waiting.insert({pod.workloadKind, pod.ns, pod.workload});

    bool hasFreed = false;
    for (manifest::ManifestObject& object : objects) {
        const api::ObjectId id = api::idOf(object.json);
        if (!waiting.contains(id) || !dropWishesForNodes(object.json)) continue;

        print(stderr, "%s %s asks for machines that the model lacks, so it may run on any.\n",
              id.kind.c_str(), id.name.c_str());
        object.text.clear();
        hasFreed = true;
    }
    return hasFreed;
}

history::History triedOut(const HeadlessPlan& plan) {
    HeadlessPlan trial;
    trial.document = plan.document;
    trial.configuration = plan.configuration;
    history::History history = beginHistory(trial).value();
    trial.review =
        reviewInOwnOrder(plan.toDraw, history.world().storeRoot(), plan.document.settings.version);
    trial.objects = trial.review.objects();

    if (runPlan(history, trial, sim::minutes(1))) runUntilSettled(history);
    return history;
}

// An image that cannot be pulled is a mistake in the manifests, and stays one.
std::set<std::string> failingImagesIn(const cluster::World& world) {
    const cluster::Picture picture = cluster::pictureOf(world);
    const store::Root root = world.storeRoot();
    std::set<std::string> images;
    for (const cluster::PodPicture& pod : picture.pods) {
        const bool hasWrongImage =
            base::contains(pod.reason, "Image") && pod.reason != "ErrImageNeverPull";
        if (pod.isFine() || pod.machine < 0 || hasWrongImage) continue;

        const api::Object* object = api::ClusterView(root).get(api::Kind::Pod, pod.ns, pod.name);
        if (!object) continue;

        const api::PodSpec& spec = *api::objectAs<api::Pod>(object).spec;
        for (const auto* list : {&spec.initContainers, &spec.containers})
            for (const api::Container& container : *list) images.insert(container.image.str());
    }
    return images;
}

} // namespace

void addStandIns(std::vector<manifest::ManifestObject>& objects) {
    for (const auto& [id, keys] : needsOf(objects)) addStandIn(id, keys, objects);
}

std::set<std::string> neverPulledImagesOf(const std::vector<manifest::ManifestObject>& objects) {
    std::set<std::string> images;
    for (const manifest::ManifestObject& object : objects)
        for (const api::Located& container : api::containersOf(object.json))
            if (container.text("imagePullPolicy") == "Never" && !container.text("image").empty())
                images.insert(container.text("image"));
    return images;
}

std::vector<std::string> assumeWhatIsLacking(HeadlessPlan& plan) {
    letNamedVolumesBind(plan.toDraw);
    moveLocalVolumes(plan);

    addStandIns(plan.toDraw);
    letPodsStartWithoutKeys(plan.toDraw);
    addAttachableDisks(plan.toDraw);

    history::History history = triedOut(plan);
    if (freeUnscheduled(history.world(), plan.toDraw)) history = triedOut(plan);

    const std::set<std::string> images = failingImagesIn(history.world());
    plan.document.settings.assumedImages.assign(images.begin(), images.end());
    plan.configuration = plan.document.settings.configuration().value();
    return {images.begin(), images.end()};
}

} // namespace maqueta::app
