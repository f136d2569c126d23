// Completion offers what fits at a caret: the fields that the API's schema has there, and values
// that are well known.
#pragma once

#include "views/editor/yaml/yaml_caret.h"

#include <QVector>

namespace maqueta::views {

struct YamlCompletion {
    QString word;
    QString type = {};    // As in `kubectl explain`: "[]Container".
    QString inserts = {}; // Replaces the caret's word: "ports:\n  - ".
};

// Words that begin with what is typed come first, then those that have it inside.
QVector<YamlCompletion> yamlCompletions(const YamlCaret& caret);

} // namespace maqueta::views
