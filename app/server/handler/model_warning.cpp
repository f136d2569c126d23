#include "app/server/handler/model_warning.h"

#include "api/admission/webhooks.h"
#include "api/codec/codec.h"
#include "api/names.h"
#include "api/system_objects.h"
#include "api/treatment.h"
#include "api/view/manifests.h"
#include "base/strings.h"

namespace maqueta::app {
namespace {

std::string commandsOf(const base::Json& manifest) {
    std::string all;
    for (const api::Located& container : api::containersOf(manifest))
        for (const char* field : {"command", "args"})
            for (const api::Located& word : container.all(field)) all += word.text() + ' ';
    return all;
}

} // namespace

std::string modelWarning(const api::Object& stored) {
    using api::Kind;
    const Kind kind = stored.kind;
    // A client may be the operator of a custom resource, and no cluster acts on a PodTemplate.
    if (kind == Kind::Other || kind == Kind::PodTemplate) return {};
    if (api::treatmentOf(kind).treatment == api::Treatment::Stored ||
        base::isAmong(kind, api::admission::webhookKinds))
        return api::remarkOnKind(kind).text();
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
    for (const base::Json& usual : api::addOns())
        if (api::idOf(usual) == api::idOf(manifest) && commandsOf(usual) != commandsOf(manifest))
            return "the flags of " + name + " are not read in this model: a change has no effect";
    return {};
}

} // namespace maqueta::app
