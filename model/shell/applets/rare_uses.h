// Uses of known options in which the real tool does something that the model does not imitate.
#pragma once

#include "shell/process/system.h"

namespace maqueta::shell {

// `options` has "-NAME=VALUE" for each option, by its first name, and also "--NAME" for one that
// was written in its long form.
bool isRareUse(const System& system, Words options, const Words& operands);

} // namespace maqueta::shell
