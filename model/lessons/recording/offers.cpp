// Proposes expectations for each kind of thing. The offer list keeps those that hold.
#include "api/names.h"
#include "lessons/recording/offer_list.h"
#include "picture/picture.h"
#include "picture/quorum_picture.h"

#include <algorithm>
#include <set>

namespace maqueta::lessons {
namespace {

using base::Json;
using base::Sentence;
using cluster::Picture;
using cluster::PodPicture;

constexpr std::size_t mostOffers = 40;
constexpr std::size_t mostNeighbours = 30; // A thing is asked about so many others at most.

Sentence counted(const char* pattern, std::size_t count) {
    return {pattern, {{"count", std::to_string(count)}}};
}

Sentence naming(const char* pattern, const std::string& name) {
    return {pattern, {{"name", name}}};
}

Json extended(Json expect, const Json& more) {
    expect.update(more);
    return expect;
}

Thing workloadOfPod(const PodPicture& pod) {
    return {Thing::Sort::Object, pod.workloadKind, pod.ns, pod.workload};
}

bool isOfPeople(const PodPicture& pod) {
    return !pod.onlyRunning && pod.ns != api::names::systemNamespace;
}

std::string nodeOfPicture(const PodPicture& pod, const Picture& picture) {
    return pod.machine < 0 ? "" : picture.machines[static_cast<std::size_t>(pod.machine)].spec.name;
}

template <class Fits>
std::size_t podsThat(const Picture& picture, const Fits& fits) {
    return static_cast<std::size_t>(
        std::count_if(picture.pods.begin(), picture.pods.end(), [&](const PodPicture& pod) {
            return !pod.onlyRunning && fits(pod, picture);
        }));
}

std::string portOfService(const cluster::ServicePicture& service) {
    const std::string port = service.ports.empty() ? "80" : service.ports.front();
    return port.substr(0, port.find('/'));
}

std::string nameInOffer(const std::string& ns, const std::string& name) {
    return ns.empty() || ns == "default" ? name : ns + '/' + name;
}

class Offerer {
public:
    Offerer(const cluster::World& atTurn, const cluster::World& now)
        : list_{atTurn, now}
        , before_(cluster::pictureOf(atTurn, {.system = true}))
        , now_(cluster::pictureOf(now, {.system = true})) {}

    Offers offer(Thing thing, Stop stop, const std::function<void(const Offers&)>& early) {
        thing = lasting(std::move(thing));
        speakOf(thing);
        switch (thing.sort) {
        case Thing::Sort::Cluster: ofCluster(); break;
        case Thing::Sort::Machine: ofMachine(thing.name); break;
        case Thing::Sort::Object: ofObject(thing); break;
        case Thing::Sort::Visitors: ofVisitors(thing.name); break;
        case Thing::Sort::Etcd: ofControlPlane(); break;
        }
        const Sentence about = thing.sort == Thing::Sort::Etcd ? base::verbatim("etcd")
                               : thing.name.empty()
                                   ? Sentence{MAQUETA_TEXT("Recording", "the cluster")}
                                   : base::verbatim(thing.name);
        if (early && !list_.trials.empty()) early({about, inOrder(), false});
        list_.tryTrials(stop);
        return {about, inOrder()};
    }

private:
    // A goal never names a pod that a workload makes, nor a ReplicaSet of a Deployment.
    Thing lasting(Thing thing) const {
        if (thing.kind == "Node") return {.sort = Thing::Sort::Machine, .name = thing.name};
        for (const Picture* picture : {&now_, &before_}) {
            if (const PodPicture* pod = picture->pod(thing.ns, thing.name);
                pod && thing.kind == "Pod")
                return workloadOfPod(*pod);
            for (const cluster::WorkloadPicture& deployment : picture->workloads)
                for (const cluster::ReplicaSetPicture& set : deployment.replicaSets)
                    if (thing.kind == "ReplicaSet" && deployment.ns == thing.ns &&
                        set.name == thing.name)
                        return {Thing::Sort::Object, "Deployment", thing.ns, deployment.name};
        }
        return thing;
    }

    // A student who has to make a workload must be told its kind.
    std::string nameOf(const Thing& thing) const {
        const std::string name = nameInOffer(thing.ns, thing.name);
        const bool plain =
            thing.sort != Thing::Sort::Object || (isWorkload(thing) && existsAtTurn(list_, thing));
        return plain ? name : thing.kind.substr(0, thing.kind.find('.')) + ' ' + name;
    }

