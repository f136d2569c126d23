#include "views/canvas/items/small_signs.h"
#include "views/canvas/legend/sign_table.h"
#include "views/canvas/pods/pod_inside.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/pods/pod_signs.h"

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
    using enum cluster::PodLook;
    one.running = look == Ready || look == Running || look == Terminating;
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

SignPainter version(int number) {
    return [=](Drawing& d, QPointF at, double half) {
        paintPlainPod(d, at, half, {.version = number});
    };
}

SignPainter quota(double share) {
    return [=](Drawing& d, QPointF at, double half) {
        drawQuotaBar(d, boxAround(at, 4 * half - 4, 8), share);
    };
}

} // namespace
} // namespace samples

std::vector<SignGroup> WorkloadSigns::groups() {
    using namespace samples;
    using enum cluster::PodLook;
    std::vector<SignGroup> groups;

    groups.push_back({tr("The state of a pod"), {}});
    groups.back().signs = {
        {tr("Ready"), tr("The pod runs and gets requests. Its colour tells its workload."),
         pod(Ready), "Ready", tr("ready pod")},
        {tr("Pending"),
         tr("An outline is a pod's record without a container. It waits for a node, or for its "
            "kubelet."),
         pod(Waiting), "Waiting", tr("a record, no container")},
        {tr("Pending: Unschedulable"),
         tr("No node can take the pod, or nobody chooses one. The words beside it say more."),
         troubled(Waiting), "Unschedulable", tr("Pending: it gets no node")},
        {tr("A place for a pod"), tr("The Scheduler has just chosen this node."),
         pod(Ready, {.slotOnly = true})},
        {tr("Starting"),
         tr("Its first container runs, and the API server has not heard of that yet."),
         pod(Starting, {}, [](auto& p) { p.running = true; }), "Starting", tr("starting")},
        {tr("ImagePullBackOff, and others"),
         tr("Something keeps a container from running. The node's box says what."),
         troubled(Starting), "Troubled", tr("pod with a problem")},
        {tr("Running, not Ready"),
         tr("The pod runs, but gets no requests until it passes its readiness probe."),
         pod(Running), "Running", tr("runs, not Ready")},
        {tr("Unknown"), tr("Its node is silent, so nobody knows whether the pod still runs."),
         pod(Unknown), "Unknown", tr("its node is silent")},
        {tr("Without a record"),
         tr("Its containers still run, but the API server no longer knows the pod."),
         pod(Unknown, {}, [](auto& p) { p.onlyRunning = p.running = true; })},
        {tr("Terminating"), tr("The pod is being deleted."), pod(Terminating), "Terminating",
         tr("Terminating")},
        {tr("Succeeded (Completed)"), tr("The pod has finished its work."), pod(Succeeded),
         "Succeeded", tr("finished")},
        {tr("Failed, CrashLoopBackOff"), tr("The pod has ended with an error, or keeps crashing."),
         pod(Failed), "Failed", tr("failed")},
        {tr("Restarts"), tr("The red ring counts how often its containers were restarted."),
         pod(Ready, {}, [](auto& p) { p.containers = {{.name = {}, .restarts = 3}}; }), "Restarts",
         tr("was restarted")},
        {tr("Assumed"), tr("The model does not know its program, and only assumes that it works."),
         pod(Ready, {}, [](auto& p) { p.assumption = std::make_shared<cluster::Assumption>(); }),
         "Assumed", tr("assumed to work")},
    };

    groups.push_back({tr("What a pod is"), {}});
    groups.back().signs = {
        {tr("Pattern"),
         tr("After eight workloads the colours repeat, and a pattern tells them apart."),
         pod(Ready, {.hue = hueCount + 1})},
        {tr("Revision"), tr("During a rollout each pod shows its version."), version(2), "Version",
         tr("its version")},
        {tr("Older template"), tr("An old pod is half full where its version has no room."),
         pod(Ready, {.old = true})},
        {tr("Pod of a StatefulSet"), tr("It shows its number, which a replacement keeps."),
         pod(Ready, {}, [](auto& p) { p.workloadKind = "StatefulSet", p.name = "db-2"; }),
         "Ordinal", tr("StatefulSet")},
        {tr("Pod of a Job"), tr("It does its work and then ends."),
         pod(Ready, {}, [](auto& p) { p.workloadKind = "Job"; }), "Flag", tr("Job")},
        {tr("Added by an HPA"), tr("The autoscaler has just asked for this pod."),
         pod(Starting, {.added = true})},
        {tr("Disk (PersistentVolumeClaim)"), tr("The pod stands on a disk whose data outlives it."),
         pod(Ready, {}, [](auto& p) { p.claims = {"data"}; }), "Disk", tr("has a disk")},

        {tr("Several containers"),
         tr("They stand inside the pod in the order in which they start."),
         pod(Ready, {}, addContainers), "Containers", tr("several containers")},
        {tr("Container"), tr("A full box is a container that is ready."),
         container(Role::Main, State::Ready)},
        {tr("Sidecar"), tr("A low box is a helper that runs beside the main container."),
         container(Role::Sidecar, State::Ready)},
        {tr("Init container"),
         tr("A dot runs to its end before the others start. It is grey when it is done."),
         container(Role::Init, State::Done)},
        {tr("Waiting container"), tr("It has not started yet."),
         container(Role::Main, State::Waiting)},
        {tr("Container that is not ready"), tr("It runs, but has not passed its probe."),
         container(Role::Main, State::Running)},
        {tr("Failing container"), tr("It has crashed, or cannot start."),
         container(Role::Main, State::Failed)},
    };

    groups.push_back({tr("Workloads"), {}});
    groups.back().signs = {
        {tr("Replica"), tr("In a workload's box, each hexagon is one of its pods."), plain(false),
         "Pod", tr("ready pod")},
        {tr("Missing replica"), tr("This pod is wanted, but is not ready."), plain(true),
         "UnreadyPod", tr("pod that is not ready")},
        {tr("ReplicaSets"),
         tr("Click it to open a Deployment into its ReplicaSets, one for each version."),
         [](Drawing& d, QPointF at, double half) { drawHandle(d, at, 1.3 * half, false); },
         "Handle", tr("shows the ReplicaSets")},
        {tr("Volume"),
         tr("It stands in the column of its node. A line joins the columns that can reach it."),
         [](Drawing& d, QPointF at, double half) {
             drawVolume(d, squareAround(at, 0.85 * half), workloadHue(0, d.look().theme));
         },
         "GridVolume", tr("volume")},
        {tr("ResourceQuota"), tr("The namespace has used so much of its quota."), quota(0.6),
         "Quota", tr("quota used"), 2},
        {tr("Full quota"), tr("The API server refuses further pods in this namespace."), quota(1),
         "FullQuota", tr("quota is full"), 2},
    };
    return groups;
}

} // namespace maqueta::views
