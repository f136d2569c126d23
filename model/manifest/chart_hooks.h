// `helm template` prints every hook of a chart, and `helm install` runs only some.
#pragma once

#include "manifest/manifest.h"

namespace maqueta::manifest {

// Returns what an installation makes, in its order: the definitions, the hooks before it by their
// weights, the release, and the hooks after it.
std::vector<ManifestObject> asInstalled(std::vector<ManifestObject> printed);

// Removes what only `helm test` makes, with one warning. Tests that come alone are meant, and stay.
void leaveOutTests(std::vector<ManifestObject>& objects, base::Warnings& warnings);

} // namespace maqueta::manifest
