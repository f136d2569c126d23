// The body of a request as JSON, whatever it came as.
#pragma once

#include "api/protocol.h"

#include <string>
#include <string_view>
#include <variant>
#include <vector>

namespace maqueta::app {

struct Body {
    base::JsonRef json;
    // Members that stood twice, in the words of Kubernetes: `duplicate field "metadata.name"`.
    std::vector<std::string> duplicates;
};

// `kind`: what the URL is about, for the refusal.
std::variant<Body, api::Failure> readBody(std::string_view bytes, std::string_view contentType,
                                          std::string_view kind);

} // namespace maqueta::app
