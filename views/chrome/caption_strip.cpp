#include "views/chrome/caption_strip.h"

#include "views/canvas/caption_painter.h"
#include "views/style/announce.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QMouseEvent>
#include <QPainter>
#include <QRegularExpression>

namespace maqueta::views {
namespace {

constexpr int margin = 22;
constexpr int noticeMs = 6000;
constexpr int refusalMs = 12000; // why something cannot be takes longer to read

} // namespace

CaptionStrip::CaptionStrip(QWidget* parent)
    : QWidget(parent)
    , previous_(new QToolButton(this))
    , next_(new QToolButton(this))
    , offer_(new QToolButton(this)) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setFocusPolicy(Qt::TabFocus); // A screen reader then says it again.
    previous_->setText(QStringLiteral("‹"));
    next_->setText(QStringLiteral("›"));
    previous_->setFocusPolicy(Qt::NoFocus);
    next_->setFocusPolicy(Qt::NoFocus);
    connect(previous_, &QToolButton::clicked, this, [this] { Q_EMIT problemWanted(-1); });
    connect(next_, &QToolButton::clicked, this, [this] { Q_EMIT problemWanted(1); });
    offer_->setObjectName("offer");
    offer_->hide();
    connect(offer_, &QToolButton::clicked, this, &CaptionStrip::offerTaken);
    noticeOver_.setSingleShot(true);
    connect(&noticeOver_, &QTimer::timeout, this, [this] {
        notice_.clear();
        takeName();
        placeButtons();
        update();
    });
    retranslate();
}

void CaptionStrip::retranslate() {
    previous_->setToolTip(tr("Previous problem"));
    next_->setToolTip(tr("Next problem"));
    previous_->setAccessibleName(previous_->toolTip());
    next_->setAccessibleName(next_->toolTip());
}

void CaptionStrip::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange) updateGeometry();
    QWidget::changeEvent(event);
}

// The field asks for another height when its sentence takes another line.
bool CaptionStrip::event(QEvent* event) {
    if (event->type() == QEvent::LayoutRequest) placeButtons();
    return QWidget::event(event);
}

void CaptionStrip::mouseReleaseEvent(QMouseEvent* event) {
    if (event->button() == Qt::LeftButton && prompt_.bold.isEmpty() && !field_) Q_EMIT clicked();
}

void CaptionStrip::takeName() {
    if (accessibleName() != text()) setAccessibleName(text());
}

// A notice may hide it for some seconds, but a listener must not miss it. A number that counts on
// is not worth the whole sentence again.
void CaptionStrip::announceCaption() {
    static const QRegularExpression numbers(R"((?<![\w-])[\d.,:]+)");
    const QString said = captionText(caption_);
    const QString gist = QString::number(caption_.beat) + QString(said).remove(numbers);
    if (std::exchange(announced_, gist) != gist) announce(*this, said);
}

void CaptionStrip::setOffer(const QString& text) {
    if (offer_->text() == text) return;
    offer_->setText(text);
    placeButtons();
    update();
}

void CaptionStrip::setPrompt(const Caption& prompt, const QString& keys) {
    if (prompt.bold == prompt_.bold && prompt.rest == prompt_.rest && keys == keys_) return;
    prompt_ = prompt;
    keys_ = keys;
    takeName();
    announce(*this, prompt.bold + ' ' + prompt.rest);
    placeButtons();
    update();
}

void CaptionStrip::setDragLabel(const Caption& label, const QString& keys) {
    if (label == dragLabel_ && keys == dragKeys_) return;
    if (!label.bold.isEmpty()) notice_.clear();

    dragLabel_ = label;
    dragKeys_ = keys;
    takeName();
    placeButtons();
    update();
}

void CaptionStrip::setField(QWidget* field) {
    if (field == field_) return;
    if (field_) field_->hide();
    field_ = field;
    placeButtons();
    update();
}

int CaptionStrip::numberWidth() const {
    if (!keys().isEmpty()) return QFontMetrics(panelFont(12)).size(0, keys()).width() + 2 * margin;
    if (!field_ && keptFree_ == 0 && caption_.of == 0) return margin;
    return counterWidth() + (counts_ == Counts::Problems ? scaled(92) : 0);
}

void CaptionStrip::setCaption(const Caption& caption, Counts counts) {
    if (std::exchange(counts_, counts) != counts) placeButtons();
    if (caption == caption_) return;
    // A presenter who goes on has read what to press.
    if (presenting_ && !refusal_ && caption.bold != caption_.bold) notice_.clear();
    caption_ = caption;
    takeName();
    announceCaption();
    update();
}

void CaptionStrip::setCompared(const Caption& caption) {
    if (std::exchange(compared_, caption) == caption) return;
    takeName();
    announceCaption();
    update();
}

bool CaptionStrip::showsBoth() const {
    const bool showsCaption = notice_.isEmpty() && prompt().bold.isEmpty() && !field_;
    return showsCaption && !compared_.bold.isEmpty();
}

