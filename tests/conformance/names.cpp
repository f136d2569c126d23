#include "conformance/names.h"

#include <algorithm>
#include <vector>

namespace maqueta::tests {
namespace {

// Longer words come first, because a pod's name holds that of its owner.
std::string translated(std::string text, const std::map<std::string, std::string>& words) {
    std::vector<std::pair<std::string, std::string>> known(words.begin(), words.end());
    std::stable_sort(known.begin(), known.end(),
                     [](const auto& a, const auto& b) { return a.first.size() > b.first.size(); });
    for (const auto& [from, to] : known)
        for (auto at = text.find(from); at != std::string::npos;
             at = text.find(from, at + to.size()))
            text.replace(at, from.size(), to);
    return text;
}

} // namespace

void Names::add(const std::string& name, const std::string& placeholder) {
    placeholders_[name] = placeholder;
    names_[placeholder] = name;
}

void Names::onCreated(const api::Object& object) {
    const std::string name = object.meta.name.str();
    if (object.kind == api::Kind::ReplicaSet) {
        const api::Text* hash = object.meta.labels.find(api::names::labelPodTemplateHash);
        if (!hash || !name.ends_with("-" + hash->str())) return;
        auto [found, fresh] = hashes_.try_emplace(hash->str());
        if (fresh) found->second = "<h" + std::to_string(hashes_.size()) + ">";
        add(name, name.substr(0, name.size() - hash->size()) + found->second);
        add(hash->str(), found->second);
    } else if (object.kind == api::Kind::EndpointSlice) {
        const std::string stem = object.meta.generateName.str();
        if (!stem.empty()) add(name, stem + "<e" + std::to_string(++slicesOf_[stem]) + ">");
    } else if (object.kind == api::Kind::ControllerRevision) {
        const api::OwnerReference* owner = object.meta.controller();
        if (!owner || !name.starts_with(owner->name.str() + "-")) return;
        const std::string set = owner->name.str();
        add(name, set + "-<c" + std::to_string(++revisions_) + ">");
    } else if (object.kind == api::Kind::Job) {
        const api::OwnerReference* owner = object.meta.controller();
        if (!owner || !name.starts_with(owner->name.str() + "-")) return;
        if (name.find_last_not_of("0123456789") + 9 != name.size()) return;
        auto [minute, fresh] = minutes_.try_emplace(name.substr(owner->name.size() + 1));
        if (fresh) minute->second = "<minute" + std::to_string(minutes_.size()) + ">";
        add(name, owner->name.str() + "-" + minute->second);
    } else if (object.kind == api::Kind::Pod) {
        const api::OwnerReference* owner = object.meta.controller();
        // Pods of a StatefulSet have names that say who they are.
        if (owner && owner->kind == "StatefulSet") return;
        const std::string stem = object.meta.generateName.str();
        if (stem.empty() || !name.starts_with(stem)) return;
        const std::string set = placeholder(stem.substr(0, stem.size() - 1));
        add(name, set + "-<p" + std::to_string(++podsOf_[set]) + ">");
    }
}

std::string Names::placeholder(const std::string& name) const {
    const auto found = placeholders_.find(name);
    return found == placeholders_.end() ? name : found->second;
}

std::string Names::name(const std::string& placeholder) const {
    const auto found = names_.find(placeholder);
    if (found != names_.end()) return found->second;
    return placeholder.find('<') == std::string::npos ? placeholder : std::string();
}

std::string Names::inText(std::string text) const {
    return translated(std::move(text), placeholders_);
}

std::string Names::withNames(std::string text) const {
    return translated(std::move(text), names_);
}

} // namespace maqueta::tests
