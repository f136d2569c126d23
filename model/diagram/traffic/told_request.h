// The step of a followed request that a diagram shows, with its start and end. It has no
// coordinates, so the window and storyboards can both use it.
#pragma once

#include "api/view/object_id.h"
#include "picture/picture.h"
#include "trace/trace.h"

namespace maqueta::diagram {

// Identifies one step of a request. The event None means the latest step.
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

// `leg` points into the picture.
struct ToldRequest {
    const cluster::RequestLeg* leg = nullptr;
    cluster::RequestEvent event = {};
    RequestPlace from = {}, to = {}; // Equal if nothing moves in this step.
    bool goesOutside = false; // The answer continues from `to` to a client outside the cluster.

    bool isOfName() const;
    bool isOfRouter() const;
    bool isOfRule() const;
    bool passesRules() const; // Those of kube-proxy.
    bool isOfPacket() const;
    bool isOfPolicy() const;
    // Returns the Service or router that this step uses, or an empty id.
    api::ObjectId record() const;
};

// Returns no value if no request is being followed.
std::optional<ToldRequest> toldRequestOf(const cluster::Picture& picture,
                                         RequestMoment moment = {});

} // namespace maqueta::diagram
