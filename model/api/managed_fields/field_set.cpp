#include "api/managed_fields/field_set.h"

#include <algorithm>

namespace maqueta::api::ownership {

using base::Json;

std::string shownElement(const std::string& element) {
    const std::string rest = element.substr(std::min<std::size_t>(2, element.size()));
    if (element.starts_with("f:")) return "." + rest;
    if (element.starts_with("v:")) return "[=" + rest + "]";
    const auto keys = base::parseJson(rest, {});
    std::string text;
    if (keys && keys->is_object())
        for (const auto& [name, value] : keys->items())
            text += (text.empty() ? "" : ",") + name + "=" + value.dump();
    return "[" + text + "]";
}

FieldSet FieldSet::fromJson(const Json& json) {
    FieldSet set;
    if (!json.is_object()) return set;
    for (const auto& [element, inner] : json.items()) {
        if (element == ".") {
            set.member_ = true;
            continue;
        }
        FieldSet& child = set.inner_[element];
        child = fromJson(inner);
        // A field without anything inside stands for itself.
        if (inner.is_object() && inner.empty()) child.member_ = true;
    }
    return set;
}

Json FieldSet::toJson() const {
    Json json = Json::object();
    if (member_ && !inner_.empty()) json["."] = Json::object();
    for (const auto& [element, inner] : inner_) json[element] = inner.toJson();
    return json;
}

const FieldSet* FieldSet::find(const std::string& element) const {
    const auto found = inner_.find(element);
    return found == inner_.end() ? nullptr : &found->second;
}

void FieldSet::prune() {
    std::erase_if(inner_, [](const auto& each) { return each.second.empty(); });
}

FieldSet FieldSet::with(const FieldSet& other) const {
    FieldSet result = *this;
    result.member_ = member_ || other.member_;
    for (const auto& [element, inner] : other.inner_)
        result.inner_[element] = result.inner_[element].with(inner);
    return result;
}

FieldSet FieldSet::without(const FieldSet& other) const {
    FieldSet result = *this;
    result.member_ = member_ && !other.member_;
    for (auto& [element, inner] : result.inner_)
        if (const FieldSet* taken = other.find(element)) inner = inner.without(*taken);
    result.prune();
    return result;
}

FieldSet FieldSet::sharedWith(const FieldSet& other) const {
    FieldSet result;
    result.member_ = member_ && other.member_;
    for (const auto& [element, inner] : inner_)
        if (const FieldSet* theirs = other.find(element))
            result.inner_[element] = inner.sharedWith(*theirs);
    result.prune();
    return result;
}

FieldSet FieldSet::withoutAll(const FieldSet& other) const {
    if (other.member_) return {};
    FieldSet result = *this;
    for (auto& [element, inner] : result.inner_)
        if (const FieldSet* taken = other.find(element)) inner = inner.withoutAll(*taken);
    result.prune();
    return result;
}

void FieldSet::forEachPath(const std::function<void(const std::string&)>& f) const {
    walk("", f);
}

void FieldSet::walk(const std::string& path,
                    const std::function<void(const std::string&)>& f) const {
    for (const auto& [element, inner] : inner_)
        if (inner.member_) f(path + shownElement(element));
    for (const auto& [element, inner] : inner_) inner.walk(path + shownElement(element), f);
}

} // namespace maqueta::api::ownership
