#include "document/migrations.h"

#include "acts/request_headers.h"
#include "api/authentication/namespace_objects.h"
#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/codec/versions.h"
#include "api/discovery.h"
#include "api/kinds/pod_rest.h"
#include "api/schema/tree.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "base/bytes/base64.h"
#include "base/hash.h"
#include "base/strings.h"
#include "cluster/defaults.h"
#include "document/save_point_text.h"
#include "history/save_point.h"
#include "machines/etcd/snapshot_bytes.h"
#include "node/images.h"
#include "node/inside/volume_names.h"
#include "node/machine_files.h"

#include <algorithm>
#include <set>

namespace maqueta::document {
namespace {

using base::Json;

constexpr int firstModelThatReadsCommands = 6;
constexpr const char* commandsSetting = "kubelet.readsCommands";

// Returns `missing` for a member that is not there or is no number.
double numberIn(const Json& object, const char* member, double missing) {
    const Json& value = api::codec::at(object, member);
    return value.is_number() ? value.get<double>() : missing;
}

// Calls visit(Json&) for each action of that name, wherever the file has it.
void forEachActCalled(const char* name, Json& json, const auto& visit) {
    if (!json.is_structured()) return;
    if (api::codec::at(json, "act") == name) return visit(json);
    for (Json& part : json) forEachActCalled(name, part, visit);
}

// A browser sent the logins of all of localhost with each request, and they were saved.
void dropCookies(Json& connect) {
    const auto without = [](std::string_view request) {
        return cluster::withoutHeaders(request, cluster::isCredentialHeader);
    };
    if (const auto text = connect.find("text"); text != connect.end() && text->is_string())
        if (auto request = without(text->get<std::string>()); !request.dropped.empty())
            *text = std::move(request.bytes);

    const auto bytes = base::decodeBase64(api::codec::textAt(connect, "base64"));
    if (const auto request = without(bytes.value_or("")); !request.dropped.empty())
        connect["base64"] = base::encodeBase64(request.bytes);
}

// `cluster` is a simulation, or the stage of a lesson.
void turnOff(const char* setting, Json& cluster) {
    if (Json& settings = cluster["settings"]; settings.is_null() || settings.is_object())
        settings.emplace(setting, 0);
}

void keepOldDefaults(Json& cluster) {
    cluster.emplace("kubernetesVersion", "1.32");
    turnOff(cluster::dnsOnWorkersSetting, cluster);
}

void keepEveryImage(Json& cluster) {
    turnOff(cluster::officialNamesSetting, cluster);
    turnOff(cluster::courseSetting, cluster);
}

void upgradeSubmission(Json& submission) {
    if (!submission.is_object()) return;

    if (numberIn(submission, "format", 1) == 1) submission["format"] = 2;
    if (submission.contains("lesson")) upgradeLesson(submission["lesson"]);
}

using Images = std::set<std::string>;

// An image that no registry could have stays out, so that its pods still wait.
void addImages(const Json& json, Images& images) {
    if (!json.is_structured()) return;

    const std::string image(api::codec::textAt(json, "image"));
    if (node::referenceError(image).empty() && !node::saysItIsMissing(image)) images.insert(image);
    for (const Json& part : json) addImages(part, images);
}

void addImages(const store::Table& objects, Images& images) {
    for (const api::KindInfo& info : api::allKinds())
        api::forEachObject(objects, info.kind, {}, [&](const api::Object& object) {
            if (!api::isSystemObject(object)) addImages(api::encode(object, 0), images);
        });
}

// A snapshot may have brought objects that no action names.
void addImagesOfSavePoints(const Json& simulation, Images& images) {
    for (const Json& branch : api::codec::at(simulation, "journal", "branches"))
        for (const char* member : {"begin", "left"})
            if (const auto saved = savePointIn(std::string(api::codec::textAt(branch, member))))
                addImages(saved->state.store.root.table, images);
}

// Returns whether `cluster` had turned the commands of containers off, and forgets that setting.
bool takeCommandsOff(Json& cluster) {
    if (!api::codec::at(cluster, "settings", commandsSetting).is_number()) return false;

    const bool wereOff = cluster["settings"][commandsSetting] == 0;
    cluster["settings"].erase(commandsSetting);
    return wereOff;
}

// Its pods have run with any command and without a password, and must go on like that.
void assumeImagesOf(Json& simulation) {
    Images images;
    addImages(api::codec::at(simulation, "journal"), images);
    addImagesOfSavePoints(simulation, images);
    simulation["assumedImages"] = images;
}

// Returns a definition that takes any such object.
Json definitionFor(const std::string& apiVersion, const std::string& kind) {
    const auto [group, version] = base::cut(apiVersion, '/');
    const std::string plural = api::guessPlural(kind);
    const Json anything{{"type", "object"}, {"x-kubernetes-preserve-unknown-fields", true}};
    const Json served{{"name", version},
                      {"served", true},
                      {"storage", true},
                      {"schema", {{"openAPIV3Schema", anything}}}};
    return {{"apiVersion", "apiextensions.k8s.io/v1"},
            {"kind", "CustomResourceDefinition"},
            {"metadata",
             {{"name", plural + '.' + std::string(group)},
              {"annotations", {{"api-approved.kubernetes.io", "unapproved"}}}}},
            {"spec",
             {{"group", group},
              {"scope", "Namespaced"},
              {"names", {{"kind", kind}, {"plural", plural}}},
              {"versions", Json::array({served})}}}};
}

// Format 1 ignored unknown fields and API versions, and asked for no definition of a custom kind.
// `defined` has the kinds that have got one so far.
void makeStrict(Json& apply, std::set<std::string>& defined) {
    apply["validation"] = "strict";
    if (!api::codec::at(apply, "objects").is_array()) return;

    Json& objects = apply["objects"];
    for (const Json& object : objects)
        if (api::codec::at(object, "kind") == "CustomResourceDefinition")
            defined.emplace(api::codec::textAt(object, "spec", "names", "kind"));

    Json definitions = Json::array();
    for (Json& object : objects) {
        const std::string version(api::codec::textAt(object, "apiVersion"));
        const std::string name(api::codec::textAt(object, "kind"));
        const api::Kind kind = api::findKind(version, name);
        if (kind == api::Kind::Other) {
            if (api::mayBeCustom(version, name) && defined.insert(name).second)
                definitions.push_back(definitionFor(version, name));
            continue;
        }

        if (api::servedKind(version, name) != kind)
            object["apiVersion"] = api::info(kind).apiVersion();
        const auto* type = api::codec::schemaOf(kind, object["apiVersion"].get<std::string>());
        if (!type) continue;
        object = api::schema::readWhatFits(object, *type);
        api::schema::dropUnknown(object, *type);
    }
    objects.insert(objects.end(), definitions.begin(), definitions.end());
}

void makeAppliesStrict(Json& file, bool wasStrictByDefault) {
    std::set<std::string> defined;
    forEachActCalled("apply", file, [&](Json& apply) {
        const Json& validation = api::codec::at(apply, "validation");
        if (validation.is_null() ? !wasStrictByDefault : validation == "as-before")
            makeStrict(apply, defined);
    });
}

// Its own command makes its other files again, and ConfigMaps are still in the store.
bool needsFilesOfOthers(const api::Pod& pod, const api::Container& container) {
    const api::ContainerRest& rest = api::readRest(container);
    const auto isLost = [&](const api::VolumeMount& mount) {
        const api::Volume* volume =
            base::findBy(api::readRest(*pod.spec).volumes, &api::Volume::name, mount.name);
        return volume && volume->configMap.name.empty() && volume->projected.empty();
    };
    return !rest.postStart.empty() || std::ranges::any_of(rest.volumeMounts, isLost);
}

// The containers that are ready, and that would fail without the files of hooks and volumes.
std::vector<base::Text> containersThatNeedFiles(const api::Pod& pod) {
    std::vector<base::Text> names;
    const auto add = [&](const auto& containers, const auto& statuses) {
        for (const api::Container& container : containers) {
            const auto* status =
                base::findBy(statuses, &api::ContainerStatus::name, container.name);
            if (status && status->ready && needsFilesOfOthers(pod, container))
                names.push_back(container.name);
        }
    };
    add(pod.spec->containers, *pod.status.containerStatuses);
    add(pod.spec->initContainers, *pod.status.initContainerStatuses);
    return names;
}

void assumeWhatLostFiles(cluster::SavedMachine& machine, cluster::SavedState& state) {
    const api::ClusterView view(state.store.root);
    const shell::Host host{state.at, machine.clock.at(state.at), state.volumes};

    for (const node::PodRecord& record : machine.runtime.records().pods) {
        const api::Pod* pod = view.get<api::Pod>(record.ns, record.name);
        if (!pod || machine.runtime.find(record.uid)->inside >= 0) continue;

        for (const base::Text& name : containersThatNeedFiles(*pod))
            if (const auto* container = record.find(name); container && container->current.read)
                machine.runtime.take(
                    record.uid, shell::effect::Assumed{name, "the files that the picture left out"},
                    host);
    }
}

void fillKubeconfigs(shell::Tree& files, const std::string& address) {
    for (const std::string name : {"scheduler", "controller-manager"})
        if (const std::string path = "/etc/kubernetes/" + name + ".conf"; files.find(path))
            node::putFile(files, path, node::componentKubeconfig(address, "system:kube-" + name));
}

// Machines had no disk of their own size, no unit for the kubelet, and empty kubeconfigs. Nothing
// read the certificates, so some were not there.
void addKubeletFiles(cluster::SavedState& state) {
    std::string server;
    for (const cluster::Role role : {cluster::Role::LoadBalancer, cluster::Role::ControlPlane})
        for (const cluster::SavedMachine& machine : state.machines)
            if (server.empty() && machine.exists && machine.spec.role == role)
                server = machine.ip.text();

    for (const cluster::SavedMachine& machine : state.machines) {
        const base::Text volume = node::machineVolumeName(machine.spec.name);
        const shell::Tree* old = state.volumes.find(volume);
        if (!old || !node::hasMachineFiles(*old) || old->diskBytes() > 0) continue;

        shell::Tree& files = state.volumes.write(volume);
        files.setDiskBytes(machine.spec.diskBytes);
        if (machine.spec.role == cluster::Role::ControlPlane ||
            machine.spec.role == cluster::Role::Etcd)
            node::addCertificates(files);

        const shell::Tree before = files;
        node::resetKubeletFiles(files, {machine.spec.name, server});
        for (const auto& [path, file] : before.files())
            if (path != node::kubeletKubeconfigPath) files.put(path, file);
        fillKubeconfigs(files, machine.ip.text());
    }
}

} // namespace

bool isHandWritten(const Json& simulation) {
    return !simulation.contains("model") && !simulation.contains("journal");
}

void upgradeSimulation(Json& simulation) {
    const double format = numberIn(simulation, "version", 0);
    if (format < 1 || format > 4) return;

    if (!isHandWritten(simulation)) {
        simulation["version"] = 5;
        keepEveryImage(simulation);
        if (simulation.contains("handIn")) upgradeSubmission(simulation["handIn"]);
    }
    if (format == 4) return;

    const bool namesCommands = !api::codec::at(simulation, "settings", commandsSetting).is_null();
    const bool commandsWereOff = takeCommandsOff(simulation);
    if (isHandWritten(simulation)) return;

    keepOldDefaults(simulation);
    forEachActCalled("connect", simulation, dropCookies);
    if (simulation.contains("journal")) makeAppliesStrict(simulation["journal"], false);

    const bool knewCommands = numberIn(simulation, "model", 0) >= firstModelThatReadsCommands;
    if (commandsWereOff || (!knewCommands && !namesCommands)) assumeImagesOf(simulation);
}

void upgradeLesson(Json& lesson) {
    const double format = numberIn(lesson, "format", 1);
    if (format < 1 || format > 2 || !api::codec::at(lesson, "stage").is_object()) return;

    lesson["format"] = 3;
    keepEveryImage(lesson["stage"]);
    if (format == 2) return;

    keepOldDefaults(lesson["stage"]);
    forEachActCalled("connect", lesson, dropCookies);
    makeAppliesStrict(lesson, true);
    if (!takeCommandsOff(lesson["stage"])) return;

    // A submission's copy of the lesson lacks the solution, and must get the same list.
    Images images;
    for (const char* part : {"stage", "beats"}) addImages(api::codec::at(lesson, part), images);
    lesson["stage"]["assumedImages"] = images;
}

void upgradeSnapshot(std::string& bytes) {
    constexpr std::string_view format1 = "maqueta snapshot 1\n";
    constexpr std::size_t checksumLine = 17;
    if (!bytes.starts_with(format1) || bytes.size() < format1.size() + checksumLine) return;

    const std::size_t checked = bytes.size() - checksumLine;
    const auto checksum = [&] {
        const std::string_view content = std::string_view(bytes).substr(0, checked);
        return cluster::hexText(base::hashBytes(content, cluster::snapshotChecksumSeed)) + '\n';
    };
    // A damaged one keeps its checksum, so that the reader says what is wrong with it.
    const bool isWhole = bytes.ends_with(checksum());
    bytes[format1.size() - 2] = '2';
    if (!isWhole) return;
    bytes.replace(checked, checksumLine, checksum());

    // The models that ran no commands made no root certificate either.
    if (base::contains(bytes, api::authentication::rootCertificateMap)) return;
    auto snapshot = cluster::unpackSnapshot(bytes, {});
    if (!snapshot) return;

    Images images;
    addImages(snapshot->content.root.table, images);
    snapshot->assumedImages.assign(images.begin(), images.end());
    bytes = cluster::packSnapshot(*snapshot);
}

void upgradeSavePoint(history::SavePoint& savePoint) {
    addKubeletFiles(savePoint.state);

    // The first save points did not name etcd's leader, but their beats may tell of an election.
    if (!savePoint.state.etcdLeader.valid())
        for (const cluster::Beat& beat : savePoint.told)
            if (beat.kind == cluster::BeatKind::LeaderElected)
                savePoint.state.etcdLeader = beat.machine;

    // Pictures once held a simulation without the values of Secrets and the files of pods.
    if (savePoint.reason != history::BeginReason::WithoutSecrets) return;
    for (cluster::SavedMachine& machine : savePoint.state.machines)
        assumeWhatLostFiles(machine, savePoint.state);
}

} // namespace maqueta::document
