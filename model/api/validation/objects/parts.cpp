// Validation of the parts that several kinds share.
#include "api/validation/objects/rules.h"
#include "base/bytes/base64.h"

#include <algorithm>

namespace maqueta::api::validation::objects {
namespace {

bool isConditionReason(std::string_view reason) {
    const auto isLetter = [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); };
    const auto isWord = [&](char c) { return isLetter(c) || (c >= '0' && c <= '9') || c == '_'; };
    return isLetter(reason.front()) && isWord(reason.back()) &&
           std::all_of(reason.begin(), reason.end(),
                       [&](char c) { return isWord(c) || c == ',' || c == ':'; });
}

} // namespace

void checkPort(const Field& port) {
    if (port.json().is_string()) return port.follows(portNameErrors);
    if (port.number() < 1 || port.number() > 65535) port.invalidNumber(rangeError(1, 65535));
}

void checkProtocol(const Field& protocol) {
    if (protocol)
        protocol.oneOf({"SCTP", "TCP", "UDP"});
    else
        protocol.required();
}

// apimachinery/pkg/apis/meta/v1/validation, ValidateConditions
void checkConditions(const Field& conditions) {
    std::set<std::string> types;
    for (const Field& condition : conditions.items()) {
        checkUnique(condition["type"], types);
        condition["type"].follows(qualifiedNameErrors);
        condition["status"].oneOf({"False", "True", "Unknown"});
        if (const Field seen = condition["observedGeneration"]; seen.number() < 0)
            seen.invalid("must be greater than or equal to zero");
        condition["lastTransitionTime"].need("must be set");
        if (const Field reason = condition["reason"]; reason.need("must be set")) {
            if (!isConditionReason(reason.text()))
                reason.invalid(
                    "a condition reason must start with alphabetic character, optionally followed "
                    "by a string of alphanumeric characters or '_,:', and must end with an "
                    "alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  "
                    "or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is "
                    "'[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')");
            checkLength(reason, 1024);
        }
        checkLength(condition["message"], 32768);
    }
}

void checkUnique(const Field& text, std::set<std::string>& seen) {
    if (!seen.insert(text.text()).second) text.duplicate();
}

bool checkItemCount(const Field& list, std::size_t most) {
    if (list.size() > most) list.checks().tooMany(list.path(), list.size(), most);
    return list.size() <= most;
}

void checkLength(const Field& text, std::size_t most) {
    if (text.text().size() > most) text.checks().tooLong(text.path(), most);
}

void checkWildcardAlone(const Field& list, std::string_view others) {
    if (list.size() > 1 && list.has("*"))
        list.invalid(std::string("if '*' is present, must not specify other ").append(others));
}

Field annotation(const Field& object, const std::string& name) {
    return object["metadata"]["annotations"].key(name);
}

std::string_view trimmed(std::string_view text) {
    constexpr std::string_view space = " \t\n\r\v\f";
    text.remove_prefix(std::min(text.find_first_not_of(space), text.size()));
    return text.substr(0, text.find_last_not_of(space) + 1);
}

std::string bytesOf(const Field& field) {
    return base::decodeBase64(field.text()).value_or("");
}

} // namespace maqueta::api::validation::objects
