// The pods and templates of a dump name images, ConfigMaps and Secrets that the model lacks.
#pragma once

#include "api/object.h"
#include "node/imported.h"

#include <vector>

namespace maqueta::dump {

// Fills `images` and `assumedThere`.
void readTemplates(const std::vector<api::ObjectRef>& objects, node::Imported& imported);

} // namespace maqueta::dump
