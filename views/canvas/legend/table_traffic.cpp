#include "views/canvas/application/board_painter.h"
#include "views/canvas/items/shape_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/items/visits_item.h"
#include "views/canvas/legend/sign_table.h"
#include "views/canvas/pods/pod_signs.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace samples {
namespace {

SignPainter labelled(diagram::DrawnShape::Form form, const QString& text,
                     diagram::DrawnShape::Look look = diagram::DrawnShape::Look::Plain) {
    return [=](Drawing& d, QPointF at, double) {
        const double unit = d.look().px(12);
        const diagram::Box box{at.x() - 4.5 * unit, at.y() - unit, 9 * unit, 2 * unit};
        drawListedShape(d,
                        {.form = form,
                         .box = box,
                         .look = look,
                         .texts = {{text.toStdString(), box, {}, true}}},
                        {}, unit);
    };
}

void paintEndpoint(Drawing& d, QPointF at, double half) {
    drawListedShape(
        d,
        {diagram::DrawnShape::Form::Endpoint, diagram::squareAround({at.x(), at.y()}, 0.6 * half)},
        workloadHue(0, d.look().theme), d.look().px(12));
}

void paintPacket(Drawing& d, QPointF at, double half) {
    drawListedLine(d, {.road = roadThrough(at, 3.4 * half)}, {}, d.look().px(12));
}

void paintFenced(Drawing& d, QPointF at, double half) {
    paintPlainPod(d, at, 0.6 * half, {});
    drawPodFence(d, at, half);
}

SignPainter board(std::string_view sign) {
    return [=](Drawing& d, QPointF at, double) { paintSign(d, sign, at); };
}

} // namespace
} // namespace samples

std::vector<SignGroup> TrafficSigns::groups() {
    using namespace samples;
    using Form = diagram::DrawnShape::Form;
    std::vector<SignGroup> groups;

    groups.push_back({tr("Traffic"), {}});
    groups.back().signs = {
        {tr("Visits"),
         tr("The dots are requests on their way, in the colour of the workload that gets them."),
         [](Drawing& d, QPointF at, double) {
             drawVisitDot(d, at, workloadHue(0, d.look().theme));
         },
         "Visit", tr("visits"), 0.6},
        {tr("Lost visits"), tr("Requests end here without an answer."),
         [](Drawing& d, QPointF at, double) { drawLostVisit(d, at); }, "LostVisit",
         tr("visits get no answer")},
        {tr("Visitors"), tr("People outside the cluster send their requests from here."),
         labelled(Form::Pill, CanvasText::tr("Visitors"))},
        {tr("Record"),
         tr("A Service, Ingress, Gateway, HTTPRoute or NetworkPolicy. A click opens it."),
         labelled(Form::Record, QStringLiteral("web"))},
        {tr("Record with a problem"),
         tr("It has no endpoint, or names something that does not exist."),
         labelled(Form::Record, QStringLiteral("db"), diagram::DrawnShape::Look::Failed)},
        {QStringLiteral("Endpoint"), tr("The address of a pod, as the Service's record lists it."),
         paintEndpoint, "Endpoint", tr("endpoint of a Service")},
        {QStringLiteral("kube-proxy"),
         tr("The rules on this node that send a request for a Service to one of its pods."),
         labelled(Form::Box, QStringLiteral("kube-proxy"))},
        {tr("Way of a packet"), tr("One step of the request that is followed."), paintPacket,
         "Packet", tr("the packet's way"), 2},
        {tr("Fence"), tr("A NetworkPolicy controls the traffic of this pod."), paintFenced, "Fence",
         tr("has a NetworkPolicy")},
        {tr("No entry"), tr("No requests come here, or a followed request was lost here."),
         [](Drawing& d, QPointF at, double half) { drawNoEntry(d, at, std::min(half - 2, 9.0)); },
         "NoEntry", tr("gets no requests")},
    };

    groups.push_back({tr("The application"), {}});
    groups.back().signs = {
        {tr("Service on the diagram"), tr("It leads to the pods that its selector picks."),
         board("Service"), "Service", tr("Service, port → port of its pods"), 1.5},
        {tr("Arrow"), tr("One object sends requests to another, or uses it."), board("Call"),
         "Call", tr("sends requests to"), 1.5},
        {tr("Dashed arrow"), tr("The call is a guess."), board("Guess"), "Guess",
         tr("may send requests to"), 1.5},
        {tr("Light arrow"), tr("One object names or owns another."), board("Reference"),
         "Reference", tr("names or owns"), 1.5},
        {tr("Letter"),
         tr("In a print layout, it replaces the arrows to a Service that most workloads call."),
         board("Badge"), "Badge", tr("calls the box with this letter")},
        {tr("Grey hint"),
         tr("In a print layout, it marks what the manifests name and do not declare."),
         board("Hint"), "Hint", tr("not declared in these manifests")},
        {tr("Problem"),
         tr("An object names something that does not exist. The words beside it say what."),
         board("Problem"), "Problem", tr("broken reference")},
        {tr("Refused"), tr("A NetworkPolicy refuses this call."), board("Refused"), "Refused",
         tr("a policy blocks it")},
    };

    const std::pair<const char*, QString> kinds[] = {
        {"Deployment", tr("It keeps a number of equal pods running.")},
        {"ReplicaSet", tr("It keeps the pods of one version running.")},
        {"ReplicationController", tr("It is the forerunner of the ReplicaSet.")},
        {"StatefulSet", tr("Its pods keep their names and disks.")},
        {"DaemonSet", tr("It keeps one pod on every node.")},
        {"Job", tr("It runs pods until their work is done.")},
        {"CronJob", tr("It starts Jobs on a timetable.")},
        {"Ingress", tr("It lets requests in from outside.")},
        {"Gateway", tr("It takes requests from outside, and hands them to its routes.")},
        {"HTTPRoute", tr("It picks a Service by host, path and weight.")},
        {"ConfigMap", tr("It holds settings that pods read.")},
        {"Secret", tr("It holds passwords and keys.")},
        {"PersistentVolumeClaim", tr("It asks for a disk.")},
        {"PersistentVolume", tr("It is a disk.")},
        {"HorizontalPodAutoscaler", tr("It changes the number of pods with the load.")},
        {"PodDisruptionBudget", tr("It says how many pods must stay during a drain.")},
        {"NetworkPolicy", tr("It says who may talk to these pods.")},
        {"Namespace", tr("It groups objects under one name.")},
        {"ResourceQuota", tr("It limits what a namespace may use.")},
        {"ServiceAccount", tr("It is the identity of a pod.")},
        {"Role", tr("It allows requests to the API.")},
        {"ClusterRole", tr("It allows requests to the API.")},
        {"RoleBinding", tr("It gives a role within one namespace.")},
        {"ClusterRoleBinding", tr("It gives a role in all namespaces.")},
        {"Visitors", tr("They send requests from outside.")},
    };

    for (const auto& [kind, meaning] : kinds) {
        const QString name =
            kind == std::string_view("Visitors") ? CanvasText::tr("Visitors") : kind;
        groups.back().signs.push_back({name, meaning, board(kind), kind, name});
    }
    return groups;
}

} // namespace maqueta::views
