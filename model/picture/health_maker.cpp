#include "picture/health_maker.h"

#include "api/kinds/lease.h"
#include "api/names.h"
#include "api/view/cluster_view.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "controllers/controller_manager.h"
#include "node/kubelet.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

class HealthMaker {
public:
    HealthMaker(const World& world, Picture& picture)
        : world_(world), picture_(picture), health_(picture.health) {
        for (const ProcessPicture& process : picture.processes) {
            if (process.kind == ProcessKind::LoadBalancer && !balancer_) balancer_ = &process;
            if (process.kind == ProcessKind::ApiServer) servers_.push_back(&process);
            if (process.membership == Membership::Voter && process.works())
                voters_.push_back(&process);
        }
    }

    void paint() {
        if (!picture_.faults.empty()) readLinks();
        readMembers();
        readClients();
        health_.scheduler = readLease(ProcessKind::Scheduler, api::names::schedulerLease);
        health_.controllerManager =
            readLease(ProcessKind::ControllerManager, api::names::controllerManagerLease);
        readHeldEvictions();
        health_.writes = writes();
        readLookups();
    }

private:
    MachinePicture& hostOf(const ProcessPicture& process) const {
        return picture_.machines[process.machine];
    }

    bool linked(const ProcessPicture& one, const ProcessPicture& other) const {
        return health_.linked(hostOf(one).id, hostOf(other).id);
    }

    // A machine's clock may be wrong, so only the age of its times counts.
    sim::Time trueTime(const MachinePicture& machine, sim::Time local) const {
        return world_.now() - std::max(sim::Duration{}, world_.localTime(machine.id) - local);
    }

    // Without a load balancer, a client calls its machine's own API server, or else the first.
    const ProcessPicture* entryOf(std::uint32_t machine) const {
        if (balancer_ || servers_.empty()) return balancer_;
        const auto own = std::ranges::find(servers_, machine, &ProcessPicture::machine);
        return own == servers_.end() ? servers_.front() : *own;
    }

    void readLink(const MachinePicture& one, const MachinePicture& other) {
        if (&one != &other && !world_.canConnect(one.id, other.id))
            health_.brokenLinks.emplace_back(std::minmax(one.id.value, other.id.value));
    }

    void readLinks() {
        std::vector<const MachinePicture*> others; // than workers
        for (std::uint32_t i = 0; i < picture_.machines.size(); ++i) {
            const MachinePicture& machine = picture_.machines[i];
            if (!machine.exists) continue;
            if (machine.spec.role != Role::Worker) {
                for (const MachinePicture* other : others) readLink(machine, *other);
                others.push_back(&machine);
            } else if (const ProcessPicture* entry = entryOf(i)) {
                readLink(machine, hostOf(*entry));
            }
        }
        std::ranges::sort(health_.brokenLinks);
    }

    std::size_t votersReachedBy(const ProcessPicture& process) const {
        const auto isReached = [&](const ProcessPicture* voter) { return linked(process, *voter); };
        return std::size_t(std::ranges::count_if(voters_, isReached));
    }

    bool hasMajority(const ProcessPicture& process) const {
        return process.works() && votersReachedBy(process) >= picture_.etcdQuorum;
    }

    bool serves(const ProcessPicture& server) const {
        const ProcessPicture* member = picture_.processOn(&hostOf(server), ProcessKind::Etcd);
        return hasMajority(server) && !server.hasWrongPort && !(member && member->hasWrongPort);
    }

    bool enoughMembersRun() const {
        const auto isPlugged = [&](const ProcessPicture* voter) { return hostOf(*voter).plugged; };
        return std::size_t(std::ranges::count_if(voters_, isPlugged)) >= picture_.etcdQuorum;
    }

    void readMembers() {
        for (const ProcessPicture* voter : voters_) {
            health_.membersInTouch = std::max(health_.membersInTouch, votersReachedBy(*voter));
            hostOf(*voter).health.cutOff = enoughMembersRun() && !hasMajority(*voter);
        }
    }

