// The outboxes that the cluster hands to each kind of part for one step.
#pragma once

#include "machines/containers/sandboxes.h"
#include "machines/processes/supervisor.h"
#include "machines/reporter/reporter.h"
#include "machines/transport/carrier.h"
#include "node/outbox.h"

namespace maqueta::cluster {

template <class Base>
class ProcessOutbox : public Base {
public:
    ProcessOutbox(Step& step, network::ProcessId self) : step_(step), self_(self) {}
    sim::Time now() const override { return step_.localNow(self_); }
    void setTimer(sim::Time at, std::uint64_t token) override {
        step_.supervisor().setTimer(self_, at, token);
    }

protected:
    Step& step_;
    network::ProcessId self_;
};

// For a part that is a client of the API: scheduler, controller manager, kubelet, kubectl.
template <class Base, class Note>
class ClientPartOutbox : public ProcessOutbox<Base> {
public:
    using ProcessOutbox<Base>::ProcessOutbox;
    void sendToApi(api::ToServer message, sim::Duration after) override {
        std::visit([&](auto& m) { step_.carrier().sendAsClient(self_, Body(std::move(m)), after); },
                   message);
    }
    void record(Note note) override { step_.reporter().note(self_, note); }
    void repeats(const api::Repeat& repeat) override { step_.reporter().repeatBeat(self_, repeat); }
    void disconnect() override { step_.carrier().disconnect(self_); }

protected:
    using ProcessOutbox<Base>::step_;
    using ProcessOutbox<Base>::self_;
};
using SchedulerOutbox = ClientPartOutbox<scheduler::Outbox, scheduler::Note>;
using ControllersOutbox = ClientPartOutbox<controllers::Outbox, controllers::Note>;

class PersonPartOutbox final : public ClientPartOutbox<PersonOutbox, PersonNote> {
public:
    using ClientPartOutbox::ClientPartOutbox;
    void record(PersonNote note) override {
        if (const auto* drained = std::get_if<NodeDrained>(&note))
            step_.supervisor().removeDrained(drained->node, drained->act);
        step_.reporter().note(self_, note);
    }
};

class KubeletOutbox : public ClientPartOutbox<node::Outbox, node::Note> {
public:
    using ClientPartOutbox::ClientPartOutbox;
    void record(node::Note note) override {
        if (std::holds_alternative<node::ContainerStarted>(note))
            step_.sandboxes().onContainerStarted();
        step_.reporter().note(self_, note);
    }
    shell::Host host() override { return step_.sandboxes().hostOn(machine()); }
    store::Table objects() override { return step_.machines().storeRoot().table; }
    void wakeSandbox(std::int32_t inside) override { step_.sandboxes().wake({machine(), inside}); }

private:
    network::MachineId machine() const { return step_.machines().process(self_).machine; }
};

class ApiServerOutbox final : public ProcessOutbox<api::ServerOutbox> {
public:
    using ProcessOutbox::ProcessOutbox;
    void sendToClient(network::ProcessId client, api::ToClient message,
                      sim::Duration after) override {
        // The server is its own client when it works for a pod (api_calls.cpp).
        if (client == self_) return step_.apiAnswered(std::get<api::ReplyMessage>(message));
        std::visit(
            [&](auto& m) {
                step_.carrier().sendAsServer(self_, client, Body(std::move(m)), after);
            },
            message);
    }
    bool scrape(const base::Text& node, api::MetricsScrape question) override {
        return step_.carrier().sendToKubelet(self_, node, question);
    }
    bool reaches(const base::Text& node) const override {
        const Machines& w = step_.machines();
        const network::MachineId machine = w.findMachine(node);
        return !machine.valid() ||
               (w.machine(machine).on && w.linked(w.process(self_).machine, machine));
    }
    std::vector<base::Text> renewEndpointLease() override {
        return step_.supervisor().renewEndpointLease(self_);
    }
    void sendToStore(api::ToStore message) override {
        std::visit([&](auto& m) { step_.carrier().sendAsClient(self_, Body(std::move(m)), {}); },
                   message);
    }
    void record(api::Note note) override {
        step_.reporter().note(self_, note);
        if (const auto* written = std::get_if<api::ObjectWritten>(&note))
            step_.sandboxes().onWritten(*written);
    }
};

class MemberOutbox final : public ProcessOutbox<store::Outbox> {
public:
    using ProcessOutbox::ProcessOutbox;
    void sendPeer(store::PeerMessage message) override {
        const std::uint64_t to = message.to;
        step_.carrier().sendToPeer(self_, to, std::move(message));
    }
    void sendClient(network::ProcessId client, store::ToClient message) override {
        std::visit(
            [&](auto& m) { step_.carrier().sendAsServer(self_, client, Body(std::move(m)), {}); },
            message);
    }
    void sync(std::size_t bytes, std::uint64_t token) override {
        step_.supervisor().syncDisk(self_, bytes, token);
    }
    void record(store::Note note) override { step_.reporter().note(self_, note); }
    store::ApplyMemo& memo() override { return step_.memo(); }
};

} // namespace maqueta::cluster
