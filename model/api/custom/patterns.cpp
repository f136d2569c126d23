#include "api/custom/patterns.h"

#include "api/validation/addresses.h"
#include "base/strings.h"

#include <re2/re2.h>

#include <algorithm>
#include <charconv>

namespace maqueta::api::custom {
namespace {

std::string keepingOnly(std::string text, std::string_view kept) {
    std::erase_if(text, [&](char c) { return !base::contains(kept, c); });
    return text;
}

int numberIn(std::string_view digits) {
    int number = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), number);
    return number;
}

bool beginsWithRealDay(const std::string& text) {
    constexpr int days[] = {31, 28, 31, 30, 31, 30, 31, 31, 30, 31, 30, 31};
    const int year = numberIn(text), month = numberIn(text.substr(5));
    const int day = numberIn(text.substr(8));
    const bool leapDay = month == 2 && year % 4 == 0 && (year % 100 != 0 || year % 400 == 0);
    return month >= 1 && month <= 12 && day >= 1 && day <= days[month - 1] + (leapDay ? 1 : 0);
}

bool hasShortLabels(const std::string& name) {
    for (const std::string_view label : base::split(name, '.'))
        if (label.size() > 63) return false;
    return name.size() <= 255;
}

bool isDottedAddress(const std::string& text) {
    return base::contains(text, '.') && parseIp(text);
}

// Unlike the other formats, this one allows no zeros before a decimal number, and no long group.
bool isColonAddress(const std::string& text) {
    return base::contains(text, ':') && parseIp(text) &&
           !RE2::PartialMatch(text, R"(\.0\d|:0\d+\.|[^:.]{5})");
}

bool isAddressBlock(const std::string& text) {
    return parseCidr(text).has_value();
}

bool isBookNumber(const std::string& text) {
    const std::string digits = keepingOnly(text, "0123456789X");
    const bool old = digits.size() == 10;
    int sum = 0, place = 0;
    for (const char c : digits) {
        ++place;
        sum += (c == 'X' ? 10 : c - '0') * (old ? place : place % 2 == 0 ? 3 : 1);
    }
    return sum % (old ? 11 : 10) == 0;
}

bool isCardNumber(const std::string& text) {
    const std::string digits = keepingOnly(text, "0123456789");
    const RE2 issuers(R"(4\d{12}(\d{3})?|5[1-5]\d{14}|6(011|5\d\d)\d{12}|3[47]\d{13})"
                      R"(|3(0[0-5]|[68]\d)\d{11}|(2131|1800|35\d{3})\d{11})");
    int sum = 0;
    for (std::size_t i = 0; i < digits.size(); ++i) {
        const int value = (digits[i] - '0') * ((digits.size() - i) % 2 == 0 ? 2 : 1);
        sum += value / 10 + value % 10;
    }
    return sum % 10 == 0 && RE2::FullMatch(digits, issuers);
}

struct TextFormat {
    std::string_view name;
    // The whole text matches this. The marks of `formatParts` stand for longer patterns.
    std::string_view shape;
    bool (*also)(const std::string&) = nullptr;
};

// A part may use those after it.
constexpr std::pair<std::string_view, std::string_view> formatParts[] = {
    {"<tone>", R"(\s*(25[0-5]|2[0-4]\d|1\d\d|[1-9]?\d)\s*)"},
    {"<hex>", "[0-9a-fA-F]"},
    {"<sign>", R"([0-9\pS\pL])"},
    {"<mailbox>", R"((<atoms>|"[^"]+")@<atoms>)"},
    {"<atoms>", R"(<atom>(\.<atom>)*)"},
    {"<atom>", R"([^\x00-\x20\x7f()<>\[\]:;@\\,".]+)"},
    {"<isbn10>", R"([\s-]*(\d[\s-]*){9}[\dX][\s-]*)"},
    {"<isbn13>", R"([\s-]*(\d[\s-]*){13})"},
    {"<64>", "[A-Za-z0-9+/]"}};

