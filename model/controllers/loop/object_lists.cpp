#include "controllers/loop/object_lists.h"

#include "api/walk.h"

#include <algorithm>

namespace maqueta::controllers {

const std::vector<ObjectLists::Entry>& ObjectLists::in(const store::Table& table,
                                                       const api::Text& ns) {
    follow(table);
    if (const auto* known = lists_.find(ns)) return **known;
    std::vector<Entry>& list = lists_.write(ns).write();
    api::forEachObject(table, kind_, ns, [&](const api::Object& object) {
        list.push_back({api::ObjectRef(&object), markOf_(object)});
    });
    return list;
}

void ObjectLists::follow(const store::Table& table) {
    if (table_.shares(table)) return;
    if (!lists_.empty())
        api::forEachChanged(
            table_, table, kind_,
            [&](const api::Object* was, const api::Object* is) { change(was, is); });
    table_ = table;
}

void ObjectLists::change(const api::Object* before, const api::Object* now) {
    const api::ObjectMeta& meta = (now ? now : before)->meta;
    if (!lists_.contains(meta.ns)) return;
    std::vector<Entry>& list = lists_.write(meta.ns).write();
    auto at = std::ranges::partition_point(
        list, [&](const Entry& entry) { return entry.object->meta.name < meta.name; });
    const bool there = at != list.end() && at->object->meta.name == meta.name;
    if (now)
        *(there ? at : list.emplace(at)) = {api::ObjectRef(now), markOf_(*now)};
    else if (there)
        list.erase(at);
    if (list.empty()) lists_.erase(meta.ns);
}

} // namespace maqueta::controllers
