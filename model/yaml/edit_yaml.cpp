#include "yaml/edit_yaml.h"

#include "base/strings.h"
#include "yaml/emitter.h"
#include "yaml/write_yaml.h"
#include "yaml/yaml.h"
#include "yaml/yaml_spans.h"

#include <algorithm>

namespace maqueta::manifest {
namespace {

using base::Json;

// Every change reads the text again, so values are named by their paths, and spans are copied.
class YamlEditor {
public:
    using Path = Json::json_pointer;

    bool read(std::string text) {
        base::Warnings unheard;
        auto documents = parseYaml(text, {}, YamlRoot::Map, &unheard);
        if (!documents || documents->size() != 1) return false;
        json_ = std::move(documents->front().json);
        spans_ = yamlSpans(text);
        text_ = std::move(text);
        return true;
    }
    const std::string& text() const { return text_; }

    void learnStyle() {
        isJson_ = Json::accept(text_);
        for (const auto& [path, outer] : spans_) {
            if (outer.keys.empty() || text_[outer.entry] == '-' || path.empty()) continue;
            const std::size_t first = span(Path(path) / outer.keys[0]).entry;
            const std::string from = indentAt(outer.entry), to = indentAt(first);
            if (beginsLine(first) && to.starts_with(from) && outer.isFlow == isJson_)
                (outer.isMap ? mapStep_ : listStep_) = to.substr(from.size());
        }
    }

    bool set(const Path& path, const Json& wanted) {
        const auto done = [&] { return json_.contains(path) && json_[path] == wanted; };
        if (done()) return true;
        if (!json_.contains(path) || !spans_.contains(path.to_string())) return false;
        const std::string before = text_;
        const auto kept = [&](bool changed) {
            if (changed && done()) return true;
            read(before);
            return false;
        };
        const YamlSpan at = span(path);
        if (!at.keys.empty() && !wanted.empty() && json_[path].type() == wanted.type() &&
            kept(at.isMap ? setMembers(path, wanted) : setItems(path, wanted)))
            return true;
        const std::string indent = indentAt(at.entry);
        if (wanted.is_string() && kept(setInSameStyle(at, wanted.get<std::string>()))) return true;
        const bool inBlock = !at.inFlow && (!at.isFlow || at.keys.empty());
        if (path.empty() && inBlock) return kept(splice(at.begin, at.end, block(wanted, indent)));
        const bool isItem = at.keyEnd == at.entry + 1 && text_[at.entry] == '-';
        const bool inPlace = at.keys.empty() && at.begin < at.end && !takesLines(wanted);
        if (inBlock && kept(inPlace ? splice(at.begin, at.end, block(wanted, indent))
                                    : splice(at.keyEnd, at.end, afterKey(wanted, indent, isItem))))
            return true;
        return kept(splice(at.begin, at.end, flow(wanted, at)));
    }

private:
    YamlSpan span(const Path& path) const {
        const auto found = spans_.find(path.to_string());
        return found == spans_.end() ? YamlSpan() : found->second;
    }
    std::size_t lineStart(std::size_t at) const { return at ? text_.rfind('\n', at - 1) + 1 : 0; }
    std::size_t lineEnd(std::size_t at) const {
        return std::min(text_.find_first_of("\r\n", at), text_.size());
    }
    std::size_t nextWord(std::size_t at) const {
        return std::min(text_.find_first_not_of(base::whitespace, at), text_.size());
    }
    bool beginsLine(std::size_t at) const { return nextWord(lineStart(at)) == at; }
    std::string indentAt(std::size_t at) const {
        std::string indent(at - lineStart(at), text_[lineStart(at)] == '\t' ? '\t' : ' ');
        return indent;
    }

    // An alias whose anchor is cut out gets its value.
    bool splice(std::size_t from, std::size_t to, const std::string& with) {
        if (from > to) return false;
        std::map<std::size_t, std::pair<std::size_t, std::string>, std::greater<>> cuts;
        cuts[from] = {to, withLineBreaksOf(text_, with)};
        for (const auto& [path, one] : spans_) {
            if (one.anchor.empty() || one.begin <= from || one.end > to) continue;
            for (const auto& [unused, alias] : spans_)
                if (alias.begin >= to && json_.contains(Path(path)) &&
                    text_.compare(alias.begin, alias.end - alias.begin, '*' + one.anchor) == 0)
                    cuts[alias.begin] = {alias.end, flow(json_[Path(path)], alias)};
        }
        std::string text = text_;
        for (const auto& [at, cut] : cuts) text.replace(at, cut.first - at, cut.second);
        return read(std::move(text));
    }

