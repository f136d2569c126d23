// A step that also carries visits and the connections of programs.
#pragma once

#include "machines/parts.h"
#include "visits/exchanges/exchanges.h"
#include "visits/visits.h"

namespace maqueta::cluster {

class TrafficStep final : public Step {
public:
    TrafficStep(Machines& machines, Observer& observer, VisitsState& visits,
                sim::Cow<ExchangeState>& exchanges)
        : Step(machines, observer), visits_(visits), exchanges_(exchanges) {}

    Visits visits() { return {*this, visits_}; }
    Exchanges exchanges() { return {*this, exchanges_}; }

    void dial(SandboxPlace from, const shell::effect::Dialed& dialed) override {
        exchanges().dial(from, dialed);
    }
    void replied(SandboxPlace at, const shell::effect::Replied& reply) override {
        exchanges().replied(at, reply);
    }
    void apiAnswered(const api::ReplyMessage& reply) override { exchanges().apiAnswered(reply); }
    void expectPerson() override { exchanges().expectPerson(); }

private:
    VisitsState& visits_;
    sim::Cow<ExchangeState>& exchanges_;
};

inline Visits::Visits(TrafficStep& step, VisitsState& own)
    : OwnerOf(step, own), trafficStep_(step) {}
inline Exchanges::Exchanges(TrafficStep& step, sim::Cow<ExchangeState>& own)
    : OwnerOf(step, own), visits_(step.visits()) {}
inline Exchanges Visits::exchanges() const {
    return trafficStep_.exchanges();
}

} // namespace maqueta::cluster
