// Defaults of what pods and pod templates are made of, as JSON.
#pragma once

#include "api/kind.h"
#include "base/json.h"

namespace maqueta::api::defaulting {

using base::Json;

// Puts the value there when the field is absent.
void setDefault(Json& tree, const char* field, Json value);
// Rounds each amount of a list of resources up to a thousandth.
void roundAmounts(Json& amounts);
// `holder` is the volume of a pod, or the spec of a PersistentVolume.
void defaultVolumeSources(Json& holder);
void defaultPodSpec(Json& spec);
// What pods have and templates have not.
void defaultPod(Json& spec);
// Fills in a pod or a kind that holds a template, and leaves an object of another kind alone.
void defaultWorkload(Kind kind, Json& tree);

} // namespace maqueta::api::defaulting