    void speakOf(const Thing& thing) {
        list_.name = nameOf(thing);
        list_.part = partOfThing(thing);
    }

    static bool isWorkload(const Thing& thing) { return api::info(thing.kind).hasPods(); }

    std::vector<Offer> inOrder() const {
        std::vector<Offer> out = list_.offers;
        std::stable_partition(out.begin(), out.end(), [](const Offer& one) { return one.changed; });
        out.resize(std::min(out.size(), mostOffers));
        return out;
    }

    // Returns the workloads that have such a pod at either moment.
    template <class Fits>
    std::vector<Thing> workloadsWith(const Fits& fits) const {
        std::vector<Thing> out;
        std::set<std::string> seen;
        for (const Picture* picture : {&before_, &now_})
            for (const PodPicture& pod : picture->pods)
                if (out.size() < mostNeighbours && isOfPeople(pod) && fits(pod, *picture) &&
                    seen.insert(termOfObject(workloadOfPod(pod))).second)
                    out.push_back(workloadOfPod(pod));
        return out;
    }

    // Another thing has its name in what is said, because the list stands under the chosen one's.
    void ofOther(const Thing& object) {
        const std::size_t from = list_.offers.size();
        const auto mine = std::pair(list_.name, list_.part);
        speakOf(object);
        if (!mine.second.empty()) list_.part = mine.second;
        offerChanges(list_, object);
        for (std::size_t i = from; i < list_.offers.size(); ++i)
            list_.offers[i].says = list_.offers[i].whole;
        std::tie(list_.name, list_.part) = mine;
    }

    void ofMachine(const std::string& name) {
        const auto here = [&](const PodPicture& pod, const Picture& picture) {
            return isOfPeople(pod) && nodeOfPicture(pod, picture) == name;
        };
        const Json pods{{"expect", "pods"}, {"node", name}};
        const std::size_t count = podsThat(now_, here);
        const std::size_t had = podsThat(before_, here);
        const std::string was = std::to_string(had);
        if (count == 0)
            list_.add(extended(pods, {{"count", 0}}), {MAQUETA_TEXT("Recording", "holds no pod")},
                      was);
        else if (count < had)
            list_.add(
                extended(pods, {{"atMost", count}}),
                counted(MAQUETA_TEXT("Recording", "holds at most {count} {count|pod|pods}"), count),
                was);
        const Json cordon{
            {"expect", "field"}, {"object", "Node/" + name}, {"path", ".spec.unschedulable"}};
        list_.add(extended(cordon, {{"equals", true}}), {MAQUETA_TEXT("Recording", "is cordoned")});
        list_.add({{"expect", "ready"}, {"node", name}}, {MAQUETA_TEXT("Recording", "is Ready")});
        if (now_.machine(name))
            list_.add(extended(cordon, {{"absent", true}}),
                      {MAQUETA_TEXT("Recording", "is not cordoned")});
        for (const Thing& workload : workloadsWith(here)) {
            const Json its = extended(pods, {{"workload", termOfObject(workload)}});
            const std::string before = std::to_string(
                podsThat(before_, [&](const PodPicture& pod, const Picture& picture) {
                    return here(pod, picture) && pod.ns == workload.ns &&
                           pod.workload == workload.name;
                }));
            list_.add(extended(its, {{"count", 0}}),
                      naming(MAQUETA_TEXT("Recording", "holds no pod of {name}"), nameOf(workload)),
                      before);
            list_.add(
                extended(its, {{"ready", true}, {"atLeast", 1}}),
                naming(MAQUETA_TEXT("Recording", "holds a ready pod of {name}"), nameOf(workload)));
        }
        offerChanges(list_, {Thing::Sort::Object, "Node", {}, name});
        const cluster::MachinePicture* machine = now_.machine(name);
        if (machine) ofTaints(*machine);
        if (machine && machine->spec.role != cluster::Role::Worker) ofControlPlane();
        if (machine && machine->spec.role == cluster::Role::Worker) ofWorkers();
    }

