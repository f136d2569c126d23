// The virtual network's work for the processes: carries messages between them, keeps their
// connections, sends again what could not be delivered, and tells both ends when one breaks.
//
// A process that ends on a running machine resets its peers. A machine without power falls silent,
// and its peers notice after 15 to 45 s: HTTP/2 pings after 30 s without a frame and waits 15 s.
// Only that moment is an event; successful keep-alives are not simulated.
//
// A stream keeps its order, and repeats what was lost after pauses that double, until it arrives or
// an end gives up. A process that ends with unread messages breaks their connection (leftUnread()),
// because its machine had acknowledged them. When a server never answers, the load balancer sends
// all that it had sent there to another one. A kubelet closes its connection when its second
// heartbeat in a row fails.
#pragma once

#include "machines/step.h"

namespace maqueta::cluster {

class Carrier final : public OwnerOf<CarrierState> {
public:
    using OwnerOf::OwnerOf;

    network::Fabric& fabric() { return own_.fabric; }
    // The message that an event was to deliver.
    Envelope take(std::uint32_t slot) { return own_.envelopes.take(slot); }
    ConnectionId addConnection(network::ProcessId id);
    // After either, the client's next message dials anew. Nobody is told.
    void close(network::ProcessId client);
    void forgetServer(network::ProcessId client);

    void sendAsClient(network::ProcessId self, Body body, sim::Duration after);
    void sendAsServer(network::ProcessId self, network::ProcessId client, Body body,
                      sim::Duration after);
    void sendToPeer(network::ProcessId self, std::uint64_t raftId, store::PeerMessage message);
    bool sendToKubelet(network::ProcessId self, std::string_view node, api::MetricsScrape question);
    // Connections whose other end cannot be heard any more are noticed after a while of silence.
    void watchBrokenConnections();
    void deliver(Envelope&& envelope);
    void connectTimeout(network::ProcessId balancer, std::uint32_t slot);
    void probeRound(network::ProcessId balancer);
    void connectionCheck(std::uint64_t payload); // of its event
    void resetClientsOf(network::ProcessId server);
    void resetBothSides(network::ProcessId balancer);
    void hangUp(const Connection& c); // of its client
    // The client closes its own connection, and hears the end of what was under way on it.
    void disconnect(network::ProcessId client);
    void retransmit(std::uint64_t stall);
    void leftUnread(const Envelope& envelope);

private:
    void deliverToBalancer(Envelope& envelope);
    void deliverToServer(Envelope& envelope);
    void deliverToMember(Envelope& envelope);
    void deliverToClient(Envelope& envelope);
    bool accept(const Envelope& envelope);
    network::ProcessId memberToDial(network::ProcessId self) const;
    void forwardToServer(network::ProcessId balancer, Envelope envelope, network::ProcessId server);
    void backendChanged(network::ProcessId balancer, network::ProcessId server, bool up,
                        std::string_view why);
    void sendReset(network::End from, network::End to, ConnectionLife life);
    void onConnectionReset(const Envelope& envelope);
    void checkLater(ConnectionLife life, const network::End& client, sim::Duration after);
    bool pathWorks(const Connection& c) const;
    // The load balancer that carries it; invalid when nobody stands between.
    network::ProcessId balancerOf(const Connection& c) const;
    // The fate of the envelope is decided by the fabric; its Transit is recorded; it arrives or it
    // is lost.
    void transmit(Envelope&& envelope, sim::Duration after = {});
    void arrive(Envelope&& envelope, sim::Time at);
    // Streams that cannot get through (carrier_streams.cpp).
    bool waitsBehind(const Envelope& envelope);
    void stall(const Envelope& envelope);
    std::uint64_t stallOf(const Envelope& envelope) const; // 0 = none
    void tryAgain(std::uint64_t stall, sim::Duration after);
    void checkAfterSilence(const Envelope& envelope);
    bool dialled(const Envelope& envelope) const;
    bool getsThrough(const Envelope& envelope) const;
    bool ofCurrentConnection(const Envelope& envelope) const;
    bool stalledLong(ConnectionLife life) const;
    sim::Duration pingTimeout(const network::End& client) const;
    // From the moment when nothing arrives any more until the client gives the connection up: the
    // last frame was heard between nothing and idleUntilPing before.
    sim::Duration silence(const network::End& client);
    void clientSideLost(network::ProcessId client, api::ConnectionEnd how);
    void serverSideLost(network::ProcessId client, network::ProcessId server);
};

inline Carrier Step::carrier() {
    return {*this, w_.carrier_};
}
inline Carrier StepPart::carrier() const {
    return step_.carrier();
}

} // namespace maqueta::cluster
