#include "api/admission/pod_security_checks.h"

#include "api/codec/parts.h"
#include "api/validation/name_rules.h"
#include "base/strings.h"

#include <algorithm>
#include <set>

namespace maqueta::api::admission {
namespace {

using base::Json;
using codec::at;
using Names = std::vector<std::string>;
using Values = std::set<std::string>;

bool isAmong(const Json& value, std::initializer_list<std::string_view> allowed) {
    const std::string text = value.is_string() ? value.get<std::string>() : "";
    return base::isAmong(text, allowed);
}

template <class List>
std::string joinQuote(const List& all) {
    return "\"" + joined(all, "\", \"") + "\"";
}

std::string pluralOf(const char* word, std::size_t count) {
    return std::string(word) + (count == 1 ? "" : "s");
}

// Returns `container "a"` or `containers "a", "b"`.
std::string naming(const char* word, const auto& names) {
    return pluralOf(word, names.size()) + " " + joinQuote(names);
}

const char* uses(const Names& names) {
    return names.size() == 1 ? " uses " : " use ";
}

// An Examination holds one pod against the checks, and collects what they find.
class Examination {
public:
    Examination(const Json& pod, std::int64_t minor)
        : annotations_(at(pod, "metadata", "annotations")), spec_(at(pod, "spec")), minor_(minor) {}

    // Kubernetes reports in the order of the checks' identifiers, those of `baseline` first. Four
    // of them give way to a stricter check of `restricted`.
    std::vector<Violation> run(bool restricted) {
        const bool allCapabilities = restricted && minor_ >= 22;
        const bool needsSeccomp = restricted && minor_ >= 19;
        const bool onLinux = minor_ < 25 || at(spec_, "os", "name") != "windows";
        const bool knowsUserNamespaces = minor_ >= 35;
        const bool ownUsers = knowsUserNamespaces && at(spec_, "hostUsers") == false;
        const bool strictProcMount = restricted && knowsUserNamespaces;
        appArmorProfile();
        if (!allCapabilities) capabilitiesBaseline();
        hostNamespaces();
        if (!restricted) hostPathVolumes();
        hostPorts();
        if (minor_ >= 34) hostProbesAndHostLifecycle();
        privileged();
        if (!ownUsers && !strictProcMount) procMount();
        seLinuxOptions();
        if (minor_ < 19) seccompAnnotations();
        if (minor_ >= 19 && !needsSeccomp) seccompProfileBaseline();
        sysctls();
        windowsHostProcess();
        if (!restricted) return std::move(found_);
        if (minor_ >= 8 && onLinux) allowPrivilegeEscalation();
        if (allCapabilities && onLinux) capabilitiesRestricted();
        if (strictProcMount) procMount();
        restrictedVolumes();
        if (!ownUsers) runAsNonRoot();
        if (minor_ >= 23 && !ownUsers) runAsUser();
        if (needsSeccomp && onLinux && !seccompProfileBaseline()) seccompProfileRestricted();
        return std::move(found_);
    }

private:
    void report(std::string reason, std::string detail) {
        found_.push_back({std::move(reason), std::move(detail)});
    }

    template <class F>
    Names containersThat(F offends) const {
        Names names;
        for (const char* list : {"initContainers", "containers", "ephemeralContainers"})
            for (const Json& container : at(spec_, list))
                if (offends(container)) names.push_back(codec::textAt(container, "name").str());
        return names;
    }
    // `offends` gets this field of each container's securityContext.
    template <class F>
    Names containersWith(const char* field, F offends) const {
        return containersThat(
            [&](const Json& one) { return offends(at(one, "securityContext", field)); });
    }
    const Json& ofPod(const char* field) const { return at(spec_, "securityContext", field); }

