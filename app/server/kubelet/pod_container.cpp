#include "app/server/kubelet/pod_container.h"

#include "api/serving/failures.h"
#include "api/view/cluster_view.h"
#include "node/pod/status.h"

namespace maqueta::app {

const api::Container* PodContainer::spec() const {
    const auto index = node::indexOfContainer(*pod->spec, name);
    return index ? &node::containerAt(*pod->spec, *index) : nullptr;
}

std::variant<PodContainer, api::Failure> containerFor(const api::http::Url& url,
                                                      const api::http::Route& route,
                                                      const store::Table& objects) {
    const api::Object* found = api::ClusterView(objects).get(api::Kind::Pod, route.ns, route.name);
    if (!found) {
        api::Request request;
        request.kind = api::Kind::Pod;
        return api::notFound(request, route.name);
    }
    const base::Ref<const api::Pod> pod(&api::objectAs<api::Pod>(*found));
    if (route.sub == "portforward") return PodContainer{pod, {}}; // All containers share the ports.
    const std::string wanted = url.value("container");
    if (wanted.empty()) {
        std::string names;
        for (const api::Container& each : pod->spec->containers)
            names.append(names.empty() ? "" : " ").append(each.name);
        if (pod->spec->containers.size() == 1) return PodContainer{pod, names};
        return api::badRequest("a container name must be specified for pod " + route.name +
                               ", choose one of: [" + names + "]");
    }
    if (PodContainer named{pod, wanted}; named.spec()) return named;
    return api::badRequest("container " + wanted + " is not valid for pod " + route.name);
}

} // namespace maqueta::app