    void readClients() {
        for (MachinePicture& machine : picture_.machines) {
            machine.health.heartbeats = Heartbeats::Stopped;
            if (machine.lastRenewal != sim::Time{})
                machine.health.heard = std::min(machine.lastRenewal, world_.now());
        }

        for (const ProcessPicture& client : picture_.processes) {
            const bool isKubelet = client.kind == ProcessKind::Kubelet;
            const ProcessPicture* entry = entryOf(client.machine);
            if (!entry || (!isKubelet && client.kind != ProcessKind::Client)) continue;

            const bool hasLink = linked(client, *entry);
            if (!hasLink && hostOf(client).on && hostOf(*entry).on && hostOf(*entry).plugged)
                hostOf(client).health.cutOff = true;

            const bool isServed = hasLink && !client.hasWrongPort && (balancer_ || serves(*entry));
            if (isKubelet)
                readKubelet(client, isServed);
            else
                health_.kubectlCutOff = !isServed;
        }
    }

    // A restore brings old Leases back, so the kubelet is asked when it last got an answer.
    void readKubelet(const ProcessPicture& kubelet, bool isServed) {
        MachinePicture& machine = hostOf(kubelet);
        MachineHealth& health = machine.health;
        const World::Process& process = world_.process(kubelet.id);
        const sim::Time answered =
            kubelet.running ? world_.kubelet(process).lastHeartbeat() : sim::Time{};
        if (answered != sim::Time{}) health.heard = trueTime(machine, answered);

        const sim::Time heard = health.heard.value_or(sim::Time{});
        health_.lastWrite = std::max(health_.lastWrite, heard);

        const bool isWanted =
            kubelet.running || (process.wanted && !world_.startErrorOf(kubelet.id));
        const bool isUnplugged = !machine.plugged && !isServed; // It may have its own API server.
        if (!machine.on || isUnplugged || kubelet.paused || !isWanted) return;
        health.heartbeats = Heartbeats::CutOff;
        if (isServed)
            health.heartbeats =
                world_.now() - heard < heartbeatMissing ? Heartbeats::Arrive : Heartbeats::Missing;
    }

    LeaseHealth readLease(ProcessKind kind, std::string_view name) {
        constexpr sim::Duration renewDeadline = sim::seconds(10);
        const api::ClusterView view = world_.storeRoot();
        const auto* lease = view.get<api::Lease>(api::names::systemNamespace, name);
        const sim::Time written = lease ? lease->renewTime.value_or(sim::Time{}) : sim::Time{};

        LeaseHealth out{
            .renewed = std::min(written, world_.now()), .atWork = false, .hasStandby = false};
        for (const ProcessPicture& process : picture_.processes) {
            if (process.kind != kind) continue;
            const bool isWanted = process.running ? !process.hasWrongPort
                                                  : world_.process(process.id).wanted &&
                                                        !world_.startErrorOf(process.id);
            out.hasStandby |= hostOf(process).on && isWanted && !process.paused;
            if (!process.leads || !hasMajority(process)) continue;

            out.renewed = trueTime(hostOf(process), written);
            out.atWork = world_.now() - out.renewed < renewDeadline;
        }
        health_.lastWrite = std::max(health_.lastWrite, out.renewed);
        return out;
    }

    void readHeldEvictions() {
        const auto manager = std::ranges::find_if(picture_.processes, [](const auto& process) {
            return process.kind == ProcessKind::ControllerManager && process.leads;
        });
        if (manager == picture_.processes.end()) return;

        const controllers::NodeHealth& nodes =
            world_.controllerManagerOf(world_.process(manager->id)).state().nodes;
        bool allZonesDown = true;
        for (const auto& [name, zone] : nodes.zones)
            allZonesDown = allZonesDown && zone.state == controllers::ZoneState::FullDisruption;

        for (MachinePicture& machine : picture_.machines) {
            const auto* entry =
                machine.ready ? nullptr : nodes.entries.find(std::string_view(machine.spec.name));
            const controllers::Zone* zone = entry ? nodes.zones.find(entry->zone) : nullptr;
            if (!zone || entry->taintedUnreachable || entry->taintedNotReady) continue;

            const bool getsNoTurn =
                zone->line.waiting() && zone->line.nextTurn(world_.now()) == sim::Time::never();
            machine.health.evictionsHeld = allZonesDown || getsNoTurn;
        }
    }

