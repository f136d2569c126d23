// Compares the numbers and the states that a sentence names with its picture.
//
// "2 of 3" must be painted so. A number of pods, workers, members or machines must be that of the
// picture, also as a word. Any other number must be painted, or be a setting of the lesson.
// The states are those with a name in Kubernetes, and that a machine has no power. Nor may the
// picture say the opposite: "up to 2" for "down to 2", "deleted" for "has a record", "Ready" for a
// container that is killed, or a rate of answers on a machine without power.

#pragma once

#include "views/canvas/frame.h"

#include <QSet>
#include <QStringList>

namespace maqueta::views {

struct SentenceEvidence {
    const Frame& frame;
    QStringList painted;    // Every text of the picture.
    QSet<QString> settings; // The numbers in the lesson's manifests, actions and timeouts.
    QHash<QString, QStringList> onMachines = {}; // The texts on each machine's card, by its name.
};

// Returns each number and each state that the evidence does not bear out, as it is written.
QStringList unprovenIn(const QString& sentence, const SentenceEvidence& evidence);
QStringList unprovenSharesIn(const QString& sentence, const SentenceEvidence& evidence);
// Returns the numbers that stand by themselves. Those in names and addresses do not.
QSet<QString> numbersIn(const QString& text);

} // namespace maqueta::views
