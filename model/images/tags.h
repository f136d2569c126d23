// These functions read tags, and tell those that may exist from those that surely do not.
#pragma once

#include "images/repository.h"

namespace maqueta::images {

bool mayExist(std::string_view tag, const Versions& versions);
// Returns the version with as many numbers as the latest one has.
std::string versionIn(std::string_view tag, const Versions& versions);
Variant variantIn(std::string_view tag);
// Tells whether the tag stands for another program than the repository's usual one, as "fpm" does.
bool isOtherProduct(std::string_view tag);
// Returns the official image of which this name of Docker Hub is a slip of the fingers.
std::string_view officialNameMeantBy(std::string_view name);

} // namespace maqueta::images
