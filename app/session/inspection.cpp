#include "app/session/inspection.h"

#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/kinds/kept.h"
#include "api/kinds/pod_resize.h"
#include "api/kinds/rbac.h"
#include "api/names.h"
#include "api/treatment.h"
#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "api/walk.h"
#include "app/playback/lessons/spoiler_filter.h"
#include "app/session/label_facts.h"
#include "app/session/member_facts.h"
#include "app/session/pod_facts.h"
#include "application/graph.h"
#include "diagram/machine/card_content.h"
#include "document/manifests.h"
#include "history/history.h"
#include "manifest/as_manifest.h"
#include "picture/picture.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/judging/cluster_checks.h"
#include "views/canvas/object_ids.h"
#include "views/canvas/words.h"
#include "views/glossary/glossary.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"
#include "yaml/write_yaml.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>
#include <cmath>

namespace maqueta::app {
namespace {

using cluster::Beat;
using views::Part;

constexpr std::size_t mostEvents = 60;

QString q(const std::string& text) {
    return QString::fromStdString(text);
}
QString clock(sim::Time at) {
    return views::clockLabel(at, 1);
}
// As the language of the window writes it.
QString number(double value, int decimals) {
    return views::shownLocale().toString(value, 'f', decimals);
}
// In the unit that people write: 256Mi is "256 MiB", 1536Mi is "1.5 GiB".
QString memory(std::int64_t bytes) {
    constexpr std::array units = {"B", "KiB", "MiB", "GiB", "TiB", "PiB", "EiB"};
    auto value = static_cast<double>(bytes);
    std::size_t unit = 0;
    for (; value >= 1024; value /= 1024) ++unit;
    const std::int64_t hundredths = std::llround(value * 100);
    const int decimals = hundredths % 100 == 0 ? 0 : hundredths % 10 == 0 ? 1 : 2;
    return number(value, decimals) + ' ' + units[unit];
}
QString cores(std::int64_t milli) {
    return number(static_cast<double>(milli) / 1000.0, milli % 10 == 0 ? 2 : 3);
}

class Inspector {
    Q_DECLARE_TR_FUNCTIONS(Inspection)

public:
    Inspector(const history::History& history, ReasonsDesk& desk, const Part& part,
              const application::Graph* graph, cluster::Picture whole)
        : history_(history), desk_(desk), graph_(graph), picture_(std::move(whole)) {
        out_.part = part;
    }

    Inspection run() {
        switch (out_.part.kind) {
        case Part::Kind::Machine: machine(); break;
        case Part::Kind::Process: process(); break;
        case Part::Kind::Pod:
        case Part::Kind::Edge: // An arrow and a problem are fields of the object that points.
        case Part::Kind::Problem:
        case Part::Kind::Object: object(out_.part.object); break;
        case Part::Kind::Visitors: visitors(); break;
        case Part::Kind::Snapshot: snapshot(); break;
        case Part::Kind::Network: network(); break;
        case Part::Kind::Tray: tray(); break;
        case Part::Kind::Shelf: shelf(); break;
        case Part::Kind::Fault: fault(); break;
        case Part::Kind::Note:
        case Part::Kind::None: break;
        }
        if (out_.about.isEmpty()) out_.about = views::explained(out_.part, picture_);
        return std::move(out_);
    }

private:
    void row(QString name, QString value) {
        out_.rows.emplace_back(std::move(name), std::move(value));
    }
    void row(QString name, std::string_view value) {
        row(std::move(name), views::toQString(value));
    }
    void row(QString name, std::integral auto value) {
        row(std::move(name), QString::number(value));
    }
    static QString yesNo(bool yes) { return yes ? tr("yes") : tr("no"); }

