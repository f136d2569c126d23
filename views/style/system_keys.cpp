#include "views/style/system_keys.h"

#include <QRegularExpression>

namespace maqueta::views {

QString withMacKeys(QString text) {
    if (!text.contains(u'+')) return text;
    // A terminal's keys stay with Control, and so does the space bar, since Spotlight has
    // Command's.
    static const QRegularExpression control(
        QStringLiteral(R"(\bCtrl(?=\+(C|D|Space|Espacio)\b)|\bAlt(?=\+\d))"));
    static const QRegularExpression command(QStringLiteral(R"(\bCtrl(?= ?\+))"));
    static const QRegularExpression option(QStringLiteral(R"(\bAlt(?= ?\+))"));
    return text.replace(control, QStringLiteral("⌃"))
        .replace(command, QStringLiteral("⌘"))
        .replace(option, QStringLiteral("⌥"));
}

} // namespace maqueta::views
