// Spdy is the server's end of as much SPDY/3.1 as `kubectl port-forward` speaks. It turns bytes
// into frames and back, and knows no sockets. kubectl ignores flow control, so there is none.
#pragma once

#include "app/server/transport/http.h"

#include <memory>
#include <optional>

struct z_stream_s;

namespace maqueta::app {

class Spdy {
public:
    struct Frame {
        enum class Kind : std::uint8_t { Open, Data, Reset, Ping } kind = Kind::Data;
        std::uint32_t stream = 0;
        Headers headers = {};
        std::string bytes = {}; // For a ping, the whole frame, which is also its answer.
        bool last = false;
    };

    Spdy();

    // Returns the frames that these bytes complete, or nothing when they are no SPDY.
    std::optional<std::vector<Frame>> read(std::string_view bytes);
    std::string acceptance(std::uint32_t stream);
    static std::string data(std::uint32_t stream, std::string_view bytes, bool last);

private:
    std::optional<Headers> readHeaders(std::string_view packed);

    std::unique_ptr<z_stream_s, void (*)(z_stream_s*)> unpacker_; // Shared by all headers.
    std::string unread_;
    bool wroteHeaders_ = false;
};

} // namespace maqueta::app
