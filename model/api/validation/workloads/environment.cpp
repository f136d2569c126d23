// Validation of a container's variables, and what they and the files of a volume may refer to.
#include "api/validation/workloads/pod_checks.h"

namespace maqueta::api::validation {
namespace {

// Kubernetes knows these, although it offers some of them neither to variables nor to volumes.
bool isFieldOfPod(const Field& path) {
    return path.isOneOf({"metadata.annotations", "metadata.labels", "metadata.name",
                         "metadata.namespace", "metadata.uid", "spec.nodeName",
                         "spec.restartPolicy", "spec.serviceAccountName", "spec.schedulerName",
                         "status.phase", "status.hostIP", "status.hostIPs", "status.podIP",
                         "status.podIPs"});
}

void checkDivisor(const Field& divisor, const Field& resource) {
    const std::string_view name = resource.text();
    if (!divisor || divisor.is("0") ||
        !(name.starts_with("limits.") || name.starts_with("requests.")))
        return;
    const std::string_view what = name.substr(name.find('.') + 1);
    const auto refuse = [&](std::string_view values, std::string_view of) {
        divisor.invalidAs(resource.shown(), "only divisor's values " + std::string(values) +
                                                " are supported with the " + std::string(of) +
                                                " resource");
    };
    if (what == "cpu" && !divisor.isOneOf({"1m", "1"})) refuse("1m and 1", what);
    if (divisor.isOneOf(
            {"1", "1k", "1M", "1G", "1T", "1P", "1E", "1Ki", "1Mi", "1Gi", "1Ti", "1Pi", "1Ei"}))
        return;
    constexpr std::string_view sizes = "1, 1k, 1M, 1G, 1T, 1P, 1E, 1Ki, 1Mi, 1Gi, 1Ti, 1Pi, 1Ei";
    if (what == "memory") refuse(sizes, what);
    if (what == "ephemeral-storage") refuse(sizes, "local ephemeral storage");
    if (what.starts_with("hugepages-")) refuse(sizes, "hugepages");
}

constexpr std::string_view severalSources = "may not have more than one field specified at a time";

} // namespace

void checkValueFrom(const Field& variable) {
    const Field from = variable["valueFrom"];
    if (!from) return;
    if (const Field reference = from["fieldRef"]) {
        checkFieldReference(reference, {"metadata.name", "metadata.namespace", "metadata.uid",
                                        "spec.nodeName", "spec.serviceAccountName", "status.hostIP",
                                        "status.hostIPs", "status.podIP", "status.podIPs"});
    }
    if (const Field reference = from["resourceFieldRef"]) checkResourceReference(reference, false);
    from.check("EnvVarSource");
    const int sources = from.countOf(
        {"fieldRef", "resourceFieldRef", "configMapKeyRef", "secretKeyRef", "fileKeyRef"});
    if (sources == 0)
        from.invalidAs("\"\"", "must specify one of: `fieldRef`, `resourceFieldRef`, "
                               "`configMapKeyRef` or `secretKeyRef`");
    else if (variable["value"])
        from.invalidAs("\"\"", "may not be specified when `value` is not empty");
    else if (sources > 1)
        from.invalidAs("\"\"", severalSources);
}

void checkEnvFrom(const Field& list) {
    for (const Field& source : list.items()) {
        source.check("EnvFromSource");
        const int sources = source.countOf({"configMapRef", "secretRef"});
        if (sources == 0)
            list.invalidAs("\"\"", "must specify one of: `configMapRef` or `secretRef`");
        if (sources > 1) list.invalidAs("\"\"", severalSources);
    }
}

// Kubernetes checks the name as it checks a prefix, which may end with a dash.
void checkEnvSourceName(const Field& name) {
    name.invalid(dns1123SubdomainErrors(maskTrailingDash(name.text())));
}

void checkFieldReference(const Field& reference, Field::Names known) {
    const Field field = reference["fieldPath"], version = reference["apiVersion"];
    if (!version.need() || !field.need()) return;
    const std::string& path = field.text();
    const auto refuse = [&](const std::string& why) {
        field.invalid("error converting fieldPath: " + why);
    };
    if (!version.is("v1")) return refuse("unsupported pod version: " + version.text());
    const std::size_t open = path.find("['");
    if (open != std::string::npos && open > 0 && open + 4 <= path.size() && path.ends_with("']")) {
        const std::string map = path.substr(0, open);
        std::string key = path.substr(open + 2, path.size() - open - 4);
        if (map == "metadata.annotations")
            key = base::lowerCase(key);
        else if (map != "metadata.labels")
            return refuse("field label does not support subscript: " + path);
        return reference.invalidText(key, qualifiedNameErrors(key));
    }
    // "spec.host" is the first name that the node had.
    const Json name = path == "spec.host" ? "spec.nodeName" : path;
    const Field meant(field.checks(), name, field.path());
    if (!isFieldOfPod(meant)) return refuse("field label not supported: " + path);
    meant.oneOf(known);
}

void checkResourceReference(const Field& reference, bool inVolume) {
    const Field resource = reference["resource"];
    if ((!inVolume || reference["containerName"].need()) && resource.need() &&
        !resource.text().starts_with("limits.hugepages-") &&
        !resource.text().starts_with("requests.hugepages-"))
        resource.oneOf({"limits.cpu", "limits.ephemeral-storage", "limits.memory", "requests.cpu",
                        "requests.ephemeral-storage", "requests.memory"});
    checkDivisor(reference["divisor"], resource);
}

} // namespace maqueta::api::validation
