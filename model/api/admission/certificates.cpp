// CertificateApproval and CertificateSigning ask whether the user may act for the signer of a
// request. CertificateSubjectRestriction keeps the administrators' group out of client certificates
// (plugin/pkg/admission/certificates).
#include "api/admission/plugins.h"
#include "api/authorization/rbac.h"
#include "api/codec/parts.h"
#include "api/registry/refusals.h"
#include "api/registry/strategy.h"
#include "api/validation/name_rules.h"
#include "api/validation/pem.h"
#include "base/bytes/base64.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::admission {
namespace {

using registering::partOf;

std::optional<Failure> askForSigner(const Attributes& attributes, const std::string& verb) {
    const RequestContext& context = attributes.context;
    if (!context.user || !context.objects) return std::nullopt;
    const std::string signer =
        codec::textAt(partOf(attributes.object.rest, "spec"), "signerName").str();
    for (const std::string& name : {signer, signer.substr(0, signer.find('/')) + "/*"})
        if (authorization::authorize(*context.objects, *context.user,
                                     {verb, "certificates.k8s.io", "signers", {}, {}, name, {}}))
            return std::nullopt;
    return registering::forbid(attributes.object, "user not permitted to " + verb +
                                                      " requests with signerName " +
                                                      goQuoted(signer));
}

} // namespace

std::optional<Failure> validateCertificateApproval(const Attributes& attributes) {
    if (attributes.subresource != Subresource::Approval) return std::nullopt;
    return askForSigner(attributes, "approve");
}

std::optional<Failure> validateCertificateSigning(const Attributes& attributes) {
    if (attributes.kind() != Kind::CertificateSigningRequest ||
        attributes.subresource != Subresource::Status ||
        partOf(attributes.object.rest, "status") == partOf(attributes.oldObject->rest, "status"))
        return std::nullopt;
    return askForSigner(attributes, "sign");
}

std::optional<Failure> validateCertificateSubject(const Attributes& attributes) {
    if (!attributes.creates(Kind::CertificateSigningRequest)) return std::nullopt;
    const base::Json& spec = partOf(attributes.object.rest, "spec");
    const auto blocks = pemBlocks(base::decodeBase64(codec::textAt(spec, "request")).value_or(""));
    const auto groups = blocks.empty() ? std::nullopt : organizationsOfRequest(blocks[0].content);
    if (codec::textAt(spec, "signerName") != "kubernetes.io/kube-apiserver-client" || !groups ||
        !base::isAmong("system:masters", *groups))
        return std::nullopt;
    return registering::forbid(attributes.object,
                               "use of kubernetes.io/kube-apiserver-client "
                               "signer with system:masters group is not allowed");
}

} // namespace maqueta::api::admission