    // Returns `pod and container "a"`, or nothing when neither violates the rule.
    template <class F>
    std::string settersOf(const char* field, F offends) const {
        Names setters;
        if (offends(ofPod(field))) setters.emplace_back("pod");
        if (const Names names = containersWith(field, offends); !names.empty())
            setters.push_back(naming("container", names));
        return joined(setters, " and ");
    }
    std::string settersOfProfile(const char* field, Values& types) const {
        return settersOf(field, [&](const Json& profile) {
            if (profile.is_null() || isAmong(at(profile, "type"), {"RuntimeDefault", "Localhost"}))
                return false;
            types.insert(codec::textAt(profile, "type").str());
            return true;
        });
    }
    // Returns the containers that leave the field to the pod, unless the pod sets it.
    Names containersWithout(const char* field) const {
        if (!ofPod(field).is_null()) return {};
        return containersWith(field, [](const Json& value) { return value.is_null(); });
    }

    void appArmorProfile() {
        Values types, notes;
        std::string setters = settersOfProfile("appArmorProfile", types);
        for (const auto& [name, value] : annotations_.items()) {
            const std::string profile = value.get<std::string>();
            if (name.starts_with("container.apparmor.security.beta.kubernetes.io/") &&
                !isAmong(value, {"", "runtime/default"}) && !profile.starts_with("localhost/"))
                notes.insert(name + "=" + goQuoted(profile));
        }
        if (!notes.empty())
            setters += (setters.empty() ? "" : " and ") + pluralOf("annotation", notes.size());
        if (setters.empty()) return;
        Names all(types.begin(), types.end());
        all.insert(all.end(), notes.begin(), notes.end());
        report(pluralOf("forbidden AppArmor profile", all.size()),
               setters + " must not set AppArmor profile type to " + joinQuote(all));
    }

    // Returns what is wrong with the capabilities that containers add, or nothing.
    std::string addedBeyond(std::initializer_list<std::string_view> allowed) const {
        Values added;
        const Names names = containersWith("capabilities", [&](const Json& capabilities) {
            bool offends = false;
            for (const Json& one : at(capabilities, "add")) {
                if (isAmong(one, allowed)) continue;
                added.insert(one.get<std::string>());
                offends = true;
            }
            return offends;
        });
        if (names.empty()) return {};
        return naming("container", names) + " must not include " + joinQuote(added) +
               " in securityContext.capabilities.add";
    }

    void capabilitiesBaseline() {
        const std::string wrong = addedBeyond(
            {"AUDIT_WRITE", "CHOWN", "DAC_OVERRIDE", "FOWNER", "FSETID", "KILL", "MKNOD",
             "NET_BIND_SERVICE", "SETFCAP", "SETGID", "SETPCAP", "SETUID", "SYS_CHROOT"});
        if (!wrong.empty()) report("non-default capabilities", wrong);
    }

    void hostNamespaces() {
        Names shared;
        for (const char* field : {"hostNetwork", "hostPID", "hostIPC"})
            if (at(spec_, field) == true) shared.push_back(std::string(field) + "=true");
        if (!shared.empty()) report("host namespaces", joined(shared, ", "));
    }

    void hostPathVolumes() {
        Names names;
        for (const Json& volume : at(spec_, "volumes"))
            if (volume.contains("hostPath")) names.push_back(codec::textAt(volume, "name").str());
        if (!names.empty()) report("hostPath volumes", naming("volume", names));
    }

    void hostPorts() {
        Values ports; // Sorted as strings, not as numbers.
        const Names names = containersThat([&](const Json& container) {
            bool offends = false;
            for (const Json& port : at(container, "ports"))
                if (const std::int64_t number = codec::numberAt(port, "hostPort"); number != 0) {
                    ports.insert(std::to_string(number));
                    offends = true;
                }
            return offends;
        });
        if (names.empty()) return;
        report("hostPort", naming("container", names) + uses(names) +
                               pluralOf("hostPort", ports.size()) + " " + joined(ports, ", "));
    }

