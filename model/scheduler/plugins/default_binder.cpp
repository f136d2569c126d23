// DefaultBinder: tells the API server which node the pod goes to, by a Binding
// (pkg/scheduler/framework/plugins/defaultbinder).
#include "scheduler/plugins/plugins.h"

namespace maqueta::scheduler {

base::Ref<api::Request> bindByDefault(const api::Pod& pod, const Text& node) {
    const base::Ref<api::Request> request = api::newRequest(
        api::Verb::Create, api::Kind::Pod, pod.meta.ns, pod.meta.name, "kube-scheduler");
    request->sub = api::Subresource::Binding;
    request->node = node;
    return request;
}

} // namespace maqueta::scheduler
