// A document for a picture. People hand pictures on without a thought of what is inside, so it has
// the names and keys of Secrets, and a placeholder for each value.
#pragma once

#include "document/document.h"

#include <optional>

namespace maqueta::document {

// `document` is one that kept() made. Nullopt when it has no value of a Secret. The journal with
// its placeholders would lead to another run, so every branch begins at its save point.
std::optional<Document> withoutSecretValues(const Document& document);

} // namespace maqueta::document
