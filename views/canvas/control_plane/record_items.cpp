#include "views/canvas/control_plane/record_items.h"

#include "story/workload_pods.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/caption_painter.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/machine/choice_signs.h"
#include "views/canvas/words.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

namespace maqueta::views {
namespace {

struct RecordWord {
    QString text;
    bool isStrong = false;
};

// Strong words are as large as the line allows. If that is not enough, the first is shortened.
void drawRecordLine(Drawing& d, QPointF middle, double room, QList<RecordWord> line, double px) {
    line.removeIf([](const RecordWord& word) { return word.text.isEmpty(); });
    const double space = 0.4 * d.look().px(12);
    const auto styleOf = [&](const RecordWord& word) {
        return word.isStrong ? Words{.px = px, .weight = semiBold, .ink = d(Tone::Ink)}
                             : softWords(d);
    };
    const auto width = [&] {
        double sum = -space;
        for (const RecordWord& word : std::as_const(line))
            sum += d.width(word.text, styleOf(word)) + space;
        return sum;
    };
    while (px > 12 && width() > room) px -= 1;

    double excess = std::max(0.0, width() - room);
    QPointF at(middle.x() - (width() - excess) / 2, middle.y() + 0.36 * d.look().px(px));
    for (const RecordWord& word : std::as_const(line)) {
        Words words = styleOf(word);
        if (excess > 0) words.widest = d.width(word.text, words) - std::exchange(excess, 0);
        at.rx() += d.text(at, word.text, words) + space;
    }
}

void drawObjectRecord(Drawing& d, const QRectF& box, const cluster::RecordPicture& record,
                      const QString& shownName, diagram::RecordLines lines, const QColor& edge) {
    using enum diagram::RecordLines;
    if (record.exists)
        drawRecord(d, box, edge, record.isTold ? 2.6 : 1.2);
    else
        d.box(box, 3, d(Tone::Panel), d(Tone::InkSoft), 1.4, Qt::DashLine);

    const RecordWord name{shownName, record.exists}, kind{toQString(record.id.kind)};
    if (lines == One) return drawRecordLine(d, box.center(), box.width() - 8, {name, kind}, 12);

    const QString summary = lines == CountBelow ? d.firstThatFits({sentenceText(record.summary)},
                                                                  softWords(d), box.width() - 8)
                                                : QString();
    const auto at = [&](double part) {
        return QPointF(box.center().x(), box.y() + part * box.height());
    };
    const bool hasSummary = !summary.isEmpty();
    drawRecordLine(d, at(0.27), box.width() - (hasSummary ? 16 : 8),
                   {name, hasSummary ? kind : RecordWord{}}, 16);
    drawRecordLine(d, at(0.74), box.width() - 8, {hasSummary ? RecordWord{summary} : kind}, 16);
}

} // namespace

void drawRecord(Drawing& d, const QRectF& box, const QColor& border, double width) {
    constexpr double fold = 9;
    const double w = box.width(), h = box.height();
    QPainterPath sheet = polyline({{0, 0}, {w - fold, 0}, {w, fold}, {w, h}, {0, h}});
    sheet.closeSubpath();

    d.record(PaintedShape::Kind::OpaqueBox, sheet.translated(box.topLeft()));
    d.fillAt(box.topLeft(), sheet, d(Tone::Panel));
    d.strokeAt(box.topLeft(), sheet, border, width);
    d.strokeAt(box.topRight(), polyline({{-fold, 0}, {-fold, fold}, {0, fold}}), border, 1);
}

void RecordBandItem::drawKey(Drawing& d, const QRectF& row) {
    if (shownChoice(canvas())) return drawKeyOfBars(d, row);

    const Words words{.px = 13, .ink = d(Tone::InkSoft)};
    const double r = 0.7 * d.look().px(13);
    QPointF at(row.x(), row.center().y());
    at.rx() += d.label(at, CanvasText::tr("Running on the workers"),
                       {.px = 14, .weight = semiBold, .ink = d(Tone::Ink)});
    const auto sign = [&](bool outline, bool core, const QString& name) {
        if (!canvas().placer().isFree(
                {at.x() + 2, at.y() - r, 21 + 2 * r + d.width(name, words), 2 * r}))
            return d.drop(name);

        at.rx() += 18 + r;
        if (outline) d.stroke(hexagon(at, r), d(Tone::InkSoft), 1.6);
        if (core) d.fill(hexagon(at, 0.64 * r), d(Tone::InkSoft));
        at.rx() += r + 5;
        at.rx() += d.label(at, name, words);
    };
    sign(true, false, CanvasText::tr("a pod's record"));
    sign(false, true, CanvasText::tr("its container"));
    sign(true, true, CanvasText::tr("both"));

    constexpr double cornerButtons = 22; // In font sizes.
    const QString prefix = toQString(canvas().layout().namePrefix);
    const QString key = CanvasText::tr("… stands for %1").arg(prefix);
    const double room = row.right() - cornerButtons * d.look().px(12) - at.x();
    if (!prefix.isEmpty())
        d.label(at + QPointF(24, 0), d.firstThatFits({key}, words, room - 24), words);
}

// The title stands beside the record, or above its words where the section is narrow.
void RecordBandItem::drawReported(Drawing& d, const QRectF& section, const QString& record) {
    d.stroke(polyline({section.topLeft(), section.bottomLeft()}), d(Tone::RecordLine), 1.6);

    QRectF sheet = section.adjusted(8, 4, -5, -4);
    const bool twoLines = sheet.height() > 2.4 * d.look().px(12) + 2;
    const QString whole = CanvasText::tr("Reported state");
    Words words{.px = twoLines ? 16.0 : 12.0, .weight = semiBold, .ink = d(Tone::Ink)};
    const QString beside = d.firstThatFits({whole, twoLines ? whole : CanvasText::tr("Reported")},
                                           words, sheet.width() - d.width(record, words) - 26);
    if (!beside.isEmpty())
        sheet.setLeft(sheet.x() + d.label({sheet.x(), sheet.center().y()}, beside, words) + 8);
    drawRecord(d, sheet, d(Tone::Ink), 2.6);

    const bool stacks = beside.isEmpty() && twoLines;
    words.align = Qt::AlignHCenter;
    words.widest = sheet.width() - 12;
    if (!d.fits(record, words, words.widest)) words.px = 12;
    if (stacks)
        d.label({sheet.center().x(), sheet.y() + 0.27 * sheet.height()}, whole,
                softWords(d, Qt::AlignHCenter));
    d.label({sheet.center().x(), sheet.y() + (stacks ? 0.7 : 0.5) * sheet.height()}, record, words);
}

void RecordBandItem::draw(Drawing& d) {
    const diagram::Layout& layout = canvas().layout();
    const diagram::RecordBand& band = layout.as<diagram::ControlPlaneLayout>()->records;
    for (const diagram::ControlPlaneCard& card : layout.controlPlanes())
        if (!card.riser.points.empty()) d.stroke(toQt(card.riser, 6), d(Tone::RecordLine), 1.6);
    d.box(toQt(band.box), 10, d(Tone::Record), d(Tone::RecordLine), d.look().stroke(1.4));
    const QRectF title = toQt(band.title);
    const Words name{.px = 16, .weight = semiBold, .ink = d(Tone::Ink), .widest = title.width()};
    const bool twoLines = title.height() > 2.4 * d.look().px(12) + 12;
    const QString others = CanvasText::tr("in etcd, %1 more").arg(band.others);
    QString says = CanvasText::tr("Desired state");
    if (!twoLines && band.others > 0) says = CanvasText::tr("Desired +%1").arg(band.others);
    d.label({title.x(), title.y() + (twoLines ? 0.32 : 0.5) * title.height()}, says, name);
    if (twoLines)
        d.label({title.x(), title.y() + 0.72 * title.height()},
                band.others > 0 ? others : CanvasText::tr("etcd's records"),
                {.px = 13, .ink = d(Tone::InkSoft), .widest = title.width()});
    if (canvas().hasButtons() && d.look().controls)
        drawHandle(d, {title.right() - 6, title.center().y()}, 14, false);
    if (const auto& step = canvas().frame().step; step && !band.reported.empty())
        drawReported(d, toQt(band.reported), sentenceText(step->record));
    if (canvas().hasButtons() && !layout.legend.empty()) drawKey(d, toQt(layout.legend));
}

void RecordItem::setCard(const diagram::RecordCard& card) {
    prepareGeometryChange();
    card_ = card;
    running_ = story::podsOf(canvas().picture(), card.workload).running;
    place(card.box);
}

const cluster::WorkloadPicture* RecordItem::workload() const {
    return canvas().picture().workload({card_.kind, card_.workload.ns, card_.workload.name});
}

QRectF RecordItem::boundingRect() const {
    return PartItem::boundingRect() | toQt(card_.count);
}

QString RecordItem::spoken() const {
    const cluster::WorkloadPicture* known = workload();
    if (!known) return {};
    return CanvasText::tr("%1 %2: %3 desired, %4 running")
        .arg(toQString(card_.kind), toQString(known->name))
        .arg(known->wanted)
        .arg(running_);
}

// A card whose workload is not in etcd has an empty Part, so compare workloads instead of Parts.
bool RecordItem::isSubjectOfStep() const {
    const story::Step* step = canvas().frame().step.get();
    if (!step) return false;
    const auto isOwn = [&](const story::DiagramPart& place) {
        return story::isSame(place.workload, card_.workload);
    };
    return std::ranges::any_of(step->subjects, isOwn) ||
           std::ranges::any_of(step->ways,
                               [&](const story::Way& way) { return isOwn(way.back()); });
}

std::optional<story::Outcome> RecordItem::verdict() const {
    const Frame& frame = canvas().frame();
    if (frame.teaches || frame.asks) return {};

    std::optional<story::Outcome> last;
    for (const auto& [asked, outcome] : frame.verdicts)
        if (story::isSame(asked, card_.workload)) last = outcome;
    return last;
}

bool RecordItem::inFocus() const {
    return PartItem::inFocus() || isSubjectOfStep() || verdict() == story::Outcome::Open ||
           canvas().spotlight().records;
}

// It is amber where that is not what the record asks for. An animation has only those.
void RecordItem::drawCount(Drawing& d, const QColor& hue) {
    const cluster::WorkloadPicture* known = workload();
    const bool differs = known ? known->lasts() && running_ != known->wanted : running_ > 0;
    if (!differs && d.look().film) return;
    const QRectF room = toQt(card_.count);
    Words words{.px = 14,
                .weight = differs ? semiBold : regular,
                .ink = d(differs ? Tone::Ink : Tone::InkSoft)};
    const double r = 0.45 * d.look().px(14);
    const QString says = d.firstThatFits(
        {running_ == 1 ? CanvasText::tr("1 runs") : CanvasText::tr("%1 run").arg(running_),
         QString::number(running_)},
        words, room.width() - 2 * r - 16);
    const double wide = d.width(says, words) + 2 * r + 20;
    const QRectF pill(room.center().x() - wide / 2, room.y(), wide, room.height());
    if (differs) d.pill(pill, d(Tone::Pending, 0.25), d(Tone::Pending), 2);
    d.fill(hexagon({pill.x() + 8 + r, pill.center().y()}, r), hue);
    d.label({pill.x() + 12 + 2 * r, pill.center().y()}, says, words);
}

void RecordItem::drawButtons(Drawing& d) {
    for (const diagram::Box& button : {card_.fewer, card_.more}) {
        const QPointF at = toQt(button).center();
        const double r = 0.2 * std::min(button.w, button.h);
        d.dot(at, 2 * r, d(Tone::Hover), d(Tone::Border));
        d.stroke(polyline({at - QPointF(r, 0), at + QPointF(r, 0)}), d(Tone::Ink), 1.6);
        if (button == card_.more)
            d.stroke(polyline({at - QPointF(0, r), at + QPointF(0, r)}), d(Tone::Ink), 1.6);
    }
}

void RecordItem::drawWords(Drawing& d, bool besideButtons) {
    const cluster::WorkloadPicture* known = workload();
    const RecordWord name{toQString(card_.shownName), known != nullptr};
    const RecordWord kind{known ? toQString(card_.kind) : CanvasText::tr("no record"), false};
    const bool hasCount = known && !cluster::runsOnSchedule(known->kind);
    const RecordWord count{hasCount ? QStringLiteral("×%1").arg(known->wanted) : QString(), true};

    const QRectF b = box();
    const double whole = b.width() - (card_.lines == diagram::RecordLines::CountBelow ? 16 : 8);
    const double inner = besideButtons ? b.width() - 1.8 * card_.more.w : whole;
    const auto at = [&](double part) { return QPointF(b.center().x(), b.y() + part * b.height()); };
    using enum diagram::RecordLines;
    if (card_.lines == One)
        return drawRecordLine(d, b.center(), inner, known ? QList{name, kind, count} : QList{name},
                              12);

    QList<RecordWord> above{name}, below;
    (card_.lines == CountBelow && hasCount ? above : below) << kind;
    (card_.lines == KindBelow ? above : below) << count;
    drawRecordLine(d, at(0.27), whole, above, 16);
    drawRecordLine(d, at(0.74), inner, below, 16);
}

void RecordItem::draw(Drawing& d) {
    const Look& look = d.look();
    if (!canvas().frame().asks)
        drawCount(d,
                  workloadHue(canvas().hueOf(card_.workload.ns, card_.workload.name), look.theme));

    const std::optional<story::Outcome> outcome = verdict();
    const bool isBlocked = outcome == story::Outcome::Partly || outcome == story::Outcome::Failed;
    const Tone edge = isBlocked ? Tone::Pending : Tone::RecordLine;
    if (workload())
        drawRecord(d, box(), border(look, isSubjectOfStep() ? Tone::Ink : edge),
                   isSubjectOfStep() || isBlocked ? 2.6 : 1.2);
    else
        d.box(box(), corner(), {}, d(Tone::InkSoft), 1.4, Qt::DashLine);

    const bool hasButtons = workload() && canvas().hasButtons() && !card_.more.empty();
    if (hasButtons && d.look().controls) drawButtons(d);
    drawWords(d, hasButtons);

    // On the corner it takes no room from the name.
    if (outcome) drawStepDisc(d, box().topLeft() + QPointF(3, 3), 9, 0, outcome);
}

void ObjectRecordItem::setCard(const diagram::RecordCard& card) {
    record_ = card.record.value_or(cluster::RecordPicture());
    name_ = toQString(card.shownName);
    lines_ = card.lines;
    place(card.box);
}

QString ObjectRecordItem::spoken() const {
    const QString what = toQString(record_.id.kind) + ' ' + name_;
    return record_.summary.empty() ? what : what + ": " + sentenceText(record_.summary);
}

void ObjectRecordItem::draw(Drawing& d) {
    drawObjectRecord(d, box(), record_, name_, lines_,
                     border(d.look(), record_.isTold ? Tone::Ink : Tone::RecordLine));
}

void ToldRecordItem::draw(Drawing& d) {
    const cluster::RecordPicture* record = canvas().picture().toldRecord();
    if (!record) return;

    const api::ObjectId& id = record->id;
    const QString name =
        toQString(canvas().picture().isOutsideContext(id.ns) ? id.ns + '/' + id.name : id.name);
    const double line = d.look().px(12);
    const double width =
        d.width(name + toQString(id.kind), {.px = 12, .weight = semiBold}) + 2 * line;

    // Above the workers, the line of the corner buttons is free of the application.
    constexpr double cornerButtons = 14; // In font sizes.
    const diagram::Box& road = canvas().workerLine().road;
    QRectF room = box().adjusted(line, 0, -cornerButtons * line, 0);
    if (!road.empty()) room.setBottom(road.y - 2);
    const QRectF wanted(room.x(), room.bottom() - 2 * line, std::min(width, room.width()),
                        2 * line);
    drawObjectRecord(d, canvas().placer().takeNear("told record", wanted, room), *record, name,
                     diagram::RecordLines::One, d(Tone::Ink));
}

} // namespace maqueta::views
