#include "dump/read/gaps.h"

#include "api/codec/typed.h"
#include "api/kinds/volumes.h"
#include "base/strings.h"
#include "dump/objects/objects.h"
#include "dump/read/members.h"
#include "dump/read/old_versions.h"

#include <algorithm>

namespace maqueta::dump::reading {
namespace {

using api::Kind;
using api::codec::at;

// Unlike textAt(), it copies nothing.
std::string_view viewAt(const Json& tree, const auto&... path) {
    const Json& value = at(tree, path...);
    return value.is_string() ? value.get_ref<const std::string&>() : std::string_view();
}

Kind kindIn(const Json& object) {
    return builtInKind(viewAt(object, "apiVersion"), viewAt(object, "kind"));
}

bool isOfPlatform(std::string_view ns) {
    return ns == "default" || ns.starts_with("kube-") || ns.starts_with("openshift");
}

// The pods of kube-system take room on every node, so answers depend on them.
bool mayBeLeftOut(std::string_view ns) {
    return isOfPlatform(ns) && ns != "kube-system";
}

class GapFinder {
public:
    GapFinder(const std::vector<Json>& objects, bool hasWholeList) : mayBeCut_(!hasWholeList) {
        std::vector<std::pair<Name, const Json*>> living;
        for (const Json& object : objects) {
            const Name name{kindIn(object), viewAt(object, "metadata", "namespace"),
                            viewAt(object, "metadata", "name")};
            note(name, object);
            // What has ended, or is being deleted, may outlive the objects that it names.
            if (at(object, "metadata", "deletionTimestamp").is_null() &&
                !base::isListed(viewAt(object, "status", "phase"), "Succeeded Failed Terminating"))
                living.emplace_back(name, &object);
        }
        for (const auto& [name, object] : living) {
            checkReferences(name, *object);
            checkCounts(name, *object);
        }
    }

    std::vector<base::Sentence> sentences(const Coverage& coverage) && {
        std::vector<base::Sentence> all;
        if (base::Sentence scope = narrowScope(coverage); !scope.empty()) all.push_back(scope);
        for (const std::string_view ns : declared_)
            if (!podsIn_.contains(ns) && !mayBeLeftOut(ns) &&
                (coverage.bundled.empty() ? hasDefaults_
                                          : !coverage.bundled.contains(std::string(ns))))
                absentNamespaces_.emplace(ns);
        tellOf(all, MAQUETA_TEXT("Import", "Namespaces are missing from the dump: {names}."),
               absentNamespaces_);
        tellOf(all,
               MAQUETA_TEXT("Import", "The dump lacks pods that the status of these objects "
                                      "counts: {names}."),
               shortOfPods_);
        std::set<std::string> names;
        for (const auto& [name, user] : absent_)
            names.insert(name.text() + " (" + user.text() + ")");
        tellOf(all,
               MAQUETA_TEXT("Import", "The dump lacks {count} {count|object|objects} that others "
                                      "refer to: {names}."),
               names);
        if (all.empty() && !coverage.hasKnownGap && hasNodeStatus_ &&
            coverage.count("PodList") == 0 &&
            std::ranges::none_of(kinds_, [](Kind kind) { return api::info(kind).hasPods(); }))
            all.push_back({MAQUETA_TEXT("Import", "The dump has no pods, so they may be missing: "
                                                  "get them with --all-namespaces.")});
        return all;
    }

private:
    struct Name {
        Kind kind;
        std::string_view ns, name;

        friend auto operator<=>(const Name&, const Name&) = default;
        std::string text() const {
            std::string all = std::string(api::info(kind).name) + " ";
            return all.append(ns).append(ns.empty() ? "" : "/").append(name);
        }
    };

    void note(const Name& name, const Json& object) {
        present_.insert(name);
        kinds_.insert(name.kind);
        hasWorkloads_ |= bool(api::info(name.kind).workload);
        if (!name.ns.empty()) podsIn_[name.ns] += name.kind == Kind::Pod;
        if (name.kind == Kind::Pod || name.kind == Kind::ReplicaSet)
            for (const Json& owner : at(object, "metadata", "ownerReferences"))
                owned_[{kindIn(owner), name.ns, viewAt(owner, "name")}] +=
                    name.kind == Kind::Pod ? 1 : countAt(object, "status.replicas");
        hasDefaults_ |= (name.kind == Kind::ServiceAccount && name.name == "default") ||
                        (name.kind == Kind::ConfigMap && name.name == "kube-root-ca.crt");
        if (name.kind != Kind::Node) return;
        hasNodeStatus_ |= !at(object, "status").empty();
        hasKubelets_ |= !at(object, "status", "images").empty();
    }

