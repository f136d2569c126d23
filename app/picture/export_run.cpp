#include "app/picture/export_run.h"

#include "api/view/manifests.h"
#include "app/console/output.h"
#include "app/input/manifests.h"
#include "app/picture/assumptions.h"
#include "app/picture/design.h"
#include "app/picture/export_remarks.h"
#include "application/figure/tiers.h"
#include "base/strings.h"
#include "picture/pod_table.h"
#include "story/workload_pods.h"

#include <algorithm>

namespace maqueta::app {
namespace {

// A figure of more has room only for names, so running their pods would be in vain.
constexpr std::ptrdiff_t mostWorkloadsWithState = 300;

void tellOfStandIn(const api::ObjectId& id) {
    const bool isClass = id.kind == "StorageClass";
    if (isClass && id.name == classOfDisks)
        tellLines("Claims get a cloud's disks, which can follow a pod to another worker.");
    else if (!isClass || id.name != classOfShares)
        print(stderr, "The manifests lack the %s %s. The diagram is drawn as if it were there.\n",
              id.kind.c_str(), id.name.c_str());
}

// One faulty file must not cost a whole repository its picture.
base::Status adaptPlan(HeadlessPlan& plan, const ExportRun& run, bool isRepository) {
    manifest::Review read = std::move(plan.review);
    plan.review = (run.isDesign ? reviewOfDesign : reviewInOwnOrder)(
        std::move(plan.toDraw), run.history.world().storeRoot(), plan.document.settings.version);
    plan.objects = plan.review.objects();

    std::ranges::move(plan.review.warnings, std::back_inserter(read.warnings));
    if (isRepository && !plan.objects.empty())
        std::ranges::move(std::exchange(plan.review.refused, {}),
                          std::back_inserter(read.warnings));
    plan.review.warnings = std::move(read.warnings);
    plan.review.foundCalls = std::move(read.foundCalls);
    if (base::Status accepted = checkAccepted(plan.review); !accepted) return accepted;

    // An example of the program is a running cluster, as in the window.
    const auto isExample = [](const manifest::ReviewedObject& object) {
        return object.manifest.isExample;
    };
    plan.review.isDesign = run.isDesign && std::ranges::none_of(plan.review.accepted, isExample);
    for (const manifest::ReviewedObject& object : plan.review.accepted)
        if (object.isStandIn()) tellOfStandIn(api::idOf(object.manifest.json));
    return {};
}

bool hasTooManyWorkloads(const HeadlessPlan& plan) {
    return std::ranges::count_if(plan.objects, [](const base::Json& object) {
               return api::info(api::idOf(object).kind).hasPods();
           }) > mostWorkloadsWithState;
}

base::Status applyAll(history::History& history, const HeadlessPlan& plan) {
    const sim::Time from = history.now();
    awaitNodes(history);
    if (base::Status applied = history.act(plan.review.act(plan.title)); !applied) return applied;

    while (!areAllAnswered(history, plan, from) && history.now() < from + usualExportRun)
        history.advance(history.now() + sim::seconds(2));
    return {};
}

// The model lacks their operators, disks and programs, so they must not look broken.
void leaveOutState(const QStringList& waiting, const ExportRun& run, views::FigureOptions& figure) {
    figure.state = false;
    for (const story::WorkloadId& id :
         story::lackingWorkloads(cluster::pictureOf(run.history.world())))
        figure.stateless.insert({id.kind, id.ns, id.name});

    tellLines(QString(run.isDesign ? "The manifests are drawn as written, because some pods do not "
                                     "get ready in the model:\n  "
                                   : "These are drawn without state, because their pods do not get "
                                     "ready in the model:\n  ") +
              waiting.join("\n  "));
}

// Waits for the pods, unless the figure shows no state.
base::Status settle(ExportRun& run, const HeadlessPlan& plan, views::FigureOptions* figure) {
    if (run.isDesign && figure->state && hasTooManyWorkloads(plan)) {
        figure->state = false;
        tellLines("The manifests are drawn as written, because they have over 300 workloads.");
    }
    if (base::Status applied = applyAll(run.history, plan); !applied) return applied;
    if (run.isDesign && !figure->state) return {};

    run.history.advance(std::max(run.history.now(), run.from + sim::minutes(1)));
    const std::size_t added = runUntilSettled(run.history).size();
    const QStringList waiting = waitingInModelOnly(run.history.world());
    if (figure && !waiting.isEmpty()) leaveOutState(waiting, run, *figure);
    if (added == 0 || (run.isDesign && !figure->state)) return {};

    tellLines(moreWorkersText(added));
    if (figure && figure->detail == application::Detail::Full)
        figure->remarks << moreWorkersText(added);
    return {};
}

void tellOfAssumed(const std::vector<std::string>& images) {
    if (images.empty()) return;
    print(stderr, "These images do not get ready in the model, and are assumed to work: %s\n",
          base::joined(images, ", ").c_str());
}

// Adapts the manifests, and prints what the user should know of them.
base::Status reviewForExport(HeadlessPlan& plan, const ExportRun& run, const ExportWish& wish) {
    if (!plan.toDraw.empty()) {
        if (base::Status adapted = adaptPlan(plan, run, wish.drawsFolder); !adapted) return adapted;
        if (plan.file.empty() && wish.options.isPaperBoard())
            plan.title = wish.options.figure->source.toStdString();
    }

    // What the model leaves out is no news in a figure that nothing runs in.
    run.isAsWritten ? printWarnings(plan.review.warnings)
                    : tellReview(plan.review, run.history.world());
    return {};
}

base::Status runForLength(sim::Duration length, ExportRun& run, HeadlessPlan& plan,
                          const ExportWish& wish) {
    auto checks = runPlan(run.history, plan, lengthToRun(plan, wish, length));
    if (!checks) return checks.error();

    run.checks = *std::move(checks);
    if (!wish.film.wholeStory) run.cursor = run.from + length;
    return {};
}

// Nobody will see the cluster, which only tells whether the pods get ready.
bool isOnlyTriedOut(const HeadlessPlan& plan, const ExportWish& wish) {
    return wish.options.embedding != views::Embedding::Always &&
           std::ranges::none_of(plan.toDraw, &manifest::ManifestObject::isExample);
}

// The others would double the time of the run.
void keepOneControlPlane(cluster::Topology& topology) {
    bool hasOne = false;
    std::erase_if(topology.machines, [&](const cluster::MachineSpec& machine) {
        return machine.role == cluster::Role::ControlPlane && std::exchange(hasOne, true);
    });
}

// Nobody misses a monitor for a few minutes.
std::ptrdiff_t programPodsOn(const cluster::Picture& now, const cluster::MachinePicture& machine) {
    const auto isOfProgram = [&](std::uint32_t index) {
        const cluster::PodPicture& pod = now.pods[index];
        return pod.look == cluster::PodLook::Ready && !cluster::runsOnEachNode(pod.workloadKind) &&
               !application::namesMonitor(pod.workload);
    };

    const auto table = cluster::podTableOf(now);
    return std::ranges::count_if(table->on(std::size_t(&machine - now.machines.data())),
                                 isOfProgram);
}

std::string busiestWorkerOf(const cluster::Picture& now) {
    const auto busiest =
        std::ranges::max_element(now.machines, {}, [&](const cluster::MachinePicture& machine) {
            const bool isWorker = machine.spec.role == cluster::Role::Worker;
            return std::tuple(machine.on && machine.spec.isNode(), programPodsOn(now, machine),
                              story::podsOn(now, machine), isWorker);
        });
    return busiest->spec.name;
}

// A DaemonSet lacks a pod for as long as a node is lost, and nothing is wrong with that.
std::set<story::WorkloadId> lackingPodsIn(const history::History& history) {
    std::set<story::WorkloadId> lacking;
    for (const story::WorkloadId& id : story::lackingWorkloads(cluster::pictureOf(history.world())))
        if (!cluster::runsOnEachNode(id.kind)) lacking.insert(id);
    return lacking;
}

// A StatefulSet's pod, or one whose disk is attached to the lost machine, waits for that machine.
// Its story has no end until the machine returns.
base::Status returnIfNeeded(history::History& history, const std::string& machine,
                            const std::set<story::WorkloadId>& lackingBefore, FilmOptions& film) {
    if (std::ranges::includes(lackingBefore, lackingPodsIn(history))) return {};

    film.laterAction = history.now();
    return history.act(cluster::PowerOn{machine});
}

// What is down already would seem to be the fault of the lost machine.
void leaveOutStateOf(const std::set<story::WorkloadId>& lacking, views::FigureOptions& figure) {
    for (const story::WorkloadId& id : lacking)
        if (figure.stateless.insert({id.kind, id.ns, id.name}).second)
            print(stderr, "%s %s lacks pods before the loss, so it is drawn without state.\n",
                  id.kind.c_str(), id.name.c_str());
}

base::Status loseMachine(ExportRun& run, ExportWish& wish) {
    constexpr sim::Duration untilReplaced = sim::minutes(8); // Pods are evicted after six.

    const cluster::Picture now = cluster::pictureOf(run.history.world());
    const std::string name =
        *wish.lose == "worker" && !now.machine("worker") ? busiestWorkerOf(now) : *wish.lose;
    if (!now.machine(name))
        return base::Error{
            .message =
                "--lose is worker, or the name of a machine, and there is none called " + name};

    const auto isOfApplication = [](const cluster::PodPicture& pod) {
        return pod.ns != "kube-system" && pod.look == cluster::PodLook::Ready;
    };
    if (wish.applicationFigure() && std::ranges::none_of(now.pods, isOfApplication))
        return base::Error{.message = "no pod of the application gets ready, so the loss of a "
                                      "machine would show nothing"};

    run.history.advance(run.history.now() + sim::seconds(5));
    const sim::Time loss = run.history.now();
    const std::set<story::WorkloadId> lacking = lackingPodsIn(run.history);
    if (views::FigureOptions* figure = wish.applicationFigure()) leaveOutStateOf(lacking, *figure);
    if (base::Status lost = run.history.act(cluster::PowerOff{name}); !lost) return lost;

    const sim::Time later = loss + sim::minutes(1);
    run.cursor = wish.plays() && !wish.film.wholeStory ? loss : later;
    run.history.advance(wish.film.wholeStory ? loss + untilReplaced : later);
    return wish.film.wholeStory ? returnIfNeeded(run.history, name, lacking, wish.film)
                                : base::Status();
}

// Manifests alone say nothing of time, so their application runs until its pods are ready.
bool runsUntilReady(const HeadlessPlan& plan, const ExportWish& wish) {
    const bool hasOnlyManifests =
        !plan.toDraw.empty() && plan.file.empty() && plan.script.file.empty();
    return hasOnlyManifests && (wish.options.subject == cluster::Subject::Application || wish.lose);
}

// A saved simulation to which nothing is added is exported at the moment that it has.
bool isOnlySaved(const HeadlessPlan& plan) {
    return !plan.file.empty() && plan.toDraw.empty() && plan.script.file.empty();
}

} // namespace

sim::Duration lengthToRun(const HeadlessPlan& plan, const ExportWish& wish, sim::Duration length) {
    if (!wish.plays()) return length;
    constexpr sim::Duration toAnswer = sim::seconds(5);
    for (const ScriptEntry& entry : plan.script.entries)
        length = std::max({length, entry.until(), entry.after + toAnswer});
    return length;
}

base::Result<ExportRun> runForExport(HeadlessPlan& plan, ExportWish& wish,
                                     std::optional<sim::Duration> length) {
    const bool settles = runsUntilReady(plan, wish) && !length;
    const bool runs = !isOnlySaved(plan) || length;
    if (settles && wish.lose) tellOfAssumed(assumeWhatIsLacking(plan));

    const bool isDesign = settles && wish.options.isPaperBoard() && !wish.lose;
    if (isDesign && isOnlyTriedOut(plan, wish)) keepOneControlPlane(plan.document.topology);

    ExportRun run{beginHistory(plan).value()};
    run.isDesign = isDesign;
    run.isAsWritten = run.isDesign && !wish.options.figure->state;

    if (const base::Status reviewed = reviewForExport(plan, run, wish); !reviewed)
        return reviewed.error();

    base::Status ran;
    if (settles)
        ran = settle(run, plan, wish.applicationFigure());
    else if (runs)
        ran = runForLength(length.value_or(usualExportRun), run, plan, wish);

    if (ran && wish.lose) ran = loseMachine(run, wish);
    if (!ran) return ran.error();
    return run;
}

} // namespace maqueta::app
