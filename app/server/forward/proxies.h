// Proxies answers pods/NAME:PORT/proxy/ and services/NAME:PORT/proxy/. The API server dials the
// pod over the cluster's network, so policies and cut cables count.
#pragma once

#include "app/server/forward/pod_connection.h"
#include "app/server/kubelet/streams.h"

#include <map>

namespace maqueta::app {

class Proxies final : public Streams {
public:
    using Streams::Streams;

    void begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
               const ShownMoment& shown) override;
    void forget(RequestNumber number) override { open_.erase(number); }
    void tell(const ShownMoment& shown) override;
    void endAll(const std::string& why) override;
    std::size_t waiting() const override { return open_.size(); }

private:
    struct Proxied {
        PodConnection connection;
        std::string prefix; // The part of the client's path that precedes the pod's.
        int port = 0;
    };

    std::map<RequestNumber, Proxied> open_;
    OutsideGate gate_;
    // Consecutive requests for one destination are one undo step.
    std::string lastPrefix_, session_;
    std::uint64_t nextAct_ = 0;
};

} // namespace maqueta::app
