// The question before a restore: what it would change, in counts and in sentences for the user.
#pragma once

#include "machines/etcd/restore_cost.h"
#include "views/canvas/part.h"

#include <QStringList>

namespace maqueta::cluster {
class World;
}

namespace maqueta::app {

struct RestorePreview {
    struct Row {
        QString label;
        QStringList lines; // "web goes from ×5 back to ×4."
        bool isLoss = false;
    };

    QString title = {};
    QString warning = {}; // May be empty.
    QString button = {};
    std::vector<Row> rows = {};
    QString upkeep = {}; // Names the objects of Kubernetes itself that go back, if any.
    cluster::RestoreCost cost = {};
    std::vector<std::string> remove = {}; // For RestoreSnapshot::remove.
    QVector<views::Part> marked = {};     // The survivors, and the records and pods that go back.
};

RestorePreview previewRestore(const cluster::World& world, std::uint32_t snapshot);

} // namespace maqueta::app
