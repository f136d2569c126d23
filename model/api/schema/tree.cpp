#include "api/schema/tree.h"

#include "api/schema/times.h"
#include "base/quantity.h"
#include "base/strings.h"

#include <limits>
#include <optional>

namespace maqueta::api::schema {
namespace {

using base::Json;

// Names the first part of Go's layout that a time does not have, and the text from there on.
std::string misfitOfTime(std::string_view text, bool micro) {
    using base::isDigit;
    const auto misfit = [&](std::string_view part) {
        return "\"" + std::string(text) + "\" as \"" + std::string(part) + "\"";
    };
    for (const std::string_view part :
         {"2006", "-", "01", "-", "02", "T", "15", ":", "04", ":", "05", micro ? ".000000" : ""}) {
        for (std::size_t i = 0; i < part.size(); ++i)
            if (i >= text.size() || (isDigit(part[i]) ? !isDigit(text[i]) : part[i] != text[i]))
                return misfit(part);
        text.remove_prefix(part.size());
    }
    return text.empty() || isDigit(text.front()) ? misfit("Z07:00") : "";
}

std::string_view goKind(const Json& value) {
    if (value.is_object()) return "object";
    if (value.is_array()) return "array";
    if (value.is_string()) return "string";
    if (value.is_boolean()) return "bool";
    return "number";
}

bool isInt32(const Json& number) {
    if (number.is_number_unsigned())
        return number.get<std::uint64_t>() <= std::numeric_limits<std::int32_t>::max();
    const auto value = number.get<std::int64_t>();
    return value >= std::numeric_limits<std::int32_t>::min() &&
           value <= std::numeric_limits<std::int32_t>::max();
}

bool isInt64(const Json& number) {
    return !number.is_number_unsigned() ||
           number.get<std::uint64_t>() <=
               static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
}

// What a Go value without a pointer cannot tell from an absent one.
bool isZero(const Json& value) {
    switch (value.type()) {
    case Json::value_t::null: return true;
    case Json::value_t::string: return value.get_ref<const std::string&>().empty();
    case Json::value_t::boolean: return !value.get<bool>();
    case Json::value_t::number_integer:
    case Json::value_t::number_unsigned: return value.get<std::int64_t>() == 0;
    case Json::value_t::number_float: return value.get<double>() == 0;
    case Json::value_t::array:
    case Json::value_t::object: return value.empty();
    default: return false;
    }
}

// A pointer tells an empty value from none. An empty struct that the API requires says something,
// too: `podSelector: {}` selects every pod.
bool staysWhenEmpty(const Field& field, const Json& value) {
    if (field.shape == Shape::Pointer) return !value.is_null();
    return field.shape == Shape::Plain && field.leaf == Leaf::Struct && !field.omitEmpty;
}

// Where Go's decoder stops (encoding/base64, StdEncoding); nothing when the text is sound.
std::optional<std::size_t> firstWrongBase64(std::string_view text) {
    const auto isSkipped = [](char c) { return c == '\n' || c == '\r'; };
    std::size_t digits = 0;
    for (std::size_t i = 0; i < text.size(); ++i) {
        if (isSkipped(text[i])) continue;
        if (base::isLetter(text[i]) || base::contains("0123456789+/", text[i])) {
            ++digits;
            continue;
        }
        // "=" ends the text: one behind three digits, two behind two.
        if (text[i] != '=' || digits % 4 < 2) return i;
        std::size_t missing = 4 - digits % 4 - 1;
        for (++i; i < text.size(); ++i) {
            if (isSkipped(text[i])) continue;
            if (missing == 0) return i;
            if (text[i] != '=') return i - 1;
            --missing;
        }
        return missing == 0 ? std::nullopt : std::optional(text.size());
    }
    return digits % 4 == 0 ? std::nullopt : std::optional(text.size() - digits % 4);
}

// Says where a value stands. Its texts are put together only for what is wrong or unknown.
struct Spot {
    const Spot* outer = nullptr;
    const Struct* owner = nullptr; // It is set when the value is a field of that struct.
    std::string_view name = {};
    std::optional<std::size_t> index = {};

    // Gives "spec.containers[0].name".
    std::string place() const {
        if (!outer) return std::string(name);
        if (index) return outer->place() + "[" + std::to_string(*index) + "]";
        return outer->place().append(".").append(name);
    }
    // Gives "spec.containers.name", as Go does.
    std::string path() const {
        if (!outer) return std::string(name);
        return owner ? outer->path().append(".").append(name) : outer->path();
    }
    std::string where() const {
        return owner ? "struct field " + owner->name + "." + path() : outer->where();
    }
};

class Reader {
public:
    explicit Reader(std::vector<std::string>* unknown, bool dropsWrong = false)
        : unknown_(unknown), dropsWrong_(dropsWrong) {}

