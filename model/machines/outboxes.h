// The outboxes that the cluster hands to each kind of part for one step, and withPart(), which
// finds the part and its outbox by process.
#pragma once

#include "cluster/containers/exchanges.h"
#include "cluster/machines/supervisor.h"
#include "cluster/trace/reporter.h"
#include "cluster/transport/carrier.h"
#include "node/outbox.h"

namespace maqueta::cluster {

// For a part that is a client of the API: scheduler, controller manager, kubelet.
template <class Base, class Note>
class ClientPartOutbox : public Base {
public:
    ClientPartOutbox(Step& step, network::ProcessId self) : step_(step), self_(self) {}
    sim::Time now() const override { return step_.localNow(self_); }
    void sendToApi(api::ToServer message, sim::Duration after) override {
        std::visit([&](auto& m) { step_.carrier().sendAsClient(self_, Body(std::move(m)), after); },
                   message);
    }
    void setTimer(sim::Time at, std::uint64_t token) override {
        step_.supervisor().setTimer(self_, at, token);
    }
    void record(Note note) override { step_.reporter().note(self_, note); }
    void repeats(const api::Repeat& repeat) override { step_.reporter().repeatBeat(self_, repeat); }
    void disconnect() override { step_.carrier().disconnect(self_); }

protected:
    Step& step_;
    network::ProcessId self_;
};
using SchedulerOutbox = ClientPartOutbox<scheduler::Outbox, scheduler::Note>;
using ControllersOutbox = ClientPartOutbox<controllers::Outbox, controllers::Note>;

class KubeletOutbox final : public ClientPartOutbox<node::Outbox, node::Note> {
public:
    using ClientPartOutbox::ClientPartOutbox;
    shell::Host host() override { return step_.sandboxes().hostOn(machine()); }
    store::Table objects() override { return step_.world().storeRoot().table; }
    void wakeSandbox(std::int32_t inside) override { step_.sandboxes().wake({machine(), inside}); }

private:
    network::MachineId machine() const { return step_.world().process(self_).machine; }
};

class PersonPartOutbox final : public PersonOutbox {
public:
    PersonPartOutbox(Step& step, network::ProcessId self) : step_(step), self_(self) {}
    sim::Time now() const override { return step_.localNow(self_); }
    void sendToApi(api::ToServer message, sim::Duration after) override {
        std::visit([&](auto& m) { step_.carrier().sendAsClient(self_, Body(std::move(m)), after); },
                   message);
    }
    void setTimer(sim::Time at, std::uint64_t token) override {
        step_.supervisor().setTimer(self_, at, token);
    }
    void ended(const KubectlRequestEnd& end) override { step_.reporter().note(self_, end); }
    void blocked(const EvictionBlocked& blocked) override { step_.reporter().note(self_, blocked); }
    void repeats(const api::Repeat& repeat) override { step_.reporter().repeatBeat(self_, repeat); }
    void disconnect() override { step_.carrier().disconnect(self_); }

private:
    Step& step_;
    network::ProcessId self_;
};

class ApiServerOutbox final : public api::ServerOutbox {
public:
    ApiServerOutbox(Step& step, network::ProcessId self) : step_(step), self_(self) {}
    sim::Time now() const override { return step_.localNow(self_); }
    void sendToClient(network::ProcessId client, api::ToClient message,
                      sim::Duration after) override {
        // The server is its own client when it works for a pod (containers/api_calls.cpp).
        if (client == self_)
            return step_.exchanges().apiAnswered(std::get<api::ReplyMessage>(message));
        std::visit(
            [&](auto& m) {
                step_.carrier().sendAsServer(self_, client, Body(std::move(m)), after);
            },
            message);
    }
    bool scrape(const base::Text& node, api::MetricsScrape question) override {
        return step_.carrier().sendToKubelet(self_, node, question);
    }
    void sendToStore(api::ToStore message) override {
        std::visit([&](auto& m) { step_.carrier().sendAsClient(self_, Body(std::move(m)), {}); },
                   message);
    }
    void setTimer(sim::Time at, std::uint64_t token) override {
        step_.supervisor().setTimer(self_, at, token);
    }
    void record(api::Note note) override {
        step_.reporter().note(self_, note);
        if (const auto* written = std::get_if<api::ObjectWritten>(&note))
            step_.sandboxes().onWritten(*written);
    }

private:
    Step& step_;
    network::ProcessId self_;
};

} // namespace maqueta::cluster
