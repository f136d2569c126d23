// The editors are made of these small controls, and the style sheet gives them their look.
#pragma once

#include "views/chrome/elided_label.h"

#include <string_view>

class QMenu;
class QToolButton;

namespace maqueta::views::form {

// `look` selects a rule of the style sheet.
QLabel* wrappedLabel(const QString& words, const char* look, QWidget* parent);
QToolButton* formButton(const QString& words, const char* look, QWidget* parent);
QPixmap kindPixmap(std::string_view kind, int side);

// The menu deletes itself when it closes. One without entries says so.
QMenu* menuBelow(QWidget* widget);
void popUp(QMenu* menu);

// The widget may be in the middle of an event, so it is deleted later.
void retire(QWidget* widget);

} // namespace maqueta::views::form
