// The parts of the results share their signs and a label that fits any width.
#pragma once

#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QLabel>

namespace maqueta::views {

enum class Verdict : quint8 { None, Met, NotMet, Broken };

// The sign fills a square of scaled(20).
void drawVerdict(QPainter& painter, QPointF centre, Verdict verdict);
// Draws one line of plain text, which is cut at the end of the box. It returns its width.
int drawTextLine(QPainter& painter, const QRect& box, const QString& text, const QFont& letters,
                 Tone tone = Tone::Ink, Qt::Alignment align = Qt::AlignLeft);

// Breaks a text into `most` lines at most. The last one has all that is left.
QStringList wrappedLines(const QString& text, const QFont& font, int width, int most);

// It shows one line of plain text. Where that is cut, the tooltip has all of it.
class LineLabel final : public QLabel {
public:
    LineLabel(const char* name, QWidget* parent);
    QSize minimumSizeHint() const override { return {0, QLabel::minimumSizeHint().height()}; }

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
};

} // namespace maqueta::views
