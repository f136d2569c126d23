// Works out where a connection would end, without making one. It uses the same rules, DNS and
// policies as visits (traffic/route.h), but tries every pod where a visit picks one at random. It
// does not run the answering program, follow maqueta.dev/calls, or apply packet loss.
#pragma once

#include "cluster/load/world_dataplane.h"

namespace maqueta::expectations {

// The outcome over all paths that a connection may take.
struct Ways {
    bool anyArrives = false;
    base::Sentence firstFailure = {}; // Empty if all arrive.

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
    // Without `every`, stops at the first node through which a connection arrives.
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

    using Onward = std::function<Ways(const api::Pod&)>; // The next hop from the pod reached.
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
