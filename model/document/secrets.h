// A document for a picture. People share pictures without knowing what is embedded, so it has the
// names and keys of Secrets, and a placeholder for each value.
//
// In a Secret (in an action, a list, a custom object, a save point's store or a snapshot), all
// members but apiVersion, kind, metadata, type and immutable are replaced, and the keys stay. So
// are the body and JSON patch values of a client's request about a Secret, the values in an
// annotation's copy of the manifest, a Secret's annotation that quotes a value, whole Helm releases
// (in Secrets or ConfigMaps), and the message of a refusal that may quote a value.
//
// The texts of all applied files are dropped, even if the only Secret is commented out.
// program_output.h drops files, logs, termination messages and probe output in events, and the
// arguments and input of commands and what was sent to a port.
#pragma once

#include "document/document.h"

#include <optional>

namespace maqueta::document {

// `document` is one that kept() made. Nullopt when it has no value of a Secret. The journal with
// its placeholders would lead to another run, so every branch begins at its save point.
std::optional<Document> withoutSecretValues(const Document& document);

} // namespace maqueta::document