    Json readStruct(const Json& in, const Struct& type, const Spot* outer = nullptr) {
        Json::object_t out;
        for (const auto& [name, value] : in.get_ref<const Json::object_t&>()) {
            const Spot spot{outer, &type, name};
            const Field* field = type.find(name);
            if (!field) {
                if (unknown_) unknown_->push_back(spot.place());
                out.emplace_hint(out.end(), name, value);
                continue;
            }
            if (value.is_null()) continue;
            Json read = readField(value, *field, spot);
            if (failed() && dropsWrong_) {
                error_.reset();
                continue;
            }
            if (failed()) {
                if (wrong_.empty()) wrong_ = spot.place();
                return out;
            }
            if (staysWhenEmpty(*field, read) || !isZero(read))
                out.emplace_hint(out.end(), name, std::move(read));
        }
        return out;
    }
    bool failed() const { return error_.has_value(); }
    std::string takeError() { return std::move(*error_); }
    const std::string& wrongField() const { return wrong_; }
    void mismatch(const Json& value, const std::string& where, const std::string& goType,
                  bool number = false) {
        if (failed()) return;
        std::string found(goKind(value));
        if (number) found += " " + value.dump();
        error_ = "json: cannot unmarshal " + found + " into Go " + where + " of type " + goType;
    }

private:
    Json readField(const Json& value, const Field& field, const Spot& spot) {
        if (field.shape == Shape::List) {
            if (!value.is_array()) return mismatch(value, spot.where(), field.goType), Json();
            Json out = Json::array();
            for (std::size_t i = 0; i < value.size() && !failed(); ++i) {
                const Spot item{.outer = &spot, .index = i};
                out.push_back(readLeaf(value[i], field, field.elementType, item));
                if (failed() && wrong_.empty()) wrong_ = item.place();
            }
            return out;
        }
        if (field.shape == Shape::Map) {
            if (!value.is_object()) return mismatch(value, spot.where(), field.goType), Json();
            Json out = Json::object();
            for (const auto& [name, one] : value.items()) {
                if (failed()) break;
                out[name] = readLeaf(one, field, field.elementType, {.outer = &spot, .name = name});
                if (failed() && wrong_.empty())
                    wrong_ = spot.place().append("[").append(name).append("]");
            }
            return out;
        }
        return readLeaf(value, field, field.goType, spot);
    }

    Json readLeaf(const Json& value, const Field& field, const std::string& goType,
                  const Spot& spot) {
        switch (field.leaf) {
        case Leaf::Struct:
            if (value.is_null()) return Json::object();
            if (!value.is_object()) return mismatch(value, spot.where(), goType), Json();
            return readStruct(value, *field.record, &spot);
        case Leaf::String:
            if (value.is_null()) return "";
            if (!value.is_string()) mismatch(value, spot.where(), goType);
            return value;
        case Leaf::Bool:
            if (value.is_null()) return false;
            if (!value.is_boolean()) mismatch(value, spot.where(), goType);
            return value;
        case Leaf::Int32:
        case Leaf::Int64: return readNumber(value, field, goType, spot);
        case Leaf::Double:
            if (!value.is_number() && !value.is_null()) mismatch(value, spot.where(), goType);
            return value;
        case Leaf::Bytes: return readBytes(value, goType, spot);
        case Leaf::Strings: return readStrings(value, goType, spot);
        case Leaf::Quantity: return readQuantity(value);
        case Leaf::Time:
        case Leaf::MicroTime: return readTime(value, field.leaf == Leaf::MicroTime);
        case Leaf::IntOrString:
            if (value.is_string()) return value;
            if (!value.is_number_integer())
                mismatch(value, "value", "int32", value.is_number());
            else if (!isInt32(value))
                mismatch(value, "value", "int32", true);
            return value;
        case Leaf::Any: break;
        }
        return value;
    }

    Json readNumber(const Json& value, const Field& field, const std::string& goType,
                    const Spot& spot) {
        if (value.is_null()) return 0;
        if (!value.is_number())
            mismatch(value, spot.where(), goType);
        else if (!value.is_number_integer() ||
                 !(field.leaf == Leaf::Int32 ? isInt32(value) : isInt64(value)))
            mismatch(value, spot.where(), goType, true);
        return value;
    }

    // encoding/json decodes them with the standard alphabet, and passes over line breaks.
    Json readBytes(const Json& value, const std::string& goType, const Spot& spot) {
        if (value.is_null()) return "";
        if (!value.is_string()) {
            mismatch(value, spot.where(), goType);
            return value;
        }
        if (const auto wrong = firstWrongBase64(value.get_ref<const std::string&>()))
            error_ = "illegal base64 data at input byte " + std::to_string(*wrong);
        return value;
    }

    Json readStrings(const Json& value, const std::string& goType, const Spot& spot) {
        if (value.is_null()) return Json::array();
        if (!value.is_array()) {
            mismatch(value, spot.where(), goType);
            return value;
        }
        Json out = value;
        for (Json& one : out) {
            if (one.is_null()) one = "";
            if (!one.is_string()) mismatch(one, spot.where(), "string");
        }
        return out;
    }

    Json readQuantity(const Json& value) {
        if (value.is_null()) return "0";
        if (!value.is_string() && !value.is_number()) {
            mismatch(value, "value", "string");
            return value;
        }
        const auto quantity =
            base::Quantity::parse(value.is_string() ? value.get<std::string>() : value.dump());
        if (!quantity) {
            error_ = quantity.error().message;
            return value;
        }
        return quantity->text();
    }

