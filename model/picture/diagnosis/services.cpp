// Why a Service fails by its own fault. One whose pods are not Ready has no diagnosis: theirs
// tells.
#include "api/kinds/network/service.h"
#include "api/kinds/pod_rest.h"
#include "api/view/workloads.h"
#include "base/strings.h"
#include "cluster/world.h"
#include "images/catalogue.h"
#include "picture/diagnosis/diagnosis_maker.h"
#include "visits/request_facts.h"

#include <algorithm>

namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;

constexpr const char* connectionRefused = "Connection refused";

class ServiceCase {
public:
    ServiceCase(const ServicePicture& service, const traffic::Service& rule, const World& world,
                const api::ClusterView& view)
        : service_(service)
        , rule_(rule)
        , view_(view)
        , dataplane_(world.dataplane())
        , id_{"Service", service.ns, service.name} {}

    std::optional<Diagnosis> diagnose() const {
        if (service_.selector.empty() || service_.type == "ExternalName") return {};
        if (service_.all == 0) return ofSelector();
        if (service_.ready == 0 || rule_.headless()) return {};

        for (std::size_t i = 0; i < rule_.ports.size(); ++i)
            if (auto found = rule_.ports[i].protocol == "TCP" ? ofPort(i) : ofProtocol(i))
                return found;
        return {};
    }

private:
    std::optional<Diagnosis> ofSelector() const {
        const api::Service record = api::readService(*view_.get(id_));
        for (const api::Kind kind : api::workloadKinds())
            for (const api::Object* workload : view_.all(kind, id_.ns))
                if (record.selects(api::templateOf(*workload).labels)) return {};
        if (!view_.selectedBy({record.selector, {}}, id_.ns).empty()) return {};

        return Diagnosis{
            .object = id_,
            .cause = {"No endpoints",
                      {MAQUETA_TEXT("Trouble", "it selects no pod")},
                      {Cause::Selector}},
            .evidence = {MAQUETA_TEXT("Trouble", "No pod of its namespace has {selector}."),
                         {{"selector", service_.selector}}},
            .field = {id_, "/spec/selector"},
            .advice = {MAQUETA_TEXT("Trouble", "Correct the selector, or start such a pod.")}};
    }

    // One port may be listed for both protocols.
    std::optional<Diagnosis> ofProtocol(std::size_t index) const {
        const traffic::ServicePort& port = rule_.ports[index];
        if (rule_.ports.size() > 1 || port.backends.empty()) return {};

        const traffic::Backend& first = port.backends.front();
        const api::Pod* pod = podOf(rule_.endpoints[first.endpoint], view_);
        const bool speaksOnlyTcp =
            pod && images::configOf(pod->spec->containers.front().image).port == first.port &&
            !dataplane_.listens(*pod, {first.port, port.protocol}) &&
            dataplane_.listens(*pod, tcpPort(first.port));
        if (!speaksOnlyTcp) return {};

        const Field field{id_, "/spec/ports/0/protocol"};
        return Diagnosis{.object = id_,
                         .cause = {connectionRefused,
                                   {MAQUETA_TEXT("Trouble", "it has no TCP port")},
                                   {Cause::Protocol}},
                         .evidence = {MAQUETA_TEXT("Trouble", "Its pods listen on {ports}."),
                                      {{"ports", std::to_string(first.port) + "/TCP"}}},
                         .field = field,
                         .advice = {MAQUETA_TEXT("Trouble", "Correct its protocol.")},
                         .label = {MAQUETA_TEXT("Trouble", "Use {value}"), {{"value", "TCP"}}},
                         .changes = {{field, "TCP"}}};
    }

    // The pods of one workload are alike, so one of them stands for all.
    std::optional<Diagnosis> ofPort(std::size_t index) const {
        const traffic::ServicePort& port = rule_.ports[index];
        if (port.backends.empty()) {
            const auto ready = std::ranges::find(rule_.endpoints, true, &traffic::Endpoint::ready);
            const api::Pod* pod = podOf(*ready, view_);
            return pod ? ofTargetPort(index, *pod) : std::nullopt;
        }

        std::size_t left = service_.workloads.size() > 1 ? mostEndpointsAsked : 1;
        for (const traffic::Backend& backend : port.backends) {
            const traffic::Endpoint& endpoint = rule_.endpoints[backend.endpoint];
            const api::Pod* pod = endpoint.ready ? podOf(endpoint, view_) : nullptr;
            if (!pod) continue;

            if (!dataplane_.listens(*pod, tcpPort(backend.port))) {
                if (dataplane_.listensOnLoopback(*pod, tcpPort(backend.port)))
                    return ofLoopback(*pod, backend.port);
                const api::Pod* meant =
                    listenerOfOtherWorkload(*pod, rule_, port, dataplane_, view_);
                return meant ? ofSharedLabel(*pod, *meant, backend.port)
                             : ofTargetPort(index, *pod);
            }
            if (--left == 0) break;
        }
        return {};
    }

