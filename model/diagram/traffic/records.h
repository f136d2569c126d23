// The records that steer traffic: routers, Services and NetworkPolicies. Their problems come from
// the application's graph, so the Traffic and Application views agree.
#pragma once

#include "application/graph.h"
#include "picture/picture.h"

namespace maqueta::diagram {

// All members are empty while nothing is wrong.
struct RecordTrouble {
    base::Sentence word = {};  // Kubernetes' term: "no endpoints".
    base::Sentence plain = {}; // "no pod is ready"
    base::Sentence whole = {}; // A complete sentence with more detail.

    bool empty() const { return word.empty(); }
};

// `service` and `router` point into the picture. Both are null for a policy, and for
// the object of a typed command, whose summary stands in `protects`.
struct TrafficRecord {
    application::ObjectId id;
    const cluster::ServicePicture* service = nullptr;
    const cluster::RouterPicture* router = nullptr;
    std::string title = {};    // The name, with the namespace if another record has the same name.
    std::string workload = {}; // The workload whose colour a Service takes.
    RecordTrouble trouble = {};
    base::Sentence protects = {}, allows = {};
    std::string closedTitle = {}; // The title, without a long prefix that most records share.
};
using TrafficRecords = std::vector<TrafficRecord>;

TrafficRecords trafficRecordsOf(const cluster::Picture& picture, const application::Graph* graph);
// The Services that a router leads to, also through its routes. A Service leads to itself.
std::vector<const cluster::ServicePicture*> servicesBehind(const TrafficRecord& record,
                                                           const cluster::Picture& picture);

// Keeps the Gateways, their routes, and the Services that these lead to.
TrafficRecords behindGateways(TrafficRecords records, const cluster::Picture& picture);

} // namespace maqueta::diagram