    // Whether pods reach that machine. Where no other machine has pods, only its own matter.
    bool isReachedByPods(const MachinePicture& host) const {
        if (!host.on) return false;

        bool isAlone = true;
        for (const MachinePicture& other : picture_.machines) {
            if (&other == &host || !other.on || !other.spec.servesPods()) continue;
            if (world_.canConnect(host.id, other.id)) return true;
            isAlone = isAlone && !other.plugged;
        }
        return isAlone;
    }

    // An imported cluster may have its DNS under another name, and a bare one needs none.
    bool lacksCoreDns() const {
        const bool isInstalled = world_.configuration().apiServer.addOns &&
                                 !world_.configuration().kubelet.clusterDns.valid();
        return isInstalled && health_.writes == Writes::Confirmed &&
               std::ranges::none_of(picture_.machines, &MachinePicture::dnsPods);
    }

    void readLookups() {
        if (lacksCoreDns()) {
            health_.lookups = Lookups::AllFail;
            return;
        }

        std::int32_t lost = -1, listed = -1;
        bool anyAnswers = false, anyIsReady = false;
        for (std::int32_t i = 0; i < std::ssize(picture_.machines); ++i) {
            const MachinePicture& host = *picture_.machineAt(i);
            if (host.dnsPods == 0) continue;

            const bool isReached = isReachedByPods(host);
            anyAnswers = anyAnswers || isReached;
            anyIsReady = anyIsReady || host.readyDnsPods > 0;
            if (!isReached || !host.ready) lost = i;
            if (!isReached && host.readyDnsPods > 0) listed = i;
        }

        health_.lostDnsMachine = anyAnswers || listed >= 0 ? listed : lost;
        if (health_.lostDnsMachine >= 0)
            health_.lookups = anyAnswers ? Lookups::SomeFail : Lookups::AllFail;

        // kube-proxy drops pods that are not Ready, but only while it hears from the API.
        const bool allAreDropped = anyAnswers && !anyIsReady && health_.writes == Writes::Confirmed;
        if (!allAreDropped) return;
        health_.lookups = Lookups::AllFail;
        health_.lostDnsMachine = lost;
    }

    std::optional<Writes> brokenPart() const {
        if (health_.membersInTouch < picture_.etcdQuorum)
            return enoughMembersRun() ? Writes::Split : Writes::NoMajority;
        if (world_.hasAlarm()) return Writes::Full;

        if (std::ranges::none_of(servers_, [&](auto* server) { return serves(*server); }))
            return Writes::NoServer;
        if (!balancer_) return {};
        if (!balancer_->works() || !hostOf(*balancer_).plugged) return Writes::NoBalancer;

        const auto isBehindIt = [&](const ProcessPicture* server) {
            return serves(*server) && linked(*balancer_, *server);
        };
        if (std::ranges::none_of(servers_, isBehindIt)) return Writes::BalancerCutOff;
        return {};
    }

    Writes writes() const {
        if (picture_.restoring) return Writes::Restoring;
        if (const auto broken = brokenPart()) return *broken;
        if (picture_.etcdLeader < 0 ||
            !hasMajority(picture_.processes[std::size_t(picture_.etcdLeader)]))
            return Writes::NoLeader;
        if (world_.now() - health_.lastWrite > heartbeatLate) return Writes::Unconfirmed;

        const auto any = [&](Heartbeats state) {
            return std::ranges::any_of(picture_.machines, [&](const MachinePicture& machine) {
                return machine.health.heartbeats == state;
            });
        };
        return !any(Heartbeats::Arrive) && any(Heartbeats::Missing) ? Writes::OnlyLocal
                                                                    : Writes::Confirmed;
    }

    const World& world_;
    Picture& picture_;
    Health& health_;
    const ProcessPicture* balancer_ = nullptr;
    std::vector<const ProcessPicture*> servers_;
    std::vector<const ProcessPicture*> voters_; // Only those that work.
};

} // namespace

void paintHealth(const World& world, Picture& picture) {
    HealthMaker(world, picture).paint();
}

} // namespace maqueta::cluster
