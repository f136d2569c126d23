// WorldDataplane shows the running cluster as a packet meets it (traffic/route.h).
#pragma once

#include "machines/machines.h"
#include "traffic/route.h"
#include "visits/visitors.h"

namespace maqueta::cluster {

class WorldDataplane final : public traffic::Dataplane {
public:
    WorldDataplane(const Machines& machines, const sim::Cow<TrafficState>& traffic)
        : w_(machines), traffic_(traffic) {}

    const traffic::Rules& rulesOf(std::string_view node) const override;
    const traffic::Policies& policies() const override;
    api::Text nodeAt(network::Ip address) const override;
    const store::Table& objects() const override { return traffic_->objects; }
    const api::Pod* podAt(network::Ip address, std::string_view target) const override;
    const api::Pod* podOnNode(std::string_view node, const traffic::Port& port) const override;
    // A pod on a machine that is off counts as listening, because what is sent there is lost on the
    // way.
    bool listens(const api::Pod& pod, const traffic::Port& port) const override;
    std::vector<std::uint16_t>
    portsOfPrograms(const api::Pod& pod) const; // Those that are simulated.
    bool listensOnLoopback(const api::Pod& pod, const traffic::Port& port) const;
    // Returns the container that takes the connection, or nullptr. The caller has looked the pod up
    // in the runtime of its machine.
    enum class Dialled : std::uint8_t { Pod, Loopback, Node };
    const node::ContainerRecord* listener(const api::Pod& pod, network::MachineId machine,
                                          const node::PodRecord* record, const traffic::Port& port,
                                          Dialled dialled = Dialled::Pod) const;
    const api::Pod* podNamed(std::string_view ns, std::string_view name) const;

private:
    const Machines& w_;
    const sim::Cow<TrafficState>& traffic_;
};

} // namespace maqueta::cluster
