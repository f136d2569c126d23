#include "views/canvas/store/store_tool.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/controls/invisible_button.h"
#include "views/canvas/store/value_panel.h"
#include "views/style/announce.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QKeyEvent>

#include <algorithm>

namespace maqueta::views {

StoreTool::StoreTool(CanvasView& canvas)
    : CanvasTool(canvas)
    , filter_(new QLineEdit(canvas.viewport()))
    , scroll_(new QScrollBar(canvas.viewport()))
    , value_(new ValuePanel(canvas.viewport())) {
    constexpr int longestFilter = 400;
    filter_->setObjectName("storeFilter");
    filter_->setClearButtonEnabled(true);
    filter_->setStyleSheet("QLineEdit { min-height: 0; padding: 0 4px; }");
    filter_->setMaxLength(longestFilter);
    filter_->installEventFilter(this);
    filter_->hide();
    scroll_->setAttribute(Qt::WA_NoMousePropagation);
    scroll_->hide();

    connect(filter_, &QLineEdit::textEdited, this, [this](const QString& text) {
        ask({.filter = text.toStdString(), .prefersLogs = query_.prefersLogs});
    });
    connect(scroll_, &QScrollBar::valueChanged, this, [this](int rows) {
        query_.skipped = std::size_t(rows);
        Q_EMIT queryChanged();
    });
    connect(value_, &ValuePanel::closed, this, [this] {
        select({});
        view().setFocus();
    });
    connect(value_, &ValuePanel::secretToggled, this, [this] {
        query_.revealsSecret = !query_.revealsSecret;
        Q_EMIT queryChanged();
    });
}

const diagram::StoreLayout* StoreTool::openStore() const {
    return scene().layout().as<diagram::StoreLayout>();
}

bool StoreTool::isOnClosedBand(QPoint at) const {
    const auto* plane = scene().layout().as<diagram::ControlPlaneLayout>();
    if (!plane || !inView(plane->records.box).contains(at)) return false;

    const Part part = scene().partAt(view().mapToScene(at));
    return !part || (part.kind == Part::Kind::Tray && plane->tray.waiting.empty());
}

void StoreTool::ask(cluster::StoreQuery query) {
    if (query == query_) return;

    query_ = std::move(query);
    if (filter_->text() != toQString(query_.filter)) filter_->setText(toQString(query_.filter));
    scroll_->setValue(int(query_.skipped));
    Q_EMIT queryChanged();
}

void StoreTool::select(const std::string& key) {
    ask({.filter = query_.filter,
         .skipped = query_.skipped,
         .selected = key,
         .prefersLogs = query_.prefersLogs});
}

// The selected row stays the second in sight, so that its neighbours are in the picture.
void StoreTool::selectNeighbour(int by) {
    const cluster::KeysPicture& keys = scene().picture().store->keys;
    const auto selected = std::ranges::find(keys.rows, query_.selected, &cluster::KeyRow::key);
    std::ptrdiff_t row = selected == keys.rows.end() ? 0 : selected - keys.rows.begin() + by;
    for (; row >= 0 && row < std::ssize(keys.rows); row += by) {
        if (keys.rows[std::size_t(row)].folded > 0) continue;

        scroll_->setValue(int(keys.skipped) + int(row) - 1);
        announce(view(), toQString(keys.rows[std::size_t(row)].key));
        return select(keys.rows[std::size_t(row)].key);
    }
    scroll_->setValue(scroll_->value() + by);
}

void StoreTool::use(const diagram::StoreHandle& handle) {
    using enum diagram::StoreHandle::Kind;
    switch (handle.kind) {
    case Close: Q_EMIT openWanted(false); break;
    case Key: select(handle.key == query_.selected ? "" : handle.key); break;
    case Fold: ask({.filter = handle.key, .prefersLogs = query_.prefersLogs}); break;
    case LogsOrRestore: ask({.prefersLogs = !query_.prefersLogs}); break;
    }
}

bool StoreTool::press(const QMouseEvent& event) {
    if (!isOnClosedBand(event.pos()) || !isNothing(scene().marks().dragged)) return false;

    Q_EMIT openWanted(true);
    return true;
}

bool StoreTool::key(const QKeyEvent& event) {
    if (!openStore()) return false;

    if (event.key() == Qt::Key_Slash && filter_->isVisible())
        filter_->setFocus(Qt::ShortcutFocusReason);
    else if (event.key() == Qt::Key_Escape && !query_.selected.empty())
        select({});
    else
        return false;
    return true;
}

bool StoreTool::keyInFilter(const QKeyEvent& event) {
    switch (event.key()) {
    case Qt::Key_Up: selectNeighbour(-1); return true;
    case Qt::Key_Enter:
    case Qt::Key_Return:
    case Qt::Key_Down: selectNeighbour(1); return true;
    case Qt::Key_Escape:
        ask({.prefersLogs = query_.prefersLogs});
        view().setFocus();
        return true;
    default: return false;
    }
}

bool StoreTool::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress && watched == filter_)
        return openStore() && keyInFilter(static_cast<QKeyEvent&>(*event));
    if (event->type() != QEvent::Wheel || watched != view().viewport() || !openStore())
        return false;

    const auto& wheel = static_cast<QWheelEvent&>(*event);
    if (wheel.modifiers() != Qt::NoModifier ||
        !inView(openStore()->band).contains(wheel.position().toPoint()))
        return false;

    static_cast<QObject*>(scroll_)->event(event);
    event->accept();
    return true;
}

