// The form pages of a Service, an Ingress and a NetworkPolicy.
#include "views/editor/fields/forms.h"
#include "views/editor/fields/lenses.h"
#include "views/editor/fields/offers.h"

namespace maqueta::views::form {
namespace {

using application::EdgeType;

bool hasNodePorts(const Json& service) {
    const Json& type = valueAt(service, "/spec/type");
    return type == "NodePort" || type == "LoadBalancer";
}

// The API refuses what belongs to another type of Service.
void fitToType(Json& service) {
    const auto remove = [&](std::initializer_list<const char*> members) {
        for (const char* member : members) writeAt(service, "/spec" + stepTo(member), nullptr);
    };
    const Json type = valueAt(service, "/spec/type");
    if (type != "LoadBalancer")
        remove({"allocateLoadBalancerNodePorts", "healthCheckNodePort", "loadBalancerClass",
                "loadBalancerSourceRanges"});
    if (!hasNodePorts(service)) {
        remove({"externalTrafficPolicy"});
        for (std::size_t i = 0; i < valueAt(service, "/spec/ports").size(); ++i)
            writeAt(service, "/spec/ports/" + std::to_string(i) + "/nodePort", nullptr);
    } else if (valueAt(service, "/spec/clusterIP") == "None") {
        remove({"clusterIP", "clusterIPs"});
    }
    if (type != "ExternalName") return remove({"externalName"});
    remove({"clusterIP", "clusterIPs", "ipFamilies", "ipFamilyPolicy", "internalTrafficPolicy"});
    writeAt(service, "/spec/externalName", "example.com");
}

// The API wants a name for each port as soon as there are two.
void namePorts(Json& service) {
    const Json ports = valueAt(service, "/spec/ports");
    if (ports.size() < 2) return;
    for (std::size_t i = 0; i < ports.size(); ++i) {
        if (ports[i].contains("name")) continue;
        const QString protocol = textAt(ports[i], "/protocol").toLower();
        writeAt(service, "/spec/ports/" + std::to_string(i) + "/name",
                (protocol.isEmpty() ? "tcp" : protocol.toStdString()) + '-' +
                    valueAt(ports[i], "/port").dump());
    }
}

// Rules count only for a direction that the policy names.
void judgeDirection(Json& policy, const char* type, const char* rules) {
    Json types = valueAt(policy, "/spec/policyTypes");
    if (types.is_null()) types = Json::array({"Ingress"});
    if (!valueAt(policy, rules).empty() &&
        std::find(types.begin(), types.end(), type) == types.end())
        writeAt(policy, "/spec/policyTypes", Json::array({"Ingress", "Egress"}));
}

// A policy that names no direction judges what comes in, and what goes out if it has such rules.
Lens judgedDirections() {
    const Lens named = joined(words());
    return {[named](const Json& value, const Context& context) {
                const bool out = !valueAt(context.manifest, "/spec/egress").empty();
                const bool both = value.is_null() ? out : value.size() == 2;
                return both ? Json("Ingress, Egress") : named.show(value, context);
            },
            named.read};
}

// clang-format off
class NetworkForms {
    Q_DECLARE_TR_FUNCTIONS(NetworkForms)

public:
    static std::vector<Page> service() {
        const Condition inside = isNot("/spec/type", "ExternalName");
        const auto ports = [](bool onNodes) {
            std::vector<Field> cells{
                line("/port", wholeNumber(), tr("Port"),
                    about("ServicePort.port")).needed(),
                line("/targetPort", numberOrText(), tr("Port of the pods"),
                    about("ServicePort.targetPort"))
                    .offering(containerPorts).hint(tr("the same")).wide(3),
                line("/name", tr("Name")),
                choice("/protocol", protocols(), tr("Protocol"))};
            if (onNodes)
                cells.push_back(line("/nodePort", wholeNumber(), tr("Node port"),
                    about("ServicePort.nodePort")));
            return rows("/spec/ports", tr("Ports"),
                tr("Each row leads one port of the Service to a port of its pods."),
                std::move(cells)).then(namePorts)
                .when([onNodes](const Json& service) { return hasNodePorts(service) == onNodes; });
        };
        return {{FormText::tr("Basics"), {
            {3, {choice("/spec/type",
                    spelled({"ClusterIP", "NodePort", "LoadBalancer", "ExternalName"}), tr("Type"),
                    about("ServiceSpec.type")).then(fitToType),
                 line("/spec/externalName", tr("External name"),
                    about("ServiceSpec.externalName"))
                    .when(is("/spec/type", "ExternalName")),
                 chips("/spec/selector", labels(), tr("Selector"),
                    about("ServiceSpec.selector"))
                    .offering(podLabels).when(inside),
                 toggle("/spec/clusterIP", "None", tr("Headless"),
                    tr("A headless Service has no address, and the DNS answers with those of its "
                       "pods."))
                    .when([inside](const Json& it) { return inside(it) && !hasNodePorts(it); })
                    .then([](Json& spec) { writeAt(spec, "/spec/clusterIPs", nullptr); })}},
            {6, {ports(false), ports(true)}},
            {3, {links(EdgeType::Selects, tr("Leads to"),
                    tr("The selector finds the pods of these workloads.")).when(inside)}}}},
            detailsPage({choice("/spec/sessionAffinity",
                {{"None", tr("to any pod")}, {"ClientIP", tr("to the same pod")}},
                tr("A caller's next connection goes"),
                about("ServiceSpec.sessionAffinity"))
                .then([](Json& spec) { writeAt(spec, "/spec/sessionAffinityConfig", nullptr); })})};
    }

