#include "views/canvas/caption_painter.h"

#include "diagram/text/wrap.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <cmath>

namespace maqueta::views {
namespace {

constexpr double leastPx = 12;
constexpr double besideActor = 0.24; // of the letters' size

double widthOfSays(const Drawing& d, const Caption& caption, const Words& words) {
    return d.width(caption.bold, words) +
           (caption.actorLength > 0 ? 2 * besideActor * words.px : 0);
}

void drawSays(Drawing& d, const Caption& caption, QPointF at, const Words& words) {
    if (caption.actorLength == 0) return void(d.label(at, caption.bold, words));
    const QString before = caption.bold.left(caption.actorAt);
    const QString actor = caption.bold.mid(caption.actorAt, caption.actorLength);
    const double pad = besideActor * words.px, high = 1.3 * words.px;
    if (!before.isEmpty()) at.rx() += d.label(at, before, words);
    const double wide = d.width(actor, words) + 2 * pad;
    d.box({at.x(), at.y() - high / 2, wide, high}, pad, words.ink);
    Words inverse = words;
    inverse.ink = d(Tone::Panel);
    d.label(at + QPointF(pad, 0), actor, inverse);
    d.label(at + QPointF(wide, 0), caption.bold.mid(caption.actorAt + caption.actorLength), words);
}

// Moves the first words of the reason behind the bold ones, so that a long reason stays large.
// Returns false when that would not make it larger than `least`.
bool drawRunningOn(Drawing& d, const Caption& caption, const QRectF& room, Words says, Words why,
                   double least) {
    const double high = room.height();
    for (why.px = 0.31 * high; why.px > least; why.px -= 0.5) {
        says.px = 1.1 * why.px;
        const double taken = widthOfSays(d, caption, says) + 0.5 * why.px;
        qsizetype cut = 0;
        for (qsizetype next = caption.rest.indexOf(' ');
             next > 0 && d.fits(caption.rest.left(next), why, room.width() - taken);
             next = caption.rest.indexOf(' ', next + 1))
            cut = next;
        if (cut == 0 || !d.fits(caption.rest.mid(cut + 1), why, room.width())) continue;
        drawSays(d, caption, {room.x(), room.y() + 0.3 * high}, says);
        d.label({room.x() + taken, room.y() + 0.3 * high + 0.36 * (says.px - why.px)},
                caption.rest.left(cut), why);
        d.label({room.x(), room.y() + 0.73 * high}, caption.rest.mid(cut + 1), why);
        return true;
    }
    return false;
}

// Both halves run on as one text, in up to three lines.
bool drawFlowing(Drawing& d, const Caption& caption, const QRectF& room) {
    const QString text = (caption.bold + ' ' + caption.rest).trimmed();
    Words words{.px = 0.34 * room.height(), .weight = medium, .ink = d(Tone::Ink)};
    QStringList lines;
    bool whole = false;
    while (!whole && words.px >= leastPx + 0.5) {
        words.px -= 0.5;
        const int most = std::max(1, int(room.height() / (1.25 * words.px)));
        lines.clear();
        for (const std::string& line : diagram::wrapText(
                 text.toStdString(), {room.width() - 4, std::round(words.px),
                                      diagram::Typeface::Bold, std::size_t(most), true}))
            lines << toQString(line);
        whole = lines.isEmpty() || d.fits(lines.last(), words, room.width());
    }
    words.widest = room.width();
    double y = room.center().y() - 1.25 * words.px * double(lines.size() - 1) / 2;
    for (const QString& line : std::as_const(lines)) {
        d.label({room.x(), y}, line, words);
        y += 1.25 * words.px;
    }
    return whole;
}

// It stands behind the sentence, as far as it fits.
void drawCommandBehind(Drawing& d, const QString& command, const QRectF& room) {
    constexpr qsizetype leastLetters = 24;
    const Words words{.px = std::max(leastPx, std::round(0.5 * room.height())),
                      .ink = d(Tone::Ink),
                      .mono = true};
    const double pad = 0.5 * words.px;
    const auto most = qsizetype((room.width() - 2 * pad) / d.width(QStringLiteral("m"), words));
    if (command.isEmpty() || most < std::min(leastLetters, command.size())) return;

    const QString shown = command.size() <= most ? command : command.left(most - 1) + u'…';
    d.box({room.topLeft(), QSizeF(d.width(shown, words) + 2 * pad, room.height())}, pad / 2,
          d(Tone::Road));
    d.label({room.x() + pad, room.center().y()}, shown, words);
}

Tone stepDiscTone(std::optional<story::Outcome> outcome) {
    using enum story::Outcome;
    if (!outcome) return Tone::Ink;
    if (outcome == Met) return Tone::Running;
    if (outcome == Open || outcome == Ended) return Tone::InkFaint;
    return outcome == Partly ? Tone::Pending : Tone::Failed;
}

} // namespace

void drawStepDisc(Drawing& d, QPointF at, double radius, int number,
                  std::optional<story::Outcome> outcome) {
    using enum story::Outcome;
    const QColor ground = d(Tone::Panel);
    const Words words{
        .px = 1.15 * radius, .weight = semiBold, .ink = ground, .align = Qt::AlignHCenter};
    d.dot(at, radius, d(stepDiscTone(outcome)));

    if (outcome == Met)
        d.strokeAt(at, tickGlyph(0.5 * radius), ground, 0.2 * radius);
    else if (outcome == Failed)
        d.strokeAt(at, crossGlyph(0.38 * radius), ground, 0.2 * radius);
    else if (outcome == Ended)
        d.label(at, QStringLiteral("–"), words);
    else if (outcome == Open)
        for (const double x : {-0.5, 0.0, 0.5})
            d.dot(at + QPointF(x * radius, 0), 0.14 * radius, ground);
    else
        d.label(at, outcome ? QStringLiteral("!") : QString::number(number), words);
}

bool drawCaption(Drawing& d, const Caption& caption, QRectF room) {
    const double high = room.height();
    if (caption.beat > 0 || caption.outcome) {
        const double radius = 0.28 * high;
        drawStepDisc(d, {room.x() + radius, room.center().y()}, radius, caption.beat,
                     caption.outcome);
        room.setLeft(room.x() + 2.7 * radius);
    }
    Words says{.px = 0.39 * high, .weight = semiBold, .ink = d(Tone::Ink)};
    Words why{.px = 0.31 * high, .ink = d(Tone::InkSoft)};
    const double marked = caption.actorLength > 0 ? 2 * besideActor * says.px : 0;
    says = d.shrunk(caption.bold, says, room.width() - marked, std::max(leastPx, 0.24 * high));
    why = d.shrunk(caption.rest, why, room.width(), std::max(leastPx, 0.2 * high));
    const bool saysFits = d.fits(caption.bold, says, room.width() - marked);
    const bool whyFits = d.fits(caption.rest, why, room.width());
    const bool runsOn = why.px < 0.26 * high && (caption.command.isEmpty() || !whyFits);
    if (runsOn && drawRunningOn(d, caption, room, says, why, why.px)) return true;
    if (!saysFits || !whyFits) return drawFlowing(d, caption, room);
    why.px = std::min(why.px, says.px);
    const bool alone = caption.rest.isEmpty();
    const double y = room.y() + (alone ? 0.5 : 0.33) * high;
    drawSays(d, caption, {room.x(), y}, says);
    drawCommandBehind(d, caption.command,
                      {QPointF(room.x() + widthOfSays(d, caption, says) + says.px, y - 0.21 * high),
                       QPointF(room.right(), y + 0.21 * high)});
    if (!alone) d.label({room.x(), room.y() + 0.77 * high}, caption.rest, why);
    return true;
}

} // namespace maqueta::views