    Json readTime(const Json& value, bool micro) {
        if (value.is_null()) return nullptr;
        if (!value.is_string()) {
            mismatch(value, "value", "string");
            return value;
        }
        const auto& text = value.get_ref<const std::string&>();
        sim::Time time;
        if (text == "0001-01-01T00:00:00Z") return nullptr; // Go's zero time
        const std::string misfit = misfitOfTime(text, micro);
        if (!misfit.empty() || !sim::parseRfc3339(text, time)) {
            const char* layout =
                micro ? "2006-01-02T15:04:05.000000Z07:00" : "2006-01-02T15:04:05Z07:00";
            error_ = "parsing time \"" + text + "\" as \"" + layout + "\": cannot parse " +
                     (misfit.empty() ? "\"" + text + R"(" as "2006")" : misfit);
            return value;
        }
        return micro ? rfc3339Micro(time) : sim::rfc3339(time);
    }

    std::vector<std::string>* unknown_;
    bool dropsWrong_;
    std::optional<std::string> error_;
    std::string wrong_; // the innermost field that the error is about
};

Json emptyOf(const Field& field) {
    if (field.shape != Shape::Plain) return nullptr;
    switch (field.leaf) {
    case Leaf::String: return "";
    case Leaf::Bool: return false;
    case Leaf::Int32:
    case Leaf::Int64:
    case Leaf::Double:
    case Leaf::IntOrString: return 0;
    case Leaf::Quantity: return "0";
    case Leaf::Struct: return Json::object();
    case Leaf::Time:
    case Leaf::MicroTime:
    case Leaf::Bytes:
    case Leaf::Strings:
    case Leaf::Any: break;
    }
    return nullptr;
}

// Go's omitempty has no effect on structs, and a time is one.
bool printsEmpty(const Field& field) {
    if (!field.omitEmpty) return true;
    return field.shape == Shape::Plain &&
           (field.leaf == Leaf::Struct || field.leaf == Leaf::Time ||
            field.leaf == Leaf::MicroTime || field.leaf == Leaf::Quantity ||
            field.leaf == Leaf::IntOrString);
}

template <class F>
void forEachStruct(Json& value, const Field& field, F&& f) {
    if (field.leaf != Leaf::Struct) return;
    if (value.is_array() || field.shape == Shape::Map)
        for (Json& element : value) f(element, *field.record);
    else if (value.is_object())
        f(value, *field.record);
}

} // namespace

base::Result<Json> read(const Json& in, const Struct& type, std::vector<std::string>* unknown,
                        std::string* wrongField) {
    Reader reader(unknown);
    if (!in.is_object()) {
        reader.mismatch(in, "value", type.package + "." + type.name);
        return base::Error{reader.takeError()};
    }
    Json out = reader.readStruct(in, type);
    if (!reader.failed()) return out;
    if (wrongField) *wrongField = reader.wrongField();
    return base::Error{reader.takeError()};
}

Json readWhatFits(const Json& in, const Struct& type) {
    return in.is_object() ? Reader(nullptr, true).readStruct(in, type) : Json::object();
}

void addEmpty(Json& tree, const Struct& type) {
    if (!tree.is_object()) return;
    for (const Field& field : type.fields) {
        auto at = tree.find(field.name);
        if (at == tree.end()) {
            if (!printsEmpty(field)) continue;
            at = tree.emplace(field.name, emptyOf(field)).first;
        }
        forEachStruct(*at, field, addEmpty);
    }
}

void dropUnknown(Json& tree, const Struct& type) {
    if (!tree.is_object()) return;
    for (auto at = tree.begin(); at != tree.end();) {
        const Field* field = type.find(at.key());
        if (field) {
            forEachStruct(*at, *field, dropUnknown);
            ++at;
        } else {
            at = tree.erase(at);
        }
    }
}

Json leftover(const Json& whole, const Json& known) {
    if (whole.is_object() && known.is_object()) {
        Json left;
        for (const auto& [name, value] : whole.items()) {
            const auto at = known.find(name);
            Json rest = at == known.end() ? value : leftover(value, *at);
            if (at == known.end() || !rest.is_null()) left[name] = std::move(rest);
        }
        return left;
    }
    if (whole.is_array() && known.is_array() && whole.size() == known.size()) {
        Json left = Json::array();
        bool any = false;
        for (std::size_t i = 0; i < whole.size(); ++i) {
            left.push_back(leftover(whole[i], known[i]));
            any = any || !left.back().is_null();
        }
        return any ? left : Json();
    }
    return {};
}

void fillIn(Json& known, const Json& left) {
    if (known.is_object() && left.is_object()) {
        for (const auto& [name, value] : left.items()) {
            const auto at = known.find(name);
            if (at == known.end())
                known[name] = value;
            else
                fillIn(*at, value);
        }
    } else if (known.is_array() && left.is_array() && known.size() == left.size()) {
        for (std::size_t i = 0; i < left.size(); ++i) fillIn(known[i], left[i]);
    }
}

} // namespace maqueta::api::schema
