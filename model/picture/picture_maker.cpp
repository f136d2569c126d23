#include "picture/picture_maker.h"

#include "api/authorization/bootstrap_policy.h"
#include "api/authorization/rules.h"
#include "api/kinds/lease.h"
#include "api/names.h"
#include "api/serving/server.h"
#include "api/treatment.h"
#include "api/walk.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "controllers/autoscaling/node_groups.h"
#include "controllers/autoscaling/scale_rules.h"
#include "controllers/controller_manager.h"
#include "picture/autoscaler_load.h"
#include "picture/diagnosis/diagnosis_maker.h"
#include "picture/health_maker.h"
#include "picture/traffic_picture_maker.h"
#include "picture/workload_picture_maker.h"
#include "scheduler/scheduler.h"
#include "store/member.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

std::vector<std::pair<std::string, std::int64_t>> keptKindsIn(const store::Table& table) {
    std::vector<std::pair<std::string, std::int64_t>> kinds;
    for (const api::KindInfo& k : api::allKinds()) {
        if (!api::treatmentOf(k.kind).lacks) continue;
        const base::Text prefix = api::prefixOf(k.kind);
        auto count = table.rank(api::prefixEnd(prefix)) - table.rank(prefix);
        if (k.group == api::authorization::rbacApiGroup)
            api::forEachObject(table, k.kind, {}, [&](const api::Object& object) {
                if (object.meta.labels.contains(api::authorization::bootstrapLabel) ||
                    api::authorization::isBootstrapPolicy(object))
                    --count;
            });
        if (count > 0) kinds.emplace_back(k.name, static_cast<std::int64_t>(count));
    }
    return kinds;
}

AutoscalerPicture::Sum pictureOfSum(const controllers::ScaleSum& sum) {
    return {sum.pods, sum.use, sum.aim, sum.productText(), sum.asked, sum.isLimited(), sum.metric};
}

// Fills one picture from one world; what the API says is read from the store's newest committed
// root.
class Painter {
public:
    Painter(const World& w, const store::Root& root, MachinePictures& machines)
        : w_(w), root_(root), machines_(machines), electorate_(w.electorate()) {}

    Picture paint(PodPictures& pods, const base::Ref<const traffic::Known>& known,
                  const Signs& signs, const PictureScope& scope) {
        picture_.now = w_.now();
        picture_.version = w_.configuration().version();
        picture_.scope = scope;
        picture_.restoring = w_.restoring();
        picture_.timeouts = w_.timeouts();
        machines_.paint(w_, root_.table, picture_);
        processes();
        api::forEach(root_.table, api::Kind::Namespace, {}, [&](const api::Versioned& v) {
            picture_.namespaces.push_back(v->meta.name.str());
        });
        nodeGroups();
        pods.paint(w_, root_, known, picture_);
        paintWorkloads(root_, picture_);
        scaleSums();
        paintClaims(root_, picture_);
        faults();
        paintMistakes(w_, picture_);
        paintTraffic(signs, *known, root_, w_, picture_);
        paintHealth(w_, picture_);
        picture_.queue = queueOf(w_);
        picture_.drains = drainsOf(w_);
        paintDiagnoses(w_, api::ClusterView(root_), known->rules, picture_);
        return std::move(picture_);
    }

private:
    void processes() {
        picture_.processes.reserve(w_.processCount());
        for (std::uint32_t i = 0; i < w_.processCount(); ++i) {
            const World::Process& p = w_.process(network::ProcessId{i});
            const std::int32_t machine = machines_.indexOf(p.machine);
            if (machine < 0) continue;
            if (!p.running && w_.isFurtherTerminal(network::ProcessId{i})) continue;
            ProcessPicture out;
            out.id = network::ProcessId{i};
            out.kind = p.kind;
            out.machine = static_cast<std::uint32_t>(machine);
            out.running = p.running;
            out.paused = p.paused;
            out.hasWrongPort = w_.hasWrongPort(out.id);
            out.healthy = p.running && !p.paused;
            if (p.kind == ProcessKind::Etcd) member(p, out);
            if (const api::Client* client = p.running ? w_.clientOf(p) : nullptr) {
                const api::Client::Rest rest = client->resting();
                out.repeats = rest.number;
                out.mostRepeats = api::Repeat::most;
                if (rest.number > 0) {
                    out.repeatWait = rest.length;
                    out.repeatLeft =
                        std::max(sim::Duration{}, rest.until - w_.localTime(p.machine));
                }
            }
            if (p.running && p.kind == ProcessKind::ApiServer)
                out.healthy = !p.paused && !out.hasWrongPort && w_.apiServer(p).ready();
            picture_.processes.push_back(std::move(out));
        }
        leaders();
    }

