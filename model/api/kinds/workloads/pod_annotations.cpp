#include "api/kinds/workloads/pod_annotations.h"

#include "api/codec/parts.h"

namespace maqueta::api {

std::string appArmorAnnotationFor(const base::Json& profile) {
    const Text type = codec::textAt(profile, "type");
    if (type == "Unconfined") return "unconfined";
    if (type == "RuntimeDefault") return "runtime/default";
    if (type != "Localhost" || !profile.contains("localhostProfile")) return {};
    return std::string(localhostProfile) + codec::textAt(profile, "localhostProfile").str();
}

base::Json appArmorProfileFor(std::string_view annotation) {
    if (annotation == "unconfined") return {{"type", "Unconfined"}};
    if (annotation == "runtime/default") return {{"type", "RuntimeDefault"}};
    if (!annotation.starts_with(localhostProfile)) return {};
    const std::string_view file = annotation.substr(localhostProfile.size());
    if (file.empty() || file.front() == ' ' || file.back() == ' ') return {};
    return {{"type", "Localhost"}, {"localhostProfile", file}};
}

} // namespace maqueta::api
