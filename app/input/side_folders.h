// A repository has more than its application: the add-ons of its cluster, examples and tests. They
// count as other applications. The last two functions remove what is not drawn from `sources`.
#pragma once

#include "app/input/variants.h"

namespace maqueta::app {

bool namesTests(std::string_view folder);
bool namesExamples(std::string_view folder); // Or tests.

// An add-on goes by the name of its namespace, or of a well-known workload.
bool hasOwnWorkload(const ManifestSource& source);
// Gives each add-on that shares a source with the application a source of its own.
void separateAddOns(std::vector<ManifestSource>& sources);

Variants leaveOutAddOns(const std::filesystem::path& root, const std::string& wanted,
                        std::vector<const ManifestSource*>& sources);
// They stay if the rest is too small to be the application.
Variants leaveOutExamples(const std::filesystem::path& root, const std::string& wanted,
                          std::vector<const ManifestSource*>& sources);

} // namespace maqueta::app
