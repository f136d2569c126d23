#include "views/lessons/results/trouble_card.h"

#include "views/style/as_is.h"

#include <QPainter>

namespace maqueta::views {

TroubleCard::TroubleCard(QWidget* parent) : QAbstractButton(parent) {
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setCursor(Qt::PointingHandCursor);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
}

void TroubleCard::setWords(int count, const QString& what, const QString& more) {
    count_ = QString::number(count);
    what_ = what;
    more_ = more;
    setAccessibleName(count_ + ' ' + what_ + '\n' + more_);
    setAccessibleDescription(tr("It shows only these hand-ins."));
    setToolTip(paragraphAsIs(accessibleName()));
    update();
}

void TroubleCard::setLook(const ResultsLook& look) {
    look_ = look;
    updateGeometry();
    update();
}

void TroubleCard::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const Tone border = hasFocus() ? Tone::Leader : isChecked() ? Tone::Ink : Tone::Border;
    const double pen = hasFocus() || isChecked() ? 2 : 1;
    p.setPen(QPen(look_(border), pen));
    p.setBrush(look_(isChecked() || underMouse() ? Tone::Hover : Tone::Canvas));
    p.drawRoundedRect(QRectF(rect()).adjusted(pen / 2, pen / 2, -pen / 2, -pen / 2), 9, 9);
    QRect box = rect().adjusted(look_.px(12), look_.px(9), -look_.px(10), -look_.px(9));
    box.setLeft(box.left() + look_.px(12) +
                look_.drawLine(p, box, count_, look_.font(26, semiBold)));
    box.setHeight(box.height() / 2);
    look_.drawLine(p, box, what_, look_.font(13, semiBold));
    look_.drawLine(p, box.translated(0, box.height()), more_, look_.font(13), Tone::InkSoft);
}

} // namespace maqueta::views
