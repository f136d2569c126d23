#include "views/canvas/controls/row_opener.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/object_ids.h"
#include "views/style/announce.h"
#include "views/style/texts.h"

#include <QKeyEvent>
#include <QMenu>

namespace maqueta::views {

// The handle of the folded rows has no object. It belongs to whatever has none of its own.
const diagram::GridHandle* RowOpener::handleOf(const Part& part) const {
    if (const diagram::WorkloadsLayout* grid = scene().layout().grid())
        for (const diagram::GridHandle& handle : grid->handles)
            if (handle.object.empty() || part == partOf(handle.object)) return &handle;
    return nullptr;
}

const diagram::GridHandle* RowOpener::handleAt(QPoint at) const {
    if (const diagram::WorkloadsLayout* grid = scene().layout().grid())
        for (const diagram::GridHandle& handle : grid->handles)
            if (toQt(handle.box).contains(view().mapToScene(at))) return &handle;
    return nullptr;
}

QString RowOpener::offerFor(const diagram::GridHandle& handle) {
    const bool closes = handle.isOpen;
    if (handle.object.empty())
        return closes ? CanvasText::tr("Show only the rows that fit")
                      : CanvasText::tr("Show all rows");
    if (cluster::hasOrdinals(handle.object.kind))
        return closes ? CanvasText::tr("Show its pods in one row")
                      : CanvasText::tr("Show each pod with its claims");
    return closes ? CanvasText::tr("Hide its ReplicaSets") : CanvasText::tr("Show its ReplicaSets");
}

bool RowOpener::toggle(const diagram::GridHandle* handle) {
    if (!handle) return false;

    const Part part = partOf(handle->object);
    const std::string key = handle->key;
    const bool opens = !handle->isOpen;
    const auto isAsWanted = [&] {
        const auto& handles = scene().layout().grid()->handles;
        const auto now = std::ranges::find(handles, key, &diagram::GridHandle::key);
        return now == handles.end() || now->isOpen == opens;
    };

    // Taking an earlier choice back may be enough, and leaves the row to the stories again.
    const bool wasChosen = opened_.erase(key) > 0;
    if (wasChosen) changed_();
    if (!wasChosen || !isAsWanted()) {
        opened_[key] = opens;
        changed_();
    }
    announce(view(), view().spoken(part));
    return true;
}

// A new story may open a row that the person has closed.
void RowOpener::follow() {
    if (std::exchange(openedBy_, scene().gridFocus().openedBy) == scene().gridFocus().openedBy)
        return;
    if (std::erase_if(opened_, [](const auto& row) { return !row.second; }) > 0) changed_();
}

bool RowOpener::press(const QMouseEvent& event) {
    return toggle(handleAt(event.pos()));
}

bool RowOpener::key(const QKeyEvent& event) {
    return event.key() == Qt::Key_O && event.modifiers() == Qt::NoModifier &&
           toggle(handleOf(view().current()));
}

QString RowOpener::tipAt(QPoint at) const {
    const diagram::GridHandle* handle = handleAt(at);
    return handle ? offerFor(*handle) + " (O)" : QString();
}

std::optional<Qt::CursorShape> RowOpener::cursorAt(QPoint at) const {
    return handleAt(at) ? std::optional(Qt::PointingHandCursor) : std::nullopt;
}

QString RowOpener::hintFor(const Part& part) const {
    const diagram::GridHandle* handle = handleOf(part);
    return handle ? CanvasText::tr("Key O: %1").arg(offerFor(*handle)) : QString();
}

void RowOpener::fillMenu(QMenu& menu, const Part& part) {
    if (const diagram::GridHandle* handle = handleOf(part))
        menu.addAction(offerFor(*handle) + "\tO", this, [this, part] { toggle(handleOf(part)); });
}

} // namespace maqueta::views
