#include "base/places.h"

#include "base/strings.h"

#include <optional>
#include <utility>

namespace maqueta::base {

namespace {

// One reference token of a JSON pointer, unescaped.
std::string unescapedToken(std::string_view token) {
    std::string out;
    for (std::size_t i = 0; i < token.size(); ++i) {
        const bool escaped = token[i] == '~' && i + 1 < token.size();
        out += !escaped ? token[i] : token[++i] == '1' ? '/' : '~';
    }
    return out;
}

} // namespace

std::uint32_t Places::Builder::add(std::string_view key, TextPlace place, bool inList) {
    const auto index = static_cast<std::uint32_t>(data_.nodes.size());
    data_.nodes.push_back({.place = place,
                           .end = index + 1,
                           .keyAt = static_cast<std::uint32_t>(data_.keys.size()),
                           .keySize = static_cast<std::uint32_t>(key.size()),
                           .inList = inList});
    data_.keys += key;
    return index;
}

void Places::Builder::end(std::uint32_t node) {
    const auto end = static_cast<std::uint32_t>(data_.nodes.size());
    data_.nodes[node].end = end;
    if (node + 1 == end || !data_.nodes[node + 1].inList) return;
    const auto itemsAt = static_cast<std::uint32_t>(data_.items.size());
    for (std::uint32_t item = node + 1; item < end; item = data_.nodes[item].end)
        data_.items.push_back(item);
    data_.nodes[node].itemsAt = itemsAt;
    data_.nodes[node].itemCount = static_cast<std::uint32_t>(data_.items.size()) - itemsAt;
}

Places Places::Builder::finish() && {
    Places table;
    table.data_ = std::make_shared<const Data>(std::move(data_));
    return table;
}

Places::Found Places::locate(std::string_view pointer) const {
    const std::vector<Node>& nodes = data_->nodes;
    std::uint32_t at = root_;
    while (!pointer.empty()) {
        const std::string_view raw = pointer.substr(1, pointer.find('/', 1) - 1);
        const std::string token = unescapedToken(raw);
        const Node& parent = nodes[at];
        std::optional<std::uint32_t> found;
        if (parent.itemCount > 0) {
            const auto number = wholeNumber<std::uint32_t>(token);
            if (number && *number < parent.itemCount)
                found = data_->items[parent.itemsAt + *number];
        } else {
            for (std::uint32_t child = at + 1; child < parent.end; child = nodes[child].end)
                if (std::string_view(data_->keys)
                        .substr(nodes[child].keyAt, nodes[child].keySize) == token)
                    found = child;
        }
        if (!found) return {at, pointer};
        at = *found;
        pointer.remove_prefix(raw.size() + 1);
    }
    return {at, {}};
}

TextPlace Places::find(std::string_view pointer) const {
    if (!data_) return {};
    return data_->nodes[locate(pointer).node].place;
}

Places Places::under(std::string_view pointer) const {
    if (!data_) return {};
    const Found found = locate(pointer);
    Places part = *this;
    part.root_ = found.node;
    if (found.rest.empty()) return part;
    // Nothing below is known: one node that answers for all of it.
    Builder builder;
    builder.beginRoot(find(pointer));
    return std::move(builder).finish();
}

} // namespace maqueta::base
