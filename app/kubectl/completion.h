// Tab completes commands, flags, kinds, namespaces and the names of objects at the prompt.
#pragma once

#include "application/object_id.h"

#include <QStringList>

#include <vector>

namespace maqueta::app::kubectl {

// Returns the words, in order, that begin as the line's last word does and may stand in its place.
QStringList completionsOf(const QString& line, const std::vector<application::ObjectId>& objects);

} // namespace maqueta::app::kubectl
