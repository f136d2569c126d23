// What each part of a cluster is: two plain sentences, with whom it talks. Said where the pointer
// rests, in the inspector, and in the glossary.
#pragma once

#include "cluster/picture/picture.h"
#include "views/canvas/part.h"

#include <QString>
#include <QVector>

namespace maqueta::views {

struct Term {
    QString name;
    QString says;
    QVector<Part> parts; // that it is the word for in the picture; may be none
};

// In the order of the language that is shown.
QVector<Term> glossary(const cluster::Picture& picture);

// Empty for what explains itself, such as a fault.
QString explained(const Part& part, const cluster::Picture& picture);

} // namespace maqueta::views