    static std::int64_t countAt(const Json& object, std::string_view path) {
        const Json& value = api::codec::follow(object, path);
        if (value.is_string()) return base::wholeNumber<int>(value.get<std::string>()).value_or(0);
        return value.is_number_integer() ? value.get<int>() : 0;
    }

    // Records the object that `user` refers to, if the dump lacks it.
    void need(const Name& user, Kind kind, std::string_view name, std::string_view ns = {}) {
        if (ns.empty() && api::info(kind).namespaced) ns = user.ns;
        if (name.empty() || present_.contains({kind, ns, name})) return;
        absent_.emplace(Name{kind, ns, name}, user);
        if (!ns.empty() && !podsIn_.contains(ns)) absentNamespaces_.emplace(ns);
    }

    void checkEndpoint(const Name& user, const Json& endpoint) {
        const Json& target = at(endpoint, "targetRef");
        if (viewAt(target, "kind") == "Pod" && at(endpoint, "conditions", "terminating") != true)
            need(user, Kind::Pod, viewAt(target, "name"), viewAt(target, "namespace"));
    }

    void checkOwners(const Name& user, const Json& object) {
        // Somebody may ask kubectl for nodes and pods alone, or write them by hand, without uids.
        // The import rebuilds their controllers.
        const bool expectsWorkloads =
            hasWorkloads_ || (mayBeCut_ && !viewAt(object, "metadata", "uid").empty());
        for (const Json& owner : at(object, "metadata", "ownerReferences")) {
            const Kind kind = kindIn(owner);
            const bool expectedInNamespace =
                (api::info(kind).workload && expectsWorkloads) || kind == Kind::Service;
            if (kind == Kind::Node || (!user.ns.empty() && expectedInNamespace))
                need(user, kind, viewAt(owner, "name"));
        }
    }

    void checkPod(const Name& user, const Json& object) {
        const Json& spec = at(object, "spec");
        if (viewAt(spec, "nodeName").empty()) return;
        need(user, Kind::Node, viewAt(spec, "nodeName"));

        if (viewAt(object, "status", "phase") != "Running") return;
        for (const Json& volume : at(spec, "volumes"))
            need(user, Kind::PersistentVolumeClaim,
                 viewAt(volume, "persistentVolumeClaim", "claimName"));
    }

    void checkReferences(const Name& user, const Json& object) {
        if (user.kind == Kind::Other) return;
        checkOwners(user, object);

        const Json& spec = at(object, "spec");
        const Json& annotations = at(object, "metadata", "annotations");
        const bool isBound = viewAt(object, "status", "phase") == "Bound";
        if (user.kind == Kind::Pod) {
            checkPod(user, object);
        } else if (user.kind == Kind::PersistentVolume && isBound) {
            need(user, Kind::PersistentVolumeClaim, viewAt(spec, "claimRef", "name"),
                 viewAt(spec, "claimRef", "namespace"));
        } else if (user.kind == Kind::PersistentVolumeClaim && isBound) {
            need(user, Kind::PersistentVolume, viewAt(spec, "volumeName"));
            // One class may have been deleted since, and a volume made by hand needs none.
            if (!kinds_.contains(Kind::StorageClass) &&
                !viewAt(annotations, api::names::storageProvisioner).empty())
                need(user, Kind::StorageClass, viewAt(spec, "storageClassName"));
        } else if (user.kind == Kind::Node && !at(object, "status", "volumesAttached").empty() &&
                   annotations.contains("csi.volume.kubernetes.io/nodeid")) {
            need(user, Kind::CSINode, user.name); // It has the limit of attached volumes.
        } else if (user.kind == Kind::EndpointSlice) {
            for (const Json& endpoint : at(object, "endpoints")) checkEndpoint(user, endpoint);
        } else if (user.kind == Kind::Endpoints) {
            for (const Json& subset : at(object, "subsets"))
                for (const Json& address : at(subset, "addresses")) checkEndpoint(user, address);
        } else if (user.kind == Kind::Namespace) {
            declared_.push_back(user.name);
        }
    }

    void checkCounts(const Name& name, const Json& object) {
        bool isShort = false;
        if (const api::WorkloadInfo& row = api::info(name.kind).workload) {
            // Without ReplicaSets, a Deployment's pods cannot be told from the others.
            const std::int64_t has = row.makes != Kind::Pod && !kinds_.contains(row.makes)
                                         ? podsIn_[name.ns]
                                         : owned_[name];
            isShort = countAt(object, name.kind == Kind::Job ? "status.active" : row.current) > has;
        } else if (name.kind == Kind::PodDisruptionBudget) {
            isShort = countAt(object, "status.currentHealthy") > podsIn_[name.ns];
        } else if (name.kind == Kind::ResourceQuota) {
            isShort = countAt(object, "status.used.pods") > podsIn_[name.ns];
        } else if (name.kind == Kind::HorizontalPodAutoscaler) {
            isShort = countAt(object, "status.currentReplicas") > 0 && podsIn_[name.ns] == 0;
        }
        if (isShort) shortOfPods_.insert(name.text());
    }

