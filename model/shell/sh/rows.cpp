#include "shell/applets/table.h"

namespace maqueta::shell {

std::span<const Applet> shellApplets() {
    return {};
}

} // namespace maqueta::shell
