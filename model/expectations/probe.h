// A probe says where a connection would end, without making one. It asks the rules, the DNS and the
// policies that visits ask (traffic/route.h), and tries every pod where a visit draws one.
#pragma once

#include "cluster/load/world_dataplane.h"

namespace maqueta::expectations {

// It sums up all ways that a connection may take.
struct Ways {
    bool anyArrives = false;
    base::Sentence firstFailure = {}; // It is empty when all arrive.

    void add(const Ways& other);
};

// An address is written as a program has it, or as visitors have it (cluster::readAim).
struct Address {
    std::optional<cluster::VisitAim> aim;
    cluster::CallAim call;
    std::string path = "/";

    explicit Address(std::string_view to);
};

class Probe final : private traffic::Dataplane {
public:
    explicit Probe(const cluster::World& world);

    Ways from(const api::Pod& pod, const Address& to) const;
    // Unless it is to try `every` node, it stops at the first by which a connection arrives.
    Ways fromOutside(const Address& to, bool every) const;

private:
    // A world reads its rules only while requests are under way, so WorldDataplane may be stale.
    const traffic::Rules& rulesOf(std::string_view node) const override;
    const traffic::Policies& policies() const override { return known_->policies; }
    api::Text nodeAt(network::Ip address) const override { return live_.nodeAt(address); }
    const store::Table& objects() const override { return root_.table; }
    const api::Pod* podAt(network::Ip address, std::string_view target) const override;
    const api::Pod* podOnNode(std::string_view node, const traffic::Port& port) const override;
    bool listens(const api::Pod& pod, const traffic::Port& port) const override {
        return live_.listens(pod, port);
    }

    using Onward = std::function<Ways(const api::Pod&)>; // The pod that was reached passes it on.
    bool linked(network::MachineId a, network::MachineId b) const;
    Ways connect(const traffic::Client& client, network::MachineId machine, network::Ip to,
                 const traffic::Port& port, const Onward& onward = {}) const;
    Ways enter(network::MachineId node, const traffic::Service& service, std::int32_t port,
               const Onward& onward = {}, bool proxied = false) const;
    Ways enterByProxy(network::MachineId node, const traffic::Proxy* proxy,
                      const traffic::HttpRequest& request) const;
    Ways enterByHost(network::MachineId node, const traffic::HttpRequest& request) const;
    Ways enterAt(network::MachineId node, const Address& to) const;

    const cluster::World& w_;
    cluster::WorldDataplane live_;
    store::Root root_;
    base::Ref<const traffic::Known> known_;
};

} // namespace maqueta::expectations
