// A kubelet's answer goes on for as long as something runs in a pod. One object holds all open
// answers of its kind, and the ApiHandler tells each such object what happens.
#pragma once

#include "app/server/handler/api_handler.h"
#include "app/server/handler/request_info.h"

#include <span>

namespace maqueta::app {

class Streams {
public:
    Streams(ServedCluster& cluster, ResponseWriter& writer) : cluster_(cluster), writer_(writer) {}
    virtual ~Streams() = default;

    // The request has passed RBAC. Where it names a container, its kubelet answers.
    virtual void begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
                       const ShownMoment& shown) = 0;
    // Both are also called with the numbers of other requests.
    virtual void hear(RequestNumber /*number*/, std::string_view /*message*/) {}
    virtual void forget(RequestNumber number) = 0;
    virtual void tell(const ShownMoment& shown) = 0; // The cluster has run on.
    // Must not perform an action, because the shown moment may be in the past.
    virtual void endAll(const std::string& why) = 0;
    virtual std::size_t waiting() const { return 0; } // How many streams need the clock to run.

protected:
    // Opens a WebSocket with the first of these subprotocols that the client speaks. Otherwise it
    // refuses the request, and returns false.
    bool upgrade(RequestNumber number, const HttpRequest& http,
                 std::span<const std::string_view> protocols);

    ServedCluster& cluster_;
    ResponseWriter& writer_;
};

} // namespace maqueta::app
