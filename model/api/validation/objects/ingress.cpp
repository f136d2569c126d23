// Validation of Ingresses and their classes (pkg/apis/networking/validation).
#include "api/validation/addresses.h"
#include "api/validation/objects/rules.h"

namespace maqueta::api::validation::objects {
namespace {

void checkLocalReference(const Field& reference) {
    if (reference["apiGroup"]) reference["apiGroup"].follows(dns1123SubdomainErrors);
    for (const char* part : {"kind", "name"})
        if (reference[part].need(std::string(part) + " is required"))
            reference[part].follows(pathSegmentErrors);
}

void checkBackend(const Field& backend) {
    const Field target = backend["service"], resource = backend["resource"];
    const auto refuse = [&backend](std::string_view why) { backend.invalidAs("\"\"", why); };
    if (target && resource) return refuse("cannot set both resource and service backends");
    if (resource) return checkLocalReference(resource);
    if (!target) return refuse("resource or service backend is required");
    if (target["name"].need()) target["name"].follows(dns1035LabelErrors);
    const Field name = target["port"]["name"], number = target["port"]["number"];
    if (name && number)
        refuse("cannot set both port name & port number");
    else if (name || number)
        checkPort(name ? name : number);
    else
        backend.required("port name or number is required");
}

void checkIngressPath(const Field& entry) {
    const Field type = entry["pathType"], path = entry["path"];
    if (!type) return type.required("pathType must be specified");
    type.oneOf({"Exact", "ImplementationSpecific", "Prefix"});
    const bool exact = type.isOneOf({"Exact", "Prefix"});
    if ((exact || (path && type.is("ImplementationSpecific"))) && !path.text().starts_with('/'))
        path.invalid("must be an absolute path");
    for (const char* part : {"//", "/./", "/../", "%2f", "%2F"})
        if (exact && path.text().find(part) != std::string::npos)
            path.invalid(std::string("must not contain '") + part + "'");
    for (const char* end : {"/..", "/."})
        if (exact && path.text().ends_with(end))
            path.invalid(std::string("cannot end with '") + end + "'");
    checkBackend(entry["backend"]);
}

void checkIngressHost(const Field& host) {
    const bool wildcard = host.text().find('*') != std::string::npos;
    host.follows(wildcard ? wildcardSubdomainErrors : dns1123SubdomainErrors);
}

} // namespace

void ingress(const Field& object) {
    const Field spec = object["spec"];
    if (!spec["rules"] && !spec["defaultBackend"])
        spec.invalidAs("[]networking.IngressRule(nil)",
                       "either `defaultBackend` or `rules` must be specified");
    if (spec["defaultBackend"]) checkBackend(spec["defaultBackend"]);
    for (const Field& rule : spec["rules"].items()) {
        const Field host = rule["host"];
        if (parseIp(host.text())) host.invalid("must be a DNS name, not an IP address");
        if (host) checkIngressHost(host);
        if (rule["http"]) rule["http"]["paths"].need();
        for (const Field& entry : rule["http"]["paths"].items()) checkIngressPath(entry);
    }
    for (const Field& secured : spec["tls"].items()) {
        for (const Field& host : secured["hosts"].items()) checkIngressHost(host);
        if (secured["secretName"]) secured["secretName"].follows(dns1123SubdomainErrors);
    }
    if (spec["ingressClassName"]) spec["ingressClassName"].follows(dns1123SubdomainErrors);
}

void newIngress(const Field& object) {
    const Field noted = annotation(object, "kubernetes.io/ingress.class");
    if (const Field named = object["spec"]["ingressClassName"];
        noted && named && !noted.is(named.text()))
        noted.under("annotations.kubernetes.io/ingress.class")
            .invalid("must match `ingressClassName` when both are specified");
}

void ingressClass(const Field& object) {
    const Field controller = object["spec"]["controller"];
    checkLength(controller, 250);
    checkDomainPrefixedPath(controller);
    const Field parameters = object["spec"]["parameters"];
    if (!parameters) return;
    checkLocalReference(parameters);
    const Field scope = parameters["scope"], ns = parameters["namespace"];
    scope.oneOf({"Cluster", "Namespace"});
    if (scope.is("Namespace") && !ns) ns.required("`parameters.scope` is set to 'Namespace'");
    if (scope.is("Namespace") && ns) ns.follows(dns1123LabelErrors);
    if (scope.is("Cluster") && ns) ns.forbidden("`parameters.scope` is set to 'Cluster'");
}

void ingressClassChange(const Field& object, const Field& old) {
    object["spec"]["controller"].keeps(old["spec"]["controller"]);
}

} // namespace maqueta::api::validation::objects
