#include "views/export/sheets.h"

#include "views/export/figure/figure_frame.h"
#include "views/export/figure/figure_words.h"
#include "views/export/figure/paging.h"
#include "views/export/screen_sheet.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"
#include <QBuffer>
#include <QFontMetricsF>
#include <QHashFunctions>
#include <QPageSize>
#include <QPainter>
#include <QPdfWriter>
#include <QRegularExpression>
#include <QScopeGuard>
#include <QSvgGenerator>

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr qint64 mostPixels = 400'000'000; // A PNG of so many takes 1.6 GB while it is made.
constexpr int longestImageSide = 65'536;
constexpr int screenDotsAnInch = 96; // A pixel is 1/96 inch, as in CSS.
constexpr double millimetresAnInch = 25.4;
constexpr double pointsAnInch = 72;
constexpr int leastSlideText = 18; // pt

// A reader may lack the program's fonts. Any other font is then set to the same width.
QByteArray withTextLengths(const QByteArray& bytes) {
    static const QRegularExpression element(
        R"re(<text [^>]*font-family="([^"]*)" font-size="([^"]*)" )re"
        R"re(font-weight="([^"]*)"[^>]*(>)([^<]+)</text>)re");
    const QString svg = QString::fromUtf8(bytes);
    QString fitted;
    qsizetype copied = 0;
    for (const QRegularExpressionMatch& match : element.globalMatch(svg)) {
        const double px = match.captured(2).toDouble();
        const int weight = match.captured(3).toInt();
        const QFontMetricsF metrics(match.captured(1).contains("mono", Qt::CaseInsensitive)
                                        ? monoFont(px, weight)
                                        : textFont(px, weight));
        const QString text = match.captured(5)
                                 .replace("&lt;", "<")
                                 .replace("&gt;", ">")
                                 .replace("&quot;", "\"")
                                 .replace("&amp;", "&");
        fitted += svg.mid(copied, match.capturedStart(4) - copied) +
                  QStringLiteral(R"(textLength="%1" lengthAdjust="spacingAndGlyphs")")
                      .arg(metrics.horizontalAdvance(text), 0, 'f', 1);
        copied = match.capturedStart(4);
    }
    return (fitted + svg.mid(copied)).toUtf8();
}

// Qt writes one family. Where that is not installed, a browser would take one with serifs.
// Helvetica and Arial are narrower than Inter, for the programs that ignore textLength.
QByteArray withFallbackFonts(QByteArray svg) {
    svg.replace(R"(font-family="Inter")",
                R"(font-family="Inter, Helvetica, Arial, Liberation Sans, sans-serif")");
    svg.replace(R"(font-family="JetBrains Mono")", R"(font-family="JetBrains Mono, monospace")");
    // A browser would draw the name "app4x7" as "app4×7", too (style/font_features.h).
    svg.replace("<svg ", R"(<svg style="font-variant-ligatures:no-contextual" )");
    return svg;
}

// Overwrites each span from `begin` to the next `end`. It keeps its length, because a PDF finds its
// parts by their offsets.
void blankOut(QByteArray& pdf, const QByteArray& begin, const QByteArray& end) {
    for (qsizetype from = 0; (from = pdf.indexOf(begin, from)) >= 0;) {
        const qsizetype last = pdf.indexOf(end, from + begin.size());
        if (last < 0) return;
        std::fill(pdf.begin() + from, pdf.begin() + last + end.size(), ' ');
    }
}

// Qt writes the time of day, and newer versions a random id. Both would make each file differ.
QByteArray withoutTimeStamps(QByteArray pdf) {
    for (const char* key : {"/CreationDate (D:", "/ModDate (D:"}) blankOut(pdf, key, ")");
    for (const char* key : {"xmp:CreateDate=\"", "xmp:ModifyDate=\"", "xmp:MetadataDate=\"",
                            "xmpMM:DocumentID=\"", "xmpMM:InstanceID=\""})
        blankOut(pdf, key, "\"");
    blankOut(pdf, "/ID [ <", "]");
    return pdf;
}

} // namespace

Sheets::Sheets(const Frame& frame, const PictureOptions& options, const Progress& progress)
    : options_(options), title_(ExportText::tr("A Kubernetes cluster")) {
    if (!frame.picture) return;
    if (options.figure && options.figure->kind == Figure::Storyboard && !options.figure->storyboard)
        return;
    if (options.figure) {
        const Frame still = figureFrame(frame, options);
        const QString title = figureTitle(still, *options.figure);
        // A file holds no text that it does not show.
        if (options.figure->titled) title_ = plainText(title);
        if (options.isPaperBoard() && frame.figureApplication()) {
            const QString calls = crossingCallsText(*frame.figureApplication(), *options.figure);
            if (!calls.isEmpty()) options_.figure->remarks << calls;
        }
        pages_ = figurePages(still, options_,
                             [&](double part) { return complete_ = !progress || progress(part); });
    } else if (auto sheet = screenSheet(frame, options); !sheet->size().isEmpty()) {
        pages_.push_back(std::move(sheet));
    }
}

Sheets::Sheets(QString title, std::vector<std::unique_ptr<Sheet>> pages)
    : options_{.figure = FigureOptions()}, title_(std::move(title)), pages_(std::move(pages)) {}

void Sheets::keepFirst() {
    if (!pages_.empty()) pages_.resize(1);
}

QSizeF Sheets::size() const {
    QSizeF all(0, 0);
    for (const auto& page : pages_)
        all = {std::max(all.width(), page->size().width()), all.height() + page->size().height()};
    return all;
}

double Sheets::unitsAnInch() const {
    return options_.figure ? unitsAMillimetre * millimetresAnInch : screenDotsAnInch;
}

double Sheets::dotsAnInch() const {
    return options_.figure ? printDotsAnInch : screenDotsAnInch;
}

QSizeF Sheets::millimetres() const {
    QSizeF largest(0, 0);
    for (const auto& page : pages_) largest = largest.expandedTo(page->size());
    return largest / unitsAnInch() * millimetresAnInch;
}

QString Sheets::remark() const {
    if (!options_.figure) return {};
    QStringList lines;
    if (!complete_)
        lines << ExportText::tr("The layout has many pages.");
    else if (pages_.size() > 1)
        lines << ExportText::tr(
                     "The layout has %1 pages. In an SVG or a PNG they are one below the other.")
                     .arg(pages_.size());
    const PageInfo& page = infoOf(options_.figure->page);
    const QSize wanted = (QSizeF(page.width, page.height) / unitsAMillimetre).toSize();
    if (const QSize needed = millimetres().toSize(); needed.boundedTo(wanted) != needed)
        lines << ExportText::tr("The layout needs %1 × %2 mm, and its page has %3 × %4 mm.")
                     .arg(needed.width())
                     .arg(needed.height())
                     .arg(wanted.width())
                     .arg(wanted.height());
    if (const int points = slideText(); points < leastSlideText)
        lines << ExportText::tr("The smallest text of this slide has only %1 pt.").arg(points);
    return lines.join('\n');
}

bool Sheets::wantsOverview() const {
    return options_.isPaperBoard() && options_.figure->detail != application::Detail::Overview &&
           options_.figure->splits() &&
           (!complete_ || size().height() > infoOf(options_.figure->page).height + 1);
}

int Sheets::slideText() const {
    double least = 2 * leastSlideText;
    for (const auto& page : pages_)
        if (infoOf(options_.figure->page).filled)
            least = std::min(least, page->smallestText() / unitsAnInch() * pointsAnInch);
    return int(least);
}

bool Sheets::wantsSplit() const {
    return options_.isPaperBoard() && !options_.figure->splits() && !remark().isEmpty();
}

QSize Sheets::pixels(double pixelRatio) const {
    return (size() * (dotsAnInch() / unitsAnInch() * pixelRatio)).toSize();
}

bool Sheets::fitsImage(QSize pixels) {
    return qint64(pixels.width()) * pixels.height() <= mostPixels &&
           std::max(pixels.width(), pixels.height()) <= longestImageSide;
}

bool Sheets::drawPage(std::size_t page, QPainter& painter, const Progress& progress) {
    const Progress ofAll = [&](double part) {
        return !progress || progress((double(page) + part) / double(pages_.size()));
    };
    painter.setRenderHints(QPainter::Antialiasing | QPainter::TextAntialiasing);
    return pages_[page]->draw(painter, ofAll);
}

bool Sheets::drawAll(QPainter& painter, const Progress& progress) {
    for (std::size_t i = 0; i < pages_.size(); ++i) {
        if (i > 0) painter.translate(0, pages_[i - 1]->size().height());
        if (!drawPage(i, painter, progress)) return false;
    }
    return true;
}

QImage Sheets::image(double pixelRatio, const Progress& progress) {
    const QSize wanted = pixels(pixelRatio);
    if (wanted.isEmpty() || !fitsImage(wanted)) return {};
    QImage made(wanted,
                options_.transparent ? QImage::Format_ARGB32_Premultiplied : QImage::Format_RGB32);
    if (made.isNull()) return {};
    const Tone ground = options_.figure ? Tone::Panel : Tone::Canvas;
    made.fill(options_.transparent ? QColor(Qt::transparent) : colour(ground, options_.theme));
    {
        QPainter painter(&made);
        const double scale = dotsAnInch() / unitsAnInch() * pixelRatio;
        painter.scale(scale, scale);
        if (!drawAll(painter, progress)) return {};
    }
    // Other programs show it in its size, however many pixels that has.
    const int perMetre = qRound(dotsAnInch() * pixelRatio / millimetresAnInch * 1000);
    made.setDotsPerMeterX(perMetre);
    made.setDotsPerMeterY(perMetre);
    return made;
}

QByteArray Sheets::svg(const Progress& progress) {
    if (pages_.empty()) return {};
    // Qt takes the size in whole dots, and those of a figure are hundredths of a millimetre.
    const int resolution = options_.figure ? qRound(100 * millimetresAnInch) : screenDotsAnInch;
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    {
        QSvgGenerator generator;
        generator.setOutputDevice(&buffer);
        generator.setResolution(resolution);
        generator.setSize((size() * (resolution / unitsAnInch())).toSize());
        generator.setViewBox(QRectF({0, 0}, size()));
        generator.setTitle(QStringLiteral("-"));
        QPainter painter(&generator);
        if (!drawAll(painter, progress)) return {};
    }
    // Not every version of Qt escapes the title.
    return withFallbackFonts(withTextLengths(buffer.data()))
        .replace("<title>-</title>", "<title>" + title_.toHtmlEscaped().toUtf8() + "</title>");
}

QByteArray Sheets::pdf(const Progress& progress) {
    if (pages_.empty()) return {};
    // Qt writes the fonts in the order of a hash table. Tables that exist keep their own seed.
    QHashSeed::setDeterministicGlobalSeed();
    const auto randomAgain = qScopeGuard(QHashSeed::resetRandomGlobalSeed);
    QBuffer buffer;
    buffer.open(QIODevice::WriteOnly);
    {
        QPdfWriter writer(&buffer);
        writer.setResolution(screenDotsAnInch);
        writer.setTitle(title_);
        writer.setCreator(QStringLiteral("Maqueta"));
        QPainter painter;
        for (std::size_t i = 0; i < pages_.size(); ++i) {
            writer.setPageSize(QPageSize(pages_[i]->size() * (pointsAnInch / unitsAnInch()),
                                         QPageSize::Point, title_, QPageSize::ExactMatch));
            writer.setPageMargins({});
            if (i == 0 ? !painter.begin(&writer) : !writer.newPage()) return {};
            const double scale = screenDotsAnInch / unitsAnInch();
            painter.setWorldTransform(QTransform::fromScale(scale, scale));
            if (!drawPage(i, painter, progress)) return {};
        }
    }
    return withoutTimeStamps(buffer.data());
}

} // namespace maqueta::views
