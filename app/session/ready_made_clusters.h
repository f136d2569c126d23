// The clusters of File > New. The menu and the tests that try them all read this one table.
#pragma once

#include "app/playback/player.h"

#include <QString>

namespace maqueta::app {

struct ReadyMadeCluster {
    const char* id = ""; // of its action
    QString text = {};   // in the menu
    cluster::Topology topology = cluster::defaultTopology();
    std::vector<base::Json> objects = {}; // Applied as soon as the nodes are Ready.
    QString title = {};                   // What the history calls the objects.
    bool fromPowerOn = false;             // Otherwise it opens at a calm moment.
    bool opensTerminal = false;
    std::optional<cluster::SetVisitors> visitors = {};
};

// The first is the cluster that the window opens with.
std::vector<ReadyMadeCluster> readyMadeClusters();

// With several control planes and workers, CoreDNS runs on workers, so that applications outlive
// their control plane.
std::unique_ptr<Player> playerOf(const ReadyMadeCluster& made, api::Version version,
                                 bool withVisitors = false);

} // namespace maqueta::app
