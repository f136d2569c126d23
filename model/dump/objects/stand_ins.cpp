#include "api/authentication/namespace_objects.h"
#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/import_marks.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/view/references.h"
#include "base/strings.h"
#include "dump/objects/steps.h"
#include "node/pod/needs.h"

namespace maqueta::dump {
namespace {

using api::Kind;
using api::Pod;
using base::Json;
using base::Text;

// A dump may leave a kind out, or the cluster may really lack an object. Something is made up when
// a pod has started with it, or when the dump has nothing of its kind and no pod waits for it.
class StandIns {
public:
    explicit StandIns(Objects& objects) : objects_(objects) {}

    void collect() {
        std::set<std::pair<const void*, bool>> seen;
        for (const Pod* pod : objects_.all<Pod>()) {
            const bool started = pod->status.phase == api::PodPhase::Running;
            if (seen.emplace(pod->spec->rest.get(), started).second)
                collect(*pod, *pod->spec, started, !pod->finished());
            if (pod->status.phase == api::PodPhase::Pending) noteWaiting(*pod);
        }
        for (const Kind kind : api::workloadKinds())
            for (const api::Object* workload : objects_.all(kind)) {
                const auto* set = api::objectCast<api::ReplicaSet>(workload);
                if (set && set->replicas == 0) continue;
                collect(*workload, *api::templateOf(*workload).spec, false, false);
            }
        for (const auto& [key, object] : objects_.byKey())
            if (object->kind == Kind::Ingress || api::kindNameOf(*object) == "Gateway")
                wantSecrets(*object, api::referencesOf(api::encode(*object, 0)));
        // The token of an account that is missing would be deleted.
        for (const api::Object* secret : objects_.all(Kind::Secret)) {
            const api::StringMap& notes = secret->meta.annotations;
            const Text* account = notes.find("kubernetes.io/service-account.name");
            if (!account || account->empty()) continue;
            Wanted& wanted = want(Kind::ServiceAccount, *secret, *account, true);
            if (const Text* uid = notes.find("kubernetes.io/service-account.uid"))
                wanted.content["metadata"]["uid"] = uid->view();
        }
    }

    // Returns how many objects of each kind it has made.
    std::map<std::string, std::size_t> make() {
        std::erase_if(wanted_, [&](const auto& each) {
            const auto& [kind, ns, name] = each.first;
            return !each.second.proven && (each.second.awaited || objects_.hasAny(kind, ns));
        });
        std::map<std::string, std::size_t> made;
        for (auto& [id, wanted] : wanted_) {
            const auto& [kind, ns, name] = id;
            api::Object* object = objects_.find(kind, ns, name);
            if (!object) {
                object = &objects_.standIn(kind, ns, name, std::move(wanted.content), wanted.since);
                ++made[std::string(api::info(kind).name)];
            }
            for (const Text& key : wanted.keys)
                if (!node::lackOf({kind, name, key, {}}, object).empty())
                    editContent(*object, [&](Json& content) { content["data"][key.str()] = ""; });
        }
        return made;
    }

private:
    struct Wanted {
        bool proven = false;
        bool awaited = false;
        sim::Time since;
        std::set<Text> keys;
        Json content;
    };

    Wanted& want(Kind kind, const api::Object& user, const Text& name, bool proven) {
        Wanted& wanted = wanted_[{kind, api::info(kind).namespaced ? user.meta.ns : Text(), name}];
        wanted.proven = wanted.proven || proven;
        wanted.since = std::min(wanted.since, user.meta.creationTime);
        return wanted;
    }

    // Nothing waits for these Secrets, but the application's picture would call them missing.
    void wantSecrets(const api::Object& user, const std::vector<api::Reference>& references) {
        using enum api::Reference::Use;
        for (const api::Reference& each : references)
            if ((each.use == Tls || each.use == PullSecret) && user.meta.ns == each.target.ns)
                want(Kind::Secret, user, each.target.name, false);
    }

