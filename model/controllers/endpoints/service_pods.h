// The pods behind a Service, and the ports by which each answers.
#pragma once

#include "api/kinds/network/service.h"
#include "controllers/loop/sync.h"

#include <map>
#include <vector>

namespace maqueta::controllers {

bool isBehind(const api::Service& service, const api::Pod& pod);
// Pods that match, have an address and have not ended.
std::vector<const api::Pod*> podsBehind(const Seen& seen, const api::Object& service);
// Pods are grouped by the Service's ports as they have them: a port that is given by name may have
// another number in each pod, or none. The key is the text of the ports.
struct PodsWithPorts {
    base::Json ports;
    std::vector<const api::Pod*> pods;
};
using PodsByPorts = std::map<std::string, PodsWithPorts>;
PodsByPorts podsByPorts(const api::Service& service, const std::vector<const api::Pod*>& pods);
// The name by which DNS knows the pod; empty when it has none in this Service.
api::Text hostnameIn(const api::Object& service, const api::Pod& pod);

base::Json targetOf(const api::Pod& pod);

} // namespace maqueta::controllers
