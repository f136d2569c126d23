// The shared trees of json.h: how they are joined, written out and digested.
#include "base/hash.h"
#include "base/json.h"

#include <algorithm>
#include <cstring>

namespace maqueta::base {

struct JsonParts {
    Json::value_t type = Json::value_t::array;
    std::vector<JsonRef> items = {};
    std::vector<std::string> names = {}; // A map has one for each item, in order.
    mutable JsonRef whole = {};          // Built when the tree is first read.
};

JsonRef JsonRef::joined(JsonParts parts) {
    auto* box = new JsonBox(Json());
    JsonRef tree(box);
    box->parts_ = std::make_shared<const JsonParts>(std::move(parts));
    return tree;
}

JsonRef JsonRef::joinList(std::vector<JsonRef> items) {
    return joined({.items = std::move(items)});
}

JsonRef JsonRef::joinMap(const std::map<std::string, JsonRef>& members) {
    JsonParts parts{.type = Json::value_t::object};
    for (const auto& [name, member] : members) {
        parts.names.push_back(name);
        parts.items.push_back(member);
    }
    return joined(std::move(parts));
}

Json JsonRef::copyOfTree() const {
    const JsonParts* parts = box_->parts_.get();
    if (!parts) return box_->value;
    Json tree(parts->type);
    for (std::size_t i = 0; i < parts->items.size(); ++i)
        if (tree.is_array())
            tree.push_back(parts->items[i].copyOfTree());
        else
            tree[parts->names[i]] = parts->items[i].copyOfTree();
    return tree;
}

const JsonBox* JsonRef::writtenOut() const {
    JsonRef& whole = box_->parts_->whole;
    if (!whole) whole = shareJson(copyOfTree());
    return whole.box_.get();
}

bool JsonRef::contains(std::string_view name) const {
    if (!box_) return false;
    if (!box_->parts_) return box_->value.contains(name);
    return std::ranges::count(box_->parts_->names, name) > 0;
}

// A joined tree must come to what digestOf() gives for the tree that is written out.
std::uint64_t JsonRef::digested() const {
    const JsonParts* parts = box_->parts_.get();
    if (!parts) return box_->digest_ = digestOf(box_->value);
    std::uint64_t h = mix(static_cast<std::uint64_t>(parts->type), parts->items.size());
    for (std::size_t i = 0; i < parts->items.size(); ++i)
        h = mix(parts->names.empty() ? h : hashBytes(parts->names[i], h), parts->items[i].digest());
    return box_->digest_ = h;
}

std::uint64_t digestOf(const Json& tree) {
    using Type = Json::value_t;
    const auto tag = static_cast<std::uint64_t>(tree.type());
    switch (tree.type()) {
    case Type::object: {
        std::uint64_t h = mix(tag, tree.size());
        for (const auto& [name, value] : tree.get_ref<const Json::object_t&>())
            h = mix(hashBytes(name, h), digestOf(value));
        return h;
    }
    case Type::array: {
        std::uint64_t h = mix(tag, tree.size());
        for (const Json& value : tree) h = mix(h, digestOf(value));
        return h;
    }
    case Type::string: return hashBytes(tree.get_ref<const std::string&>(), tag);
    case Type::boolean: return mix(tag, tree.get<bool>() ? 1 : 0);
    case Type::number_integer:
    case Type::number_unsigned:
        // A number has one fingerprint, whether JSON's parser read it as signed or unsigned.
        return mix(static_cast<std::uint64_t>(Type::number_integer), tree.get<std::uint64_t>());
    case Type::number_float: {
        const double number = tree.get<double>();
        std::uint64_t bits = 0;
        std::memcpy(&bits, &number, sizeof bits);
        return mix(tag, bits);
    }
    default: return mix(tag, 0);
    }
}

} // namespace maqueta::base