    void member(const World::Process& p, ProcessPicture& out) {
        const MemberView view = w_.viewOf(electorate_, w_.raftIdOf(p.machine));
        out.membership = view.membership;
        out.heard = view.answers;
        out.isApart = w_.isApart(out.id);
        out.hasOtherCopy = w_.hasOtherCopy(out.id);
        out.awaitsRestore = w_.awaitsRestore(out.id);
        if (!p.running) return;
        const store::Member& m = w_.member(p);
        out.believes = m.leads();
        out.healthy = !p.paused && m.knowsLeader();
        out.state = m.stateText();
        out.term = m.term();
        out.commitIndex = m.commitIndex();
        out.lastIndex = m.lastIndex();
        out.revision = m.revision();
        out.votes = m.votesGranted();
        const sim::Time local = w_.localTime(p.machine);
        if (!out.believes && m.raft().promotable()) {
            out.leaderSilence = local - m.raft().electionStarted();
            out.electionTimeout = m.raft().electionTimeout();
        }
        if (m.oldestRequest() < local) out.oldestRequest = local - m.oldestRequest();
        if (out.isApart) return;
        // Of two that think they lead, the one of the higher term does.
        if (out.believes && (picture_.etcdLeader < 0 || out.term > picture_.etcdTerm)) {
            picture_.etcdLeader = static_cast<std::int32_t>(picture_.processes.size());
            picture_.etcdTerm = out.term;
        }
        if (picture_.etcdLeader < 0) picture_.etcdTerm = std::max(picture_.etcdTerm, out.term);
    }

    // The holders as the Leases in the store name them.
    void leaders() {
        picture_.etcdRole = w_.etcdRole();
        picture_.etcdMembers = electorate_.conf.voters.size();
        picture_.etcdQuorum = picture_.etcdMembers / 2 + 1;
        picture_.etcdRevision = root_.revision;
        const auto holder = [&](std::string_view lease) -> std::string {
            const auto* found =
                api::ClusterView(root_).get<api::Lease>(api::names::systemNamespace, lease);
            return std::string(found ? base::cut(found->holderIdentity, '_').first : "");
        };
        picture_.schedulerHolder = holder(api::names::schedulerLease);
        picture_.controllerManagerHolder = holder(api::names::controllerManagerLease);
        for (std::size_t i = 0; i < picture_.processes.size(); ++i) {
            ProcessPicture& p = picture_.processes[i];
            const std::string& machine = picture_.machines[p.machine].spec.name;
            const World::Process& process = w_.process(p.id);
            // One that is cut off from the majority believes in itself until check-quorum.
            if (p.kind == ProcessKind::Etcd)
                p.leads = p.believes && static_cast<std::int32_t>(i) == picture_.etcdLeader;
            if (p.kind != ProcessKind::Scheduler && p.kind != ProcessKind::ControllerManager)
                continue;
            p.believes = p.running && w_.leading(process);
            p.leads = p.believes && machine == (p.kind == ProcessKind::Scheduler
                                                    ? picture_.schedulerHolder
                                                    : picture_.controllerManagerHolder);
        }
    }

    static void addWait(AutoscalerPicture& scaler, const controllers::ScaleMemory& memory,
                        sim::Duration usualWindow) {
        const auto began = controllers::beginOfScaleDownWait(memory, scaler.wanted);
        const bool couldShrink =
            scaler.wanted > scaler.least && !scaler.use.empty() && scaler.share < 1;
        if (!began || !couldShrink) return;

        scaler.shrinkWindow = scaler.shrinkWindow.value_or(usualWindow);
        scaler.waitsUntil = *began + *scaler.shrinkWindow;
    }

    void scaleSums() {
        for (const ProcessPicture& p : picture_.processes) {
            if (p.kind != ProcessKind::ControllerManager || !p.leads) continue;

            const auto& state = w_.controllerManagerOf(w_.process(p.id)).state();
            for (AutoscalerPicture& scaler : picture_.autoscalers) {
                const auto* memory = state.scales.find(controllers::Key{scaler.ns, scaler.name});
                if (!memory) continue;

                scaler.lastSum = pictureOfSum(memory->lastSum);
                scaler.measuredFrom = memory->measuredFrom;
                scaler.awaitsNewPods = !memory->measuredSince;
                addWait(scaler, *memory, state.options.horizontal.downscaleStabilization);
                if (!w_.traffic()->groups.empty())
                    scaler.visitsToGrow =
                        visitsToGrow(w_, picture_, scaler, state.options.horizontal.tolerance)
                            .value_or(0);
            }
        }
    }

    void nodeGroups() {
        api::forEachObject(root_.table, api::Kind::Deployment, {}, [&](const api::Object& object) {
            const auto flags = controllers::scalingFlagsOf(api::objectAs<api::Deployment>(object));
            if (!flags) return;
            for (MachinePicture& m : picture_.machines)
                if (const auto* group = flags->groupOf(m.spec.name))
                    m.nodeGroup = group->name.str();
        });
    }

