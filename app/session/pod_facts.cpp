#include "app/session/pod_facts.h"

#include "api/codec/parts.h"
#include "api/kinds/pod_rest.h"
#include "api/view/cluster_view.h"
#include "api/view/references.h"
#include "app/server/kubelet/logs.h"
#include "cluster/world.h"
#include "images/catalogue.h"
#include "machines/containers/places.h"
#include "picture/words/pod_trouble.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

#include <algorithm>

namespace maqueta::app {
namespace {

// lupdate would take the namespace of a return type for the context of the texts in its function.
using views::EntryList;
using views::toQString;

class PodReader {
    Q_DECLARE_TR_FUNCTIONS(Inspection)

    using Entry = views::Entry;
    using Mood = Entry::Mood;
    using StateType = api::ContainerState::Type;

public:
    PodReader(const cluster::World& world, const cluster::Picture& picture, const api::Pod& pod,
              const cluster::PodPicture& shown)
        : world_(world), root_(world.storeRoot()), picture_(picture), pod_(pod), shown_(shown) {}

    void addTo(views::Facts& facts) const {
        std::size_t nth = 0;
        for (const auto* list : {&pod_.spec->initContainers, &pod_.spec->containers})
            for (const api::Container& each : *list)
                facts.containers.push_back(container(each, shown_.containers.at(nth++)));
        for (const EntryList& list : {owners(), tolerations()})
            if (!list.entries.empty()) facts.lists.push_back(list);
    }

private:
    cluster::PodEvidence evidence() const {
        const network::MachineId machine = world_.findMachine(pod_.nodeName);
        const bool runs = machine.valid() && world_.machine(machine).on;
        return {root_, runs ? world_.runtime(machine).findFor(pod_.meta) : nullptr};
    }

    views::ContainerFacts container(const api::Container& c,
                                    const cluster::ContainerPicture& picture) const {
        api::ContainerStatus status;
        for (const auto* list :
             {&pod_.status.initContainerStatuses, &pod_.status.containerStatuses})
            for (const api::ContainerStatus& each : **list)
                if (each.name == c.name) status = each;
        views::ContainerFacts out{.container = picture, .image = toQString(c.image)};
        out.word = status.state.type == StateType::Running ? QStringLiteral("Running")
                   : status.state.reason.empty()           ? QStringLiteral("Waiting")
                                                           : toQString(status.state.reason);
        out.plain =
            picture.state == cluster::ContainerPicture::State::Failed
                ? views::sentenceText(cluster::plainFailure(evidence(), pod_, c, status).plain)
                : views::containerState(picture.state);
        const cluster::MachinePicture* node = picture_.machineAt(shown_.machine);
        if (picture.state == cluster::ContainerPicture::State::Ready &&
            !(node && node->on && node->ready)) {
            out.container.state = cluster::ContainerPicture::State::Waiting;
            out.plain = QCoreApplication::translate("Inspection", "last reported as ready");
        }

        const PodContainer of{base::Ref<const api::Pod>(&pod_), c.name.str()};
        out.command = command(c);
        out.probes = probes(c, status, of);
        out.uses = uses(c);
        out.log = log(of, false);
        out.previousLog = log(of, true);
        return out;
    }

    QStringList log(const PodContainer& of, bool previous) const {
        constexpr std::size_t longestLine = 2000;
        const std::vector<Logs::Line> all = Logs::linesOf(of, previous, world_);
        QStringList lines;
        for (auto line = all.end() -
                         std::min<qsizetype>(std::ssize(all), views::ContainerFacts::mostLogLines);
             line != all.end(); ++line)
            lines << toQString(std::string_view(line->text).substr(0, longestLine))
                             .remove('\r')
                             .replace(QChar::ParagraphSeparator, ' ') +
                         (line->text.size() > longestLine ? QStringLiteral("…") : QString());
        return lines;
    }

    // The words come from the manifest, because the running command may hold a Secret's value.
    static QString commandOf(const api::Container& c) {
        using namespace api::codec;
        constexpr qsizetype longest = 100;
        QStringList all;
        for (const char* field : {"command", "args"})
            for (const Json& word : at(valueOf(c.rest), field))
                if (word.is_string()) all << toQString(word.get<std::string>());
        const QString line = all.join(' ').simplified();
        return line.size() > longest ? line.left(longest) + u'…' : line;
    }

