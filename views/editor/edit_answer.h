// This is what the API said to an edit.
#pragma once

#include "views/canvas/object_reference.h"

#include <QMetaType>
#include <QString>
#include <QVector>

namespace maqueta::views {

struct EditAnswer {
    struct Cause {
        QString pointer; // This JSON pointer names the field. It is empty for the whole object.
        QString message; // These are the API's own words.
    };

    ObjectReference object = {}; // It was refused, or else it was the act's first.
    bool ok = false;
    bool created = false;
    QString message = {};
    QVector<Cause> causes = {};
};

} // namespace maqueta::views

Q_DECLARE_METATYPE(maqueta::views::EditAnswer)
