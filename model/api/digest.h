// Fingerprints of objects: every field in a fixed order, absent ones too, so that no two objects
// that differ have the same one.
#pragma once

#include "api/kinds/pod.h"
#include "sim/fingerprint.h"

namespace maqueta::api {

// The kind's own fields, without metadata.
void addContentTo(sim::Fingerprint& f, const Object& object);
sim::Fingerprint fingerprintOf(const PodTemplate& podTemplate);

} // namespace maqueta::api
