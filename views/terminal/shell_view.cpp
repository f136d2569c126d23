#include "views/terminal/shell_view.h"

#include "base/terminal/paging.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"
#include "views/terminal/shell_access.h"

#include <QApplication>
#include <QClipboard>
#include <QInputMethod>
#include <QMenu>
#include <QPainter>
#include <QScrollBar>

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

constexpr int shellMargin = 8;
constexpr int rowsOfWheel = 3;
// With these, C copies and V pastes.
constexpr Qt::KeyboardModifiers clipboardKeys =
    onMac ? Qt::KeyboardModifiers(Qt::ControlModifier) : Qt::ControlModifier | Qt::ShiftModifier;

// The window's own keys work here, too; all others are the program's.
bool isOfWindow(const QKeyEvent& event) {
    if (onMac && event.modifiers().testFlag(Qt::ControlModifier)) return true; // The Command key.
    const Qt::KeyboardModifiers held =
        event.modifiers() & (controlKey | Qt::ShiftModifier | Qt::AltModifier);
    const bool control = held & controlKey;
    // The window keeps its keys for help, the next panel or problem, and presenting.
    const bool function = event.key() == Qt::Key_F1 || event.key() == Qt::Key_F6 ||
                          event.key() == Qt::Key_F8 || event.key() == Qt::Key_F9 ||
                          event.key() == Qt::Key_F11;
    const bool subject = held == subjectKey && event.key() >= Qt::Key_1 && event.key() <= Qt::Key_5;
    return subject || (control && event.key() == Qt::Key_QuoteLeft) || (function && !control) ||
           (control && (held & Qt::ShiftModifier));
}

} // namespace