    FaultPicture& broken(base::Sentence says, const std::vector<std::string>& machines,
                         Intervention heal) {
        FaultPicture& out = picture_.faults.emplace_back();
        out.says = std::move(says);
        out.machines = indices(machines);
        out.heal = std::move(heal);
        return out;
    }

    void faults() {
        for (const MachinePicture& m : picture_.machines) {
            const std::string& name = m.spec.name;
            if (!m.exists) continue;
            if (!m.on)
                broken(
                    {MAQUETA_TEXT("Interventions", "{machine} has no power"), {{"machine", name}}},
                    {name}, PowerOn{name});
            if (!m.plugged)
                broken({MAQUETA_TEXT("Interventions", "the cable of {machine} is out"),
                        {{"machine", name}}},
                       {name}, PlugCable{name});
        }
        for (const ProcessPicture& p : picture_.processes) {
            const MachinePicture& m = picture_.machines[p.machine];
            const bool down = m.on && !p.running && !w_.process(p.id).wanted && !w_.restoring();
            if (down)
                broken({MAQUETA_TEXT("Interventions", "the {process} of {machine} is stopped"),
                        {{"process", std::string(text(p.kind))}, {"machine", m.spec.name}}},
                       {m.spec.name}, StartProcess{m.spec.name, p.kind})
                    .process = p.id;
        }
        if (w_.hasAlarm() && !base::findBy(w_.faults(), &Fault::kind, FaultKind::FullStore))
            broken({MAQUETA_TEXT("Interventions", "etcd still has the alarm NOSPACE")},
                   {w_.hostOf(w_.etcdLeader()).spec.name}, DisarmAlarms{})
                .process = w_.etcdLeader();
        for (const CutNetwork& cut : w_.cuts()) {
            FaultPicture& out = broken(sentenceOf(Intervention(cut)), cut.sideA, HealCut{cut});
            out.others = indices(cut.sideB);
            out.oneWay = cut.oneWay;
        }
        for (const Fault& f : w_.faults()) {
            FaultPicture& out = broken(sentenceOf(f), {f.machine}, HealFault{f});
            out.kind = f.kind;
            out.amount = f.amount;
            if (!f.other.empty()) out.others = indices({f.other});
            if (info(f.kind).place == FaultPlace::Process)
                out.process = w_.findProcess(w_.findMachine(f.machine), f.process);
            out.oneWay = f.oneWay;
        }
    }
    std::vector<std::uint32_t> indices(const std::vector<std::string>& names) const {
        std::vector<std::uint32_t> out;
        for (const std::string& name : names)
            if (const std::int32_t at = picture_.machineIndex(name); at >= 0)
                out.push_back(static_cast<std::uint32_t>(at));
        return out;
    }

    const World& w_;
    const store::Root& root_;
    MachinePictures& machines_;
    Picture picture_;
    World::Electorate electorate_;
};

} // namespace

std::string_view LabelsPicture::valueOf(std::string_view key) const {
    for (const Label& label : *this)
        if (label.first == key) return label.second;
    return {};
}

bool LabelsPicture::operator==(const LabelsPicture& other) const {
    return labels_ == other.labels_ || std::equal(begin(), end(), other.begin(), other.end());
}

Picture PictureMaker::make(const World& world, const PictureScope& scope) {
    const store::Root root = world.storeRoot();
    const auto before = std::exchange(traffic_, traffic::known(root.table, traffic_));
    if (pods_.followOwners(root.table) || before.get() != traffic_.get())
        signs_ = signsOf(traffic_->rules, root);
    Picture picture = Painter(world, root, machines_).paint(pods_, traffic_, signs_, scope);
    paintSnapshots(world, picture);

    if (!std::exchange(counted_, root.table).shares(root.table))
        keptKinds_ = keptKindsIn(root.table);
    picture.keptKinds = keptKinds_;
    return picture;
}

void PictureMaker::paintSnapshots(const World& world, Picture& picture) {
    snapshots_.resize(world.shelf().size());
    for (std::size_t i = 0; i < snapshots_.size(); ++i) {
        const ShelfSnapshot& s = world.shelf()[i];
        auto& [table, known] = snapshots_[i];
        if (!known.workloads || !table.shares(s.content.root.table)) {
            Picture inside;
            paintWorkloads(s.content.root, inside);
            table = s.content.root.table;
            known.workloads =
                std::make_shared<const std::vector<WorkloadPicture>>(std::move(inside.workloads));
        }
        known = {.number = s.number,
                 .revision = s.content.revision,
                 .keys = static_cast<std::int64_t>(s.content.keys),
                 .bytes = static_cast<std::int64_t>(s.content.bytes),
                 .machine = s.machine,
                 .taken = s.taken,
                 .file = s.file,
                 .workloads = known.workloads};
        picture.snapshots.push_back(known);
    }
}

Picture pictureOf(const World& world, const PictureScope& scope) {
    PictureMaker maker;
    maker.setScope(scope);
    return maker.make(world);
}

} // namespace maqueta::cluster
