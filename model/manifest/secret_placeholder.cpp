#include "manifest/secret_placeholder.h"

#include "base/json.h"

namespace maqueta::manifest {

std::optional<std::string> callsInPlaceholder(std::string_view text) {
    if (!text.starts_with(R"({"maqueta":"value left out")")) return {};

    const base::Json placeholder = base::Json::parse(text, nullptr, false);
    if (!placeholder.is_object()) return {};
    const base::Json addresses = placeholder.value("to", base::Json());
    return addresses.is_string() ? addresses.get<std::string>() : std::string();
}

} // namespace maqueta::manifest
