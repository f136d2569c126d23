#include "document/notes_json.h"

#include "base/fields.h"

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

Json anchorToJson(const diagram::Anchor& anchor) {
    const auto point = [](diagram::Point p) { return Json::array({p.x, p.y}); };
    return {{"thing", anchor.thing},
            {"offset", point(anchor.offset)},
            {"share", point(anchor.share)},
            {"last", point(anchor.last)}};
}

double readLength(Fields& f, const char* name, const Json& value) {
    if (value.is_number() && std::abs(value.get<double>()) <= farthestNote)
        return value.get<double>();
    f.fail(Fields::about(MAQUETA_TEXT("Refusals", "{name} is outside the diagram"), name));
    return 0;
}

diagram::Point readPoint(Fields& f, const char* name) {
    const Json* at = f.find(name);
    if (!at) return {};
    if (!at->is_array() || at->size() != 2) return {readLength(f, name, nullptr), 0};
    return {readLength(f, name, (*at)[0]), readLength(f, name, (*at)[1])};
}

diagram::Anchor readAnchor(Fields& ofNote, const char* name) {
    diagram::Anchor anchor;
    const Json* json = ofNote.find(name);
    if (!json) return anchor;
    Fields f(*json, base::verbatim(name));
    anchor.thing = f.text("thing");
    anchor.offset = readPoint(f, "offset");
    anchor.share = readPoint(f, "share");
    anchor.last = readPoint(f, "last");
    f.nothingElse();
    if (f.error()) ofNote.fail(f.error()->sentence);
    return anchor;
}

template <class Enum, std::size_t Count>
Enum readNamed(Fields& f, const char* name, const std::array<std::string_view, Count>& names) {
    const std::string given = f.needText(name);
    const auto found = std::ranges::find(names, given);
    if (found != names.end()) return static_cast<Enum>(found - names.begin());
    std::string known;
    for (const std::string_view one : names) known.append(known.empty() ? "" : ", ").append(one);
    f.fail({MAQUETA_TEXT("Refusals", "{name} is \"{given}\", and can be: {known}"),
            {{"name", name}, {"given", base::excerpt(given)}, {"known", known}}});
    return {};
}

Note readNote(Fields& f) {
    Note note;
    note.id = static_cast<std::uint32_t>(f.number("id", 0, 0, UINT32_MAX));
    note.kind = readNamed<Note::Kind>(f, "kind", noteKinds);
    note.subject = readNamed<cluster::Subject>(f, "subject", cluster::subjectNames);
    note.text = f.text("text");
    const auto begins = [](char byte) { return (static_cast<unsigned char>(byte) & 0xc0) != 0x80; };
    if (std::cmp_greater(std::ranges::count_if(note.text, begins), diagram::longestNote))
        f.fail({MAQUETA_TEXT("Refusals", "its text has more than {most} characters"),
                {{"most", std::to_string(diagram::longestNote)}}});
    if (const Json* width = f.find("width")) note.width = readLength(f, "width", *width);
    note.from = readAnchor(f, "from");
    note.to = readAnchor(f, "to");
    note.around = f.texts("around");
    f.nothingElse();
    return note;
}

} // namespace

Json notesToJson(const std::vector<Note>& notes) {
    Json out = Json::array();
    for (const Note& note : notes)
        out.push_back(
            {{"id", note.id},
             {"kind", noteKinds.at(static_cast<std::size_t>(note.kind))},
             {"subject", cluster::subjectNames.at(static_cast<std::size_t>(note.subject))},
             {"text", note.text},
             {"width", note.width},
             {"from", anchorToJson(note.from)},
             {"to", anchorToJson(note.to)},
             {"around", note.around}});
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
        Fields f(one, {MAQUETA_TEXT("Refusals", "note {value}"),
                       {{"value", std::to_string(notes.size() + 1)}}});
        notes.push_back(readNote(f));
        if (!ids.insert(notes.back().id).second)
            f.fail({MAQUETA_TEXT("Refusals", "another note has its id")});
        if (f.error()) return *f.error();
    }
    return notes;
}

} // namespace maqueta::document