    // Beats that concern the part up to the cursor, and the chain that led to the newest of them.
    template <class F>
    void beats(F&& concerns) {
        const auto& all = history_.beats();
        const Beat* newest = nullptr;
        auto reached = std::ranges::upper_bound(all, history_.now(), {}, &cluster::Beat::at);
        while (reached != all.begin() && out_.events.size() < mostEvents) {
            const Beat& beat = *--reached;
            if (!concerns(beat)) continue;
            if (!newest) newest = &beat;
            out_.events.push_back(beat);
        }
        if (newest) out_.because = cluster::causesOf(all, newest->seq);
    }

    // The key of a custom object holds the plural of its kind, which its definition may choose
    // freely. So the object is looked for among those of its group.
    static const store::KeyValue* stored(const store::Table& table,
                                         const views::ObjectReference& wanted) {
        const std::string ns = wanted.ns.toStdString(), name = wanted.name.toStdString();
        if (wanted.group.isEmpty()) return table.find(api::keyOf(wanted.apiKind(), ns, name));
        const std::string kind = wanted.kind.toStdString();
        const store::KeyValue* found = nullptr;
        api::forEachKey(table, std::string(api::registryPrefix) + wanted.group.toStdString() + "/",
                        [&](const base::Text&, const store::KeyValue& entry) {
                            const auto& each = api::objectAs<api::Kept>(*entry.value);
                            if (each.kindName == kind && each.meta.ns == ns &&
                                each.meta.name == name)
                                found = &entry;
                        });
        return found;
    }

    void yaml(const views::ObjectReference& reference) {
        const store::Root root = history_.world().storeRoot();
        const store::KeyValue* kv = stored(root.table, reference);
        if (!kv) return;
        const auto& object = static_cast<const api::Object&>(*kv->value);
        const base::Json json = api::encodeForApi(object, kv->modRevision);
        out_.yaml = q(manifest::writeYaml(json));
        out_.manifest = std::make_shared<const base::Json>(manifest::asManifest(object));
        out_.source = q(document::originalText(object, history_));
        addLabelFacts(out_, picture_, graph_);
        addMemberFacts(out_, root.table, picture_, object);
        if (const auto* pod = api::objectCast<api::Pod>(&object))
            addPodFacts(out_, history_.world(), picture_, *pod);
        if (reference.is(api::Kind::ResourceQuota)) quotaRows(api::codec::at(json, "status"));
        accountRows(root.table, object.meta.ns.str());
        const api::StoredObjects others(root.table);
        for (const api::Remark& remark : api::remarksOn(json, &others))
            (api::namesMissingObject(remark.says) ? out_.missing : out_.lacks)
                .push_back({q(remark.field), views::sentenceText(remark.says)});
    }

    void quotaRows(const base::Json& status) {
        using namespace api::codec;
        for (const auto& [resource, hard] : stringMapAt(status, "hard")) {
            const std::string name = resource.str();
            row(q(name),
                tr("%1 of %2")
                    .arg(q(textAt(at(status, "used"), name.c_str()).str()), q(hard.str())));
        }
    }

    // A pod, and whatever makes pods, has an account. The bindings that name it give it roles.
    void accountRows(const store::Table& table, const std::string& ns) {
        const base::Json* spec = &api::templateOf(*out_.manifest).at("spec").value;
        if (!spec->contains("containers")) return;
        const api::Text named = api::codec::textAt(*spec, "serviceAccountName");
        const std::string account = named.empty() ? "default" : named.str();
        row(QStringLiteral("ServiceAccount"), account);
        const auto addRole = [&](const api::Object& object) {
            const api::RoleBinding binding = api::readRoleBinding(object);
            for (const api::RoleSubject& who : binding.subjects)
                if (who.kind == "ServiceAccount" && who.name.str() == account &&
                    (who.ns.empty() ? object.meta.ns : who.ns).str() == ns)
                    row(q(binding.roleKind.str()), q(binding.roleName.str()));
        };
        for (const api::Kind kind : {api::Kind::RoleBinding, api::Kind::ClusterRoleBinding})
            api::forEachObject(table, kind, {}, addRole);
    }

