// ServiceAccount gives a new pod its account, the volume with its token, and its imagePullSecrets
// (plugin/pkg/admission/serviceaccount).
#include "api/admission/plugins.h"
#include "api/codec/parts.h"
#include "api/kinds/workloads/pod_annotations.h"
#include "api/registry/refusals.h"
#include "api/registry/strategy.h"

namespace maqueta::api::admission {
namespace {

using registering::partOf;

// The pod decides, or else its account. When neither says anything, the token is mounted.
bool shouldAutomount(const PodSpec& spec, const Versioned& account) {
    constexpr const char* field = "automountServiceAccountToken";
    if (const base::Json& own = partOf(spec.rest, field); own.is_boolean()) return own.get<bool>();
    return !account || partOf(account->rest, field) != false;
}

} // namespace

std::optional<Failure> setServiceAccount(const MutableAttributes& attributes, PodSpecEdits& edits) {
    if (!attributes.creates(Kind::Pod)) return std::nullopt;
    auto& pod = static_cast<Pod&>(attributes.object);
    const ObjectSource* source = attributes.context.source;
    // Every pod draws a name, whether it mounts the token or not. Later draws depend on that.
    const std::string volume = generateName("kube-api-access-", *attributes.context.rng);
    const bool mirror = pod.meta.annotations.contains(mirrorAnnotation);
    const base::Json& named = partOf(pod.spec->rest, "serviceAccountName");
    std::string_view name;
    if (named.is_string()) name = named.get_ref<const std::string&>();
    if (mirror && !name.empty())
        return registering::forbid(pod, "a mirror pod may not reference service accounts");
    base::JsonRef ofAccount;
    if (!mirror) {
        if (name.empty()) name = "default";
        const Versioned account =
            source ? source->find(Kind::ServiceAccount, pod.meta.ns, name) : Versioned{};
        // A pod need not wait for the controller that makes "default".
        if (source && !account && name != "default")
            return registering::forbid(pod, "error looking up service account " + pod.meta.ns +
                                                "/" + std::string(name) + ": serviceaccount \"" +
                                                std::string(name) + "\" not found");
        if (pod.tokenVolume.empty() && shouldAutomount(*pod.spec, account))
            pod.tokenVolume = volume;
        if (account) ofAccount = account->rest;
    }
    // `name` stays valid: the chain holds the spec as it came in while it edits a copy.
    const base::Json& secrets = partOf(ofAccount, "imagePullSecrets");
    const std::uint64_t input = secrets.empty() ? mirror : base::hashBytes(base::jsonText(secrets));
    edits.add(input, [name, secrets](PodSpec&, base::Json& rest) {
        if (name.empty()) return;
        rest["serviceAccountName"] = name;
        rest["serviceAccount"] = name;
        if (!secrets.empty()) rest.emplace("imagePullSecrets", secrets);
    });
    return std::nullopt;
}

} // namespace maqueta::api::admission
