#include "document/side_file_text.h"

#include "api/view/manifests.h"
#include "base/strings.h"
#include "yaml/edit_yaml.h"
#include "yaml/pasted_text.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <algorithm>
#include <cmath>

namespace maqueta::document {
namespace {

using application::SavedLayout;
using application::SideFile;

// Each is in the order of its enum.
constexpr std::string_view
    roleNames = "workload store queue entry person",
    detailNames = "overview normal full",
    styleNames =
        "images ports names pods narrow listed folded no-shared no-frames all-lines store-lines";

template <class Enum>
std::string nameIn(std::string_view names, Enum value) {
    return std::string(base::wordsOf(names).at(std::size_t(value)));
}

class SideFileReader {
public:
    void read(const api::Located& root) {
        checkFields(root, "calls hide groups external labels roles title page detail state "
                          "problems namespaces arrangement layout");
        readSettings(root);
        for (const api::Located& call : root.all("calls")) readCall(call);
        readBoxes(root);
        file_.usesArrangement = flag(root.at("arrangement"), file_.usesArrangement);
        if (!root.at("layout").value.is_null()) readLayout(root.at("layout"));
    }

    base::Result<SideFile> result(const std::string& path) const {
        if (!errors_.empty()) return base::refusal(errors_.front(), path);
        return file_;
    }

private:
    void readSettings(const api::Located& root) {
        SideFile::Settings& settings = file_.settings;
        for (const api::Located& title : root.all("title")) file_.title = textOf(title);
        for (const api::Located& page : root.all("page")) {
            oneOf(page, "a4 a4-landscape slide");
            settings.page = page.text();
        }
        for (const api::Located& detail : root.all("detail"))
            settings.detail = application::Detail(oneOf(detail, detailNames));
        for (const api::Located& ns : root.all("namespaces"))
            settings.namespaces.push_back(name(ns));

        settings.state = flag(root.at("state"), settings.state);
        settings.problems = flag(root.at("problems"), settings.problems);
    }

    void readCall(const api::Located& call) {
        checkFields(call, "from to label hide external");
        file_.calls.push_back({name(call.at("from")), name(call.at("to")), textOf(call.at("label")),
                               flag(call.at("hide")), flag(call.at("external"))});
    }

    void readBoxes(const api::Located& root) {
        for (const api::Located& hidden : root.all("hide")) file_.hidden.insert(name(hidden));
        for (const api::Located& external : root.all("external"))
            file_.externals.insert(name(external));

        for (const auto& [group, members] : itemsOf(root.at("groups"), "[NAME, NAME]"))
            for (const base::Json& member : members.value)
                file_.groups[name({member, members.pointer})] = group;
        for (const auto& [box, label] : itemsOf(root.at("labels"), "TEXT"))
            file_.labels[box] = name(label);
        for (const auto& [box, role] : itemsOf(root.at("roles"), "store"))
            file_.roles[box] = application::Role(oneOf(role, roleNames));
    }

    void readLayout(const api::Located& written) {
        SavedLayout& layout = file_.layout;
        checkFields(written, "style moved boxes frames lines");
        layout.isMoved = flag(written.at("moved"));
        for (const api::Located& word : written.all("style"))
            layout.style.insert(SavedLayout::Style(oneOf(word, styleNames)));

        for (const auto& [box, place] : itemsOf(written.at("boxes"), "X Y WIDTH HEIGHT"))
            layout.boxes[box] = numbers(place, "X Y WIDTH HEIGHT");
        for (const auto& [frame, place] : itemsOf(written.at("frames"), "X Y WIDTH HEIGHT TITLE"))
            layout.frames[frame] = numbers(place, "X Y WIDTH HEIGHT TITLE");
        for (const auto& [from, lines] : itemsOf(written.at("lines"), "{NAME: X Y X Y}"))
            for (const auto& [to, corners] : itemsOf(lines, "X Y X Y"))
                layout.lines[{from, to}] = numbers(corners, "X Y X Y");
    }

    void wrong(const api::Located& part, const std::string& form) {
        errors_.push_back({MAQUETA_TEXT("Refusals", "{field} must have the form {form}"),
                           {{"field", part.pointer}, {"form", form}}});
    }

