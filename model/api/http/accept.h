// In which form a client wants its answer: what its Accept header says.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace maqueta::api::http {

struct Accepted {
    enum class Form { Plain, Table, Metadata, Discovery } form = Form::Plain;
    bool yaml = false;
};

// The first form of the list that the server can give; nothing when there is none. Whoever takes
// Kubernetes' protobuf takes JSON, too: client-go reads what the answer says that it is.
std::optional<Accepted> acceptedBy(std::string_view header);

} // namespace maqueta::api::http
