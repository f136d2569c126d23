// Adds to a picture what typed commands have written, and the namespace of kubectl's context.
#pragma once

#include "cluster/world.h"
#include "diagram/motion/director.h"
#include "picture/picture.h"

namespace maqueta::app {

class TypedRecords {
public:
    void addTo(cluster::Picture& picture, const cluster::World& world,
               const diagram::Director& director, double movie);

private:
    const std::string& contextNamespaceIn(const cluster::World& world);

    std::string kubeconfig_; // As last parsed.
    std::string namespace_ = "default";
};

} // namespace maqueta::app
