// Paints Services and their visitors.
#pragma once

#include "cluster/load/visitors.h"
#include "cluster/picture/picture.h"

namespace maqueta::cluster {

// What stands beside the road, all of it. It changes only with what `rules` are made of.
struct Signs {
    std::vector<ServicePicture> services;
    std::vector<RouterPicture> routers;
};
Signs signsOf(const traffic::Rules& rules, const store::Root& root);
void paintTraffic(const Signs& signs, const traffic::Rules& rules, const TrafficState& traffic,
                  Picture& picture);

} // namespace maqueta::cluster
