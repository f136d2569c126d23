// Lets a screen reader say something, wherever the focus is.
#pragma once

#include <QString>

class QWidget;

namespace maqueta::views {

// `source` is any widget of the window that speaks.
void announce(QWidget& source, const QString& text);

} // namespace maqueta::views
