#include "document/migrations.h"

#include "acts/request_headers.h"
#include "api/authentication/namespace_objects.h"
#include "api/codec/parts.h"
#include "api/kinds/pod_rest.h"
#include "api/system_objects.h"
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "base/bytes/base64.h"
#include "base/hash.h"
#include "base/strings.h"
#include "cluster/defaults.h"
#include "history/save_point.h"
#include "machines/etcd/snapshot_bytes.h"

#include <algorithm>
#include <set>

namespace maqueta::document {
namespace {

using base::Json;

constexpr int firstModelThatReadsCommands = 6;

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

void keepSetting(Json& cluster, const char* name, int oldDefault) {
    Json& settings = cluster["settings"];
    if (settings.is_null() || settings.is_object()) settings.emplace(name, oldDefault);
}

// `cluster` is a simulation, or the stage of a lesson.
void keepOldDefaults(Json& cluster) {
    cluster.emplace("kubernetesVersion", "1.32");
    keepSetting(cluster, cluster::dnsOnWorkersSetting, 0);
}

void upgradeSubmission(Json& submission) {
    if (!submission.is_object() || numberIn(submission, "format", 1) != 1) return;

    submission["format"] = 2;
    if (submission.contains("lesson")) upgradeLesson(submission["lesson"]);
}

// The models that read no commands made no root certificate either. Their pods have run with any
// command and without a password, and must go on like that.
std::vector<std::string> imagesThatNeverRan(const store::Table& objects) {
    const api::ClusterView view(objects);
    if (view.get(api::Kind::ConfigMap, "default", api::authentication::rootCertificateMap))
        return {};

    std::set<std::string> images;
    api::forEachObject(objects, api::Kind::Pod, {}, [&](const api::Object& object) {
        if (api::isSystemObject(object)) return;
        const api::PodSpec& spec = *static_cast<const api::Pod&>(object).spec;
        for (const auto* containers : {&spec.initContainers, &spec.containers})
            for (const api::Container& container : *containers)
                images.insert(container.image.str());
    });
    return {images.begin(), images.end()};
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

} // namespace

bool isHandWritten(const Json& simulation) {
    return !simulation.contains("model") && !simulation.contains("journal");
}

void upgradeSimulation(Json& simulation) {
    const double format = numberIn(simulation, "version", 0);
    if (format < 1 || format > 3 || isHandWritten(simulation)) return;

    simulation["version"] = 4;
    keepOldDefaults(simulation);
    if (numberIn(simulation, "model", 0) < firstModelThatReadsCommands)
        keepSetting(simulation, "kubelet.readsCommands", 0);
    if (simulation.contains("handIn")) upgradeSubmission(simulation["handIn"]);

    forEachActCalled("connect", simulation, dropCookies);
    if (simulation.contains("journal"))
        forEachActCalled("apply", simulation["journal"],
                         [](Json& apply) { apply.emplace("validation", "as-before"); });
}

void upgradeLesson(Json& lesson) {
    if (numberIn(lesson, "format", 1) != 1 || !api::codec::at(lesson, "stage").is_object()) return;

    lesson["format"] = 2;
    keepOldDefaults(lesson["stage"]);
    forEachActCalled("connect", lesson, dropCookies);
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

    // Most have the certificate, and a large one takes a while to unpack.
    if (base::contains(bytes, api::authentication::rootCertificateMap)) return;
    auto snapshot = cluster::unpackSnapshot(bytes, {});
    if (!snapshot) return;

    snapshot->assumedImages = imagesThatNeverRan(snapshot->content.root.table);
    if (!snapshot->assumedImages.empty()) bytes = cluster::packSnapshot(*snapshot);
}

// Pictures once held a simulation without the values of Secrets, and without the files of pods.
void upgradeSavePoint(history::SavePoint& savePoint) {
    if (savePoint.reason != history::BeginReason::WithoutSecrets) return;

    for (cluster::SavedMachine& machine : savePoint.state.machines)
        assumeWhatLostFiles(machine, savePoint.state);
}

} // namespace maqueta::document
