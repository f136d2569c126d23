// Fills in the Services, routers and visitors of a picture.
#pragma once

#include "picture/picture.h"
#include "traffic/known.h"
#include "visits/visitors.h"

namespace maqueta::cluster {

class World;

// All Services and routers. Changes only when the objects behind `rules` change.
struct Signs {
    std::vector<ServicePicture> services;
    std::vector<RouterPicture> routers;
};
Signs signsOf(const traffic::Rules& rules, const store::Root& root);
void paintTraffic(const Signs& signs, const traffic::Known& known, const store::Root& root,
                  const World& world, Picture& picture);

// Fills in VisitorsPicture::lately.
void summarizeVisits(Picture& picture);

} // namespace maqueta::cluster
