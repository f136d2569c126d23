// People's notes, arrows and frames hold on to their shapes in draw.io, as they do in the window.
#include "diagram/export/outline_draft.h"
#include "diagram/notes/placed_note.h"

#include <set>

namespace maqueta::diagram {
namespace {

std::optional<std::size_t> shapeOfThing(const OutlineDraft& draft, const PlacedNote& placed,
                                        std::string thing) {
    if (thing.empty()) return std::nullopt;
    if (placed.standIns.contains(thing)) thing = placed.standIns.at(thing);

    constexpr std::string_view visitors = "Visitors/";
    if (const auto onBoard = draft.find(thing)) return onBoard;
    if (thing.starts_with(visitors))
        return draft.find(plateShape({"Visitors", "", thing.substr(visitors.size())}, {}).id);
    if (const auto plate = draft.find("plate/" + thing)) return plate;
    // "Machine/worker-1" is the shape "machine/worker-1".
    return draft.find(static_cast<char>(thing.front() | ' ') + thing.substr(1));
}

// A page may cut a frame into pieces, and each has its own shapes.
std::string idOfPiece(const PlacedNote& placed) {
    return thingOf(placed.note) + (placed.piece == 0 ? "" : '/' + std::to_string(placed.piece));
}

// An end that does not lie on a thing gets a shape without a size, which moves with its thing.
std::size_t endOfNote(OutlineDraft& draft, const PlacedNote& placed, const Anchor& anchor,
                      Point at) {
    const std::optional<std::size_t> shape = shapeOfThing(draft, placed, anchor.thing);
    if (shape && anchor.offset == Point{}) return *shape;
    return draft.add(Shape{.id = idOfPiece(placed) + "/end",
                           .kind = ShapeKind::Words,
                           .name = {},
                           .box = {at.x, at.y, 0, 0},
                           .parent = shape,
                           .shown = Shown::WherePlaced});
}

void addShapesOfNote(OutlineDraft& draft, const PlacedNote& placed) {
    const Note& note = placed.note;
    // A shape moves with its parent.
    std::optional<std::size_t> parent;
    if (note.kind != Note::Kind::Arrow && note.around.size() < 2)
        parent = shapeOfThing(draft, placed,
                              note.around.empty() ? note.from.thing : note.around.front());
    if (!placed.frame.empty())
        parent = draft.add(Shape{.id = idOfPiece(placed) + "/frame",
                                 .kind = ShapeKind::NoteFrame,
                                 .name = {},
                                 .box = placed.frame,
                                 .parent = parent,
                                 .shown = Shown::WherePlaced});
    if (!placed.sheet.empty())
        draft.add(Shape{.id = idOfPiece(placed),
                        .kind = ShapeKind::NoteSheet,
                        .name = {},
                        .box = placed.sheet,
                        .parent = parent,
                        .rows = placed.lines,
                        .shown = Shown::WherePlaced});
}

void addLinesOfNote(OutlineDraft& draft, const PlacedNote& placed) {
    const Note& note = placed.note;
    if (const std::vector<Point>& way = placed.line.points; way.size() >= 2)
        draft.add(Line{.id = idOfPiece(placed) + "/arrow",
                       .from = endOfNote(draft, placed, note.from, way.front()),
                       .to = endOfNote(draft, placed, note.to, way.back()),
                       .road = placed.line,
                       .kind = LineKind::NoteArrow,
                       .shown = Shown::WherePlaced});
    const std::optional<std::size_t> sheet = draft.find(idOfPiece(placed));
    if (const std::vector<Point>& way = placed.leader.points; way.size() >= 2 && sheet)
        draft.add(
            Line{.id = idOfPiece(placed) + "/leader",
                 .from = *sheet,
                 .to = endOfNote(draft, placed,
                                 note.kind == Note::Kind::Text ? Anchor{note.from.thing} : Anchor(),
                                 way.back()),
                 .road = placed.leader,
                 .kind = LineKind::NoteLeader,
                 .shown = Shown::WherePlaced});
}

// Mermaid and DOT place everything by themselves, so there a line ties the words to their things.
void addUnplacedNote(OutlineDraft& draft, const PlacedNote& placed) {
    if (placed.note.text.empty() || placed.piece > 0) return;
    const std::string id = thingOf(placed.note) + "/words";
    const std::size_t words = draft.add(Shape{.id = id,
                                              .kind = ShapeKind::NoteSheet,
                                              .name = placed.note.text,
                                              .detail = placed.remark,
                                              .shown = Shown::WhereUnplaced});

    std::set<std::size_t> tied;
    for (const std::string& thing : thingsHeldBy(placed.note)) {
        const std::optional<std::size_t> shape = shapeOfThing(draft, placed, thing);
        const bool isShown = shape && draft.outline.shapes[*shape].shown != Shown::WherePlaced;
        if (!isShown || !tied.insert(*shape).second) continue;
        draft.add(Line{.id = id + '/' + std::to_string(tied.size()),
                       .from = words,
                       .to = *shape,
                       .kind = LineKind::Tie,
                       .shown = Shown::WhereUnplaced});
    }
}

} // namespace

void outlineNotes(OutlineDraft& draft, const cluster::Picture& picture, const Layout& layout,
                  const OutlineOptions& options) {
    std::vector<PlacedNote> notes = placeNotes(picture, layout, options.layout);
    const auto isAboutOthers = [&](const PlacedNote& placed) {
        return std::ranges::none_of(thingsHeldBy(placed.note), [&](const std::string& thing) {
            return shapeOfThing(draft, placed, thing).has_value();
        });
    };
    if (!options.only.empty()) std::erase_if(notes, isAboutOthers);

    for (const PlacedNote& placed : notes) addShapesOfNote(draft, placed);
    for (const PlacedNote& placed : notes) addLinesOfNote(draft, placed);
    for (const PlacedNote& placed : notes) addUnplacedNote(draft, placed);
}

} // namespace maqueta::diagram
