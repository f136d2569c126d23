#include "cluster/containers/sandboxes.h"

namespace maqueta::cluster {

base::Status Sandboxes::exec(const ExecInContainer&) {
    return {};
}

base::Status Sandboxes::write(const WriteToContainer&) {
    return {};
}

} // namespace maqueta::cluster