    void checkFields(const api::Located& map, std::string_view known) {
        for (const auto& [field, value] : itemsOf(map, "VALUE"))
            if (!base::isListed(field, known))
                errors_.push_back(
                    {MAQUETA_TEXT("Refusals", "{field} is not one of these fields: {known}"),
                     {{"field", field}, {"known", base::replaced(known, " ", ", ")}}});
    }

    std::map<std::string, api::Located> itemsOf(const api::Located& map, const std::string& form) {
        std::map<std::string, api::Located> items;
        if (map.value.is_object())
            for (const auto& item : map.value.items())
                items.emplace(item.key(),
                              api::Located{item.value(), map.pointer + '/' + item.key()});
        else if (!map.value.is_null())
            wrong(map, "{NAME: " + form + '}');
        return items;
    }

    bool flag(const api::Located& part, bool usual = false) {
        if (part.value.is_null()) return usual;
        if (!part.value.is_boolean()) wrong(part, "true | false");
        return part.value == true;
    }

    static std::string textOf(const api::Located& part) {
        return part.value.is_number() ? part.value.dump() : part.text();
    }

    std::string name(const api::Located& part) {
        if (textOf(part).empty()) wrong(part, "NAME");
        return textOf(part);
    }

    std::uint8_t oneOf(const api::Located& part, std::string_view names) {
        const std::vector<std::string_view> words = base::wordsOf(names);
        const auto found = std::ranges::find(words, part.text());
        if (found != words.end()) return std::uint8_t(found - words.begin());

        wrong(part, base::replaced(names, " ", " | "));
        return 0;
    }

    // They stand in one text, so that a box takes one line of YAML. `form` has a word for each that
    // is needed.
    SavedLayout::Numbers numbers(const api::Located& part, const std::string& form) {
        constexpr double farthest = 100'000;
        const std::string text = part.text();
        SavedLayout::Numbers read;
        for (const std::string_view word : base::wordsOf(text)) {
            const base::Json number = base::Json::parse(word, nullptr, false);
            if (number.is_number() && std::abs(number.get<double>()) <= farthest)
                read.push_back(number.get<double>());
            else
                wrong(part, form);
        }

        if (read.size() < base::wordsOf(form).size()) wrong(part, form);
        return read;
    }

