// The window as a command: what runs when no subcommand is named.
#include "app/window/window.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/platform/desktop.h"
#include "app/platform/process.h"
#include "app/session/terminal/kubectl_folder.h"
#include "app/window/actions/typed_keys.h"
#include "app/window/course/browser/path_sorter.h"
#include "app/window/files/file_commands.h"
#include "app/window/main_window.h"
#include "base/recover.h"
#include "views/chrome/caption_strip.h"
#include "views/chrome/chrome_style.h"
#include "views/style/fonts.h"
#include "views/style/trace_words.h"

#include <QApplication>
#include <QIcon>
#include <QPointer>

namespace maqueta::app {
namespace {

// An exception must not pass through Qt's event loop: it would end the program.
class GuardedApplication final : public QApplication {
public:
    using QApplication::QApplication;
    bool notify(QObject* receiver, QEvent* event) override {
        if (onWindows && readAsTypingOfWindows(*event)) return true;
        bool handled = false;
        const auto thrown = base::recover([&] { handled = QApplication::notify(receiver, event); });
        // The message is painted, so a painter that throws could ask for it for ever.
        if (thrown && captions && event->type() != QEvent::Paint)
            captions->notify(views::errorText(base::internalError(*thrown)), true);
        return handled;
    }
    QPointer<views::CaptionStrip> captions;
};

} // namespace

void dress(QApplication& application) {
    QCoreApplication::setApplicationName(QStringLiteral("maqueta"));
    QCoreApplication::setApplicationVersion(QStringLiteral(MAQUETA_VERSION));
    QGuiApplication::setApplicationDisplayName(QStringLiteral("Maqueta"));
    QGuiApplication::setDesktopFileName(QStringLiteral("org.maqueta.Maqueta"));
    QGuiApplication::setWindowIcon(QIcon(QStringLiteral(":/icons/org.maqueta.Maqueta.svg")));
    QApplication::setStyle(new views::ChromeStyle);
    application.setFont(views::textFont(13));
}

int windowCommand(const std::vector<std::string>& words) {
    const auto given = Arguments::parse(words, {}, inputFlags);
    if (!given) return complainUsage("", given.error().message);
    const auto options = inputOptions(*given);
    if (!options) return complainUsage("", options.error().message);
    if (!words.empty() && given->positional().empty() && !options->version)
        return complainUsage("", "name the manifests to open");
    QStringList paths;
    for (const std::string& word : given->positional()) paths << QString::fromStdString(word);
    const bool several = paths.size() > 1;
    if (several && !holdHandIns(paths))
        return complainUsage("", "give one FILE, or only submissions: unexpected " +
                                     given->positional()[1]);
    // Qt itself would end the program without a word that helps.
    if (!platform::hasDisplay() && !qEnvironmentVariableIsSet("QT_QPA_PLATFORM"))
        return complain({.message =
                             "there is no display to open a window on: maqueta run and maqueta "
                             "export work without one"},
                        workFailed);
    platform::leaveConsole();
    // macOS sends each argument once more, as a file to open, unless Qt knows it.
    std::vector<std::string> arguments{"maqueta"};
    arguments.insert(arguments.end(), words.begin(), words.end());
    std::vector<char*> argv;
    for (std::string& argument : arguments) argv.push_back(argument.data());
    int argc = static_cast<int>(argv.size());
    argv.push_back(nullptr);
    GuardedApplication application(argc, argv.data());
    dress(application);
    KubectlFolder::removeAbandoned();
    Preferences preferences;
    preferences.applyLanguage();
    MainWindow window(preferences, several ? QString() : paths.value(0),
                      options->version.value_or(api::newestVersion));
    window.findChild<FileCommands*>()->setStartOptions(*options);
    if (several) window.openAfterStart(paths);
    application.captions = window.captionStrip();
    window.show();
    return QApplication::exec();
}

} // namespace maqueta::app
