// A connection of the model is one exchange: the client connects and says all that it has, and the
// server answers and closes. The cluster carries both over its network.
#pragma once

#include "sim/time.h"

#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::shell {

using Ticket = std::uint64_t;

struct Dial {
    enum class Kind : std::uint8_t {
        Exchange,
        Connect, // It only looks whether somebody listens.
        // It only asks DNS. With a type of record in `bytes`, such as "SRV", it wants the records.
        // With a port it announces a connection to the address that it gets.
        LookUp,
        Ping
    } kind = Kind::Exchange;
    std::string host; // It is a name or an address, as the program has it.
    std::uint16_t port = 0;
    std::string bytes = {};
    bool tls = false;
    sim::Duration patience = sim::seconds(127); // It waits so long for the connection to open.
    std::string nameServer = {};                // A LookUp asks this one instead of the pod's.
};

struct DialResult {
    enum class Fate : std::uint8_t {
        Answered,
        Refused,
        Reset,
        TimedOut, // Nothing came back within the Dial's patience.
        NoSuchName,
        NoNameServer
    } fate = Fate::Answered;
    std::string address = {}; // The host stands for it.
    std::string bytes = {};
    std::string nameServer = {};
    std::string name = {};                 // DNS knew this name, which may end in a search domain.
    std::vector<std::string> records = {}; // Each is "NAME TYPE VALUE".
};

// A program that listens gets this.
struct Incoming {
    Ticket ticket = 0;
    std::string from; // It is the client's address.
    std::uint16_t port = 0;
    std::string bytes = {};
};

} // namespace maqueta::shell
