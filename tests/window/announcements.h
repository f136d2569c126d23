// What a screen reader would be told. Orca says each notification when it is shown.
#pragma once

#include <QAccessible>
#include <QApplication>
#include <QWidget>

namespace maqueta::tests {

// It listens for as long as it lives.
class Announcements : public QObject {
public:
    Announcements() { qApp->installEventFilter(this); }

    QStringList heard;

protected:
    bool eventFilter(QObject* watched, QEvent* event) override {
        const bool mayBeOne = event->type() == QEvent::Show && watched->isWidgetType() &&
                              static_cast<QWidget*>(watched)->size().isEmpty();
        const auto* shown = mayBeOne ? QAccessible::queryAccessibleInterface(watched) : nullptr;
        if (shown && shown->role() == QAccessible::Notification)
            heard << shown->text(QAccessible::Name);
        return false;
    }
};

} // namespace maqueta::tests
