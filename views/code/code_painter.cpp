#include "views/code/code_painter.h"

#include "base/strings.h"
#include "code/folding.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

// In font sizes.
constexpr double codeLetter = 0.6, codePitch = 1.45, codeTitle = 1.9, codePad = 0.6, codeGap = 0.45;
constexpr double lineNumbers = 2.4;

class PanelPainter {
public:
    PanelPainter(Drawing& d, const QRectF& area, double px)
        : d_(d)
        , px_(px)
        , box_(area.adjusted(codeGap * px, codeGap * px, -codeGap * px, -codeGap * px)) {
        d.box(box_, 0.5 * px, d(Tone::Panel), d(Tone::Border));
    }

    std::size_t lines() const {
        const double room = box_.height() / px_ - codeTitle - codePad;
        return std::size_t(std::max(0.0, room / codePitch + 0.01));
    }

    // Returns how many characters fit on a line. `indent` is in font sizes.
    std::size_t characters(double indent = 0) const {
        return std::size_t(
            std::max(1.0, (box_.width() / px_ - 2 * codePad - indent) / codeLetter + 0.01));
    }

    // The remark tells what is left out.
    void drawTitle(const QString& title, const QString& remark) {
        const double y = box_.y() + codeTitle * px_ / 2;
        const Words soft{.px = px_, .ink = d_(Tone::InkSoft), .align = Qt::AlignRight};
        const double taken =
            remark.isEmpty() ? 0 : d_.label({box_.right() - codePad * px_, y}, remark, soft) + px_;
        d_.label({box_.x() + codePad * px_, y}, cut(title, characters(taken / px_)),
                 mono(true, Tone::Ink));

        const double below = box_.y() + codeTitle * px_;
        if (lines() > 0)
            d_.stroke(polyline({{box_.left(), below}, {box_.right(), below}}), d_(Tone::Line), 1);
    }

    void drawLines(const code::Excerpt& excerpt, bool withNumbers) {
        const double indent = withNumbers ? lineNumbers : 0;
        const bool hasMarks = base::findBy(excerpt.lines, &code::ShownLine::isMarked, true);
        QRectF row(box_.x(), box_.y() + (codeTitle + codePad / 2) * px_, box_.width(),
                   codePitch * px_);
        for (const code::ShownLine& line : excerpt.lines) {
            if (line.isMarked)
                d_.box(row.adjusted(4, 1, -4, -1), 0.3 * px_, d_(Tone::Pending, 0.2), d_(Tone::Ink),
                       1.2);

            const QPointF start(row.x() + (codePad + indent) * px_, row.center().y());
            if (withNumbers) {
                Words number = mono(false, Tone::InkSoft);
                number.align = Qt::AlignRight;
                d_.label(start - QPointF(codeLetter * px_, 0), QString::number(line.number),
                         number);
            }
            drawCode(start, line, characters(indent),
                     hasMarks && !line.isMarked ? Tone::InkSoft : Tone::Ink);
            row.translate(0, row.height());
        }
    }

private:
    Words mono(bool isBold, Tone tone) const {
        return {.px = px_, .weight = isBold ? semiBold : regular, .ink = d_(tone), .mono = true};
    }

    static QString cut(const QString& text, std::size_t most) {
        return std::size_t(text.size()) <= most ? text : text.left(qsizetype(most) - 1) + u'…';
    }

    // A web page would close up spaces, so each run of words is set at its own column.
    void drawCode(QPointF start, const code::ShownLine& line, std::size_t most, Tone tone) {
        const QString whole =
            toQString(line.text) + (line.hidesMore ? QStringLiteral(" …") : QString());
        const QString text = cut(whole, most);
        qsizetype from = 0;
        for (const QString& run : text.split(QStringLiteral("  "), Qt::SkipEmptyParts)) {
            const QString words = run.trimmed();
            from = text.indexOf(words, from);
            if (!words.isEmpty())
                d_.label(start + QPointF(double(from) * codeLetter * px_, 0), words,
                         mono(line.isMarked, tone));
            from += words.size();
        }
    }

    Drawing& d_;
    const double px_;
    const QRectF box_;
};

QString leftOutText(const code::Excerpt& excerpt) {
    QStringList parts;
    if (excerpt.linesLeftOut > 0)
        parts << CanvasText::tr("more lines: %1").arg(excerpt.linesLeftOut);
    if (excerpt.columnsLeftOut > 0)
        parts << (excerpt.onlyEmptyColumns ? CanvasText::tr("empty columns left out: %1")
                                           : CanvasText::tr("more columns: %1"))
                     .arg(excerpt.columnsLeftOut);
    return parts.join(QStringLiteral(" · "));
}

} // namespace

double heightOfPanel(std::size_t lines, double px) {
    const double body = lines > 0 ? double(lines) * codePitch + codePad : 0;
    return std::ceil((codeTitle + body + 2 * codeGap) * px);
}

QMarginsF marginsFor(const code::Room& room, double px) {
    const double width =
        double(room.manifestColumns) * codeLetter + lineNumbers + 2 * (codePad + codeGap);
    return {room.manifestColumns > 0 ? std::ceil(width * px) : 0, 0, 0,
            room.commandLines > 0 ? heightOfPanel(room.commandLines - 1, px) : 0};
}

void drawManifest(Drawing& d, const code::Panel& manifest, const QRectF& area, double px) {
    PanelPainter panel(d, area, px);
    const code::Excerpt excerpt = code::foldedManifest(manifest, panel.lines());
    panel.drawTitle(toQString(manifest.title), leftOutText(excerpt));
    panel.drawLines(excerpt, true);
}

void drawCommand(Drawing& d, const code::Panel& command, const QRectF& area, double px) {
    PanelPainter panel(d, area, px);
    const code::Excerpt excerpt = code::fittedOutput(command, panel.lines(), panel.characters());
    panel.drawTitle(("$ " + toQString(command.title)).trimmed(), leftOutText(excerpt));
    panel.drawLines(excerpt, false);
}

QString textOf(const code::Panel& panel, bool withTitle) {
    QStringList lines;
    if (withTitle) lines << toQString(panel.title);
    for (const std::string& line : panel.lines) lines << toQString(line);
    return lines.join('\n');
}

} // namespace maqueta::views
