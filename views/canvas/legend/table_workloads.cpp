#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/pod_inside.h"
#include "views/canvas/items/workloads/pod_painter.h"
#include "views/canvas/items/workloads/pod_signs.h"
#include "views/canvas/legend/sign_table.h"

#include <algorithm>

namespace maqueta::views {
namespace samples {
namespace {

using Role = cluster::ContainerPicture::Role;
using State = cluster::ContainerPicture::State;

SignPainter pod(cluster::PodLook look, const PodStyle& style = {},
                void (*change)(cluster::PodPicture&) = nullptr) {
    cluster::PodPicture one;
    one.look = look;
    if (change) change(one);
    return [one, style](Drawing& d, QPointF at, double half) {
        PodStyle placed = style;
        placed.at = at;
        placed.radius = one.claims.empty() ? half : 0.85 * half; // A disk stands out below.
        drawPod(d, one, placed);
    };
}

SignPainter troubled(cluster::PodLook look) {
    return pod(look, {}, [](auto& p) { p.trouble = std::make_shared<cluster::Trouble>(); });
}

void addContainers(cluster::PodPicture& to) {
    to.containers = {{{}, Role::Init, State::Done},
                     {{}, Role::Sidecar, State::Ready},
                     {{}, Role::Main, State::Ready}};
}

SignPainter container(Role role, State state) {
    return [=](Drawing& d, QPointF at, double half) {
        drawContainer(d, boxAround(at, 0.8 * half, 1.3 * half), {{}, role, state},
                      workloadHue(0, d.look().theme));
    };
}

SignPainter plain(bool hollow) {
    return [=](Drawing& d, QPointF at, double half) {
        paintPlainPod(d, at, std::min(half, 11.0), {.hollow = hollow});
    };
}

SignPainter version(int number, bool old) {
    return [=](Drawing& d, QPointF at, double half) {
        paintPlainPod(d, at, half, {.version = number, .old = old});
    };
}

SignPainter quota(double share) {
    return [=](Drawing& d, QPointF at, double half) {
        drawQuotaBar(d, boxAround(at, 4 * half - 4, 8), share);
    };
}

void paintFloors(Drawing& d, QPointF at, double half) {
    cluster::WorkloadPicture set;
    set.wanted = 4;
    set.ready = 3;
    drawFloors(d, boxAround(at, 4.1 * half, 3 * half), set, workloadHue(0, d.look().theme));
}

void paintCompletions(Drawing& d, QPointF at, double half) {
    cluster::WorkloadPicture job;
    job.wanted = 3;
    job.succeeded = job.running = 1;
    drawCompletions(d, boxAround(at, 3.7 * half, 3 * half), job, workloadHue(0, d.look().theme));
}

void paintClock(Drawing& d, QPointF at, double half) {
    cluster::WorkloadPicture cronJob;
    cronJob.next = sim::Time() + sim::minutes(3);
    drawClock(d, boxAround(at, 2 * half, 2 * half), cronJob, sim::Time() + sim::minutes(2));
}

void paintDial(Drawing& d, QPointF at, double half) {
    cluster::AutoscalerPicture scaler;
    scaler.use = "80 %";
    scaler.share = 1.3;
    drawDial(d, boxAround(at, 2.8 * half, 2 * half), scaler);
}

} // namespace
} // namespace samples

std::vector<SignGroup> signsOfWorkloads() {
    using namespace samples;
    using enum cluster::PodLook;
    std::vector<SignGroup> groups;
    groups.push_back({SignText::tr("The state of a pod"), {}});
    groups.back().signs = {
        {SignText::tr("Ready"),
         SignText::tr("The pod runs and gets requests. Its colour tells its workload."), pod(Ready),
         "Ready", SignText::tr("ready pod")},
        {SignText::tr("Pending"), SignText::tr("The pod has no node yet."), pod(Waiting), "Waiting",
         SignText::tr("Pending: no node yet")},
        {SignText::tr("Pending: Unschedulable"),
         SignText::tr(
             "No node can take the pod, or nobody chooses one. The words beside it say more."),
         troubled(Waiting), "Unschedulable", SignText::tr("Pending: it gets no node")},
        {SignText::tr("A place for a pod"),
         SignText::tr(
             "The Scheduler has chosen this node, and its kubelet has not heard of it yet."),
         pod(Ready, {.slotOnly = true})},
        {SignText::tr("ContainerCreating"),
         SignText::tr("The pod has a node, which downloads the image and starts it."),
         pod(Starting), "Starting", SignText::tr("starting")},
        {SignText::tr("ImagePullBackOff, and others"),
         SignText::tr("Something keeps a container from running. The card says what."),
         troubled(Starting), "Troubled", SignText::tr("pod in trouble")},
        {SignText::tr("Running, not Ready"),
         SignText::tr("The pod runs, but gets no requests until it passes its readiness probe."),
         pod(Running), "Running", SignText::tr("runs, not Ready")},
        {SignText::tr("Unknown"),
         SignText::tr("Its node is silent, so nobody knows whether the pod still runs."),
         pod(Unknown), "Unknown", SignText::tr("its node is silent")},
        {SignText::tr("Without a record"),
         SignText::tr("Its containers still run, but the API server no longer knows the pod."),
         pod(Unknown, {}, [](auto& p) { p.onlyRunning = true; })},
        {SignText::tr("Terminating"), SignText::tr("The pod is being deleted."), pod(Terminating),
         "Terminating", SignText::tr("Terminating")},
        {SignText::tr("Succeeded (Completed)"), SignText::tr("The pod has finished its work."),
         pod(Succeeded), "Succeeded", SignText::tr("finished")},
        {SignText::tr("Failed, CrashLoopBackOff"),
         SignText::tr("The pod has ended with an error, or keeps crashing."), pod(Failed), "Failed",
         SignText::tr("failed")},
        {SignText::tr("Restarts"),
         SignText::tr("The red ring counts how often its containers were restarted."),
         pod(Ready, {}, [](auto& p) { p.containers = {{.name = {}, .restarts = 3}}; }), "Restarts",
         SignText::tr("was restarted")},
    };
    groups.push_back({SignText::tr("What a pod is"), {}});
    groups.back().signs = {
        {SignText::tr("Pattern"),
         SignText::tr("After eight workloads the colours repeat, and a pattern tells them apart."),
         pod(Ready, {.hue = hueCount + 1})},
        {SignText::tr("Newest revision"),
         SignText::tr("During a rollout each pod wears its version. The newest is full."),
         version(2, false), "New", SignText::tr("newest version")},
        {SignText::tr("Older revision"),
         SignText::tr("This pod is of an older version, and will be replaced."), version(1, true),
         "Old", SignText::tr("older version")},
        {SignText::tr("Older template"),
         SignText::tr("An old pod is half full where its version has no room."),
         pod(Ready, {.old = true})},
        {SignText::tr("Pod of a StatefulSet"),
         SignText::tr("It wears its number, which a replacement keeps."),
         pod(Ready, {}, [](auto& p) { p.workloadKind = "StatefulSet", p.name = "db-2"; }),
         "Ordinal", SignText::tr("StatefulSet")},
        {SignText::tr("Pod of a Job"), SignText::tr("It does its work and then ends."),
         pod(Ready, {}, [](auto& p) { p.workloadKind = "Job"; }), "Flag", SignText::tr("Job")},
        {SignText::tr("Added by an HPA"),
         SignText::tr("The autoscaler has just asked for this pod."),
         pod(Starting, {.added = true})},
        {SignText::tr("Disk (PersistentVolumeClaim)"),
         SignText::tr("The pod stands on a disk whose data outlives it."),
         pod(Ready, {}, [](auto& p) { p.claims = {"data"}; }), "Disk", SignText::tr("has a disk")},
        {SignText::tr("Several containers"),
         SignText::tr("They stand inside the pod in the order in which they start."),
         pod(Ready, {}, addContainers), "Containers", SignText::tr("several containers")},
        {SignText::tr("Container"), SignText::tr("A full box is a container that is ready."),
         container(Role::Main, State::Ready)},
        {SignText::tr("Sidecar"),
         SignText::tr("A low box is a helper that runs beside the main container."),
         container(Role::Sidecar, State::Ready)},
        {SignText::tr("Init container"),
         SignText::tr("A dot runs to its end before the others start. It is grey when it is done."),
         container(Role::Init, State::Done)},
        {SignText::tr("Waiting container"), SignText::tr("It has not started yet."),
         container(Role::Main, State::Waiting)},
        {SignText::tr("Container that is not ready"),
         SignText::tr("It runs, but has not passed its probe."),
         container(Role::Main, State::Running)},
        {SignText::tr("Failing container"), SignText::tr("It has crashed, or cannot start."),
         container(Role::Main, State::Failed)},
    };
    groups.push_back({SignText::tr("Workloads"), {}});
    groups.back().signs = {
        {SignText::tr("Replica"),
         SignText::tr("On a workload's plate, each hexagon is one of its pods."), plain(false),
         "Pod", SignText::tr("ready pod")},
        {SignText::tr("Missing replica"), SignText::tr("This pod is wanted, but is not ready."),
         plain(true), "UnreadyPod", SignText::tr("pod that is not ready")},
        {SignText::tr("ReplicaSets"),
         SignText::tr("Click it to open a Deployment into its ReplicaSets, one for each version."),
         [](Drawing& d, QPointF at, double half) { drawHandle(d, at, 1.3 * half, false); },
         "Handle", SignText::tr("shows the ReplicaSets")},
        {SignText::tr("DaemonSet"),
         SignText::tr("Each small card is a node. Its floor is full when the pod there is ready."),
         paintFloors},
        {SignText::tr("Completions of a Job"),
         SignText::tr("Each box is a run that has to succeed: done, running, or still to come."),
         paintCompletions},
        {SignText::tr("Clock of a CronJob"),
         SignText::tr("Its next Job starts when the hands meet."), paintClock},
        {SignText::tr("HorizontalPodAutoscaler (HPA)"),
         SignText::tr(
             "The needle is the load, and the mark is the target. Above it, pods are added."),
         paintDial, "Dial", SignText::tr("load and target (HPA)"), 1.4},
        {SignText::tr("ResourceQuota"),
         SignText::tr("The namespace has used so much of its quota."), quota(0.6), "Quota",
         SignText::tr("quota used"), 2},
        {SignText::tr("Full quota"),
         SignText::tr("The API server refuses further pods in this namespace."), quota(1),
         "FullQuota", SignText::tr("quota is full"), 2},
    };
    return groups;
}

} // namespace maqueta::views
