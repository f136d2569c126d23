// What restoring a snapshot would do, by the names that a person knows.
#pragma once

#include "machines/etcd/restore_cost.h"

#include <QStringList>

namespace maqueta::cluster {
class World;
}

namespace maqueta::app {

struct RestorePreview {
    cluster::RestoreCost cost;
    QStringList sentences; // "Comes back: Deployment hello and its 2 pods."
};

RestorePreview previewRestore(const cluster::World& world, std::uint32_t snapshot);

} // namespace maqueta::app
