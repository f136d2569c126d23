// Qt 6.4 has no announcements, and a changed name or description is read only on the object that
// has the focus. But screen readers say every notification that appears. So each text becomes a
// widget without a size, with that role.
#include "views/style/announce.h"

#include <QAccessibleWidget>
#include <QTimer>
#include <QWidget>

namespace maqueta::views {
namespace {

constexpr QLatin1StringView announcementName("announcement");

QAccessibleInterface* announcementAccess(const QString&, QObject* object) {
    auto* widget = qobject_cast<QWidget*>(object);
    const bool isAnnouncement = widget && widget->objectName() == announcementName;
    return isAnnouncement ? new QAccessibleWidget(widget, QAccessible::Notification) : nullptr;
}

// A screen reader asks for the text a little later, so the last ones have to stay.
void forgetOldAnnouncements(const QWidget& window) {
    constexpr qsizetype kept = 8;
    const auto all = window.findChildren<QWidget*>(announcementName, Qt::FindDirectChildrenOnly);
    for (qsizetype i = 0; i + kept < all.size(); ++i) delete all[i];
}

void present(QWidget& announcement) {
    announcement.show();
    QAccessibleEvent alert(&announcement, QAccessible::Alert); // Windows listens for this.
    QAccessible::updateAccessibility(&alert);
}

} // namespace

void announce(QWidget& source, const QString& text) {
    if (text.trimmed().isEmpty()) return;
    QAccessible::installFactory(announcementAccess); // Qt keeps it only once.

    QWidget* window = source.window();
    forgetOldAnnouncements(*window);
    auto* announcement = new QWidget(window);
    announcement->setObjectName(announcementName);
    announcement->setAccessibleName(text.trimmed());
    announcement->setFixedSize(0, 0);
    if (!QAccessible::isActive()) return present(*announcement);

    // Orca drops an event while more than 50 wait behind it, as when a lesson opens.
    constexpr int untilCalmMs = 300;
    QTimer::singleShot(untilCalmMs, announcement, [announcement] { present(*announcement); });
}

} // namespace maqueta::views
