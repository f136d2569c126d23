#include "api/managed_fields/managers.h"

#include "api/codec/codec.h"
#include "api/codec/parts.h"
#include "api/managed_fields/typed_tree.h"
#include "api/schema/tree.h"

#include <algorithm>

namespace maqueta::api::ownership {
namespace {

using base::Json;
using codec::at;
using codec::textAt;

constexpr const char* applyOperation = "Apply";
constexpr const char* updateOperation = "Update";

struct Manager {
    Json entry; // everything but its fields
    FieldSet fields;

    bool applies() const { return textAt(entry, "operation") == applyOperation; }
    // The same manager in the same role: its entry is replaced, not doubled.
    bool is(const Json& other) const {
        for (const char* field : {"manager", "operation", "subresource"})
            if (textAt(entry, field) != textAt(other, field)) return false;
        return applies() || textAt(entry, "apiVersion") == textAt(other, "apiVersion");
    }
};
using Managers = std::vector<Manager>;

Managers managersIn(const Json& tree) {
    Managers managers;
    const Json& list = at(at(tree, "metadata"), "managedFields");
    if (!list.is_array()) return managers;
    for (const Json& one : list) {
        Manager manager{one, FieldSet::fromJson(at(one, "fieldsV1"))};
        manager.entry.erase("fieldsV1");
        if (!manager.fields.empty()) managers.push_back(std::move(manager));
    }
    return managers;
}

// managedfields/internal/managedfields.go, sortEncodedManagedFields
Json printed(Managers managers) {
    std::erase_if(managers, [](const Manager& m) { return m.fields.empty(); });
    const auto order = [](const Manager& m) {
        return std::tuple(textAt(m.entry, "operation").str(), textAt(m.entry, "time").str(),
                          textAt(m.entry, "manager").str(), textAt(m.entry, "apiVersion").str(),
                          textAt(m.entry, "subresource").str());
    };
    std::stable_sort(managers.begin(), managers.end(),
                     [&](const Manager& a, const Manager& b) { return order(a) < order(b); });
    Json list = Json::array();
    for (const Manager& manager : managers) {
        list.push_back(manager.entry);
        list.back()["fieldsType"] = "FieldsV1";
        list.back()["fieldsV1"] = manager.fields.toJson();
    }
    return list;
}

Json entryOf(const Writer& writer, const char* operation) {
    Json entry = {
        {"manager", writer.manager}, {"operation", operation}, {"apiVersion", writer.apiVersion}};
    if (writer.sub != Subresource::None) entry["subresource"] = text(writer.sub);
    return entry;
}

Manager& managerFor(Managers& managers, const Json& entry) {
    for (Manager& manager : managers)
        if (manager.is(entry)) return manager;
    managers.push_back({entry, {}});
    return managers.back();
}

// What belongs to the server, and what this kind of write does not change, has no manager.
Json owned(Json tree, Subresource sub) {
    for (const char* field : {"apiVersion", "kind"}) tree.erase(field);
    tree.erase(sub == Subresource::Status ? "spec" : "status");
    const auto meta = tree.find("metadata");
    if (meta == tree.end() || !meta->is_object()) return tree;
    for (const char* field : {"name", "namespace", "creationTimestamp", "selfLink", "uid",
                              "generation", "managedFields", "resourceVersion"})
        meta->erase(field);
    if (meta->empty()) tree.erase("metadata");
    return tree;
}

const schema::Struct* typeOf(const Object& object) {
    return schema::structOf(object.kind);
}

// As Go prints an object of the type that has nothing in it.
Json emptyObject(const schema::Struct* type) {
    Json tree = Json::object();
    if (type) schema::addEmpty(tree, *type);
    return tree;
}

// Quantities in one spelling, and nothing that is only there because Go prints it.
Json canonical(Json tree, const schema::Struct* type) {
    if (!type) return tree;
    auto read = schema::read(tree, *type);
    return read ? *std::move(read) : tree;
}

ObjectRef withList(const ObjectRef& object, Json list) {
    Json rest = object->rest ? object->rest->value : Json::object();
    rest["metadata"]["managedFields"] = std::move(list);
    const base::Ref<Object> copy = object->copy();
    copy->rest = base::shareJson(std::move(rest));
    return copy;
}

std::string shownManager(const Json& entry) {
    std::string name = Json(textAt(entry, "manager").view()).dump();
    if (const Text sub = textAt(entry, "subresource"); !sub.empty())
        name += " with subresource " + Json(sub.view()).dump();
    if (textAt(entry, "operation") == updateOperation)
        name += " using " + textAt(entry, "apiVersion");
    return name;
}

struct Conflict {
    std::string manager;
    std::string path;
};

// managedfields/internal/conflict.go
Failure refusedApply(const std::vector<Conflict>& conflicts) {
    Json causes = Json::array();
    std::map<std::string, std::vector<std::string>> byManager;
    for (const Conflict& one : conflicts) {
        causes.push_back({{"reason", "FieldManagerConflict"},
                          {"message", "conflict with " + one.manager},
                          {"field", one.path}});
        byManager[one.manager].push_back(one.path);
    }
    std::string message = "Apply failed with " + std::to_string(conflicts.size());
    if (conflicts.size() == 1) {
        message += " conflict: conflict with " + conflicts[0].manager + ": " + conflicts[0].path;
    } else {
        message += " conflicts: ";
        std::string lines;
        for (const auto& [manager, paths] : byManager) {
            lines += (lines.empty() ? "" : "\n") + ("conflicts with " + manager + ":");
            for (const std::string& path : paths) lines += "\n- " + path;
        }
        message += lines;
    }
    return {409, "Conflict", message, base::shareJson({{"causes", std::move(causes)}})};
}

// Of what a manager does not want any more: what nobody else has.
FieldSet unwanted(const FieldSet& last, const FieldSet& kept) {
    FieldSet result;
    if (last.member() && kept.empty()) result.insert();
    for (const auto& [element, inner] : last.inner()) {
        const FieldSet* others = kept.find(element);
        FieldSet gone = unwanted(inner, others ? *others : FieldSet());
        if (!gone.empty()) result.at(element) = std::move(gone);
    }
    return result;
}

} // namespace

bool isTracked(const Object& object) {
    return object.rest && !at(at(object.rest->value, "metadata"), "managedFields").is_null();
}

ObjectRef withManagers(const Object* before, const ObjectRef& now, const Writer& writer) {
    const schema::Struct* type = typeOf(*now);
    const Json after = encode(*now, 0);
    const Json old = before ? encode(*before, 0) : emptyObject(type);
    // Whoever writes the list itself means it, unless it is empty.
    Managers managers = managersIn(after);
    if (managers.empty()) managers = managersIn(old);
    const Changes changes = changesBetween(owned(old, writer.sub), owned(after, writer.sub), type);
    const Json entry = entryOf(writer, updateOperation);
    for (Manager& manager : managers) {
        if (!manager.is(entry)) manager.fields = manager.fields.without(changes.changed);
        manager.fields = manager.fields.without(changes.removed);
    }
    if (!changes.changed.empty()) {
        Manager& self = managerFor(managers, entry);
        self.fields = self.fields.with(changes.changed);
        // managedfields/internal/scalehandler.go notes no time.
        if (writer.sub != Subresource::Scale) self.entry["time"] = sim::rfc3339(writer.now);
    }
    return withList(now, printed(std::move(managers)));
}

std::variant<Json, Failure> applied(const Object* live, const Json& wanted, const Writer& writer,
                                    bool force) {
    const schema::Struct* type = schema::structOf(
        findKind(textAt(wanted, "apiVersion").view(), textAt(wanted, "kind").view()));
    const Json before = live ? canonical(encode(*live, 0), type) : Json::object();
    Managers managers = managersIn(before);
    const Json entry = entryOf(writer, applyOperation);
    // Nobody noted who made an object of the cluster's own parts.
    if (live && managers.empty()) {
        Json first = entryOf(writer, updateOperation);
        first["manager"] = "before-first-apply";
        first.erase("subresource");
        managers.push_back({first, fieldsOf(owned(before, writer.sub), type)});
    }
    const FieldSet asked = fieldsOf(owned(wanted, writer.sub), type);
    const FieldSet last = managerFor(managers, entry).fields;
    managerFor(managers, entry).fields = asked;

    Json after = merged(before, wanted, type);
    FieldSet kept;
    for (const Manager& manager : managers) kept = kept.with(manager.fields);
    after = canonical(withoutFields(after, unwanted(last, kept), type), type);

    const Changes changes =
        changesBetween(owned(before, writer.sub), owned(after, writer.sub), type);
    std::vector<Conflict> conflicts;
    for (Manager& manager : managers) {
        if (manager.is(entry)) continue;
        const FieldSet taken = manager.fields.sharedWith(changes.changed);
        taken.forEachPath([&](const std::string& path) {
            conflicts.push_back({shownManager(manager.entry), path});
        });
        manager.fields = manager.fields.without(taken).without(changes.removed);
    }
    if (!conflicts.empty() && !force) return refusedApply(conflicts);
    const bool changed = !changes.changed.empty() || !changes.removed.empty();
    if (changed || !live) managerFor(managers, entry).entry["time"] = sim::rfc3339(writer.now);
    after["metadata"]["managedFields"] = printed(std::move(managers));
    return after;
}

} // namespace maqueta::api::ownership