    static std::vector<std::string> keysOf(const Json& map) {
        std::vector<std::string> keys;
        for (const auto& member : map.items()) keys.push_back(member.key());
        std::ranges::stable_sort(keys, {}, rankOfKey);
        return keys;
    }
    static std::string inQuotes(const std::string& text) {
        return scalarText(text, YAML_DOUBLE_QUOTED_SCALAR_STYLE);
    }
    static std::string onOneLine(const std::string& text) {
        return base::contains(text, '\n') ? inQuotes(text) : scalarText(text, styleOf(text, true));
    }
    static std::string indented(const std::string& lines, const std::string& indent) {
        std::string out;
        for (const std::string_view line : base::split(lines, '\n'))
            out.append(out.empty() ? "" : line.empty() ? "\n" : '\n' + indent).append(line);
        return out;
    }
    static bool takesLines(const Json& value) { return value.is_structured() && !value.empty(); }
    // One line, unless it is JSON and `like` begins a line.
    std::string flow(const Json& value, const YamlSpan& like) const {
        if (isJson_ && beginsLine(like.entry))
            return base::replaced(value.dump(static_cast<int>(mapStep_.size()), mapStep_[0]), "\n",
                                  '\n' + indentAt(like.entry));
        if (value.is_string() && !isJson_) {
            const auto& text = value.get_ref<const std::string&>();
            const bool plain = text.find_first_of(",[]{}?:") == text.npos;
            return plain ? onOneLine(text) : inQuotes(text);
        }
        if (isJson_ || !takesLines(value)) return value.dump();
        const auto item = [&](const Json& one) { return flow(one, like); };
        const auto member = [&](const std::string& key) {
            return item(key) + ": " + item(value[key]);
        };
        return value.is_array() ? '[' + base::joined(value, ", ", item) + ']'
                                : '{' + base::joined(keysOf(value), ", ", member) + '}';
    }
    std::string block(const Json& value, const std::string& indent) const {
        if (const auto* text = value.get_ptr<const std::string*>())
            return indented(scalarText(*text, styleOf(*text, false)), indent);
        if (!takesLines(value)) return value.dump();
        const auto item = [&](const Json& one) { return '-' + afterKey(one, indent, true); };
        const auto member = [&](const std::string& key) {
            return onOneLine(key) + afterKey(value[key], indent, false);
        };
        return value.is_array() ? base::joined(value, '\n' + indent, item)
                                : base::joined(keysOf(value), '\n' + indent, member);
    }
    std::string afterKey(const Json& value, const std::string& indent, bool isItem) const {
        if (!takesLines(value)) return (isItem ? " " : ": ") + block(value, indent);
        const std::string inner = indent + (isItem             ? "  "
                                            : value.is_array() ? listStep_
                                                               : mapStep_);
        return (isItem ? " " : ":\n" + inner) + block(value, inner);
    }

    bool setInSameStyle(const YamlSpan& at, const std::string& wanted) {
        const char first = at.keys.empty() && !isJson_ ? text_[at.begin] : ' ';
        if (first == '"') return splice(at.begin, at.end, inQuotes(wanted));
        if (first == '\'')
            return splice(at.begin, at.end, scalarText(wanted, YAML_SINGLE_QUOTED_SCALAR_STYLE));
        if (first != '|' && first != '>') return false;
        const std::string indent = indentAt(nextWord(lineEnd(at.begin)));
        std::string lines;
        for (const std::string_view line : base::split(wanted, '\n'))
            lines.append("\n").append(line.empty() ? "" : indent).append(line);
        if (wanted.ends_with('\n')) lines.pop_back();
        return splice(lineEnd(at.begin), at.end, lines);
    }

    // `one` is a map with one member, or a list with one item.
    bool insert(const Path& path, std::size_t index, const Json& one) {
        const std::vector<std::string> keys = span(path).keys;
        if (keys.empty() || index > keys.size()) return false;
        const YamlSpan beside = span(path / keys[index ? index - 1 : 0]);
        const std::string indent = indentAt(beside.entry);
        std::string gap = '\n' + indent;
        std::string added = beside.inFlow ? flow(one.front(), beside) : block(one, indent);
        if (beside.inFlow) gap = beginsLine(beside.entry) ? ',' + gap : ", ";
        if (beside.inFlow && one.is_object())
            added.insert(0, flow(one.begin().key(), beside) + ": ");
        if (index == 0) return splice(beside.entry, beside.entry, added + gap);
        const std::size_t end = beside.inFlow ? beside.end : lineEnd(beside.end);
        return splice(end, end, gap + added);
    }
    bool remove(const Path& path, const std::string& key) {
        const std::vector<std::string> keys = span(path).keys;
        const auto found = std::ranges::find(keys, key);
        if (found == keys.end() || keys.size() < 2) return false;
        const YamlSpan at = span(path / key);
        if (at.inFlow && key == keys.back()) return splice(span(path / found[-1]).end, at.end, "");
        if (at.inFlow) return splice(at.entry, span(path / found[1]).entry, "");
        if (!beginsLine(at.entry)) return splice(at.entry, nextWord(lineEnd(at.end)), "");
        return splice(lineStart(at.entry), std::min(text_.find('\n', at.end), text_.size() - 1) + 1,
                      "");
    }

