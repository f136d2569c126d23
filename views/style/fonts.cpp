#include "views/style/fonts.h"
#include "views/style/font_features.h"

#include <QDir>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QStringList>

#include <algorithm>
#include <atomic>

namespace maqueta::views {
namespace {

double chosenScale = 1;

// Both families lie in the archive for Linux, and in the programs for Windows and macOS; elsewhere
// the system has them. Qt forgets added fonts with its application, so the next one loads them
// again.
void loadBundledFonts() {
    static std::atomic<bool> loaded = false;
    if (loaded || !qGuiApp || loaded.exchange(true)) return;
    qAddPostRoutine([] { loaded = false; });
    const QString archive = QCoreApplication::applicationDirPath() + "/../share/maqueta/fonts";
    for (const QDir folder : {archive, QStringLiteral(":/built-in")})
        for (const QFileInfo& file : folder.entryInfoList({"*.?tf"}, QDir::Files, QDir::Name))
            QFontDatabase::addApplicationFont(file.filePath());
}

QStringList monoFamilies() {
    return {QStringLiteral("JetBrains Mono"), QStringLiteral("monospace")};
}

QFont sized(const QStringList& families, double px, int weight, QFont::StyleHint hint) {
    loadBundledFonts();
    QFont font(families);
    font.setStyleHint(hint);
    font.setHintingPreference(QFont::PreferNoHinting);
    // Grey edges: words lie on every colour here, and projectors have no subpixels to speak of.
    font.setStyleStrategy(QFont::NoSubpixelAntialias);
    font.setPixelSize(std::max(1, qRound(px)));
    font.setWeight(static_cast<QFont::Weight>(weight));
    dropContextualAlternates(font);
    return font;
}

} // namespace

void setPanelScale(double scale) {
    chosenScale = scale;
}

double panelScale() {
    return chosenScale;
}

QFont textFont(double px, int weight) {
    return sized({QStringLiteral("Inter"), QStringLiteral("sans-serif")}, px, weight,
                 QFont::SansSerif);
}

QFont monoLetters() {
    loadBundledFonts();
    QFont font;
    font.setFamilies(monoFamilies());
    return font;
}

QFont monoFont(double px, int weight) {
    return sized(monoFamilies(), px, weight, QFont::Monospace);
}

} // namespace maqueta::views
