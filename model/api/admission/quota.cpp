#include "api/admission/quota.h"

#include "api/codec/typed.h"
#include "api/defaulting/defaults.h"
#include "api/kinds/pod.h"
#include "api/names.h"
#include "api/selectors/selector_json.h"

#include <algorithm>
#include <array>
#include <set>

namespace maqueta::api {
namespace {

using base::Json;
using base::Quantity;

const Json* specIn(const Object& object) {
    return member(object.rest ? &object.rest->value : nullptr, "spec");
}

ResourceList amountsIn(const Json* json) {
    ResourceList amounts;
    if (json) codec::readInto(*json, amounts);
    return amounts;
}

// The same sum and maximum as for requests, over the limits.
ResourceList podLimits(PodSpec spec) {
    for (auto* list : {&spec.containers, &spec.initContainers})
        for (Container& container : *list) container.requests = container.limits;
    return podRequests(spec);
}

void addUse(ResourceList& use, const std::string& name, Quantity amount) {
    const Quantity* known = use.find(name);
    use.set(name, known ? *known + amount : amount);
}

void addPod(ResourceList& use, const Pod& pod) {
    if (pod.finished()) return;
    const Quantity one = Quantity::fromMilli(1000);
    use.set("pods", one);
    use.set("count/pods", one);
    for (const auto& [name, amount] : podRequests(*pod.spec)) {
        addUse(use, "requests." + name.str(), amount);
        if (name == names::cpu || name == names::memory || name == names::ephemeralStorage)
            use.set(name, amount);
    }
    for (const auto& [name, amount] : podLimits(*pod.spec))
        addUse(use, "limits." + name.str(), amount);
}

void addService(ResourceList& use, const Object& service) {
    const Text type = textMember(specIn(service), "type");
    const Json* ports = member(specIn(service), "ports");
    if (type == "LoadBalancer") use.set("services.loadbalancers", Quantity::fromMilli(1000));
    if ((type == "LoadBalancer" || type == "NodePort") && ports && ports->is_array())
        use.set("services.nodeports",
                Quantity::fromMilli(static_cast<std::int64_t>(ports->size()) * 1000));
}

void addClaim(ResourceList& use, const Object& claim) {
    const Json* resources = member(specIn(claim), "resources");
    const ResourceList requests = amountsIn(member(resources, "requests"));
    const Quantity* storage = requests.find("storage");
    if (!storage) return;
    use.set("requests.storage", *storage);
    const Text name = textMember(specIn(claim), "storageClassName");
    if (name.empty()) return;
    const std::string prefix = name + ".storageclass.storage.k8s.io/";
    use.set(prefix + "requests.storage", *storage);
    use.set(prefix + "persistentvolumeclaims", Quantity::fromMilli(1000));
}

bool matchesScope(std::string_view scope, const Pod& pod) {
    const bool bestEffort = qosClassOf(*pod.spec) == "BestEffort";
    const bool ends = pod.spec->activeDeadlineSeconds.has_value();
    if (scope == "BestEffort") return bestEffort;
    if (scope == "NotBestEffort") return !bestEffort;
    if (scope == "Terminating") return ends;
    if (scope == "NotTerminating") return !ends;
    if (scope == "PriorityClass") return !pod.spec->priorityClassName.empty();
    return false;
}

bool matchesExpression(const Json& expression, const Pod& pod) {
    const Text scope = textMember(&expression, "scopeName");
    const Text op = textMember(&expression, "operator");
    if (scope != "PriorityClass") return matchesScope(scope, pod);
    const Json* values = member(&expression, "values");
    const auto named = [&] {
        return values && values->is_array() &&
               std::find(values->begin(), values->end(), pod.spec->priorityClassName.view()) !=
                   values->end();
    };
    if (op == "In") return named();
    if (op == "NotIn") return !named();
    return pod.spec->priorityClassName.empty() == (op == "DoesNotExist");
}

// Every container must say how much it needs of what is limited (PodEvaluator.Constraints).
std::string missingAmounts(const ResourceList& hard, const Pod& pod) {
    std::string missing;
    for (const auto& [name, limit] : hard) {
        const std::string_view full = name;
        const std::size_t dot = full.find('.');
        const std::string_view kind =
            dot == std::string_view::npos ? "requests" : full.substr(0, dot);
        const std::string_view resource =
            dot == std::string_view::npos ? full : full.substr(dot + 1);
        if ((resource != names::cpu && resource != names::memory) ||
            (kind != "requests" && kind != "limits"))
            continue;
        std::set<std::string> silent;
        for (const Container& container : pod.spec->containers)
            if (!(kind == "limits" ? container.limits : container.requests).find(resource))
                silent.insert(container.name.str());
        if (silent.empty()) continue;
        std::string who;
        for (const std::string& container : silent) who += (who.empty() ? "" : ",") + container;
        missing += (missing.empty() ? "" : "; ") + name + " for: " + who;
    }
    return missing.empty() ? missing : "must specify " + missing;
}

// "pods=1,requests.cpu=600m"
void addAmount(std::string& text, const Text& name, const Quantity& amount) {
    text += (text.empty() ? "" : ",") + name + "=" + amount.text();
}

// --- limits

class Complaint {
public:
    void add(std::string text) { all_.push_back(std::move(text)); }
    std::string text() const {
        if (all_.size() < 2) return all_.empty() ? std::string() : all_.front();
        std::string joined;
        for (const std::string& one : all_) joined += (joined.empty() ? "" : ", ") + one;
        return "[" + joined + "]";
    }

private:
    std::vector<std::string> all_;
};

// One entry of spec.limits against what a container, a pod or a claim asks for.
void judgeLimit(Complaint& wrong, const Json& limit, const ResourceList& requests,
                const ResourceList& limits) {
    const std::string type = textMember(&limit, "type").str();
    const bool claims = type == "PersistentVolumeClaim";
    for (const auto& [name, least] : amountsIn(member(&limit, "min"))) {
        const Quantity* request = requests.find(name);
        const Quantity* most = limits.find(name);
        const std::string rule = "minimum " + name + " usage per " + type + " is " + least.text();
        if (!request)
            wrong.add(rule + ".  No request is specified");
        else if (*request < least)
            wrong.add(rule + ", but request is " + request->text());
        else if (most && *most < least)
            wrong.add(rule + ", but limit is " + most->text());
    }
    for (const auto& [name, top] : amountsIn(member(&limit, "max"))) {
        const Quantity* request = requests.find(name);
        const Quantity* most = limits.find(name);
        const std::string rule = "maximum " + name + " usage per " + type + " is " + top.text();
        if (claims ? !request : !most)
            wrong.add(rule + (claims ? ".  No request is specified" : ".  No limit is specified"));
        else if (!claims && *most > top)
            wrong.add(rule + ", but limit is " + most->text());
        else if (request && *request > top)
            wrong.add(rule + ", but request is " + request->text());
    }
    for (const auto& [name, ratio] : amountsIn(member(&limit, "maxLimitRequestRatio"))) {
        const Quantity* request = requests.find(name);
        const Quantity* most = limits.find(name);
        const std::string rule =
            name + " max limit to request ratio per " + type + " is " + ratio.text();
        if (!request || request->isZero()) {
            wrong.add(rule + ", but no request is specified or request is 0");
        } else if (!most || most->isZero()) {
            wrong.add(rule + ", but no limit is specified or limit is 0");
        } else {
            const double its = static_cast<double>(most->milliValue()) /
                               static_cast<double>(request->milliValue());
            if (its * 1000 > static_cast<double>(ratio.milliValue()))
                wrong.add(rule + ", but provided ratio is " + std::to_string(its));
        }
    }
}

// Fills in what a container does not say; notes it as the annotation has it.
void defaultAmounts(ResourceList& amounts, const ResourceList& defaults, const char* what,
                    const Container& container, std::vector<std::string>& notes) {
    std::string set;
    for (const auto& [name, amount] : defaults) {
        if (amounts.find(name)) continue;
        amounts.set(name, amount);
        set += (set.empty() ? "" : ", ") + name.str();
    }
    if (!set.empty()) notes.push_back(set + " " + what + " for container " + container.name);
}

// defaultContainerResourceRequirements, mergePodResourceRequirements
bool defaultContainers(const Json& limit, Pod& pod) {
    const ResourceList requests = amountsIn(member(&limit, "defaultRequest"));
    const ResourceList limits = amountsIn(member(&limit, "default"));
    if (requests.empty() && limits.empty()) return false;
    std::vector<std::string> notes;
    PodSpec spec = *pod.spec;
    for (auto* list : {&spec.containers, &spec.initContainers})
        for (Container& container : *list) {
            defaultAmounts(container.requests, requests, "request", container, notes);
            defaultAmounts(container.limits, limits, "limit", container, notes);
        }
    if (notes.empty()) return false;
    pod.spec = sim::Cow<PodSpec>(std::move(spec));
    std::string text = "LimitRanger plugin set: ";
    for (const std::string& note : notes) text += (&note == &notes.front() ? "" : "; ") + note;
    pod.meta.annotations.set("kubernetes.io/limit-ranger", text);
    return true;
}

void limitPod(Complaint& wrong, const Json& limit, const Pod& pod) {
    const Text type = textMember(&limit, "type");
    if (type == "Pod")
        return judgeLimit(wrong, limit, podRequests(*pod.spec), podLimits(*pod.spec));
    if (type != "Container") return;
    for (const auto* list : {&pod.spec->containers, &pod.spec->initContainers})
        for (const Container& container : *list)
            judgeLimit(wrong, limit, container.requests, container.limits);
}

} // namespace

ResourceList usageOf(const Object& object) {
    ResourceList use;
    if (const auto* pod = objectCast<Pod>(&object)) {
        addPod(use, *pod);
        return use;
    }
    const Quantity one = Quantity::fromMilli(1000);
    const KindInfo& kind = info(object.kind);
    use.set("count/" + kind.qualifiedPlural(), one);
    constexpr std::array<Kind, 6> ownNames{Kind::Service,       Kind::ConfigMap,
                                           Kind::Secret,        Kind::ReplicationController,
                                           Kind::ResourceQuota, Kind::PersistentVolumeClaim};
    if (std::find(ownNames.begin(), ownNames.end(), object.kind) != ownNames.end())
        use.set(kind.plural, one);
    if (object.kind == Kind::Service) addService(use, object);
    if (object.kind == Kind::PersistentVolumeClaim) addClaim(use, object);
    return use;
}

bool quotaCovers(const Object& quota, const Object& object) {
    const Json* spec = specIn(quota);
    const Json* scopes = member(spec, "scopes");
    const Json* expressions = member(member(spec, "scopeSelector"), "matchExpressions");
    const auto* pod = objectCast<Pod>(&object);
    if (scopes && scopes->is_array())
        for (const Json& scope : *scopes)
            if (!pod || !scope.is_string() || !matchesScope(scope.get<std::string>(), *pod))
                return false;
    if (expressions && expressions->is_array())
        for (const Json& expression : *expressions)
            if (!pod || !matchesExpression(expression, *pod)) return false;
    return true;
}

ResourceList hardOf(const Object& quota) {
    return amountsIn(member(specIn(quota), "hard"));
}

ResourceList usedOf(const Object& quota) {
    const Json* status = member(quota.rest ? &quota.rest->value : nullptr, "status");
    return amountsIn(member(status, "used"));
}

ObjectRef withUse(const ObjectRef& quota, const ResourceList& used) {
    Json content = quota->rest ? quota->rest->value : Json::object();
    content["status"]["hard"] = codec::treeOf(hardOf(*quota));
    content["status"]["used"] = codec::treeOf(used);
    if (quota->rest && content == quota->rest->value) return quota;
    base::Ref<Object> next = quota->copy();
    next->rest = base::shareJson(std::move(content));
    return next;
}

QuotaVerdict judgeQuota(const ObjectRef& quota, const Object& object) {
    if (!quotaCovers(*quota, object)) return {};
    const ResourceList hard = hardOf(*quota);
    const ResourceList use = usageOf(object);
    const std::string& name = quota->meta.name.str();
    if (const auto* pod = objectCast<Pod>(&object))
        if (const std::string missing = missingAmounts(hard, *pod); !missing.empty())
            return {"failed quota: " + name + ": " + missing, {}};
    ResourceList used = usedOf(*quota);
    std::string requested, before, limited, unknown;
    bool counts = false;
    for (const auto& [resource, limit] : hard) {
        const Quantity* its = use.find(resource);
        if (!its) continue;
        counts = true;
        const Quantity* known = used.find(resource);
        if (!known) {
            unknown += (unknown.empty() ? "" : ",") + resource.str();
            continue;
        }
        const Quantity old = *known;
        const Quantity next = old.isZero() ? *its : old + *its;
        if (next > limit && its->sign() > 0) {
            addAmount(requested, resource, *its);
            addAmount(before, resource, old);
            addAmount(limited, resource, limit);
        }
        used.set(resource, next);
    }
    if (!unknown.empty())
        return {"status unknown for quota: " + name + ", resources: " + unknown, {}};
    if (!requested.empty())
        return {"exceeded quota: " + name + ", requested: " + requested + ", used: " + before +
                    ", limited: " + limited,
                {}};
    return {{}, counts ? withUse(quota, used) : ObjectRef()};
}

bool setLimitDefaults(const Object& limitRange, Pod& pod) {
    const Json* limits = member(specIn(limitRange), "limits");
    if (!limits || !limits->is_array()) return false;
    bool changed = false;
    for (const Json& limit : *limits)
        if (textMember(&limit, "type") == "Container")
            changed = defaultContainers(limit, pod) || changed;
    return changed;
}

std::string judgeLimits(const Object& limitRange, const Object& object) {
    const Json* limits = member(specIn(limitRange), "limits");
    if (!limits || !limits->is_array()) return {};
    Complaint wrong;
    const Json* resources = member(specIn(object), "resources");
    for (const Json& limit : *limits) {
        if (const auto* pod = objectCast<Pod>(&object))
            limitPod(wrong, limit, *pod);
        else if (textMember(&limit, "type") == "PersistentVolumeClaim")
            judgeLimit(wrong, limit, amountsIn(member(resources, "requests")), {});
    }
    return wrong.text();
}

} // namespace maqueta::api
