// Saves a snapshot to a file, and loads one into the list of snapshots at the displayed moment.
#pragma once

#include "app/session/session.h"

namespace maqueta::app {

void saveSnapshot(Session& session, std::uint32_t number, const QString& path);

// A snapshot of another etcd cluster is loaded only without `ifForeign`, which is told why it is
// foreign.
void loadSnapshot(Session& session, const QString& path, QObject* context,
                  std::function<void(const QString&)> ifForeign = {});

} // namespace maqueta::app
