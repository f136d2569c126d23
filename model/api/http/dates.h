// Clients live in their own time, so the dates that they read and write are translated.
#pragma once

#include "api/schema/schema.h"
#include "base/json.h"
#include "sim/time.h"

#include <cstdint>
#include <vector>

namespace maqueta::api::http {

// The cluster's clock pauses and hurries, and the clients' does not. A date that has passed keeps
// the distance between the two clocks that it was first seen with, so it never moves again.
class ClientsClock {
public:
    // The cluster is at `now`, and the clients are at that second of Unix time. A step back in time
    // shows another cluster, and forgets all distances.
    void follow(sim::Time now, std::int64_t clientsNow);

    // How far the clients' clock is ahead now, in whole seconds.
    sim::Duration ahead() const { return spans_.back().ahead; }
    // The order of dates is kept, and none that has passed lies in the clients' future.
    sim::Time toClients(sim::Time time) const;
    sim::Time toCluster(sim::Time time) const;
    // A date that is read as an age keeps its distance from the present.
    sim::Time shown(sim::Time time, bool isAge) const {
        return isAge ? time + ahead() : toClients(time);
    }

private:
    struct Span {
        sim::Time after;    // Start of the span (exclusive), in cluster time.
        sim::Time earliest; // The same moment in client time.
        sim::Duration ahead;
    };

    std::vector<Span> spans_ = {Span{}}; // The first span also covers all earlier times.
    sim::MaybeTime seen_;
};

struct ShownDate {
    sim::Time ofCluster;
    sim::Time ofClients;
    bool isAge = false;
};
using ShownDates = std::vector<ShownDate>;

// Of a custom object only the dates of its metadata are known. People read the dates of an Event as
// ages, so these keep their distance from the present, as the ages in tables do.
void datesToClients(base::Json& object, Kind kind, const ClientsClock& clock,
                    ShownDates* noted = nullptr);
void datesToCluster(base::Json& object, Kind kind, const ClientsClock& clock);

} // namespace maqueta::api::http
