#include "node/static_pods.h"

#include "api/codec/parts.h"
#include "api/kinds/workloads/pod_annotations.h"
#include "api/registry/registry.h"
#include "api/view/references.h"
#include "base/hash.h"
#include "node/kubelet.h"
#include "node/pod/status.h"
#include "node/pod/words.h"
#include "node/tokens.h"

#include <algorithm>
#include <cinttypes>
#include <cstdio>

namespace maqueta::node {
namespace {

constexpr const char* configHashNote = "kubernetes.io/config.hash";
constexpr const char* configSourceNote = "kubernetes.io/config.source";

// 32 digits, as the MD5 that a kubelet makes of the manifest.
std::string hashOf(const base::Json& manifest) {
    const std::uint64_t digest = base::digestOf(manifest);
    char digits[33];
    std::snprintf(digits, sizeof digits, "%016" PRIx64 "%016" PRIx64, digest, base::mix(digest, 1));
    return digits;
}

// The fields of a spec that need the API, beside those that name a Secret or a ConfigMap.
constexpr std::pair<const char*, const char*> fieldsThatNeedApi[] = {
    {"resourceClaims", "resourceclaims"},
    {"volumes.csi", "csidrivers (via CSI volumes)"},
    {"volumes.persistentVolumeClaim", "persistentvolumeclaims"},
    {"volumes.ephemeral", "persistentvolumeclaims (via ephemeral volumes)"},
    {"volumes.projected.sources.serviceAccountToken", "serviceaccounts (via projected volumes)"}};

// What the pod needs from the API, or an empty text (pkg/api/pod, HasAPIObjectReference).
std::string resourceNeededBy(const base::Json& pod) {
    const api::Located spec{api::codec::at(pod, "spec")};
    if (!spec.text("serviceAccountName").empty() || !spec.text("serviceAccount").empty())
        return "serviceaccounts";

    for (const char* kind : {"Secret", "ConfigMap"})
        for (const api::Reference& reference : api::referencesOf(pod))
            if (reference.target.kind == kind) return std::string(api::info(kind).plural);

    for (const auto& [path, resource] : fieldsThatNeedApi)
        for (const api::Located& field : spec.all(path))
            if (!field.value.is_null()) return resource;
    return {};
}

bool isMirrorOf(const api::Object& mirror, const api::Pod& pod) {
    const Text* hash = mirror.meta.annotations.find(api::mirrorAnnotation);
    return hash && *hash == pod.meta.uid && !mirror.meta.terminating();
}

api::ContainerState stateOfRun(const Run& run, const Text& message, sim::Time now) {
    api::ContainerState state;
    if (!run.happened()) return state;
    state.startedAt = run.startedAt;
    state.type = api::ContainerState::Type::Running;
    if (run.running(now)) return state;
    state.type = api::ContainerState::Type::Terminated;
    state.finishedAt = run.endsAt;
    state.exitCode = run.exitCode;
    state.reason = text(run.reason);
    state.message = message;
    return state;
}

api::PodStatus componentStatus(const StaticPod& of, const PodRecord& record, api::PodStatus status,
                               sim::Time now) {
    const ContainerRecord& its = record.containers.front();
    const bool running = its.current.running(now);
    const sim::Time since = running ? its.current.startedAt : its.current.endsAt;
    status.phase = api::PodPhase::Running;
    status.reason = status.message = {};
    status.podIp = status.hostIp = record.ip.text();
    if (!status.startTime) status.startTime = since;
    for (const std::string_view type :
         {"PodReadyToStartContainers", "Initialized", "Ready", "ContainersReady", "PodScheduled"}) {
        const bool good = running || (type != "Ready" && type != "ContainersReady");
        api::Condition c{
            type, api::conditionStatus(good), good ? "" : "ContainersNotReady", {}, since};
        const api::Condition* known = api::findCondition(status.conditions, type);
        if (!known || known->status != c.status || known->reason != c.reason)
            api::setCondition(status.conditions, std::move(c));
    }
    api::ContainerStatus container;
    container.name = its.name;
    container.image = its.image;
    container.ready = container.started = running;
    container.restartCount = its.attempt;
    container.state = stateOfRun(its.current, its.notes->message, now);
    container.lastState = stateOfRun(its.last, its.notes->lastMessage, now);
    if (!running && !of.pullError.empty()) {
        container.state = container.lastState = {};
        container.restartCount = 0;
        container.state.type = api::ContainerState::Type::Waiting;
        container.state.reason = "ImagePullBackOff";
        container.state.message = of.pullError;
        status.phase = api::PodPhase::Pending;
    } else if (!running && of.backOff.ns > 0) {
        container.lastState = std::exchange(container.state, {});
        container.state.type = api::ContainerState::Type::Waiting;
        container.state.reason = "CrashLoopBackOff";
        container.state.message = "back-off " + goDuration(of.backOff) +
                                  " restarting failed container=" + its.name +
                                  " pod=" + podText(*of.pod);
    }
    status.containerStatuses.write() = {std::move(container)};
    return status;
}

} // namespace

base::Result<base::Ref<const api::Pod>> staticPodOf(base::Json manifest, std::string_view node,
                                                    api::Version version) {
    using api::codec::at;
    const Text name = api::codec::textAt(manifest, "metadata", "name");
    if (at(manifest, "kind") != "Pod" || name.empty() || !at(manifest, "spec").is_object())
        return base::Error{"couldn't parse as pod"};
    manifest.erase("status");
    manifest["metadata"]["name"] = name + "-" + std::string(node);
    manifest["spec"]["nodeName"] = node;
    if (base::Json& list = manifest["spec"]["tolerations"]; list.is_null() || list.is_array())
        list.push_back({{"operator", "Exists"}, {"effect", "NoExecute"}});
    const api::Outcome read = api::readNew(api::Kind::Pod, manifest, version);
    if (!read) return base::Error{read.failure().message.str()};

    if (version.has(api::Feature::PreventStaticPodAPIReferences))
        if (const std::string resource = resourceNeededBy(manifest); !resource.empty())
            return base::Error{"static pods may not reference " + resource};

    const base::Ref<api::Pod> pod = api::mutableCopy(api::objectAs<api::Pod>(*read.object()));
    pod->meta.uid = hashOf(manifest);
    pod->meta.annotations.erase(api::mirrorAnnotation);
    pod->meta.annotations.set(configHashNote, pod->meta.uid);
    pod->meta.annotations.set(configSourceNote, "file");
    return base::Ref<const api::Pod>(pod);
}

bool isFromFile(const api::Pod& pod) {
    const Text* hash = pod.meta.annotations.find(configHashNote);
    return hash && *hash == pod.meta.uid;
}

// --- The kubelet's part

void Kubelet::onStaticPods(std::vector<StaticPod> now, Runtime& runtime, Outbox& out) {
    Work s{runtime, out, out.now()};
    for (const StaticPod& each : now) {
        const StaticPod* was = base::findBy(
            *static_, [](const StaticPod& one) { return one.pod->meta.uid; }, each.pod->meta.uid);
        const api::Container& container = each.pod->spec->containers.front();
        PodState about;
        about.pod = {each.pod};
        if (!was && !each.warning.empty())
            podEvent(about, nullptr, "Warning", "NotSimulated", "[model] " + each.warning, s);
        if (!each.pullError.empty() && (!was || each.backOff > was->backOff))
            podEvent(about, &container, "Warning", "Failed", each.pullError, s);
        else if (was && each.backOff > was->backOff)
            podEvent(about, &container, "Warning", "BackOff",
                     "Back-off restarting failed container " + container.name + " in pod " +
                         podText(*each.pod),
                     s);
    }
    static_.write() = std::move(now);
    mirrorsSending_ = 0;
    runStaticPods(s);
}

// A pod starts only when the last one of its name has ended.
void Kubelet::runStaticPods(Work& s) {
    std::map<Text, api::Versioned> running;
    for (const PodEntry& entry : *pods_)
        if (entry.state->pod && isFromFile(entry.state->object()))
            running[entry.state->pod->key()] = entry.state->pod;
    for (const StaticPod& each : *static_) {
        const auto same = running.find(each.pod->key());
        if (same == running.end() && !each.isComponent && !findByUid(each.pod->meta.uid))
            onPod({}, {each.pod}, s);
        if (same != running.end() && same->second->meta.uid == each.pod->meta.uid)
            running.erase(same);
    }
    for (const auto& [key, gone] : running) onPod(gone, {}, s);
    syncMirrors(s);
}

void Kubelet::onMirror(const api::Versioned& before, const api::Versioned& now, Work& s) {
    if (before) mirrors_.erase(before->meta.uid);
    if (now && now->meta.annotations.contains(configSourceNote))
        mirrors_.set(now->meta.uid, now.object);
    syncMirrors(s);
}

void Kubelet::deleteStaleMirrors(Work& s) {
    if (mirrorsSending_ >> mostStaticPods & 1U) return;
    for (const auto& [uid, object] : mirrors_) {
        const api::Object& mirror = *object;
        if (std::ranges::any_of(
                *static_, [&](const StaticPod& each) { return isMirrorOf(mirror, *each.pod); }))
            continue;
        const auto request = api::newRequest(api::Verb::Delete, api::Kind::Pod, mirror.meta.ns,
                                             mirror.meta.name, "kubelet");
        request->remove.graceSeconds = 0;
        request->remove.uid = uid;
        mirrorsSending_ |= 1U << mostStaticPods;
        call(request, tokenOf(Cookie::Mirror, mostStaticPods), s);
    }
}

// Null when the mirror needs nothing now.
api::RequestRef Kubelet::mirrorRequest(const StaticPod& pod, Work& s) {
    const api::ObjectMeta& meta = pod.pod->meta;
    const api::Versioned mirror = client_.informer(api::Kind::Pod)->get(meta.ns, meta.name);
    const base::Ref<api::Pod> body = api::mutableCopy(mirror ? mirror.as<api::Pod>() : *pod.pod);
    const auto request = api::newRequest(api::Verb::Create, api::Kind::Pod, meta.ns, {}, "kubelet");
    request->body = body;
    if (!mirror) {
        const api::Versioned owner = client_.informer(api::Kind::Node)->get({}, config_->name);
        if (!owner) return {};
        body->meta.annotations.set(api::mirrorAnnotation, std::exchange(body->meta.uid, {}));
        body->meta.owners.write() = {{"v1", "Node", config_->name, owner->meta.uid, true}};
        return request;
    }
    if (!isMirrorOf(*body, *pod.pod)) return {};
    if (const PodRecord* record = s.runtime.find(meta.uid); record && pod.isComponent)
        body->status = componentStatus(pod, *record, body->status, s.now);
    else if (const PodEntry* entry = base::findBy(*pods_, &PodEntry::uid, meta.uid);
             entry && entry->state->reported)
        body->status = api::objectAs<api::Pod>(*entry->state->reported).status;
    body->status.qosClass = mirror.as<api::Pod>().status.qosClass;
    if (sameStatus(body->status, mirror.as<api::Pod>().status)) return {};
    request->verb = api::Verb::Update;
    request->name = meta.name;
    request->sub = api::Subresource::Status;
    return request;
}

// Brings the mirrors in line with what runs: one request for each at a time.
void Kubelet::syncMirrors(Work& s) {
    const api::Informer* known = client_.informer(api::Kind::Pod);
    if (!registered_ || !known || !known->synced) return;
    deleteStaleMirrors(s);
    for (std::uint32_t i = 0; i < static_->size(); ++i) {
        if (mirrorsSending_ >> i & 1U) continue;
        if (const api::RequestRef request = mirrorRequest((*static_)[i], s)) {
            mirrorsSending_ |= 1U << i;
            call(request, tokenOf(Cookie::Mirror, i), s);
        }
    }
}

void Kubelet::renewMirror(const api::Pod& gone, Work& s) {
    const base::Ref<api::Pod> body(new api::Pod);
    body->meta.ns = gone.meta.ns;
    body->meta.name = gone.meta.name;
    body->meta.labels = gone.meta.labels;
    body->meta.annotations = gone.meta.annotations;
    body->spec = gone.spec;
    body->nodeName = gone.nodeName;
    const base::Ref<api::Request> request =
        api::newRequest(api::Verb::Create, api::Kind::Pod, gone.meta.ns, {}, "kubelet");
    request->body = body;
    call(request, tokenOf(Cookie::Event), s); // Nobody waits for the answer.
}

// What was done is heard of like any change, before the answer or after it; what failed is tried
// again.
void Kubelet::onMirrorReply(std::uint32_t number, const api::Response& response, Work& s) {
    mirrorsSending_ &= ~(1U << number);
    if (!response.ok() || number >= static_->size())
        return s.out.setTimer(s.now + options_->statusRetry, tokenOf(Token::Mirrors));
    const api::Versioned mirror =
        client_.informer(api::Kind::Pod)
            ->get((*static_)[number].pod->meta.ns, (*static_)[number].pod->meta.name);
    // An update that changed nothing would be sent again at once, and for ever.
    if (mirror && mirror.resourceVersion >= response.object.resourceVersion)
        s.out.setTimer(s.now + options_->relistPeriod, tokenOf(Token::Mirrors));
}

} // namespace maqueta::node
