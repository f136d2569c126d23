#include "views/canvas/items/application/board_painter.h"
#include "views/canvas/items/visits_item.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/items/workloads/pod_signs.h"
#include "views/canvas/items/workloads/sign_face.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/legend/sign_table.h"
#include "views/style/texts.h"

#include <algorithm>

namespace maqueta::views {
namespace samples {
namespace {

SignPainter face(const SignFace& shown) {
    return [=](Drawing& d, QPointF at, double) {
        const double unit = d.look().px(12);
        drawSignFace(d, boxAround(at, 12.5 * unit, 2.2 * unit), shown, unit);
    };
}

QString count(int ready, int all) {
    return CanvasText::tr("%1 of %2").arg(ready).arg(all);
}

SignPainter call(bool refused) {
    return [=](Drawing& d, QPointF at, double half) {
        drawCallArrow(d, roadThrough(at, (refused ? 4.8 : 4) * half),
                      d(refused ? Tone::Failed : Tone::InkSoft), refused, d.look().px(12));
    };
}

void paintPolicy(Drawing& d, QPointF at, double) {
    const double unit = d.look().px(12);
    drawPolicyFace(d, boxAround(at, 12.5 * unit, 2.2 * unit), QStringLiteral("db-clients"), {}, 1,
                   unit);
}

void paintFenced(Drawing& d, QPointF at, double half) {
    paintPlainPod(d, at, 0.6 * half, {});
    drawPodFence(d, at, half);
}

void paintQuestions(Drawing& d, QPointF at, double half) {
    for (int i = 0; i < 3; ++i)
        drawQuestionMark(d, at + QPointF(1.5 * half * (i - 1), 0), i + 1, i < 2, i == 0);
}

SignPainter board(std::string_view sign) {
    return [=](Drawing& d, QPointF at, double) { paintSign(d, sign, at); };
}

} // namespace
} // namespace samples

std::vector<SignGroup> TrafficSigns::groups() {
    using namespace samples;
    using Kind = diagram::Sign::Kind;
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
         face({.kind = Kind::Visitors,
               .title = CanvasText::tr("Visitors"),
               .second = {CanvasText::tr("%1 per s").arg(40)},
               .lines = 1})},
        {tr("Service"),
         tr("One address for many pods. It tells its type, its port and how many pods are ready."),
         face({.title = "web", .hue = 0, .count = count(3, 4), .lines = 1})},
        {tr("Service without endpoints"),
         tr("No ready pod stands behind it. An empty hexagon means that it selects none."),
         face({.title = "db", .count = count(0, 0), .lines = 1, .troubled = true})},
        {tr("Ingress"), tr("The way in from outside. It picks a Service by host and path."),
         face({.kind = Kind::Router, .title = "shop", .lines = 1, .glyph = "Ingress"})},
        {QStringLiteral("Gateway"),
         tr("It takes requests from outside, and hands them to its routes."),
         face({.kind = Kind::Router, .title = "edge", .lines = 1, .glyph = "Gateway"})},
        {QStringLiteral("HTTPRoute"), tr("It picks a Service by host, path and weight."),
         face({.kind = Kind::Router, .title = "shop", .lines = 1, .glyph = "HTTPRoute"})},
        {QStringLiteral("kube-proxy"),
         tr("The rules on this node that send a request for a Service to one of its pods."),
         [](Drawing& d, QPointF at, double) {
             d.strokeAt(at, proxyGlyph(), d(Tone::InkSoft), 1.4);
         },
         "Proxy", QStringLiteral("kube-proxy")},
        {tr("Call"), tr("The pods at the tail send requests to the Service at the head."),
         call(false), "Asks", tr("sends requests to"), 2},
        {tr("Blocked call"), tr("A NetworkPolicy does not let these requests through."), call(true),
         "Blocked", tr("a policy blocks it"), 2.4},
        {tr("NetworkPolicy"), tr("It says whom it protects, and whom it lets in or out."),
         paintPolicy},
        {tr("Fence"), tr("A NetworkPolicy controls the traffic of this pod."), paintFenced, "Fence",
         tr("has a NetworkPolicy")},
        {tr("No entry"), tr("No requests come here, or a followed request was lost here."),
         [](Drawing& d, QPointF at, double half) { drawNoEntry(d, at, std::min(half - 2, 9.0)); },
         "NoEntry", tr("gets no requests")},
        {tr("Steps of a followed request"),
         tr("Each number is where one question is decided: answered, failed, or still to come."),
         paintQuestions},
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
