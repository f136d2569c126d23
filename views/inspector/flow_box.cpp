#include "views/inspector/flow_box.h"

#include <QEvent>
#include <QLabel>

#include <algorithm>

namespace maqueta::views {

FlowBox::FlowBox(QWidget* parent) : QWidget(parent) {
    QSizePolicy policy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

// A button may be replaced while its own click is still being handled.
void FlowBox::setWidgets(const QVector<QWidget*>& widgets) {
    for (QWidget* old : std::exchange(widgets_, widgets)) {
        old->setParent(nullptr);
        old->deleteLater();
    }
    for (QWidget* widget : widgets) widget->show();
    flow(width(), true);
    updateGeometry();
}

// A child asks for a layout when its letters change their size.
bool FlowBox::event(QEvent* event) {
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest)
        flow(width(), true);
    if (event->type() == QEvent::LayoutRequest) updateGeometry();
    return QWidget::event(event);
}

int FlowBox::flow(int width, bool place) const {
    constexpr int gap = 4;
    const QMargins margins = contentsMargins();
    width -= margins.left() + margins.right();
    QPoint at(0, gap);
    int bottom = 0;
    for (QWidget* widget : widgets_) {
        const bool name = qobject_cast<QLabel*>(widget);
        const QSize size(name ? width : std::min(width, widget->sizeHint().width()),
                         widget->sizeHint().height());
        if (at.x() + size.width() > width || name) at = {0, bottom + (name ? 3 : 1) * gap};
        if (place) widget->setGeometry({at + QPoint(margins.left(), 0), size});
        at.rx() += size.width() + gap;
        bottom = std::max(bottom, at.y() + size.height());
    }
    return bottom;
}

} // namespace maqueta::views
