#include "views/lessons/results/results_table.h"

#include "views/chrome/chrome.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/text_wrap.h"

#include <QHeaderView>
#include <QKeyEvent>
#include <QMenu>
#include <QStyledItemDelegate>

#include <numeric>

namespace maqueta::views {
namespace {

using ColumnKind = ResultsColumn::Kind;

constexpr int leastNameColumn = 96, widestNameColumn = 150, wordyColumn = 84, tightColumn = 70,
              numberColumn = 46, runColumn = 190, playColumn = 34, mostHeadLines = 4;

class ResultsHead final : public QHeaderView {
public:
    explicit ResultsHead(ResultsTable* table) : QHeaderView(Qt::Horizontal, table), table_(table) {}
    QSize sizeHint() const override { return {length(), minimumHeight()}; }

protected:
    void paintSection(QPainter* painter, const QRect& box, int column) const override {
        table_->paintHead(*painter, box, column);
    }

private:
    const ResultsTable* table_;
};

class ResultsCells final : public QStyledItemDelegate {
public:
    explicit ResultsCells(ResultsTable* table) : QStyledItemDelegate(table), table_(table) {}
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& cell) const override {
        painter->save();
        painter->setClipRect(option.rect);
        table_->paintCell(*painter, option.rect, cell);
        painter->restore();
    }

private:
    const ResultsTable* table_;
};

QString headWordsOf(const ResultsModel& results, int column) {
    const auto [kind, index] = results.column(column);
    return (kind == ColumnKind::Goal ? QString::number(index + 1) + '.' + QChar(QChar::Nbsp)
                                     : QString()) +
           results.titleOf(column);
}

} // namespace

ResultsTable::ResultsTable(ResultsModel* results, QWidget* parent)
    : QTableView(parent), results_(results), order_(new ResultsOrder(results, this)) {
    setObjectName("results");
    setHorizontalHeader(new ResultsHead(this));
    setItemDelegate(new ResultsCells(this));
    setModel(order_);
    setSelectionBehavior(SelectRows);
    setSelectionMode(SingleSelection);
    setEditTriggers(NoEditTriggers);
    setTabKeyNavigation(false);
    setShowGrid(false);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    verticalHeader()->hide();
    verticalHeader()->setSectionResizeMode(QHeaderView::Fixed);
    QHeaderView* head = horizontalHeader();
    head->setSectionResizeMode(QHeaderView::Fixed);
    head->setMinimumSectionSize(1);
    head->setSectionsClickable(true);
    head->setCursor(Qt::PointingHandCursor);
    // The second click turns the order round, and the third goes back to who needs help.
    connect(head, &QHeaderView::sectionClicked, this, [this](int column) {
        const bool again = column == order_->sortedBy();
        if (results_->column(column).kind == ColumnKind::Play) return;
        if (again && order_->descending()) return sortBy(ResultsOrder::byNeed);
        sortBy(column, again);
    });
    connect(results, &QAbstractItemModel::modelReset, this, &ResultsTable::fitColumns);
    connect(results, &QAbstractItemModel::headerDataChanged, this, &ResultsTable::fitColumns);
    connect(selectionModel(), &QItemSelectionModel::selectionChanged, this,
            &ResultsTable::rowChosen);
    connect(this, &QAbstractItemView::clicked, this, [this](const QModelIndex& cell) {
        if (results_->column(cell.column()).kind == ColumnKind::Play) Q_EMIT playWanted();
    });
    connect(this, &QAbstractItemView::doubleClicked, this, [this](const QModelIndex& cell) {
        if (results_->column(cell.column()).kind != ColumnKind::Play) Q_EMIT openWanted();
    });
    onStyleChange(this, [this] {
        verticalHeader()->setDefaultSectionSize(scaled(34));
        fitColumns();
    });
}

int ResultsTable::chosen() const {
    const QItemSelection rows = selectionModel()->selection();
    return rows.isEmpty() ? -1 : order_->mapToSource(rows.constFirst().topLeft()).row();
}

void ResultsTable::sortBy(int column, bool descending) {
    order_->sortBy(column, descending);
    fitColumns();
    scrollToTop();
    Q_EMIT orderChanged();
}

