// These plain structs hold the connections that are under way, and how people's own have ended.
#pragma once

#include "cluster/world.h"

namespace maqueta::cluster {

struct ExchangeState {};

// Returns what came of a ConnectToPod, or nullptr while it is under way.
const shell::DialResult* resultOf(const World& world, std::string_view session);

} // namespace maqueta::cluster
