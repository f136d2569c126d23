// The panel, the table of weak spots and their menus share these words.
#pragma once

#include "views/canvas/part.h"
#include "whatif/answer.h"

#include <QCoreApplication>

namespace maqueta::views {

struct WhatIfText {
    Q_DECLARE_TR_FUNCTIONS(WhatIfText)
};

// Returns "500m CPU · 1 GiB each".
QString requestsText(const whatif::Load& each);
// Returns the pod, the node or the other object that the evidence names.
Part partOfEvidence(const whatif::Evidence& evidence);
// Returns a line for each object that changes: "Deployment: spec.replicas: 1 → 2".
QStringList differencesText(const std::vector<whatif::Change>& changes);
// Returns HTML, with both texts escaped.
QString boldAndRest(const QString& bold, const QString& rest);

} // namespace maqueta::views
