#include "app/session/member_facts.h"

#include "api/kinds/event.h"
#include "api/walk.h"
#include "picture/pod_table.h"
#include "traffic/rules.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <QCoreApplication>

#include <algorithm>
#include <set>

namespace maqueta::app {
namespace {

using Mood = views::Entry::Mood;
using views::toQString;

constexpr std::size_t mostEntries = 30;

QString dotted(QStringList facts) {
    facts.removeAll(QString());
    return facts.join(" · ");
}

class MemberReader {
    Q_DECLARE_TR_FUNCTIONS(Inspection)

public:
    MemberReader(views::Facts& facts, const store::Table& table, const cluster::Picture& picture,
                 const api::Object& object)
        : facts_(facts)
        , table_(table)
        , picture_(picture)
        , object_(object)
        , ns_(object.meta.ns.str())
        , name_(object.meta.name.str()) {}

    void run() {
        const views::ObjectReference& its = facts_.part.object;
        if (facts_.part.kind == views::Part::Kind::Machine)
            node();
        else if (its.is(api::Kind::Service))
            endpoints();
        else if (its.is(api::Kind::PersistentVolumeClaim))
            claim();
        else if (!its.is(api::Kind::Pod))
            workload(its.kind.toStdString());
        warnings();
    }

    static QString podsHeading(std::size_t count) { return tr("Pods (%1)").arg(count); }

private:
    void claim() {
        for (const cluster::ClaimPicture& each : picture_.claims)
            if (each.ns == ns_ && each.name == name_ && !each.volume.empty())
                facts_.lists.push_back({QStringLiteral("PersistentVolume"),
                                        {{toQString(each.volume),
                                          dotted({toQString(each.size), toQString(each.phase)})}}});

        std::vector<std::uint32_t> its;
        const auto table = cluster::podTableOf(picture_);
        for (const cluster::PodRun& run : table->runs())
            for (std::uint32_t i = run.first; i < run.end && picture_.pods[i].ns == ns_; ++i)
                if (std::ranges::count(picture_.pods[i].claims, name_) > 0) its.push_back(i);
        pods(std::move(its));
    }

    void pods(std::vector<std::uint32_t> its, bool withNode = true) {
        views::EntryList list = podList(picture_, std::move(its), withNode);
        if (!list.entries.empty()) facts_.lists.push_back(std::move(list));
    }

    void node() {
        const std::int32_t index = picture_.machineIndex(name_);
        if (index < 0) return;
        views::EntryList taints{tr("Taints")};
        for (const std::string& taint : picture_.machines[std::size_t(index)].taints)
            taints.entries.push_back(
                {toQString(taint), taint.ends_with(":NoExecute")
                                       ? tr("Pods that do not tolerate it must leave.")
                                   : taint.ends_with(":NoSchedule")
                                       ? tr("Only pods that tolerate it are sent here.")
                                       : tr("Pods that do not tolerate it rather go elsewhere.")});
        if (!taints.entries.empty()) facts_.lists.push_back(std::move(taints));
        const auto table = cluster::podTableOf(picture_);
        const auto here = table->on(std::size_t(index));
        pods({here.begin(), here.end()}, false);
    }

    void workload(const std::string& kind) {
        for (const cluster::WorkloadPicture& d : picture_.workloads) {
            if (d.ns != ns_ || !d.isDeployment()) continue;
            if (kind == "Deployment" && d.name == name_) replicaSets(d);
            for (const cluster::ReplicaSetPicture& set : d.replicaSets) {
                if (kind != "ReplicaSet" || set.name != name_) continue;
                facts_.lists.push_back(
                    {tr("Belongs to"),
                     {{toQString(d.name), QStringLiteral("Deployment"), Mood::Plain,
                       views::objectPart("Deployment", ns_, d.name)}}});
                auto its = cluster::podsOfWorkload(picture_, "Deployment", ns_, d.name);
                std::erase_if(its, [&](std::uint32_t pod) {
                    return picture_.pods[pod].revision != set.hash;
                });
                return pods(std::move(its));
            }
        }
        pods(cluster::podsOfWorkload(picture_, kind, ns_, name_));
    }

    void replicaSets(const cluster::WorkloadPicture& deployment) {
        views::EntryList list{QStringLiteral("ReplicaSets")};
        for (const cluster::ReplicaSetPicture& set : deployment.replicaSets) {
            sets_.insert(set.name);
            list.entries.push_back(
                {toQString(set.name),
                 dotted({QStringLiteral("rev %1").arg(set.revision),
                         views::readyText(set.ready, set.wanted), toQString(set.image)}),
                 set.wanted == 0          ? Mood::Plain
                 : set.ready < set.wanted ? Mood::Waiting
                                          : Mood::Good,
                 views::objectPart("ReplicaSet", ns_, set.name)});
        }
        facts_.lists.push_back(std::move(list));
    }

