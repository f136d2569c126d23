#include "views/palette/palette_view.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/palette/fly_back.h"
#include "views/palette/palette_entries.h"
#include "views/palette/palette_icons.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QDrag>
#include <QMimeData>
#include <QMouseEvent>
#include <QPainter>
#include <QStyledItemDelegate>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr int listWidth = 200;
constexpr int besideAName = 62; // The icon, the margins and the scroll bar take this width.
constexpr int lowestPaletteRow = 22;
constexpr int highestPaletteRow = 30;
constexpr int twoLineRow = 41;
constexpr int paletteGroupRole = Qt::UserRole + 1;
constexpr int subtitleRole = Qt::UserRole + 2;
constexpr int outlinedRole = Qt::UserRole + 3;
constexpr int keywordsRole = Qt::UserRole + 4;

// A heading has no name.
QString nameOfRow(const QListWidgetItem& row) {
    return row.data(Qt::UserRole).toString();
}

std::vector<PaletteGroup> foldedIf(bool folds, std::vector<PaletteGroup> groups) {
    for (PaletteGroup& group : groups) group.folds = group.folds || folds;
    return groups;
}

QIcon foldIcon(bool unfolded) {
    QPixmap pixmap(40, 40);
    pixmap.setDevicePixelRatio(2);
    pixmap.fill(Qt::transparent);
    QPainter painter(&pixmap);
    painter.setRenderHint(QPainter::Antialiasing);
    painter.setPen(
        QPen(panelColour(Tone::InkSoft), 1.6, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin));
    painter.translate(10, 10);
    painter.rotate(unfolded ? 90 : 0);
    painter.drawPolyline(QPolygonF(QList<QPointF>{{-2, -4}, {2, 0}, {-2, 4}}));
    painter.end();
    return QIcon(pixmap);
}

// Draws a row's subtitle and its outline.
class PaletteRowDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* p, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        QStyledItemDelegate::paint(p, option, index);
        p->save();
        const QRect words = option.rect.adjusted(option.decorationSize.width() + 11, 0, 0, -4);
        p->setFont(panelFont(12));
        p->setPen(option.palette.color(QPalette::Dark));
        p->drawText(words, Qt::AlignBottom, index.data(subtitleRole).toString());
        p->setRenderHint(QPainter::Antialiasing);
        p->setPen(QPen(option.palette.color(QPalette::Link), 2));
        if (index.data(outlinedRole).toBool())
            p->drawRoundedRect(option.rect.adjusted(1, 1, -1, -1), 7, 7);
        p->restore();
    }

protected:
    void initStyleOption(QStyleOptionViewItem* option, const QModelIndex& index) const override {
        QStyledItemDelegate::initStyleOption(option, index);
        if (!index.data(subtitleRole).toString().isEmpty()) option->text += QChar::LineSeparator;
    }
};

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
    : QWidget(parent)
    , filter_(new QLineEdit(this))
    , list_(new PaletteList(this))
    , more_(newButton("more", this))
    , unfold_(newButton("", this))
    , cards_(new QWidget(this)) {
    newColumn(this, {8, 6, 8, 8}, 6,
              {{list_, 1000}, filter_, more_, Stretch{}, {cards_, 1}, unfold_});
    newColumn(cards_, {}, usualSpacing, {Stretch{}});
    filter_->setClearButtonEnabled(true);
    more_->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    unfold_->setText(QStringLiteral("»"));
    onLanguageChange(this, [this] { fill(); });
    connect(filter_, &QLineEdit::textChanged, this, &PaletteView::arrangeRows);
    connect(more_, &QToolButton::clicked, this, [this] { showAll(!all_); });
    connect(unfold_, &QToolButton::clicked, this, [this] { setOpen(true); });
    list_->setItemDelegate(new PaletteRowDelegate(list_));
    list_->setObjectName("palette");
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
    onStyleChange(this, [this] { fill(); });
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
    filter_->clear();
    for (int i = 0; i < list_->count(); ++i) {
        QListWidgetItem* row = list_->item(i);
        if (nameOfRow(*row) != item) continue;
        unfolded_.insert(row->data(paletteGroupRole).toInt());
        arrangeRows();
        list_->setCurrentItem(row);
        list_->scrollToItem(row);
        return list_->visualItemRect(row);
    }
    if (all_) return {};
    showAll(true);
    layout()->activate();
    return reveal(item);
}

void PaletteView::showAll(bool all) {
    if (std::exchange(all_, all) == all) return;
    if (folded_ && !all) unfolded_.clear();
    filter_->clear();
    fill();
}

void PaletteView::setBuilding(bool building) {
    if (std::exchange(building_, building) != building) showAll(building);
}

void PaletteView::setFolded(bool folded) {
    if (std::exchange(folded_, folded) == folded || all_) return;
    unfolded_.clear();
    fill();
}

void PaletteView::addCard(QWidget* card) {
    static_cast<QBoxLayout*>(cards_->layout())
        ->addWidget(card, card->sizePolicy().verticalStretch());
}