    static std::vector<Page> ingress() {
        const Field paths = rows("/http/paths", tr("Path"),
            about("HTTPIngressRuleValue.paths"),
            {line("/path", tr("Path")).needed().wide(3),
             choice("/pathType", {{"Prefix", tr("and below")}, {"Exact", tr("exactly")},
                                  {"ImplementationSpecific", tr("as the class says")}}, tr("Match"),
                about("HTTPIngressPath.pathType")).wide(3),
             line("/backend/service/name", "Service").offering(namesOf("Service")).needed().wide(3),
             line("/backend/service/port", backendPort(), tr("Port")).offering(servicePorts)
                .needed()})
            .startingWith(R"({"path": "/", "pathType": "Prefix"})");
        return {{FormText::tr("Basics"), {
            {2, {rows("/spec/rules", tr("Rules"),
                    about("IngressSpec.rules"),
                    {line("/host", tr("Host")).hint(tr("every host")), Field(paths).wide(7)})
                    .startingWith(
                        R"({"http": {"paths": [{"path": "/", "pathType": "Prefix"}]}})")}},
            {1, {line("/spec/ingressClassName", tr("Class"),
                    about("IngressSpec.ingressClassName")),
                 rows("/spec/tls", "TLS",
                    about("IngressSpec.tls"),
                    {line("/hosts", joined(words()), tr("Hosts")),
                     line("/secretName", "Secret").offering(namesOf("Secret")).needed()}),
                 links(EdgeType::Routes, tr("Leads to"),
                    tr("The rules send requests to these Services."))}}}},
            detailsPage()};
    }

    static std::vector<Page> policy() {
        const Field in = rows("/spec/ingress", tr("Lets in"),
            about("NetworkPolicySpec.ingress"),
            {peers("/from", tr("Caller")), ports()})
            .then([](Json& spec) { judgeDirection(spec, "Ingress", "/spec/ingress"); });
        const Field out = rows("/spec/egress", tr("Lets out"),
            about("NetworkPolicySpec.egress"),
            {peers("/to", tr("Destination")), ports()})
            .then([](Json& spec) { judgeDirection(spec, "Egress", "/spec/egress"); });
        return {{FormText::tr("Basics"), {
            {1, {chips("/spec/podSelector", labelSelector(), tr("Selector"),
                    about("NetworkPolicySpec.podSelector"))
                    .offering(podLabels).hint(tr("all pods")),
                 choice("/spec/policyTypes",
                    {{"Ingress", tr("what comes in")}, {"Egress", tr("what goes out")},
                     {"Ingress, Egress", tr("both directions")}}, tr("Applies to"),
                    about("NetworkPolicySpec.policyTypes"))
                    .through(judgedDirections()),
                 links(EdgeType::Protects, tr("Protects"),
                    tr("The selector finds the pods of these workloads."))}},
            {3, {in, out}}}},
            detailsPage()};
    }

private:
    static Field peers(const char* path, QString label) {
        const Condition inside = lacks("/ipBlock");
        return rows(path, std::move(label),
            tr("A row means the pods that match in the namespaces that match; * stands for all."),
            {line("/podSelector", peerPods(), tr("Pods with")).offering(podLabels).when(inside),
             line("/namespaceSelector", peerNamespaces(), tr("In namespace")).offering(namespaces)
                .hint(tr("this one")).when(inside),
             line("/ipBlock/cidr", tr("Or addresses"),
                about("IPBlock.cidr"))
                .when([](const Json& peer) { return peer.empty() || peer.contains("ipBlock"); })})
            .hint(tr("anybody")).wide(4);
    }
    static Field ports() {
        return rows("/ports", tr("Port"),
            about("NetworkPolicyIngressRule.ports"),
            {line("/port", numberOrText(), tr("Port")).offering(containerPorts).needed(),
             choice("/protocol", protocols(), tr("Protocol"))})
            .hint(tr("any")).wide(2);
    }
};
// clang-format on

} // namespace

std::vector<Page> servicePages() {
    return NetworkForms::service();
}

std::vector<Page> ingressPages() {
    return NetworkForms::ingress();
}

std::vector<Page> policyPages() {
    return NetworkForms::policy();
}

} // namespace maqueta::views::form
