#include "views/export/picture_format.h"

#include "diagram/export/write_text.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/film_writer.h"
#include "views/export/picture_export.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::views {
namespace {

using enum PictureFormat;

Encoded encodeSvg(const ExportSource& source, const PictureOptions& options,
                  const Progress& progress) {
    return {renderSvg(source.frame, options, progress)};
}

Encoded encodePdf(const ExportSource& source, const PictureOptions& options,
                  const Progress& progress) {
    return {renderPdf(source.frame, options, progress)};
}

// A film is written frame by frame (film_writer.h), or step by step (web/web_page.h).
Encoded refuseFilm(const ExportSource&, const PictureOptions&, const Progress&) {
    return {.why = ExportText::tr("an animation is not a single picture")};
}

template <std::string (*asText)(const diagram::Outline&)>
Encoded encodeOutline(const ExportSource& source, const PictureOptions& options, const Progress&) {
    const diagram::Outline outline = renderOutline(source.frame, options);
    if (outline.shapes.empty()) return {};
    return {QByteArray::fromStdString(asText(outline))};
}

Encoded encodeBoard(const ExportSource& source, const PictureOptions& options, const Progress&) {
    if (!options.isPaperBoard())
        return {.why = ExportText::tr("JSON describes only the print layout of the application")};
    const diagram::Layout layout = frameLayout(figureFrame(source.frame, options));
    const diagram::Board& board = *layout.as<diagram::ApplicationLayout>()->board;
    return {QByteArray::fromStdString(
        diagram::writeJson(board, modelText, source.frame.options().notes))};
}

Encoded encodeObjects(const ExportSource& source, const PictureOptions&, const Progress&) {
    if (source.objects.empty())
        return {.why = ExportText::tr("nothing was deployed at that moment")};
    return {QByteArray::fromStdString(source.objects)};
}

constexpr FormatInfo formatTable[] = {
    {.format = Svg,
     .write = encodeSvg,
     .name = "svg",
     .says = QT_TRANSLATE_NOOP("ExportText", "Vector picture (SVG)"),
     .opens = true},
    {.format = Pdf,
     .write = encodePdf,
     .name = "pdf",
     .says = QT_TRANSLATE_NOOP("ExportText", "Page (PDF)")},
    {.format = Png,
     .write = encodePng,
     .name = "png",
     .says = QT_TRANSLATE_NOOP("ExportText", "Pixel picture (PNG)"),
     .pixels = true,
     .opens = true},
    {.format = Gif,
     .write = refuseFilm,
     .name = "gif",
     .says = QT_TRANSLATE_NOOP("ExportText", "Animation (GIF)"),
     .nature = Nature::Film,
     .pixels = true},
    {.format = Webm,
     .write = refuseFilm,
     .name = "webm",
     .says = QT_TRANSLATE_NOOP("ExportText", "Video (WebM)"),
     .nature = Nature::Film,
     .pixels = true},
    {.format = Mp4,
     .write = refuseFilm,
     .name = "mp4",
     .says = QT_TRANSLATE_NOOP("ExportText", "Video (MP4)"),
     .nature = Nature::Film,
     .pixels = true},
    {.format = Html,
     .write = refuseFilm,
     .name = "html",
     .otherEnd = "htm",
     .says = QT_TRANSLATE_NOOP("ExportText", "Web page, step by step (HTML)"),
     .nature = Nature::Film,
     .opens = true},
    {.format = DrawIo,
     .write = encodeOutline<diagram::writeDrawIo>,
     .name = "drawio",
     .says = QT_TRANSLATE_NOOP("ExportText", "Shapes to edit (draw.io)"),
     .nature = Nature::Outline},
    {.format = Mermaid,
     .write = encodeOutline<diagram::writeMermaid>,
     .name = "mmd",
     .otherEnd = "mermaid",
     .says = QT_TRANSLATE_NOOP("ExportText", "Diagram as text (Mermaid)"),
     .nature = Nature::Outline},
    {.format = Dot,
     .write = encodeOutline<diagram::writeDot>,
     .name = "dot",
     .otherEnd = "gv",
     .says = QT_TRANSLATE_NOOP("ExportText", "Graph as text (DOT)"),
     .nature = Nature::Outline},
    {.format = Json,
     .write = encodeBoard,
     .name = "json",
     .says = QT_TRANSLATE_NOOP("ExportText", "The application as data (JSON)"),
     .nature = Nature::Outline},
    {.format = Yaml,
     .write = encodeObjects,
     .name = "yaml",
     .otherEnd = "yml",
     .says = QT_TRANSLATE_NOOP("ExportText", "What was deployed (YAML)"),
     .nature = Nature::Objects},
};
static_assert(std::size(formatTable) == static_cast<std::size_t>(Yaml) + 1);

bool isWritten(const FormatInfo& info) {
    return info.nature != Nature::Film || !info.pixels || canFilm(info.format);
}

QString endingsOf(const auto& isWanted) {
    QStringList endings;
    for (const FormatInfo& info : formatTable)
        if (isWanted(info)) endings << '.' + QLatin1String(info.name);
    if (endings.size() < 2) return endings.value(0);
    const QString last = endings.takeLast();
    return ExportText::tr("%1 or %2").arg(endings.join(", "), last);
}

QString filmEndingsText(bool written) {
    return endingsOf([&](const FormatInfo& info) {
        return info.nature == Nature::Film && isWritten(info) == written;
    });
}

} // namespace

std::vector<FormatInfo> pictureFormats() {
    std::vector<FormatInfo> formats;
    for (const FormatInfo& info : formatTable)
        if (isWritten(info)) formats.push_back(info);
    return formats;
}

QString whyNotWritten(const FormatInfo& info) {
    if (isWritten(info)) return {};
    const QString lacks =
        info.format == Gif
            ? ExportText::tr("this program was built without libgif, and writes no GIF")
            : ExportText::tr("this program was built without FFmpeg's libraries, or they lack "
                             "the encoder, and writes no such video");
    return ExportText::tr("%1; end the animation's name with %2").arg(lacks, filmEndingsText(true));
}

QString filmsLeftOutText() {
    const QString missing = filmEndingsText(false);
    if (missing.isEmpty()) return {};
    return ExportText::tr("This build of Maqueta writes no %1. An animation can be saved as %2.")
        .arg(missing, filmEndingsText(true));
}

const FormatInfo& infoOf(PictureFormat format) {
    return *std::ranges::find(formatTable, format, &FormatInfo::format);
}

const FormatInfo* formatOfFile(const QString& path) {
    const auto ends = [&](const char* ending) {
        return ending && path.endsWith('.' + QLatin1String(ending), Qt::CaseInsensitive);
    };
    for (const FormatInfo& info : formatTable)
        if (ends(info.name) || ends(info.otherEnd)) return &info;
    return nullptr;
}

QString endingsText() {
    return endingsOf(isWritten);
}

} // namespace maqueta::views