    Entry command(const api::Container& c) const {
        if (!images::isKnown(c.image))
            return {tr("The model does not know this image."),
                    tr("It assumes that the program works, and answers requests with a page "
                       "that names the pod.")};
        const cluster::PodPlace place = cluster::findPod(world_, pod_.meta.ns, pod_.meta.name);
        const node::ContainerRecord* record = place.record ? place.record->find(c.name) : nullptr;
        if (record && !record->notes->unknown.empty())
            return {tr("The model does not know %1.").arg(toQString(record->notes->unknown)),
                    tr("From there on it assumes that the container does its work.")};
        if (record && !record->current.read &&
            record->current.running(world_.localTime(place.machine)))
            return {tr("The model does not run its command."),
                    tr("It assumes that the program works.")};
        const QString line = commandOf(c);
        if (line.isEmpty()) return {tr("The model runs the image's own command.")};
        return {tr("The model runs its command:"), line};
    }

    static QString question(const base::JsonRef& json) {
        const api::Probe& probe = api::readProbe(json);
        const auto port = [](const api::IntOrString& p) {
            return ':' + (p.strVal.empty() ? QString::number(p.intVal) : toQString(p.strVal));
        };
        QString asks = QStringLiteral("exec");
        if (probe.httpGet)
            asks = "GET " + port(probe.httpGet->port) + toQString(probe.httpGet->path);
        if (probe.tcpSocket) asks = "TCP " + port(probe.tcpSocket->port);
        if (probe.grpcPort != 0) asks = QStringLiteral("gRPC :%1").arg(probe.grpcPort);
        for (const base::Json& word :
             api::codec::at(api::codec::at(api::codec::valueOf(json), "exec"), "command"))
            if (word.is_string()) asks += ' ' + toQString(word.get<std::string>());
        return tr("%1 every %2 s").arg(asks, QString::number(probe.periodSeconds));
    }

    // A status does not tell that a probe has failed once or twice, but an event does.
    bool failedLastTime(std::string_view kind, const base::JsonRef& json,
                        const api::ContainerStatus& status) const {
        const api::Probe& probe = api::readProbe(json);
        const sim::Time lastTry = world_.now() - sim::seconds(std::int64_t{probe.periodSeconds} +
                                                              probe.timeoutSeconds + 1);
        return status.state.startedAt &&
               cluster::probeFailedSince(root_, pod_, status, kind,
                                         std::max(lastTry, *status.state.startedAt));
    }

    std::vector<Entry> probes(const api::Container& c, const api::ContainerStatus& status,
                              const PodContainer& of) const {
        const bool runs = status.state.type == StateType::Running;
        const node::ContainerRecord* record = WorldBackend(world_).recordOf(of);
        const bool silent =
            record && record->silence.late == sim::Duration{} &&
            record->silence.covers(world_.localTime(world_.findMachine(pod_.nodeName)));
        const std::string_view fatal = cluster::fatalProbeOf(evidence(), pod_, status);

        std::vector<Entry> all;
        const auto add = [&](std::string_view kind, const QString& name, const base::JsonRef& probe,
                             bool asked, bool passes) {
            if (!probe) return;
            const bool failed = asked && failedLastTime(kind, probe, status);
            const auto show = [&](Mood mood, const QString& verdict) {
                all.push_back({name + ' ' + verdict + ':', question(probe), mood});
            };

            if (failed && kind == "Liveness") return show(Mood::Bad, tr("fails"));
            if (asked && passes) return show(Mood::Good, tr("passes"));
            if (fatal == kind) return show(Mood::Bad, tr("failed, and ended its last run"));
            if (!asked) return show(Mood::Plain, tr("is not asked now"));
            if (silent || failed || shown_.trouble) return show(Mood::Bad, tr("fails"));
            show(Mood::Waiting, tr("has not passed yet"));
        };

        add("Startup", tr("Startup probe"), c.startupProbe, runs, status.started);
        add("Readiness", tr("Readiness probe"), c.readinessProbe, runs && status.started,
            status.ready);
        add("Liveness", tr("Liveness probe"), c.livenessProbe, runs && status.started,
            !silent && !(fatal == "Liveness" && shown_.trouble));
        return all;
    }

