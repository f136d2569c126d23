#include "node/inside/variables.h"

#include "api/kinds/network/service.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::node {
namespace {

constexpr int mostServiceLinks = 100;
constexpr std::size_t mostVariables = 4096;
// Variables that name each other twice would double with every line.
constexpr std::size_t mostExpandedBytes = 2 << 20;

std::string variableName(std::string_view name) {
    return base::upperCase(base::replaced(name, "-", "_"));
}

} // namespace

Variables::Variables(const Sources& sources, const api::Container& container, Sources::Age age,
                     sim::Time startedAt) {
    addServices(sources, startedAt);
    const std::ptrdiff_t ofServices = std::ssize(order_);
    addOwn(sources, container, age);
    std::rotate(order_.begin(), order_.begin() + ofServices, order_.end());
}

void Variables::set(std::string name, Value value) {
    if (order_.size() >= mostVariables) return;

    const auto [variable, isNew] = values_.insert_or_assign(std::move(name), std::move(value));
    if (isNew) order_.push_back(&*variable);
}

void Variables::addService(const api::Object& service) {
    const api::Service& spec = api::readService(service);
    if (spec.clusterIP.empty() || spec.clusterIP == "None" || spec.ports.empty()) return;
    const std::string name = variableName(service.meta.name), ip = spec.clusterIP.str();
    set(name + "_SERVICE_HOST", {ip});
    set(name + "_SERVICE_PORT", {std::to_string(spec.ports.front().port)});
    for (const api::ServicePort& port : spec.ports) {
        const std::string number = std::to_string(port.port);
        const std::string protocol = base::lowerCase(port.protocol);
        const std::string url = std::string(protocol).append("://").append(ip) + ':' + number;
        if (!port.name.empty()) set(name + "_SERVICE_PORT_" + variableName(port.name), {number});
        if (&port == &spec.ports.front()) set(name + "_PORT", {url});
        const std::string link =
            std::string(name).append("_PORT_").append(number) + '_' + port.protocol;
        set(link, {url});
        set(link + "_PROTO", {protocol});
        set(link + "_PORT", {number});
        set(link + "_ADDR", {ip});
    }
}

void Variables::addServices(const Sources& sources, sim::Time startedAt) {
    const auto objectOf = [](const store::KeyValue& entry) -> const api::Object& {
        return static_cast<const api::Object&>(*entry.value);
    };
    if (const auto* own =
            sources.objects.find(api::keyOf(api::Kind::Service, "default", "kubernetes")))
        addService(objectOf(*own));
    if (!api::readRest(*sources.pod.spec).enableServiceLinks) return;
    const Text prefix = api::prefixOf(api::Kind::Service, sources.pod.meta.ns);
    int links = 0;
    for (auto at = sources.objects.lowerBound(prefix);
         !at.atEnd() && at.key().view().starts_with(prefix.view()) && links < mostServiceLinks;
         ++at, ++links)
        if (objectOf(at.value()).meta.creationTime <= startedAt) addService(objectOf(at.value()));
}

void Variables::addOwn(const Sources& sources, const api::Container& container, Sources::Age age) {
    const auto dataOf = [&](const api::ConfigReference& reference, bool secret) {
        return sources
            .dataOf(secret ? api::Kind::Secret : api::Kind::ConfigMap, reference.name, age)
            .value_or(Sources::Data());
    };
    const api::ContainerRest& rest = api::readRest(container);
    for (const api::EnvFromSource& from : rest.envFrom) {
        const bool secret = !from.secretRef.name.empty();
        for (auto& [key, value] : dataOf(secret ? from.secretRef : from.configMapRef, secret))
            set(from.prefix.str() + key, {std::move(value), secret});
    }
    for (const api::EnvVar& variable : rest.env) {
        const bool secret = !variable.secretKeyRef.name.empty();
        const api::ConfigReference& from =
            secret ? variable.secretKeyRef : variable.configMapKeyRef;
        if (!from.name.empty()) {
            const Sources::Data data = dataOf(from, secret);
            if (const auto found = data.find(from.key.str()); found != data.end())
                set(variable.name.str(), {found->second, secret});
        } else if (variable.value.empty()) {
            set(variable.name.str(), {sources.valueOf(variable.downward, &container)});
        } else {
            set(variable.name.str(), expanded(variable.value));
        }
    }
}

Variables::Value Variables::expanded(std::string_view text) {
    Value out;
    const std::size_t lastClose = text.rfind(')');
    for (std::size_t at = 0; at < text.size();) {
        const std::string_view rest = text.substr(at);
        if (!rest.starts_with("$(") || lastClose == text.npos || lastClose < at) {
            out.text += rest.front();
            at += rest.starts_with("$$") ? 2U : 1U;
            continue;
        }
        const std::size_t close = rest.find(')');
        const auto found = values_.find(rest.substr(2, close - 2));
        if (found == values_.end() || expandedBytes_ > mostExpandedBytes) {
            out.text += rest.substr(0, close + 1);
        } else {
            out.text += found->second.text;
            out.secret = out.secret || found->second.secret;
            expandedBytes_ += found->second.text.size();
        }
        at += close + 1;
    }
    return out;
}

std::string Variables::expand(std::string_view text) {
    return expanded(text).text;
}

void Variables::addTo(shell::Environment& environment) const {
    shell::Environment::Variables all;
    all.reserve(order_.size());
    for (const auto* variable : order_) all.emplace_back(variable->first, variable->second.text);
    environment.setDistinct(std::move(all));
}

std::vector<Text> Variables::secretNames() const {
    std::vector<Text> names;
    for (const auto& [name, value] : values_)
        if (value.secret) names.emplace_back(name);
    return names;
}

} // namespace maqueta::node
