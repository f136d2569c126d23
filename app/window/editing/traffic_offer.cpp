#include "app/window/editing/traffic_offer.h"

#include "base/strings.h"

#include <QCoreApplication>

namespace maqueta::app {
namespace {

const cluster::PodPicture* callerOf(const cluster::ServicePicture& service,
                                    const views::Frame& frame) {
    std::vector<application::ObjectId> callers;
    if (frame.application)
        for (const application::Edge& edge : frame.application->edges)
            if (edge.type == application::EdgeType::Calls &&
                edge.to == application::ObjectId{"Service", service.ns, service.name})
                callers.push_back(edge.from);

    // A pod seldom calls its own Service, and a database seldom calls any.
    const auto unlikeliness = [&](const cluster::PodPicture& pod) {
        return std::tuple(service.leadsTo(pod.ns, pod.workload), pod.ns != service.ns,
                          cluster::hasOrdinals(pod.workloadKind));
    };
    const cluster::PodPicture* other = nullptr;
    for (const cluster::PodPicture& pod : frame.picture->pods) {
        if (!pod.running || pod.look != cluster::PodLook::Ready || pod.system) continue;
        if (base::isAmong(application::ObjectId{pod.workloadKind, pod.ns, pod.workload}, callers))
            return &pod;
        if (!other || unlikeliness(pod) < unlikeliness(*other)) other = &pod;
    }
    return base::isAmong(service.type, {"NodePort", "LoadBalancer"}) ? nullptr : other;
}

QString labelOfPlace(const std::string& host, const std::string& path) {
    if (host != "*") return QString::fromStdString(host + path);
    return QCoreApplication::translate("TrafficOffer", "%1 on any other host")
        .arg(QString::fromStdString(path));
}

} // namespace

application::Wire fixOfBlockedRequest(const views::Frame& frame) {
    const std::optional<diagram::ToldRequest> told = diagram::toldRequestOf(*frame.picture);
    if (!told || told->event != cluster::RequestEvent::NotLetIn || !frame.application) return {};

    const cluster::RequestLeg& leg = *told->leg;
    const cluster::PodPicture* pod = frame.picture->pod(leg.ns, leg.pod);
    if (!pod || leg.policy.otherFits) return {};

    application::Wire fix =
        application::wire(*frame.application, {pod->workloadKind, pod->ns, pod->workload},
                          {"NetworkPolicy", leg.policy.ns, leg.policy.name});
    fix.says = {MAQUETA_TEXT("Application", "Let {name} in"), {{"name", pod->workload}}};
    return fix;
}

std::vector<std::pair<QString, cluster::SendRequest>>
requestsThrough(const application::ObjectId& router, const cluster::Picture& now) {
    std::vector<std::pair<QString, cluster::SendRequest>> requests;
    if (const cluster::RouterPicture* found = now.router(router.kind, router.ns, router.name))
        for (const auto& [host, path] : now.placesBehind(*found))
            requests.push_back({labelOfPlace(host, path),
                                {.pod = {},
                                 .workload = {},
                                 .to = std::string("ingress/").append(host).append(path)}});
    return requests;
}

cluster::SendRequest firstRequestTo(const application::ObjectId& open, const views::Frame& frame) {
    const cluster::Picture& now = *frame.picture;
    if (const auto rules = requestsThrough(open, now); !rules.empty()) return rules.front().second;

    const cluster::ServicePicture* service = now.service(open.ns, open.name);
    if (!service) service = &now.services.front();
    const cluster::PodPicture* pod = callerOf(*service, frame);
    if (!pod)
        return {.pod = {}, .workload = {}, .to = "service/" + service->ns + '/' + service->name};
    return {pod->ns,
            pod->name,
            {},
            pod->ns == service->ns ? service->name : service->name + '.' + service->ns};
}

} // namespace maqueta::app
