#include "manifest/secret_placeholder.h"

#include "base/json.h"
#include "base/strings.h"

namespace maqueta::manifest {

std::string placeholderWithCalls(const std::set<std::string>& addresses) {
    base::Json placeholder = base::Json::parse(secretPlaceholder);
    placeholder["to"] = base::joined(addresses, " ");
    return placeholder.dump(-1, ' ', true, base::Json::error_handler_t::replace);
}

std::optional<std::string> callsInPlaceholder(std::string_view text) {
    if (!text.starts_with(secretPlaceholder.substr(0, secretPlaceholder.size() - 1))) return {};

    const base::Json placeholder = base::Json::parse(text, nullptr, false);
    if (!placeholder.is_object()) return {};
    const base::Json addresses = placeholder.value("to", base::Json());
    return addresses.is_string() ? addresses.get<std::string>() : std::string();
}

} // namespace maqueta::manifest
