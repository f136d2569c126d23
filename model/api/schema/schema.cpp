#include "api/schema/schema.h"

#include "api/schema/types.h"
#include "base/check.h"
#include "base/strings.h"

#include <algorithm>
#include <deque>
#include <map>
#include <tuple>
#include <utility>

namespace maqueta::api::schema {

// The build defines this function: see maqueta_embed() in CMakeLists.txt.
const std::map<std::string_view, std::string_view>& fieldFiles();

namespace {

constexpr std::pair<std::string_view, Leaf> leaves[] = {
    {"string", Leaf::String},       {"bool", Leaf::Bool},
    {"int32", Leaf::Int32},         {"int64", Leaf::Int64},
    {"double", Leaf::Double},       {"bytes", Leaf::Bytes},
    {"Quantity", Leaf::Quantity},   {"Time", Leaf::Time},
    {"MicroTime", Leaf::MicroTime}, {"IntOrString", Leaf::IntOrString},
    {"strings", Leaf::Strings},     {"any", Leaf::Any}};

// Types that Go calls otherwise than this table does.
std::string goNameOf(Leaf leaf, std::string_view base) {
    switch (leaf) {
    case Leaf::Double: return "float64";
    case Leaf::Bytes: return "[]uint8";
    case Leaf::Strings: return "[]string";
    default: return std::string(base);
    }
}

// "v2.MetricSpec" is MetricSpec in package v2, "events/Event" is Event in v1.
void nameStruct(Struct& record, std::string_view key) {
    const std::size_t dot = key.find('.');
    if (dot != std::string_view::npos) record.package = key.substr(0, dot);
    record.name = key.substr(key.find_first_of("./") + 1);
}

bool takePrefix(std::string_view& text, std::string_view prefix) {
    if (!text.starts_with(prefix)) return false;
    text.remove_prefix(prefix.size());
    return true;
}

class Table {
public:
    Table() {
        for (const char* file : {"fields.txt", "other_fields.txt"})
            text_ += base::replaced(fieldFiles().at(file), "\n    ", " ");
        std::vector<std::string_view> fields;
        for (const std::string_view line : base::wordsOf(text_, "\n")) {
            if (line.starts_with('#')) continue;
            const auto [name, list] = base::cut(line, ':');
            nameStruct(structs_.emplace_back(), name);
            byName_[name] = &structs_.back();
            fields.push_back(list);
        }
        for (std::size_t i = 0; i < fields.size(); ++i) readFields(structs_[i], fields[i]);
        for (Struct& record : structs_)
            std::sort(record.fields.begin(), record.fields.end(),
                      [](const Field& a, const Field& b) { return a.name < b.name; });
        for (const auto& group :
             {metaRules(), podRules(), volumeRules(), kindRules(), coreRules(), storageRules(),
              workloadRules(), networkRules(), accessRules(), extensionRules()})
            for (const RulesOfStruct& row : group) addRules(*byName_.at(row.name), row.rules);
    }
    const std::deque<Struct>& all() const { return structs_; }
    const Struct* find(std::string_view name) const {
        const auto at = byName_.find(name);
        return at == byName_.end() ? nullptr : at->second;
    }

private:
    void addRules(Struct& record, std::string_view text) {
        record.rules = readRules(record, text, byName_);
        for (const Rule& rule : record.rules)
            for (Field& field : record.fields)
                if (rule.gate && field.name == rule.path.front().field->name)
                    field.gate = rule.gate;
    }

    // "#7" or "#2.7" behind a name.
    static void readNumber(std::string_view& name, std::string& outer, std::uint8_t& number) {
        const auto [bare, numbers] = base::cut(name, '#');
        name = bare;
        if (numbers.empty()) return;
        for (const std::string_view digits : base::wordsOf(numbers, ".")) {
            number = base::wholeNumber<std::uint8_t>(digits).value_or(0);
            outer += static_cast<char>(number);
        }
        outer.pop_back();
    }

