#include "app/window/preferences/preferences.h"

#include "history/history_options.h"
#include "views/style/system_keys.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QLibraryInfo>
#include <QLocale>

#include <algorithm>

namespace maqueta::app {
namespace {

// Qt's own Spanish writes these out; keyboards and the sheet of keys do not.
[[maybe_unused]] constexpr const char* keyNames[] = {QT_TRANSLATE_NOOP("QShortcut", "Ctrl"),
                                                     QT_TRANSLATE_NOOP("QShortcut", "Shift")};

constexpr int mostRecent = 8;
constexpr int usualBudget = int(history::HistoryOptions{}.memoryBudget >> 20);

// In the order of ThemeChoice and MotionChoice.
const QStringList themeNames{"system", "light", "dark"}, motionNames{"system", "full", "reduced"};

template <class Choice>
Choice choiceNamed(const QVariant& name, const QStringList& names, Choice otherwise) {
    const qsizetype index = names.indexOf(name.toString());
    return index < 0 ? otherwise : Choice(index);
}

} // namespace

ThemeChoice Preferences::theme() const {
    return choiceNamed(settings_.value("theme"), themeNames, ThemeChoice::System);
}

void Preferences::setTheme(ThemeChoice theme) {
    settings_.setValue("theme", themeNames[int(theme)]);
}

views::Theme Preferences::worn(ThemeChoice choice) const {
    if (choice == ThemeChoice::System) return desktop_.now();
    return choice == ThemeChoice::Dark ? views::Theme::Dark : views::Theme::Light;
}

views::Theme Preferences::themeNow() const {
    return worn(theme());
}

ThemeChoice Preferences::presentingTheme() const {
    return choiceNamed(settings_.value("presentingTheme"), themeNames, ThemeChoice::Light);
}

void Preferences::setPresentingTheme(ThemeChoice theme) {
    settings_.setValue("presentingTheme", themeNames[int(theme)]);
}

views::Theme Preferences::presentingThemeNow() const {
    return worn(presentingTheme());
}

MotionChoice Preferences::motion() const {
    return choiceNamed(settings_.value("motion"), motionNames, MotionChoice::System);
}

void Preferences::setMotion(MotionChoice motion) {
    settings_.setValue("motion", motionNames[int(motion)]);
}

bool Preferences::reducedMotion() const {
    if (motion() != MotionChoice::System) return motion() == MotionChoice::Reduced;
    static const bool desktop = desktopReducesMotion(); // asked once
    return desktop;
}

QString Preferences::language() const {
    const QString desktop =
        QLocale().language() == QLocale::Spanish ? QStringLiteral("es") : QStringLiteral("en");
    return settings_.value("language", desktop).toString();
}

void Preferences::setLanguage(const QString& language) {
    settings_.setValue("language", language);
    applyLanguage();
}

void Preferences::applyLanguage() {
    QCoreApplication::removeTranslator(&translator_);
    QCoreApplication::removeTranslator(&qtTranslator_);
    // The buttons and dialogs that are Qt's own; where they are not installed they stay English.
    const QString ofQt = QStringLiteral("qtbase_") + language();
    if (qtTranslator_.load(ofQt, QStringLiteral(":/built-in")) ||
        qtTranslator_.load(ofQt, QLibraryInfo::path(QLibraryInfo::TranslationsPath)))
        QCoreApplication::installTranslator(&qtTranslator_);
    if (translator_.load(QStringLiteral(":/i18n/maqueta_%1.qm").arg(language())) || views::onMac)
        QCoreApplication::installTranslator(&translator_);
}

QString Preferences::KeysTranslator::translate(const char* context, const char* source,
                                               const char* disambiguation, int count) const {
    QString text = QTranslator::translate(context, source, disambiguation, count);
    if (!views::onMac) return text;
    const QString plain = text.isEmpty() ? QString::fromUtf8(source) : text;
    const QString renamed = views::withMacKeys(plain);
    // A text that stays null is left to Qt's own translator.
    return renamed == plain ? text : renamed;
}

int Preferences::memoryBudget() const {
    return std::clamp(settings_.value("memoryBudget", usualBudget).toInt(), leastBudget,
                      mostBudget);
}

void Preferences::setMemoryBudget(int mebibytes) {
    settings_.setValue("memoryBudget", std::clamp(mebibytes, leastBudget, mostBudget));
}

int Preferences::textSize() const {
    return std::clamp(settings_.value("textSize", 100).toInt(), smallestText, largestText);
}

void Preferences::setTextSize(int percent) {
    settings_.setValue("textSize", std::clamp(percent, smallestText, largestText));
}

QStringList Preferences::recentFiles() const {
    return settings_.value("recent").toStringList();
}

void Preferences::addRecentFile(const QString& path) {
    QStringList files = recentFiles();
    const QString full = QFileInfo(path).absoluteFilePath();
    files.removeAll(full);
    files.prepend(full);
    while (files.size() > mostRecent) files.removeLast();
    settings_.setValue("recent", files);
}

QString Preferences::folder() const {
    return QFileInfo(settings_.fileName()).absolutePath();
}

} // namespace maqueta::app
