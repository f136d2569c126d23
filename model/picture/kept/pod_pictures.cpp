#include "picture/kept/pod_pictures.h"

#include "api/kinds/attachments.h"
#include "api/kinds/pod.h"
#include "api/kinds/pod_resize.h"
#include "api/kinds/volumes.h"
#include "api/kinds/workloads/pod_annotations.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "node/pod/needs.h"
#include "node/pod/probes.h"
#include "picture/words/pod_trouble.h"
#include "scheduler/framework/registry.h"
#include "store/difference.h"
#include "visits/visitors.h"

#include <algorithm>
#include <utility>

namespace maqueta::cluster {
namespace {

PodLook lookOf(const api::Pod& pod, bool nodeReady) {
    // A pod that was told to stop ends with a phase, which says nothing of its work.
    if (pod.meta.terminating()) return PodLook::Terminating;
    if (pod.status.phase == api::PodPhase::Succeeded) return PodLook::Succeeded;
    if (pod.status.phase == api::PodPhase::Failed) return PodLook::Failed;
    if (pod.nodeName.empty()) return PodLook::Waiting;
    if (!nodeReady) return PodLook::Unknown;
    if (pod.status.phase == api::PodPhase::Pending)
        return pod.status.startTime ? PodLook::Starting : PodLook::Assigned;
    return pod.ready() ? PodLook::Ready : PodLook::Running;
}

void reasonOf(const api::Pod& pod, PodPicture& out) {
    out.reason = pod.status.reason.str();
    out.message = pod.status.message.str();
    // An init container in trouble is the reason why the others wait; kubectl's word for it.
    for (const api::ContainerStatus& c : *pod.status.initContainerStatuses)
        if (c.state.type == api::ContainerState::Type::Waiting && out.reason.empty() &&
            !c.state.reason.empty() && c.state.reason != "PodInitializing") {
            out.reason = "Init:" + c.state.reason;
            out.message = c.state.message.str();
        }
    for (const api::ContainerStatus& c : *pod.status.containerStatuses) {
        out.restarts += c.restartCount;
        if (c.state.type == api::ContainerState::Type::Waiting && out.reason.empty()) {
            out.reason = c.state.reason.str();
            out.message = c.state.message.str();
        }
    }
    if (const auto* scheduled = api::findCondition(pod.status.conditions, "PodScheduled"))
        if (scheduled->status == api::ConditionStatus::False) {
            out.reason = scheduled->reason.str();
            out.message = scheduled->message.str();
        }
}

struct Obstacle {
    base::Sentence says = {};
    base::Sentence missing = {}; // In few words, if an object or a key is missing.
};

// What the store has in the way of a pod without a node; asked after reasonOf.
Obstacle obstacleOf(const api::ClusterView& view, const api::Pod& pod, const PodPicture& known) {
    if (!scheduler::profileOf(pod))
        return {
            {MAQUETA_TEXT("Reasons",
                          "it asks for the scheduler {scheduler}, but no scheduler has that name"),
             {{"scheduler", pod.spec->schedulerName.str()}}}};
    for (const api::Text& name : api::claimsOf(pod)) {
        const api::Object* object = view.get(api::Kind::PersistentVolumeClaim, pod.meta.ns, name);
        if (!object) continue; // the scheduler's message says so
        const api::PersistentVolumeClaim claim = api::readClaim(*object);
        if (claim.fullyBound()) continue;
        const api::Object* its = view.get(api::Kind::StorageClass, {}, claim.className);
        if (!its && !claim.className.empty() && claim.volumeName.empty())
            return {{MAQUETA_TEXT("Reasons", "its claim {claim} waits for a PersistentVolume of "
                                             "the class {class}, and nothing makes one"),
                     {{"claim", name.str()}, {"class", claim.className.str()}}},
                    missingObject("StorageClass", claim.className)};
        const api::StorageClass storage = its ? api::readStorageClass(*its) : api::StorageClass{};
        // Such a claim asks for its volume once the pod has been given a node.
        if (storage.waitsForConsumer() &&
            (claim.selectedNode.empty() || known.reason == "Unschedulable"))
            continue;
        if (storage.provisions() && !api::knownDriver(storage.provisioner) &&
            !view.get(api::Kind::CSIDriver, {}, storage.provisioner))
            return {{MAQUETA_TEXT("Reasons",
                                  "its claim {claim} waits for a volume that {provisioner} would "
                                  "make; that is not simulated: apply a PersistentVolume for it"),
                     {{"claim", name.str()}, {"provisioner", storage.provisioner.str()}}}};
        if (known.message.empty())
            return {{MAQUETA_TEXT("Reasons", "its claim {claim} waits for a volume"),
                     {{"claim", name.str()}}}};
    }
    return {};
}

std::string volumeNodeOf(const api::ClusterView& view, const api::Pod& pod) {
    for (const api::Text& name : api::claimsOf(pod)) {
        const api::Object* claim = view.get(api::Kind::PersistentVolumeClaim, pod.meta.ns, name);
        const api::Object* volume =
            claim ? view.get(api::Kind::PersistentVolume, {}, api::readClaim(*claim).volumeName)
                  : nullptr;
        if (!volume) continue;
        const auto terms = api::readVolume(*volume).nodeAffinity;
        if (!terms || terms->size() != 1) continue;
        for (const api::Requirement& each : terms->front().matchExpressions)
            if (each.key == api::names::labelHostname && each.op == api::SelectorOperator::In &&
                each.values.size() == 1)
                return each.values.front().str();
    }
    return {};
}

// A volume that the pod's node cannot fill.
Obstacle missingVolumeOf(const api::ClusterView& view, const api::Pod& pod) {
    for (const node::Need& need : node::needsOf(*pod.spec)) {
        if (need.volume.empty()) continue;
        const api::Object* object = view.get(need.kind, pod.meta.ns, need.name);
        if (node::lackOf(need, object).empty()) continue;
        base::SentenceFields named{{"kind", std::string(api::info(need.kind).name)},
                                   {"name", need.name.str()}};
        if (!object)
            return {{MAQUETA_TEXT("Reasons", "it waits for the {kind} {name}, which is not there"),
                     named},
                    missingObject(api::info(need.kind).name, need.name)};
        named.emplace_back("key", need.key.str());
        return {{MAQUETA_TEXT("Reasons", "it waits for the key {key} of the {kind} {name}"), named},
                {keyMissing, named}};
    }
    const auto find = [&](api::Kind kind, const api::Text& ns, const api::Text& name) {
        return view.get(kind, ns, name);
    };
    for (const api::Text& claim : api::claimsOf(pod))
        if (!api::canMount(pod.meta.ns, claim, pod.nodeName, find))
            return {{MAQUETA_TEXT("Reasons",
                                  "the volume of its claim {claim} is not attached to {node} yet"),
                     {{"claim", claim.str()}, {"node", pod.nodeName.str()}}}};
    return {};
}

api::Text controllerNameOf(const api::Object* object) {
    const api::OwnerReference* controller = object ? object->meta.controller() : nullptr;
    return controller ? controller->name : api::Text();
}

std::string revisionOf(const api::Pod& pod) {
    for (const std::string_view label :
         {api::names::labelPodTemplateHash, api::names::labelRevisionHash})
        if (const api::Text* hash = pod.meta.labels.find(label)) return hash->str();
    return {};
}

ContainerPicture::State stateOf(const api::ContainerStatus& status) {
    using State = ContainerPicture::State;
    using Type = api::ContainerState::Type;
    if (status.state.type == Type::Running) return status.ready ? State::Ready : State::Running;
    if (status.state.type == Type::Terminated)
        return status.state.exitCode == 0 ? State::Done : State::Failed;
    return waitsInVain(status) ? State::Failed : State::Waiting;
}

std::vector<ContainerPicture> containersOf(const api::Pod& pod) {
    using Role = ContainerPicture::Role;
    std::vector<ContainerPicture> all;
    all.reserve(pod.spec->initContainers.size() + pod.spec->containers.size());
    const auto add = [&](const api::Container& c, Role role,
                         const std::vector<api::ContainerStatus>& statuses) {
        ContainerPicture& out = all.emplace_back(ContainerPicture{c.name.str(), role});
        for (const api::ContainerStatus& status : statuses) {
            if (status.name != c.name) continue;
            out.state = stateOf(status);
            out.restarts = status.restartCount;
        }
    };
    for (const api::Container& c : pod.spec->initContainers)
        add(c, c.restartPolicy == "Always" ? Role::Sidecar : Role::Init,
            *pod.status.initContainerStatuses);
    for (const api::Container& c : pod.spec->containers)
        add(c, Role::Main, *pod.status.containerStatuses);
    return all;
}

// The control plane's static pods have no containers in the runtime, so their status tells.
bool mirrorsRunningProcess(const api::Pod& pod) {
    const auto runs = [](const api::ContainerStatus& status) {
        return status.state.type == api::ContainerState::Type::Running;
    };
    return pod.meta.annotations.contains(api::mirrorAnnotation) && api::isSystemObject(pod) &&
           std::ranges::any_of(*pod.status.containerStatuses, runs);
}

// All of an imported cluster is assumed, which is said once for the whole.
const api::Container* assumedContainerOf(const api::Pod& pod, const node::PodRecord* record,
                                         const node::ImageTable& images, sim::Time now) {
    if (!record || pod.meta.ns == api::names::systemNamespace) return nullptr;

    for (const api::Container& container : pod.spec->containers) {
        const node::ContainerRecord* its = record->find(container.name);
        if (!its || !its->current.running(now) ||
            (its->current.read && its->notes->unknown.empty()))
            continue;

        const node::Image& image = images.find(container.image);
        if (!image.imported && image.flaw == node::Flaw::None) return &container;
    }
    return nullptr;
}

std::shared_ptr<const Assumption> assumptionAbout(const api::Container* container) {
    if (!container) return nullptr;

    const bool isProbed = container->livenessProbe || container->readinessProbe;
    return std::make_shared<const Assumption>(Assumption{container->name.str(),
                                                         container->image.str(), isProbed,
                                                         node::undeclaredProbedPort(*container)});
}

PodPicture pictureOf(const api::Pod& pod, const api::ObjectId& workload, std::int32_t machine,
                     bool nodeReady, bool running) {
    PodPicture out;
    out.ns = pod.meta.ns.str();
    out.name = pod.meta.name.str();
    out.uid = pod.meta.uid.str();
    out.workload = workload.name;
    out.workloadKind = workload.kind;
    out.system = api::isSystemObject(pod);
    out.revision = revisionOf(pod);
    if (!pod.spec->containers.empty()) out.image = pod.spec->containers.front().image.str();
    out.ip = pod.status.podIp.str();
    out.created = pod.meta.creationTime;
    out.machine = machine;
    out.look = lookOf(pod, nodeReady);
    out.phase = api::text(pod.status.phase);
    out.running = running;
    reasonOf(pod, out);
    const api::ResourceList requests = api::podRequests(pod);
    out.resizing = api::isResizing(pod);
    out.cpuMilli = requests.milliCpu();
    out.memory = requests.value(api::names::memory);
    for (const auto& request : requests)
        if (isDevice(request.first.view())) out.devices += requests.value(request.first.view());
    if (const base::Text* calls = pod.meta.annotations.find(callsNote)) out.calls = calls->str();
    out.containers = containersOf(pod);
    for (const api::Text& claim : api::claimsOf(pod)) out.claims.push_back(claim.str());
    return out;
}

} // namespace

bool TolerationPicture::tolerates(std::string_view taint) const {
    const auto [pair, itsEffect] = base::cut(taint, ':');
    const auto [itsKey, itsValue] = base::cut(pair, '=');
    return (effect.empty() || effect == itsEffect) && (key.empty() || key == itsKey) &&
           (!value || *value == itsValue);
}

std::string TolerationPicture::text() const {
    std::string out = key;
    if (value && !value->empty()) out += "=" + *value;
    if (!effect.empty()) out += ":" + effect;
    if (!value) out += out.empty() ? "op=Exists" : " op=Exists";
    if (seconds) out += " for " + std::to_string(*seconds) + "s";
    return out;
}

bool PodPicture::tolerates(std::string_view taint) const {
    return tolerations &&
           std::any_of(tolerations->begin(), tolerations->end(),
                       [&](const TolerationPicture& each) { return each.tolerates(taint); });
}

void PodPictures::shareTolerations(const api::PodSpec& spec, PodPicture& out) {
    if (spec.tolerations.empty()) return;
    if (spec.tolerations != tolerated_) {
        std::vector<TolerationPicture> all;
        for (const api::Toleration& t : spec.tolerations)
            all.push_back({t.key.str(),
                           t.op == "Exists" ? std::nullopt : std::optional(t.value.str()),
                           t.effect.str(), t.tolerationSeconds});
        tolerated_ = spec.tolerations;
        tolerations_ = std::make_shared<const std::vector<TolerationPicture>>(std::move(all));
    }
    out.tolerations = tolerations_;
}

void PodPictures::readHosts(const World& world, std::vector<MachinePicture>& machines) {
    renumbered_ = hosts_.size() != machines.size();
    const bool anyCordoned = std::ranges::any_of(machines, &MachinePicture::unschedulable);
    cordonsTurned_ = std::exchange(anyCordoned_, anyCordoned) != anyCordoned;

    hosts_.resize(machines.size());
    for (std::size_t i = 0; i < machines.size(); ++i) {
        MachinePicture& m = machines[i];
        Host& host = hosts_[i];
        host.turned = host.ready != m.ready;
        host.ready = m.ready;
        host.changed = host.name != m.spec.name || host.id != m.id || host.on != m.on;
        renumbered_ = renumbered_ || host.name != m.spec.name;
        host.name = m.spec.name;
        host.id = m.id;
        host.on = m.on;
        if (!m.on) continue;
        const node::Runtime& now = world.runtime(m.id);
        const sim::Time local = world.localTime(m.id);
        if (host.changed || &now.pods() != &host.runtime.pods() || !host.valid.contains(local)) {
            host.changed = true;
            host.runtime = now;
            host.valid = {};
            for (const auto& pod : now.pods())
                for (const node::ContainerRecord& c : pod->containers)
                    host.valid.narrow(local, {c.current.startedAt, c.current.endsAt});
            host.usedCpuMilli = now.usedCpuMilli(local);
            host.usedMemory = now.usedMemoryBytes(local);
        }
        m.usedCpuMilli = host.usedCpuMilli;
        m.usedMemory = host.usedMemory;
    }
}

// `same`: its object is the one that it was painted from.
void PodPictures::readPod(const World& world, const store::Root& root, const NamesOfMachines& names,
                          WorkloadFinder& workloads, bool same, Pod& pod) {
    // Most pods need no look at their object, which is seldom in the cache.
    const auto read = [&]() -> const api::Pod& { return api::objectAs<api::Pod>(*pod.object); };
    const sim::Time now = world.now();
    bool fresh = !same || pod.waitsForOthers || judged_ || !pod.valid.contains(now) ||
                 reowned_.contains(pod.controller);
    if (!same || renumbered_) {
        const auto at = names.find(read().nodeName.view());
        const std::int32_t machine = at == names.end() ? -1 : at->second;
        fresh = fresh || machine != pod.machine;
        pod.machine = machine;
    }
    const Host* host = pod.machine < 0 ? nullptr : &hosts_[static_cast<std::size_t>(pod.machine)];
    fresh = fresh || (host ? host->turned : cordonsTurned_);
    const api::Container* assumed = nullptr;
    if (fresh || renumbered_ || (host && host->changed)) {
        const node::PodRecord* record =
            host && host->on ? host->runtime.findFor(read().meta) : nullptr;
        if (record && record->ofMachine) record = nullptr; // It is drawn as a process.
        const bool running = record ? record->anyRunning(world.localTime(host->id))
                                    : host && host->on && mirrorsRunningProcess(read());
        assumed = record ? assumedContainerOf(read(), record, world.kubeletOptions().images,
                                              world.localTime(host->id))
                         : nullptr;
        fresh = fresh || running != pod.running || bool(assumed) != bool(pod.picture->assumption);
        pod.recorded = record != nullptr;
        pod.running = running;
    }
    if (!fresh) return;
    const api::Pod& object = read();
    const auto picture = std::make_shared<PodPicture>(
        pictureOf(object, workloads.of(object), pod.machine, host && host->ready, pod.running));
    std::vector<std::string>& policies = picture->policies;
    for (const auto way : {traffic::Policies::Way::In, traffic::Policies::Way::Out})
        for (const api::Text& policy : known_->policies.judging(object, way))
            if (!base::isAmong(policy.view(), policies)) policies.push_back(policy.str());
    shareTolerations(*object.spec, *picture);
    if (same || !(labelled_ == object.meta.labels)) {
        labelled_ = object.meta.labels;
        labels_ = same ? pod.picture->labels : LabelsPicture::of(labelled_);
    }
    picture->labels = labels_;
    picture->assumption = assumptionAbout(assumed);
    Obstacle obstacle;
    if (object.nodeName.empty() && !object.finished())
        obstacle = obstacleOf(root, object, *picture);
    if (picture->look == PodLook::Starting) obstacle = missingVolumeOf(root, object);
    picture->obstacle = std::move(obstacle.says);
    picture->volumeNode = volumeNodeOf(root, object);
    const PodEvidence evidence{root,
                               host && host->on ? host->runtime.findFor(object.meta) : nullptr};
    TimedTrouble found = ownTroubleOf(evidence, object, *picture, obstacle.missing, anyCordoned_);
    pod.valid = {};
    pod.valid.narrow(now, {found.from, found.until});
    if (!found.trouble.empty() && found.from <= now && now < found.until)
        picture->trouble = std::make_shared<const Trouble>(std::move(found.trouble));
    pod.picture = picture;
    pod.controller = controllerNameOf(&object);
    pod.finished = object.finished();
    const bool lacksData = picture->trouble && picture->trouble->has(Trouble::Cause::Data);
    pod.waitsForOthers = lacksData || (object.nodeName.empty() && !api::claimsOf(object).empty());
    pod.cpuMilli = pod.picture->cpuMilli;
    pod.memory = pod.picture->memory;
    pod.devices = pod.picture->devices;
    pod.row = PodRow::of(*pod.picture);
}

// Containers that run although the API has no such pod.
void PodPictures::findStrangers(const World& world) {
    strangers_.clear();
    std::vector<std::pair<const node::PodRecord*, std::size_t>> found; // With their machines.
    for (std::size_t i = 0; i < hosts_.size(); ++i) {
        const Host& host = hosts_[i];
        // As many as the API's pods there: they are these.
        if (!host.on || host.recorded == host.runtime.pods().size()) continue;
        for (const auto& record : host.runtime.pods())
            if (record->anyRunning(world.localTime(host.id))) found.emplace_back(&record.read(), i);
    }
    if (found.empty()) return;
    // A pod of the API may have run elsewhere before a snapshot was restored.
    std::set<std::string_view> unknown;
    for (const auto& [record, machine] : found) unknown.insert(record->uid);
    for (const Pod& pod : pods_) {
        unknown.erase(pod.object->meta.uid);
        if (const base::Text* hash = pod.object->meta.annotations.find(api::mirrorAnnotation))
            unknown.erase(*hash);
    }
    for (const auto& [record, machine] : found) {
        if (!unknown.contains(record->uid)) continue;
        const auto out = std::make_shared<PodPicture>();
        out->ns = record->ns.str();
        out->name = record->name.str();
        out->uid = record->uid.str();
        out->workload = record->workload.str();
        out->ip = record->ip.text();
        out->machine = static_cast<std::int32_t>(machine);
        out->look = PodLook::Unknown;
        out->running = true;
        out->onlyRunning = true;
        out->system = api::isAddOn("DaemonSet", out->ns, out->workload) ||
                      api::isAddOn("Deployment", out->ns, out->workload);
        strangers_.push_back(out);
    }
}

bool PodPictures::podsMayDiffer(const store::Table& table, sim::Time now) const {
    if (judged_ || renumbered_ || cordonsTurned_ || !reowned_.empty() || !valid_.contains(now) ||
        (waitsForOthers_ && !table_.shares(table)) ||
        std::ranges::any_of(hosts_, [](const Host& host) { return host.changed || host.turned; }))
        return true;
    bool differs = false;
    api::forEachChanged(table_, table, api::Kind::Pod,
                        [&](const auto*, const auto*) { differs = true; });
    return differs;
}

void PodPictures::readPods(const World& world, const store::Root& root,
                           const NamesOfMachines& names) {
    for (Host& host : hosts_) {
        host.cpuMilli = host.memory = host.devices = host.pods = 0;
        host.recorded = 0;
    }
    valid_ = {};
    waitsForOthers_ = false;
    const base::Text prefix = api::prefixOf(api::Kind::Pod);
    const std::size_t count = root.table.rank(api::prefixEnd(prefix)) - root.table.rank(prefix);
    WorkloadFinder workloads(root);
    std::vector<Pod> now;
    now.reserve(count);
    // Both are in the order of their keys.
    auto old = pods_.begin();
    auto at = root.table.lowerBound(prefix);
    for (std::size_t i = 0; i < count; ++i, ++at) {
        const auto* object = static_cast<const api::Object*>(at.value().value.get());
        if (old == pods_.end() || old->object.get() != object) {
            if (!api::objectCast<api::Pod>(object)) continue;
            while (old != pods_.end() && old->key < at.key()) ++old;
        }
        const bool same = old != pods_.end() && old->object.get() == object;
        const bool known = same || (old != pods_.end() && old->key == at.key());
        if (known)
            now.push_back(std::move(*old++));
        else
            now.push_back({.key = at.key(), .object = {}, .picture = {}});
        Pod& pod = now.back();
        if (!same) pod.object = api::ObjectRef(object);
        // Pods come over many pictures, and neighbours must share their labels all the same.
        if (!same && now.size() > 1) {
            const Pod& neighbour = now[now.size() - 2];
            labelled_ = neighbour.object->meta.labels;
            labels_ = neighbour.picture->labels;
        }
        readPod(world, root, names, workloads, same, pod);
        if (!known) pod.shown = scope_.shows(pod.picture->ns, pod.picture->system);
        valid_.narrow(world.now(), {pod.valid.since, pod.valid.until});
        waitsForOthers_ = waitsForOthers_ || pod.waitsForOthers;
        if (pod.machine < 0) continue;
        Host& host = hosts_[static_cast<std::size_t>(pod.machine)];
        host.recorded += pod.recorded ? 1 : 0;
        if (pod.finished) continue;
        host.cpuMilli += pod.cpuMilli;
        host.memory += pod.memory;
        host.devices += pod.devices;
        ++host.pods;
    }
    pods_ = std::move(now);
    findStrangers(world);
    scoped_.stale = whole_.stale = true;
}

void PodPictures::list(Picture& picture) {
    const bool whole = picture.scope == PictureScope{.system = true};
    if (!whole && std::exchange(scope_, picture.scope) != picture.scope) {
        for (Pod& pod : pods_) pod.shown = scope_.shows(pod.picture->ns, pod.picture->system);
        scoped_.stale = true;
    }
    Listing& listing = whole ? whole_ : scoped_;
    if (std::exchange(listing.stale, false)) {
        std::vector<const SharedList<PodPicture>::Element*> elements;
        std::vector<PodRow> rows;
        elements.reserve(pods_.size());
        rows.reserve(pods_.size());
        for (const Pod& pod : pods_) {
            if (!whole && !pod.shown) continue;
            elements.push_back(&pod.picture);
            rows.push_back(pod.row);
        }
        for (const auto& stranger : strangers_) {
            if (!picture.scope.shows(stranger->ns, stranger->system)) continue;
            elements.push_back(&stranger);
            rows.push_back(PodRow::of(*stranger));
        }
        const auto element = [&](std::size_t i) -> const auto& {
            return *elements[i];
        };
        listing.pods = SharedList<PodPicture>(elements.size(), element, listing.pods);
        listing.table =
            std::make_shared<const PodTable>(listing.pods, std::move(rows), hosts_.size());
    }
    picture.pods = listing.pods;
    picture.podTable = listing.table;
}

bool PodPictures::followOwners(const store::Table& table) {
    reowned_.clear();
    if (pods_.empty()) return false;
    for (const api::Kind kind : api::workloadKinds())
        api::forEachChanged(table_, table, kind, [&](const auto* was, const auto* is) {
            if (!was || !is || controllerNameOf(was) != controllerNameOf(is))
                reowned_.insert((is ? is : was)->meta.name);
        });
    return !reowned_.empty();
}

void PodPictures::paint(const World& world, const store::Root& root,
                        const base::Ref<const traffic::Known>& rules, Picture& picture) {
    judged_ = known_.get() != rules.get() &&
              (!rules->policies.none() || (known_.get() && !known_->policies.none()));
    known_ = rules;
    readHosts(world, picture.machines);
    if (podsMayDiffer(root.table, world.now())) readPods(world, root, *picture.machineNames);
    table_ = root.table;
    for (std::size_t i = 0; i < hosts_.size(); ++i) {
        MachinePicture& machine = picture.machines[i];
        machine.requestedCpuMilli = hosts_[i].cpuMilli;
        machine.requestedMemory = hosts_[i].memory;
        machine.requestedDevices = hosts_[i].devices;
        machine.pods = hosts_[i].pods;
    }
    list(picture);
}

} // namespace maqueta::cluster
