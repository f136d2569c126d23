#include "views/chrome/focus_ring.h"

#include "views/style/colours.h"
#include "views/style/drawing.h"

#include <QApplication>
#include <QEvent>

#include <algorithm>
#include <array>

namespace maqueta::views {
namespace {

// The canvas, the timeline, the tabs and the lists of the course show the focus on one of their
// parts.
bool isStandardControl(const QWidget& widget) {
    if (widget.inherits("maqueta::views::DrawnList")) return false;
    constexpr std::array kinds{
        "QToolButton",      "QPushButton", "QCheckBox", "QRadioButton",      "QLineEdit",
        "QAbstractSpinBox", "QComboBox",   "QSlider",   "QAbstractItemView", "QTextEdit",
        "QPlainTextEdit",   "QScrollArea", "QLabel"};
    return std::ranges::any_of(kinds, [&](const char* kind) { return widget.inherits(kind); });
}

class RingOverlay final : public QWidget {
public:
    explicit RingOverlay(QWidget* control) : QWidget(control) {
        setAttribute(Qt::WA_TransparentForMouseEvents);
        control->installEventFilter(this);
        resize(control->size());
        show();
    }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() == QEvent::Resize) resize(parentWidget()->size());
        return false;
    }
    void paintEvent(QPaintEvent*) override {
        SmoothPainter p(this);
        p.setPen(QPen(panelColour(Tone::Leader), 2));
        p.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 6, 6);
    }
};

} // namespace

FocusRing::FocusRing() {
    connect(qApp, &QApplication::focusChanged, this,
            [this](QWidget*, QWidget* now) { follow(now); });
}

FocusRing::~FocusRing() {
    delete ring_;
}

void FocusRing::follow(QWidget* control) {
    if (ring_) { // the focus also moves while Qt walks through the children of a control
        ring_->hide();
        ring_->deleteLater();
    }
    ring_ = control && isStandardControl(*control) ? new RingOverlay(control) : nullptr;
}

} // namespace maqueta::views