    // A quota also tells whom it refuses. Its refusal of this object is the detail of the trouble
    // that stands first already.
    void problems(const application::ObjectId& id) {
        if (!graph_) return;
        const bool troubled = !out_.problems.isEmpty();
        for (const application::Problem& problem : graph_->problems) {
            const bool quota = problem.kind == application::Problem::Kind::Quota;
            if (problem.object != id && !(quota && problem.target == id)) continue;
            const QString says = views::sentenceText(problem.message);
            if (quota && troubled)
                out_.problems.first() = out_.problems.first().section('\n', 0, 0) + '\n' + says;
            else
                out_.problems.insert(quota ? 0 : out_.problems.size(), says);
        }
    }
    // The cause stands first already, unless it is that of a Service.
    void diagnosis(const application::ObjectId& id) {
        const cluster::Diagnosis* found = picture_.diagnosisOf(id);
        if (!found) return;
        if (out_.problems.isEmpty()) trouble(found->cause, {});

        QString& told = out_.problems.first();
        for (const base::Sentence* each : {&found->evidence, &found->advice})
            if (const QString text = views::sentenceText(*each); !told.contains(text))
                told += '\n' + text;
        if (!found->field.pointer.empty()) told += '\n' + q(found->field.text());
    }
    void trouble(const cluster::Trouble& found, const QString& detail) {
        if (found.empty()) return;
        out_.problems << views::troubleText(found) + (detail.isEmpty() ? detail : '\n' + detail);
    }

    void machine() {
        const std::string name = out_.part.machine.toStdString();
        const cluster::MachinePicture* m = picture_.machine(name);
        out_.title = out_.part.machine;
        if (!m) return void(out_.subtitle = tr("removed"));
        out_.subtitle = q(std::string(text(m->spec.role)));
        if (m->exists) {
            row(tr("Power"), m->on ? tr("on") : tr("off"));
            row(tr("Cable"), m->plugged ? tr("plugged in") : tr("pulled"));
            row(tr("Address"), m->ip);
        } else {
            row(tr("Machine"), tr("none: this is a Node object alone"));
        }
        if (m->registered) {
            row(tr("The API says"), q(m->status()));
            if (!m->readyReason.empty()) row(tr("Reason"), m->readyReason);
            row(tr("Schedulable"), yesNo(!m->unschedulable));
            row(tr("Last renewal"), clock(m->lastRenewal));
            row(tr("Pod addresses"), m->podCidr);
            row(tr("CPU requested"),
                tr("%1 of %2").arg(cores(m->requestedCpuMilli), cores(m->allocatableCpuMilli)));
            row(tr("CPU used"), cores(m->usedCpuMilli));
            row(tr("Memory requested"),
                tr("%1 of %2").arg(memory(m->requestedMemory), memory(m->allocatableMemory)));
            row(tr("Memory used"), memory(m->usedMemory));
        }
        if (const base::Sentence why = picture_.why(*m, cluster::Wording::Plain); !why.empty())
            trouble({"NotReady", why}, {});
        if (!m->spec.zone.empty()) row(tr("Zone"), m->spec.zone);
        const network::MachineId id = m->id;
        const std::string node = "Node " + name;
        beats([&](const Beat& b) { return b.object == node || b.machine == id; });
        yaml({.kind = QStringLiteral("Node"), .name = out_.part.machine});
    }

    void process() {
        const std::string name = out_.part.machine.toStdString();
        out_.title = q(std::string(text(out_.part.process)));
        out_.subtitle = tr("on %1").arg(out_.part.machine);
        for (const cluster::ProcessPicture& p : picture_.processes) {
            if (p.kind != out_.part.process || picture_.machines[p.machine].spec.name != name)
                continue;
            row(tr("Running"), yesNo(p.running));
            row(tr("Healthy"), yesNo(p.healthy));
            if (p.kind == cluster::ProcessKind::Etcd) {
                row(tr("Raft role"), p.state);
                if (p.mistaken())
                    row(tr("Believes it leads"),
                        tr("yes, but term %1 has another leader").arg(picture_.etcdTerm));
                row(tr("Term"), p.term);
                row(tr("Committed up to"), p.commitIndex);
                row(tr("Log ends at"), p.lastIndex);
                row(tr("Revision"), p.revision);
                if (p.votes > 0) row(tr("Votes"), p.votes);
            } else if (p.kind == cluster::ProcessKind::Scheduler ||
                       p.kind == cluster::ProcessKind::ControllerManager) {
                row(tr("Holds the Lease"), yesNo(p.leads));
            }
            const network::ProcessId id = p.id;
            beats([&](const Beat& b) { return b.process == id; });
        }
    }

