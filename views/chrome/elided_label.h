// One line of plain text that gives way when room is short. Where it is cut and has no tooltip of
// its own, the tooltip has all of it.
#pragma once

#include <QLabel>

namespace maqueta::views {

class ElidedLabel final : public QLabel {
public:
    // `name` is the object name for the style sheet.
    ElidedLabel(const QString& text, QWidget* parent, const char* name = "");
    QSize minimumSizeHint() const override { return {0, QLabel::minimumSizeHint().height()}; }

protected:
    bool event(QEvent* event) override;
    void paintEvent(QPaintEvent* event) override;
};

} // namespace maqueta::views