    void readFields(Struct& record, std::string_view fields) {
        std::uint8_t last = 0;
        for (const std::string_view padded : base::wordsOf(fields, ",")) {
            const std::string_view one = base::trimmed(padded);
            if (one.front() == '+') {
                // Structs are written before those that take them over.
                std::string_view name = one.substr(1);
                std::string none;
                std::uint8_t embedded = 0;
                readNumber(name, none, embedded);
                for (Field other : byName_.at(name)->fields) {
                    if (embedded != 0) other.outer.insert(0, 1, static_cast<char>(embedded));
                    record.fields.push_back(std::move(other));
                }
                last = embedded;
            } else {
                Field field = readField(one, last);
                if (field.outer.empty()) last = field.number;
                record.fields.push_back(std::move(field));
            }
        }
    }

    Field readField(std::string_view text, std::uint8_t last) const {
        Field field;
        auto [name, type] = base::cut(text, ' ');
        field.omitEmpty = name.ends_with('?');
        if (field.omitEmpty) name.remove_suffix(1);
        field.number = static_cast<std::uint8_t>(last + 1);
        readNumber(name, field.outer, field.number);
        field.name = name;
        field.since = versionIn(base::cut(type, '^').second).value_or(oldestVersion);
        type = base::cut(type, '^').first;
        if (type.ends_with('=')) {
            field.replaces = true;
            type.remove_suffix(1);
        }
        if (type.ends_with('!')) {
            field.retainKeys = true;
            type.remove_suffix(1);
        }
        std::tie(type, field.mergeKey) = base::cut(type, '@');
        if (takePrefix(type, "*"))
            field.shape = Shape::Pointer;
        else if (takePrefix(type, "[]"))
            field.shape = Shape::List;
        else if (takePrefix(type, "map:"))
            field.shape = Shape::Map;
        readLeaf(field, type);
        return field;
    }

    void readLeaf(Field& field, std::string_view type) const {
        const std::size_t colon = type.find(':');
        const std::string_view base = type.substr(0, colon);
        const auto* leaf = std::find_if(std::begin(leaves), std::end(leaves),
                                        [base](const auto& l) { return l.first == base; });
        if (leaf != std::end(leaves)) {
            field.leaf = leaf->second;
            field.elementType = goNameOf(field.leaf, base);
        } else {
            field.leaf = Leaf::Struct;
            field.record = byName_.at(base);
            field.elementType = field.record->package + "." + field.record->name;
        }
        if (colon != std::string_view::npos) {
            const std::string_view own = type.substr(colon + 1);
            // Most packages of the API are imported as v1.
            const bool named = base::contains(own, '.');
            field.elementType = named ? "" : own == "UID" ? "types." : "v1.";
            field.elementType += own;
        }
        field.goType = field.elementType;
        if (field.shape == Shape::List) field.goType = "[]" + field.elementType;
        if (field.shape == Shape::Map)
            field.goType = field.leaf == Leaf::Quantity ? "v1.ResourceList"
                                                        : "map[string]" + field.elementType;
    }

    std::string text_;           // `byName_` points into it.
    std::deque<Struct> structs_; // does not move its elements
    std::map<std::string_view, Struct*> byName_;
};

const Table& table() {
    static const Table instance;
    return instance;
}

} // namespace

const Field* Struct::find(std::string_view field) const {
    const auto at = std::lower_bound(fields.begin(), fields.end(), field,
                                     [](const Field& f, std::string_view n) { return f.name < n; });
    return at != fields.end() && at->name == field ? &*at : nullptr;
}

const std::deque<Struct>& allStructs() {
    return table().all();
}

const Struct* structOf(Kind kind) {
    return kind == Kind::Other ? nullptr : table().find(info(kind).name);
}

const Struct* findStruct(std::string_view name) {
    return table().find(name);
}

const Struct& structNamed(std::string_view name) {
    const Struct* found = table().find(name);
    MAQUETA_CHECK(found);
    return *found;
}

} // namespace maqueta::api::schema
