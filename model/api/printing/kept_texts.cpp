#include "api/printing/kept_texts.h"

#include "api/codec/parts.h"
#include "base/strings.h"

#include <algorithm>

namespace maqueta::api::printing {
namespace {

using base::Json;
using codec::at;
using codec::textAt;

// What is measured now, and what is wanted.
std::string metricPair(const Json& wanted, const Json& current) {
    const Json& target = at(wanted, "target");
    const bool share = !at(target, "averageUtilization").is_null();
    const char* field = share                                   ? "averageUtilization"
                        : !at(target, "averageValue").is_null() ? "averageValue"
                                                                : "value";
    const std::string unit = share ? "%" : "";
    const Json& measured = at(current, "current", field);
    const std::string now = measured.is_null() ? "<unknown>" : textOf(measured) + unit;
    const std::string wish = textOf(at(target, field), "<auto>") + unit;
    return now + "/" + wish;
}

} // namespace

std::string firstOf(std::span<const std::string> parts, std::size_t most, std::string_view absent,
                    std::string_view separator) {
    if (parts.empty()) return std::string(absent);
    if (parts.size() <= most) return base::joined(parts, separator);
    return base::joined(parts.first(most), separator) + " + " +
           std::to_string(parts.size() - most) + " more...";
}

std::string textOf(const Json& value, std::string_view absent) {
    if (value.is_null()) return std::string(absent);
    if (!value.is_string()) return value.dump();
    const auto& text = value.get_ref<const std::string&>();
    return text.empty() ? std::string(absent) : text;
}

std::string selectorText(const Json& selector) {
    const std::string text =
        codec::selectorAt(Json{{"selector", selector.is_null() ? Json::object() : selector}},
                          "selector")
            .text();
    return text.empty() ? std::string(noneText) : text;
}

std::string labelsText(const Json& labels) {
    std::vector<std::string> parts;
    if (labels.is_object())
        for (const auto& [name, value] : labels.items())
            parts.push_back(name + "=" + textOf(value, ""));
    return parts.empty() ? std::string(noneText) : base::joined(parts, ",");
}

std::string accessModesText(const Json& modes) {
    constexpr std::pair<std::string_view, const char*> shortNames[] = {
        {"ReadWriteOnce", "RWO"},
        {"ReadOnlyMany", "ROX"},
        {"ReadWriteMany", "RWX"},
        {"ReadWriteOncePod", "RWOP"}};
    std::vector<std::string> parts;
    for (const auto& [name, shortName] : shortNames)
        if (base::isAmong(Json(name), modes)) parts.emplace_back(shortName);
    return base::joined(parts, ",");
}

std::string servicePortsText(const Json& ports) {
    std::vector<std::string> parts;
    for (const Json& port : ports) {
        std::string text = textOf(at(port, "port"));
        if (!at(port, "nodePort").is_null()) text += ":" + textOf(at(port, "nodePort"));
        parts.push_back(text + "/" + textOf(at(port, "protocol"), "TCP"));
    }
    return parts.empty() ? std::string(noneText) : base::joined(parts, ",");
}

std::string balancerAddresses(const Json& status) {
    std::vector<std::string> parts;
    for (const Json& entry : at(status, "loadBalancer", "ingress"))
        parts.push_back(textOf(at(entry, "ip"), textAt(entry, "hostname").view()));
    return base::joined(parts, ",");
}

std::string externalAddresses(const Json& service) {
    const Json& spec = at(service, "spec");
    const std::string type = textAt(spec, "type").str();
    if (type == "ExternalName") return textOf(at(spec, "externalName"));
    std::vector<std::string> parts;
    const std::string given =
        type == "LoadBalancer" ? balancerAddresses(at(service, "status")) : "";
    if (!given.empty()) parts.push_back(given);
    for (const Json& address : at(spec, "externalIPs")) parts.push_back(textOf(address));
    if (!parts.empty()) return base::joined(parts, ",");
    return type == "LoadBalancer" ? "<pending>" : std::string(noneText);
}

std::string endpointsText(const Json& subsets) {
    std::vector<std::string> parts;
    for (const Json& subset : subsets) {
        const Json& ports = at(subset, "ports");
        for (const Json& port : ports)
            for (const Json& address : at(subset, "addresses"))
                parts.push_back(textOf(at(address, "ip")) + ":" + textOf(at(port, "port")));
        if (ports.empty())
            for (const Json& address : at(subset, "addresses"))
                parts.push_back(textOf(at(address, "ip")));
    }
    return firstOf(parts, 3);
}

std::string metricsText(const Json& autoscaler) {
    const Json& wanted = at(autoscaler, "spec", "metrics");
    const Json& current = at(autoscaler, "status", "currentMetrics");
    static const Json nothing;
    std::vector<std::string> parts;
    for (std::size_t i = 0; i < wanted.size(); ++i) {
        const Json& metric = wanted[i];
        const Json& now = i < current.size() ? current[i] : nothing;
        const std::string type = textAt(metric, "type").str();
        const char* field = type == "Resource"            ? "resource"
                            : type == "ContainerResource" ? "containerResource"
                            : type == "Pods"              ? "pods"
                            : type == "Object"            ? "object"
                                                          : "external";
        const Json& source = at(metric, field);
        std::string text = metricPair(source, at(now, field));
        const bool average = !at(source, "target", "averageValue").is_null();
        if (type == "Resource" || type == "ContainerResource")
            text.insert(0, textAt(source, "name") + ": ");
        else if (average && type != "Pods")
            text += " (avg)";
        parts.push_back(std::move(text));
    }
    return firstOf(parts, 2, noneText, ", ");
}

std::string quotaText(const Json& status, bool limits) {
    std::vector<std::string> parts;
    const Json& hard = at(status, "hard");
    if (hard.is_object())
        for (const auto& [name, amount] : hard.items())
            if (name.starts_with("limits.") == limits)
                parts.push_back(name + ": " + textOf(at(status, "used", name.c_str()), "0") + "/" +
                                textOf(amount));
    return base::joined(parts, ", ");
}

} // namespace maqueta::api::printing