    // In the order of the text, so that an anchor has its new value before its aliases are read.
    bool setMembers(const Path& path, const Json& wanted) {
        for (const std::string& key : span(path).keys)
            if (wanted.contains(key) && !set(path / key, wanted[key])) return false;
        for (const std::string& key : keysOf(wanted))
            if (!json_.contains(path / key) || json_[path / key] != wanted[key])
                if (!addMember(path, key, wanted)) return false;
        return std::ranges::all_of(keysOf(json_[path]), [&](const std::string& key) {
            return wanted.contains(key) || remove(path, key);
        });
    }
    bool addMember(const Path& path, const std::string& key, const Json& wanted) {
        const std::vector<std::string> keys = span(path).keys;
        std::size_t index = 0;
        for (std::size_t i = 0; i < keys.size(); ++i) {
            const Path old = path / keys[i];
            const bool renamed =
                !wanted.contains(keys[i]) && json_.contains(old) && json_[old] == wanted[key];
            if (renamed) return splice(span(old).entry, span(old).keyEnd, flow(key, {}));
            if (keys[i] == "<<" || rankOfKey(keys[i]) <= rankOfKey(key)) index = i + 1;
        }
        return insert(path, index, Json::object({{key, wanted[key]}}));
    }
    bool setItems(const Path& path, const Json& wanted) {
        const auto pairs = pairedItems(json_[path], wanted);
        std::vector<bool> stays(json_[path].size());
        for (const auto& [now, old] : pairs) stays[old] = true;
        for (std::size_t i = stays.size(); i-- > 0;)
            if (!stays[i] && !remove(path, std::to_string(i))) return false;
        for (std::size_t i = 0; i < wanted.size(); ++i)
            if (!(pairs.contains(i) ? set(path / i, wanted[i])
                                    : insert(path, i, Json::array({wanted[i]}))))
                return false;
        return true;
    }

    std::string text_;
    Json json_;
    YamlSpans spans_;
    bool isJson_ = false;
    std::string mapStep_ = "  ", listStep_; // The text indents so below a key.
};

int similarityOf(const Json& a, const Json& b) {
    if (a == b) return 100;
    int points = 1;
    if (a.is_object())
        for (const auto& [key, value] : a.items())
            if (b.contains(key) && b[key] == value)
                points += key == "name" || key == "metadata" ? 20 : 2;
    return points;
}

} // namespace

std::map<std::size_t, std::size_t> pairedItems(const Json& before, const Json& after) {
    constexpr std::size_t mostComparisons = 1'000'000;
    std::map<std::size_t, std::size_t> pairs;
    std::size_t n = before.size(), m = after.size();
    for (; n && m && (before[n - 1] == after[m - 1] || n * m > mostComparisons); --n, --m)
        pairs[m - 1] = n - 1;
    std::vector best(n + 1, std::vector<int>(m + 1)); // for the first i and j items
    for (std::size_t i = 0; i < n; ++i)
        for (std::size_t j = 0; j < m; ++j)
            best[i + 1][j + 1] = std::max(
                {best[i][j + 1], best[i + 1][j], best[i][j] + similarityOf(before[i], after[j])});
    for (; n && m; --n) {
        while (best[n][m] == best[n][m - 1]) --m;
        if (best[n][m] != best[n - 1][m]) pairs[--m] = n - 1;
    }
    return pairs;
}

std::string withLineBreaksOf(std::string_view text, const std::string& added) {
    return base::contains(text, "\r\n") ? base::replaced(added, "\n", "\r\n") : added;
}

std::optional<std::string> editedYaml(std::string text, const Json& wanted) {
    YamlEditor editor;
    if (!editor.read(std::move(text))) return std::nullopt;
    editor.learnStyle();
    return editor.set(YamlEditor::Path(), wanted) ? std::optional(editor.text()) : std::nullopt;
}

} // namespace maqueta::manifest