    // Every object has its events and its YAML. The picture knows more about some kinds.
    void object(const views::ObjectReference& reference) {
        const std::string ns = reference.ns.toStdString(), name = reference.name.toStdString();
        out_.title = reference.name;
        out_.subtitle =
            ns.empty() ? reference.kind : tr("%1 in %2").arg(reference.kind, reference.ns);
        if (reference.is(api::Kind::Pod)) {
            pod(ns, name);
        } else if (reference.is(api::Kind::Service)) {
            service(ns, name);
        } else if (reference.isRouter()) {
            if (const auto* router = picture_.router(reference.kind.toStdString(), ns, name))
                rowsOf(*router);
        } else {
            workload(reference, ns, name);
        }
        const std::string text = reference.text();
        beats([&](const Beat& b) { return b.object == text; });
        yaml(reference);
        problems(views::idOf(reference));
        diagnosis(views::idOf(reference));
    }

    void visitors() {
        out_.title = out_.part.visitors;
        out_.subtitle = views::CanvasText::tr("Visitors");
        for (const cluster::VisitorsPicture& v : picture_.visitors)
            if (q(v.name) == out_.part.visitors) rowsOf(v);
    }

    void service(const std::string& ns, const std::string& name) {
        if (const auto* s = picture_.service(ns, name)) rowsOf(*s);
        const std::string target = "service/" + ns + "/" + name;
        for (const cluster::VisitorsPicture& v : picture_.visitors)
            if (v.to == target) rowsOf(v);
    }

    void pod(const std::string& ns, const std::string& name) {
        out_.reasons = desk_.reasonsFor(history_, ns, name);
        const cluster::PodPicture* p = picture_.pod(ns, name);
        if (!p) return;
        const QString why = views::sentenceText(picture_.why(*p));
        const cluster::Trouble found = picture_.troubleOf(*p);
        if (!isOfResize(found)) // That has rows of its own, and is no error.
            trouble(found, why == views::sentenceText(found.plain) ? QString() : why);
        row(tr("Phase"), p->onlyRunning ? tr("unknown to the API, still running") : q(p->phase));
        if (!why.isEmpty() && out_.problems.isEmpty()) row(tr("Why"), why);
        if (p->look == cluster::PodLook::Unknown && !story::patienceOf(*p))
            row(tr("Eviction"), tr("never: it tolerates an unreachable node"));
        if (const std::int64_t version = picture_.versionOf(*p); version > 0)
            row(tr("Revision"), QStringLiteral("rev %1").arg(version));
        if (!p->ip.empty()) row(tr("Address"), p->ip);
        row(tr("CPU requested"), cores(p->cpuMilli));
        row(tr("Memory requested"), memory(p->memory));
        resizeRowsOf(*p);
        row(tr("Created"), clock(p->created));
        trafficRowsOf(*p);
    }

    void resizeRowsOf(const cluster::PodPicture& shown) {
        const api::ClusterView cluster(history_.world().storeRoot());
        const auto* pod =
            api::objectCast<api::Pod>(cluster.get(api::Kind::Pod, shown.ns, shown.name));
        if (!pod) return;
        for (const api::Condition& condition : *pod->status.conditions) {
            if (!condition.type.view().starts_with("PodResize")) continue;
            row(tr("Resize waits"), condition.reason + ": " + condition.message);
            if (condition.type != api::resizePending) continue; // Only then is the grant known.
            const api::ResourceList has = api::podRequests(*api::allocatedSpecOf(*pod));
            row(tr("CPU granted"), cores(has.milliCpu()));
            row(tr("Memory granted"), memory(has.value(api::names::memory)));
        }
    }