    void ofTaints(const cluster::MachinePicture& machine) {
        const Json keys{{"expect", "field"},
                        {"object", "Node/" + machine.spec.name},
                        {"path", ".spec.taints[*].key"}};
        for (const std::string& taint : machine.taints) {
            const std::string key = taint.substr(0, taint.find_first_of("=:"));
            if (!key.starts_with("node.kubernetes.io/"))
                list_.add(extended(keys, {{"matches", "(^| )\\Q" + key + "\\E( |$)"}}),
                          naming(MAQUETA_TEXT("Recording", "has the taint {name}"), key));
        }
        const cluster::MachinePicture* before = before_.machine(machine.spec.name);
        if (before && !before->taints.empty())
            list_.add(extended(keys, {{"absent", true}}),
                      {MAQUETA_TEXT("Recording", "has no taint")});
    }

    void ofWorkers() {
        const auto ready = [](const Picture& picture) {
            return static_cast<std::size_t>(
                std::ranges::count_if(picture.machines, [](const auto& one) {
                    return one.spec.role == cluster::Role::Worker && one.on && one.ready;
                }));
        };
        if (ready(now_) == 0) return;
        list_.addWhole(
            {{"expect", "nodes"}, {"role", "worker"}, {"ready", true}, {"atLeast", ready(now_)}},
            counted(
                MAQUETA_TEXT("Recording", "At least {count} {count|worker is|workers are} Ready"),
                ready(now_)),
            std::to_string(ready(before_)));
    }

    void ofControlPlane() {
        const std::size_t members = cluster::quorumOf(now_).answering;
        if (members > 0)
            list_.addWhole(
                {{"expect", "members"}, {"atLeast", members}},
                counted(MAQUETA_TEXT("Recording", "etcd has at least {count} {count|member that "
                                                  "answers|members that answer}"),
                        members),
                std::to_string(cluster::quorumOf(before_).answering));
        Json leaders = Json::array();
        for (const char* of : {"etcd", "kube-scheduler", "kube-controller-manager"}) {
            leaders.push_back({{"expect", "leader"}, {"of", of}});
            list_.addWhole(leaders.back(),
                           naming(MAQUETA_TEXT("Recording", "{name} has a leader"), of));
        }
        list_.name.clear();
        list_.addTrial("any-control-plane", {{"expect", "all"}, {"of", leaders}, {"within", "3m"}},
                       {MAQUETA_TEXT("Recording", "The control plane has its leaders within 3 "
                                                  "minutes of the loss of any of its machines")});
    }

    void ofPodsOf(const Thing& workload) {
        const Json pods{{"expect", "pods"}, {"workload", termOfObject(workload)}};
        const auto its = [&](const PodPicture& pod, const Picture&) {
            return pod.ns == workload.ns && pod.workload == workload.name &&
                   pod.workloadKind == workload.kind;
        };
        const auto ready = [&](const PodPicture& pod, const Picture& picture) {
            return its(pod, picture) && pod.look == cluster::PodLook::Ready;
        };
        const std::size_t readyNow = podsThat(now_, ready);
        const std::size_t readyBefore = podsThat(before_, ready);
        // A rule needs a number that held from the start, and often just one pod.
        for (const std::size_t count : {readyNow, std::min(readyNow, readyBefore), std::size_t{1}})
            if (count > 0)
                list_.add(extended(pods, {{"ready", true}, {"atLeast", count}}),
                          counted(MAQUETA_TEXT("Recording",
                                               "has at least {count} ready {count|pod|pods}"),
                                  count),
                          std::to_string(readyBefore));
        const std::size_t all = podsThat(now_, its);
        if (const std::size_t had = podsThat(before_, its); all < had)
            list_.add(extended(pods, {{"count", all}}),
                      counted(all == 0 ? MAQUETA_TEXT("Recording", "has no pod")
                                       : MAQUETA_TEXT("Recording",
                                                      "has exactly {count} {count|pod|pods}"),
                              all),
                      std::to_string(had));
        list_.add(extended(pods, {{"phase", "Succeeded"}, {"atLeast", 1}}),
                  {MAQUETA_TEXT("Recording", "has a pod that succeeded")});

        struct Places {
            std::set<std::string> nodes, zones, images;
        };
        const auto placesIn = [&](const Picture& picture) {
            Places out;
            for (const PodPicture& pod : picture.pods) {
                if (!ready(pod, picture) || pod.machine < 0) continue;
                out.nodes.insert(nodeOfPicture(pod, picture));
                out.zones.insert(picture.machines[static_cast<std::size_t>(pod.machine)].spec.zone);
                out.images.insert(pod.image);
            }
            return out;
        };
        const Places are = placesIn(now_);
        const Places were = placesIn(before_);
        if (are.images.size() == 1 && are.images != were.images)
            list_.add(
                extended(pods,
                         {{"ready", true}, {"image", *are.images.begin()}, {"atLeast", readyNow}}),
                {MAQUETA_TEXT("Recording",
                              "runs {image} in at least {count} ready {count|pod|pods}"),
                 {{"image", *are.images.begin()}, {"count", std::to_string(readyNow)}}},
                were.images.empty() ? "" : *were.images.begin());
        const auto spread = [&](const char* over, std::size_t count, std::size_t was,
                                const char* says) {
            if (count > 1)
                list_.add(
                    extended(pods, {{"expect", "spread"}, {"over", over}, {"atLeast", count}}),
                    counted(says, count), std::to_string(was));
        };
        spread("nodes", are.nodes.size(), were.nodes.size(),
               MAQUETA_TEXT("Recording", "runs on at least {count} nodes"));
        spread("zones", are.zones.size(), were.zones.size(),
               MAQUETA_TEXT("Recording", "runs in at least {count} zones"));
        const Json staysUp = extended(pods, {{"ready", true}, {"atLeast", 1}, {"for", "5s"}});
        if (are.nodes.size() > 1)
            list_.addTrial(
                "any-worker", staysUp,
                {MAQUETA_TEXT("Recording", "keeps a ready pod through the loss of any worker")});
        if (are.zones.size() > 1)
            list_.addTrial(
                "any-zone", staysUp,
                {MAQUETA_TEXT("Recording", "keeps a ready pod through the loss of any zone")});
    }

