// The layout of an open worker: its kubelet and kube-proxy, and in its runtime a row for each
// container, beside the image that it was started from.
#pragma once

#include <cstdint>

namespace maqueta::cluster {
struct Picture;
}

namespace maqueta::diagram {

struct Layout;
struct LayoutOptions;

// The shapes are in Layout::shapes, the pods in Layout::podsApart, and the machine's name and
// switch in the only one of Layout::workers.
struct WorkerLayout {
    std::uint32_t machine = 0;
};

// Picture::worker must be set.
Layout workerLayoutOf(const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
