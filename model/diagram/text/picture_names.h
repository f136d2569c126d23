// The names in a picture, from which a shortened name has to differ.
#pragma once

#include "picture/picture.h"

#include <span>

namespace maqueta::diagram {

// Both return only the first ones of a large cluster, which is drawn without most of its names.
std::vector<std::string> workloadNamesOf(const cluster::Picture& picture);
std::vector<std::string> machineAndWorkloadNamesOf(const cluster::Picture& picture);

// Returns what most workloads' names begin with, such as a Helm release. It is empty while all
// names are short.
std::string namePrefixOf(const cluster::Picture& picture);
std::string namePrefixOf(std::span<const std::string> names);
// Puts "…" for the prefix, if the name has it.
std::string withoutPrefix(const std::string& name, std::string_view prefix);

} // namespace maqueta::diagram
