// PortForwards answers `kubectl port-forward`. A connection of the model is one exchange, so each
// waits for a whole request, becomes one act, and is closed after its answer.
//
// kubectl sends SPDY through the WebSocket, with two streams for each connection. Client libraries
// name their ports in the URL instead, and have two channels and one connection for each.
#pragma once

#include "app/server/forward/pod_connection.h"
#include "app/server/forward/spdy.h"
#include "app/server/kubelet/streams.h"

#include <map>

namespace maqueta::app {

class PortForwards final : public Streams {
public:
    using Streams::Streams;

    void begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
               const ShownMoment& shown) override;
    void hear(RequestNumber number, std::string_view message) override;
    void forget(RequestNumber number) override { tunnels_.erase(number); }
    void tell(const ShownMoment& shown) override;
    void endAll(const std::string& why) override;
    std::size_t waiting() const override;

private:
    struct Forwarded {
        std::uint16_t port = 0;
        std::optional<std::uint32_t> data = {}, errors = {}; // Streams or channels.
        std::string request = {};
        std::optional<PodConnection> sent = {};
        bool over = false;
    };
    struct Tunnel {
        RequestNumber number = 0;
        base::Ref<const api::Pod> pod;
        std::string session;
        std::optional<Spdy> spdy = {};
        std::map<std::string, Forwarded> connections = {}; // By the client's ids.
        bool acted = false;
    };
    bool takeFrame(Tunnel& tunnel, const Spdy::Frame& frame);
    void takeData(Tunnel& tunnel, std::uint32_t stream, std::string_view bytes, bool last);
    void answer(const Tunnel& tunnel, Forwarded& one, std::string_view bytes,
                const std::string& why);
    void send(const Tunnel& tunnel, std::uint32_t stream, std::string_view bytes);
    void deliverAnswers();

    std::map<RequestNumber, Tunnel> tunnels_;
    OutsideGate gate_;
};

} // namespace maqueta::app
