#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/validation/addresses.h"
#include "api/validation/workloads/pod_checks.h"

namespace maqueta::api::validation {
namespace {

// A template may leave the host's port out, because its pods get it when they are made.
void checkHostNetworkPorts(const Field& spec, bool ofPod) {
    for (const Field& container : spec["containers"].items())
        for (const Field& port : container["ports"].items())
            if (const Field host = port["hostPort"];
                (host || ofPod) && host.number() != port["containerPort"].number())
                host.invalidNumber("must match `containerPort` when `hostNetwork` is true");
}

void checkSearchDomains(const Field& searches) {
    if (searches.size() > 32) searches.invalid("must not have more than 32 search paths");
    std::size_t length = 0;
    for (const Field& search : searches.items()) length += search.text().size() + 1;
    if (length > 2049)
        searches.invalid(
            "must not have more than 2048 characters (including spaces) in the search list");
    for (const Field& search : searches.items()) {
        std::string_view domain = search.text();
        if (domain.ends_with('.')) domain.remove_suffix(1);
        search.checks().invalidText(search.path(), domain, dns1123SubdomainErrors(domain));
    }
}

void checkDnsConfig(const Field& spec) {
    const Field config = spec["dnsConfig"], servers = config["nameservers"];
    if (spec["dnsPolicy"].is("None")) {
        if (!config) return config.required("must provide `dnsConfig` when `dnsPolicy` is None");
        if (!servers.need("must provide at least one DNS nameserver when `dnsPolicy` is None"))
            return;
    }
    if (servers.size() > 3) servers.invalid("must not have more than 3 nameservers");
    for (const Field& server : servers.items()) server.follows(ipErrors);
    checkSearchDomains(config["searches"]);
    for (const Field& option : config["options"].items())
        if (!option["name"]) option.required("must not be empty");
}

void checkPodGates(const Field& spec) {
    for (const Field& gate : spec["readinessGates"].items())
        gate["conditionType"].follows(qualifiedNameErrors);
    NameSet seen;
    for (const Field& gate : spec["schedulingGates"].items()) {
        const Field name = gate["name"].under(gate);
        name.follows(qualifiedNameErrors);
        if (!seen.insert(name.text()).second) name.duplicate();
    }
}

} // namespace

void checkPodSpec(const Field& spec, const ObjectMeta* pod) {
    const auto named = [&](const char* field, Complaints (*rule)(std::string_view)) {
        if (const Field name = spec[field]) name.follows(rule);
    };
    checkContainers(spec, checkVolumes(spec["volumes"], pod ? pod->name.view() : ""));
    if (spec["hostNetwork"]) checkHostNetworkPorts(spec, pod != nullptr);
    checkRequiredChoice(spec["restartPolicy"], {"Always", "OnFailure", "Never"});
    checkRequiredChoice(spec["dnsPolicy"],
                        {"ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"});
    checkLabelMap(spec["nodeSelector"]);
    checkPodSecurity(spec);
    checkPodAffinities(spec["affinity"]);
    checkDnsConfig(spec);
    checkPodGates(spec);
    checkTopologySpread(spec["topologySpreadConstraints"]);
    checkHostProcesses(spec);
    named("serviceAccountName", dns1123SubdomainErrors);
    named("nodeName", dns1123SubdomainErrors);
    checkWithin(spec["activeDeadlineSeconds"], 1, INT32_MAX);
    named("hostname", dns1123LabelErrors);
    named("subdomain", dns1123LabelErrors);
    checkTolerations(spec["tolerations"]);
    for (const Field& alias : spec["hostAliases"].items()) {
        alias["ip"].follows(ipErrors);
        for (const Field& name : alias["hostnames"].items()) name.follows(dns1123SubdomainErrors);
    }
    named("priorityClassName", dns1123SubdomainErrors);
    named("runtimeClassName", dns1123SubdomainErrors);
    if (const Field policy = spec["preemptionPolicy"])
        checkRequiredChoice(policy, {"PreemptLowerPriority", "Never"});
    checkOverhead(spec["overhead"]);
    checkOperatingSystem(spec);
}

void checkTemplateMetadata(const Field& podTemplate) {
    const Field meta = podTemplate["metadata"].under(podTemplate);
    checkLabelMap(meta["labels"]);
    checkAnnotations(meta.checks(), meta["annotations"].path(),
                     codec::stringMapAt(meta.json(), "annotations"));
    checkPodAnnotations(meta["annotations"], podTemplate["spec"]);
}

void checkPodTemplate(const Field& podTemplate) {
    const Field spec = podTemplate["spec"];
    checkTemplateMetadata(podTemplate);
    checkPodSpec(spec, nullptr);
    checkProfilesAgree(podTemplate["metadata"]["annotations"], spec);
    if (const Field list = spec["ephemeralContainers"])
        list.forbidden("ephemeral containers not allowed in pod template");
}

void checkLabelMap(const Field& labels) {
    if (!labels) return;
    StringMap map;
    codec::readInto(labels.json(), map);
    checkLabels(labels.checks(), labels.path(), map);
}

void checkRequiredChoice(const Field& choice, Field::Names supported) {
    if (choice.need()) choice.oneOf(supported);
}

void checkWithin(const Field& number, std::int64_t low, std::int64_t high) {
    if (number && (number.number() < low || number.number() > high))
        number.invalid(rangeError(low, high));
}

void checkNotNegative(const Field& owner, std::initializer_list<const char*> numbers) {
    for (const char* name : numbers)
        if (codec::numberAt(owner.json(), name) < 0) owner[name].notNegative();
}

void checkAtMost(const Field& number, std::int64_t limit, std::string_view detail) {
    if (number.number() > limit) number.invalidNumber(detail);
}

bool isPadded(std::string_view text) {
    constexpr std::string_view blanks = " \t\n\v\f\r";
    return !text.empty() && (blanks.find(text.front()) != std::string_view::npos ||
                             blanks.find(text.back()) != std::string_view::npos);
}

} // namespace maqueta::api::validation
