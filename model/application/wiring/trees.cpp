#include "application/wiring/trees.h"

#include "api/codec/typed.h"

#include <algorithm>

namespace maqueta::application::wiring {

const Json& treeAt(const Json& tree, std::string_view path) {
    return api::codec::follow(tree, path);
}

const Json& itemsAt(const Json& tree, std::string_view path) {
    static const Json none = Json::array();
    const Json& found = treeAt(tree, path);
    return found.is_array() ? found : none;
}

std::string textAt(const Json& tree, std::string_view path) {
    const Json& found = treeAt(tree, path);
    return found.is_string() ? found.get<std::string>() : std::string();
}

std::int64_t numberAt(const Json& tree, std::string_view path, std::int64_t fallback) {
    const Json& found = treeAt(tree, path);
    return found.is_number_integer() ? found.get<std::int64_t>() : fallback;
}

Json& fieldAt(Json& tree, std::string_view path) {
    if (!tree.is_object()) tree = Json::object();
    const std::size_t dot = path.find('.');
    Json& inner = tree[std::string(path.substr(0, dot))];
    return dot == std::string_view::npos ? inner : fieldAt(inner, path.substr(dot + 1));
}

Json& listAt(Json& tree, std::string_view path) {
    Json& list = fieldAt(tree, path);
    if (!list.is_array()) list = Json::array();
    return list;
}

void eraseAt(Json& tree, std::string_view path) {
    const std::size_t dot = path.find('.');
    const auto found = tree.find(path.substr(0, dot));
    if (found == tree.end()) return;
    if (dot != std::string_view::npos) {
        eraseAt(*found, path.substr(dot + 1));
        if (!found->empty()) return;
    }
    tree.erase(found);
}

bool hasItem(const Json& items, std::string_view path, const std::string& text) {
    return std::any_of(items.begin(), items.end(),
                       [&](const Json& item) { return textAt(item, path) == text; });
}

} // namespace maqueta::application::wiring
