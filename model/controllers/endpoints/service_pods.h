// The pods behind a Service, and the ports by which each answers.
//
// Endpoints and EndpointSlices are joined from the rows' trees (base::JsonRef), and become JSON
// only when read. The slices of a Service with zone hints are rebuilt whole each time.
#pragma once

#include "api/kinds/network/service.h"
#include "controllers/loop/pod_rows.h"

#include <array>
#include <map>
#include <vector>

namespace maqueta::controllers {

// Says whether the pod matches, has an address and has not ended.
bool isBehind(const api::Service& service, const api::Pod& pod);
// A port that is given by name may have another number in each pod, or none.
base::Json portsOf(const api::Service& service, const api::Pod& pod);

// A pod's entry in an Endpoints object.
struct AddressRow {
    PodRef pod;
    base::JsonRef address;
    std::uint64_t ports = 0;              // digest of portsOf()
    std::array<std::uint64_t, 2> ip = {}; // sort key: the address's first 16 characters
    bool ready = false;
};
// A pod's entry in an EndpointSlice.
struct EndpointRow {
    PodRef pod;
    base::JsonRef endpoint; // empty when the pod's Node is gone
    std::uint64_t ports = 0;
    std::uint64_t identity = 0; // identifies the endpoint, whatever its state
    std::uint64_t content = 0;  // digest of the endpoint
};

template <class Row>
struct RowsWithPorts {
    base::Json ports;
    std::vector<const Row*> rows;
};
// Groups pods by the Service's ports as they have them. The key is the text of the ports.
template <class Row>
std::map<std::string, RowsWithPorts<Row>> byPorts(const api::Service& service,
                                                  const std::vector<Row>& rows) {
    std::map<std::uint64_t, std::vector<const Row*>> byDigest;
    std::vector<const Row*>* last = nullptr;
    for (const Row& row : rows) {
        if (!last || last->back()->ports != row.ports) last = &byDigest[row.ports];
        if (byDigest.size() == 1) last->reserve(rows.size());
        last->push_back(&row);
    }
    std::map<std::string, RowsWithPorts<Row>> groups;
    for (auto& [digest, members] : byDigest) {
        const base::Json ports = portsOf(service, *members.front()->pod);
        groups[ports.dump()] = {ports, std::move(members)};
    }
    return groups;
}

// The name by which DNS knows the pod; empty when it has none in this Service.
api::Text hostnameIn(const api::Object& service, const api::Pod& pod);

base::Json targetOf(const api::Pod& pod);

} // namespace maqueta::controllers
