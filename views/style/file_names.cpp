#include "views/style/file_names.h"

#include "base/utf8.h"
#include "views/style/texts.h"

#include <QRegularExpression>

namespace maqueta::views {

QString portableFileName(const QString& text, const QString& ending) {
    // File systems take 255 bytes. The rest is for the ending, and for a number that is added.
    constexpr std::size_t longestStem = 200;
    static const QRegularExpression forbidden(QStringLiteral(R"([<>:"/\\|?*\x00-\x1f\x7f]+)"));
    // A dot at the start hides a file, and Windows drops dots and spaces at the end.
    static const QRegularExpression edges(QStringLiteral("^[. ]+|[. ]+$"));
    // Windows takes these for devices, whatever follows a dot.
    static const QRegularExpression device(
        QStringLiteral(R"(^(con|prn|aux|nul|conin\$|conout\$|(?:com|lpt)[0-9\xb9\xb2\xb3]))"
                       R"((?= *(?:\.|$)))"),
        QRegularExpression::CaseInsensitiveOption);
    const std::string whole = QString(text).replace(forbidden, QStringLiteral("-")).toStdString();
    QString stem = toQString(std::string(base::utf8Prefix(whole, longestStem)));
    stem.remove(edges).replace(device, QStringLiteral("\\1_"));
    return (stem.isEmpty() ? QStringLiteral("_") : stem) + ending;
}

} // namespace maqueta::views
