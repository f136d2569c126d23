#include "views/palette/palette_view.h"

#include "views/palette/fly_back.h"
#include "views/palette/palette_entries.h"
#include "views/palette/palette_icons.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QDrag>
#include <QEvent>
#include <QMimeData>
#include <QMouseEvent>
#include <QPainter>
#include <QVBoxLayout>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int listWidth = 176;
constexpr int besideAName = 62; // The icon, the margins and the scroll bar take this width.
constexpr int lowestPaletteRow = 22;
constexpr int highestPaletteRow = 30;
constexpr int paletteGroupRole = Qt::UserRole + 1;

// A heading has no name.
QString nameOfRow(const QListWidgetItem& row) {
    return row.data(Qt::UserRole).toString();
}

QIcon foldIcon(bool unfolded, Theme theme) {
    QPixmap pixmap(40, 40);
    pixmap.setDevicePixelRatio(2);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(colour(Tone::InkSoft, theme), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.translate(10, 10);
    painter.rotate(unfolded ? 90 : 0);
    painter.drawPolyline(QPolygonF(QList<QPointF>{{-2, -4}, {2, 0}, {-2, 4}}));
    painter.end();
    return QIcon(pixmap);
}

} // namespace

QStringList PaletteList::mimeTypes() const {
    return {QString::fromLatin1(itemMimeType)};
}

QMimeData* PaletteList::mimeData(const QList<QListWidgetItem*>& dragged) const {
    if (dragged.isEmpty()) return nullptr;
    return dragOf(nameOfRow(*dragged.front()));
}

void PaletteList::mousePressEvent(QMouseEvent* event) {
    pressed_ = indexAt(event->position().toPoint());
    QListWidget::mousePressEvent(event);
}

// Enter on a heading folds its group, as a click does.
void PaletteList::keyPressEvent(QKeyEvent* event) {
    const bool enter = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (enter && currentItem() && nameOfRow(*currentItem()).isEmpty())
        return Q_EMIT itemClicked(currentItem());
    QListWidget::keyPressEvent(event);
}

// Who comes by the keyboard sees where they are.
void PaletteList::focusInEvent(QFocusEvent* event) {
    QListWidget::focusInEvent(event);
    if (event->reason() == Qt::MouseFocusReason || currentItem()) return;
    for (int row = 0; row < count() && !currentItem(); ++row)
        if (item(row)->flags() & Qt::ItemIsSelectable) setCurrentRow(row);
}

void PaletteList::startDrag(Qt::DropActions) {
    QListWidgetItem* item = pressed_.isValid() ? itemFromIndex(pressed_) : nullptr;
    if (!item || nameOfRow(*item).isEmpty()) return;
    auto* drag = new QDrag(this);
    drag->setMimeData(mimeData({item}));
    drag->setPixmap(item->icon().pixmap(32, 32));
    drag->setHotSpot(QPoint(16, 16));
    const QPoint home = viewport()->mapToGlobal(visualItemRect(item).center());
    if (drag->exec(Qt::CopyAction) == Qt::IgnoreAction)
        flyBack(drag->pixmap(), QCursor::pos(), home, window(), reducedMotion_);
    clearSelection();
}

PaletteView::PaletteView(QWidget* parent)
    : QWidget(parent), list_(new PaletteList(this)), fold_(new QToolButton(this)) {
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(6, 2, 3, 2);
    layout->setSpacing(0);
    connect(fold_, &QToolButton::clicked, this, [this] { setOpen(!showsNames()); });
    fold_->setObjectName(QStringLiteral("fold"));
    layout->addWidget(list_);
    layout->addWidget(fold_, 0, Qt::AlignRight);
    list_->setObjectName(QStringLiteral("palette"));
    list_->setFocusPolicy(Qt::TabFocus); // a click leaves the focus on the canvas
    list_->setDragEnabled(true);
    list_->setDropIndicatorShown(false);
    list_->setFrameShape(QFrame::NoFrame);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    list_->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    list_->setIconSize({20, 20});
    connect(list_, &QListWidget::itemClicked, this, [this](QListWidgetItem* row) {
        const QString name = nameOfRow(*row);
        if (name.isEmpty()) return toggleGroup(*row);
        armed_ == name ? disarm() : arm(name);
    });
    connect(list_, &QListWidget::itemActivated, this, [this](QListWidgetItem* row) {
        if (nameOfRow(*row).isEmpty()) return;
        disarm();
        Q_EMIT used(nameOfRow(*row));
    });
    setOpen(true);
}

void PaletteView::arm(const QString& item) {
    armed_ = item;
    reveal(item);
    Q_EMIT armedChanged(armed_);
}

void PaletteView::disarm() {
    if (armed_.isEmpty()) return;
    armed_.clear();
    list_->clearSelection();
    Q_EMIT armedChanged({});
}

QRect PaletteView::reveal(const QString& item) {
    for (int i = 0; i < list_->count(); ++i) {
        QListWidgetItem* row = list_->item(i);
        if (nameOfRow(*row) != item) continue;
        unfolded_.insert(row->data(paletteGroupRole).toInt());
        arrangeRows();
        list_->setCurrentItem(row);
        list_->scrollToItem(row);
        return list_->visualItemRect(row);
    }
    return {};
}

