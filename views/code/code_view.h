// One code panel of a lesson in the window. Its menu copies all of it.
#pragma once

#include "code/code.h"

#include <QWidget>

namespace maqueta::views {

class CodeView final : public QWidget {
    Q_OBJECT

public:
    enum class Kind : quint8 { Manifest, Command };

    explicit CodeView(Kind kind, QWidget* parent = nullptr);

    // Hides this widget if Code::room has no space for its panel.
    void setCode(const code::Code& code, double px);

protected:
    void paintEvent(QPaintEvent* event) override;

private:
    const Kind kind_;
    code::Panel panel_;
    double px_ = 0;
    QAction* copy_;
};

} // namespace maqueta::views
