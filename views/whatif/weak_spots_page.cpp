#include "views/whatif/weak_spots_page.h"

#include "views/canvas/words.h"
#include "views/chrome/message_bar.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/system_keys.h"
#include "views/style/tables.h"
#include "views/style/trace_words.h"
#include "views/whatif/answer_sheet.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QPainter>
#include <QStyledItemDelegate>
#include <QTableView>

#include <algorithm>
#include <array>
#include <numeric>

namespace maqueta::views {

class WeakSpotRows final : public QAbstractTableModel {
public:
    using QAbstractTableModel::QAbstractTableModel;

    void setSpots(std::shared_ptr<const whatif::WeakSpots> spots) {
        beginResetModel();
        spots_ = std::move(spots);
        endResetModel();
    }
    const whatif::WeakSpot& spotAt(int row) const { return spots_->ranked[std::size_t(row)]; }
    int rowCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() || !spots_ ? 0 : int(spots_->ranked.size());
    }
    int columnCount(const QModelIndex& parent = {}) const override {
        return parent.isValid() ? 0 : WeakSpotsPage::Columns;
    }
    QVariant data(const QModelIndex& index, int role) const override {
        if (!index.isValid()) return {};
        if (role == Qt::DisplayRole) return cell(index.row(), index.column());
        if (role != Qt::ToolTipRole) return {};
        const whatif::WeakSpot& spot = spotAt(index.row());
        QString tip = cell(index.row(), index.column());
        if (index.column() == WeakSpotsPage::Workload) tip = toQString(spot.workload.text());
        if (index.column() == WeakSpotsPage::Cost) tip += '\n' + sentenceText(spot.reason);
        return paragraphAsIs(tip.trimmed());
    }
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override {
        if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
        const QString names[] = {WeakSpotsPage::tr("Rank"),     WeakSpotsPage::tr("Workload"),
                                 WeakSpotsPage::tr("Weakness"), WeakSpotsPage::tr("What it costs"),
                                 WeakSpotsPage::tr("See it"),   WeakSpotsPage::tr("Try a fix")};
        return names[section];
    }
    QString cell(int row, int column) const {
        const whatif::WeakSpot& spot = spotAt(row);
        switch (column) {
        case WeakSpotsPage::Rank: return QString::number(row + 1);
        case WeakSpotsPage::Workload: return toQString(spot.workload.name + ' ' + spot.workload.ns);
        case WeakSpotsPage::Weakness: return sentenceText(spot.weakness);
        case WeakSpotsPage::Cost: return sentenceText(spot.cost);
        case WeakSpotsPage::See: return sentenceText(spot.see);
        default: return spot.remedy ? sentenceText(spot.remedy->title) : QString();
        }
    }

private:
    std::shared_ptr<const whatif::WeakSpots> spots_;
};

namespace {

constexpr int weakSpotPadding = 4;

class WeakSpotCells final : public QStyledItemDelegate {
public:
    explicit WeakSpotCells(WeakSpotRows* rows) : QStyledItemDelegate(rows), rows_(rows) {}

