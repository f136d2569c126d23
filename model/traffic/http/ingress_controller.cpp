#include "traffic/http/ingress_controller.h"

#include "api/codec/typed.h"
#include "api/kinds/deployment.h"
#include "api/kinds/network/networking.h"
#include "api/kinds/network/service.h"
#include "api/view/cluster_view.h"
#include "api/walk.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::traffic {
namespace {

using api::Text;
using Program = IngressController::Program;

constexpr std::string_view nginxController = "k8s.io/ingress-nginx";
constexpr std::string_view traefikController = "traefik.io/ingress-controller";

// Every change of an endpoint asks for the controllers again, so the template of a DaemonSet is
// parsed once and cached, which readDaemonSet() does not do.
struct DaemonPods {
    api::PodTemplate podTemplate;
};
template <class A>
void fields(A& a, DaemonPods& d) {
    a("spec.template", d.podTemplate);
}

// The last part of the name decides, because "traefik/whoami" is an ordinary server.
std::optional<Program> programOf(std::string_view image) {
    image = image.substr(0, image.find('@'));
    const std::size_t begin = image.rfind('/') + 1;
    image = image.substr(0, image.find(':', begin));
    const std::string_view last = image.substr(begin);
    if (last == "nginx-ingress-controller" || last.starts_with("ingress-nginx") ||
        (last.starts_with("controller") && base::contains(image, "ingress-nginx")))
        return Program::Nginx;
    if (last.ends_with("traefik")) return Program::Traefik;
    if (last.ends_with("ingress") || last.ends_with("ingress-controller")) return Program::Other;
    return std::nullopt;
}

// A flag without a value is "true".
std::string flagOf(const api::Container& container, std::string_view flag,
                   std::string_view otherwise) {
    const api::ContainerRest& rest = api::readRest(container);
    std::vector<Text> words = rest.command;
    words.insert(words.end(), rest.args.begin(), rest.args.end());
    for (std::size_t i = 0; i < words.size(); ++i) {
        const std::string_view word = words[i];
        if (base::lowerCase(word.substr(0, word.find('='))) != flag) continue;
        if (word.size() > flag.size()) return std::string(word.substr(flag.size() + 1));
        return i + 1 < words.size() && !words[i + 1].view().starts_with('-') ? words[i + 1].str()
                                                                             : "true";
    }
    return std::string(otherwise);
}

void readFlags(IngressController& found, const api::Container& container) {
    if (found.program == Program::Nginx) {
        found.controller = flagOf(container, "--controller-class", nginxController);
        found.className = flagOf(container, "--ingress-class", "nginx");
        found.takesClassless = flagOf(container, "--watch-ingress-without-class", "") == "true";
        found.onlyNamespace = flagOf(container, "--watch-namespace", "");
        if (found.onlyNamespace.starts_with('$')) found.onlyNamespace = found.ns.str();
    } else if (found.program == Program::Traefik) {
        constexpr std::string_view flag = "--providers.kubernetesingress.ingressclass";
        found.controller = traefikController;
        found.className = flagOf(container, flag, "traefik");
        found.takesClassless = flagOf(container, flag, "").empty();
    }
}

// A chart also has Services for the controller's webhook and metrics, which lack port 80.
Text serviceInFrontOf(const store::Table& objects, const Text& ns, const api::PodTemplate& pods) {
    Text best;
    int bestRank = 0;
    api::forEachObject(objects, api::Kind::Service, ns, [&](const api::Object& object) {
        const api::Service& service = api::readService(object);
        if (!service.selects(pods.labels)) return;
        const int rank = (service.type != "ClusterIP" ? 1 : 0) +
                         (std::ranges::count(service.ports, 80, &api::ServicePort::port) ? 2 : 0);
        if (rank <= bestRank) return;
        best = object.meta.name;
        bestRank = rank;
    });
    return best;
}

// A port with another name serves a dashboard, metrics or a webhook.
std::vector<std::int32_t> portsBehindNode(const api::Container& container, bool hostNetwork) {
    std::vector<std::int32_t> ports;
    if (hostNetwork) ports = {80, 443};
    for (const api::ContainerPort& port : container.ports) {
        const bool web = port.hostPort == 80 || port.hostPort == 443 || port.name.empty() ||
                         base::isListed(port.name, "http https web websecure");
        if (web && (hostNetwork || port.hostPort != 0)) ports.push_back(port.containerPort);
    }
    return ports;
}

const api::PodTemplate& controllerPodsOf(const api::Object& workload) {
    if (const auto* deployment = api::objectCast<api::Deployment>(&workload))
        return *deployment->podTemplate;
    return api::codec::readCached<DaemonPods>(workload.rest).podTemplate;
}

} // namespace

bool runsIngressController(const api::Object* object) {
    if (!object) return false;
    const auto* pod = api::objectCast<api::Pod>(object);
    return std::ranges::any_of(
        pod ? pod->spec->containers : controllerPodsOf(*object).spec->containers,
        [](const api::Container& one) { return programOf(one.image).has_value(); });
}

Text classOf(const api::Object& ingress) {
    const Text& field = api::readIngress(ingress).ingressClassName;
    const Text* note = ingress.meta.annotations.find("kubernetes.io/ingress.class");
    return field.empty() && note ? *note : field;
}

bool IngressController::servesClass(const api::Object& ingressClass) const {
    const Text& named = api::readIngressClass(ingressClass).controller;
    return controller.empty() ? named != nginxController && named != traefikController
                              : named == controller;
}

bool IngressController::serves(const api::Object& ingress, const store::Table& objects) const {
    if (!onlyNamespace.empty() && ingress.meta.ns != onlyNamespace) return false;
    const Text wanted = classOf(ingress);
    // A controller without any IngressClass was deployed in short, and is not strict.
    if (wanted.empty()) {
        const Text prefix = api::prefixOf(api::Kind::IngressClass);
        return takesClassless || objects.rank(prefix) == objects.rank(api::prefixEnd(prefix));
    }
    const api::Object* named = api::ClusterView(objects).get(api::Kind::IngressClass, {}, wanted);
    return named ? servesClass(*named) : className.empty() || wanted == className;
}

std::vector<IngressController> ingressControllersOf(const store::Table& objects) {
    return ingressControllersOf(objects, objects, objects);
}

std::vector<IngressController> ingressControllersOf(const store::Table& deployments,
                                                    const store::Table& daemonSets,
                                                    const store::Table& services) {
    std::vector<IngressController> all;
    const auto look = [&](const api::Object& workload) {
        const Text& ns = workload.meta.ns;
        const api::PodTemplate& pods = controllerPodsOf(workload);
        for (const api::Container& container : pods.spec->containers) {
            const std::optional<Program> program = programOf(container.image);
            if (!program) continue;
            IngressController found{ns, serviceInFrontOf(services, ns, pods), *program};
            readFlags(found, container);
            found.podLabels = pods.labels;
            found.portsBehindNode = portsBehindNode(container, pods.spec->hostNetwork);
            if (!found.service.empty() || !found.portsBehindNode.empty())
                all.push_back(std::move(found));
            return;
        }
    };
    api::forEachObject(deployments, api::Kind::Deployment, {}, look);
    api::forEachObject(daemonSets, api::Kind::DaemonSet, {}, look);
    return all;
}

} // namespace maqueta::traffic
