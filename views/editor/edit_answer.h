// The API's answer to an edit.
#pragma once

#include "views/canvas/object_reference.h"

#include <QMetaType>
#include <QString>
#include <QVector>

namespace maqueta::views {

struct EditAnswer {
    struct Cause {
        QString pointer; // JSON pointer of the field. Empty for the whole object.
        QString message; // The API's own message.
    };

    ObjectReference object = {}; // The refused object, or else the action's first.
    bool ok = false;
    bool created = false;
    QString message = {};
    QVector<Cause> causes = {};
};

} // namespace maqueta::views

Q_DECLARE_METATYPE(maqueta::views::EditAnswer)
