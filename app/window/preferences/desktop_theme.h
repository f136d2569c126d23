// The desktop is light or dark, and it draws the title bars. Qt reports a change of the desktop
// from version 6.5 on, and lets a program choose its title bars from 6.8 on.
#pragma once

#include "views/chrome/chrome.h"
#include "views/style/theme.h"

#include <functional>

namespace maqueta::app {

enum class ThemeChoice { System, Light, Dark };

// Make it before any theme is worn, because it may have to judge by the desktop's palette.
class DesktopTheme {
public:
    views::Theme now() const;
    // The title bars and the system's own dialogs take on that theme.
    static void request(ThemeChoice choice);
    static void watch(QObject* owner, const std::function<void()>& changed);

private:
    views::Theme atStart_ = views::systemTheme();
};

} // namespace maqueta::app
