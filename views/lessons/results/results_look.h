// The parts of the results share their signs and their lines of text.
#pragma once

#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QPainter>

namespace maqueta::views {

enum class GoalStatus : quint8 { None, Met, NotMet, Broken };

// The sign fills a square of scaled(20).
void drawVerdict(QPainter& painter, QPointF centre, GoalStatus verdict);
// Draws one line of plain text, which is cut at the end of the box. It returns its width.
int drawTextLine(QPainter& painter, const QRect& box, const QString& text, const QFont& letters,
                 Tone tone = Tone::Ink, Qt::Alignment align = Qt::AlignLeft);

} // namespace maqueta::views
