// Validation of the parts that several kinds share.
#include "api/validation/objects/rules.h"
#include "base/bytes/base64.h"

#include <algorithm>

namespace maqueta::api::validation::objects {

void checkPort(const Field& port) {
    if (port.json().is_string()) return port.follows(portNameErrors);
    if (port.number() < 1 || port.number() > 65535) port.invalidNumber(rangeError(1, 65535));
}

// apimachinery/pkg/apis/meta/v1/validation, ValidateConditions
void checkConditionReason(const Field& reason) {
    const std::string& text = reason.text();
    if (!base::isLetter(text[0]) || !isMadeOf(text, "_,:") || base::contains(",:", text.back()))
        reason.invalid(
            "a condition reason must start with alphabetic character, optionally followed "
            "by a string of alphanumeric characters or '_,:', and must end with an "
            "alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  "
            "or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is "
            "'[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?')");
}

Field annotation(const Field& object, const std::string& name) {
    return object["metadata"]["annotations"].key(name);
}

std::string bytesOf(const Field& field) {
    return base::decodeBase64(field.text()).value_or("");
}

} // namespace maqueta::api::validation::objects
