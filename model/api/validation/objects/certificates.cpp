// Validation of CertificateSigningRequests (pkg/apis/certificates/validation).
#include "api/validation/objects/rules.h"
#include "api/validation/pem.h"

#include <algorithm>

namespace maqueta::api::validation::objects {
namespace {

std::string shownBytes(std::string_view bytes) {
    constexpr std::string_view digits = "0123456789abcdef";
    Complaints parts;
    for (const char c : bytes) {
        const auto byte = static_cast<unsigned char>(c);
        std::string& part = parts.emplace_back("0x");
        if (byte > 15) part += digits[byte >> 4];
        part += digits[byte & 15];
    }
    return "[]byte{" + joined(parts, ", ") + "}";
}

void checkSignerName(const Field& signer) {
    if (!signer.need()) return;
    const auto parts = base::split(signer.text(), '/');
    if (parts.size() != 2)
        return signer.invalid(
            "must be a fully qualified domain and path of the form 'example.com/signer-name'");
    if (parts[0].size() > 253) signer.tooLong(253);
    // Only the first label that is wrong is named.
    const auto checkLabelsOf = [&](std::string_view part, Complaints (*rule)(std::string_view)) {
        for (const std::string_view label : base::split(part, '.')) {
            const Complaints wrong = rule(label);
            for (const std::string& why : wrong)
                signer.invalidText(part, "validating label " + goQuoted(label) + ": " + why);
            if (!wrong.empty()) return;
        }
    };
    checkLabelsOf(parts[0], dns1123LabelErrors);
    if (parts[0].find('.') == std::string_view::npos)
        signer.invalidText(parts[0],
                           "should be a domain with at least two segments separated by dots");
    checkLabelsOf(parts[1], dns1123SubdomainErrors);
    if (signer.text().size() > 571) signer.tooLong(571);
}

void checkSigningConditions(const Field& conditions) {
    NameSet seen;
    for (const Field& condition : conditions.items()) {
        const Field type = condition["type"], status = condition["status"];
        type.need();
        if (status.need()) {
            if (type.isOneOf({"Approved", "Denied", "Failed"}))
                status.oneOf({"True"});
            else
                status.oneOf({"False", "True", "Unknown"});
        }
        if ((type.is("Approved") && seen.contains("Denied")) ||
            (type.is("Denied") && seen.contains("Approved")))
            type.under(conditions).invalid("Approved and Denied conditions are mutually exclusive");
        type.unique(seen);
    }
}

Json conditionsOfType(const Field& object, std::string_view type) {
    Json found = Json::array();
    for (const Field& condition : object["status"]["conditions"].items())
        if (condition["type"].is(type)) found.push_back(condition.json());
    return found;
}

void checkDecisionsStay(const Field& object, const Field& old) {
    for (const char* type : {"Approved", "Denied", "Failed"})
        if (conditionsOfType(object, type).size() < conditionsOfType(old, type).size())
            object["status"]["conditions"].forbidden("updates may not remove a condition of type " +
                                                     goQuoted(type));
}

} // namespace

void signingRequest(const Field& object) {
    const Field spec = object["spec"], request = spec["request"];
    const std::string bytes = bytesOf(request);
    const std::vector<PemBlock> blocks = pemBlocks(bytes);
    if (blocks.empty() || blocks[0].type != "CERTIFICATE REQUEST")
        request.invalidAs(shownBytes(bytes), "PEM block type must be CERTIFICATE REQUEST");
    else if (!organizationsOfRequest(blocks[0].content))
        request.invalidAs(shownBytes(bytes), "asn1: syntax error: data truncated");
    for (const Field& usage : spec["usages"].items()) {
        // clang-format off
        usage.oneOf({"any", "cert sign", "client auth", "code signing", "content commitment",
                     "crl sign", "data encipherment", "decipher only", "digital signature",
                     "email protection", "encipher only", "ipsec end system", "ipsec tunnel",
                     "ipsec user", "key agreement", "key encipherment", "microsoft sgc",
                     "netscape sgc", "ocsp signing", "s/mime", "server auth", "signing",
                     "timestamping"});
        // clang-format on
    }
    spec.check("CertificateSigningRequestSpec");
    if (spec["signerName"].is("kubernetes.io/legacy-unknown"))
        spec["signerName"].invalid("the legacy signerName is not allowed via this API version");
    else
        checkSignerName(spec["signerName"]);
    if (const Field seconds = spec["expirationSeconds"]; seconds && seconds.number() < 600)
        seconds.invalid("may not specify a duration less than 600 seconds (10 minutes)");
}

void signingStatus(const Field& object, const Field& old) {
    const Field certificate = object["status"]["certificate"];
    const Field before = old["status"]["certificate"];
    const bool changed = !certificate.is(before.text());
    const std::vector<PemBlock> blocks = pemBlocks(bytesOf(certificate));
    const auto other = std::find_if(blocks.begin(), blocks.end(), [](const PemBlock& block) {
        return block.type != "CERTIFICATE";
    });
    const auto refuse = [&](const std::string& why) {
        certificate.invalidAs("\"<certificate data>\"", why);
    };
    checkSigningConditions(object["status"]["conditions"]);
    if (changed && certificate && blocks.empty())
        refuse("must contain at least one CERTIFICATE PEM block");
    if (changed && other != blocks.end())
        refuse("only CERTIFICATE PEM blocks are allowed, found " + goQuoted(other->type));
    checkDecisionsStay(object, old);
    for (const char* type : {"Approved", "Denied"})
        if (conditionsOfType(object, type).size() > conditionsOfType(old, type).size())
            object["status"]["conditions"].forbidden("updates may not add a condition of type " +
                                                     goQuoted(type));
    if (changed && before)
        certificate.forbidden("updates may not modify existing certificate content");
}

void signingApproval(const Field& object, const Field& old) {
    checkSigningConditions(object["status"]["conditions"]);
    checkDecisionsStay(object, old);
}

} // namespace maqueta::api::validation::objects
