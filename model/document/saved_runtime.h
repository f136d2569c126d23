// A save point holds each machine's pods and images, and the files that pods have written.
#pragma once

#include "base/json.h"
#include "node/options.h"
#include "node/runtime.h"

namespace maqueta::document {

// saved_values.h says what `contents` are. The readers throw at what is damaged.
base::Json runtimeToJson(const node::Runtime& runtime, std::string& contents);
node::Runtime runtimeIn(const base::Json& json, std::string_view& contents);

// What the machines of an imported cluster know of its dump.
base::Json importedToJson(const node::Imported& imported);
std::shared_ptr<const node::Imported> importedIn(const base::Json& json);

// --- saved_sandbox.cpp
base::Json volumesToJson(const shell::Volumes& volumes, std::string_view prefix,
                         std::string& contents);
shell::Volumes volumesIn(const base::Json& json, std::string_view& contents);
base::Json sandboxToJson(const shell::Sandbox& sandbox, std::string& contents);
shell::Sandbox sandboxIn(const base::Json& json, std::string_view& contents);

} // namespace maqueta::document