constexpr TextFormat textFormats[] = {
    {"bsonobjectid", "<hex>{24}"},
    {"byte", "(<64>{4})*(<64>{2}==|<64>{3}=|<64>{4})"},
    {"cidr", ".*", isAddressBlock},
    {"creditcard", "(?s).*", isCardNumber},
    {"date", R"(\d{4}-\d\d-\d\d)", beginsWithRealDay},
    {"datetime",
     R"((?i)\d{4}-\d\d-\d\dt([01]\d|2[0-3]):[0-5]\d:[0-5]\d(.\d+)?(z|[+-]\d\d:\d\d)(t.*)?)",
     beginsWithRealDay},
    {"duration",
     R"([+-]?(0|((\d+\.?\d*|\.\d+)([nuµμm]?s|m|h))+)|(?i:.*\d\s*(([nuµm]?s|m|hr?|d|wk?))"
     R"(([^a-zµ].*)?|(nano|micro|milli|sec|min|hour|day|week).*)))"},
    {"email", R"(\s*(<mailbox>|[^<>@,]*<<mailbox>>)\s*)"},
    {"hexcolor", "#?(<hex>{3}|<hex>{6})"},
    {"hostname", R"(<sign>-?<sign>*|(<sign>((<sign>|-)*<sign>)?\.)+[\pL]{2,})", hasShortLabels},
    {"ipv4", ".*", isDottedAddress},
    {"ipv6", ".*", isColonAddress},
    {"isbn", "<isbn10>|<isbn13>", isBookNumber},
    {"isbn10", "<isbn10>", isBookNumber},
    {"isbn13", "<isbn13>", isBookNumber},
    {"mac", R"(<hex>{2}((:<hex>{2}){5}|(:<hex>{2}){7}|(:<hex>{2}){19}|(-<hex>{2}){5})"
            R"(|(-<hex>{2}){7}|(-<hex>{2}){19})|<hex>{4}((\.<hex>{4}){2,3}|(\.<hex>{4}){9}))"},
    {"password", "(?s).*"},
    {"rgbcolor", R"(rgb\(<tone>,<tone>,<tone>\))"},
    {"ssn", R"(\d{3}[- ]\d\d[- ]\d{4})"},
    {"uri", R"(\*|(/|[a-zA-Z][a-zA-Z0-9+.-]*:(//([^/?\s]*@)?(\[[^\]]*\]|[^/?:\s]*)(:\d*)?/?)"
            R"(|/?[^/\x00-\x1f]|/?$))([^%?\x00-\x1f]|%<hex>{2})*(\?[^\x00-\x1f]*)?)"},
    {"uuid", "<hex>{8}(-?<hex>{4}){3}-?<hex>{12}"},
    {"uuid3", "<hex>{8}-?<hex>{4}-?3<hex>{3}-?<hex>{4}-?<hex>{12}"},
    {"uuid4", "<hex>{8}-?<hex>{4}-?4<hex>{3}-?[89abAB]<hex>{3}-?<hex>{12}"},
    {"uuid5", "<hex>{8}-?<hex>{4}-?5<hex>{3}-?[89abAB]<hex>{3}-?<hex>{12}"}};

// Dashes in the name do not count: "date-time" is "datetime".
const TextFormat* findTextFormat(std::string_view format) {
    return base::findBy(textFormats, &TextFormat::name, base::replaced(format, "-", ""));
}

std::string_view goWordsFor(RE2::ErrorCode code) {
    switch (code) {
    case RE2::ErrorBadEscape: return "invalid escape sequence";
    case RE2::ErrorBadCharClass:
    case RE2::ErrorBadCharRange: return "invalid character class range";
    case RE2::ErrorMissingBracket: return "missing closing ]";
    case RE2::ErrorMissingParen: return "missing closing )";
    case RE2::ErrorUnexpectedParen: return "unexpected )";
    case RE2::ErrorTrailingBackslash: return "trailing backslash at end of expression";
    case RE2::ErrorRepeatArgument: return "missing argument to repetition operator";
    case RE2::ErrorRepeatSize: return "invalid repeat count";
    case RE2::ErrorRepeatOp: return "invalid nested repetition operator";
    case RE2::ErrorBadPerlOp: return "invalid or unsupported Perl syntax";
    case RE2::ErrorBadNamedCapture: return "invalid named capture";
    default: return "expression too large";
    }
}

} // namespace

const RE2& Patterns::compiled(const std::string& pattern) {
    auto& known = compiled_[pattern];
    if (!known) known = std::make_shared<const RE2>(pattern, RE2::Quiet);
    return *known;
}

std::string Patterns::whyInvalid(const std::string& pattern) {
    const RE2& made = compiled(pattern);
    if (made.ok()) return {};
    return std::string("error parsing regexp: ").append(goWordsFor(made.error_code())) + ": `" +
           made.error_arg() + "`";
}

bool Patterns::isFoundIn(const std::string& pattern, const std::string& text) {
    return RE2::PartialMatch(text, compiled(pattern));
}

bool Patterns::hasFormat(const std::string& text, std::string_view format) {
    const TextFormat* known = findTextFormat(format);
    if (!known) return true;
    std::string shape(known->shape);
    for (const auto& [mark, part] : formatParts) shape = base::replaced(shape, mark, part);
    return RE2::FullMatch(text, compiled(shape)) && (!known->also || known->also(text));
}

bool isKnownFormat(std::string_view format) {
    return findTextFormat(format) != nullptr;
}

} // namespace maqueta::api::custom
