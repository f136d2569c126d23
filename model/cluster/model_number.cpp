#include "cluster/model_number.h"

namespace maqueta::cluster {

// Compiled alone (CMakeLists.txt), so that a test can be built with another number.
int modelNumber() {
    return 26;
}

} // namespace maqueta::cluster