    void paint(QPainter* p, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override {
        const QRect box = option.rect, room = box.adjusted(weakSpotPadding, 0, -weakSpotPadding, 0);
        p->save();
        if (option.state & QStyle::State_Selected) p->fillRect(box, panelColour(Tone::Hover));
        p->fillRect(box.left(), box.bottom(), box.width(), 1, panelColour(Tone::Line));
        p->setRenderHint(QPainter::Antialiasing);
        if (option.state & QStyle::State_HasFocus) {
            p->setPen(QPen(panelColour(Tone::Leader), 1.5));
            p->drawRoundedRect(QRectF(box).adjusted(1, 1, -1, -2), 4, 4);
        }
        const QString text = rows_->cell(index.row(), index.column());
        QFont font = option.font;
        if (index.column() == WeakSpotsPage::Workload) {
            const whatif::Workload& workload = rows_->spotAt(index.row()).workload;
            drawBoldAndSoft(*p, room, toQString(workload.name), toQString(workload.ns), font);
        } else if (index.column() == WeakSpotsPage::Rank) {
            font.setWeight(QFont::DemiBold);
            const int high = option.fontMetrics.height() + 4;
            const QRectF badge(room.left(), box.top() + (box.height() - 1 - high) / 2.0,
                               std::max(high, QFontMetrics(font).horizontalAdvance(text) + 7),
                               high);
            fillRounded(*p, badge, high / 2.0, panelColour(Tone::Ink));
            p->setFont(font);
            p->setPen(panelColour(Tone::Panel));
            p->drawText(badge, Qt::AlignCenter, text);
        } else {
            font.setUnderline(index.column() >= WeakSpotsPage::See);
            p->setFont(font);
            p->setPen(panelColour(Tone::Ink));
            p->drawText(room, Qt::AlignVCenter | Qt::TextSingleLine,
                        option.fontMetrics.elidedText(text, Qt::ElideRight, room.width()));
        }
        p->restore();
    }

private:
    const WeakSpotRows* rows_;
};

} // namespace

WeakSpotsPage::WeakSpotsPage(QWidget* parent)
    : QWidget(parent)
    , rows_(new WeakSpotRows(this))
    , table_(new QTableView(this))
    , work_(new MessageBar("searching"))
    , foot_(new QWidget(this))
    , counts_(wrappingLabel("aside"))
    , remedies_(whatIfLink())
    , again_(whatIfLink()) {
    table_->setModel(rows_);
    table_->setItemDelegate(new WeakSpotCells(rows_));
    showAsRows(*table_);
    table_->setTabKeyNavigation(false);
    table_->setMouseTracking(true);
    table_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    table_->horizontalHeader()->setHighlightSections(false);
    table_->installEventFilter(this);
    table_->viewport()->installEventFilter(this);
    counts_->setWordWrap(false);
    newRow(foot_, {8, 0, 8, 1}, 12, {{counts_, 1}, remedies_, again_});
    newColumn(this, {6, 0, 6, 0}, 0, {{work_, 0, Qt::AlignTop}, {table_, 1}, foot_});
    connect(table_, &QTableView::clicked, this, &WeakSpotsPage::choose);
    connect(table_, &QTableView::entered, this, [this](const QModelIndex& index) {
        const bool link = index.column() >= See && !index.data().toString().isEmpty();
        table_->viewport()->setCursor(link ? Qt::PointingHandCursor : Qt::ArrowCursor);
    });
    connect(work_, &MessageBar::cancelled, this, &WeakSpotsPage::cancelWanted);
    connect(work_, &MessageBar::accepted, this, &WeakSpotsPage::searchWanted);
    connect(again_, &QToolButton::clicked, this, &WeakSpotsPage::searchWanted);
    connect(remedies_, &QToolButton::clicked, this, &WeakSpotsPage::remediesWanted);
    fill();
}

QString WeakSpotsPage::title() const {
    return state_.spots ? tr("Weak spots · %1").arg(state_.spots->ranked.size()) : tr("Weak spots");
}

void WeakSpotsPage::setState(const WhatIfState& state) {
    const bool others = state.spots != state_.spots;
    const bool focused = isAncestorOf(window()->focusWidget());
    state_ = state;
    if (others) rows_->setSpots(state.spots);
    fill();
    if (!others) return;
    if (focused && !table_->isHidden()) table_->setFocus();
    fitColumns();
    Q_EMIT titleChanged();
}

void WeakSpotsPage::fill() {
    const bool rows = rows_->rowCount() > 0;
    if (state_.searching)
        work_->showProgress(tr("Copies of the cluster lose zones and nodes, and are drained…"),
                            *state_.searching / 100.0);
    else if (rows)
        work_->showMessage(sentenceText(state_.spots->doubts.around({})));
    else if (state_.spots)
        work_->showMessage(sentenceText(state_.spots->headline), tr("Search again"));
    else if (state_.spotsOutdated)
        work_->showMessage(tr("The cluster has changed since its weak spots were searched."),
                           tr("Search again"));
    else
        work_->showMessage(
            tr("Weak spots are found by trying: copies of the cluster lose zones and "
               "nodes, and are drained."),
            tr("Search"));
    table_->setHidden(!rows);
    foot_->setHidden(!rows);
    table_->setAccessibleName(title());
    remedies_->setText(tr("All fixes as YAML…"));
    again_->setText(tr("Search again"));
    if (!rows) return;
    counts_->setText(sentenceText(state_.spots->counts));
    counts_->setToolTip(
        paragraphAsIs(sentenceText(state_.spots->headline) + '\n' + counts_->text()));
}

// The first rows say what each column needs. Where room is short, the widest ones give way.
void WeakSpotsPage::fitColumns() {
    constexpr int rowsMeasured = 40;
    const QFontMetrics metrics = table_->fontMetrics();
    table_->verticalHeader()->setDefaultSectionSize(metrics.height() + 10);
    std::array<int, Columns> widths{};
    for (int column = 0; column < Columns; ++column) {
        int wide = metrics.horizontalAdvance(
            rows_->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
        for (int row = 0; row < std::min(rows_->rowCount(), rowsMeasured); ++row)
            wide = std::max(wide, metrics.horizontalAdvance(rows_->cell(row, column)));
        widths[std::size_t(column)] =
            wide + (column == Workload ? wide / 12 : 0) + 4 * weakSpotPadding;
    }
    int spare = table_->viewport()->width() - std::accumulate(widths.begin(), widths.end(), 0);
    for (; spare < 0; ++spare) --*std::ranges::max_element(widths);
    for (int column = 0; column < Columns; ++column)
        table_->setColumnWidth(column, widths[std::size_t(column)] +
                                           (column == Rank ? 0 : spare / (Columns - 1)));
}

void WeakSpotsPage::choose(const QModelIndex& index) {
    if (!index.isValid()) return;
    const whatif::WeakSpot spot = rows_->spotAt(index.row());
    if (index.column() == See) Q_EMIT questionWanted(spot.question);
    if (index.column() == Remedy && spot.remedy) Q_EMIT remedyWanted(spot);
    if (index.column() == Workload)
        Q_EMIT partWanted(objectPart(spot.workload.kind, spot.workload.ns, spot.workload.name));
}

bool WeakSpotsPage::eventFilter(QObject* watched, QEvent* event) {
    if (watched == table_->viewport() && event->type() == QEvent::Resize) fitColumns();
    if (watched != table_) return false;
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return false;
    const int key = static_cast<QKeyEvent*>(event)->key();
    // The keys from Home to Page Down walk through the table here, and not through time.
    if (event->type() == QEvent::ShortcutOverride && key >= Qt::Key_Home && key <= Qt::Key_PageDown)
        event->accept();
    if (event->type() != QEvent::KeyPress || !isEnterKey(key)) return false;
    const QModelIndex at = table_->currentIndex();
    choose(at.column() == Workload || at.column() == Remedy ? at : at.siblingAtColumn(See));
    return true;
}

void WeakSpotsPage::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) {
        rows_->setSpots(state_.spots);
        fill();
        Q_EMIT titleChanged();
    }
    if (event->type() == QEvent::LanguageChange || event->type() == QEvent::StyleChange)
        fitColumns();
    QWidget::changeEvent(event);
}

} // namespace maqueta::views
