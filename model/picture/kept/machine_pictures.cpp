#include "picture/kept/machine_pictures.h"

#include "api/kinds/lease.h"
#include "api/names.h"
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "cluster/world.h"
#include "machines/containers/system_pods.h"

namespace maqueta::cluster {
namespace {

void paintNode(const api::Node* before, const api::Node& node, MachinePicture& m) {
    m.registered = true;
    m.ready = node.ready();
    m.unschedulable = node.unschedulable;
    m.podCidr = node.podCidr.str();
    if (!before || before->meta.labels != node.meta.labels)
        m.labels = LabelsPicture::of(node.meta.labels);
    const api::Condition* ready = api::findCondition(node.conditions, "Ready");
    m.readyReason = ready ? ready->reason.str() : std::string();
    m.readyMessage = ready ? ready->message.str() : std::string();
    m.taints.clear();
    for (const api::Taint& t : *node.taints)
        m.taints.push_back(t.key.str() + (t.value.empty() ? "" : "=" + t.value.str()) + ":" +
                           t.effect.str());
    m.allocatableCpuMilli = node.allocatable.milliCpu();
    m.allocatableMemory = node.allocatable.value(api::names::memory);
    m.allocatablePods = static_cast<std::int32_t>(node.allocatable.value(api::names::pods));
    m.device.clear();
    m.allocatableDevices = 0;
    for (const auto& resource : node.allocatable) {
        const std::string_view name = resource.first.view();
        if (!isDevice(name) || node.allocatable.value(name) == 0) continue;
        if (!m.device.empty() && !name.ends_with("gpu")) continue;
        m.device = name;
        m.allocatableDevices = node.allocatable.value(name);
    }
    if (m.id.valid()) return;
    // No machine ever stood behind this Node, so its labels say what there is to see of it.
    const bool controls = node.meta.labels.contains(api::names::labelControlPlane);
    m.spec.role = controls ? Role::ControlPlane : Role::Worker;
    const base::Text* zone = node.meta.labels.find(api::names::labelZone);
    m.spec.zone = zone ? zone->str() : std::string();
}

} // namespace

bool MachinePictures::hasSameMachines(const World& world) const {
    if (!names_ || built_.size() != world.machineCount()) return false;
    for (std::uint32_t i = 0; i < built_.size(); ++i) {
        const World::Machine& m = world.machine({i});
        const Built& was = built_[i];
        if (m.exists != (was.index >= 0) || m.ip != was.ip || m.spec != was.spec) return false;
    }
    return true;
}

bool MachinePictures::hasSameNodes(const store::Table& table) const {
    bool same = true;
    api::forEachChanged(table_, table, api::Kind::Node, [&](const auto* was, const auto* is) {
        same = same && api::objectCast<api::Node>(was) && api::objectCast<api::Node>(is);
    });
    return same;
}

MachinePicture& MachinePictures::add(MachineSpec spec) {
    (*names_)[spec.name] = static_cast<std::int32_t>(machines_.size());
    MachinePicture& m = machines_.emplace_back();
    m.exists = m.plugged = false;
    m.spec = std::move(spec);
    return m;
}

MachinePicture* MachinePictures::named(std::string_view name) {
    const auto at = names_->find(name);
    return at == names_->end() ? nullptr : &machines_[static_cast<std::size_t>(at->second)];
}

void MachinePictures::list(const World& world, const store::Table& table) {
    *this = {};
    names_ = std::make_shared<NamesOfMachines>();
    for (std::uint32_t i = 0; i < world.machineCount(); ++i) {
        const World::Machine& m = world.machine({i});
        built_.push_back(
            {m.spec, m.ip, m.exists ? static_cast<std::int32_t>(machines_.size()) : -1});
        // One that was taken away keeps its place for as long as its Node is there, unless another
        // machine took its name.
        if (!m.exists && (world.findMachine(m.spec.name).valid() || named(m.spec.name) ||
                          !api::ClusterView(table).node(m.spec.name)))
            continue;
        MachinePicture& out = add(m.spec);
        out.id = {i};
        out.exists = m.exists;
        if (m.exists) out.ip = m.ip.text();
    }
    for (const api::Node* node : api::ClusterView(table).all<api::Node>())
        if (!named(node->meta.name)) add({.name = node->meta.name.str(), .zone = {}});
}

void MachinePictures::paint(const World& world, const store::Table& table, Picture& picture) {
    if (!hasSameMachines(world) || !hasSameNodes(table)) list(world, table);
    const bool hasProxy = !world.configuration().apiServer.addOns ||
                          api::ClusterView(table).find(api::Kind::DaemonSet,
                                                       api::names::systemNamespace, "kube-proxy");
    for (MachinePicture& out : machines_) {
        if (!out.exists) continue;
        const World::Machine& m = world.machine(out.id);
        out.on = m.on;
        out.plugged = world.plugged(out.id);
        out.leaving = m.parting == World::Parting::MachineGoes;

        using Proxy = MachinePicture::Proxy;
        out.proxy = hasProxy ? Proxy::Stopped : Proxy::NotInstalled;
        if (hasProxy && m.on && kubeProxyRuns(world, out.id)) out.proxy = Proxy::Runs;
    }
    api::forEachChanged(table_, table, api::Kind::Node, [&](const auto* was, const auto* is) {
        const auto* node = api::objectCast<api::Node>(is);
        if (MachinePicture* m = node ? named(node->meta.name) : nullptr)
            paintNode(api::objectCast<api::Node>(was), *node, *m);
    });
    const base::Text leases = api::prefixOf(api::Kind::Lease, api::names::nodeLeaseNamespace);
    store::forEachDifference(table_, table, leases, api::prefixEnd(leases),
                             [&](const store::Value* was, const store::Value* is) {
                                 const auto& lease = api::objectAs<api::Lease>(is ? is : was);
                                 if (MachinePicture* m = named(lease.meta.name))
                                     m->lastRenewal =
                                         is && lease.renewTime ? *lease.renewTime : sim::Time();
                             });
    table_ = table;
    picture.machines = machines_;
    picture.machineNames = names_;
}

} // namespace maqueta::cluster
