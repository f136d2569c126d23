// This says where a caret stands in a YAML text, in the terms of the object: which keys lead there,
// and what is being typed. The text need not be well-formed.
#pragma once

#include <QStringList>

namespace maqueta::views {

struct YamlCaret {
    enum class Place : quint8 {
        None,  // It stands in a comment, or in a text of several lines.
        Item,  // A key may begin here, or a value of a list.
        Key,   // It stands in a key that has its colon already.
        Value, // It stands behind a key's colon.
    };

    Place place = Place::None;
    QStringList path = {};     // A "-" stands for an item of a list. A value's path has its key.
    QStringList siblings = {}; // The caret's map has these other keys, above or below.
    QString apiVersion = {};   // These two are those of the caret's document.
    QString kind = {};
    QString typed = {}; // The caret's word has these letters before the caret.
    int from = 0;       // The word stands between these columns.
    int to = 0;
    bool flow = false; // It stands between braces or brackets.
};

YamlCaret yamlCaretAt(QStringView text, int position);

} // namespace maqueta::views
