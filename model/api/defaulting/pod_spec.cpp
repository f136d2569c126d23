#include "api/defaulting/pod_spec.h"

#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/kinds/pod.h"
#include "api/validation/name_rules.h"
#include "base/quantity.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::defaulting {
namespace {

using codec::at;
using codec::textAt;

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
    const auto parts = base::split(name, ':');
    return dns1123SubdomainErrors(base::lowerCase(parts[0])).empty() &&
           (parts.size() == 1 ||
            (parts.size() == 2 && !parts[1].empty() &&
             parts[1].find_first_not_of("0123456789") == std::string_view::npos));
}

// An image is pulled always when its tag is "latest", or when it has neither a tag nor a digest. A
// name that is no image's name has no tag.
bool isLatest(std::string_view image) {
    auto parts = base::split(image.substr(0, image.find('@')), '/');
    const std::size_t colon = parts.back().find(':');
    if (colon == std::string_view::npos ? base::contains(image, '@')
                                        : parts.back().substr(colon) != ":latest")
        return false;
    parts.back() = parts.back().substr(0, colon);
    const bool hasRegistry = parts.size() > 1 && isRegistryName(parts.front());
    return std::all_of(parts.begin() + hasRegistry, parts.end(), isImagePathPart);
}

const char* pullPolicyOf(std::string_view image) {
    return isLatest(image) ? "Always" : "IfNotPresent";
}

} // namespace

void setDefault(Json& tree, const char* field, Json value) {
    if (!tree.contains(field)) tree[field] = std::move(value);
}

std::span<Json> itemsAt(Json& tree, std::string_view list) {
    const auto found = tree.find(list);
    if (found == tree.end() || !found->is_array()) return {};
    return found->get_ref<Json::array_t&>();
}

void defaultPodSpec(Json& spec) {
    for (Json& volume : itemsAt(spec, "volumes"))
        if (volume.size() == volume.count("name"))
            volume["emptyDir"] = Json::object();
        else if (volume.contains("image"))
            setDefault(volume["image"], "pullPolicy",
                       pullPolicyOf(textAt(volume, "image", "reference")));
    for (const char* list : {"initContainers", "containers", "ephemeralContainers"})
        for (Json& container : itemsAt(spec, list))
            setDefault(container, "imagePullPolicy", pullPolicyOf(textAt(container, "image")));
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
        for (Json& container : itemsAt(spec, list)) {
            for (const auto& [name, amount] : at(container, "resources", "limits").items())
                setDefault(container["resources"]["requests"], name.c_str(), amount);
            if (hostNetwork)
                for (Json& port : itemsAt(container, "ports"))
                    setDefault(port, "hostPort", at(port, "containerPort"));
        }
    if (at(spec, "resources").contains("limits")) {
        PodSpec typed;
        codec::readInto(spec, typed);
        spec["resources"]["requests"] = codec::treeOf(defaultPodLevelRequests(std::move(typed)));
    }
    // A negative grace period is read as the shortest.
    if (codec::numberAt(spec, "terminationGracePeriodSeconds") < 0)
        spec["terminationGracePeriodSeconds"] = 1;
}

} // namespace maqueta::api::defaulting
