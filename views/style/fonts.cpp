#include "views/style/fonts.h"
#include "views/style/font_features.h"

#include <QStringList>

#include <algorithm>

namespace maqueta::views {
namespace {

double chosenScale = 1;

QStringList monoFamilies() {
    return {QStringLiteral("JetBrains Mono"), QStringLiteral("monospace")};
}

QFont sized(const QStringList& families, double px, int weight, QFont::StyleHint hint) {
    QFont font(families);
    font.setStyleHint(hint);
    font.setHintingPreference(QFont::PreferNoHinting);
    // Grey edges: words lie on every colour here, and projectors have no subpixels to speak of.
    font.setStyleStrategy(QFont::NoSubpixelAntialias);
    font.setPixelSize(std::max(1, qRound(px)));
    font.setWeight(static_cast<QFont::Weight>(weight));
    dropContextualAlternates();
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
    QFont font;
    font.setFamilies(monoFamilies());
    return font;
}

QFont monoFont(double px, int weight) {
    return sized(monoFamilies(), px, weight, QFont::Monospace);
}

} // namespace maqueta::views