    base::Sentence narrowScope(const Coverage& coverage) const {
        std::size_t covered = 0;
        if (coverage.isClusterInfo()) {
            // Every cluster has four namespaces, and two of them have no pods.
            if (coverage.count("PodList") < 4 || coverage.emptyPodLists < 2)
                covered = coverage.count("EventList");
        } else if (hasKubelets_ && podsIn_.size() == 1 &&
                   (!podsIn_.contains("kube-system") || kinds_.contains(Kind::Service))) {
            covered = 1; // Real nodes run the system's pods, and "default" has a Service.
        }
        if (covered > 0)
            return {MAQUETA_TEXT("Import", "The dump covers only {count} "
                                           "{count|namespace|namespaces}: make it again with "
                                           "--all-namespaces."),
                    {{"count", std::to_string(covered)}}};
        if (coverage.isMustGather &&
            std::ranges::all_of(podsIn_, [](const auto& each) { return isOfPlatform(each.first); }))
            return {MAQUETA_TEXT("Import", "A must-gather collects the platform's namespaces, so "
                                           "those of applications are missing.")};
        return {};
    }

    std::set<Name> present_;
    std::set<Kind> kinds_;
    std::map<std::string_view, std::int64_t> podsIn_; // Has each namespace that holds an object.
    std::map<Name, std::int64_t> owned_;              // Counts pods.
    std::vector<std::string_view> declared_;          // The Namespace objects.
    bool hasDefaults_ = false; // The dump has a kind of which every namespace holds an object.
    bool hasNodeStatus_ = false;
    bool hasKubelets_ = false;
    bool hasWorkloads_ = false;
    bool mayBeCut_;
    std::map<Name, Name> absent_; // Each with the first object that names it.
    std::set<std::string> absentNamespaces_, shortOfPods_;
};

// Whether a status lacks what every Node or Pod of a real cluster has.
bool isStatusCutOff(const Json& status, Kind kind, bool endsInLine) {
    if (kind == Kind::Node) return endsInLine && !status.contains("conditions");
    return kind == Kind::Pod && !status.empty() &&
           !base::isListed(viewAt(status, "phase"), "Pending Running Succeeded Failed Unknown");
}

} // namespace

std::size_t Coverage::count(const std::string& list) const {
    return lists.contains(list) ? lists.at(list) : 0;
}

// `kubectl cluster-info dump` prints the nodes, and then the same lists for each namespace, even
// if they are empty.
bool Coverage::isClusterInfo() const {
    return !isMustGather && bundled.empty() && count("NodeList") > 0 && count("EventList") > 0 &&
           count("ReplicationControllerList") >= std::max<std::size_t>(count("PodList"), 1);
}

bool affectsAnswers(Kind kind) {
    return kind != Kind::Other && !api::info(kind).group.starts_with("rbac.") &&
           !base::isListed(api::info(kind).name,
                           "Secret ConfigMap ServiceAccount Event Lease CustomResourceDefinition");
}

std::vector<base::Sentence> gapsIn(const std::vector<Json>& objects, const Coverage& coverage) {
    return GapFinder(objects, coverage.hasWholeList).sentences(coverage);
}

// kubectl sorts the keys: metadata ends with the uid, and spec and status follow it.
bool isCutOff(const Json& last, Kind kind, const Json& before, bool endsInLine) {
    const std::string_view uid = viewAt(last, "metadata", "uid");
    const bool followsDumped =
        !at(before, "status").empty() || !viewAt(before, "metadata", "uid").empty();

    if (viewAt(last, "metadata", "name").empty())
        return followsDumped && !last.contains("items") &&
               (endsInLine || last.contains("apiVersion"));
    if (!api::info(kind).has(api::Trait::Status) || kind == Kind::Other)
        return endsInLine && uid.size() < viewAt(before, "metadata", "uid").size();

    const Json& status = at(last, "status");
    if (status.is_object()) {
        const bool mayBeCut = !uid.empty() && (endsInLine || followsDumped);
        return mayBeCut && isStatusCutOff(status, kind, endsInLine);
    }

    // The object has no status, although its kind does.
    if (endsInLine) return followsDumped || !uid.empty();
    if (at(before, "status").empty()) return false;
    const bool lacksSpec = api::info(kind).hasPods() && !last.contains("spec");
    return lacksSpec || !viewAt(last, "metadata", "resourceVersion").empty();
}

} // namespace maqueta::dump::reading