    // A pod that exists was admitted, so its account and its classes were there.
    void collect(const api::Object& user, const api::PodSpec& spec, bool started, bool admitted) {
        for (const node::Need& need : node::needsOf(spec)) {
            Wanted& wanted = want(need.kind, user, need.name, started);
            if (!need.key.empty() &&
                (started || !objects_.find(need.kind, user.meta.ns, need.name)))
                wanted.keys.insert(need.key);
        }
        const Json& rest = api::codec::valueOf(spec.rest);
        wantSecrets(user, api::referencesOf(spec, user.meta.ns));
        if (const Text account = api::codec::textAt(rest, "serviceAccountName");
            !account.empty() && account != api::authentication::defaultAccount)
            want(Kind::ServiceAccount, user, account, admitted);
        // Every cluster has the classes of the system, so they stand in for nothing.
        if (const Text& name = spec.priorityClassName;
            !name.empty() && !name.view().starts_with("system-")) {
            Json& content = want(Kind::PriorityClass, user, name, admitted).content;
            if (spec.priority)
                content = {{"value", *spec.priority},
                           {"preemptionPolicy", api::codec::at(rest, "preemptionPolicy")}};
        }
        if (const Text name = api::codec::textAt(rest, "runtimeClassName"); !name.empty()) {
            Json& content = want(Kind::RuntimeClass, user, name, admitted).content;
            content["handler"] = name.view();
            if (!spec.overhead.empty())
                content["overhead"]["podFixed"] = api::codec::treeOf(spec.overhead);
        }
    }

    // A container says what its variables lack. A missing volume shows only by the long wait.
    void noteWaiting(const Pod& pod) {
        if (pod.nodeName.empty()) return;
        std::string said;
        bool mounting = pod.meta.creationTime < sim::Time() - sim::minutes(2);
        for (const auto* list : {&pod.status.initContainerStatuses, &pod.status.containerStatuses})
            for (const api::ContainerStatus& container : **list) {
                const api::ContainerState& state = container.state;
                if (state.reason == "CreateContainerConfigError") said += state.message;
                mounting = mounting && (state.reason == "ContainerCreating" ||
                                        state.reason == "PodInitializing");
            }
        for (const node::Need& need : node::needsOf(*pod.spec))
            if (need.volume.empty() ? base::contains(said, need.name.view()) : mounting)
                want(need.kind, pod, need.name, false).awaited = true;
    }

    Objects& objects_;
    std::map<std::tuple<Kind, Text, Text>, Wanted> wanted_;
};

void addNamespaces(Objects& objects) {
    std::map<Text, sim::Time> since;
    for (const std::string_view name : api::systemNamespaces) since[name] = {};
    for (const auto& [key, object] : objects.byKey())
        if (const Text& ns = object->meta.ns; !ns.empty())
            since[ns] = std::min(since[ns], object->meta.creationTime);
    for (const auto& [name, time] : since) {
        if (objects.find(Kind::Namespace, {}, name)) continue;
        Json content;
        content["spec"]["finalizers"].push_back(api::names::finalizerKubernetes);
        objects.standIn(Kind::Namespace, {}, name, std::move(content), time);
    }
}

// Controllers would put these two into every namespace, and the model's own certificate into the
// second. They are what every cluster has, so they bear no mark.
void furnishNamespaces(Objects& objects) {
    namespace usual = api::authentication;
    for (const api::Object* space : objects.all(Kind::Namespace)) {
        if (space->meta.terminating()) continue;
        const auto ensure = [&](Kind kind, std::string_view name, Json manifest) {
            const api::Object* there = objects.find(kind, space->meta.name, name);
            if (there && kind == Kind::ServiceAccount) return;
            objects
                .standIn(kind, space->meta.name, name, std::move(manifest),
                         space->meta.creationTime)
                .meta.annotations.erase(api::assumedMark);
        };
        ensure(Kind::ServiceAccount, usual::defaultAccount, usual::defaultAccountManifest());
        ensure(Kind::ConfigMap, usual::rootCertificateMap, usual::rootCertificateManifest());
    }
}

} // namespace

void addStandIns(Objects& objects, document::Origin& origin) {
    StandIns standIns(objects);
    standIns.collect();
    tellOf(origin.assumed,
           MAQUETA_TEXT("Import", "The dump lacks these objects, which pods need, so empty ones "
                                  "stand in for them: {names}."),
           standIns.make());
}

void addUsualObjects(Objects& objects) {
    for (const api::SystemPriority& priority : api::systemPriorities)
        if (!objects.find(Kind::PriorityClass, {}, priority.name))
            objects.standIn(Kind::PriorityClass, {}, priority.name,
                            {{"value", priority.value}, {"description", priority.description}});
    addNamespaces(objects);
    furnishNamespaces(objects);
}

} // namespace maqueta::dump
