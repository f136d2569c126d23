#include "api/validation/name_rules.h"

#include <algorithm>
#include <cstdio>

namespace maqueta::api {
namespace {

constexpr std::string_view labelPattern = "[a-z0-9]([-a-z0-9]*[a-z0-9])?";
constexpr std::string_view qualifiedPattern = "([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9]";

bool isLower(char c) {
    return base::isLower(c) || base::isDigit(c);
}

bool isDnsLabel(std::string_view name) {
    return !name.empty() && isLower(name.front()) && isLower(name.back()) &&
           std::all_of(name.begin(), name.end(), [](char c) { return isLower(c) || c == '-'; });
}

bool isDnsSubdomain(std::string_view name) {
    while (true) {
        const std::size_t dot = name.find('.');
        if (!isDnsLabel(name.substr(0, dot))) return false;
        if (dot == std::string_view::npos) return true;
        name.remove_prefix(dot + 1);
    }
}

std::string maxLength(std::size_t length) {
    return "must be no more than " + std::to_string(length) + " characters";
}

// "... (e.g. 'a',  or 'b', regex used for validation is 'r')": the odd spaces are Kubernetes' own.
std::string withPattern(std::string_view message, std::string_view pattern,
                        std::initializer_list<std::string_view> examples) {
    return std::string(message) + " (e.g. '" + joined(examples, "',  or '") +
           "', regex used for validation is '" + std::string(pattern) + "')";
}

std::string subdomainPattern() {
    const std::string label(labelPattern);
    return label + "(\\." + label + ")*";
}

} // namespace

bool isAlphanumeric(char c) {
    return base::isLetter(c) || base::isDigit(c);
}

bool isMadeOf(std::string_view text, std::string_view others) {
    return std::ranges::all_of(
        text, [&](char c) { return isAlphanumeric(c) || base::contains(others, c); });
}

bool isWord(std::string_view text, std::string_view others) {
    return !text.empty() && isAlphanumeric(text.front()) && isAlphanumeric(text.back()) &&
           isMadeOf(text, others);
}

std::string aggregated(const Complaints& complaints) {
    const std::string all = joined(complaints, ", ");
    return complaints.size() > 1 ? "[" + all + "]" : all;
}

Complaints asOne(const Complaints& complaints, std::string_view separator) {
    if (complaints.empty()) return {};
    return {joined(complaints, separator)};
}

Complaints resourceWordErrors(std::string_view word) {
    return asOne(dns1035LabelErrors(word));
}

Complaints kindNameErrors(std::string_view name) {
    Complaints wrong = resourceWordErrors(base::lowerCase(name));
    for (std::string& why : wrong)
        why.insert(0, "may have mixed case, but should otherwise match: ");
    return wrong;
}

Complaints dns1123LabelErrors(std::string_view name) {
    Complaints wrong;
    if (name.size() > 63) wrong.push_back(maxLength(63));
    if (isDnsLabel(name)) return wrong;
    if (isDnsSubdomain(name)) {
        wrong.emplace_back("must not contain dots");
        return wrong;
    }
    wrong.push_back(withPattern(
        "a lowercase RFC 1123 label must consist of lower case alphanumeric characters or '-', "
        "and must start and end with an alphanumeric character",
        labelPattern, {"my-name", "123-abc"}));
    return wrong;
}

Complaints dns1123SubdomainErrors(std::string_view name) {
    Complaints wrong;
    if (name.size() > 253) wrong.push_back(maxLength(253));
    if (!isDnsSubdomain(name))
        wrong.push_back(withPattern(
            "a lowercase RFC 1123 subdomain must consist of lower case alphanumeric characters, "
            "'-' or '.', and must start and end with an alphanumeric character",
            subdomainPattern(), {"example.com"}));
    return wrong;
}

Complaints dns1035LabelErrors(std::string_view name) {
    Complaints wrong;
    if (name.size() > 63) wrong.push_back(maxLength(63));
    if (!isDnsLabel(name) || !base::isLower(name.front()))
        wrong.push_back(withPattern(
            "a DNS-1035 label must consist of lower case alphanumeric characters or '-', start "
            "with an alphabetic character, and end with an alphanumeric character",
            "[a-z]([-a-z0-9]*[a-z0-9])?", {"my-name", "abc-123"}));
    return wrong;
}

Complaints qualifiedNameErrors(std::string_view name) {
    Complaints wrong;
    std::string_view last = name;
    const std::size_t slash = name.find('/');
    if (slash != std::string_view::npos) {
        const std::string_view prefix = name.substr(0, slash);
        last = name.substr(slash + 1);
        if (base::contains(last, '/')) {
            wrong.push_back(
                "a qualified name " +
                withPattern("must consist of alphanumeric characters, '-', '_' or '.', and must "
                            "start and end with an alphanumeric character",
                            qualifiedPattern, {"MyName", "my.name", "123-abc"}) +
                " with an optional DNS subdomain prefix and '/' (e.g. 'example.com/MyName')");
            return wrong;
        }
        if (prefix.empty())
            wrong.emplace_back("prefix part must be non-empty");
        else
            for (const std::string& complaint : dns1123SubdomainErrors(prefix))
                wrong.push_back("prefix part " + complaint);
    }
    if (last.empty())
        wrong.emplace_back("name part must be non-empty");
    else if (last.size() > 63)
        wrong.push_back("name part " + maxLength(63));
    if (!isWord(last, "-_."))
        wrong.push_back(
            "name part " +
            withPattern("must consist of alphanumeric characters, '-', '_' or '.', and must start "
                        "and end with an alphanumeric character",
                        qualifiedPattern, {"MyName", "my.name", "123-abc"}));
    return wrong;
}

Complaints labelValueErrors(std::string_view value) {
    Complaints wrong;
    if (value.size() > 63) wrong.push_back(maxLength(63));
    if (!value.empty() && !isWord(value, "-_."))
        wrong.push_back(withPattern(
            "a valid label must be an empty string or consist of alphanumeric characters, '-', "
            "'_' or '.', and must start and end with an alphanumeric character",
            "(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])?", {"MyValue", "my_value", "12345"}));
    return wrong;
}

Complaints envVarNameErrors(std::string_view name) {
    // Since 1.32 (RelaxedEnvironmentVariableValidation) every printable ASCII character but '='.
    Complaints wrong;
    const bool fine = !name.empty() && std::all_of(name.begin(), name.end(), [](char c) {
        return c >= ' ' && c <= '~' && c != '=';
    });
    if (!fine)
        wrong.emplace_back("a valid environment variable name must consist only of printable ASCII "
                           "characters other than '='");
    return wrong;
}

Complaints portNameErrors(std::string_view name) {
    Complaints wrong;
    if (name.size() > 15) wrong.push_back(maxLength(15));
    if (!std::all_of(name.begin(), name.end(), [](char c) { return isLower(c) || c == '-'; }))
        wrong.emplace_back(
            "must contain only alpha-numeric characters (a-z, 0-9), and hyphens (-)");
    if (std::none_of(name.begin(), name.end(), base::isLower))
        wrong.emplace_back("must contain at least one letter (a-z)");
    if (base::contains(name, "--")) wrong.emplace_back("must not contain consecutive hyphens");
    if (!name.empty() && (name.front() == '-' || name.back() == '-'))
        wrong.emplace_back("must not begin or end with a hyphen");
    return wrong;
}

Complaints configKeyErrors(std::string_view key) {
    Complaints wrong;
    if (key.size() > 253) wrong.emplace_back("must be no more than 253 characters");
    if (key.empty() || !isMadeOf(key, "-._"))
        wrong.emplace_back("a valid config key must consist of alphanumeric characters, '-', '_' "
                           "or '.' (e.g. 'key.name',  or 'KEY_NAME',  or 'key-name', regex used "
                           "for validation is '[-._a-zA-Z0-9]+')");
    if (key == "." || key == "..")
        wrong.push_back("must not be '" + std::string(key) + "'");
    else if (key.starts_with(".."))
        wrong.emplace_back("must not start with '..'");
    return wrong;
}

// apimachinery/pkg/api/validation/path/name.go
Complaints pathSegmentErrors(std::string_view name) {
    Complaints wrong;
    if (name == "." || name == "..") {
        wrong.push_back("may not be '" + std::string(name) + "'");
        return wrong;
    }
    for (const char c : {'/', '%'})
        if (base::contains(name, c)) wrong.push_back(std::string("may not contain '") + c + "'");
    return wrong;
}

Complaints wildcardSubdomainErrors(std::string_view name) {
    Complaints wrong;
    if (name.size() > 253) wrong.push_back(maxLength(253));
    if (!name.starts_with("*.") || !isDnsSubdomain(name.substr(2)))
        wrong.push_back(withPattern(
            "a wildcard DNS-1123 subdomain must start with '*.', followed by a valid DNS "
            "subdomain, which must consist of lower case alphanumeric characters, '-' or '.' and "
            "end with an alphanumeric character",
            "\\*\\." + subdomainPattern(), {"*.example.com"}));
    return wrong;
}

std::string rangeError(long long low, long long high) {
    return "must be between " + std::to_string(low) + " and " + std::to_string(high) +
           ", inclusive";
}

std::string maskTrailingDash(std::string prefix) {
    if (prefix.size() > 1 && prefix.back() == '-') prefix.replace(prefix.size() - 2, 2, "a");
    return prefix;
}

std::string goQuoted(std::string_view text) {
    std::string out = "\"";
    for (const char c : text) {
        switch (c) {
        case '"': out += "\\\""; break;
        case '\\': out += "\\\\"; break;
        case '\a': out += "\\a"; break;
        case '\b': out += "\\b"; break;
        case '\f': out += "\\f"; break;
        case '\v': out += "\\v"; break;
        case '\n': out += "\\n"; break;
        case '\t': out += "\\t"; break;
        case '\r': out += "\\r"; break;
        default:
            if (static_cast<unsigned char>(c) < 0x20 || c == 0x7f) {
                char buffer[8];
                std::snprintf(buffer, sizeof buffer, "\\x%02x",
                              static_cast<unsigned>(static_cast<unsigned char>(c)));
                out += buffer;
            } else {
                out += c;
            }
        }
    }
    return out += '"';
}

} // namespace maqueta::api
