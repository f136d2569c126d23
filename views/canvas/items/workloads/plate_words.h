// The translated texts of a workload's box.
#pragma once

#include "diagram/layout/subjects/plate.h"

#include <QStringList>

namespace maqueta::views {

struct PlateWords {
    QString count;       // "2 of 3"
    QStringList details; // Alternative wordings, longest first.
    QStringList kinds;   // Likewise: "Deployment · HPA", "Deployment".
    QString word;        // Kubernetes' reason for the problem. Empty when there is none.
    QString plain;
    bool mild = false; // The trouble is a wait or a choice, and nothing has failed.
};
PlateWords wordsOf(const cluster::Picture& now, const diagram::WorkloadPlate& plate);

QString versionText(std::int64_t revision); // "v2"
// Returns "2 of 3", or "0 pods" for a ReplicaSet that is kept as the way back.
QString countText(const cluster::ReplicaSetPicture& set);
// Returns "ReplicaSet v2, web:1.1, 2 of 3".
QString spokenSet(const cluster::ReplicaSetPicture& set);

} // namespace maqueta::views