ShellView::ShellView(QWidget* parent)
    : QAbstractScrollArea(parent)
    , screen_([this](const QByteArray& bytes) { Q_EMIT answered(bytes); }) {
    ShellAccess::install();
    setObjectName("shell");
    setFrameShape(QFrame::NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setFocusPolicy(Qt::StrongFocus);
    viewport()->setCursor(Qt::IBeamCursor);
    setAttribute(Qt::WA_InputMethodEnabled);
    setInputMethodHints(Qt::ImhNoAutoUppercase | Qt::ImhNoPredictiveText);
    connect(verticalScrollBar(), &QScrollBar::valueChanged, this, [this] { follow(false); });
    applyStyle();
}

void ShellView::applyStyle() {
    // The style sheet says how large letters are, and makes them larger for a projector.
    letters_ = monoFont(fontInfo().pixelSize());
    const QFontMetricsF metrics(letters_);
    cell_ = {metrics.horizontalAdvance(QLatin1Char('M')), std::ceil(metrics.lineSpacing())};
    ascent_ = metrics.ascent();
    screen_.setGround(palette().color(QPalette::Base));
    setAccessibleName(tr("Terminal"));
}

void ShellView::changeEvent(QEvent* event) {
    if (event->type() == QEvent::PaletteChange || event->type() == QEvent::LanguageChange ||
        event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange) {
        applyStyle();
        fit();
        viewport()->update();
    }
    QAbstractScrollArea::changeEvent(event);
}

void ShellView::showEvent(QShowEvent* event) {
    QAbstractScrollArea::showEvent(event);
    setFocus();
}

QSize ShellView::cells() const {
    // The scroll bar's room stays free, because a screen that gets narrower cuts its lines.
    const int room = maximumViewportSize().width() - verticalScrollBar()->sizeHint().width();
    const int columns = int((room - 2 * shellMargin) / cell_.width());
    const int rows = int((viewport()->height() - shellMargin) / cell_.height());
    return {std::max(columns, 10), std::max(rows, 2)};
}

void ShellView::fit() {
    const QSize size = cells();
    if (size == QSize(screen_.columns(), screen_.rows())) return;
    screen_.resize(size.height(), size.width());
    follow(true);
    Q_EMIT resized(size.width(), size.height());
}

void ShellView::resizeEvent(QResizeEvent* event) {
    QAbstractScrollArea::resizeEvent(event);
    fit();
}

void ShellView::follow(bool toEnd) {
    QScrollBar* bar = verticalScrollBar();
    bar->setRange(0, screen_.above());
    bar->setPageStep(screen_.rows());
    if (toEnd || isPaging()) bar->setValue(isPaging() ? pager_->topRow() : bar->maximum());
    viewport()->update();
    if (!QAccessible::isActive()) return;
    if (auto* access = dynamic_cast<ShellAccess*>(QAccessible::queryAccessibleInterface(this)))
        access->reportChanges();
}

void ShellView::take(const QByteArray& bytes) {
    const bool atEnd = verticalScrollBar()->value() == verticalScrollBar()->maximum();
    const qsizetype mark = bytes.lastIndexOf(base::pagingMark);
    screen_.take(bytes.left(mark + 1));
    if (mark >= 0) pager_.emplace(screen_);
    screen_.take(bytes.mid(mark + 1));

    selection_.reset(); // its rows have moved
    follow(atEnd);
    if (hasFocus()) QGuiApplication::inputMethod()->update(Qt::ImCursorRectangle);
}

void ShellView::clear() {
    screen_.clear();
    pager_.reset();
    selection_.reset();
    follow(true);
}

QString ShellView::text() const {
    QString out;
    for (int row = 0; row < screen_.above() + screen_.rows(); ++row)
        out += screen_.textOf(row, 0, screen_.columns()) + QLatin1Char('\n');
    while (out.endsWith(QLatin1String("\n\n"))) out.chop(1);
    return out;
}

// --- selecting

std::pair<QPoint, QPoint> ShellView::Selection::ordered() const {
    const bool forwards = std::pair(from.y(), from.x()) <= std::pair(to.y(), to.x());
    return forwards ? std::pair(from, to) : std::pair(to, from);
}

QPoint ShellView::placeAt(QPointF position) const {
    const int column = int(std::lround((position.x() - shellMargin) / cell_.width()));
    const int row = int(std::floor((position.y() - shellMargin / 2.0) / cell_.height()));
    return {std::clamp(column, 0, screen_.columns()),
            std::clamp(row, 0, screen_.rows() - 1) + verticalScrollBar()->value()};
}

void ShellView::mousePressEvent(QMouseEvent* event) {
    if (event->button() == Qt::MiddleButton && QApplication::clipboard()->supportsSelection())
        return screen_.paste(QApplication::clipboard()->text(QClipboard::Selection));
    if (event->button() != Qt::LeftButton) return;
    const QPoint at = placeAt(event->position());
    selection_ = Selection{at, at};
    viewport()->update();
}

void ShellView::mouseMoveEvent(QMouseEvent* event) {
    if (!selection_ || !(event->buttons() & Qt::LeftButton)) return;
    selection_->to = placeAt(event->position());
    if (QApplication::clipboard()->supportsSelection())
        QApplication::clipboard()->setText(selectedText(), QClipboard::Selection);
    viewport()->update();
}

void ShellView::mouseDoubleClickEvent(QMouseEvent* event) {
    const QPoint at = placeAt(event->position());
    const QString line = screen_.textOf(at.y(), 0, screen_.columns());
    const auto isOfWord = [&](int i) { return i >= 0 && i < line.size() && !line[i].isSpace(); };
    int begin = at.x(), end = at.x();
    while (isOfWord(begin - 1)) --begin;
    while (isOfWord(end)) ++end;
    selection_ = Selection{{begin, at.y()}, {end, at.y()}};
    viewport()->update();
}

QString ShellView::selectedText() const {
    if (!selection_) return {};
    const auto [from, to] = selection_->ordered();
    QStringList lines;
    for (int row = from.y(); row <= to.y(); ++row)
        lines += screen_.textOf(row, row == from.y() ? from.x() : 0,
                                row == to.y() ? to.x() : screen_.columns());
    return lines.join(QLatin1Char('\n'));
}

void ShellView::copy() const {
    if (const QString text = selectedText(); !text.isEmpty())
        QApplication::clipboard()->setText(text);
}

void ShellView::paste() {
    pager_.reset();
    screen_.paste(QApplication::clipboard()->text());
    follow(true);
}

void ShellView::contextMenuEvent(QContextMenuEvent* event) {
    QMenu menu(this);
    QAction* copies = menu.addAction(tr("Copy"), this, [this] { copy(); });
    copies->setShortcut(clipboardKeys | Qt::Key_C);
    copies->setEnabled(!selectedText().isEmpty());
    menu.addAction(tr("Paste"), this, [this] { paste(); })->setShortcut(clipboardKeys | Qt::Key_V);
    menu.exec(event->globalPos());
}

// --- keys

bool ShellView::event(QEvent* event) {
    // Ctrl+Z and Ctrl+C are the program's here, not the window's.
    if (event->type() == QEvent::ShortcutOverride) {
        auto* key = static_cast<QKeyEvent*>(event);
        const bool ofText = key->modifiers() == clipboardKeys &&
                            (key->key() == Qt::Key_C || key->key() == Qt::Key_V);
        if (ofText || !isOfWindow(*key)) event->accept();
        return true;
    }
    return QAbstractScrollArea::event(event);
}

// Tab completes words.
bool ShellView::focusNextPrevChild(bool) {
    return false;
}

void ShellView::keyPressEvent(QKeyEvent* event) {
    const bool ofText = event->modifiers() == clipboardKeys;
    if (ofText && event->key() == Qt::Key_C) return copy();
    if (ofText && event->key() == Qt::Key_V) return paste();
    const bool turnsPage = event->key() == Qt::Key_PageUp || event->key() == Qt::Key_PageDown;
    if (turnsPage && event->modifiers() == Qt::ShiftModifier) {
        const int step = event->key() == Qt::Key_PageUp ? -screen_.rows() : screen_.rows();
        return verticalScrollBar()->setValue(verticalScrollBar()->value() + step);
    }
    if (isPaging() && !isOfWindow(*event)) return turnPage(*event);

    if (!event->text().isEmpty() && !isOfWindow(*event)) pager_.reset();
    if (isOfWindow(*event) || !screen_.press(*event))
        return QAbstractScrollArea::keyPressEvent(event);
    follow(true);
}

void ShellView::turnPage(const QKeyEvent& key) {
    if (!pager_->press(key)) pager_.reset();
    follow(true);
}

// Dead keys, the Compose key and input methods bring their letters this way, and not as keys.
void ShellView::inputMethodEvent(QInputMethodEvent* event) {
    preedit_ = event->preeditString();
    if (!event->commitString().isEmpty()) screen_.type(event->commitString());
    follow(true);
    event->accept();
}

QVariant ShellView::inputMethodQuery(Qt::InputMethodQuery query) const {
    if (query == Qt::ImCursorRectangle) return cursorBox().translated(viewport()->pos());
    return QAbstractScrollArea::inputMethodQuery(query);
}

void ShellView::wheelEvent(QWheelEvent* event) {
    const double turned = event->angleDelta().y() / 120.0;
    const int rows = int(std::lround(turned * rowsOfWheel));
    // A pager or an editor has its own way of scrolling.
    if (screen_.isWholeScreen() || isPaging()) {
        const QKeyEvent key(QEvent::KeyPress, rows > 0 ? Qt::Key_Up : Qt::Key_Down, Qt::NoModifier);
        for (int i = 0; i < std::abs(rows); ++i)
            isPaging() ? turnPage(key) : void(screen_.press(key));
    } else {
        verticalScrollBar()->setValue(verticalScrollBar()->value() - rows);
    }
    event->accept();
}

// --- drawing

void ShellView::paintEvent(QPaintEvent*) {
    QPainter painter(viewport());
    painter.fillRect(viewport()->rect(), palette().color(QPalette::Base));
    const int first = verticalScrollBar()->value();
    for (int i = 0; i < screen_.rows(); ++i)
        drawRow(painter, first + i, shellMargin / 2.0 + i * cell_.height());
    if (isPaging()) return drawFooter(painter);
    if (screen_.showsCursor()) drawCursor(painter);
    if (preedit_.isEmpty()) return;
    QFont underlined = letters_;
    underlined.setUnderline(true);
    QRectF box = cursorBox();
    box.setWidth(QFontMetricsF(underlined).horizontalAdvance(preedit_));
    painter.fillRect(box, palette().color(QPalette::Base));
    painter.setFont(underlined);
    painter.setPen(palette().color(QPalette::Text));
    painter.drawText(QPointF(box.left(), box.top() + ascent_), preedit_);
}

void ShellView::drawRow(QPainter& painter, int row, double y) const {
    const std::vector<VtCell> cells = screen_.row(row);
    const auto selected = [&](int column) {
        if (!selection_) return false;
        const auto [from, to] = selection_->ordered();
        const std::pair at(row, column);
        return at >= std::pair(from.y(), from.x()) && at < std::pair(to.y(), to.x());
    };
    for (int column = 0; column < int(cells.size()); ++column) {
        const VtCell& cell = cells[std::size_t(column)];
        QColor ink = cell.ink.isValid() ? cell.ink : palette().color(QPalette::Text);
        QColor ground = cell.ground;
        if (cell.reversed) {
            const QColor own = ground.isValid() ? ground : palette().color(QPalette::Base);
            ground = std::exchange(ink, own);
        }
        if (selected(column)) {
            ground = palette().color(QPalette::Highlight);
            ink = palette().color(QPalette::HighlightedText);
        }
        const QRectF box(shellMargin + column * cell_.width(), y, cell.width * cell_.width(),
                         cell_.height());
        if (ground.isValid()) painter.fillRect(box, ground);
        if (cell.text.isEmpty() || cell.text == " ") continue;
        QFont font = letters_;
        font.setWeight(cell.bold ? QFont::Bold : QFont::Normal);
        font.setItalic(cell.italic);
        font.setUnderline(cell.underlined);
        font.setStrikeOut(cell.struck);
        painter.setFont(font);
        painter.setPen(ink);
        painter.drawText(QPointF(box.left(), y + ascent_), cell.text);
    }
}

void ShellView::drawFooter(QPainter& painter) const {
    const double top = shellMargin / 2.0 + (screen_.rows() - 1) * cell_.height();
    painter.fillRect(QRectF(0, top, viewport()->width(), cell_.height()),
                     palette().color(QPalette::Text));
    painter.setFont(letters_);
    painter.setPen(palette().color(QPalette::Base));
    painter.drawText(QPointF(shellMargin, top + ascent_), pager_->footer());
}

QRectF ShellView::cellBox(QPoint cell) const {
    const int row = cell.y() - verticalScrollBar()->value();
    return {
        QPointF(shellMargin + cell.x() * cell_.width(), shellMargin / 2.0 + row * cell_.height()),
        cell_};
}

QRectF ShellView::cursorBox() const {
    return cellBox(screen_.cursor() + QPoint(0, screen_.above()));
}

void ShellView::drawCursor(QPainter& painter) const {
    const QPoint at = screen_.cursor();
    if (at.y() + screen_.above() - verticalScrollBar()->value() >= screen_.rows()) return;
    const QRectF box = cursorBox();
    const QColor ink = palette().color(QPalette::Text);
    if (!hasFocus()) {
        painter.setPen(ink);
        painter.drawRect(box.adjusted(0.5, 0.5, -0.5, -0.5));
        return;
    }
    painter.fillRect(box, ink);
    const std::vector<VtCell> cells = screen_.row(at.y() + screen_.above());
    if (at.x() >= int(cells.size())) return;
    painter.setPen(palette().color(QPalette::Base));
    painter.setFont(letters_);
    painter.drawText(QPointF(box.left(), box.top() + ascent_), cells[std::size_t(at.x())].text);
}

} // namespace maqueta::views
