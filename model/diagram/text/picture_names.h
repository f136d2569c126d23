// The names in a picture, from which a shortened name has to differ.
#pragma once

#include "diagram/text/local_text.h"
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
// Returns what the nodes with that value of a label are called: "disk: ssd", or "without disk".
// Without a label the value is a zone: "zone a", but "zone-a".
std::string titleOfGroup(std::string_view label, const std::string& value,
                         const LocalPattern& local);
// Returns "…1a" for "eu-central-1a" if no other of the zones ends so, and else all of the name.
std::string tellingEndOf(const std::string& zone, std::span<const std::string> zones);

// Puts "…" for the prefix, if the name has it.
std::string withoutPrefix(const std::string& name, std::string_view prefix);

} // namespace maqueta::diagram
