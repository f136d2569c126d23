#include "views/export/picture_export.h"

#include "document/document.h"
#include "document/picture_file.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/figure/figure_words.h"
#include "views/export/screen_sheet.h"
#include "views/export/sheets.h"
#include "views/style/file_names.h"
#include "views/style/glyphs.h"
#include "views/style/kind_glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QBuffer>
#include <QCoreApplication>

namespace maqueta::views {
namespace {

QString tooManyPixels(QSize pixels) {
    return ExportText::tr("%1 × %2 pixels are too many; choose a smaller size or scale")
        .arg(pixels.width())
        .arg(pixels.height());
}

QString nothingChosen() {
    return ExportText::tr("nothing that was chosen is in the diagram");
}

// Returns empty text when it can be drawn.
QString whyNoImage(const Sheets& sheets, double pixelRatio) {
    const QSize pixels = sheets.pixels(pixelRatio);
    if (pixels.isEmpty()) return nothingChosen();
    return Sheets::fitsImage(pixels) ? QString() : tooManyPixels(pixels);
}

std::string outlinePattern(const char* pattern) {
    const std::string text = QCoreApplication::translate("Outline", pattern).toStdString();
    return text == pattern ? modelText(pattern) : text;
}

// Returns the glyph of a kind as the data of an SVG path.
std::string glyphPathData(const std::string& kind) {
    if (kind == "Badge") return "M-9 0a9 9 0 1 0 18 0a9 9 0 1 0-18 0";
    if (kind == "Store") return "M-8-5a8 3 0 0 0 16 0a8 3 0 0 0-16 0v10a8 3 0 0 0 16 0v-10";
    if (kind == "Spare") return "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0";
    if (kind == "Works") // A glyph is only stroked, so a spiral fills the dot.
        return "M-4 0a4 4 0 1 0 8 0a4 4 0 1 0-8 0h1a3 3 0 1 0 6 0a3 3 0 1 0-6 0h1.4"
               "a1.6 1.6 0 1 0 3.2 0a1.6 1.6 0 1 0-3.2 0h3";
    const QPainterPath path = kind == "Crown"     ? crownGlyph()
                              : kind == "Key"     ? keyGlyph()
                              : kind == "Stopped" ? crossGlyph(4)
                                                  : kindGlyph(kind);
    QString data;
    for (int i = 0; i < path.elementCount(); ++i) {
        const QPainterPath::Element point = path.elementAt(i);
        data += point.isMoveTo() ? 'M' : point.isLineTo() ? 'L' : point.isCurveTo() ? 'C' : ' ';
        data += QString::number(point.x, 'f', 1) + ' ' + QString::number(point.y, 'f', 1);
    }
    return data.toStdString();
}

// As document::fromFileContent() would open the picture: what is packed has limits, and so have
// documents.
base::Status opensAgain(const std::string& picture, const std::string& path) {
    if (picture.size() > document::largestPictureFile)
        return base::refusal({MAQUETA_TEXT("Refusals", "the picture would be too large")}, path);
    const auto text = document::documentInPicture(picture);
    if (!text) return text.error();
    const auto document = document::fromText(*text, path);
    return document ? base::Status() : document.error();
}

} // namespace

QSize sizeOf(const Frame& frame, const PictureOptions& options) {
    return Sheets(frame, options).pixels(1);
}

QString whyNoPixels(const Frame& frame, const PictureOptions& options) {
    return whyNoImage(Sheets(frame, options), options.pixelRatio);
}

QString whyEmpty(const Frame& frame, const PictureOptions& options) {
    if (options.subject != cluster::Subject::Application || !frame.options().notes.empty())
        return {};

    // Only some objects of other kinds get a box.
    const auto& graph = frame.figureApplication();
    const auto drawsOthers = [&] {
        return !options.isPaperBoard() || !figureFrame(frame, options).application->nodes.empty();
    };
    if (graph && (!graph->nodes.empty() || (!graph->others.empty() && drawsOthers()))) return {};
    return ExportText::tr("there is no application to draw");
}

QImage renderImage(const Frame& frame, const PictureOptions& options, const Progress& progress) {
    return Sheets(frame, options, progress).image(options.pixelRatio, progress);
}

QByteArray renderSvg(const Frame& frame, const PictureOptions& options, const Progress& progress) {
    return Sheets(frame, options, progress).svg(progress);
}

QByteArray renderPdf(const Frame& frame, const PictureOptions& options, const Progress& progress) {
    return Sheets(frame, options, progress).pdf(progress);
}

Encoded encodePng(const ExportSource& source, const PictureOptions& options,
                  const Progress& progress) {
    Sheets sheets(source.frame, options, progress);
    if (const QString why = whyNoImage(sheets, options.pixelRatio); !why.isEmpty())
        return {.why = why};
    const QImage image = sheets.image(options.pixelRatio, progress);
    if (image.isNull()) return {};
    QBuffer png;
    if (!image.save(&png, "PNG")) return {.why = tooManyPixels(image.size())};
    return {png.data()};
}

diagram::Outline renderOutline(const Frame& frame, const PictureOptions& options) {
    if (!frame.picture) return {};
    Frame shown = frame;
    if (options.figure) {
        shown = figureFrame(frame, options);
    } else {
        diagram::LayoutOptions screen = screenLayout(frame, options);
        // The outline of etcd's contents has no shapes for single machines or pods.
        if (screen.subject == cluster::Subject::Store && !screen.only.empty())
            screen.subject = cluster::Subject::ControlPlane;
        shown.layout = std::make_shared<const diagram::LayoutOptions>(std::move(screen));
    }
    const diagram::Layout layout = options.isOwnFigure()
                                       ? diagram::layoutAround(ownFigure(shown, *options.figure),
                                                               *shown.picture, shown.options())
                                       : frameLayout(shown);
    diagram::OutlineOptions wanted{.only = shown.options().only,
                                   .local = outlinePattern,
                                   .layout = shown.options(),
                                   .graph = shown.application,
                                   .glyph = glyphPathData};
    return diagram::outlineOf(*shown.picture, layout, wanted);
}

QByteArray writeText(const ExportSource& source, const PictureOptions& options,
                     PictureFormat format) {
    return infoOf(format).write(source, options, {}).bytes;
}

ExportOutcome exportPicture(const ExportSource& source, const PictureOptions& options,
                            PictureFormat format, const QString& path, FileWriter replace,
                            const Progress& progress) {
    if (const QString why = whyEmpty(source.frame, options); !why.isEmpty())
        return notWritten(path, why);

    bool left = false;
    const Progress asked = [&](double part) {
        left = left || (progress && !progress(part));
        return !left;
    };
    auto [bytes, why] = infoOf(format).write(source, options, asked);
    if (!asked(1)) return {ExportOutcome::Kind::Cancelled};
    if (bytes.isEmpty() || !why.isEmpty()) return notWritten(path, why);

    QString remark;
    if (const std::string inside = source.embedded(options.embedding);
        infoOf(format).opens && !inside.empty())
        remark = addDocument(bytes, format, inside, path);
    return writeFile(path, bytes, replace, remark);
}

QString addDocument(QByteArray& bytes, PictureFormat format, const std::string& inside,
                    const QString& path) {
    const auto embed = format == PictureFormat::Png    ? document::embedInPng
                       : format == PictureFormat::Html ? document::embedInHtml
                                                       : document::embedInSvg;
    const std::string whole = embed({bytes.constData(), std::size_t(bytes.size())}, inside);
    if (const base::Status opens = opensAgain(whole, path.toStdString()); !opens)
        return ExportText::tr(
                   "%1 is written without its simulation, which could not be opened again: %2")
            .arg(shownPath(path), reasonText(opens.error()));
    bytes = QByteArray::fromStdString(whole);
    return {};
}

QString leftOutText(const Frame& frame, const PictureOptions& options, PictureFormat format) {
    if (options.figure && options.figure->kind == Figure::Storyboard &&
        !frame.options().notes.empty())
        return ExportText::tr("A storyboard does not show your notes.");
    if (infoOf(format).nature == Nature::Objects || !frame.picture || options.isOwnFigure())
        return {};
    if (options.isPaperBoard()) {
        QStringList told{notDrawnText(*figureFrame(frame, options).application, *options.figure)};
        if (const auto& whole = frame.figureApplication())
            told << crossingCallsText(*whole, *options.figure);
        told.removeAll(QString());
        return told.join('\n');
    }
    if (options.subject == cluster::Subject::Application) return {};
    QStringList kinds;
    for (const auto& [kind, count] : frame.picture->keptKinds)
        kinds << QStringLiteral("%1 %2").arg(count).arg(toQString(kind));
    QStringList lines;
    if (!kinds.isEmpty())
        lines << ExportText::tr("Left out, because it is simulated in part or not at all: %1")
                     .arg(kinds.join(", "));
    // A drawn picture says by itself what has no room on it.
    if (infoOf(format).nature != Nature::Outline) return lines.join('\n');
    const diagram::Layout layout =
        diagram::layoutOf(*frame.picture, screenLayout(frame, options), frame.application);
    if (const std::size_t records = layout.shapes.recordsLeftOut; records > 0)
        lines << ExportText::tr("Workloads and Services that have no room: %1").arg(records);
    return lines.join('\n');
}

ExportOutcome notWritten(const QString& path, const QString& why) {
    return {ExportOutcome::Kind::Failed,
            ExportText::tr("%1 is not written: %2")
                .arg(shownPath(path), why.isEmpty() ? nothingChosen() : why)};
}

ExportOutcome writeFile(const QString& path, const QByteArray& bytes, FileWriter replace,
                        const QString& remark) {
    const base::Status written =
        replace(path.toStdString(), {bytes.constData(), std::size_t(bytes.size())});
    if (written) return {.why = remark};
    return {ExportOutcome::Kind::Failed, ExportText::tr("%1 cannot be written: %2")
                                             .arg(shownPath(path), reasonText(written.error()))};
}

} // namespace maqueta::views
