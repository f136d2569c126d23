// The panel, the table of weak spots and their menus share these words.
#pragma once

#include "views/canvas/part.h"
#include "whatif/answer.h"

#include <QCoreApplication>

namespace maqueta::views {

struct WhatIfText {
    Q_DECLARE_TR_FUNCTIONS(WhatIfText)
};

// It gives "500m CPU · 1 GiB each".
QString requestsText(const whatif::Load& each);
// It gives the pod, the node or the other object that the evidence names.
Part partOfEvidence(const whatif::Evidence& evidence);
// It gives a line for each object that changes: "Deployment: spec.replicas: 1 → 2".
QStringList differencesText(const std::vector<whatif::Change>& changes);
// It gives HTML, in which the words are text.
QString boldAndRest(const QString& bold, const QString& rest);

} // namespace maqueta::views
