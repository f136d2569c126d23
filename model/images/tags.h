// Parses tags, and tells those that may exist from those that cannot.
//
// A list of real tags would be out of date in a month. Instead each number has a highest value, and
// each word must be a known one (Versions). So nginx:1.91 and busybox:latset do not exist, but
// nginx:1.40 does. Digests, mirrors and repositories without a range are not checked.
#pragma once

#include "images/repository.h"

namespace maqueta::images {

bool mayExist(std::string_view tag, const Versions& versions);
// Returns the version with as many numbers as the latest one has.
std::string versionIn(std::string_view tag, const Versions& versions);
Variant variantIn(std::string_view tag);
// Tells whether the tag stands for another program than the repository's usual one, as "fpm" does.
bool isOtherProduct(std::string_view tag);
// Whether Docker's official library has a repository of this name, or once had one.
bool isOfficial(std::string_view name);
// Returns the official image of which this Docker Hub name is a typo, such as "ngnix". "web", "api"
// and "nginx2" are no typos, because courses use such names for students' own images.
std::string_view officialNameMeantBy(std::string_view name);

} // namespace maqueta::images
