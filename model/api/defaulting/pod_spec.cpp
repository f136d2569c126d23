#include "api/defaulting/pod_spec.h"

#include "api/codec/parts.h"
#include "api/validation/name_rules.h"
#include "base/quantity.h"

#include <algorithm>

namespace maqueta::api::defaulting {
namespace {

using codec::at;
using codec::textAt;

constexpr int fileMode = 0644; // of files in volumes

template <class F>
void forEachIn(Json& tree, const char* field, F&& f) {
    if (const auto list = tree.find(field); list != tree.end())
        for (Json& element : *list) f(element);
}

template <class F>
void ifThere(Json& tree, const char* field, F&& f) {
    if (const auto found = tree.find(field); found != tree.end()) f(*found);
}

// A part of an image's path has one dot, one or two underscores or some dashes between its words.
bool isImagePathPart(std::string_view part) {
    constexpr std::string_view letters = "abcdefghijklmnopqrstuvwxyz0123456789";
    while (part.find_first_of(letters) == 0) {
        const std::size_t end = part.find_first_not_of(letters);
        if (end == std::string_view::npos) return true;
        const std::string_view gap = part.substr(end, part.find_first_of(letters, end) - end);
        if (gap != "." && gap != "_" && gap != "__" &&
            gap.find_first_not_of('-') != std::string_view::npos)
            return false;
        part.remove_prefix(end + gap.size());
    }
    return false;
}

bool isRegistryName(std::string_view name) {
    const auto parts = splitAt(name, ':');
    return dns1123SubdomainErrors(lowerCase(parts[0])).empty() &&
           (parts.size() == 1 ||
            (parts.size() == 2 && !parts[1].empty() &&
             parts[1].find_first_not_of("0123456789") == std::string_view::npos));
}

// An image is pulled always when its tag is "latest", or when it has neither a tag nor a digest. A
// name that is no image's name has no tag.
bool isLatest(std::string_view image) {
    auto parts = splitAt(image.substr(0, image.find('@')), '/');
    const std::size_t colon = parts.back().find(':');
    if (colon == std::string_view::npos ? image.find('@') != std::string_view::npos
                                        : parts.back().substr(colon) != ":latest")
        return false;
    parts.back() = parts.back().substr(0, colon);
    const bool hasRegistry = parts.size() > 1 && isRegistryName(parts.front());
    return std::all_of(parts.begin() + hasRegistry, parts.end(), isImagePathPart);
}

void roundResources(Json& resources) {
    for (const char* list : {"limits", "requests"}) ifThere(resources, list, roundAmounts);
}

void defaultHttpGet(Json& get) {
    setDefault(get, "path", "/");
    setDefault(get, "scheme", "HTTP");
}

void defaultProbe(Json& probe) {
    ifThere(probe, "httpGet", defaultHttpGet);
    ifThere(probe, "grpc", [](Json& grpc) { setDefault(grpc, "service", ""); });
    setDefault(probe, "timeoutSeconds", 1);
    setDefault(probe, "periodSeconds", 10);
    setDefault(probe, "successThreshold", 1);
    setDefault(probe, "failureThreshold", 3);
}

void defaultFieldRef(Json& ref) {
    setDefault(ref, "apiVersion", "v1");
}

void defaultContainer(Json& container) {
    setDefault(container, "imagePullPolicy",
               isLatest(textAt(container, "image")) ? "Always" : "IfNotPresent");
    setDefault(container, "terminationMessagePath", "/dev/termination-log");
    setDefault(container, "terminationMessagePolicy", "File");
    ifThere(container, "resources", roundResources);
    forEachIn(container, "ports", [](Json& port) { setDefault(port, "protocol", "TCP"); });
    forEachIn(container, "env", [](Json& variable) {
        ifThere(variable, "valueFrom",
                [](Json& from) { ifThere(from, "fieldRef", defaultFieldRef); });
    });
    for (const char* probe : {"livenessProbe", "readinessProbe", "startupProbe"})
        ifThere(container, probe, defaultProbe);
    ifThere(container, "lifecycle", [](Json& lifecycle) {
        for (const char* hook : {"postStart", "preStop"})
            ifThere(lifecycle, hook,
                    [](Json& handler) { ifThere(handler, "httpGet", defaultHttpGet); });
    });
}

void defaultDownwardItems(Json& source) {
    forEachIn(source, "items", [](Json& item) { ifThere(item, "fieldRef", defaultFieldRef); });
}

void defaultProjection(Json& projection) {
    ifThere(projection, "downwardAPI", defaultDownwardItems);
    ifThere(projection, "serviceAccountToken",
            [](Json& token) { setDefault(token, "expirationSeconds", 3600); });
}

void defaultVolume(Json& volume) {
    if (volume.size() == volume.count("name")) volume["emptyDir"] = Json::object();
    for (const char* field : {"secret", "configMap", "downwardAPI", "projected"})
        ifThere(volume, field, [](Json& source) { setDefault(source, "defaultMode", fileMode); });
    defaultVolumeSources(volume);
    ifThere(volume, "ephemeral", [](Json& source) {
        ifThere(source, "volumeClaimTemplate", [](Json& claim) {
            setDefault(claim["spec"], "volumeMode", "Filesystem");
            ifThere(claim["spec"], "resources", roundResources);
        });
    });
    ifThere(volume, "downwardAPI", defaultDownwardItems);
    ifThere(volume, "projected",
            [](Json& source) { forEachIn(source, "sources", defaultProjection); });
}

} // namespace

void setDefault(Json& tree, const char* field, Json value) {
    if (!tree.contains(field)) tree[field] = std::move(value);
}

void roundAmounts(Json& amounts) {
    for (Json& text : amounts) {
        if (!text.is_string()) continue;
        const auto amount = base::Quantity::parse(text.get_ref<const std::string&>());
        // The thousandths of a huge amount do not fit into a number.
        if (!amount || amount->value() > INT32_MAX || amount->value() < INT32_MIN) continue;
        if (const auto rounded = base::Quantity::fromMilli(amount->milliValue());
            rounded != *amount)
            text = rounded.text();
    }
}

void defaultVolumeSources(Json& holder) {
    const auto fill = [&](const char* type, const Json& defaults) {
        ifThere(holder, type, [&](Json& source) {
            for (const auto& [name, value] : defaults.items())
                setDefault(source, name.c_str(), value);
        });
    };
    fill("hostPath", {{"type", ""}});
    fill("iscsi", {{"iscsiInterface", "default"}});
    fill("rbd", {{"pool", "rbd"}, {"user", "admin"}, {"keyring", "/etc/ceph/keyring"}});
    fill("scaleIO", {{"storageMode", "ThinProvisioned"}, {"fsType", "xfs"}});
    fill("azureDisk", {{"cachingMode", "ReadWrite"},
                       {"fsType", "ext4"},
                       {"readOnly", false},
                       {"kind", "Shared"}});
}

void defaultPodSpec(Json& spec) {
    forEachIn(spec, "volumes", defaultVolume);
    for (const char* list : {"initContainers", "containers", "ephemeralContainers"})
        forEachIn(spec, list, defaultContainer);
    setDefault(spec, "dnsPolicy", "ClusterFirst");
    setDefault(spec, "restartPolicy", "Always");
    setDefault(spec, "securityContext", Json::object());
    setDefault(spec, "terminationGracePeriodSeconds", 30);
    ifThere(spec, "overhead", roundAmounts);
    setDefault(spec, "schedulerName", "default-scheduler");
    // serviceAccount is the old name of the field; both are kept equal.
    const Json account = at(spec, "serviceAccountName").is_null() ? at(spec, "serviceAccount")
                                                                  : at(spec, "serviceAccountName");
    if (!account.is_null()) {
        spec["serviceAccountName"] = account;
        spec["serviceAccount"] = account;
    }
}

void defaultPod(Json& spec) {
    const bool hostNetwork = codec::flagAt(spec, "hostNetwork");
    for (const char* list : {"initContainers", "containers"})
        forEachIn(spec, list, [hostNetwork](Json& container) {
            ifThere(container, "resources", [](Json& resources) {
                const Json limits = at(resources, "limits");
                for (const auto& [name, amount] : limits.items())
                    setDefault(resources["requests"], name.c_str(), amount);
            });
            if (hostNetwork)
                forEachIn(container, "ports", [](Json& port) {
                    setDefault(port, "hostPort", codec::at(port, "containerPort"));
                });
        });
    // A negative grace period is read as the shortest.
    if (codec::numberAt(spec, "terminationGracePeriodSeconds") < 0)
        spec["terminationGracePeriodSeconds"] = 1;
    setDefault(spec, "enableServiceLinks", true);
}

} // namespace maqueta::api::defaulting
