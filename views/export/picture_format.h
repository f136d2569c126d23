// The formats that a picture leaves in: one table, read by the command line and by the window.
#pragma once

#include "views/canvas/progress.h"

#include <QByteArray>
#include <QString>
#include <QStringList>

#include <vector>

namespace maqueta::views {

struct ExportSource;
struct PictureOptions;

// Yaml stays the last one, so that the table can tell when it lacks a row.
enum class PictureFormat : quint8 {
    Svg,
    Pdf,
    Png,
    Gif,
    Webm,
    Mp4,
    Html,
    DrawIo,
    Mermaid,
    Dot,
    Json,
    Yaml
};

// What a file of a format is made of.
enum class Nature : quint8 {
    Drawn,   // the picture
    Film,    // many of them: they move, or follow one another on a web page
    Outline, // text about its boxes and lines
    Objects  // text: what was deployed
};

// Both members are empty when nothing of what was asked for is there, or the export was cancelled.
struct Encoded {
    QByteArray bytes = {};
    QString why = {}; // It says what went wrong.
};
using FormatWriter = Encoded(const ExportSource&, const PictureOptions&, const Progress&);

struct FormatInfo {
    PictureFormat format;
    FormatWriter& write;            // It is a reference, so a row without it does not compile.
    const char* name;               // of the settings, and the ending that files get: "svg"
    const char* otherEnd = nullptr; // that is understood, too; null = none
    const char* says;               // for people, to be translated in the context ExportText
    Nature nature = Nature::Drawn;
    bool pixels = false; // made of pixels: it has a scale
    bool opens = false;  // a document has room in it
};

// Those that this build can write.
std::vector<FormatInfo> pictureFormats();
const FormatInfo& infoOf(PictureFormat format);
// By the ending of a file's name, in any case of letters; null for others.
const FormatInfo* formatOfFile(const QString& path);
// Empty when this build can write it; else what it lacks.
QString whyNotWritten(const FormatInfo& info);
// Says which kinds of film this build lacks and which it has. It is empty when none is lacking.
QString filmsLeftOutText();
// ".svg, .pdf or .png", in the person's language.
QString endingsText();

} // namespace maqueta::views
