#include "app/server/handler/model_warning.h"

#include "api/admission/webhooks.h"
#include "api/authentication/tokens.h"
#include "api/authorization/rbac.h"
#include "api/codec/codec.h"
#include "api/later_remarks.h"
#include "api/names.h"
#include "api/registry/refusals.h"
#include "api/system_objects.h"
#include "api/treatment.h"
#include "api/view/cluster_view.h"
#include "api/view/manifests.h"
#include "base/strings.h"
#include "traffic/http/ingress_controller.h"

#include <set>

namespace maqueta::app {
namespace {

std::string commandsOf(const base::Json& manifest) {
    std::string all;
    for (const api::Located& container : api::containersOf(manifest))
        for (const char* field : {"command", "args"})
            for (const api::Located& word : container.all(field)) all += word.text() + ' ';
    return all;
}

// A pod that may watch the resource is taken for its operator. Without one, the client may be it.
std::string ofCustomObject(const api::Object& stored, const store::Table& objects) {
    namespace rbac = api::authorization;
    const base::Json manifest = api::encode(stored, 0);
    const api::KindTreatment& treatment =
        api::treatmentOf(api::apiVersionOf(stored), api::kindNameOf(stored));
    if (treatment.treatment != api::Treatment::Stored)
        return base::joined(api::remarksOn(manifest), "; ", [](const api::Remark& remark) {
            return remark.field + ": " + remark.says.text();
        });
    const auto [plural, group] = api::registering::resourceOf(stored);
    std::set<std::string> asked;
    const api::ClusterView view(objects);
    for (const api::Pod* pod : view.all<api::Pod>()) {
        const std::string user = std::string(rbac::accountPrefix) + pod->meta.ns + ":" +
                                 api::authentication::accountNameOf(*pod);
        if (asked.insert(user).second &&
            rbac::authorize(objects, rbac::UserInfo::named(user, {}),
                            {"watch", group, plural, {}, stored.meta.ns.str(), {}, {}}))
            return "the program of the pod " + pod->meta.name +
                   " does not run in this model, so no operator acts on this";
    }
    return {};
}

} // namespace

std::vector<std::string> fieldWarnings(const base::Json& sent, api::Version version) {
    std::vector<std::string> warnings;
    for (const api::Remark& remark : api::remarksOnLaterFields(sent, version))
        warnings.push_back(remark.field + ": " + remark.says.text());
    return warnings;
}

std::string modelWarning(const api::Object& stored, const store::Table& objects) {
    using api::Kind;
    const Kind kind = stored.kind;
    if (kind == Kind::Other) return ofCustomObject(stored, objects);
    if (kind == Kind::PodTemplate) return {}; // No cluster acts on it.
    if (api::treatmentOf(kind).treatment == api::Treatment::Stored ||
        base::isAmong(kind, api::admission::webhookKinds))
        return api::remarkOnKind(kind).text();
    if (kind == Kind::Ingress && traffic::ingressControllersOf(objects).empty())
        return "this cluster has no Ingress controller, and a real one needs it (minikube addons "
               "enable ingress). The model answers anyway, at " +
               traffic::sharedIngressAddress.text();
    const std::string name = stored.meta.name.str();
    const bool ofSystem = stored.meta.ns == api::names::systemNamespace;
    if (kind == Kind::ConfigMap && ofSystem &&
        base::isListed(name, "coredns kube-proxy kubelet-config kubeadm-config"))
        return "the ConfigMap " + name + " is not read in this model: a change has no effect";
    if (kind != Kind::Pod && !api::info(kind).workload) return {};
    const base::Json manifest = api::encode(stored, 0);
    for (const api::Located& container : api::containersOf(manifest))
        if (base::contains(container.text("image"), "kube-scheduler") && !stored.meta.controller())
            return "a second scheduler places no pods in this model";
    if (!ofSystem) return {};
    for (const base::Json& usual : api::addOns({}))
        if (api::idOf(usual) == api::idOf(manifest) && commandsOf(usual) != commandsOf(manifest))
            return "the flags of " + name + " are not read in this model: a change has no effect";
    return {};
}

} // namespace maqueta::app
