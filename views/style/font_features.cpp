#include "views/style/font_features.h"

#include <QDataStream>
#include <QFontDatabase>
#include <QGuiApplication>
#include <QRawFont>
#include <QtEndian>

#include <atomic>
#include <vector>

namespace maqueta::views {

#if QT_VERSION >= QT_VERSION_CHECK(6, 7, 0)
void dropContextualAlternates(QFont& font) {
    font.setFeature("calt", 0);
}
#else
namespace {

// The offsets are those of OpenType's GSUB header, FeatureList and Feature table.
void emptyContextualAlternates(QByteArray& gsub) {
    const auto word = [&](qsizetype at) -> qsizetype {
        return at + 2 <= gsub.size() ? qFromBigEndian<quint16>(gsub.constData() + at) : 0;
    };
    const qsizetype features = word(6);
    for (qsizetype feature = 0; feature < word(features); ++feature) {
        const qsizetype record = features + 2 + 6 * feature;
        const qsizetype lookupCount = features + word(record + 4) + 2;
        if (gsub.mid(record, 4) == "calt" && word(lookupCount) > 0)
            qToBigEndian<quint16>(0, gsub.data() + lookupCount);
    }
}

// Qt tells the tables of a face, but not its file. FreeType does not read the checksums, nor the
// fields for a binary search.
QByteArray fileWithoutAlternates(const QRawFont& face) {
    std::vector<std::pair<const char*, QByteArray>> tables;
    for (const char* tag : {"CFF ", "GDEF", "GPOS", "GSUB", "OS/2", "cmap", "cvt ", "fpgm", "gasp",
                            "glyf", "head", "hhea", "hmtx", "loca", "maxp", "name", "post", "prep"})
        if (QByteArray bytes = face.fontTable(tag); !bytes.isEmpty())
            tables.emplace_back(tag, std::move(bytes));
    if (tables.empty()) return {};

    QByteArray file;
    QDataStream out(&file, QIODevice::WriteOnly);
    out.writeRawData(qstrcmp(tables.front().first, "CFF ") == 0 ? "OTTO" : "\0\1\0\0", 4);
    out << quint16(tables.size()) << quint16(0) << quint32(0);

    qsizetype size = 12 + 16 * std::ssize(tables);
    for (const auto& [tag, bytes] : tables) {
        out.writeRawData(tag, 4);
        out << quint32(0) << quint32(size) << quint32(bytes.size());
        size += (bytes.size() + 3) & ~3;
    }

    file.reserve(size);
    for (auto& [tag, bytes] : tables) {
        if (qstrcmp(tag, "GSUB") == 0) emptyContextualAlternates(bytes);
        file.append(bytes).append(-bytes.size() & 3, '\0');
    }
    return file;
}

} // namespace

void dropContextualAlternates(QFont&) {
    static std::atomic<bool> done = false;
    if (done || !qGuiApp || done.exchange(true)) return;
    qAddPostRoutine([] { done = false; });
    std::vector<QByteArray> files;
    const auto copy = [&](const QString& family, int weight, bool italic) {
        const QRawFont face = QRawFont::fromFont(QFont(family, 12, weight, italic));
        if (face.familyName().startsWith(family) && face.fontTable("fvar").isEmpty())
            files.push_back(fileWithoutAlternates(face));
    };
    const QString words = QStringLiteral("Inter"), mono = QStringLiteral("JetBrains Mono");
    for (const int weight : {QFont::Normal, QFont::Medium, QFont::DemiBold, QFont::Bold})
        for (const QString& family : {words, mono}) copy(family, weight, false);
    copy(words, QFont::Normal, true);
    // Each one empties Qt's caches, so all were read first.
    for (const QByteArray& file : files) QFontDatabase::addApplicationFontFromData(file);
}
#endif

} // namespace maqueta::views
