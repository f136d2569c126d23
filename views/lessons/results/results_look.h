// The parts of the results share their sizes, their signs and a label that fits any width.
#pragma once

#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QLabel>

namespace maqueta::views {

enum class Verdict : quint8 { None, Met, NotMet, Broken };

struct ResultsLook {
    Theme theme = Theme::Light;
    double larger = 1; // A class sees everything so much larger.

    QColor operator()(Tone tone) const { return colour(tone, theme); }
    int px(double units) const { return qRound(units * larger * boxScale()); }
    QFont font(double size, int weight = regular) const { return panelFont(size * larger, weight); }

    // The sign fills a square of px(20).
    void drawVerdict(QPainter& painter, QPointF centre, Verdict verdict) const;
    // Draws one line of plain text, which is cut at the end of the box. It returns its width.
    int drawLine(QPainter& painter, const QRect& box, const QString& text, const QFont& letters,
                 Tone tone = Tone::Ink, Qt::Alignment align = Qt::AlignLeft) const;
};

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
