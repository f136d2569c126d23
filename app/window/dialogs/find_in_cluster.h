// Finds nodes, workloads and pods for the window's search, by name or label. They may be too many
// to list beforehand.
#pragma once

#include "app/window/actions/action_registry.h"
#include "picture/picture.h"
#include "views/canvas/part.h"

#include <QSet>

namespace maqueta::app {

QString findKeyOf(const views::Part& part);

// A name does not find the parts whose keys are `listed`, because the search has them already. Each
// line calls `show` with what it stands for.
std::vector<Findable> findInCluster(const cluster::Picture& picture, const QString& text,
                                    const QSet<QString>& listed,
                                    const std::function<void(const QVector<views::Part>&)>& show);

} // namespace maqueta::app
