// Bodies in Kubernetes' protobuf, which kubectl sends for much of what it creates, as JSON
// (apimachinery/pkg/runtime/serializer/protobuf).
#pragma once

#include "api/schema/schema.h"
#include "base/json.h"

#include <optional>
#include <string_view>

namespace maqueta::api::schema {

// The four bytes before every such body.
inline constexpr std::string_view protobufMark{"k8s\0", 4};

// The object of a body, with its apiVersion and kind; nothing when the bytes are no such object, or
// one of a type whose numbers the schema does not know.
std::optional<base::Json> readProtobuf(std::string_view bytes);
// The inverse, for a valid object. Unlike Go, it leaves absent fields out.
std::optional<std::string> writeProtobuf(const base::Json& object);

} // namespace maqueta::api::schema
