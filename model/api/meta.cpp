#include "api/meta.h"

#include "base/strings.h"

#include <algorithm>

namespace maqueta::api {
namespace {

auto entryOf(const std::vector<StringMap::Entry>& entries, std::string_view name) {
    return std::lower_bound(
        entries.begin(), entries.end(), name,
        [](const StringMap::Entry& e, std::string_view n) { return e.first < n; });
}

} // namespace

StringMap::StringMap(std::initializer_list<Entry> entries) {
    for (const Entry& e : entries) set(e.first, e.second);
}

const Text* StringMap::find(std::string_view name) const {
    const auto at = entryOf(*entries_, name);
    return at != entries_->end() && at->first == name ? &at->second : nullptr;
}

Text StringMap::value(std::string_view name) const {
    const Text* found = find(name);
    return found ? *found : Text();
}

void StringMap::set(Text name, Text value) {
    const auto at = entryOf(*entries_, name);
    const auto index = at - entries_->begin();
    if (at != entries_->end() && at->first == name) {
        if (at->second != value)
            entries_.write()[static_cast<std::size_t>(index)].second = std::move(value);
        return;
    }
    auto& entries = entries_.write();
    entries.insert(entries.begin() + index, Entry(std::move(name), std::move(value)));
}

void StringMap::erase(std::string_view name) {
    const auto at = entryOf(*entries_, name);
    if (at == entries_->end() || at->first != name) return;
    const auto index = at - entries_->begin();
    auto& entries = entries_.write();
    entries.erase(entries.begin() + index);
}

const OwnerReference* ObjectMeta::controller() const {
    for (const OwnerReference& owner : *owners)
        if (owner.controller) return &owner;
    return nullptr;
}

bool ObjectMeta::isControlledBy(const ObjectMeta& owner) const {
    const OwnerReference* reference = controller();
    return reference && reference->uid == owner.uid;
}

bool ObjectMeta::hasFinalizer(std::string_view finalizer) const {
    return base::isAmong(finalizer, *finalizers);
}

} // namespace maqueta::api
