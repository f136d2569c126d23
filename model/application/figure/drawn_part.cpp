#include "application/figure/drawn_part.h"

#include "api/view/manifests.h"
#include "api/view/references.h"
#include "application/figure/other_kinds.h"
#include "application/finding/addresses.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// These paths hold labels, or name objects that need not exist.
constexpr std::string_view drawnOfAll =
    "apiVersion kind metadata.name metadata.namespace metadata.labels spec.selector.matchLabels "
    "spec.selector.matchExpressions spec.template.metadata.labels spec.podMetadata.labels "
    "spec.secretName spec.target.name";
constexpr std::pair<std::string_view, std::string_view> drawnOfKind[] = {
    {"Gateway", "spec.gatewayClassName spec.listeners.name spec.listeners.hostname "
                "spec.listeners.port spec.listeners.protocol"},
    {"HTTPRoute", "spec.hostnames spec.parentRefs spec.rules.matches spec.rules.backendRefs.kind "
                  "spec.rules.backendRefs.group spec.rules.backendRefs.namespace "
                  "spec.rules.backendRefs.name spec.rules.backendRefs.port "
                  "spec.rules.backendRefs.weight"},
    {"VirtualService", "spec.gateways"},
    {"Prometheus", "spec.serviceMonitorSelector"},
    {"ServiceMonitor", "spec.selector spec.endpoints.port"},
    {"Component", "scopes"}};

class DrawnPart {
public:
    DrawnPart(const base::Json& manifest, const Graph& graph)
        : manifest_(manifest), id_(api::idOf(manifest)) {
        for (const auto* nodes : {&graph.nodes, &graph.others})
            for (const Node& node : *nodes) byName_.emplace(node.id.name, node.id);
    }

    base::Json make() {
        keepPaths(drawnOfAll);
        for (const auto& [kind, paths] : drawnOfKind)
            if (kind == id_.kind) keepPaths(paths);
        for (const api::Reference& reference : api::referencesOf(manifest_))
            if (reference.use == api::Reference::Use::Tls) keep(reference.source.value);
        forEachNamedPart(manifest_, [this](const NamedPart& part) { keepIfItNames(part); });
        if (id_.group == "dapr.io") keepAddressesOfDapr();

        base::Json kept = keptOf(manifest_).value_or(base::Json::object());
        if (factsOfOther({id_, std::make_shared<const base::Json>(manifest_)}).runsPods)
            kept["metadata"]["annotations"][runsPodsNote] = "true";
        return kept;
    }

private:
    void keep(const base::Json& value) {
        if (!value.is_null()) kept_[&value] = value;
    }

    void keepPaths(std::string_view paths) {
        for (const std::string_view path : base::wordsOf(paths))
            for (const api::Located& part : api::Located{manifest_}.all(path)) keep(part.value);
    }

    void keepIfItNames(const NamedPart& part) {
        const auto [first, last] = byName_.equal_range(part.wanted.name);
        const auto isMeant = [&](const auto& known) { return part.means(known.second, id_.ns); };
        if (std::none_of(first, last, isMeant)) return;

        if (part.value.is_string()) return keep(part.value);
        for (const char* field : {"kind", "namespace", "name"})
            keep(api::Located{part.value}.at(field).value);
    }

    // A connection string has a password beside its host. Returns whether a Service is named.
    bool keepAddressesIn(const api::Located& text) {
        std::vector<std::string> addresses;
        for (const finding::Address& address :
             finding::addressesIn(text.text(), "HOST", finding::TextSort::Value))
            if (byName_.contains(std::string(base::cut(address.host, '.').first)))
                addresses.push_back(address.host +
                                    (address.port ? ':' + std::to_string(address.port) : ""));

        if (!addresses.empty()) kept_[&text.value] = base::joined(addresses, ",");
        return !addresses.empty();
    }

    void keepAddressesOfDapr() {
        const api::Located spec = api::Located{manifest_}.at("spec");
        for (const char* tracer : {"tracing.zipkin", "tracing.otel"})
            keepAddressesIn(spec.at(tracer).at("endpointAddress"));

        for (const api::Located& setting : spec.all("metadata")) {
            const bool isPort = setting.text("name") == "port";
            if (isPort) keep(setting.at("value").value);
            if (isPort || keepAddressesIn(setting.at("value"))) keep(setting.at("name").value);
        }
    }

    // Returns nothing when no part of the value is kept.
    std::optional<base::Json> keptOf(const base::Json& value) const {
        if (const auto whole = kept_.find(&value); whole != kept_.end()) return whole->second;
        if (!value.is_structured()) return {};

        base::Json parts;
        for (const auto& item : value.items())
            if (std::optional<base::Json> part = keptOf(item.value()); part && value.is_array())
                parts.push_back(*std::move(part));
            else if (part)
                parts[item.key()] = *std::move(part);
        return parts.is_null() ? std::nullopt : std::optional(std::move(parts));
    }

    const base::Json& manifest_;
    const ObjectId id_;
    std::multimap<std::string, ObjectId> byName_;
    std::map<const base::Json*, base::Json> kept_; // It is only looked up, so it has no order.
};

} // namespace

base::Json drawnPartOf(const base::Json& manifest, const Graph& graph) {
    return DrawnPart(manifest, graph).make();
}

} // namespace maqueta::application
