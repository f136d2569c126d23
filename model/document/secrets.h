// A document for a picture. People share pictures without knowing what is embedded, so it has the
// names and keys of Secrets, and a placeholder for each value. That names the Services to which the
// value led, so that diagrams keep their calls.
//
// In a Secret (in an action, a list, a custom object, a save point's store or a snapshot), all
// members but apiVersion, kind, metadata, type and immutable are replaced, and the keys stay. So
// are the body and JSON patch values of a client's request about a Secret, the values in an
// annotation's copy of the manifest, a Secret's annotation that quotes a value, whole Helm releases
// (in Secrets or ConfigMaps), and the message of a refusal that may quote a value.
//
// The texts of all applied files are dropped, even if the only Secret is commented out.
// program_output.h drops files, logs, termination messages and probe output in events. A cookie or
// a login that was sent to a pod counts as a Secret.
//
// Without any Secret, what was typed or sent to a port still goes (acts/personal_text.h), with logs
// and most files of machines. shared_files.h says which of those stay.
#pragma once

#include "document/document.h"

namespace maqueta::document {

struct SharedDocument {
    Document document;
    bool lacksSecrets = false;
    bool lacksTyping = false;       // in a shell, or sent to a pod
    bool lacksCustomFields = false; // Of objects without a definition (application::drawnPartOf()).
};

// `document` is one that kept() made. A journal that lacks something would lead to another run, so
// every branch then begins at its save point.
SharedDocument forSharing(const Document& document);

} // namespace maqueta::document
