#include "yaml/yaml_scalar.h"

#include "base/bytes/base64.h"
#include "base/strings.h"
#include "base/utf8.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <chrono>
#include <cmath>
#include <optional>

#include <re2/re2.h>

namespace maqueta::manifest {

using base::Json;

namespace {

constexpr std::string_view yamlTagPrefix = "tag:yaml.org,2002:";

struct Word {
    std::string_view name;
    int meaning; // 1 true, 0 false, -1 null
};
constexpr std::array<Word, 26> words{
    {{"y", 1},    {"Y", 1},  {"yes", 1},   {"Yes", 1},   {"YES", 1},   {"true", 1}, {"True", 1},
     {"TRUE", 1}, {"on", 1}, {"On", 1},    {"ON", 1},    {"n", 0},     {"N", 0},    {"no", 0},
     {"No", 0},   {"NO", 0}, {"false", 0}, {"False", 0}, {"FALSE", 0}, {"off", 0},  {"Off", 0},
     {"OFF", 0},  {"~", -1}, {"null", -1}, {"Null", -1}, {"NULL", -1}}};

// Go's strconv.ParseInt and ParseUint with base 0: 0x, 0o, 0b, and 0 for octal.
std::optional<Json> integerOf(std::string_view text) {
    const bool negative = text.starts_with('-');
    if (negative || text.starts_with('+')) text.remove_prefix(1);
    int base = 10;
    if (text.size() > 1 && text[0] == '0') {
        const char kind = static_cast<char>(text[1] | 0x20);
        base = kind == 'x' ? 16 : kind == 'b' ? 2 : 8;
        text.remove_prefix(kind == 'x' || kind == 'b' || kind == 'o' ? 2 : 1);
    }
    std::uint64_t size = 0;
    const char* last = text.data() + text.size();
    const auto read = std::from_chars(text.data(), last, size, base);
    if (text.empty() || read.ec != std::errc() || read.ptr != last) return std::nullopt;
    constexpr std::uint64_t most = INT64_MAX;
    if (!negative && size > most) return Json(size);
    if (negative && size > most + 1) return std::nullopt;
    return Json(static_cast<std::int64_t>(negative ? 0 - size : size));
}

// A double as Go writes it into JSON and reads it back: whole numbers come back whole.
Json numberOf(double value) {
    constexpr double limit = 9223372036854775808.0; // 2^63
    if (value == std::trunc(value) && value >= -limit && value < limit)
        return static_cast<std::int64_t>(value);
    return value;
}

std::optional<Json> floatOf(std::string_view text) {
    // from_chars() would also take "inf" and "nan".
    if (text.find_first_not_of("0123456789.eE+-") != text.npos || text.starts_with("+-")) return {};
    if (text[0] == '+') text.remove_prefix(1);
    double value = 0;
    const auto read = std::from_chars(text.data(), text.data() + text.size(), value);
    if (text.empty() || read.ptr != text.data() + text.size()) return std::nullopt;
    if (read.ec == std::errc::result_out_of_range) {
        const std::size_t e = text.find_first_of("eE");
        const bool tiny = e != text.npos && text[e + 1] == '-';
        if (!tiny) return std::nullopt;
        value = 0;
    }
    return numberOf(value);
}

std::optional<Json> wordOf(std::string_view text) {
    if (text.empty()) return Json();
    const Word* word = base::findBy(words, &Word::name, text);
    if (!word) return std::nullopt;
    return word->meaning < 0 ? Json() : Json(word->meaning == 1);
}

std::optional<Json> resolve(std::string_view text) {
    if (text.empty()) return Json();
    const char first = text[0];
    if (base::isDigit(first) || first == '-' || first == '+') {
        std::string plain;
        if (base::contains(text, '_')) {
            plain = base::replaced(text, "_", "");
            text = plain;
        }
        if (std::optional<Json> whole = integerOf(text)) return whole;
        return floatOf(text);
    }
    if (first == '.') return floatOf(text);
    constexpr std::string_view wordStarts = "yYnNtTfFoO~";
    return !base::contains(wordStarts, first) ? std::nullopt : wordOf(text);
}

// .inf and .nan in all their spellings, which JSON cannot hold.
bool isInfiniteOrNan(std::string_view text) {
    if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
    return text == ".inf" || text == ".Inf" || text == ".INF" || text == ".nan" || text == ".NaN" ||
           text == ".NAN";
}

// The dates and times that Go's YAML knows: 2001-1-2, 2001-1-2 3:4:5.6, 2001-1-2T3:4:5.6Z or
// +07:00.
bool isTimestamp(std::string_view text) {
    if (text.size() < 8 || text[4] != '-') return false;
    static const std::string clock = R"((?:[01]?\d|2[0-3])(?::[0-5]?\d){2}(?:\.\d*)?)";
    static const RE2 form(R"((\d{4})-(\d\d?)-(\d\d?)(?: )" + clock + "|[Tt]" + clock +
                          R"((?:Z|[-+]\C\C:\C\C))?)");
    int year = 0, month = 0, day = 0;
    return RE2::FullMatch({text.data(), text.size()}, form, &year, &month, &day) &&
           (std::chrono::year(year) / month / day).ok();
}

// Older readers take 1:30 for a number.
bool isBase60(std::string_view text) {
    static const RE2 form(R"([-+]?\d[\d_]*(:[0-5]?\d)+(\.[\d_]*)?)");
    return base::contains(text, ':') && RE2::FullMatch({text.data(), text.size()}, form);
}

} // namespace

Json plainScalar(std::string_view text) {
    if (std::optional<Json> value = resolve(text)) return *std::move(value);
    return std::string(text);
}

base::Result<Json> taggedScalar(std::string_view text, std::string_view tag) {
    if (tag.starts_with(yamlTagPrefix))
        tag.remove_prefix(yamlTagPrefix.size());
    else if (tag.starts_with("!!"))
        tag.remove_prefix(2);
    else if (!tag.empty()) // the application's own tags, and "!", mean a string here
        return Json(std::string(text));

    if (tag == "str") return Json(std::string(text));
    if (tag == "binary") {
        std::optional<std::string> bytes = base::decodeBase64(text);
        if (!bytes)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "!!binary must be followed by base64 data")});
        if (base::invalidUtf8At(*bytes) != std::string::npos)
            return base::refusal({MAQUETA_TEXT(
                "Refusals", "!!binary data that is not UTF-8 text has no form in JSON")});
        return Json(*std::move(bytes));
    }
    if (isInfiniteOrNan(text) && (tag.empty() || tag == "float"))
        return base::refusal({MAQUETA_TEXT("Refusals", "the number {number} has no form in JSON"),
                              {{"number", std::string(text)}}});
    Json value = plainScalar(text);
    const bool fits = tag == "int"     ? value.is_number_integer()
                      : tag == "float" ? value.is_number()
                      : tag == "bool"  ? value.is_boolean()
                      : tag == "null"  ? value.is_null()
                                       : true;
    if (!fits)
        return base::refusal({MAQUETA_TEXT("Refusals", "cannot read '{text}' as !!{tag}"),
                              {{"text", base::excerpt(text)}, {"tag", std::string(tag)}}});
    return tag == "timestamp" ? Json(std::string(text)) : value;
}

bool isPlainString(std::string_view text) {
    return !resolve(text) && !isInfiniteOrNan(text) && !isTimestamp(text) && !isBase60(text);
}

base::Result<std::string> scalarKey(const Json& key) {
    if (key.is_string()) return key.get<std::string>();
    if (key.is_null())
        return base::refusal(
            {MAQUETA_TEXT("Refusals", "a key must not be null; write it in quotes")});
    return key.dump();
}

} // namespace maqueta::manifest
