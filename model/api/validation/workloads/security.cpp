// Validation of the security contexts of a pod and of its containers.
#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

// `name` has dots between its parts.
bool isSysctlName(std::string_view name) {
    for (const std::string_view part : base::split(name, '.'))
        if (!isWord(part, "-_")) return false;
    return name.size() <= 253 && base::lowerCase(name) == name;
}

// component-helpers/node/util/sysctl/namespace.go
bool isIpcSysctl(std::string_view name) {
    constexpr std::string_view ofKernel[] = {"sem", "shmall", "shmmax", "shmmni", "shm_rmid_forced",
                                             "shm", "msgmax", "msgmnb", "msgmni", "msg"};
    return name.starts_with("fs.mqueue.") ||
           (name.starts_with("kernel.") && base::isAmong(name.substr(7), ofKernel));
}

void checkSysctls(const Field& spec) {
    NameSet names;
    for (const Field& sysctl : spec["securityContext"]["sysctls"].items()) {
        const Field name = sysctl["name"];
        const std::string dotted = base::replaced(name.text(), "/", ".");
        if (!name.need()) continue;
        if (!isSysctlName(dotted))
            name.invalid(
                R"(must have at most 253 characters and match regex )"
                R"(^([a-z0-9]([-_a-z0-9]*[a-z0-9])?[\./])*[a-z0-9]([-_a-z0-9]*[a-z0-9])?$)");
        else
            name.unique(names);
        if (spec["hostNetwork"] && dotted.starts_with("net."))
            name.invalid("may not be specified when 'hostNetwork' is true");
        if (spec["hostIPC"] && isIpcSysctl(dotted))
            name.invalid("may not be specified when 'hostIPC' is true");
    }
}

} // namespace

void checkSeccompProfile(const Field& profile) {
    if (profile["type"].is("Localhost"))
        profile.check("SeccompProfile", "localhost");
    else if (const Field file = profile["localhostProfile"])
        file.invalidAs("core.SeccompProfile{}", "can only be set when seccomp type is Localhost");
}

void checkAppArmorProfile(const Field& profile) {
    const Field type = profile["type"], file = profile["localhostProfile"];
    if (type.is("Localhost")) {
        file.need("must be set when AppArmor type is Localhost");
        if (isPadded(file.text())) file.invalid("must not be padded with whitespace");
        if (file.text().size() > 4095) file.tooLong(4095);
    } else if (type.isOneOf({"RuntimeDefault", "Unconfined"})) {
        if (file) file.invalid("can only be set when AppArmor type is Localhost");
    }
}

void checkPodSecurity(const Field& spec) {
    const Field security = spec["securityContext"];
    security.check("PodSecurityContext");
    if (spec["hostPID"] && spec["shareProcessNamespace"].isTrue())
        security["shareProcessNamespace"].invalidAs(
            "true", "ShareProcessNamespace and HostPID cannot both be enabled");
    checkSysctls(spec);
    security.check("PodSecurityContext", "afterSysctls");
}

void checkEscalation(const Field& security) {
    if (security["allowPrivilegeEscalation"].json() == false) {
        const auto refuse = [&](const std::string& other) {
            security.invalidAs("core.SecurityContext{}",
                               "cannot set `allowPrivilegeEscalation` to false and " + other);
        };
        if (security["privileged"].isTrue()) refuse("`privileged` to true");
        if (security["capabilities"]["add"].has("CAP_SYS_ADMIN"))
            refuse("`capabilities.Add` CAP_SYS_ADMIN");
    }
}

} // namespace maqueta::api::validation
