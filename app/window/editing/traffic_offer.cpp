#include "app/window/editing/traffic_offer.h"

#include "base/strings.h"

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

    const cluster::PodPicture* other = nullptr;
    for (const cluster::PodPicture& pod : frame.picture->pods) {
        if (!pod.running || pod.look != cluster::PodLook::Ready || pod.system) continue;
        if (base::isAmong(application::ObjectId{pod.workloadKind, pod.ns, pod.workload}, callers))
            return &pod;
        if (!other || (service.leadsTo(other->ns, other->workload) && pod.ns == service.ns))
            other = &pod;
    }
    return base::isAmong(service.type, {"NodePort", "LoadBalancer"}) ? nullptr : other;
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

cluster::SendRequest firstRequestTo(const application::ObjectId& open, const views::Frame& frame) {
    const cluster::Picture& now = *frame.picture;
    if (const cluster::RouterPicture* router = now.router(open.kind, open.ns, open.name))
        if (const auto places = now.placesBehind(*router); !places.empty())
            return {.pod = {},
                    .workload = {},
                    .to = "ingress/" + places.front().first + places.front().second};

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
