// The glossary says what each word and each part of a cluster is, in plain sentences. They are said
// where the pointer rests, in the inspector, and in the glossary's box.
#pragma once

#include "picture/picture.h"
#include "views/canvas/part.h"

#include <QString>
#include <QVector>

namespace maqueta::views {

struct Term {
    QString word; // Kubernetes' term. The other texts are translated.
    QString plain;
    QString says;
    QString inEnglish; // The plain word is found in English, too.
};

QVector<Term> glossary();

// Returns the parts of the picture that a Term::word names. There may be none.
QVector<Part> partsCalled(const QString& word, const cluster::Picture& picture);

// Empty for what explains itself, such as a fault.
QString explained(const Part& part, const cluster::Picture& picture);

} // namespace maqueta::views
