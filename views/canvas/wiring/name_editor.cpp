#include "views/canvas/wiring/name_editor.h"

#include "views/canvas/canvas_view.h"
#include "views/canvas/wiring/board_editor.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QKeyEvent>
#include <QLineEdit>
#include <QMenu>

namespace maqueta::views {

NameEditor::NameEditor(CanvasView& canvas, BoardEditor& edits)
    : CanvasTool(canvas), edits_(edits), field_(new QLineEdit) {
    // The canvas tells eventFilter() of a new child, so the members have to be ready.
    field_->setParent(&canvas);
    field_->setObjectName("nameEditor");
    field_->setMaxLength(253); // The API takes no longer name.
    field_->hide();
    field_->installEventFilter(this);
}

bool NameEditor::open(const Part& part) {
    const std::optional<QString> name = edits_.nameOf(part);
    const bool isDrawn = !view().boxOf(part).isNull();
    if (!name || !isDrawn) return false;

    named_ = part;
    view().reveal(view().boxOf(part));
    field_->setAccessibleName(DropText::tr("New name of %1").arg(part.object.name));
    field_->setText(*name);
    follow();
    field_->show();
    field_->selectAll();
    field_->setFocus();
    return true;
}

void NameEditor::follow() {
    if (!named_) return;
    QRectF box = view().boxOf(named_);
    if (box.isNull()) return cancel();
    if (named_.kind == Part::Kind::Edge) box.setTopLeft(box.center());
    const QRect seen = view().mapFromScene(box).boundingRect();
    field_->setGeometry(seen.x() - 2, seen.y() - 2, std::clamp(seen.width() + 4, 160, 320),
                        field_->sizeHint().height() + 4);
}

void NameEditor::apply() {
    const Part part = named_;
    const QString name = field_->text().trimmed();
    // Whoever has left the field is not called back.
    const auto again = [this, part, typed = field_->text(), entered = field_->hasFocus()] {
        if (entered && view().hasFocus() && open(part)) field_->setText(typed);
    };
    cancel();
    if (name == edits_.nameOf(part)) return;

    const application::Wire wire = edits_.rename(part, name);
    if (wire || !wire.says.empty()) edits_.send(wire, {}, again);
}

void NameEditor::cancel() {
    named_ = {};
    if (field_->hasFocus()) view().setFocus();
    field_->hide();
}

bool NameEditor::key(const QKeyEvent& event) {
    return event.key() == Qt::Key_F2 && open(view().current());
}

void NameEditor::fillMenu(QMenu& menu, const Part& part) {
    if (edits_.nameOf(part) && !view().boxOf(part).isNull())
        menu.addAction(DropText::tr("Rename") + "\tF2", this, [this, part] { open(part); });
}

bool NameEditor::eventFilter(QObject* watched, QEvent* event) {
    if (watched != field_ || !named_) return false;
    if (event->type() == QEvent::FocusOut) {
        const Qt::FocusReason reason = static_cast<QFocusEvent*>(event)->reason();
        if (!focusComesBack(reason)) apply();
    }
    if (event->type() != QEvent::KeyPress) return false;
    const int code = static_cast<QKeyEvent*>(event)->key();
    if (code == Qt::Key_Escape)
        cancel();
    else if (isEnterKey(code))
        apply();
    else
        return false;
    return true;
}

} // namespace maqueta::views