QString StoreTool::tipAt(QPoint at) const {
    return isOnClosedBand(at) ? tr("Look inside etcd (5)") : QString();
}

std::optional<Qt::CursorShape> StoreTool::cursorAt(QPoint at) const {
    return isOnClosedBand(at) ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

void StoreTool::placeHandles(std::span<const diagram::StoreHandle> handles) {
    for (std::size_t i = handles_.size(); i < handles.size(); ++i) {
        QAbstractButton* button = handles_.emplace_back(new InvisibleButton(view(), "storeHandle"));
        QWidget::setTabOrder(i == 0 ? static_cast<QWidget*>(filter_) : handles_[i - 1], button);
        connect(button, &QAbstractButton::pressed, this, [this, i] {
            if (openStore() && i < openStore()->handles.size()) pressed_ = openStore()->handles[i];
        });
        connect(button, &QAbstractButton::clicked, this, [this] { use(pressed_); });
    }

    for (std::size_t i = 0; i < handles.size(); ++i)
        placeButton(*handles_[i], inView(handles[i].box), toQString(handles[i].name));
    for (std::size_t i = handles.size(); i < handles_.size(); ++i) handles_[i]->hide();
}

void StoreTool::placeWidgets(const diagram::StoreLayout& store) {
    filter_->setPlaceholderText(tr("Filter keys (/)"));
    filter_->setGeometry(inView(store.filter));

    const double pixels = scene().layout().fit.words * view().zoom();
    const QRect band = inView(store.band);
    const int title = qRound(2.6 * pixels), width = scroll_->sizeHint().width();
    scroll_->setGeometry(band.right() - width, band.y() + title, width,
                         band.height() - title - width);
    scroll_->setPageStep(int(store.rowsShown));
    scroll_->setMaximum(
        std::max(0, int(store.rowCount) - int(store.showsRestore ? 1 : store.rowsShown)));
    if (query_.selected.empty()) return;

    value_->setValue(*scene().picture().store, pixels);
    value_->setGeometry(
        QRect(band.bottomLeft() + QPoint(-1, 2), inView(store.body).bottomRight() + QPoint(1, 1)) &
        view().viewport()->rect());
    value_->raise();
}

void StoreTool::follow() {
    const diagram::StoreLayout* store = openStore();
    const bool showsKeys = store && !store->showsRestore;
    if (filter_->hasFocus() && !showsKeys) view().setFocus();
    // Qt reports the same name again, and one report in each frame would drown a screen reader.
    if (const QString name = tr("Filter keys (/)"); filter_->accessibleName() != name)
        filter_->setAccessibleName(name);
    filter_->setVisible(showsKeys);
    scroll_->setVisible(store && store->rowCount > store->rowsShown);
    value_->setVisible(showsKeys && !query_.selected.empty() &&
                       !scene().picture().store->query.selected.empty());
    if (!store) return placeHandles({});

    placeHandles(store->handles);
    placeWidgets(*store);

    // Another list begins at its top, and the next restore is shown again.
    if (std::exchange(showedRestore_, store->showsRestore) != store->showsRestore)
        scroll_->setValue(0);
    const bool tellsOfRestore = std::ranges::contains(
        store->handles, diagram::StoreHandle::Kind::LogsOrRestore, &diagram::StoreHandle::kind);
    if (!tellsOfRestore && std::exchange(query_.prefersLogs, false)) Q_EMIT queryChanged();
}

} // namespace maqueta::views
