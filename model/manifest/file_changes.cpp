#include "manifest/file_changes.h"

#include "api/codec/parts.h"
#include "api/view/references.h"
#include "base/check.h"
#include "base/strings.h"
#include "manifest/document_texts.h"
#include "manifest/merging.h"
#include "yaml/edit_yaml.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"

#include <algorithm>
#include <set>
#include <span>

namespace maqueta::manifest {
namespace {

using base::Json;

constexpr std::size_t linesAroundChange = 2;

void eraseDeletedItems(Json& list) {
    if (!api::codec::textAt(list, "kind").view().ends_with("List") ||
        !api::codec::at(list, "items").is_array())
        return;
    std::erase(list["items"].get_ref<Json::array_t&>(), Json());
    for (Json& item : list["items"]) eraseDeletedItems(item);
}

// Returns the text of one document with the changes, or "" when nothing is left of it.
std::optional<std::string> changedDocument(std::string_view part,
                                           const std::vector<const FileChange*>& changes) {
    base::Warnings unheard;
    auto read = parseYaml(part, {}, YamlRoot::Map, &unheard);
    if (!read || read->size() != 1) return std::nullopt;
    Json& wanted = read->front().json;
    for (const FileChange* change : changes) {
        Json& object = wanted[change->item];
        object =
            change->after.is_null() ? Json() : withChanges(object, change->before, change->after);
    }
    if (wanted.is_null()) return std::string();
    eraseDeletedItems(wanted);
    return editedYaml(std::string(part), wanted);
}

// Comments stay, except those that touch the object and do not begin the file.
void eraseDocument(std::string& text, std::size_t at, std::string_view part) {
    const std::string_view comment = commentBefore(part);
    std::size_t begin = at + comment.size();
    const auto lineAbove = [&](std::size_t line) {
        return line < 2 ? 0 : text.rfind('\n', line - 2) + 1;
    };
    while (begin > at && text[lineAbove(begin)] == '#') begin = lineAbove(begin);
    if (begin == 0) begin = comment.size();
    std::size_t end = at + std::min(part.find("\n---", comment.size()), part.size() - 1) + 1;
    const std::string separator = withLineBreaksOf(text, "---\n");
    if (text.compare(end, separator.size(), separator) == 0 && !part.starts_with("---"))
        end += separator.size();
    else if (std::string_view(text).substr(0, begin).ends_with('\n' + separator))
        begin -= separator.size();
    text.erase(begin, end - begin);
}

// A block of text at the very end must not gain the line break.
void endLastLine(std::string& text) {
    if (text.empty() || text.ends_with('\n')) return;
    const std::string lineBreak = withLineBreaksOf(text, "\n");
    const std::vector<std::string_view> parts = documentTexts(text);
    const std::string last(parts.empty() ? "" : parts.back());
    base::Warnings unheard;
    const auto read = parseYaml(last, {}, YamlRoot::Map, &unheard);
    if (read && read->size() == 1 && text.ends_with(last))
        text.replace(text.size() - last.size(), last.size(),
                     editedYaml(last + lineBreak, read->front().json).value_or(last));
    if (!text.ends_with('\n')) text += lineBreak;
}

void appendObject(std::string& text, const Json& object) {
    endLastLine(text);
    const std::string_view before = base::trimmed(text);
    const bool separated = text.empty() || before == "---" || before.ends_with("\n---");
    text += withLineBreaksOf(text, (separated ? "" : "---\n") + writeManifest(object));
}

// `changes` are all of one document.
bool replaceDocument(std::string& text, std::size_t at, std::string_view part,
                     const std::vector<const FileChange*>& changes) {
    const auto changed = changedDocument(part, changes);
    if (!changed) return false;
    if (changed->empty())
        eraseDocument(text, at, part);
    else
        text.replace(at, part.size(), *changed);
    return true;
}

// An empty file would keep its folder from opening.
void keepReadable(std::string& text, bool isJson, std::string_view before) {
    if (!base::trimmed(text).empty()) return;
    text = withLineBreaksOf(
        before, isJson ? "{\"apiVersion\": \"v1\", \"kind\": \"List\", \"items\": []}\n" : "---\n");
}

// Returns how many bytes two texts share at their beginning and at their end, in whole lines, and
// without the lines that are shown around a change.
std::pair<std::size_t, std::size_t> commonEnds(std::string_view a, std::string_view b) {
    auto head = static_cast<std::size_t>(std::ranges::mismatch(a, b).in1 - a.begin());
    std::size_t tail = 0;
    while (tail < std::min(a.size(), b.size()) - head &&
           a.rbegin()[long(tail)] == b.rbegin()[long(tail)])
        ++tail;
    for (std::size_t breaks = 0; head > 0; --head)
        if (a[head - 1] == '\n' && ++breaks > linesAroundChange) break;
    for (std::size_t breaks = 0; tail > 0;)
        if (a[a.size() - tail--] == '\n' && ++breaks > linesAroundChange) break;
    return {head, tail};
}

Json linesOf(std::string_view text) {
    Json lines = Json::array();
    for (std::size_t at = 0; at < text.size(); at += lineFrom(text, at).size()) {
        const std::string_view line = lineFrom(text, at);
        lines.push_back(line.substr(0, line.find_last_not_of("\r\n") + 1));
    }
    return lines;
}

std::vector<DiffLine> diffBetween(std::string_view before, std::string_view after) {
    using enum DiffLine::Type;
    const auto [head, tail] = commonEnds(before, after);
    const Json old = linesOf(before.substr(head, before.size() - head - tail));
    const Json now = linesOf(after.substr(head, after.size() - head - tail));
    const auto first =
        static_cast<std::size_t>(std::ranges::count(before.substr(0, head), '\n')) + 1;
    std::vector<DiffLine> all;
    std::size_t i = 0, j = 0;
    const auto differUpTo = [&](std::size_t oldEnd, std::size_t nowEnd) {
        for (; i < oldEnd; ++i) all.push_back({Removed, first + i, old[i]});
        for (; j < nowEnd; ++j) all.push_back({Added, 0, now[j]});
    };
    for (const auto& [inNow, inOld] : pairedItems(old, now)) {
        if (old[inOld] != now[inNow]) continue;
        differUpTo(inOld, inNow);
        all.push_back({Same, first + i++, now[j++]});
    }
    differUpTo(old.size(), now.size());

    std::vector<DiffLine> shown;
    for (std::size_t at = 0; at < all.size(); ++at) {
        const std::size_t from = at - std::min(at, linesAroundChange);
        const auto around = std::span(all).first(std::min(all.size(), at + linesAroundChange + 1));
        if (std::ranges::any_of(around.subspan(from),
                                [](const DiffLine& line) { return line.type != Same; }))
            shown.push_back(all[at]);
    }
    return shown;
}

} // namespace

bool isJsonFile(std::string_view path, std::string_view text) {
    return path.ends_with(".json") || base::trimmed(text).starts_with('{');
}

std::vector<DiffLine> diffOf(const FileChange& change, std::string_view text,
                             const std::vector<std::string_view>& parts) {
    std::string after(text);
    if (change.type == FileChange::Type::Addition) {
        appendObject(after, change.after);
        return diffBetween(text, after);
    }
    const std::string_view part = parts[change.document];
    if (!replaceDocument(after, static_cast<std::size_t>(part.data() - text.data()), part,
                         {&change}))
        return {};
    keepReadable(after, isJsonFile(change.file, text), text);
    return diffBetween(text, after);
}

std::vector<cluster::EditedObject> untickedNeeds(const std::vector<FileChange>& changes) {
    std::set<std::pair<std::string, std::string>> named; // kinds and names
    for (const FileChange& change : changes)
        if (change.ticked)
            for (const api::Reference& reference : api::referencesOf(change.after))
                named.emplace(reference.target.kind, reference.target.name);
    std::vector<cluster::EditedObject> needs;
    for (const FileChange& change : changes) {
        cluster::EditedObject made = change.object;
        made.name = cluster::objectOf(change.after).name;
        const bool isNew = change.type == FileChange::Type::Addition ||
                           (change.type == FileChange::Type::Edit && made != change.object);
        if (!change.ticked && isNew && named.contains({made.kind, made.name}))
            needs.push_back(made);
    }
    return needs;
}

FileTexts withTickedChanges(const FileTexts& texts, const std::vector<FileChange>& changes) {
    // The last document comes first, so that the others keep their places meanwhile.
    using ByDocument = std::map<std::size_t, std::vector<const FileChange*>, std::greater<>>;
    std::map<std::string, ByDocument> byFile;
    FileTexts out;
    for (const FileChange& change : changes) {
        if (!change.ticked) continue;
        out.try_emplace(change.file, texts.contains(change.file) ? texts.at(change.file) : "");
        if (change.type != FileChange::Type::Addition)
            byFile[change.file][change.document].push_back(&change);
    }
    for (const auto& [file, documents] : byFile) {
        const std::string& before = texts.at(file);
        const std::vector<std::string_view> parts = documentTexts(before);
        for (const auto& [index, own] : documents) {
            const auto at = static_cast<std::size_t>(parts[index].data() - before.data());
            const bool written = replaceDocument(out[file], at, parts[index], own);
            MAQUETA_CHECK(written); // diffOf() has tried each of them
        }
    }
    for (const FileChange& change : changes)
        if (change.ticked && change.type == FileChange::Type::Addition)
            appendObject(out[change.file], change.after);
    for (auto& [file, text] : out)
        if (texts.contains(file))
            keepReadable(text, isJsonFile(file, texts.at(file)), texts.at(file));
    return out;
}

} // namespace maqueta::manifest
