// The same for tests of whole clusters.
#pragma once

#include "document/document.h"
#include "history/history.h"
#include "picture/picture.h"
#include "test_headers.h"

#ifdef __clang__
namespace maqueta::precompiled {

inline void useClusters() {
    useValues<cluster::Beat, cluster::Intervention, cluster::MachineSpec, cluster::Picture,
              document::Document>();
}

} // namespace maqueta::precompiled
#endif