void ResultsTable::fillOrders(QMenu& menu) {
    const auto offer = [&](int column, const QString& text) {
        const QString cut = menu.fontMetrics().elidedText(text, Qt::ElideRight, scaled(420));
        QAction* entry = menu.addAction(menuAsIs(cut), this, [this, column] {
            sortBy(column, column == order_->sortedBy() && !order_->descending());
        });
        entry->setCheckable(true);
        entry->setChecked(column == order_->sortedBy());
    };
    offer(ResultsOrder::byNeed, tr("Who needs help"));
    for (int column = 0; column + 1 < results_->columnCount(); ++column)
        offer(column, results_->headerData(column, Qt::Horizontal, Qt::DisplayRole).toString());
}

int ResultsTable::leastWidth() const {
    int units = leastNameColumn + numberColumn + playColumn + 16;
    for (int column = 0; column < results_->columnCount(); ++column)
        if (results_->column(column).hasVerdicts()) units += numberColumn;
    return scaled(units);
}

void ResultsTable::fitColumns() {
    const int count = results_->columnCount();
    if (count == 0) return;
    const int play = count - 1, run = count - 2, minutes = count - 3, hints = count - 4;
    const int grade = hints - 1, verdicts = grade - 1;
    const QFontMetrics letters(panelFont(12, semiBold));
    std::vector<int> widths(std::size_t(count), scaled(wordyColumn));
    const auto width = [&](int column) -> int& { return widths[std::size_t(column)]; };
    const auto spare = [&] {
        return viewport()->width() - std::accumulate(widths.begin(), widths.end(), 0);
    };
    qsizetype longestName = 0, longestRemarks = 0;
    for (int row = 0; row < results_->rowCount(); ++row) {
        longestName = std::max(longestName, results_->nameOf(row).size());
        longestRemarks = std::max(longestRemarks, results_->remarksOf(row).join(" · ").size());
    }
    width(0) = scaled(std::clamp(16 + 7 * int(longestName), leastNameColumn, widestNameColumn));
    width(play) = scaled(playColumn);
    width(run) = scaled(runColumn);
    for (const int column : {grade, hints, minutes})
        width(column) = letters.horizontalAdvance(results_->titleOf(column)) + scaled(18);
    // Remarks matter more than hints, minutes and the run, and take at most the room of those.
    width(0) =
        std::clamp(scaled(16 + 6 * int(longestRemarks)), width(0),
                   width(0) + std::max(0, spare() + width(hints) + width(minutes) + width(run)));
    for (const int column : {minutes, hints})
        if (spare() < 0) width(column) = 0;
    const auto narrow = [&](int units) {
        if (spare() < 0) std::fill_n(widths.begin() + 1, verdicts, scaled(units));
    };
    narrow(tightColumn);
    if (spare() < 0) width(run) = 0;
    const bool words = spare() >= 0;
    narrow(numberColumn);
    // Tight heads get all that is left. Otherwise names and heads get a share, and runs the rest.
    const bool tight = width(1) < scaled(wordyColumn);
    if (!tight) width(0) += std::min(spare() / 3, scaled(110));
    const int more = width(run) > 0 && !tight ? std::min(spare() / 2 / verdicts, scaled(44))
                                              : spare() / verdicts;
    for (int column = 1; column <= verdicts; ++column) width(column) += more;
    width(width(run) > 0 ? run : 0) += spare();

    headLines_ = 0;
    for (int column = 0; column < count; ++column) {
        setColumnHidden(column, width(column) <= 0);
        if (width(column) > 0) setColumnWidth(column, width(column));
        if (!words || !results_->column(column).hasVerdicts()) continue;
        const QStringList lines = wrapText(headWordsOf(*results_, column), panelFont(12, medium),
                                           width(column) - scaled(8), mostHeadLines);
        headLines_ = std::max(headLines_, int(lines.size()));
    }
    const int height = scaled(15 * std::max(headLines_, 1) + 42);
    if (horizontalHeader()->minimumHeight() != height) {
        horizontalHeader()->setFixedHeight(height);
        updateGeometries();
    }
    horizontalHeader()->viewport()->update();
    viewport()->update();
}

void ResultsTable::resizeEvent(QResizeEvent* event) {
    QTableView::resizeEvent(event);
    fitColumns();
}

