#include "shell/applets/table.h"

namespace maqueta::shell {

std::span<const Applet> toolApplets() {
    return {};
}

} // namespace maqueta::shell
