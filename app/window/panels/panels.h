// Moves the focus from panel to panel with one key. Tab alone would stop at every part of the
// cluster before it leaves the canvas.
#pragma once

#include <QVector>
#include <QWidget>

namespace maqueta::app {

// To the next one that can take the focus, or to the previous one. `panels` stand in the order in
// which they are on the screen.
void focusNextPanel(const QVector<QWidget*>& panels, const QWidget* focused, bool next);

} // namespace maqueta::app