    // A pod that listens nowhere hangs or starts, which is another matter.
    std::optional<Diagnosis> ofTargetPort(std::size_t index, const api::Pod& pod) const {
        const std::string open = openPortsOf(pod, dataplane_);
        if (open.empty()) return {};

        const Field field{id_, "/spec/ports/" + std::to_string(index) + "/targetPort"};
        const std::string first(base::cut(open, ',').first);
        Diagnosis out{
            .object = id_,
            .cause = {connectionRefused,
                      {MAQUETA_TEXT("Trouble", "it leads to port {port}, where nothing listens"),
                       {{"port", service_.targetPorts[index]}}},
                      {Cause::TargetPort}},
            .evidence = {MAQUETA_TEXT("Trouble", "Its pods listen on {ports}."), {{"ports", open}}},
            .field = field,
            .advice = {MAQUETA_TEXT("Trouble", "Correct its targetPort.")}};
        if (rule_.ports.size() > 1) return out; // Another of its ports may lead there already.

        out.label = {MAQUETA_TEXT("Trouble", "Use port {port}"), {{"port", first}}};
        out.changes = {{field, base::wholeNumber(first).value_or(0)}};
        return out;
    }

    Diagnosis ofSharedLabel(const api::Pod& other, const api::Pod& meant, std::int32_t port) const {
        const api::ObjectId workload = view_.workloadOf(meant);
        const base::SentenceFields fields{{"other", view_.workloadOf(other).name},
                                          {"name", workload.name},
                                          {"selector", service_.selector},
                                          {"port", std::to_string(port)}};
        Diagnosis out{
            .object = id_,
            .cause = {connectionRefused,
                      {MAQUETA_TEXT("Trouble", "its selector also matches {other}"), fields},
                      {Cause::SharedLabel}},
            .evidence = {MAQUETA_TEXT(
                             "Trouble",
                             "{other} has {selector}, too, and does not listen on {port}."),
                         fields},
            .field = {id_, "/spec/selector"},
            .advice = {MAQUETA_TEXT("Trouble", "Select a label that only {name} has."), fields},
            .label = {MAQUETA_TEXT("Trouble", "Select only {name}"), fields}};

        const api::Object* owner = view_.get(workload);
        const bool hasTemplate = owner && owner != &meant;
        for (const auto& [key, value] :
             hasTemplate ? api::templateOf(*owner).labels : meant.meta.labels) {
            if (const api::Text* its = other.meta.labels.find(key); its && *its == value) continue;

            out.changes = {
                {{id_, "/spec/selector/" + base::replaced(key, "/", "~1")}, value.str()}};
            return out;
        }

        const std::string label = "/app.kubernetes.io~1component";
        out.changes = {
            {{id_, "/spec/selector" + label}, workload.name},
            {{workload, api::info(workload.kind).templatePointer() + "/metadata/labels" + label},
             workload.name}};
        return out;
    }

    Diagnosis ofLoopback(const api::Pod& pod, std::int32_t port) const {
        const api::ObjectId workload = view_.workloadOf(pod);
        const base::SentenceFields fields{{"name", workload.name}, {"port", std::to_string(port)}};
        Diagnosis out{
            .object = id_,
            .cause = {connectionRefused,
                      {MAQUETA_TEXT("Trouble", "{name} listens only on 127.0.0.1"), fields},
                      {Cause::Loopback}},
            .evidence = {MAQUETA_TEXT("Trouble", "Port {port} answers only inside the pod."),
                         fields},
            .advice = {MAQUETA_TEXT("Trouble", "Let the program listen on 0.0.0.0.")}};

        const auto look = [&](const std::string& pointer, std::string_view text) {
            const std::string open = base::replaced(base::replaced(text, "127.0.0.1", "0.0.0.0"),
                                                    "localhost", "0.0.0.0");
            if (open == text || !out.field.pointer.empty()) return;

            out.field = {workload, api::info(workload.kind).templatePointer() + pointer};
            if (workload.kind == "Pod") return; // Its command cannot be changed.
            out.label = {MAQUETA_TEXT("Trouble", "Use {value}"), {{"value", "0.0.0.0"}}};
            out.changes = {{out.field, open}};
        };
        for (std::size_t c = 0; c < pod.spec->containers.size(); ++c) {
            const api::ContainerRest& rest = api::readRest(pod.spec->containers[c]);
            const std::string container = "/spec/containers/" + std::to_string(c);
            for (std::size_t i = 0; i < rest.command.size(); ++i)
                look(container + "/command/" + std::to_string(i), rest.command[i]);
            for (std::size_t i = 0; i < rest.args.size(); ++i)
                look(container + "/args/" + std::to_string(i), rest.args[i]);
        }
        return out;
    }

    const ServicePicture& service_;
    const traffic::Service& rule_;
    const api::ClusterView& view_;
    const WorldDataplane dataplane_;
    const api::ObjectId id_;
};

} // namespace

std::optional<Diagnosis> diagnosisOf(const ServicePicture& service, const traffic::Service& rule,
                                     const World& world, const api::ClusterView& view) {
    return ServiceCase(service, rule, world, view).diagnose();
}

} // namespace maqueta::cluster