    void ofWorkload(const Thing& workload) {
        ofPodsOf(workload);
        std::string key = workload.kind;
        key[0] = static_cast<char>(key[0] - 'A' + 'a');
        list_.add({{"expect", "available"}, {key, workload.name}, {"namespace", workload.ns}},
                  {MAQUETA_TEXT("Recording", "has all its pods available")});
        offerChanges(list_, workload);
        std::size_t asked = 0;
        for (const cluster::ServicePicture& service : now_.services)
            if (service.ns == workload.ns && service.name != "kubernetes" &&
                !service.leadsTo(workload.ns, workload.name) && ++asked <= mostNeighbours)
                ofWay(workload, service, nameInOffer(service.ns, service.name),
                      MAQUETA_TEXT("Recording", "reaches Service {name} on port {port}"),
                      MAQUETA_TEXT("Recording",
                                   "runs, but cannot reach Service {name} on port {port}"));
        // The board draws these in a workload's card or around it.
        for (const Thing& other : changedObjects(list_))
            if (other.ns == workload.ns &&
                (other.kind == "PodDisruptionBudget" || other.kind == "HorizontalPodAutoscaler" ||
                 other.kind == "NetworkPolicy"))
                ofOther(other);
    }

    void ofWay(const Thing& caller, const cluster::ServicePicture& service,
               const std::string& other, const char* open, const char* closed) {
        const std::string port = portOfService(service);
        const Json reaches{{"expect", "reaches"},
                           {"from", termOfObject(caller)},
                           {"to", "http://" + service.name + '.' + service.ns + ':' + port}};
        const base::SentenceFields fields{{"name", other}, {"port", port}};
        list_.add(reaches, {open, fields});
        list_.add(extended(reaches, {{"not", true}}), {closed, fields});
    }

    void ofService(const cluster::ServicePicture& service) {
        const auto isCaller = [&](const PodPicture& pod, const Picture&) {
            return !service.leadsTo(pod.ns, pod.workload);
        };
        for (const Thing& caller : workloadsWith(isCaller))
            ofWay(caller, service, nameOf(caller),
                  MAQUETA_TEXT("Recording", "is reached on port {port} from {name}"),
                  MAQUETA_TEXT("Recording",
                               "cannot be reached on port {port} from the running pods of {name}"));
        list_.add({{"expect", "reaches"}, {"to", "service/" + service.ns + '/' + service.name}},
                  {MAQUETA_TEXT("Recording", "leads to a pod that answers")});
    }

