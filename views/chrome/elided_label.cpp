#include "views/chrome/elided_label.h"

#include "views/style/as_is.h"

#include <QHelpEvent>
#include <QPainter>
#include <QToolTip>

namespace maqueta::views {

ElidedLabel::ElidedLabel(const QString& text, QWidget* parent, const char* name) : QLabel(parent) {
    setObjectName(name);
    setTextFormat(Qt::PlainText);
    setText(text);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Fixed);
}

bool ElidedLabel::event(QEvent* event) {
    if (event->type() != QEvent::ToolTip || !toolTip().isEmpty() || sizeHint().width() <= width())
        return QLabel::event(event);
    QToolTip::showText(static_cast<QHelpEvent*>(event)->globalPos(), paragraphAsIs(text()), this);
    return true;
}

void ElidedLabel::paintEvent(QPaintEvent*) {
    QPainter painter(this);
    const QRect room = contentsRect();
    painter.drawText(room, int(alignment()),
                     fontMetrics().elidedText(text(), Qt::ElideRight, room.width() + 1));
}

} // namespace maqueta::views
