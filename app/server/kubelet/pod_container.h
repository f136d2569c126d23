// Which container a client means that asks for a pod's log or wants to run a program in it.
#pragma once

#include "api/http/route.h"
#include "api/kinds/pod.h"
#include "api/protocol.h"

#include <variant>

namespace maqueta::app {

struct PodContainer {
    base::Ref<const api::Pod> pod;
    std::string name;

    const api::Container* spec() const; // Returns nullptr when the pod has no such container.
};

// The pod's only container, or the one that the URL names (pkg/registry/core/pod/strategy.go).
std::variant<PodContainer, api::Failure>
containerFor(const api::http::Url& url, const api::http::Route& route, const store::Table& objects);

} // namespace maqueta::app