// The replay gets the keys that move time.
void ResultsTable::keyPressEvent(QKeyEvent* event) {
    const int rows = order_->rowCount();
    switch (event->key()) {
    case Qt::Key_Return:
    case Qt::Key_Enter: return Q_EMIT openWanted();
    case Qt::Key_Home: return selectRow(0);
    case Qt::Key_End: return selectRow(rows - 1);
    case Qt::Key_Space:
    case Qt::Key_Left:
    case Qt::Key_Right:
    case Qt::Key_BracketLeft:
    case Qt::Key_BracketRight: return event->ignore();
    default: QTableView::keyPressEvent(event);
    }
}

void ResultsTable::paintHead(QPainter& p, const QRect& box, int column) const {
    p.fillRect(box, panelColour(Tone::Panel));
    p.fillRect(box.left(), box.bottom(), box.width(), 1, panelColour(Tone::Border));
    p.setRenderHint(QPainter::Antialiasing);
    const QRect inner = box.adjusted(scaled(4), 0, -scaled(4), -scaled(7));
    const QRect foot(inner.left() + scaled(4), inner.bottom() - scaled(15),
                     inner.width() - scaled(8), scaled(16));
    const bool sorted = column == order_->sortedBy();
    const auto title = [&](const QRect& at, Qt::Alignment align) {
        drawTextLine(p, at, results_->titleOf(column), panelFont(12, semiBold),
                     sorted ? Tone::Ink : Tone::InkSoft, align);
    };
    switch (results_->column(column).kind) {
    case ColumnKind::Name: title(foot, Qt::AlignLeft); break;
    case ColumnKind::Grade:
    case ColumnKind::Hints:
    case ColumnKind::Minutes: title(foot, Qt::AlignRight); break;
    case ColumnKind::Run:
        title(foot.adjusted(scaled(8), -scaled(18), scaled(8), -scaled(18)), Qt::AlignLeft);
        paintRunKey(p, foot.adjusted(scaled(8), 0, scaled(8), 0));
        break;
    case ColumnKind::Play: break;
    default: paintVerdictHead(p, inner, column);
    }
    if (!sorted) return;
    const double side = scaled(5), x = box.center().x();
    const double top = box.bottom() - side, bottom = box.bottom();
    const auto [base, tip] = order_->descending() ? std::pair(top, bottom) : std::pair(bottom, top);
    p.setPen(Qt::NoPen);
    p.setBrush(panelColour(Tone::Ink));
    p.drawPolygon(QPolygonF({{x - side, base}, {x + side, base}, {x, tip}}));
}

void ResultsTable::paintVerdictHead(QPainter& p, const QRect& box, int column) const {
    const auto [kind, index] = results_->column(column);
    const int ticks = results_->ticksIn(column), all = results_->judged();
    QRect line(box.left(), box.bottom() - scaled(15), box.width(), scaled(16));
    const QFont plain = panelFont(12, medium), bold = panelFont(12, semiBold);
    // The number that begins a line is bold.
    const auto write = [&](const QString& number, const QString& rest) {
        const int lead = QFontMetrics(bold).horizontalAdvance(number) +
                         (number.isEmpty() || rest.isEmpty() ? 0 : scaled(4));
        const int width = lead + QFontMetrics(plain).horizontalAdvance(rest);
        const QRect at = line.adjusted(std::max(0, (line.width() - width) / 2), 0, 0, 0);
        drawTextLine(p, at, number, bold);
        drawTextLine(p, at.adjusted(lead, 0, 0, 0), rest, plain);
    };
    write(QString::number(ticks), headLines_ > 0 ? tr("of %1").arg(all) : QString());
    Drawing d(p, panelLook());
    const double width = std::min(scaled(72), box.width());
    QRectF bar(box.center().x() + 1 - width / 2, line.top() - scaled(11), width, scaled(8));
    d.pill(bar, d(Tone::Line));
    bar.setWidth(std::max(bar.height(), width * ticks / std::max(all, 1)));
    if (ticks > 0) d.pill(bar, d(Tone::Bar));
    line.translate(0, -scaled(31));
    const QString number = QString::number(index + 1);
    if (headLines_ == 0)
        return write(kind == ColumnKind::Goal   ? number
                     : kind == ColumnKind::Rule ? tr("R%1", "rule, in short").arg(number)
                                                : QStringLiteral("?"),
                     {});
    const QStringList lines =
        wrapText(headWordsOf(*results_, column), plain, box.width(), mostHeadLines);
    for (qsizetype i = lines.size() - 1; i >= 0; --i, line.translate(0, -scaled(15)))
        if (i == 0 && kind == ColumnKind::Goal)
            write(number, lines[i].mid(number.size() + 1));
        else
            write({}, lines[i]);
}

