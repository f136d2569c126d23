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

// It may be the root, and its parts may have underscores. `domain` lacks the last dot of `whole`.
bool isRelaxedDomain(std::string_view whole, std::string_view domain) {
    const std::string bare = base::replaced('.' + std::string(domain), "._", ".").substr(1);
    return whole == "." || dns1123SubdomainErrors(base::replaced(bare, "_", "-")).empty();
}

void checkSearchDomains(const Field& searches) {
    std::size_t length = 0;
    for (const Field& search : searches.items()) length += search.text().size() + 1;
    if (length > 2049)
        searches.invalid(
            "must not have more than 2048 characters (including spaces) in the search list");
    for (const Field& search : searches.items()) {
        std::string_view domain = search.text();
        if (domain.ends_with('.')) domain.remove_suffix(1);
        if (!search.enables(Feature::RelaxedDNSSearchValidation) ||
            !isRelaxedDomain(search.text(), domain))
            search.invalidText(domain, dns1123SubdomainErrors(domain));
    }
}

} // namespace

void checkDnsConfig(const Field& spec) {
    const Field config = spec["dnsConfig"], servers = config["nameservers"];
    if (spec["dnsPolicy"].is("None")) {
        if (!config) return config.required("must provide `dnsConfig` when `dnsPolicy` is None");
        if (!servers.need("must provide at least one DNS nameserver when `dnsPolicy` is None"))
            return;
    }
    config.check("PodDNSConfig");
    checkSearchDomains(config["searches"]);
    for (const Field& option : config["options"].items())
        if (!option["name"]) option.required("must not be empty");
}

void checkSchedulingGates(const Field& gates) {
    NameSet seen;
    for (const Field& gate : gates.items()) {
        const Field name = gate["name"].under(gate);
        name.follows(qualifiedNameErrors);
        name.unique(seen);
    }
}

void checkPodSpec(const Field& spec, const ObjectMeta* pod) {
    checkContainers(spec, checkVolumes(spec["volumes"], pod ? pod->name.view() : ""));
    if (spec["hostNetwork"]) checkHostNetworkPorts(spec, pod != nullptr);
    checkPodLevelResources(spec);
    checkClaimsAreNamed(spec);
    spec.check("PodSpec");
    if (spec["hostUsers"].json() == false) spec.check("PodSpec", "ownUsers");
    for (const Field& container : allContainers(spec))
        if (const Field mount = container["securityContext"]["procMount"];
            mount.is("Unmasked") && spec["hostUsers"].json() != false)
            mount.invalid("`hostUsers` must be false to use `Unmasked`");
    for (const char* other : {"setHostnameAsFQDN", "hostNetwork"})
        if (spec[other].isTrue())
            spec["hostnameOverride"].forbid(std::string("may not be specified when ") + other +
                                            " is true");
    for (const Field& volume : spec["volumes"].items())
        if (pod && volume["image"]) volume["image"]["reference"].need();
}

void checkTemplateMetadata(const Field& podTemplate) {
    const Field meta = podTemplate["metadata"].under(podTemplate);
    checkLabelMap(meta["labels"]);
    checkAnnotationMap(meta["annotations"]);
    checkPodAnnotations(meta["annotations"], podTemplate["spec"]);
}

void checkPodTemplate(const Field& podTemplate) {
    const Field spec = podTemplate["spec"];
    checkTemplateMetadata(podTemplate);
    checkPodSpec(spec, nullptr);
    checkProfilesAgree(podTemplate["metadata"]["annotations"], spec);
    spec["ephemeralContainers"].forbid("ephemeral containers not allowed in pod template");
}

void checkLabelMap(const Field& labels) {
    if (!labels) return;
    StringMap map;
    codec::readInto(labels.json(), map);
    checkLabels(labels.checks(), labels.path(), map);
}

void checkAnnotationMap(const Field& annotations) {
    if (!annotations) return;
    StringMap map;
    codec::readInto(annotations.json(), map);
    checkAnnotations(annotations.checks(), annotations.path(), map);
}

void checkAtMost(const Field& number, std::int64_t limit, std::string_view detail) {
    if (number.number() > limit) number.invalidNumber(detail);
}

bool isPadded(std::string_view text) {
    return base::trimmed(text) != text;
}

} // namespace maqueta::api::validation
