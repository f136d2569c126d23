// A story starts from an application that runs. A repository seldom has all that this takes, so a
// quiet trial finds out what the model has to assume.
#pragma once

#include "app/cli/headless.h"

namespace maqueta::app {

// Adds empty stand-ins to HeadlessPlan::toDraw, for the Secrets, ConfigMaps, claims and storage
// classes that pods would wait for, and lets pods run that ask for machines which the model lacks.
// Then it assumes that the programs work which still fail, and returns their images.
std::vector<std::string> assumeWhatIsLacking(HeadlessPlan& plan);

} // namespace maqueta::app
