// What names, labels and annotations may look like, and Kubernetes' own words where they do not
// (apimachinery/pkg/util/validation/validation.go, pkg/api/validation/objectmeta.go).
// Each function returns what is wrong with the text; an empty list means that nothing is.
#pragma once

#include "base/strings.h"

#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {

using Complaints = std::vector<std::string>;

Complaints dns1123LabelErrors(std::string_view name);     // at most 63: "web-1"
Complaints dns1123SubdomainErrors(std::string_view name); // at most 253: "web-1.example.com"
Complaints dns1035LabelErrors(std::string_view name);     // begins with a letter
// "example.com/name" or "name": keys of labels and annotations, taints, resources.
Complaints qualifiedNameErrors(std::string_view name);
Complaints labelValueErrors(std::string_view value);
Complaints envVarNameErrors(std::string_view name);
Complaints portNameErrors(std::string_view name);
Complaints configKeyErrors(std::string_view key);
Complaints pathSegmentErrors(std::string_view name);       // what a URL can hold between slashes
Complaints wildcardSubdomainErrors(std::string_view name); // "*.example.com"
Complaints resourceWordErrors(std::string_view word);      // a plural, a short name or a version
Complaints kindNameErrors(std::string_view name);
// "must be between 1 and 65535, inclusive"
std::string rangeError(long long low, long long high);
// The prefix of a generated name may end with a dash, because a suffix will follow.
std::string maskTrailingDash(std::string prefix);

bool isAlphanumeric(char c);
// Whether the text has only letters, digits and the `others`.
bool isMadeOf(std::string_view text, std::string_view others);
// The same, with a letter or a digit at each end.
bool isWord(std::string_view text, std::string_view others);
// "a", or "[a, b]" for several, as Kubernetes prints an aggregate of errors.
std::string aggregated(const Complaints& complaints);
// Some checks of Kubernetes join their complaints into one error.
Complaints asOne(const Complaints& complaints, std::string_view separator = ",");
// In double quotes, escaped as Go's %q does.
std::string goQuoted(std::string_view text);
using base::joined;

} // namespace maqueta::api