    // Any kind may own pods, a custom one too. An object that owns none gets no rows here.
    void workload(const views::ObjectReference& reference, const std::string& ns,
                  const std::string& name) {
        const std::string kind = reference.kind.toStdString();
        std::string complaint;
        if (const cluster::WorkloadPicture* w = picture_.workload({kind, ns, name})) {
            complaint = w->complaint.message;
            rowsOf(*w);
        }
        for (const std::uint32_t pod : cluster::podsOfWorkload(picture_, kind, ns, name))
            if (const cluster::PodPicture& p = picture_.pods[pod]; !picture_.isOld(p)) {
                trafficRowsOf(p);
                break;
            }
        if (const auto* scaler = picture_.autoscalerOf(kind, ns, name)) {
            rowsOf(*scaler);
            if (complaint.empty()) complaint = scaler->complaint.message;
        }
        trouble(cluster::troubleOfWorkload(picture_, kind, ns, name), q(complaint));
    }
    void rowsOf(const cluster::WorkloadPicture& w) {
        if (cluster::runsOnSchedule(w.kind)) {
            row(tr("Schedule"), w.schedule);
            row(tr("Suspended"), yesNo(w.suspended));
            row(tr("Jobs that run"), w.running);
            if (w.last) row(tr("Last run"), clock(*w.last));
            if (w.next) row(tr("Next run"), clock(*w.next));
        } else if (cluster::runsOnce(w.kind)) {
            row(tr("Completions wanted"), w.wanted);
            row(tr("Succeeded"), w.succeeded);
            row(tr("Running"), w.running);
            row(tr("Failed pods"), w.failed);
        } else {
            row(tr("Wanted"), w.wanted);
            if (w.isDeployment()) row(tr("Up to date"), w.updated);
            row(tr("Ready"), w.ready);
            if (w.isDeployment()) row(tr("Available"), w.available);
        }
        row(tr("Image"), w.image);
    }
    void rowsOf(const cluster::ServicePicture& s) {
        row(tr("Type"), s.type);
        row(tr("Address"), s.address);
        QStringList ports, targetPorts, nodePorts, endpoints;
        for (const std::string& port : s.ports) ports << q(port);
        for (const std::string& port : s.targetPorts) targetPorts << q(port);
        for (const std::int32_t port : s.nodePorts)
            if (port != 0) nodePorts << QString::number(port);
        for (const cluster::EndpointPicture& endpoint : s.endpoints)
            if (endpoint.ready) endpoints << q(endpoint.text());

        row(tr("Ports"), ports.join(", "));
        if (!targetPorts.isEmpty()) row(QStringLiteral("targetPort"), targetPorts.join(", "));
        if (!nodePorts.isEmpty()) row(QStringLiteral("nodePort"), nodePorts.join(", "));
        if (!endpoints.isEmpty()) row(QStringLiteral("Endpoints"), endpoints.join(", "));
        row(tr("Ready"), tr("%1 of %2").arg(s.ready).arg(s.all));
    }
    void trafficRowsOf(const cluster::PodPicture& pod) {
        if (!pod.calls.empty()) row(tr("Calls"), pod.calls);
        for (const std::string& policy : pod.policies) row(QStringLiteral("NetworkPolicy"), policy);
    }
    // "shop.example.com/cart": "cart:80"
    void rowsOf(const cluster::RouterPicture& router) {
        for (const cluster::RouterLine& line : router.lines) {
            const std::string host = router.kind == "HTTPRoute" ? router.hostsText()
                                     : line.host.empty()        ? "*"
                                                                : line.host;
            row(q(host + line.path + ' ' + line.when).trimmed(),
                q(line.service + ":" + line.portText() +
                  (line.percent ? " · " + std::to_string(*line.percent) + " %" : "")));
        }
    }
    void rowsOf(const cluster::VisitorsPicture& v) {
        row(tr("Visits"), tr("%1 per s to %2").arg(v.perSecond).arg(q(v.to)));
        if (const sim::Time since = history_.unknownPast().until; since > sim::Time{})
            row(tr("Counted since"), q(sim::clockText(since, 0)));
        row(tr("Answered"), v.answered);
        row(tr("Not in time"), v.timedOut);
        row(tr("Refused"), v.refused);
        if (v.median) row(tr("Half are faster than"), milliseconds(*v.median));
        if (v.p99) row(tr("99 of 100 are faster than"), milliseconds(*v.p99));
    }
    static QString milliseconds(sim::Duration time) {
        return number(static_cast<double>(time.ns) / 1e6, 1) + " ms";
    }
    void rowsOf(const cluster::AutoscalerPicture& s) {
        row(tr("Autoscaler"), tr("%1 to %2 pods").arg(s.least).arg(s.most));
        row(tr("Measured"), s.use.empty() ? tr("nothing yet") : q(s.use));
        row(tr("Target"), s.aim);
    }

