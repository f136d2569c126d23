// An API server that is asked at one moment, without any message: a copy of it answers, and what it
// would ask of etcd and of the kubelets is looked up at once. So a read changes nothing, costs
// little, and runs the server's own code.
#pragma once

#include "api/serving/server.h"

#include <optional>

namespace maqueta::app {

// What an API server has around it at that moment.
class ServerBackend {
public:
    virtual ~ServerBackend() = default;
    virtual sim::Time now() const = 0;
    // What its member of etcd says.
    virtual store::ResponseRef ask(const store::Request& request) const = 0;
    // What the kubelet of a node says; nothing when none answers.
    virtual std::optional<api::MetricsSample> measure(const base::Text& node,
                                                      api::MetricsScrape question) const = 0;
};

// The answer to a read.
api::ResponseRef askNow(const api::ApiServer& server, const ServerBackend& backend,
                        api::RequestRef request);
// What a watch that begins now is told at once: with a resourceVersion everything that has changed
// since, without one everything that there is.
base::Ref<const api::WatchBatch> watchNow(const api::ApiServer& server,
                                          const ServerBackend& backend,
                                          base::Ref<const api::WatchOptions> options);

} // namespace maqueta::app
