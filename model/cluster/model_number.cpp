#include "cluster/model_number.h"

namespace maqueta::cluster {

// Compiled alone (CMakeLists.txt), so that a test can be built with another number.
int modelNumber() {
    return 27;
}

} // namespace maqueta::cluster