void PaletteView::outline(const QString& item) {
    if (std::exchange(outlined_, item) != item) arrangeRows();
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

void PaletteView::setTools(const std::optional<lessons::Tools>& tools) {
    if (std::exchange(tools_, tools) == tools) return;
    disarm();
    all_ = tools.has_value(); // A student should see what there is.
    fill();
}

void PaletteView::offerControlPlane(bool offers) {
    if (std::exchange(offersControlPlane_, offers) != offers && !all_) fill();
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

void PaletteView::resizeEvent(QResizeEvent*) {
    arrangeRows();
}

void PaletteView::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.fillRect(rect(), panelColour(Tone::Panel));
    p.setPen(panelColour(Tone::Line));
    p.drawLine(width() - 1, 0, width() - 1, height());
}

void PaletteView::fill() {
    setAccessibleName(tr("Palette"));
    list_->setAccessibleName(tr("Palette"));
    filter_->setPlaceholderText(tr("Filter"));
    filter_->setAccessibleName(tr("Filter"));
    filter_->setVisible(all_ && showsNames());
    more_->setAccessibleName(all_ ? tr("Fewer") : tr("More…"));
    more_->setText(showsNames() ? more_->accessibleName()
                   : all_       ? QStringLiteral("−")
                                : QStringLiteral("…"));
    unfold_->setToolTip(tr("Names in the palette"));
    unfold_->setAccessibleName(unfold_->toolTip());
    unfold_->setHidden(showsNames());
    // The width is that of the whole list, so that "More…" moves nothing.
    std::vector<PaletteGroup> groups = paletteGroups();
    const QFontMetrics letters(panelFont(13));
    namesWidth_ = scaled(listWidth);
    for (const PaletteGroup& group : groups)
        for (const PaletteEntry& entry : group.entries)
            namesWidth_ =
                std::max(namesWidth_, letters.horizontalAdvance(entry.name) + besideAName);
    if (!all_) groups = foldedIf(folded_, shortPaletteGroups(offersControlPlane_));
    const auto machines = std::ranges::find_if(groups, [](const PaletteGroup& group) {
        return std::holds_alternative<NewMachine>(itemNamed(group.entries.front().item));
    });
    // Few exercises allow machines, and those are about them.
    if (tools_ && machines != groups.end()) {
        machines->folds = false;
        std::rotate(groups.begin(), machines, machines + 1);
    }
    list_->clear();
    foldedRows_ = 1;
    for (int index = 0; index < std::ssize(groups); ++index) {
        PaletteGroup& group = groups[std::size_t(index)];
        std::erase_if(group.entries, [this](const PaletteEntry& entry) {
            return tools_ && !isAllowed(entry, *tools_);
        });
        if (group.entries.empty()) continue;
        if (showsNames()) addHeading(group, index);
        if (!group.folds) unfolded_.insert(index);
        foldedRows_ += group.folds ? 1 : 1 + int(group.entries.size());
        for (const PaletteEntry& entry : group.entries) addRow(entry, index);
    }
    setFixedWidth(showsNames() ? namesWidth_ : stripWidth);
    arrangeRows();
}

void PaletteView::addRow(const PaletteEntry& entry, int group) {
    auto* row = new QListWidgetItem(paletteIcon(itemNamed(entry.item), panelTheme()),
                                    showsNames() ? entry.name : QString(), list_);
    row->setData(Qt::UserRole, entry.item);
    row->setData(paletteGroupRole, group);
    row->setData(subtitleRole, showsNames() ? entry.subtitle : QString());
    row->setData(keywordsRole, entry.name + ' ' + entry.keywords);
    row->setData(Qt::AccessibleTextRole, entry.name);
    row->setData(Qt::AccessibleDescriptionRole, entry.tip);
    const bool named = showsNames() || entry.tip.startsWith(entry.name);
    row->setToolTip(shownAsIs(named ? entry.tip : entry.name + '\n' + entry.tip));
}

void PaletteView::addHeading(const PaletteGroup& group, int index) {
    auto* heading = new QListWidgetItem(group.name, list_);
    heading->setData(paletteGroupRole, index);
    heading->setFlags(group.folds ? Qt::ItemIsEnabled : Qt::NoItemFlags);
    heading->setFont(panelFont(group.folds ? 12.5 : 11.5, semiBold));
    heading->setForeground(panelColour(Tone::InkSoft));
    if (!group.folds) heading->setTextAlignment(Qt::AlignLeft | Qt::AlignBottom);
}

// Rows of the whole list are as high as lets all be seen while the groups are folded. The short
// list is no higher than its rows, so that "More…" follows them.
void PaletteView::arrangeRows() {
    const int room = all_ ? (height() - scaled(80)) / foldedRows_ : QWIDGETSIZE_MAX;
    const int high = std::clamp(room, scaled(lowestPaletteRow), scaled(highestPaletteRow));
    const QString wanted = filter_->text().trimmed();
    int total = 4;
    for (int i = 0; i < list_->count(); ++i) {
        QListWidgetItem* row = list_->item(i);
        const bool heading = nameOfRow(*row).isEmpty();
        const bool unfolded =
            !showsNames() || unfolded_.contains(row->data(paletteGroupRole).toInt());
        const bool twoLines = !row->data(subtitleRole).toString().isEmpty();
        row->setSizeHint({0, !showsNames() ? highestPaletteRow
                             : twoLines    ? scaled(twoLineRow)
                                           : high});
        if (heading || unfolded) total += row->sizeHint().height();
        row->setData(outlinedRole, !heading && nameOfRow(*row) == outlined_);
        row->setHidden(
            wanted.isEmpty()
                ? !heading && !unfolded
                : !row->data(keywordsRole).toString().contains(wanted, Qt::CaseInsensitive));
        if (!heading || !row->flags().testFlag(Qt::ItemIsEnabled)) continue;
        row->setIcon(foldIcon(unfolded));
        row->setData(Qt::AccessibleTextRole,
                     (unfolded ? tr("%1, open group") : tr("%1, folded group")).arg(row->text()));
    }
    list_->setMaximumHeight(all_ ? QWIDGETSIZE_MAX : total);
    // The whole list needs the cards' room, and so does a low window.
    cards_->setVisible(showsNames() && !all_ && height() > scaled(420));
}

} // namespace maqueta::views
