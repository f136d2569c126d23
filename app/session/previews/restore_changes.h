// Compares the present records with those of a snapshot, and names the differences for people.
#pragma once

#include "store/value.h"
#include "views/canvas/part.h"

#include <QStringList>

namespace maqueta::app {

// The first three have only what people made.
struct RestoreChanges {
    QStringList returning; // "Deployment hello and its 2 pods"
    QStringList lost;
    QVector<views::Part> edited; // More than their number of replicas has changed.
    QStringList upkeep;          // What the cluster writes for itself, apart from pods.
};

RestoreChanges changesBetween(const store::Root& snapshot, const store::Root& present);

// Joins the first few names, and counts the others.
QString shortList(QStringList names);

} // namespace maqueta::app
