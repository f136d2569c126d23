// These plain structs hold the connections that are under way, and how people's own have ended.
#pragma once

#include "cluster/containers/places.h"

#include <deque>
#include <map>

namespace maqueta::cluster {

// A place is given to another pod later, so the uid says whose it was.
struct ExchangeEnd : SandboxPlace {
    base::Text uid = {};

    SandboxPlace place() const { return {machine, inside}; }
};

struct Exchange {
    ExchangeEnd client = {};        // A person's has no uid.
    shell::Ticket clientTicket = 0; // The client's sandbox knows it by this.
    std::string personTicket = {};
    shell::Dial dial = {};
    std::string from = {}; // The server sees this address.
    sim::Time began = {};
    ExchangeEnd server = {};           // Its program has the bytes, and has not replied yet.
    std::optional<Visit> waiting = {}; // It goes on with the reply. The loopback needs none.
    bool toIngress = false;            // It has passed the rules of the Ingresses.
    bool asksOthers = false;           // A failure from here on is that of a gateway.
    bool over = false;                 // The result is on its way to the client.
    shell::DialResult result = {};
    std::optional<std::size_t> turn = {}; // A browser's request takes its turn, and is not drawn.
};

struct ExchangeState {
    sim::PersistentMap<shell::Ticket, sim::Cow<Exchange>> open;
    shell::Ticket lastTicket = 0;
    bool sweeps = false;                      // An event will look for servers that have vanished.
    std::deque<sim::Cow<Exchange>> ofPeople;  // These have ended, and the newest comes last.
    std::map<std::string, std::size_t> turns; // A browser has loaded so many pages of each aim.
    // A loop would keep the canvas busy for ever, so only its first requests are followed.
    int followedInRow = 0;
    sim::Time lastByPerson;
    // A person's program has looked a name up. Its connection goes on with that request.
    struct LookedUp {
        base::Text uid;
        std::string address;
        std::uint16_t followed = 0;
    } lookedUp;
};

// Returns what came of a ConnectToPod, or nullptr while it is under way. Only the newest results
// are kept.
const shell::DialResult* resultOf(const World& world, std::string_view ticket);

} // namespace maqueta::cluster