    Entry used(api::Kind kind, const api::Text& name, bool optional, const QString& how) const {
        const std::string called(api::info(kind).name);
        const QString title =
            (kind == api::Kind::PersistentVolumeClaim ? tr("Claim") : toQString(called)) + ' ' +
            toQString(name);
        if (!api::ClusterView(root_).get(kind, pod_.meta.ns, name))
            return {title, how + ", " + tr("is missing"), optional ? Mood::Plain : Mood::Bad};
        return {title, how, Mood::Plain, views::objectPart(called, shown_.ns, name.str())};
    }

    void addUse(std::vector<Entry>& all, const api::Reference& use, const QString& how) const {
        const Entry entry =
            used(api::info(use.target.kind).kind, use.target.name, use.optional, how);
        if (std::ranges::count(all, entry) == 0) all.push_back(entry);
    }

    // A volume of another sort goes by the field that defines it, such as "emptyDir".
    QString sortOf(const api::Text& volume) const {
        using namespace api::codec;
        for (const Json& each : at(valueOf(pod_.spec->rest), "volumes"))
            if (textAt(each, "name") == volume)
                for (const auto& field : each.items())
                    if (field.key() != "name") return toQString(field.key());
        return {};
    }

    std::vector<Entry> uses(const api::Container& c) const {
        using namespace api::codec;
        std::vector<Entry> all;
        api::PodSpec alone;
        alone.rest = pod_.spec->rest;
        alone.containers = {c};
        const std::vector<api::Reference> references = api::referencesOf(alone, pod_.meta.ns);
        for (const Json& mount : at(valueOf(c.rest), "volumeMounts")) {
            const QString where = tr("at %1").arg(toQString(textAt(mount, "mountPath")));
            for (const api::Volume& volume : api::readRest(*pod_.spec).volumes) {
                if (volume.name != textAt(mount, "name")) continue;
                const std::size_t before = all.size();
                for (const api::Reference& each : references)
                    if (each.use == api::Reference::Use::Files && volume.name == each.volume)
                        addUse(all, each, where);
                if (const auto claim = volume.claimIn(pod_); claim && volume.ephemeral)
                    all.push_back(used(api::Kind::PersistentVolumeClaim, *claim, false, where));
                if (all.size() == before)
                    all.push_back({sortOf(volume.name) + ' ' + toQString(volume.name), where});
            }
        }
        for (const api::Reference& each : references)
            if (each.use == api::Reference::Use::Environment) addUse(all, each, tr("as variables"));
        return all;
    }

    EntryList owners() const {
        EntryList list{tr("Belongs to")};
        const auto add = [&](const std::string& kind, const std::string& name) {
            list.entries.push_back({toQString(name), toQString(kind), Mood::Plain,
                                    views::objectPart(kind, shown_.ns, name)});
        };
        if (shown_.workloadKind != "Pod") add(shown_.workloadKind, shown_.workload);
        if (const api::OwnerReference* owner = pod_.meta.controller();
            owner && owner->kind != shown_.workloadKind)
            add(owner->kind.str(), owner->name.str());
        if (!pod_.nodeName.empty())
            list.entries.push_back({toQString(pod_.nodeName), tr("Node"), Mood::Plain,
                                    views::machinePart(toQString(pod_.nodeName))});
        return list;
    }

    EntryList tolerations() const {
        EntryList list{tr("Tolerations")};
        if (!shown_.tolerations) return list;
        for (const cluster::TolerationPicture& each : *shown_.tolerations) {
            const auto nodes = std::ranges::count_if(picture_.machines, [&](const auto& machine) {
                return std::ranges::any_of(
                    machine.taints, [&](const auto& taint) { return each.tolerates(taint); });
            });
            const QString says = nodes > 0 ? tr("Nodes with such a taint: %1").arg(nodes)
                                 : each.seconds
                                     ? tr("It may stay on such a node for %1 s.").arg(*each.seconds)
                                     : tr("No node has such a taint now.");
            list.entries.push_back(
                {toQString(each.text()), says, nodes > 0 ? Mood::Good : Mood::Plain});
        }
        return list;
    }

    const cluster::World& world_;
    const store::Root root_;
    const cluster::Picture& picture_;
    const api::Pod& pod_;
    const cluster::PodPicture& shown_;
};

} // namespace

void addPodFacts(views::Facts& facts, const cluster::World& world, const cluster::Picture& picture,
                 const api::Pod& pod) {
    if (const cluster::PodPicture* shown = picture.pod(pod.meta.ns, pod.meta.name))
        PodReader(world, picture, pod, *shown).addTo(facts);
}

} // namespace maqueta::app
