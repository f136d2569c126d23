#include "views/lessons/results/trouble_card.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/text_wrap.h"

namespace maqueta::views {

TroubleCard::TroubleCard(QWidget* parent) : QAbstractButton(parent) {
    setCheckable(true);
    setClickable(this);
    setAttribute(Qt::WA_Hover);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Minimum);
}

void TroubleCard::setWords(int count, const QString& what, const QString& more) {
    count_ = QString::number(count);
    what_ = what.simplified();
    more_ = more.simplified();
    setAccessibleName(count_ + ' ' + what_ + '\n' + more_);
    setAccessibleDescription(tr("It shows only these submissions."));
    setToolTip(paragraphAsIs(accessibleName()));
    updateGeometry();
    update();
}

int TroubleCard::wordsLeft() const {
    return scaled(24) + QFontMetrics(panelFont(26, semiBold)).horizontalAdvance(count_);
}

std::pair<QStringList, QStringList> TroubleCard::lines() const {
    const int room = width() - wordsLeft() - scaled(8);
    const QStringList bold = wrapText(what_, panelFont(13, semiBold), room, 2);
    return {bold, wrapText(more_, panelFont(13), room, 3 - int(bold.size()))};
}

QSize TroubleCard::sizeHint() const {
    const auto [bold, soft] = lines();
    return {scaled(120), scaled(bold.size() + soft.size() > 2 ? 72 : 54)};
}

void TroubleCard::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    const Tone border = hasFocus() ? Tone::Leader : isChecked() ? Tone::Ink : Tone::Border;
    const double pen = hasFocus() || isChecked() ? 2 : 1;
    p.setPen(QPen(panelColour(border), pen));
    p.setBrush(panelColour(isChecked() || underMouse() ? Tone::Hover : Tone::Canvas));
    p.drawRoundedRect(QRectF(rect()).adjusted(pen / 2, pen / 2, -pen / 2, -pen / 2), 9, 9);
    QRect box(scaled(12), scaled(9), width(), scaled(36));
    drawTextLine(p, box, count_, panelFont(26, semiBold));
    box = QRect(wordsLeft(), box.top(), width() - wordsLeft() - scaled(8), scaled(18));
    const auto [bold, soft] = lines();
    for (qsizetype i = 0; i < bold.size() + soft.size(); ++i, box.translate(0, box.height()))
        if (i < bold.size())
            drawTextLine(p, box, bold[i], panelFont(13, semiBold));
        else
            drawTextLine(p, box, soft[i - bold.size()], panelFont(13), Tone::InkSoft);
}

} // namespace maqueta::views
