#include "views/lessons/recording/goal_popover.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"

#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QVBoxLayout>

namespace maqueta::views {
namespace {

constexpr int offerHeight = 30;

class OfferPainter final : public QStyledItemDelegate {
public:
    OfferPainter(const QVector<OfferLine>& lines, QObject* parent)
        : QStyledItemDelegate(parent), lines_(lines) {}

    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex& index) const override {
        const OfferLine& line = lines_[index.row()];
        return {QFontMetrics(panelFont(14, semiBold)).horizontalAdvance(line.says) +
                    QFontMetrics(panelFont(12)).horizontalAdvance(line.atStart) + 48,
                scaled(offerHeight)};
    }
    void paint(QPainter* p, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const OfferLine& line = lines_[index.row()];
        const bool on = option.state.testFlag(QStyle::State_Selected);
        p->setRenderHint(QPainter::Antialiasing);
        fillRounded(*p, option.rect, 7, panelColour(on ? Tone::Ink : Tone::Panel));
        QRect room = option.rect.adjusted(10, 0, -10, 0);
        const auto write = [&](const QString& text, const QFont& font, Tone tone, int most,
                               Qt::Alignment side) {
            p->setFont(font);
            p->setPen(panelColour(on ? Tone::Canvas : tone));
            const QString cut = p->fontMetrics().elidedText(text, Qt::ElideRight, most);
            p->drawText(room, int(Qt::AlignVCenter | side), cut);
            room.setRight(room.right() - p->fontMetrics().horizontalAdvance(cut) - 12);
        };
        write(line.atStart, panelFont(12), Tone::InkSoft, room.width() * 2 / 5, Qt::AlignRight);
        write(line.says, panelFont(14, on ? semiBold : regular),
              line.changed ? Tone::Ink : Tone::InkSoft, room.width(), Qt::AlignLeft);
    }

private:
    const QVector<OfferLine>& lines_;
};

} // namespace

GoalPopover::GoalPopover(const QString& thing, QWidget* parent)
    : QFrame(parent, Qt::Popup | Qt::FramelessWindowHint)
    , thing_(thing)
    , title_(plainLabel("offerTitle", this))
    , list_(new QListWidget(this))
    , none_(plainLabel("aside", list_, true))
    , when_(new SegmentSwitch(3, this))
    , seconds_(new QSpinBox(this)) {
    setObjectName("offers");
    setAttribute(Qt::WA_DeleteOnClose);
    list_->setItemDelegate(new OfferPainter(lines_, list_));
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setResizeMode(QListView::Adjust);
    list_->setMouseTracking(true);
    list_->installEventFilter(this);
    none_->setText(tr("Only what was true from the start can hold all the time."));
    (new QVBoxLayout(list_))->addWidget(none_, 0, Qt::AlignTop);
    when_->segment(int(When::AtEnd))->setText(tr("At the end"));
    when_->segment(int(When::Always))->setText(tr("All the time"));
    seconds_->setRange(1, 3600);
    seconds_->setValue(30);
    seconds_->setSuffix(QStringLiteral(" s"));
    seconds_->setAccessibleName(tr("Seconds"));
    QSizePolicy keepsItsRoom = seconds_->sizePolicy();
    keepsItsRoom.setRetainSizeWhenHidden(true);
    seconds_->setSizePolicy(keepsItsRoom);

    auto* foot = newRow(nullptr, {10, 2, 4, 2}, usualSpacing, {when_, seconds_, Stretch{}});
    newColumn(this, {8, 11, 8, 8}, usualSpacing, {title_, {list_, 1}, foot});
    connect(list_, &QListWidget::itemEntered, this,
            [this](QListWidgetItem* item) { list_->setCurrentItem(item); });
    connect(list_, &QListWidget::itemClicked, this, &GoalPopover::take);
    connect(list_, &QListWidget::currentRowChanged, this, &GoalPopover::changed);
    connect(when_, &SegmentSwitch::chosen, this, &GoalPopover::showWhen);
    connect(seconds_, &QSpinBox::valueChanged, this, &GoalPopover::showWhen);
}

void GoalPopover::setLines(const QVector<OfferLine>& lines) {
    const QString chosen = lines_.value(line()).says;
    list_->clear();
    lines_ = lines;
    for (const OfferLine& one : lines) {
        auto* item = new QListWidgetItem(one.says + ", " + one.atStart, list_);
        item->setToolTip(shownAsIs(item->text()));
        if (one.says == chosen) list_->setCurrentItem(item);
    }
    showWhen();
    if (isVisible()) fitLines();
}

int GoalPopover::line() const {
    const int row = list_->currentRow();
    return row >= 0 && !list_->isRowHidden(row) ? row : -1;
}

void GoalPopover::showWhen() {
    when_->segment(int(When::ForSeconds))->setText(tr("For %1 s").arg(seconds()));
    seconds_->setVisible(when() == When::ForSeconds);
    title_->setText(when() == When::AtEnd    ? tr("At the end, %1…").arg(thing_)
                    : when() == When::Always ? tr("All the time, %1…").arg(thing_)
                                             : tr("For %1 s, %2…").arg(seconds()).arg(thing_));
    list_->setAccessibleName(title_->text());
    for (int row = 0; row < lines_.size(); ++row)
        list_->setRowHidden(row, (when() == When::ForSeconds && !lines_[row].mayLast) ||
                                     (when() == When::Always && !lines_[row].mayBeRule));
    for (int row = 0; row < lines_.size() && line() < 0; ++row) list_->setCurrentRow(row);
    none_->setVisible(line() < 0);
    Q_EMIT changed();
}

void GoalPopover::fitLines() {
    constexpr int mostLines = 8;
    ensurePolished();
    const int rows = std::min(int(lines_.size()), mostLines);
    list_->setFixedHeight(rows * scaled(offerHeight) + 4);
    list_->setMinimumWidth(std::min(list_->sizeHintForColumn(0) + 16, scaled(560)));
    layout()->activate();
    resize(QSize(std::max(minimumSizeHint().width(), scaled(342)), sizeHint().height()));
    move(std::max(room_.left(), std::min(x(), room_.right() - width())),
         std::max(room_.top(), std::min(y(), room_.bottom() - height())));
}

void GoalPopover::openAt(const QRect& thing, const QRect& room) {
    room_ = room;
    fitLines();
    move(thing.center().x() - width() / 2, thing.top() + std::min(thing.height() + 6, scaled(54)));
    fitLines();
    show();
    list_->setFocus();
}

void GoalPopover::take() {
    if (line() < 0) return;
    Q_EMIT taken();
    close();
}

bool GoalPopover::eventFilter(QObject*, QEvent* event) {
    if (event->type() != QEvent::KeyPress) return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    if (key != Qt::Key_Left && key != Qt::Key_Right) return false;
    if (QAbstractButton* next = when_->segment(when_->current() + (key == Qt::Key_Left ? -1 : 1)))
        next->click();
    return true;
}

void GoalPopover::keyPressEvent(QKeyEvent* event) {
    if (isEnterKey(event->key())) return take();
    QFrame::keyPressEvent(event);
}

} // namespace maqueta::views
