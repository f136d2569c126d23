// The words and the two bars of one container in an open worker.
#pragma once

#include "diagram/shapes/shape_sketch.h"
#include "picture/worker_picture.h"

namespace maqueta::diagram {

struct ContainerColumns {
    Box name, cpu, memory; // A narrow view has no room for the name.
};

// The texts go to the shape of the container's pod.
void addContainerRow(ShapeSketch& sketch, std::size_t podShape,
                     const cluster::WorkerPicture::Container& container, bool hasImage,
                     const ContainerColumns& columns);

} // namespace maqueta::diagram
