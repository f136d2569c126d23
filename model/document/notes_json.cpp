#include "document/notes_json.h"

#include "document/fields/field_io.h"

#include <algorithm>
#include <array>
#include <cmath>
#include <set>

namespace maqueta::document {
namespace {

using base::Fields;
using base::Json;
using diagram::Note;

constexpr double farthestNote = 1e7; // Distance from the origin, in scene units.
// In the order of Note::Kind.
constexpr std::array<std::string_view, 3> noteKinds{"text", "arrow", "frame"};

double checkedLength(FieldIo& io, const char* name, const Json& value) {
    const bool fits = value.is_number() && std::abs(value.get<double>()) <= farthestNote;
    io.check(fits, MAQUETA_TEXT("Refusals", "{name} is outside the diagram"), name);
    return fits ? value.get<double>() : 0;
}

void pointField(FieldIo& io, const char* name, diagram::Point& point) {
    Json pair = {point.x, point.y};
    io.field(name, pair);
    if (!pair.is_array() || pair.size() != 2) pair = {nullptr, nullptr};
    point = {checkedLength(io, name, pair[0]), checkedLength(io, name, pair[1])};
}

void anchorField(FieldIo& note, const char* name, diagram::Anchor& anchor) {
    note.group(name, [&](FieldIo& io) {
        io.field("thing", anchor.thing);
        pointField(io, "offset", anchor.offset);
        pointField(io, "share", anchor.share);
        pointField(io, "last", anchor.last);
    });
}

void noteFields(FieldIo& io, Note& note) {
    io.number("id", note.id, 0, UINT32_MAX);
    io.choice(required("kind"), note.kind, noteKinds);
    io.choice(required("subject"), note.subject, cluster::subjectNames);
    io.field("text", note.text);
    if (std::cmp_greater(base::characters(note.text), diagram::longestNote))
        io.fail({MAQUETA_TEXT("Refusals", "its text has more than {most} characters"),
                 {{"most", std::to_string(diagram::longestNote)}}});
    Json width = note.width;
    io.field("width", width);
    note.width = checkedLength(io, "width", width);
    anchorField(io, "from", note.from);
    anchorField(io, "to", note.to);
    io.field("around", note.around);
}

} // namespace

Json notesToJson(const std::vector<Note>& notes) {
    Json out = Json::array();
    for (const Note& note : notes) out.push_back(writeFields(note, noteFields));
    return out;
}

base::Result<std::vector<Note>> notesFromJson(const Json& json) {
    if (!json.is_array())
        return base::refusal(
            Fields::about(MAQUETA_TEXT("Refusals", "{name} is not a list"), "notes"));
    if (json.size() > mostNotes)
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "a simulation file holds at most {most} notes"),
             {{"most", std::to_string(mostNotes)}}});
    std::vector<Note> notes;
    std::set<std::uint32_t> ids;
    for (const Json& one : json) {
        const base::Sentence place{MAQUETA_TEXT("Refusals", "note {value}"),
                                   {{"value", std::to_string(notes.size() + 1)}}};
        const base::Status status = FieldIo::read(one, place, [&](FieldIo& io) {
            noteFields(io, notes.emplace_back());
            io.check(ids.insert(notes.back().id).second,
                     MAQUETA_TEXT("Refusals", "another note has its id"));
        });
        if (!status) return status.error();
    }
    return notes;
}

} // namespace maqueta::document