void CaptionStrip::setPresenting(bool presenting) {
    presenting_ = presenting;
    if (!presenting) notice_.clear(); // It says how to present.
    updateGeometry();
    update();
}

void CaptionStrip::notify(const QString& text, bool refusal) {
    notice_ = text;
    refusal_ = refusal;
    noticeOver_.stop(); // its time begins when it is seen: a window takes a while to open

    takeName();
    announce(*this, text);
    Q_EMIT notified(text, refusal);
    placeButtons();
    update();
}

void CaptionStrip::keepFree(int width) {
    keptFree_ = width;
    update();
}

QString CaptionStrip::captionText(const Caption& caption) const {
    QString said = caption.bold + ' ' + caption.rest;
    if (showsBoth())
        said += ' ' + tr("On the other branch: %1").arg(compared_.bold + ' ' + compared_.rest);
    return said;
}

QString CaptionStrip::text() const {
    return notice_.isEmpty() ? captionText(shown()) : notice_;
}

void CaptionStrip::resizeEvent(QResizeEvent*) {
    placeButtons();
}

void CaptionStrip::placeButtons() {
    const QSize size = offer_->sizeHint();
    offer_->setGeometry(
        {QPoint(width() - margin - size.width(), (height() - size.height()) / 2), size});
    const int y = (height() - 30) / 2;
    next_->setGeometry(width() - 44, y, 30, 30);
    previous_->setGeometry(width() - 76, y, 30, 30);
    for (QToolButton* arrow : {previous_, next_})
        arrow->setVisible(keys().isEmpty() && counts_ == Counts::Problems);
    // The offer belongs to the caption, and gives way with it.
    offer_->setVisible(!offer_->text().isEmpty() && !field_ && prompt().bold.isEmpty());
    if (!field_) return;
    const int wide = width() - margin - numberWidth();
    const int high = std::min(field_->heightForWidth(wide), height() - 2);
    field_->setGeometry(margin - 2, (height() - high + 1) / 2, wide, high);
    field_->setVisible(notice_.isEmpty());
}

void CaptionStrip::paintEvent(QPaintEvent*) {
    QPainter p(this);
    if (!notice_.isEmpty() && !noticeOver_.isActive())
        noticeOver_.start(refusal_ ? refusalMs : noticeMs);
    p.setRenderHint(QPainter::Antialiasing);
    p.fillRect(rect(), panelColour(Tone::Panel));
    p.setPen(panelColour(Tone::Line));
    p.drawLine(0, 0, width(), 0);
    if (hasFocus()) {
        p.setPen(QPen(panelColour(Tone::Leader), 2));
        p.drawRoundedRect(QRectF(rect()).adjusted(2, 2, -2, -2), 6, 6);
    }
    double x = margin;
    if (!notice_.isEmpty() && refusal_) {
        p.setPen(QPen(panelColour(Tone::Failed), 2.4, Qt::SolidLine, Qt::RoundCap));
        const QPointF c(x + 6, height() / 2.0);
        p.drawLine(c + QPointF(-5, -5), c + QPointF(5, 5));
        p.drawLine(c + QPointF(-5, 5), c + QPointF(5, -5));
        x += 24;
    }
    Caption said = !notice_.isEmpty() ? Caption{notice_, {}} : field_ ? Caption{} : shown();
    if (counts_ == Counts::Problems) said.beat = 0;
    const Look look{.theme = panelTheme()};
    Drawing d(p, look);
    const double room =
        width() - x - numberWidth() - keptFree_ - (offer_->isHidden() ? 0 : offer_->width());
    QRectF box(x, 1, room, height() - 1.0);
    bool otherIsWhole = true;
    if (showsBoth()) {
        const int middle = width() / 2;
        p.fillRect(middle, 0, 1, height(), panelColour(Tone::Line));
        otherIsWhole = drawCaption(d, compared_, box.adjusted(middle, 0, 0, 0));
        box.setRight(middle - margin);
    }
    whole_ = drawCaption(d, said, box) && otherIsWhole;

    if (!keys().isEmpty()) {
        p.setFont(panelFont(12));
        p.setPen(panelColour(Tone::InkSoft));
        p.drawText(rect().adjusted(0, 0, -margin, 0), Qt::AlignVCenter | Qt::AlignRight, keys());
    } else if (dragLabel_.bold.isEmpty() && caption_.beat > 0 && caption_.of > 0 &&
               offer_->isHidden()) {
        const bool problems = counts_ == Counts::Problems;
        p.setFont(panelFont(12));
        p.setPen(panelColour(Tone::InkSoft));
        const QString words = problems ? tr("problem %1 of %2") : tr("step %1 of %2");
        p.drawText(rect().adjusted(0, 0, problems ? -84 : -margin, 0),
                   Qt::AlignVCenter | Qt::AlignRight, words.arg(caption_.beat).arg(caption_.of));
    }
}

} // namespace maqueta::views
