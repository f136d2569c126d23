#include "code/manifest_panel.h"

#include "acts/edit_summary.h"
#include "api/kind.h"
#include "base/strings.h"
#include "code/folding.h"
#include "code/secrets.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <map>
#include <set>

namespace maqueta::code {
namespace {

using Pointer = base::Json::json_pointer;

// The first field of a list's item shares its line, and stands for it.
void addPointers(const base::Json& part, const Pointer& pointer, const base::Places& places,
                 std::map<int, std::string>& byLine) {
    if (!pointer.empty()) byLine[places.find(pointer.to_string()).line - 1] = pointer.to_string();
    if (!part.is_structured()) return;

    for (const auto& member : part.items())
        addPointers(member.value(), pointer / member.key(), places, byLine);
}

// A pointer from a file may have any syntax, and the library would throw.
bool hasField(const base::Json& flat, const std::string& pointer) {
    const auto& fields = flat.get_ref<const base::Json::object_t&>();
    return !pointer.empty() && std::ranges::any_of(fields, [&](const auto& field) {
        return field.first == pointer || field.first.starts_with(pointer + '/');
    });
}

// The first field of a list's item shares its line, but ends before the item does.
std::size_t endOfField(std::vector<std::string> lines, std::size_t first,
                       const std::string& pointer) {
    const bool isItem = base::wholeNumber<int>(pointer.substr(pointer.rfind('/') + 1)).has_value();
    std::string& line = lines[first];
    if (!isItem)
        std::fill_n(line.begin(), std::min(line.find_first_not_of(" -"), line.size()), ' ');
    return endOfBlock(lines, first);
}

} // namespace

std::string fileNameOf(const base::Json& manifest) {
    const cluster::EditedObject object = cluster::objectOf(manifest);
    const bool hasPods = api::info(api::findKindByWord(object.kind)).hasPods();
    return object.name + (hasPods ? "" : '-' + base::lowerCase(object.kind)) + ".yaml";
}

base::Result<Panel> manifestPanel(const base::Json& manifest,
                                  const std::vector<std::string>& marks) {
    const std::string text = manifest::writeManifest(withMaskedValues(manifest));
    Panel panel{.title = fileNameOf(manifest)};
    for (const std::string_view line : base::split(base::trimmed(text, "\n"), '\n'))
        panel.lines.emplace_back(line);
    if (marks.empty()) return panel;

    const auto read = manifest::parseYaml(text, panel.title);
    if (!read) return read.error();

    const base::Json flat = manifest.flatten();
    std::set<std::size_t> marked;
    for (const std::string& mark : marks) {
        const bool isBlock = mark.ends_with("/*");
        const std::string pointer = mark.substr(0, mark.size() - (isBlock ? 2 : 0));
        if (!hasField(flat, pointer))
            return base::refusal({MAQUETA_TEXT("Refusals", "{file} has no field {field}"),
                                  {{"file", panel.title}, {"field", pointer}}});

        const auto first = std::size_t(read->front().lines.find(pointer).line - 1);
        const std::size_t end = isBlock ? endOfField(panel.lines, first, pointer) : first + 1;
        for (std::size_t line = first; line < end; ++line) marked.insert(line);
    }
    panel.marked.assign(marked.begin(), marked.end());
    return panel;
}

std::vector<std::string> pointersOfLines(std::string_view yaml, int first, int last) {
    base::Warnings unheard;
    const auto read = manifest::parseYaml(yaml, {}, manifest::YamlRoot::Map, &unheard);
    if (!read || read->empty()) return {};

    std::map<int, std::string> byLine;
    addPointers(read->front().json, Pointer(), read->front().lines, byLine);

    std::vector<std::string> pointers;
    for (const auto& [line, pointer] : byLine)
        if (line >= first && line <= last) pointers.push_back(pointer);
    return pointers;
}

} // namespace maqueta::code
