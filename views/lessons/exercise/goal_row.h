// A row of the student's panel has a sign, a sentence, and below it what is true now.
#pragma once

#include "views/lessons/goal_marks.h"

#include <QAbstractButton>

namespace maqueta::views {

enum class PanelGlyph : quint8 { Person, Shield, Bulb };
// The glyph is 20 units wide and high at a scale of 1.
void drawPanelGlyph(Drawing& d, QPointF centre, PanelGlyph glyph, double scale);

class GoalRow final : public QAbstractButton {
public:
    struct Content {
        QString text = {};
        QString now = {};
        GoalSign sign = {};
        std::optional<PanelGlyph> glyph = {}; // Drawn instead of the goal's symbol.
        bool chosen = false;
        bool tight = false;  // The second line has given way.
        bool strong = false; // The sentence is bold, although the row is not chosen.
        friend bool operator==(const Content&, const Content&) = default;
    };

    explicit GoalRow(QWidget* parent, double larger = 1);

    void setContent(const Content& content);
    const Content& content() const { return content_; }

    int heightForWidth(int width) const override;
    QSize sizeHint() const override { return {200, heightForWidth(width())}; }

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    struct Lines {
        QFont font;
        QStringList lines;
        int height = 0;
    };
    // Returns the sentence and the second line.
    std::pair<Lines, Lines> linesIn(int width) const;
    double unit() const;
    int indent() const; // The text's distance from the left edge.

    Content content_;
    double larger_;
};

} // namespace maqueta::views
