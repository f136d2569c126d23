// The look of everything around the canvas: one style sheet and one palette made of the colour
// table.
//
// Qt's own dialogs are styled here, and in ChromeStyle where a sheet cannot reach. The only other
// sheet is that of a note's field, which follows the zoom. No text in a panel is below 12 pixels.
#pragma once

#include "views/style/theme.h"

#include <QString>

#include <functional>

class QMenu;
class QWidget;

namespace maqueta::views {

// Sets the application's palette, style sheet and font, and with them panelTheme() and
// panelScale(). Every widget then gets a StyleChange event. A `textScale` of 1 is 100 %.
void applyPanelLook(Theme theme, double textScale = 1, bool presenting = false);

// For a widget that keeps colours or sizes. Calls `restyle` now, and once after each change of the
// look. A changeEvent() cannot do that: Qt sends StyleChange several times, before the children are
// polished, and while it holds pointers to them.
void onStyleChange(QWidget* widget, std::function<void()> restyle);

// Calls `retranslate` after each change of the language, before the widget's children hear of it.
void onLanguageChange(QWidget* widget, std::function<void()> retranslate);

// Sets a property that the style sheet reads.
void setStyleFlag(QWidget* widget, const char* property, bool on);

// A line of a menu that only says what follows.
void addHeading(QMenu& menu, const QString& text);
// What the desktop wears.
Theme systemTheme();

} // namespace maqueta::views