    void snapshot() {
        out_.title = tr("Snapshot %1").arg(out_.part.snapshot);
        for (const cluster::SnapshotPicture& s : picture_.snapshots) {
            if (s.number != out_.part.snapshot) continue;
            row(tr("Revision"), s.revision);
            row(tr("Taken"), clock(s.taken));
            row(tr("From"), s.machine);
            if (!s.file.empty()) row(tr("Loaded from"), s.file);
            row(tr("Keys"), s.keys);
            row(tr("Size"), memory(s.bytes));
        }
    }

    void shelf() {
        out_.title = tr("Snapshots");
        if (picture_.snapshots.empty()) out_.subtitle = tr("none yet");
        for (const cluster::SnapshotPicture& s : picture_.snapshots)
            row(tr("Snapshot %1").arg(s.number),
                tr("revision %1, taken at %2").arg(s.revision).arg(clock(s.taken)));
    }

    void network() {
        out_.title = tr("Virtual network");
        row(tr("Machines"), QStringLiteral("10.0.0.0/24"));
        row(tr("Pods"), QStringLiteral("10.244.0.0/16"));
        for (const cluster::FaultPicture& f : picture_.faults)
            if (f.isCut() || f.isWay()) row(tr("Fault"), views::sentenceText(f.says));
    }

    void fault() {
        if (out_.part.fault >= picture_.faults.size()) return;
        const cluster::FaultPicture& fault = picture_.faults[out_.part.fault];
        out_.title = views::sentenceText(fault.says);
        out_.about = tr("Its × repairs it, and so does Delete.");
        row(views::faultName(fault), views::faultMeaning(fault));
    }

    void tray() {
        out_.title = tr("Waiting for a node");
        const auto table = cluster::podTableOf(picture_);
        std::vector<std::uint32_t> waiting = table->unwell();
        std::erase_if(waiting, [&](std::uint32_t pod) { return table->rows()[pod].machine >= 0; });
        out_.lists.push_back(podList(picture_, std::move(waiting)));
    }

    const history::History& history_;
    ReasonsDesk& desk_;
    const application::Graph* graph_;
    const cluster::Picture picture_;
    Inspection out_;
};

} // namespace

Inspection inspect(const history::History& history, ReasonsDesk& desk, const Part& part,
                   const application::Graph* graph, bool hidesCauses,
                   std::optional<cluster::Picture> whole) {
    if (!whole) whole = cluster::pictureOf(history.world(), {.system = true});
    if (hidesCauses) keepSymptoms(*whole);
    Inspection facts = Inspector(history, desk, part, graph, *std::move(whole)).run();
    if (!hidesCauses) return facts;
    for (QString& problem : facts.problems) problem = problem.section('\n', 0, 0);
    facts.missing.clear();
    facts.lacks.clear();
    for (views::ContainerFacts& one : facts.containers)
        one.plain = views::containerState(one.container.state);
    return facts;
}

} // namespace maqueta::app
