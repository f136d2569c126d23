#include "app/server/handler/signer.h"

#include "api/codec/parts.h"
#include "api/view/manifests.h"
#include "base/bytes/base64.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr std::string_view userSigner = "kubernetes.io/kube-apiserver-client";
constexpr std::string_view kubeletSigner = "kubernetes.io/kube-apiserver-client-kubelet";
constexpr std::string_view servingSigner = "kubernetes.io/kubelet-serving";

// Empty when the signer accepts the request.
std::string objectionOf(std::string_view signer, const IssuedCertificate& made,
                        const std::set<std::string>& usages) {
    const bool serves = signer == servingSigner;
    const std::string needed = serves ? "server auth" : "client auth";
    if (signer != userSigner) {
        if (made.holder.groups != std::vector<std::string>{"system:nodes"})
            return "subject organization is not system:nodes";
        if (made.hasAltNames != serves)
            return serves ? "DNS or IP subjectAltName is required"
                          : "DNS subjectAltNames are not allowed";
        if (!made.holder.name.starts_with("system:node:"))
            return "subject common name does not begin with system:node:";
    }
    const auto wrong = std::ranges::find_if(usages, [&](const std::string& usage) {
        return !base::isAmong(usage, {needed, "digital signature", "key encipherment"});
    });
    if (signer == userSigner) {
        // Admission refuses this group too, but does not read every encoding of a name.
        if (base::isAmong("system:masters", made.holder.groups))
            return "the group system:masters is not allowed";
        if (wrong != usages.end()) return "invalid usage for client certificate: " + *wrong;
        return usages.contains(needed)
                   ? ""
                   : "missing required usage for client certificate: client auth";
    }
    if (wrong == usages.end() && usages.contains(needed) && usages.contains("digital signature"))
        return {};
    return serves ? "usages did not match [digital signature key encipherment server auth]"
                  : "usages did not match [client auth digital signature key encipherment]";
}

} // namespace

std::optional<HttpRequest> signingPatch(const api::Object& object, const Credentials& credentials,
                                        std::int64_t unixNow) {
    using base::Json;
    const api::Located request{api::codec::valueOf(object.rest)};
    const auto textsAt = [&](std::string_view path) {
        std::set<std::string> texts;
        for (const api::Located& one : request.all(path)) texts.insert(one.text());
        return texts;
    };
    const auto conditions = textsAt("status.conditions.type"), usages = textsAt("spec.usages");
    const std::string signer = request.text("spec.signerName");
    if (!conditions.contains("Approved") || conditions.contains("Failed") ||
        !request.text("status.certificate").empty() ||
        !base::isAmong(signer, {userSigner, kubeletSigner, servingSigner}))
        return std::nullopt;
    // A certificate begins five minutes early. Only a short one gets them on top.
    constexpr std::int64_t early = 300, hour = 3600, year = hour * 24 * 365;
    const std::int64_t seconds =
        std::min(year, api::codec::numberAt(request.at("spec").value, "expirationSeconds", year));
    const auto made = issueCertificate(
        credentials, base::decodeBase64(request.text("spec.request")).value_or(""), usages,
        unixNow - early, unixNow + seconds - (seconds < 8 * hour ? 0 : early));
    const std::string objection = made ? objectionOf(signer, *made, usages)
                                       : "unable to verify certificate request signature";
    Json patch = Json::array(
        {{{"op", "test"}, {"path", "/metadata/uid"}, {"value", object.meta.uid.view()}}});
    const auto add = [&](const char* path, const Json& value) {
        patch.push_back({{"op", "add"}, {"path", path}, {"value", value}});
    };
    if (made && objection.empty())
        add("/status/certificate", base::encodeBase64(made->pem));
    else
        add("/status/conditions/-", {{"type", "Failed"},
                                     {"status", "True"},
                                     {"reason", "SignerValidationFailure"},
                                     {"message", objection}});
    return HttpRequest{"PATCH",
                       "/apis/certificates.k8s.io/v1/certificatesigningrequests/" +
                           base::replaced(object.meta.name, "?", "%3F") + "/status",
                       {{"Content-Type", "application/json-patch+json"},
                        {"User-Agent", "kube-controller-manager"}},
                       base::jsonText(patch)};
}

} // namespace maqueta::app
