#include "dump/objects/objects.h"

#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "api/import_marks.h"
#include "api/kinds/workloads/apps.h"
#include "api/registry/registry.h"

namespace maqueta::dump {

api::Object& Objects::put(const api::Object& object) {
    base::Ref<api::Object> copy = object.copy();
    base::Ref<api::Object>& place = byKey_[copy->key()];
    place = std::move(copy);
    return *place;
}

api::Object& Objects::standIn(api::Kind kind, const base::Text& ns, const base::Text& name,
                              base::Json content, sim::Time made) {
    content["apiVersion"] = api::info(kind).apiVersion();
    content["kind"] = api::info(kind).name;
    content["metadata"]["name"] = name.view();
    if (!ns.empty()) content["metadata"]["namespace"] = ns.view();
    // What fits the schema is always read.
    api::Object& object =
        put(**api::readKept(api::schema::readWhatFits(content, *api::schema::structOf(kind))));
    if (object.meta.uid.empty()) object.meta.uid = uidFor(object.key());
    if (api::info(kind).has(api::Trait::Generations)) object.meta.generation = 1;
    object.meta.creationTime = made;
    object.meta.annotations.set(api::assumedMark, "true");
    return object;
}

api::Object* Objects::find(api::Kind kind, std::string_view ns, std::string_view name) const {
    const auto found = byKey_.find(api::keyOf(kind, ns, name));
    return found == byKey_.end() ? nullptr : found->second.get();
}

bool Objects::hasAny(api::Kind kind, std::string_view ns) const {
    const base::Text prefix = api::prefixOf(kind, api::info(kind).namespaced ? ns : "");
    const auto first = byKey_.lower_bound(prefix);
    return first != byKey_.end() && first->first.view().starts_with(prefix.view());
}

std::vector<api::Object*> Objects::all(api::Kind kind) const {
    const base::Text prefix = api::prefixOf(kind);
    std::vector<api::Object*> found;
    for (auto it = byKey_.lower_bound(prefix);
         it != byKey_.end() && it->first.view().starts_with(prefix.view()); ++it)
        if (it->second->kind == kind) found.push_back(it->second.get());
    return found;
}

base::Text uidFor(const base::Text& key, std::uint64_t attempt) {
    sim::Rng rng = sim::Rng::stream(attempt, key.view());
    return api::newUid(rng);
}

const base::Json& contentAt(const api::Object& object, std::string_view path) {
    return api::codec::follow(api::codec::valueOf(object.rest), path);
}

void editContent(api::Object& object, const std::function<void(base::Json&)>& edit) {
    base::Json content = object.rest ? object.rest->value : base::Json::object();
    edit(content);
    object.rest = base::shareJson(std::move(content));
}

std::string qualifiedName(const api::Object& object) {
    return object.meta.ns.empty() ? object.meta.name.str()
                                  : object.meta.ns + "/" + object.meta.name;
}

namespace {

void tellOfItems(std::vector<base::Sentence>& list, const char* pattern, std::size_t count,
                 const std::vector<std::string>& items, std::size_t most) {
    if (items.empty()) return;
    std::string names;
    for (std::size_t i = 0; i < std::min(items.size(), most); ++i)
        names += (i == 0 ? "" : ", ") + items[i];
    if (items.size() > most) names += " (+" + std::to_string(items.size() - most) + ")";
    list.push_back({pattern, {{"count", std::to_string(count)}, {"names", std::move(names)}}});
}

} // namespace

void tellOf(std::vector<base::Sentence>& list, const char* pattern,
            const std::set<std::string>& names) {
    tellOfItems(list, pattern, names.size(), {names.begin(), names.end()}, 3);
}

void tellOf(std::vector<base::Sentence>& list, const char* pattern,
            const std::map<std::string, std::size_t>& kinds) {
    std::size_t count = 0;
    std::vector<std::string> items;
    for (const auto& [kind, number] : kinds) {
        count += number;
        items.push_back(std::to_string(number) + " × " + kind);
    }
    tellOfItems(list, pattern, count, items, 8);
}

} // namespace maqueta::dump
