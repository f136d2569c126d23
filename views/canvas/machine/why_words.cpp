#include "views/canvas/machine/why_words.h"

#include "diagram/machine/pod_slot.h"
#include "diagram/text/wrap.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

// "web · Pending: no node has 8 CPUs free". Each part may be empty.
struct WhyText {
    QString who, word, plain;

    QString whole() const {
        const QString what = word + (word.isEmpty() || plain.isEmpty() ? "" : ": ") + plain;
        return who.isEmpty() ? what : who + " · " + what;
    }
};

// The fullest comes first. Names give way before words, and no word is cut.
QList<WhyText> waysToSayWhy(const Drawing& d, const QString& who, const cluster::Trouble& trouble) {
    const QString word = toQString(trouble.word);
    const QString plain = trouble.plain.empty() ? QString() : sentenceText(trouble.plain);
    const auto whoWithin = [&](double ems) {
        const QString shorter = d.shortened(who, softWords(d), ems * d.look().px(12));
        return shorter.isEmpty() ? who : shorter;
    };

    QList<WhyText> ways{
        {who, word, plain}, {whoWithin(12), word, plain}, {whoWithin(8), word, plain}};
    if (!plain.isEmpty() && !who.isEmpty()) ways << WhyText{whoWithin(8), {}, plain};
    if (!word.isEmpty())
        ways << WhyText{who, word, {}} << WhyText{whoWithin(8), word, {}}
             << WhyText{whoWithin(5), word, {}} << WhyText{{}, word, {}};
    return ways;
}

// Empty if it does not fit.
QStringList linesOfWhy(const WhyText& text, const QRectF& box, double px) {
    using diagram::labelWidth;
    const std::string word = text.word.toStdString();
    const double bolder = labelWidth(word, px, diagram::Typeface::Bold) - labelWidth(word, px);
    const diagram::Wrapping how{.width = box.width() - bolder, .px = px};

    QStringList lines;
    for (const std::string& line : diagram::wrapText(text.whole().toStdString(), how)) {
        if (labelWidth(line, px) > how.width) return {};
        lines << toQString(line);
    }
    const bool isLowEnough =
        double(lines.size()) <= box.height() / (diagram::linePitch * px) + 0.05;
    return isLowEnough ? lines : QStringList();
}

void drawWhyLine(Drawing& d, QPointF at, const QString& line, const QString& word) {
    const Words plain{.px = 12, .ink = d(Tone::Ink)};
    const qsizetype begin = word.isEmpty() ? -1 : line.indexOf(word);
    if (begin < 0) return void(d.label(at, line, plain));

    const qsizetype length =
        word.size() + (line.sliced(begin + word.size()).startsWith(':') ? 1 : 0);
    at.rx() += d.label(at, line.first(begin), plain);
    at.rx() += d.label(at, line.sliced(begin, length), boldWords(d));
    d.label(at, line.sliced(begin + length), plain);
}

} // namespace

void drawWhy(Drawing& d, const QRectF& box, const QString& who, const cluster::Trouble& trouble) {
    const double px = d.look().px(12), pitch = diagram::linePitch * px;
    const QList<WhyText> ways = waysToSayWhy(d, who, trouble);
    for (const WhyText& way : ways) {
        const QStringList lines = linesOfWhy(way, box, px);
        QPointF at(box.x(), box.center().y() - pitch * double(lines.size() - 1) / 2);
        for (const QString& line : lines) {
            drawWhyLine(d, at, line, way.word);
            at.ry() += pitch;
        }
        if (!lines.isEmpty()) return;
    }
    d.drop(ways.first().whole());
}

} // namespace maqueta::views
