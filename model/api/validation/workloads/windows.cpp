// Validation of what a pod may say about Windows, and what its operating system rules out.
#include "api/validation/workloads/pod_checks.h"

#include <algorithm>

namespace maqueta::api::validation {
namespace {

bool isWindowsDomain(std::string_view domain) {
    constexpr std::string_view reserved = "\\/:*?\"<>|";
    if (domain.size() <= 15 && domain.front() != '.' &&
        domain.find_first_of(reserved) == std::string_view::npos)
        return true;
    const auto labels = base::split(domain, '.');
    return std::all_of(labels.begin(), labels.end(), [](std::string_view label) {
        return dns1123LabelErrors(base::lowerCase(label)).empty();
    });
}

} // namespace

void checkWindowsUser(const Field& field) {
    const auto refuse = [&](const char* why) { field.invalid(std::string("runAsUserName") + why); };
    const std::string& name = field.text();
    const auto parts = base::split(name, '\\');
    if (name.empty()) return refuse(" cannot be an empty string");
    if (std::any_of(name.begin(), name.end(), [](unsigned char c) { return c < 32 || c == 127; }))
        return refuse(" cannot contain control characters");
    if (parts.size() > 2) return refuse(" cannot contain more than one backslash");
    if (parts.size() == 2) {
        if (parts[0].size() >= 256) refuse("'s Domain length must be under 256 characters");
        if (parts[0].empty() || !isWindowsDomain(parts[0]))
            refuse("'s Domain doesn't match the NetBios nor the DNS format");
    }
    const std::string_view user = parts.back();
    if (user.empty()) return refuse("'s User cannot be empty");
    if (user.size() > 104) refuse("'s User length must not be longer than 104 characters");
    if (user.find_first_not_of(". ") == std::string_view::npos)
        refuse("'s User cannot contain only periods or spaces");
    if (user.find_first_of(R"("/\:;|=,+*?<>@[])") != std::string_view::npos)
        refuse(R"('s User cannot contain the following characters: "/\:;|=,+*?<>@[])");
}

void checkCredentialSpec(const Field& credentials) {
    if (credentials.empty()) credentials.invalid("gmsaCredentialSpec cannot be an empty string");
}

void checkHostProcesses(const Field& spec) {
    const auto flagOf = [](const Field& owner) {
        return owner["securityContext"]["windowsOptions"]["hostProcess"];
    };
    const Field ofPod = flagOf(spec);
    bool any = false, all = true;
    for (const Field& container : allContainers(spec)) {
        const Field own = flagOf(container);
        if (own && ofPod && own != ofPod)
            own.invalid("pod hostProcess value must be identical if both are specified, was " +
                        ofPod.shown());
        const bool hostProcess = (own ? own : ofPod).isTrue();
        any = any || hostProcess;
        all = all && hostProcess;
    }
    if (any && !all)
        spec.invalidAs("\"\"",
                       "If pod contains any hostProcess containers then all containers must "
                       "be HostProcess containers");
    if (any && !spec["hostNetwork"])
        spec["hostNetwork"].invalidAs(
            "false", "hostNetwork must be true if pod contains any hostProcess containers");
}

void checkOperatingSystem(const Field& spec) {
    const Field os = spec["os"], name = os["name"];
    if (!os || !name.need("cannot be empty")) return;
    name.under(os).oneOf({"linux", "windows"});
    if (name.is("linux")) spec.check("PodSpec", "linux");
    if (!name.is("windows")) return;
    spec.check("PodSpec", "windows");
    for (const Field& container : allContainers(spec))
        container["securityContext"].check("SecurityContext", "windows");
}

} // namespace maqueta::api::validation
