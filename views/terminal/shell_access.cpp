#include "views/terminal/shell_access.h"

#include "views/terminal/shell_view.h"

#include <QScrollBar>

#include <algorithm>

namespace maqueta::views {
namespace {

QAccessibleInterface* makeShellAccess(const QString&, QObject* object) {
    auto* view = qobject_cast<ShellView*>(object);
    return view ? new ShellAccess(view) : nullptr;
}

// Returns how many characters have scrolled out at the top. The last line may have been edited.
qsizetype scrolledOut(const QString& before, const QString& now) {
    const qsizetype lastLine = before.lastIndexOf('\n') + 1;
    for (qsizetype at = 0; at < lastLine; at = before.indexOf('\n', at) + 1)
        if (now.startsWith(before.sliced(at, lastLine - at))) return at;
    return 0;
}

} // namespace

ShellAccess::ShellAccess(ShellView* view)
    : QAccessibleWidget(view, QAccessible::Terminal), view_(view), reported_(contents().text) {}

void ShellAccess::install() {
    QAccessible::installFactory(makeShellAccess);
}

void ShellAccess::reportChanges(QAccessible::UpdateHandler handler) {
    const QString now = contents().text;
    QString before = std::exchange(reported_, now);
    const auto send = [handler](auto event) { handler(&event); };
    // Otherwise each new line at the bottom would have the whole screen read again.
    if (const qsizetype gone = scrolledOut(before, now)) {
        send(QAccessibleTextRemoveEvent(view_, 0, before.first(gone)));
        before.remove(0, gone);
    }
    const int from = int(std::ranges::mismatch(before, now).in2 - now.begin());
    const auto kept =
        std::mismatch(now.rbegin(), now.rend() - from, before.rbegin(), before.rend() - from)
            .first -
        now.rbegin();
    if (const QString removed = before.chopped(kept).sliced(from); !removed.isEmpty())
        send(QAccessibleTextRemoveEvent(view_, from, removed));
    if (const QString inserted = now.chopped(kept).sliced(from); !inserted.isEmpty())
        send(QAccessibleTextInsertEvent(view_, from, inserted));
    send(QAccessibleTextCursorEvent(view_, cursorPosition()));
}

QPoint ShellAccess::cursorCell() const {
    return view_->screen_.cursor() + QPoint(0, view_->screen_.above());
}

// Blanks at the end of a row and of the screen are left out, unless the cursor is behind them.
ShellAccess::Contents ShellAccess::contents() const {
    const VtScreen& screen = view_->screen_;
    const QPoint cursor = cursorCell();
    const int top = view_->verticalScrollBar()->value();
    Contents all;
    const auto append = [&all](const QString& text, QPoint cell) {
        all.text += text;
        all.cells.insert(all.cells.size(), text.size(), cell);
    };
    qsizetype length = 0;
    for (int row = top; row < top + screen.rows(); ++row) {
        const std::vector<VtCell> cells = screen.row(row);
        const qsizetype end = all.text.size() + screen.textOf(row, 0, screen.columns()).size();
        int column = 0;
        while (all.text.size() < end || (row == cursor.y() && column < cursor.x())) {
            const VtCell& cell = cells[std::size_t(column)];
            append(cell.text.isEmpty() ? QStringLiteral(" ") : cell.text, {column, row});
            column += cell.width;
        }
        if (column > 0 || row <= cursor.y()) length = all.text.size();
        append(QStringLiteral("\n"), {column, row});
    }
    all.text.truncate(length);
    all.cells.resize(length + 1);
    return all;
}

int ShellAccess::Contents::offsetOf(QPoint cell) const {
    const auto order = [](QPoint at) { return std::pair(at.y(), at.x()); };
    const auto found = std::ranges::lower_bound(cells, order(cell), {}, order);
    return int(std::min<qsizetype>(found - cells.begin(), text.size()));
}

void* ShellAccess::interface_cast(QAccessible::InterfaceType type) {
    if (type == QAccessible::TextInterface) return static_cast<QAccessibleTextInterface*>(this);
    return QAccessibleWidget::interface_cast(type);
}

QAccessible::State ShellAccess::state() const {
    QAccessible::State state = QAccessibleWidget::state();
    state.multiLine = true;
    return state;
}

QString ShellAccess::text(int start, int end) const {
    return contents().text.mid(start, end - start);
}

int ShellAccess::characterCount() const {
    return int(contents().text.size());
}

int ShellAccess::cursorPosition() const {
    return contents().offsetOf(cursorCell());
}

QRect ShellAccess::characterRect(int offset) const {
    const QList<QPoint> cells = contents().cells;
    if (offset < 0 || offset >= cells.size()) return {};
    return view_->cellBox(cells[offset])
        .toRect()
        .translated(view_->viewport()->mapToGlobal(QPoint()));
}

int ShellAccess::offsetAtPoint(const QPoint& point) const {
    // placeAt() rounds to the nearest gap between two cells.
    const QPointF toLeftEdge(view_->cell_.width() / 2, 0);
    return contents().offsetOf(
        view_->placeAt(view_->viewport()->mapFromGlobal(point) - toLeftEdge));
}

int ShellAccess::selectionCount() const {
    return view_->selectedText().isEmpty() ? 0 : 1;
}

void ShellAccess::selection(int index, int* start, int* end) const {
    *start = *end = 0;
    if (index != 0 || !view_->selection_) return;
    const auto [from, to] = view_->selection_->ordered();
    *start = contents().offsetOf(from);
    *end = contents().offsetOf(to);
}

QString ShellAccess::attributes(int, int* start, int* end) const {
    *start = 0;
    *end = characterCount();
    return {};
}

} // namespace maqueta::views
