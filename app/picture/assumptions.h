// A story starts from an application that runs. A repository seldom has all that this takes, so a
// quiet trial finds out what the model has to assume.
#pragma once

#include "app/cli/headless.h"

namespace maqueta::app {

// Claims that name no class get these.
inline constexpr std::string_view classOfDisks = "attachable-disk", classOfShares = "shared-disk";

// Adds empty Secrets, ConfigMaps, claims and storage classes in place of those that pods would wait
// for. It changes none of the given objects.
void addStandIns(std::vector<manifest::ManifestObject>& objects);
// People build such images on the cluster's own machine, so no registry has them.
std::set<std::string> neverPulledImagesOf(const std::vector<manifest::ManifestObject>& objects);

// Adds the stand-ins to HeadlessPlan::toDraw, and lets pods run that ask for disks or machines
// which the model lacks. Then it assumes that the programs work which still fail, and returns their
// images.
std::vector<std::string> assumeWhatIsLacking(HeadlessPlan& plan);

} // namespace maqueta::app
