// The window takes the arrows for time and Ctrl+C for the selected object. A tree or a text that
// somebody reads keeps those keys while it has the focus.
#pragma once

#include <QKeyEvent>
#include <QWidget>

namespace maqueta::views {

class ReadingKeys final : public QObject {
public:
    explicit ReadingKeys(QWidget* owner) : QObject(owner) { owner->installEventFilter(this); }

protected:
    bool eventFilter(QObject*, QEvent* event) override {
        if (event->type() != QEvent::ShortcutOverride) return false;
        const auto* key = static_cast<QKeyEvent*>(event);
        if ((key->key() >= Qt::Key_Home && key->key() <= Qt::Key_PageDown) ||
            key->matches(QKeySequence::Copy) || key->matches(QKeySequence::SelectAll))
            event->accept();
        return false;
    }
};

} // namespace maqueta::views
