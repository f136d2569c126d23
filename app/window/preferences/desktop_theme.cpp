#include "app/window/preferences/desktop_theme.h"

#include <QGuiApplication>
#include <QStyleHints>

namespace maqueta::app {

views::Theme DesktopTheme::now() const {
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    const Qt::ColorScheme scheme = QGuiApplication::styleHints()->colorScheme();
    if (scheme == Qt::ColorScheme::Dark) return views::Theme::Dark;
    if (scheme == Qt::ColorScheme::Light) return views::Theme::Light;
#endif
    return atStart_;
}

void DesktopTheme::request([[maybe_unused]] ThemeChoice choice) {
#if QT_VERSION >= QT_VERSION_CHECK(6, 8, 0)
    using enum Qt::ColorScheme;
    QGuiApplication::styleHints()->setColorScheme(choice == ThemeChoice::System ? Unknown
                                                  : choice == ThemeChoice::Dark ? Dark
                                                                                : Light);
#endif
}

void DesktopTheme::watch([[maybe_unused]] QObject* owner,
                         [[maybe_unused]] const std::function<void()>& changed) {
#if QT_VERSION >= QT_VERSION_CHECK(6, 5, 0)
    // Qt replaces its palette after this signal, so the answer waits for that.
    QObject::connect(QGuiApplication::styleHints(), &QStyleHints::colorSchemeChanged, owner,
                     changed, Qt::QueuedConnection);
#endif
}

} // namespace maqueta::app
