#include "diagram/export/outline_draft.h"

namespace maqueta::diagram {

std::size_t OutlineDraft::add(Shape shape) {
    shape.id = ownId(shape.id, outline.shapes.size());
    for (std::string* text : {&shape.name, &shape.detail, &shape.workload, &shape.shortName})
        if (!text->empty()) *text = plainText(*text);
    for (std::string& row : shape.rows) row = plainText(row);
    if (shape.words) shape.words->text = plainText(shape.words->text);
    outline.shapes.push_back(std::move(shape));
    return outline.shapes.size() - 1;
}

void OutlineDraft::add(Line line) {
    line.id = ownId(line.id, std::nullopt);
    line.says = plainText(line.says);
    outline.lines.push_back(std::move(line));
}

std::optional<std::size_t> OutlineDraft::find(const std::string& id) const {
    const auto found = ids_.find(plainText(id));
    return found == ids_.end() ? std::nullopt : found->second;
}

// Of two with one id, the later one gets the first number that makes it nobody else's.
std::string OutlineDraft::ownId(std::string_view id, std::optional<std::size_t> shape) {
    const std::string plain = plainText(id);
    std::string own = plain;
    while (!ids_.try_emplace(own, shape).second) {
        const auto [times, first] = times_.try_emplace(plain, 1);
        own = plain + "#" + std::to_string(++times->second);
    }
    return own;
}

Shape plateShape(const application::ObjectId& id, const Box& box) {
    return {.id = "plate/" + id.kind + "/" + id.ns + "/" + id.name,
            .kind = ShapeKind::Plate,
            .name = id.kind + " " + id.name,
            .box = box};
}

} // namespace maqueta::diagram