    void hostProbesAndHostLifecycle() {
        Values hosts;
        Names names = containersThat([&](const Json& one) {
            bool offends = false;
            for (const Json* handler :
                 {&at(one, "livenessProbe"), &at(one, "readinessProbe"), &at(one, "startupProbe"),
                  &at(one, "lifecycle", "postStart"), &at(one, "lifecycle", "preStop")})
                for (const char* action : {"httpGet", "tcpSocket"})
                    if (const Text host = codec::textAt(*handler, action, "host"); !host.empty()) {
                        hosts.insert(host.str());
                        offends = true;
                    }
            return offends;
        });
        if (names.empty()) return;
        std::ranges::sort(names);
        constexpr const char* reason = "probe or lifecycle host";
        report(reason, naming("container", names) + uses(names) + naming(reason, hosts));
    }

    void privileged() {
        const Names names = containersWith("privileged", [](const Json& is) { return is == true; });
        if (names.empty()) return;
        report("privileged",
               naming("container", names) + " must not set securityContext.privileged=true");
    }

    void procMount() {
        Values types;
        const Names names = containersWith("procMount", [&](const Json& type) {
            if (type.is_null() || type == "Default") return false;
            types.insert(type.get<std::string>());
            return true;
        });
        if (names.empty()) return;
        report("procMount", naming("container", names) +
                                " must not set securityContext.procMount to " + joinQuote(types));
    }

    void seLinuxOptions() {
        Values types, parts;
        const std::string setters = settersOf("seLinuxOptions", [&](const Json& options) {
            const Json& type = at(options, "type");
            bool offends =
                !isAmong(type, {"", "container_t", "container_init_t", "container_kvm_t"}) &&
                (minor_ < 31 || type != "container_engine_t");
            if (offends) types.insert(type.get<std::string>());
            for (const char* part : {"user", "role"})
                if (!codec::textAt(options, part).empty()) {
                    parts.insert(part);
                    offends = true;
                }
            return offends;
        });
        if (setters.empty()) return;
        Names wrong;
        if (!types.empty()) wrong.push_back(naming("type", types));
        for (const char* part : {"user", "role"})
            if (parts.contains(part)) wrong.push_back(std::string(part) + " may not be set");
        report("seLinuxOptions",
               setters + " set forbidden securityContext.seLinuxOptions: " + joined(wrong, "; "));
    }

    // Before 1.19 a pod chose its profile with annotations.
    void seccompAnnotations() {
        Names keys{"seccomp.security.alpha.kubernetes.io/pod"};
        for (const std::string& name : containersThat([](const Json&) { return true; }))
            keys.push_back("container.seccomp.security.alpha.kubernetes.io/" + name);
        Values notes;
        for (const std::string& key : keys) {
            const Json& value = at(annotations_, key);
            if (value.is_string() && !isAmong(value, {"runtime/default", "docker/default"}) &&
                !value.get<std::string>().starts_with("localhost/"))
                notes.insert(key + "=" + goQuoted(value.get<std::string>()));
        }
        if (notes.empty()) return;
        report("seccompProfile",
               pluralOf("forbidden annotation", notes.size()) + " " + joined(notes, ", "));
    }

    // Returns whether a violation was found.
    bool seccompProfileBaseline() {
        Values types;
        const std::string setters = settersOfProfile("seccompProfile", types);
        if (setters.empty()) return false;
        report("seccompProfile", setters + " must not set securityContext.seccompProfile.type to " +
                                     joinQuote(types));
        return true;
    }

    bool isSafeSysctl(const Json& name) const {
        return isAmong(name, {"kernel.shm_rmid_forced", "net.ipv4.ip_local_port_range",
                              "net.ipv4.tcp_syncookies", "net.ipv4.ping_group_range",
                              "net.ipv4.ip_unprivileged_port_start"}) ||
               (minor_ >= 27 && name == "net.ipv4.ip_local_reserved_ports") ||
               (minor_ >= 29 &&
                isAmong(name, {"net.ipv4.tcp_keepalive_time", "net.ipv4.tcp_fin_timeout",
                               "net.ipv4.tcp_keepalive_intvl", "net.ipv4.tcp_keepalive_probes"})) ||
               (minor_ >= 32 && isAmong(name, {"net.ipv4.tcp_rmem", "net.ipv4.tcp_wmem"}));
    }