void ResultsTable::paintRunKey(QPainter& p, const QRect& box) const {
    Drawing d(p, panelLook());
    QRect rest = box;
    const double unit = scaled(10) / 10.0, y = box.center().y() + 1;
    const auto name = [&](int signWidth, const QString& text) {
        rest.setLeft(rest.left() + scaled(signWidth + 4));
        const int width = drawTextLine(p, rest, text, panelFont(12), Tone::InkSoft);
        rest.setLeft(rest.left() + width + scaled(8));
    };
    d.dot({rest.left() + 3.2 * unit, y}, 3.2 * unit, d(Tone::Ink));
    name(6, tr("action"));
    d.box(QRectF(rest.left(), y - 5 * unit, 12 * unit, 10 * unit), 2, d(Tone::Failed, 0.19),
          d(Tone::Failed), 1.2);
    name(12, tr("errors"));
    d.dot({rest.left() + 4.5 * unit, y}, 4.5 * unit, d(Tone::Running));
    name(9, tr("done"));
}

// What spans a row is drawn in each of its cells, which cut their piece from it.
void ResultsTable::paintCell(QPainter& p, const QRect& box, const QModelIndex& cell) const {
    const int row = order_->mapToSource(cell).row(), column = cell.column();
    const lessons::Grade& grade = results_->grade(row);
    const ColumnKind kind = results_->column(column).kind;
    const bool on = selectionModel()->isSelected(cell);
    const QRect whole(0, box.top(), horizontalHeader()->length(), box.height());
    Drawing d(p, panelLook());
    p.fillRect(box, d(Tone::Panel));
    p.fillRect(box.left(), box.bottom(), box.width(), 1, d(Tone::Line));
    p.setRenderHint(QPainter::Antialiasing);
    if (on) d.box(QRectF(whole).adjusted(1, 1, -1, -1), 6, d(Tone::Hover), d(Tone::Ink), 2);
    const QFont font = panelFont(13, on ? semiBold : regular);
    const int air = scaled(8);
    const QRect inner = box.adjusted(air, 0, -air, 0);
    const QString text = cell.data().toString();
    const QPointF centre = QRectF(box).center();
    if (kind == ColumnKind::Name) {
        const QString remarks = results_->remarksOf(row).join(" · ");
        const int below = remarks.isEmpty() ? 0 : scaled(14);
        drawTextLine(p, inner.adjusted(0, 0, 0, -below), text, font);
        if (below > 0)
            drawTextLine(p, inner.adjusted(0, below, 0, 0), remarks, panelFont(12), Tone::InkSoft);
    } else if (grade.error) {
        drawTextLine(p, whole.adjusted(columnWidth(0) + air, 0, -air, 0), results_->reasonOf(row),
                     panelFont(13), Tone::InkSoft);
    } else if (kind == ColumnKind::Run) {
        paintRun(
            p,
            QRectF(box.left() + 2 * air, centre.y() - scaled(7), box.width() - 3 * air, scaled(14)),
            marksOf(grade), results_->longest());
    } else if (kind == ColumnKind::Play) {
        QPainterPath play;
        play.addPolygon(QPolygonF({{-4, -5.5}, {5, 0}, {-4, 5.5}, {-4, -5.5}}));
        d.strokeAt(centre, play, d(on ? Tone::Ink : Tone::InkSoft), 1.6, scaled(20) / 20.0);
    } else if (!text.isEmpty()) {
        drawTextLine(p, inner, text, font, Tone::Ink,
                     kind == ColumnKind::Questions ? Qt::AlignHCenter : Qt::AlignRight);
    } else {
        drawVerdict(p, centre, results_->verdictOf(row, column));
    }
}

} // namespace maqueta::views
