// The step of a followed request that a diagram shows, and its way. Nothing here has a position, so
// the window and a storyboard share it.
#pragma once

#include "api/view/object_id.h"
#include "picture/picture.h"
#include "trace/trace.h"

namespace maqueta::diagram {

// Names one step. With the event None it stands for the latest.
struct RequestMoment {
    std::size_t leg = 0;
    cluster::RequestEvent event = {};

    friend bool operator==(const RequestMoment&, const RequestMoment&) = default;
};
RequestMoment requestMomentOf(const cluster::Beat& beat);

struct RequestPlace {
    enum class Kind : std::uint8_t {
        Outside, // A visitor, a Gateway, or the person's computer.
        Pod,
        Rules,
        Dns,
        Machine,
        Beyond // An address that is on no node.
    };

    Kind kind = Kind::Outside;
    std::string machine = {};
    std::string ns = {}, pod = {};

    friend bool operator==(const RequestPlace&, const RequestPlace&) = default;
};

// It points into the picture.
struct ToldRequest {
    const cluster::RequestLeg* leg = nullptr;
    cluster::RequestEvent event = {};
    RequestPlace from = {}, to = {}; // They are equal where nothing moves.
    bool goesOutside = false; // From `to`, an answer goes on to whoever has asked from outside.

    bool isOfName() const;
    bool isOfRouter() const;
    bool isOfRule() const;
    bool isOfPacket() const;
    bool isOfPolicy() const;
    // The Service or router that it reads. It may be empty.
    api::ObjectId record() const;
};

// Nothing while no request is followed.
std::optional<ToldRequest> toldRequestOf(const cluster::Picture& picture,
                                         RequestMoment moment = {});

} // namespace maqueta::diagram
