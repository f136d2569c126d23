#include "api/codec/typed.h"

namespace maqueta::api::codec {

const Json& follow(const Json& tree, std::string_view path) {
    static const Json nothing;
    const Json* here = &tree;
    while (true) {
        const std::size_t point = path.find('.');
        if (!here->is_object()) return nothing;
        const auto found = here->find(path.substr(0, point));
        if (found == here->end()) return nothing;
        here = &*found;
        if (point == std::string_view::npos) return *here;
        path.remove_prefix(point + 1);
    }
}

Json& make(Json& tree, std::string_view path) {
    Json* here = &tree;
    while (true) {
        const std::size_t point = path.find('.');
        here = &(*here)[std::string(path.substr(0, point))];
        if (point == std::string_view::npos) break;
        path.remove_prefix(point + 1);
    }
    return *here;
}

bool isZero(const Json& value) {
    if (value.is_string()) return value.get_ref<const std::string&>().empty();
    if (value.is_boolean()) return !value.get<bool>();
    if (value.is_number_integer()) return value.get<std::int64_t>() == 0;
    return value.empty();
}

Json treeOf(const StringMap& map) {
    Json object = Json::object();
    for (const auto& [name, value] : map) object[name.str()] = value.view();
    return object;
}

Json treeOf(const ResourceList& amounts) {
    Json object = Json::object();
    for (const auto& [name, amount] : amounts) object[name.str()] = amount.text();
    return object;
}

Json treeOf(const std::map<Text, sim::Time>& times) {
    Json object = Json::object();
    for (const auto& [name, time] : times) object[name.str()] = sim::rfc3339(time);
    return object;
}

void readInto(const Json& json, sim::Time& out) {
    sim::MaybeTime time;
    readInto(json, time);
    if (time) out = *time;
}

void readInto(const Json& json, base::Quantity& out) {
    if (!json.is_string()) return;
    if (const auto amount = base::Quantity::parse(json.get_ref<const std::string&>()))
        out = *amount;
}

void readInto(const Json& json, StringMap& out) {
    if (!json.is_object()) return;
    for (const auto& [name, value] : json.items())
        if (value.is_string()) out.set(name, value.get_ref<const std::string&>());
}

void readInto(const Json& json, ResourceList& out) {
    if (!json.is_object()) return;
    for (const auto& [name, value] : json.items()) {
        if (!value.is_string()) continue;
        const auto amount = base::Quantity::parse(value.get_ref<const std::string&>());
        if (amount) out.set(name, *amount);
    }
}

void readInto(const Json& json, std::map<Text, sim::Time>& out) {
    if (!json.is_object()) return;
    for (const auto& [name, value] : json.items()) readInto(value, out[name]);
}

Json ownToJson(const Object& object) {
    return asItsKind(object, []<class T>(const T& typed) {
        if constexpr (std::is_same_v<T, Kept>)
            return Json(Json::object());
        else
            return structToJson(typed);
    });
}

base::JsonRef contentOf(const Object& object) {
    Json tree = ownToJson(object);
    addRest(tree, object.rest);
    return tree.empty() ? base::JsonRef() : base::shareJson(std::move(tree));
}

ObjectRef objectWith(Kind kind, const ObjectMeta& meta, const base::JsonRef& content) {
    const Json tree = content ? content->value : Json::object();
    const base::Ref<Object> object = objectOf(kind, tree);
    object->meta = meta;
    object->rest = restOf(tree, ownToJson(*object));
    return object;
}

base::Ref<Object> objectOf(Kind kind, const Json& tree) {
    base::Ref<Object> object = makeObject(kind);
    asItsKind(*object, [&]<class T>(T& typed) {
        if constexpr (std::is_same_v<T, Pod>) {
            Json bare = tree;
            if (at(bare, "spec").is_object()) typed.tokenVolume = takeTokenVolume(bare["spec"]);
            readStruct(bare, typed);
        } else if constexpr (!std::is_same_v<T, Kept>) {
            readStruct(tree, typed);
        }
    });
    return object;
}

} // namespace maqueta::api::codec