    void ofObject(const Thing& object) {
        if (isWorkload(object)) {
            ofWorkload(object);
            return ofVisitors({});
        }
        const auto* service =
            object.kind == "Service" ? now_.service(object.ns, object.name) : nullptr;
        const auto* router = now_.router(object.kind, object.ns, object.name);
        if (service) ofService(*service);
        if (router)
            for (const auto& [host, path] : now_.placesBehind(*router)) {
                const std::string place = host + path;
                list_.add({{"expect", "reaches"}, {"to", "ingress/" + place}},
                          naming(MAQUETA_TEXT("Recording", "answers at {name}"), place));
            }
        if (object.kind == "PersistentVolumeClaim")
            list_.add({{"expect", "field"},
                       {"object", termOfObject(object)},
                       {"path", ".status.phase"},
                       {"equals", "Bound"}},
                      {MAQUETA_TEXT("Recording", "is Bound")});
        offerChanges(list_, object);
        if (service || router) ofVisitors({});
    }

    // Without a name it speaks of all visitors.
    void ofVisitors(const std::string& name) {
        Json unharmed{{"expect", "visitors"}, {"failedAtMost", 0}, {"since", "start"}};
        if (!name.empty()) unharmed["name"] = name;
        for (const cluster::VisitorsPicture& visitors : now_.visitors) {
            if (!name.empty() && visitors.name != name) continue;
            list_.part = "visitors " + visitors.name;
            list_.addWhole(unharmed, {MAQUETA_TEXT("Recording", "No visitor gets an error")});
            list_.addWhole({{"expect", "reaches"}, {"to", visitors.to}},
                           naming(MAQUETA_TEXT("Recording", "Visitors get through to {name}"),
                                  visitors.to.substr(visitors.to.find('/') + 1)));
        }
    }

    void ofCluster() {
        list_.addWhole({{"expect", "available"}, {"deployment", "*"}},
                       {MAQUETA_TEXT("Recording", "Every Deployment is available")});
        list_.addWhole({{"expect", "pods"}, {"phase", "Pending"}, {"count", 0}},
                       {MAQUETA_TEXT("Recording", "No pod is Pending")});
        list_.addWhole({{"expect", "ready"}, {"node", "*"}},
                       {MAQUETA_TEXT("Recording", "Every node is Ready")});
        ofWorkers();
        // What is gone, or is drawn nowhere, cannot be clicked, so it stands here.
        for (const Thing& object : changedObjects(list_))
            if (list_.offers.size() < mostOffers) ofOther(object);
        for (const cluster::MachinePicture& machine : before_.machines)
            if (!now_.machine(machine.spec.name))
                ofOther({Thing::Sort::Object, "Node", {}, machine.spec.name});
        ofControlPlane();
        list_.addTrial(
            "any-worker", {{"expect", "available"}, {"deployment", "*"}, {"within", "8m"}},
            {MAQUETA_TEXT(
                "Recording",
                "Every Deployment is available within 8 minutes of the loss of any worker")});
        ofVisitors({});
    }

    OfferList list_;
    const Picture before_;
    const Picture now_;
};

} // namespace

Sentence sentenceOf(const Offer& offer, const Holding& holding) {
    if (holding.always || holding.lasting.ns == 0) return offer.whole;
    return {MAQUETA_TEXT("Recording", "{goal}, for {seconds} s"),
            {{"seconds", std::to_string(holding.lasting.wholeSeconds())}},
            {{"goal", offer.whole}}};
}

base::Result<Goal> goalFrom(const Offer& offer, const Holding& holding) {
    const bool lasts = !holding.always && holding.lasting.ns > 0;
    if ((holding.always && !offer.mayBeRule) || (lasts && !offer.mayLast))
        return base::refusal({offer.mayLast
                                  ? MAQUETA_TEXT("Recording", "A rule must be true from the start.")
                                  : MAQUETA_TEXT("Recording", "A loss is tried at the end only.")});
    Json expect = offer.expect;
    if (lasts) expect["for"] = std::to_string(holding.lasting.wholeSeconds()) + 's';
    auto goal = goalOf(std::move(expect));
    if (goal) goal->part = offer.part;
    return goal;
}

Offers offersFor(const Thing& thing, const cluster::World& atTurn, const cluster::World& now,
                 Stop stop, const std::function<void(const Offers&)>& early) {
    return Offerer(atTurn, now).offer(thing, stop, early);
}

} // namespace maqueta::lessons
