#include "api/later_remarks.h"

#include "api/codec/parts.h"
#include "api/schema/later_fields.h"
#include "api/schema/schema.h"
#include "api/view/manifests.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {
namespace {

using base::Json;

// Of the fields that came after the oldest version, the model acts on these.
constexpr std::string_view simulatedLaterFields =
    "PodSpec.resources Container.resizePolicy Container.restartPolicyRules EndpointHints.forNodes";

// A default value is what a cluster without the field does, too. The status is the cluster's own.
std::vector<schema::LaterField> fieldsThatMatterAfter(Version version, const Json& object) {
    const schema::Struct* type = schema::structOf(
        findKind(codec::textAt(object, "apiVersion"), codec::textAt(object, "kind")));
    if (!type) return {};
    std::vector<schema::LaterField> fields = schema::fieldsAfter(version, object, *type);
    std::erase_if(fields, [&](const schema::LaterField& later) {
        const Json& value = object[later.owner / later.field->name];
        return later.path.starts_with("status.") || value.empty() ||
               (later.field->gate == Feature::UserNamespacesSupport && value == true);
    });
    return fields;
}

// The paths of the restart policies of containers that are no sidecars.
std::vector<std::string> ownRestartPolicies(const Json& object) {
    std::vector<std::string> paths;
    const Located pod = templateOf(object);
    std::string spec = (pod.pointer + "/spec/").substr(1);
    std::ranges::replace(spec, '/', '.');
    for (const std::string list : {"containers", "initContainers"}) {
        const std::vector<Located> containers = pod.all("spec." + list);
        for (std::size_t i = 0; i < containers.size(); ++i)
            if (const Json& policy = codec::at(containers[i].value, "restartPolicy");
                !policy.is_null() && (list == "containers" || policy != "Always"))
                paths.push_back(spec + list + '[' + std::to_string(i) + "].restartPolicy");
    }
    return paths;
}

Remark remarkOnDropped(const std::string& path, Version sentTo, Version first) {
    const base::Sentence says{
        MAQUETA_TEXT("Treatment", "Kubernetes {version} drops {field} by default"),
        {{"version", sentTo.text()}, {"field", path.substr(path.rfind('.') + 1)}}};
    return first <= newestVersion ? Remark{path, withAdviceToChoose(first, says), first}
                                  : Remark{path, says};
}

// "spec.containers[0].env" for the pointer "/spec/containers/0/env".
std::string dottedPathOf(const Located& part) {
    std::string path;
    for (const std::string_view step : base::wordsOf(part.pointer, "/")) {
        if (step.find_first_not_of("0123456789") == step.npos)
            path.append("[").append(step).append("]");
        else
            path.append(path.empty() ? "" : ".").append(step);
    }
    return path;
}

void remarkOnPodLimits(const Json& object, std::vector<Remark>& remarks) {
    static constexpr char says[] = MAQUETA_TEXT(
        "Treatment", "its limits apply to each container, where a real kubelet limits their sum");

    const Located resources = templateOf(object).at("spec.resources");
    if (!resources.at("limits").value.empty()) remarks.push_back({dottedPathOf(resources), {says}});
}

void remarkOnRestartOfAll(const Json& object, std::vector<Remark>& remarks) {
    static constexpr char says[] =
        MAQUETA_TEXT("Treatment", "only the container that has ended is restarted");

    for (const Located& container : containersOf(object))
        for (const Located& action : container.all("restartPolicyRules.action"))
            if (action.value == "RestartAllContainers")
                remarks.push_back({dottedPathOf(action), {says}});
}

void remarkOnTopologyLabels(const Json& object, std::vector<Remark>& remarks) {
    static constexpr char says[] =
        MAQUETA_TEXT("Treatment", "the pod does not get its node's zone and region labels, which "
                                  "Kubernetes copies from 1.35 on");

    for (const std::string reader :
         {"containers.env.valueFrom", "initContainers.env.valueFrom", "volumes.downwardAPI.items",
          "volumes.projected.sources.downwardAPI.items"})
        for (const Located& field : templateOf(object).all("spec." + reader + ".fieldRef"))
            if (field.text("fieldPath").starts_with("metadata.labels['topology.kubernetes.io/"))
                remarks.push_back({dottedPathOf(field), {says}});
}

} // namespace

std::vector<Remark> remarksOnLaterFields(const Json& object, std::optional<Version> sentTo) {
    std::vector<Remark> remarks;
    for (const schema::LaterField& later : fieldsThatMatterAfter(oldestVersion, object)) {
        if (const Version first = later.field->keptFrom(); sentTo && first > *sentTo)
            remarks.push_back(remarkOnDropped(later.path, *sentTo, first));
        else if (!base::isListed(std::string(later.record) + '.' + later.field->name,
                                 simulatedLaterFields))
            remarks.push_back(
                {later.path,
                 {MAQUETA_TEXT("Treatment", "{field} is stored, and its effect is not simulated"),
                  {{"field", later.field->name}}}});
    }
    // All versions have this field, for sidecars.
    if (sentTo && !sentTo->has(Feature::ContainerRestartRules))
        for (const std::string& path : ownRestartPolicies(object))
            remarks.push_back(
                remarkOnDropped(path, *sentTo, firstWith(Feature::ContainerRestartRules)));

    const Version version = sentTo.value_or(newestVersion);
    if (version.has(Feature::PodLevelResources)) remarkOnPodLimits(object, remarks);
    if (version.has(Feature::ContainerRestartRules)) remarkOnRestartOfAll(object, remarks);
    if (version.has(Feature::PodTopologyLabelsAdmission)) remarkOnTopologyLabels(object, remarks);
    return remarks;
}

std::optional<Version> laterVersionThatKeeps(const Json& object, Version own,
                                             const std::function<bool(Version)>& accepts) {
    const auto isDropped = [](const Remark& remark) { return remark.keptBy.has_value(); };
    return laterVersionThat(own, [&](Version later) {
        return accepts(later) &&
               std::ranges::none_of(remarksOnLaterFields(object, later), isDropped);
    });
}

} // namespace maqueta::api
