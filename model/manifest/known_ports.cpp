#include "manifest/known_ports.h"

#include "api/codec/parts.h"
#include "images/catalogue.h"

#include <algorithm>

namespace maqueta::manifest {
namespace {

using api::codec::at;
using api::codec::textAt;
using base::Json;

bool mayBeConfigured(const Json& container) {
    const Json& mounts = at(container, "volumeMounts");
    const bool hasCommand = !at(container, "command").empty() || !at(container, "args").empty();
    const bool hasVariable =
        anyHas(at(container, "env"), "name", "PORT") || !at(container, "envFrom").empty();
    const bool hasFile = anyHas(mounts, "mountPath", "/etc") ||
                         anyHas(mounts, "mountPath", "conf") ||
                         anyHas(mounts, "mountPath", "docker-entrypoint");
    return hasCommand || hasVariable || hasFile;
}

} // namespace

bool anyHas(const Json& list, const char* field, std::string_view part) {
    return std::any_of(list.begin(), list.end(), [&](const Json& one) {
        return std::string_view(textAt(one, field)).find(part) != std::string_view::npos;
    });
}

KnownPorts knownPortsOf(const Json& podSpec) {
    for (const Json& container : at(podSpec, "initContainers"))
        if (container.contains("restartPolicy")) return {};

    KnownPorts known;
    for (const Json& container : at(podSpec, "containers")) {
        const base::Text image = textAt(container, "image");
        const std::uint16_t port = images::isKnown(image) ? images::configOf(image).port : 0;
        if (port == 0 || mayBeConfigured(container)) return {};
        known.push_back({port, image.str()});
    }
    return known;
}

} // namespace maqueta::manifest
