// A save point holds each machine's pods and images, and the files that pods have written.
#pragma once

#include "document/save_point/saved_values.h"
#include "node/options.h"
#include "node/runtime.h"

namespace maqueta::document {

void runtimeFields(SavedIo io, node::Runtime& runtime);
// What the machines of an imported cluster know of its dump.
void importedFields(SavedIo io, node::Imported& imported);

// --- saved_sandbox.cpp
void volumesFields(SavedIo io, shell::Volumes& volumes);
void sandboxFields(SavedIo io, shell::Sandbox& sandbox);

} // namespace maqueta::document
