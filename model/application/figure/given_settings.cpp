#include "application/figure/given_settings.h"

#include "api/codec/parts.h"
#include "api/view/manifests.h"
#include "api/view/references.h"
#include "application/figure/other_kinds.h"
#include "application/figure/tiers.h"
#include "base/strings.h"

namespace maqueta::application {
namespace {

// As in ${DB_HOST}, <your-host> and CHANGE_ME.
bool isBlank(const std::string& value) {
    const bool isInCapitals = value.contains('_') && std::ranges::none_of(value, base::isLower);
    return isInCapitals || value.find_first_of("$<{") != value.npos;
}

// That of a Secret stays unknown. So does a blank in a ConfigMap, whose key names the server
// better.
std::string valueOfVariable(const api::Located& variable, const std::string& ns,
                            const Graph& graph) {
    const api::Located from = variable.at("valueFrom.configMapKeyRef");
    const Node* map = graph.find({"ConfigMap", ns, from.text("name")});
    if (!map || !map->manifest) return variable.text("value");

    const base::Json& data = api::Located{*map->manifest}.at("data").value;
    const std::string value = api::codec::textAt(data, from.text("key")).str();
    return isBlank(value) ? std::string() : value;
}

} // namespace

GivenSettings::GivenSettings(const Graph& graph) {
    for (const Node& node : graph.nodes) {
        if (!node.as<Workload>() || !node.manifest || isKnownStore(node)) continue;

        noteMissingKeys(node, graph);
        noteValues(node, graph);
    }
}

void GivenSettings::noteMissingKeys(const Node& workload, const Graph& graph) {
    for (const api::Reference& reference : api::referencesOf(*workload.manifest)) {
        const Node* source =
            graph.find({reference.target.kind, reference.target.ns, reference.target.name});
        if (reference.isSecretInEnvironment() && reference.keys.empty())
            wholeSecrets_[workload.id].push_back(source ? source->as<Data>() : nullptr);
        if (source && source->manifest) continue;

        if (reference.use != api::Reference::Use::Files && reference.keys.empty() &&
            base::isListed(reference.target.kind, "ConfigMap Secret") && reference.blocksStart())
            lackSettings_.insert(workload.id);
        for (const api::Located& key : reference.keys)
            missingKeys_.emplace(key.text(), workload.id);
    }
}

void GivenSettings::noteValues(const Node& workload, const Graph& graph) {
    const auto note = [&](const std::string& key, const std::string& value) {
        if (isBlank(value) && !value.contains("$("))
            blanks_.emplace(workload.id, key);
        else if (!value.empty() && !isBlank(value))
            values_[workload.id][key] = base::lowerCase(value);
    };

    for (const api::Located& container : api::containersOf(*workload.manifest))
        for (const api::Located& variable : container.all("env"))
            note(variable.text("name"), valueOfVariable(variable, workload.id.ns, graph));

    for (const api::Reference& reference : api::referencesOf(*workload.manifest)) {
        const Node* map = graph.find(reference.target);
        if (reference.target.kind != "ConfigMap" || !map || !map->manifest) continue;

        for (const auto& [key, value] : labelsAt(api::Located{*map->manifest}.at("data")))
            if (reference.use == api::Reference::Use::Files)
                files_.emplace(workload.id, key);
            else if (reference.keys.empty())
                note(key, value);
    }
}

const std::string* GivenSettings::valueOf(const ObjectId& workload, const std::string& key) const {
    const Labels& values = valuesOf(workload);
    return values.contains(key) ? &values.at(key) : nullptr;
}

const Labels& GivenSettings::valuesOf(const ObjectId& workload) const {
    static const Labels none;
    return values_.contains(workload) ? values_.at(workload) : none;
}

bool GivenSettings::isLeftBlank(const ObjectId& workload, const std::string& key) const {
    return blanks_.contains({workload, key});
}

bool GivenSettings::hasFile(const ObjectId& workload, const std::string& name) const {
    return files_.contains({workload, name});
}

bool GivenSettings::lacksSettings(const ObjectId& workload) const {
    return lackSettings_.contains(workload);
}

bool GivenSettings::takesWholeSecret(const ObjectId& workload) const {
    return wholeSecrets_.contains(workload);
}

// A Secret without keys is filled elsewhere.
bool GivenSettings::mayGetFromSecret(const ObjectId& workload, const std::string& key) const {
    const auto mayHaveIt = [&](const Data* secret) {
        return !secret || secret->keys.empty() || base::isAmong(key, secret->keys);
    };
    return takesWholeSecret(workload) && std::ranges::any_of(wholeSecrets_.at(workload), mayHaveIt);
}

} // namespace maqueta::application