    void endpoints() {
        const traffic::Rules rules(table_);
        const traffic::Service* service = rules.find(ns_, name_);
        if (!service) return;
        std::vector<traffic::Endpoint> all = service->endpoints;
        std::stable_partition(all.begin(), all.end(), [](const auto& e) { return !e.ready; });
        views::EntryList list{tr("Endpoints (%1)").arg(all.size())};
        list.more = all.size() - std::min(all.size(), mostEntries);
        all.resize(all.size() - list.more);
        for (const traffic::Endpoint& e : all) {
            QStringList conditions{e.ready ? tr("ready") : tr("not ready")};
            if (e.terminating) conditions << tr("terminating");
            if (e.serving && !e.ready) conditions << tr("still serving");
            const QString pod = toQString(e.target.str()).section('/', 1);
            const QString address = toQString(e.address.text());
            list.entries.push_back(
                {pod.isEmpty() ? address : pod,
                 dotted({conditions.join(", "), pod.isEmpty() ? pod : address,
                         toQString(e.node.str())}),
                 e.ready ? Mood::Good : Mood::Bad,
                 pod.isEmpty() ? views::Part{} : views::objectPart("Pod", ns_, pod.toStdString())});
        }
        facts_.lists.push_back(std::move(list));
    }

    // An Event is called after its object. A Deployment's pods are refused to its ReplicaSets, so
    // their warnings are its own.
    void warnings() {
        constexpr std::size_t mostWarnings = 8;
        std::vector<views::Warning>& all = facts_.warnings;
        const auto add = [&](const base::Text&, const store::KeyValue& entry) {
            const auto& event = api::objectAs<api::Event>(*entry.value);
            const api::ObjectReference& about = event.involvedObject;
            if (event.type == "Warning" &&
                (about.uid == object_.meta.uid ||
                 (about.kind == "ReplicaSet" && sets_.contains(about.name.str()))))
                all.push_back({event.lastTimestamp, toQString(event.reason.str()),
                               toQString(event.message.str()), event.count});
        };
        const std::string ns = ns_.empty() ? "default" : ns_;
        api::forEachKey(table_, api::keyOf(api::Kind::Event, ns, name_ + "."), add);
        for (const std::string& set : sets_)
            api::forEachKey(table_, api::keyOf(api::Kind::Event, ns, set + "."), add);
        std::ranges::stable_sort(all, [](const auto& a, const auto& b) { return a.at > b.at; });
        // Each refused pod has another name, and so an Event of its own. The newest speaks for all.
        std::vector<views::Warning> kept;
        for (const views::Warning& each : all) {
            const auto same = std::ranges::find_if(kept, [&](const auto& other) {
                return other.reason == each.reason && each.reason == "FailedCreate";
            });
            if (same != kept.end())
                same->count += each.count;
            else if (kept.size() < mostWarnings)
                kept.push_back(each);
        }
        all = std::move(kept);
    }

    views::Facts& facts_;
    const store::Table& table_;
    const cluster::Picture& picture_;
    const api::Object& object_;
    std::string ns_, name_;
    std::set<std::string> sets_;
};

} // namespace

views::EntryList podList(const cluster::Picture& picture, std::vector<std::uint32_t> pods,
                         bool withNode) {
    std::stable_partition(pods.begin(), pods.end(), [&](std::uint32_t pod) {
        return !picture.troubleOf(picture.pods[pod]).empty();
    });
    views::EntryList list{MemberReader::podsHeading(pods.size())};
    list.more = pods.size() - std::min(pods.size(), mostEntries);
    pods.resize(pods.size() - list.more);
    for (const std::uint32_t index : pods) {
        const cluster::PodPicture* pod = &picture.pods[index];
        const cluster::Trouble trouble = picture.troubleOf(*pod);
        const std::int64_t version = picture.versionOf(*pod);
        const bool well =
            pod->look == cluster::PodLook::Ready || pod->look == cluster::PodLook::Succeeded;
        list.entries.push_back(
            {toQString(pod->name),
             dotted({version > 0 ? QStringLiteral("rev %1").arg(version) : QString(),
                     trouble.empty() ? views::podState(picture, *pod) : views::troubleText(trouble),
                     withNode && pod->machine >= 0
                         ? toQString(picture.machines[std::size_t(pod->machine)].spec.name)
                         : QString()}),
             !trouble.empty() ? Mood::Bad
             : well           ? Mood::Good
                              : Mood::Waiting,
             views::objectPart("Pod", pod->ns, pod->name)});
    }
    return list;
}

void addMemberFacts(views::Facts& facts, const store::Table& table, const cluster::Picture& picture,
                    const api::Object& object) {
    MemberReader(facts, table, picture, object).run();
}

} // namespace maqueta::app
