// What a person prefers, kept between runs: theme, language, recent files, docks. Plain access to
// the settings; main makes it and hands it down.
//
// The settings are the file maqueta.conf on every system, beside the recovery copies. The Windows
// registry has no folder for those, and a benchmark could not keep out of it. No key is made from a
// user's text or a path.
#pragma once

#include "app/platform/folders.h"
#include "app/window/preferences/desktop_theme.h"
#include "views/chrome/chrome.h"
#include "views/style/theme.h"

#include <QSettings>
#include <QTranslator>

namespace maqueta::app {

enum class MotionChoice { System, Full, Reduced };

// The desktop asks programs not to animate: Windows and macOS have a setting, Plasma and GTK say it
// in their files, and GNOME by gsettings.
bool desktopReducesMotion();

class Preferences {
public:
    // The settings are a file in that folder on every system, never in the registry of Windows.
    explicit Preferences(const QString& folder = QString::fromStdString(platform::settingsFolder()))
        : settings_(folder + QStringLiteral("/maqueta.conf"), QSettings::IniFormat) {}

    ThemeChoice theme() const;
    void setTheme(ThemeChoice theme);
    views::Theme themeNow() const;
    // On a projector: light unless chosen otherwise.
    ThemeChoice presentingTheme() const;
    void setPresentingTheme(ThemeChoice theme);
    views::Theme presentingThemeNow() const;
    MotionChoice motion() const;
    void setMotion(MotionChoice motion);
    // By choice, or because the desktop asks for it.
    bool reducedMotion() const;
    // Of all texts, in percent of their own size.
    static constexpr int smallestText = 80;
    static constexpr int largestText = 200;
    int textSize() const;
    void setTextSize(int percent);
    // "en", "es"; the desktop's when nothing was chosen.
    QString language() const;
    void setLanguage(const QString& language);
    // Puts the language's translation in, at once.
    void applyLanguage();
    bool shopHasVisitors() const { return settings_.value("shopHasVisitors", true).toBool(); }
    void setShopHasVisitors(bool has) { settings_.setValue("shopHasVisitors", has); }
    // Otherwise a kind of story is told step by step only once.
    bool explainsEveryTime() const { return settings_.value("explainEveryTime").toBool(); }
    void setExplainsEveryTime(bool explains) { settings_.setValue("explainEveryTime", explains); }
    QStringList recentFiles() const;
    void addRecentFile(const QString& path);
    // For going back in time, in MiB: between leastBudget and mostBudget.
    static constexpr int leastBudget = 16;
    static constexpr int mostBudget = 8192;
    int memoryBudget() const;
    void setMemoryBudget(int mebibytes);
    QSettings& settings() { return settings_; }
    // The folder for autosaves, beside the settings.
    QString folder() const;

private:
    // On a Mac it also renames the keys that a text spells out, in every language.
    class KeysTranslator final : public QTranslator {
        QString translate(const char* context, const char* source, const char* disambiguation,
                          int count) const override;
    };

    views::Theme worn(ThemeChoice choice) const;

    const DesktopTheme desktop_;
    QSettings settings_;
    KeysTranslator translator_;
    QTranslator qtTranslator_; // of what is Qt's own
};

} // namespace maqueta::app
