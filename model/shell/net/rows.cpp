#include "shell/applets/table.h"

namespace maqueta::shell {

std::span<const Applet> networkApplets() {
    return {};
}

} // namespace maqueta::shell
