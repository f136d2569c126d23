// Validation of the security contexts of a pod and of its containers.
#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

void checkUserOrGroup(const Field& id) {
    checkWithin(id, 0, INT32_MAX);
}

void checkSeccompProfile(const Field& profile) {
    if (!profile) return;
    const Field type = profile["type"], file = profile["localhostProfile"];
    if (type.need("type is required when seccompProfile is set"))
        type.oneOf({"Localhost", "RuntimeDefault", "Unconfined"});
    if (!type.is("Localhost")) {
        if (file)
            file.invalidAs("core.SeccompProfile{}",
                           "can only be set when seccomp type is Localhost");
    } else if (!file) {
        file.required("must be set when seccomp type is Localhost");
    } else {
        checkDescendingPath(file);
    }
}

void checkAppArmorProfile(const Field& profile) {
    if (!profile) return;
    const Field type = profile["type"], file = profile["localhostProfile"];
    if (type.is("Localhost")) {
        file.need("must be set when AppArmor type is Localhost");
        if (isPadded(file.text())) file.invalid("must not be padded with whitespace");
        if (file.text().size() > 4095) file.checks().tooLong(file.path(), 4095);
    } else if (type.isOneOf({"RuntimeDefault", "Unconfined"})) {
        if (file) file.invalid("can only be set when AppArmor type is Localhost");
    } else if (type.need("type is required when appArmorProfile is set")) {
        type.unsupported({"Localhost", "RuntimeDefault", "Unconfined"});
    }
}

// `name` has dots between its parts.
bool isSysctlName(std::string_view name) {
    const auto isEdge = [](char c) { return (c >= 'a' && c <= 'z') || (c >= '0' && c <= '9'); };
    const auto isInner = [&](char c) { return isEdge(c) || c == '-' || c == '_'; };
    for (const std::string_view part : splitAt(name, '.'))
        if (part.empty() || !isEdge(part.front()) || !isEdge(part.back()) ||
            !std::all_of(part.begin(), part.end(), isInner))
            return false;
    return name.size() <= 253;
}

// component-helpers/node/util/sysctl/namespace.go
bool isIpcSysctl(std::string_view name) {
    constexpr std::string_view ofKernel[] = {"sem", "shmall", "shmmax", "shmmni", "shm_rmid_forced",
                                             "shm", "msgmax", "msgmnb", "msgmni", "msg"};
    return name.starts_with("fs.mqueue.") ||
           (name.starts_with("kernel.") && std::find(std::begin(ofKernel), std::end(ofKernel),
                                                     name.substr(7)) != std::end(ofKernel));
}

void checkSysctls(const Field& spec) {
    NameSet names;
    for (const Field& sysctl : spec["securityContext"]["sysctls"].items()) {
        const Field name = sysctl["name"];
        std::string dotted = name.text();
        std::replace(dotted.begin(), dotted.end(), '/', '.');
        if (!name.need()) continue;
        if (!isSysctlName(dotted))
            name.invalid(
                R"(must have at most 253 characters and match regex )"
                R"(^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$)");
        else if (!names.insert(name.text()).second)
            name.duplicate();
        if (spec["hostNetwork"] && dotted.starts_with("net."))
            name.invalid("may not be specified when 'hostNetwork' is true");
        if (spec["hostIPC"] && isIpcSysctl(dotted))
            name.invalid("may not be specified when 'hostIPC' is true");
    }
}

} // namespace

void checkPodSecurity(const Field& spec) {
    const Field security = spec["securityContext"];
    for (const char* name : {"fsGroup", "runAsUser", "runAsGroup"})
        checkUserOrGroup(security[name]);
    for (const Field& group : security["supplementalGroups"].items()) checkUserOrGroup(group);
    if (spec["hostPID"] && spec["shareProcessNamespace"].json() == true)
        security["shareProcessNamespace"].invalidAs(
            "true", "ShareProcessNamespace and HostPID cannot both be enabled");
    checkSysctls(spec);
    if (const Field policy = security["fsGroupChangePolicy"])
        policy.oneOf({"Always", "OnRootMismatch"});
    checkSeccompProfile(security["seccompProfile"]);
    checkWindowsOptions(security["windowsOptions"]);
    checkAppArmorProfile(security["appArmorProfile"]);
}

void checkContainerSecurity(const Field& security) {
    if (!security) return;
    for (const char* name : {"runAsUser", "runAsGroup"}) checkUserOrGroup(security[name]);
    checkSeccompProfile(security["seccompProfile"]);
    if (security["allowPrivilegeEscalation"].json() == false) {
        const auto refuse = [&](const std::string& other) {
            security.invalidAs("core.SecurityContext{}",
                               "cannot set `allowPrivilegeEscalation` to false and " + other);
        };
        if (security["privileged"].json() == true) refuse("`privileged` to true");
        if (security["capabilities"]["add"].has("CAP_SYS_ADMIN"))
            refuse("`capabilities.Add` CAP_SYS_ADMIN");
    }
    checkWindowsOptions(security["windowsOptions"]);
    checkAppArmorProfile(security["appArmorProfile"]);
}

} // namespace maqueta::api::validation
