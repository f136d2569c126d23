#include "app/picture/offscreen_application.h"

#include "app/console/output.h"

namespace maqueta::app {
namespace {

// Qt complains of a session's folder and of monitors that it cannot ask. A picture needs neither.
void withoutSessionNoise(QtMsgType type, const QMessageLogContext& context, const QString& text) {
    if (text.contains(QLatin1String("XDG_RUNTIME_DIR")) ||
        qstrcmp(context.category, "qt.qpa.screen") == 0)
        return;
    print(stderr, "%s\n", qPrintable(qFormatLogMessage(type, context, text)));
}

} // namespace

OffscreenApplication::OffscreenApplication(const std::string& language) {
    // On Windows that plugin knows no font of the system, and the usual one needs no display.
#ifndef Q_OS_WIN
    if (!qEnvironmentVariableIsSet("QT_QPA_PLATFORM")) qputenv("QT_QPA_PLATFORM", "offscreen");
#endif
    qInstallMessageHandler(withoutSessionNoise);
    application_.emplace(argc_, argv_);
    if (translator_.load(QString::fromStdString(":/i18n/maqueta_" + language + ".qm")))
        QCoreApplication::installTranslator(&translator_);
}

} // namespace maqueta::app
