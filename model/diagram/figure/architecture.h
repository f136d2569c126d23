// The cluster's architecture as a figure: who talks to whom, in the picture's moment.
//
// Every request ends at an API server, only API servers point at etcd, and etcd's leader points at
// the other members. An arrow is drawn only where its messages can get through.
#pragma once

#include "diagram/application/board.h"
#include "diagram/layout/layout.h"

namespace maqueta::diagram {

// It is as wide as LayoutOptions::pageWidth, or wider for more than five machines of the control
// plane. Of more than five workers it draws four, those in trouble first, and counts the rest.
// Where the page is too low, it leaves out the band of the network and the names of pods.
Board architectureOf(const cluster::Picture& picture, const LayoutOptions& options);

} // namespace maqueta::diagram
