// What nearly every unit reads and instantiates, precompiled once for all of them. No source
// includes this file.
#pragma once

#include "base/json.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

// Nothing calls these functions. clang keeps the templates that they use in the precompiled header.
// g++ would instantiate them again for each unit.
#ifdef __clang__
namespace maqueta::precompiled {

template <class T>
void useValue(T& one, std::optional<T>& maybe, std::vector<T>& many) {
    maybe = one;
    one = T(*maybe);
    many = std::vector<T>(many);
    many = {one, one};
    many.push_back(one);
    many.push_back(T(one));
    many.insert(many.end(), many.begin(), many.end());
    many.erase(many.begin());
}

template <class... T>
void useValues() {
    (static_cast<void>(&useValue<T>), ...);
}

inline void useContainers(const std::string& text) {
    useValues<int, std::size_t, std::uint32_t, std::string, std::string_view, base::Json,
              base::Sentence, base::Error>();

    std::map<std::string, std::string> map{{text, text}};
    std::set<std::string> set{text};
    map[text] = map.at(text);
    map = decltype(map)(map);
    set.insert(text);
    set = decltype(set)(set);
}

inline bool useJson(const std::string& text, std::string_view view, std::int64_t number) {
    using base::Json;
    Json tree = {{text, view}, {text + text, number}, {1, 1.0, true, nullptr, text.size()}};
    tree[text] = Json::parse(text);
    tree["key"] = Json::parse(text.c_str(), nullptr, false);
    tree[0] = Json::array({tree.value(text, text), tree.value(text, 0), tree.value(text, tree)});
    tree[Json::json_pointer(text)] = Json::object();
    tree.push_back({tree.get<std::string>(), tree.get<std::int64_t>(), tree.get<bool>()});
    tree.merge_patch(tree.at(text));
    tree.update(tree.dump());

    for (const auto& item : std::as_const(tree).items()) tree.erase(item.key());
    return tree.contains(text) && *tree.find(text) == tree.front();
}

// A text in braces, as in {"kind", "Pod"}, instantiates much for each length.
template <std::size_t Size>
base::Json useLiteral(const char (&text)[Size]) {
    return {text, base::Json(text)};
}

template <std::size_t... Length>
void useLiterals(std::index_sequence<Length...>) {
    (static_cast<void>(&useLiteral<Length + 1>), ...);
}

inline void useShortLiterals() {
    useLiterals(std::make_index_sequence<20>());
}

} // namespace maqueta::precompiled
#endif
