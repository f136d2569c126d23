#include "views/editor/fields/paths.h"

#include <charconv>
#include <optional>

namespace maqueta::views::form {
namespace {

struct PathStep {
    explicit PathStep(std::string_view path) {
        const std::size_t end = std::min(path.find('/', 1), path.size());
        rest = path.substr(end);
        for (std::size_t i = 1; i < end; ++i)
            key += path[i] == '~' && i + 1 < end ? (path[++i] == '1' ? '/' : '~') : path[i];
        std::size_t number = 0;
        const auto [last, error] = std::from_chars(key.data(), key.data() + key.size(), number);
        if (error == std::errc() && last == key.data() + key.size()) index = number;
    }
    const Json& in(const Json& tree) const {
        static const Json none;
        if (tree.is_array()) return index && *index < tree.size() ? tree[*index] : none;
        const auto found = tree.find(key);
        return found == tree.end() ? none : *found;
    }

    std::string key;
    std::optional<std::size_t> index;
    std::string_view rest;
};

void writeBelow(Json& tree, std::string_view path, Json value, Parents parents) {
    if (path.empty()) return void(tree = std::move(value));
    const PathStep step(path);
    if (tree.is_array()) return writeBelow(tree[*step.index], step.rest, std::move(value), parents);
    const bool removes = value.is_null();
    Json& inner = tree[step.key];
    writeBelow(inner, step.rest, std::move(value), parents);
    if (removes && (inner.is_null() || (inner.empty() && parents == Parents::Removed)))
        tree.erase(step.key);
}

} // namespace

const Json& valueAt(const Json& tree, std::string_view path) {
    if (path.empty()) return tree;
    const PathStep step(path);
    return valueAt(step.in(tree), step.rest);
}

QString textAt(const Json& tree, std::string_view path) {
    const Json& value = valueAt(tree, path);
    if (!value.is_string()) return {};
    const auto& text = value.get_ref<const std::string&>();
    return QString::fromUtf8(text.data(), std::ssize(text));
}

bool canWriteAt(const Json& tree, std::string_view path) {
    if (path.empty()) return true;
    const PathStep step(path);
    const bool leads = step.index ? tree.is_array() && *step.index < tree.size()
                                  : tree.is_object() || tree.is_null();
    return leads && canWriteAt(step.in(tree), step.rest);
}

void writeAt(Json& tree, std::string_view path, Json value, Parents parents) {
    if (canWriteAt(tree, path) && valueAt(tree, path) != value)
        writeBelow(tree, path, std::move(value), parents);
}

std::string stepTo(const std::string& key) {
    std::string step = "/";
    for (const char c : key) step += c == '~' ? "~0" : c == '/' ? "~1" : std::string(1, c);
    return step;
}

bool liesIn(std::string_view path, std::string_view outer) {
    return path.starts_with(outer) && (path.size() == outer.size() || path[outer.size()] == '/');
}

} // namespace maqueta::views::form