    SideFile file_;
    std::vector<base::Sentence> errors_;
};

std::string numbersText(const SavedLayout::Numbers& numbers) {
    return base::joined(numbers, " ", [](double number) {
        return number == std::round(number) ? std::to_string(std::lround(number))
                                            : base::Json(number).dump();
    });
}

base::Json savedLayoutToJson(const SavedLayout& layout) {
    base::Json json;
    if (layout.isMoved) json["moved"] = true;
    for (const SavedLayout::Style style : layout.style)
        json["style"].push_back(nameIn(styleNames, style));

    for (const auto& [box, place] : layout.boxes) json["boxes"][box] = numbersText(place);
    for (const auto& [frame, place] : layout.frames) json["frames"][frame] = numbersText(place);
    for (const auto& [ends, corners] : layout.lines)
        json["lines"][ends.first][ends.second] = numbersText(corners);
    return json;
}

base::Json sideCallToJson(const SideFile::Call& call) {
    base::Json json{{"from", call.from}, {"to", call.to}};
    if (!call.label.empty()) json["label"] = call.label;
    if (call.hide) json["hide"] = true;
    if (call.external) json["external"] = true;
    return json;
}

base::Json sideSettingsToJson(const SideFile::Settings& settings) {
    const SideFile::Settings usual;
    base::Json json = base::Json::object();
    if (settings.page != usual.page) json["page"] = settings.page;
    if (settings.detail != usual.detail) json["detail"] = nameIn(detailNames, settings.detail);
    if (!settings.state) json["state"] = false;
    if (!settings.problems) json["problems"] = false;
    if (!settings.namespaces.empty()) json["namespaces"] = settings.namespaces;
    return json;
}

base::Result<SideFile> sideFileIn(std::string_view yaml, const std::string& path) {
    const auto documents = manifest::parseYaml(yaml, path);
    if (!documents) return documents.error();

    SideFileReader reader;
    for (const auto& document : *documents) reader.read({document.json});
    return reader.result(path);
}

// The layout comes last, because it is long and nobody edits it.
std::string newSideFileText(const SideFile& file) {
    base::Json json = sideFileToJson(file);
    if (json.size() == 1 || json.erase("layout") == 0) return manifest::writeYaml(json);
    return manifest::writeYaml(json) +
           manifest::writeYaml(base::Json{{"layout", savedLayoutToJson(file.layout)}});
}

base::Json inWrittenOrder(const base::Json& names, const base::Json& written) {
    std::vector<base::Json> sorted(names.begin(), names.end());
    std::ranges::stable_sort(sorted, {}, [&](const base::Json& name) {
        return std::find(written.begin(), written.end(), name) - written.begin();
    });
    return sorted;
}

// `written` is a person's way to write `before`. Returns it with the changes that lead to `after`.
base::Json changedAsWritten(base::Json written, const base::Json& before, const base::Json& after) {
    if (before == after) return written;
    if (written.is_array() && after.is_array() && after.front().is_string())
        return inWrittenOrder(after, written);
    if (!written.is_object() || !before.is_object() || !after.is_object()) return after;

    for (const auto& member : before.items())
        if (!after.contains(member.key())) written.erase(member.key());
    for (const auto& member : after.items()) {
        const std::string& key = member.key();
        written[key] =
            changedAsWritten(written[key], before.value(key, base::Json()), member.value());
    }
    return written;
}

// Returns nothing unless the text is one document, and reads as `wanted` after the edit.
std::optional<std::string> editedSideFile(const std::string& text, const SideFile& old,
                                          const SideFile& wanted) {
    const auto documents = manifest::parseYaml(text, {});
    if (!documents || documents->size() != 1) return {};

    const base::Json after = sideFileToJson(wanted);
    for (const base::Json& json :
         {changedAsWritten(documents->front().json, sideFileToJson(old), after), after}) {
        auto edited = manifest::editedYaml(text, json);
        if (!edited) continue;
        if (const auto read = sideFileIn(*edited, {}); read && *read == wanted) return edited;
    }
    return {};
}

std::string commentLinesOf(std::string_view text) {
    std::string comments;
    for (const std::string_view line : base::wordsOf(text, "\r\n"))
        if (base::trimmed(line).starts_with('#'))
            comments += std::string(base::trimmed(line)) + '\n';
    return comments;
}

} // namespace

base::Result<SideFile> readSideFile(std::string_view yaml, const std::string& path) {
    const std::string text = base::toUtf8(std::string(yaml));
    base::Result<SideFile> file = sideFileIn(text, path);
    if (file) return file;

    return manifest::causeInPastedText(text, file.error(), [&](const std::string& mended) {
        const base::Result<SideFile> again = sideFileIn(mended, path);
        return again ? base::Status() : again.error();
    });
}

base::Result<SideFile> sideFileFromJson(const base::Json& json) {
    SideFileReader reader;
    reader.read({json});
    return reader.result({});
}

base::Json sideFileToJson(const SideFile& file) {
    base::Json json = sideSettingsToJson(file.settings);
    if (!file.title.empty()) json["title"] = file.title;
    for (const SideFile::Call& call : file.calls) json["calls"].push_back(sideCallToJson(call));

    if (!file.hidden.empty()) json["hide"] = file.hidden;
    if (!file.externals.empty()) json["external"] = file.externals;
    for (const auto& [box, group] : file.groups) json["groups"][group].push_back(box);
    for (const auto& [box, label] : file.labels) json["labels"][box] = label;
    for (const auto& [box, role] : file.roles) json["roles"][box] = nameIn(roleNames, role);

    if (!file.usesArrangement) json["arrangement"] = false;
    if (!file.layout.empty()) json["layout"] = savedLayoutToJson(file.layout);
    return json;
}

std::string sideFileText(const SideFile& file, const std::string& before) {
    const std::string text = base::toUtf8(before);
    const base::Result<SideFile> old = sideFileIn(text, {});
    if (!old) return newSideFileText(file);

    const std::optional<std::string> edited = editedSideFile(text, *old, file);
    return edited ? *edited : commentLinesOf(text) + newSideFileText(file);
}

} // namespace maqueta::document
