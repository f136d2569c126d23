// Plain data for the open connections of programs, and for the results of the user's own.
#pragma once

#include "machines/containers/places.h"
#include "visits/followed.h"
#include "visits/visitors.h"

#include <deque>
#include <map>

namespace maqueta::cluster {

// Places are reused by later pods, so the uid identifies the pod.
struct ExchangeEnd : SandboxPlace {
    base::Text uid = {};

    SandboxPlace place() const { return {machine, inside}; }
};

struct Exchange {
    ExchangeEnd client = {};        // No uid when the client is the user.
    shell::Ticket clientTicket = 0; // Its id in the client's sandbox.
    std::string personTicket = {};
    shell::Dial dial = {};
    std::string from = {}; // The source address that the server sees.
    sim::Time began = {};
    ExchangeEnd server = {};           // Set while the server's program owes a reply.
    std::optional<Visit> waiting = {}; // Resumes with the reply. None on the loopback.
    bool toIngress = false;            // Has passed a proxy's rules.
    bool asksOthers = false;           // From here on, a failure is a gateway error.
    bool over = false;                 // The result is on its way to the client.
    shell::DialResult result = {};
    // A browser's round-robin turn, used instead of a random draw.
    std::optional<std::size_t> turn = {};
};

struct ExchangeState {
    sim::PersistentMap<shell::Ticket, sim::Cow<Exchange>> open;
    shell::Ticket lastTicket = 0;
    bool sweeps = false;                      // A sweep for vanished servers is scheduled.
    std::deque<sim::Cow<Exchange>> ofPeople;  // The user's ended connections, newest last.
    std::map<std::string, std::size_t> turns; // Pages loaded by a browser, by destination.
    // Only the first requests of a loop are followed, or it would fill the timeline.
    int followedInRow = 0;
    sim::Time lastByPerson;
    // A request to localhost may come back by `kubectl port-forward` or `proxy`.
    struct ToLocalhost {
        sim::Time at;
        bool isFollowed = false;
    };
    std::optional<ToLocalhost> toLocalhost;
    // The last DNS lookup by a user's program. The connection continues that followed request.
    struct LookedUp {
        base::Text uid;
        std::string address;
        std::uint16_t followed = 0;
    } lookedUp;
    std::optional<ServicePing> servicePing;
};

} // namespace maqueta::cluster