    void sysctls() {
        Names names;
        for (const Json& one : ofPod("sysctls"))
            if (!isSafeSysctl(at(one, "name"))) names.push_back(codec::textAt(one, "name").str());
        if (!names.empty()) report("forbidden sysctls", joined(names, ", "));
    }

    void windowsHostProcess() {
        const std::string setters = settersOf("windowsOptions", [](const Json& options) {
            return at(options, "hostProcess") == true;
        });
        if (setters.empty()) return;
        report("hostProcess",
               setters + " must not set securityContext.windowsOptions.hostProcess=true");
    }

    void allowPrivilegeEscalation() {
        const Names names = containersWith("allowPrivilegeEscalation", [](const Json& allowed) {
            return !allowed.is_boolean() || allowed.get<bool>();
        });
        if (names.empty()) return;
        report("allowPrivilegeEscalation != false",
               naming("container", names) +
                   " must set securityContext.allowPrivilegeEscalation=false");
    }

    void capabilitiesRestricted() {
        Names wrong;
        const Names keepers = containersWith("capabilities", [](const Json& capabilities) {
            const Json& dropped = at(capabilities, "drop");
            return !base::isAmong("ALL", dropped);
        });
        if (!keepers.empty())
            wrong.push_back(naming("container", keepers) +
                            " must set securityContext.capabilities.drop=[\"ALL\"]");
        if (std::string added = addedBeyond({"NET_BIND_SERVICE"}); !added.empty())
            wrong.push_back(std::move(added));
        if (!wrong.empty()) report("unrestricted capabilities", joined(wrong, "; "));
    }

    void restrictedVolumes() {
        Names names;
        Values types;
        for (const Json& volume : at(spec_, "volumes"))
            for (const auto& [type, source] : volume.items()) {
                if (isAmong(type,
                            {"name", "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral",
                             "image", "persistentVolumeClaim", "projected", "secret"}))
                    continue;
                names.push_back(codec::textAt(volume, "name").str());
                types.insert(type);
                break;
            }
        if (names.empty()) return;
        report("restricted volume types",
               naming("volume", names) + uses(names) + naming("restricted volume type", types));
    }

    void runAsNonRoot() {
        constexpr const char* reason = "runAsNonRoot != true";
        const std::string setters =
            settersOf("runAsNonRoot", [](const Json& is) { return is == false; });
        if (!setters.empty())
            return report(reason, setters + " must not set securityContext.runAsNonRoot=false");
        if (const Names names = containersWithout("runAsNonRoot"); !names.empty())
            report(reason, "pod or " + naming("container", names) +
                               " must set securityContext.runAsNonRoot=true");
    }

    void runAsUser() {
        const std::string setters = settersOf("runAsUser", [](const Json& id) { return id == 0; });
        if (!setters.empty()) report("runAsUser=0", setters + " must not set runAsUser=0");
    }

    void seccompProfileRestricted() {
        const Names names = containersWithout("seccompProfile");
        if (names.empty()) return;
        report("seccompProfile", "pod or " + naming("container", names) +
                                     " must set securityContext.seccompProfile.type to "
                                     "\"RuntimeDefault\" or \"Localhost\"");
    }

    const Json& annotations_;
    const Json& spec_;
    std::int64_t minor_;
    std::vector<Violation> found_;
};

} // namespace

std::vector<Violation> evaluatePod(LevelVersion standard, const Json& pod, Version cluster) {
    if (standard.level == SecurityLevel::Privileged) return {};
    const auto minor = std::min<std::int64_t>(standard.minor, cluster.minor);
    return Examination(pod, minor).run(standard.level == SecurityLevel::Restricted);
}

} // namespace maqueta::api::admission