void PaletteView::toggleGroup(const QListWidgetItem& heading) {
    if (!heading.flags().testFlag(Qt::ItemIsEnabled)) return;
    const int group = heading.data(paletteGroupRole).toInt();
    if (!unfolded_.remove(group)) unfolded_.insert(group);
    arrangeRows();
    list_->clearSelection();
    // As much of the group comes into sight as there is room for.
    for (int i = list_->count() - 1; i >= 0; --i)
        if (const QListWidgetItem* row = list_->item(i);
            !row->isHidden() && row->data(paletteGroupRole) == group)
            list_->scrollToItem(row);
}

void PaletteView::setTheme(Theme theme) {
    theme_ = theme;
    fill();
}

void PaletteView::setTools(const std::optional<lessons::Tools>& tools) {
    if (std::exchange(tools_, tools) == tools) return;
    disarm();
    fill();
}

void PaletteView::setOpen(bool open) {
    open_ = open;
    yields_ = false; // A person who asks for the names gets them.
    fill();
}

void PaletteView::setCramped(bool cramped) {
    if (std::exchange(cramped_, cramped) == cramped) return;
    yields_ = cramped;
    fill();
}

void PaletteView::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) fill();
    QWidget::changeEvent(event);
}

void PaletteView::resizeEvent(QResizeEvent*) {
    arrangeRows();
}

void PaletteView::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), colour(Tone::Panel, theme_));
    p.setPen(colour(Tone::Line, theme_));
    p.drawLine(width() - 1, 0, width() - 1, height());
}

void PaletteView::fill() {
    setAccessibleName(tr("Palette"));
    list_->setAccessibleName(tr("Palette"));
    fold_->setText(showsNames() ? QStringLiteral("«") : QStringLiteral("»"));
    fold_->setToolTip(shownAsIs(showsNames() ? tr("Icons only") : tr("Names in the palette")));
    fold_->setAccessibleName(fold_->toolTip());
    list_->clear();
    foldedRows_ = 0;
    const QFontMetrics letters(panelFont(13));
    namesWidth_ = scaled(listWidth);
    int index = 0;
    for (PaletteGroup& group : paletteGroups()) {
        std::erase_if(group.entries, [this](const PaletteEntry& entry) {
            return tools_ && !isAllowed(entry, *tools_);
        });
        if (group.entries.empty()) {
            ++index;
            continue;
        }
        if (showsNames()) addHeading(group, index);
        if (!group.folds) unfolded_.insert(index);
        foldedRows_ += group.folds ? 1 : 1 + int(group.entries.size());
        for (const PaletteEntry& entry : group.entries) {
            auto* row = new QListWidgetItem(paletteIcon(itemNamed(entry.item), theme_),
                                            showsNames() ? entry.name : QString(), list_);
            row->setData(Qt::UserRole, entry.item);
            row->setData(paletteGroupRole, index);
            row->setData(Qt::AccessibleTextRole, entry.name);
            row->setData(Qt::AccessibleDescriptionRole, entry.tip);
            const bool named = showsNames() || entry.tip.startsWith(entry.name);
            row->setToolTip(shownAsIs(named ? entry.tip : entry.name + '\n' + entry.tip));
            namesWidth_ =
                std::max(namesWidth_, letters.horizontalAdvance(entry.name) + besideAName);
        }
        ++index;
    }
    setFixedWidth(showsNames() ? namesWidth_ : stripWidth);
    arrangeRows();
}

void PaletteView::addHeading(const PaletteGroup& group, int index) {
    auto* heading = new QListWidgetItem(group.name, list_);
    heading->setData(paletteGroupRole, index);
    heading->setFlags(group.folds ? Qt::ItemIsEnabled : Qt::NoItemFlags);
    heading->setFont(panelFont(group.folds ? 12.5 : 11.5, semiBold));
    heading->setForeground(colour(Tone::InkSoft, theme_));
    if (!group.folds) heading->setTextAlignment(Qt::AlignLeft | Qt::AlignBottom);
}

// Rows are as high as lets all be seen while the groups are folded.
void PaletteView::arrangeRows() {
    const int room = (list_->height() - 2) / foldedRows_;
    const int high = std::clamp(room, scaled(lowestPaletteRow), scaled(highestPaletteRow));
    for (int i = 0; i < list_->count(); ++i) {
        QListWidgetItem* row = list_->item(i);
        const bool unfolded =
            !showsNames() || unfolded_.contains(row->data(paletteGroupRole).toInt());
        row->setSizeHint({0, showsNames() ? high : highestPaletteRow});
        if (!nameOfRow(*row).isEmpty()) {
            row->setHidden(!unfolded);
        } else if (row->flags().testFlag(Qt::ItemIsEnabled)) {
            row->setIcon(foldIcon(unfolded, theme_));
            row->setData(
                Qt::AccessibleTextRole,
                (unfolded ? tr("%1, open group") : tr("%1, folded group")).arg(row->text()));
        }
    }
}

} // namespace maqueta::views
