// The desired state: the band of etcd's records, and the cards in it.
#include "story/workload_pods.h"
#include "views/canvas/caption_painter.h"
#include "views/canvas/control_plane/band_items.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/machine/choice_signs.h"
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

void drawKeyOfPods(Drawing& d, const Item& item, const QRectF& row) {
    if (shownChoice(item.scene())) return drawKeyOfBars(d, row);

    const Words words{.px = 13, .ink = d(Tone::InkSoft)};
    const double r = 0.7 * d.look().px(13);
    QPointF at(row.x(), row.center().y());

    const auto sign = [&](bool outline, bool core, const QString& name) {
        if (!item.scene().placer().isFree(
                {at.x() + 2, at.y() - r, 21 + 2 * r + d.width(name, words), 2 * r}))
            return d.drop(name);

        at.rx() += 18 + r;
        if (outline) d.stroke(hexagon(at, r), d(Tone::InkSoft), 1.6);
        if (core) d.fill(hexagon(at, 0.64 * r), d(Tone::InkSoft));
        at.rx() += r + 5;
        at.rx() += d.label(at, name, words);
    };

    // Until somebody acts, each pod has both halves.
    if (const Frame& frame = item.frame();
        frame.teaches || (frame.story && !frame.story->isSetUp)) {
        at.rx() += d.label(at, CanvasText::tr("Running on the workers"),
                           {.px = 14, .weight = semiBold, .ink = d(Tone::Ink)});
        sign(true, false, CanvasText::tr("a pod's record"));
        sign(false, true, CanvasText::tr("its container"));
        sign(true, true, CanvasText::tr("both"));
    }

    constexpr double cornerButtons = 22; // In font sizes.
    const QString prefix = toQString(item.layout().namePrefix);
    const QString key = CanvasText::tr("… stands for %1").arg(prefix);
    const double room = row.right() - cornerButtons * d.look().px(12) - at.x();
    if (!prefix.isEmpty())
        d.label(at + QPointF(24, 0), d.firstThatFits({key}, words, room - 24), words);
}

// The title stands beside the record, or above its words where the section is narrow.
void drawReported(Drawing& d, const QRectF& section, const QString& record) {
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

    // A name that would be cut leaves what stands before it to the title's line, or to the caption.
    const bool breaks = !d.fits(record, words, words.widest) && record.contains(": ");
    const Words above = breaks ? words : softWords(d, Qt::AlignHCenter);
    if (stacks)
        d.label({sheet.center().x(), sheet.y() + 0.27 * sheet.height()},
                breaks ? record.section(": ", 0, 0) : whole, above);
    d.label({sheet.center().x(), sheet.y() + (stacks ? 0.7 : 0.5) * sheet.height()},
            breaks ? record.section(": ", 1) : record, words);
}

void drawBand(Drawing& d, const Item& item) {
    const diagram::Layout& layout = item.layout();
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
    if (item.scene().hasButtons() && d.look().controls)
        drawHandle(d, {title.right() - 6, title.center().y()}, 14, false);
    if (const auto& step = item.frame().step; step && !band.reported.empty())
        drawReported(d, toQt(band.reported),
                     item.frame().leadsIn() ? QString() : sentenceText(step->record));
    if (item.scene().hasButtons() && !layout.legend.empty())
        drawKeyOfPods(d, item, toQt(layout.legend));
}

const diagram::RecordBand& bandOf(const Item& item) {
    return item.layout().as<diagram::ControlPlaneLayout>()->records;
}

const diagram::RecordCard& cardOf(const Item& item) {
    return bandOf(item).cards[item.index];
}

// Returns null if the workload is not in etcd.
const cluster::WorkloadPicture* workloadOfRecord(const Item& item) {
    return item.picture().workload(
        {cardOf(item).kind, cardOf(item).workload.ns, cardOf(item).workload.name});
}

QString spokenRecord(const Item& item, int running) {
    const cluster::WorkloadPicture* known = workloadOfRecord(item);
    if (!known) return {};
    return CanvasText::tr("%1 %2: %3 desired, %4 running")
        .arg(toQString(cardOf(item).kind), toQString(known->name))
        .arg(known->wanted)
        .arg(running);
}

// A card whose workload is not in etcd has an empty Part, so compare workloads instead of Parts.
bool isSubjectOfStep(const Item& item) {
    const story::Step* step = item.frame().step.get();
    if (!step) return false;
    const auto isOwn = [&](const story::DiagramPart& place) {
        return story::isSame(place.workload, cardOf(item).workload);
    };
    return std::ranges::any_of(step->subjects, isOwn) ||
           std::ranges::any_of(step->ways,
                               [&](const story::Way& way) { return isOwn(way.back()); });
}

std::optional<story::Outcome> verdictOnRecord(const Item& item) {
    const Frame& frame = item.frame();
    if (frame.teaches || frame.asks) return {};

    std::optional<story::Outcome> last;
    for (const auto& [asked, outcome] : frame.verdicts)
        if (story::isSame(asked, cardOf(item).workload)) last = outcome;
    return last;
}

bool isRecordInFocus(const Item& item) {
    return item.isLookedAt() || isSubjectOfStep(item) ||
           verdictOnRecord(item) == story::Outcome::Open || item.scene().spotlight().records;
}

// It is amber where that is not what the record asks for. An animation has only those.
void drawRunningCount(Drawing& d, const Item& item, const QColor& hue, int running) {
    const cluster::WorkloadPicture* known = workloadOfRecord(item);
    const bool differs = known ? known->lasts() && running != known->wanted : running > 0;
    if (!differs && d.look().film) return;
    const QRectF room = toQt(cardOf(item).count);
    Words words{.px = 14,
                .weight = differs ? semiBold : regular,
                .ink = d(differs ? Tone::Ink : Tone::InkSoft)};
    const double r = 0.45 * d.look().px(14);
    const QString says = d.firstThatFits(
        {running == 1 ? CanvasText::tr("1 runs") : CanvasText::tr("%1 run").arg(running),
         QString::number(running)},
        words, room.width() - 2 * r - 16);
    const double wide = d.width(says, words) + 2 * r + 20;
    const QRectF pill(room.center().x() - wide / 2, room.y(), wide, room.height());
    if (differs) d.pill(pill, d(Tone::Pending, 0.25), d(Tone::Pending), 2);
    d.fill(hexagon({pill.x() + 8 + r, pill.center().y()}, r), hue);
    d.label({pill.x() + 12 + 2 * r, pill.center().y()}, says, words);
}

void drawRecordWords(Drawing& d, const Item& item, bool besideButtons) {
    const cluster::WorkloadPicture* known = workloadOfRecord(item);
    const RecordWord name{toQString(cardOf(item).shownName), known != nullptr};
    RecordWord kind{known ? toQString(cardOf(item).kind) : CanvasText::tr("no record"), false};
    const bool hasCount = known && !cluster::runsOnSchedule(known->kind);
    const RecordWord count{hasCount ? QStringLiteral("×%1").arg(known->wanted) : QString(), true};

    const QRectF b = item.box;
    const double planned = item.layout().fit.words;
    const double inner = b.width() - (besideButtons ? 2 * diagram::recordButton * planned - 2 : 8);

    // Text keeps its size when the picture gets smaller. The kind gives way, and − and + stay.
    const QString widest =
        bandOf(item).hasTwoLines ? kind.text : name.text + ' ' + kind.text + ' ' + count.text;
    if (d.look().px(12) > planned + 0.5 && !d.fits(widest, softWords(d), inner))
        d.drop(std::exchange(kind.text, {}));

    if (!bandOf(item).hasTwoLines)
        return drawRecordLine(d, b.center(), inner, {name, kind, count}, 12);

    drawRecordLine(d, {b.center().x(), b.y() + 0.27 * b.height()}, b.width() - 8, {name, count},
                   16);
    drawRecordLine(d, {b.center().x(), b.y() + 0.74 * b.height()}, inner, {kind}, 16);
}

void drawWorkloadRecord(Drawing& d, const Item& item, int running) {
    const Look& look = d.look();
    if (!item.frame().asks)
        drawRunningCount(
            d, item,
            workloadHue(item.scene().hueOf(cardOf(item).workload.ns, cardOf(item).workload.name),
                        look.theme),
            running);

    const std::optional<story::Outcome> outcome = verdictOnRecord(item);
    const bool isBlocked = outcome == story::Outcome::Partly || outcome == story::Outcome::Failed;
    const Tone edge = isBlocked ? Tone::Pending : Tone::RecordLine;
    if (workloadOfRecord(item))
        drawRecord(d, item.box, item.border(look, isSubjectOfStep(item) ? Tone::Ink : edge),
                   isSubjectOfStep(item) || isBlocked ? 2.6 : 1.2);
    else
        d.box(item.box, item.corner, {}, d(Tone::InkSoft), 1.4, Qt::DashLine);

    const bool hasButtons =
        workloadOfRecord(item) && item.scene().hasButtons() && !cardOf(item).more.empty();
    if (hasButtons && d.look().controls)
        for (const diagram::Box& button : {cardOf(item).fewer, cardOf(item).more})
            drawScaleButton(d, toQt(button).center(), 0.38 * std::min(button.w, button.h),
                            button == cardOf(item).more);
    drawRecordWords(d, item, hasButtons);

    // On the corner it takes no room from the name.
    if (outcome) drawStepDisc(d, item.box.topLeft() + QPointF(3, 3), 9, 0, outcome);
}

void makeObjectRecord(Item& item, const cluster::RecordPicture& record, const QString& name) {
    item.draw = [&record, name](Drawing& d, const Item& own) {
        drawObjectRecord(d, own.box, record, name,
                         own.border(d.look(), record.isTold ? Tone::Ink : Tone::RecordLine));
    };
    item.spoken = [&record, name](const Item&) {
        const QString what = toQString(record.id.kind) + ' ' + name;
        return record.summary.empty() ? what : what + ": " + sentenceText(record.summary);
    };
    item.inFocus = [&record](const Item& own) { return own.isLookedAt() || record.isTold; };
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

void drawObjectRecord(Drawing& d, const QRectF& box, const cluster::RecordPicture& record,
                      const QString& shownName, const QColor& edge) {

    if (record.exists)
        drawRecord(d, box, edge, record.isTold ? 2.6 : 1.2);
    else
        d.box(box, 3, d(Tone::Panel), d(Tone::InkSoft), 1.4, Qt::DashLine);

    const RecordWord name{shownName, record.exists}, kind{toQString(record.id.kind)};
    if (box.height() <= 2.4 * d.look().px(12) + 6)
        return drawRecordLine(d, box.center(), box.width() - 8, {name, kind}, 12);

    const bool hasRoom =
        d.fits(shownName + kind.text, boldWords(d), box.width() - 16 - d.look().px(12) / 2);
    const QString summary =
        hasRoom ? d.firstThatFits({sentenceText(record.summary)}, softWords(d), box.width() - 8)
                : QString();
    const auto at = [&](double part) {
        return QPointF(box.center().x(), box.y() + part * box.height());
    };
    const bool hasSummary = !summary.isEmpty();
    drawRecordLine(d, at(0.27), box.width() - (hasSummary ? 16 : 8),
                   {name, hasSummary ? kind : RecordWord{}}, 16);
    drawRecordLine(d, at(0.74), box.width() - 8, {hasSummary ? RecordWord{summary} : kind}, 16);
}

void addRecordBand(SceneItems& items, const diagram::RecordBand& band) {
    items.addLayer("records", level::ground, drawBand);
    for (std::size_t i = 0; i < band.cards.size(); ++i) {
        // A pod's part is its hexagon, so its record has none.
        const diagram::RecordCard& card = band.cards[i];
        const bool exists = card.record ? card.record->exists : !card.kind.empty();
        Item item{.key = toQString("record " + card.workload.text()),
                  .part = exists && card.kind != "Pod"
                              ? objectPart(card.kind, card.workload.ns, card.workload.name)
                              : Part{},
                  .box = toQt(card.box),
                  .level = level::card,
                  .index = i,
                  .inFocus = isRecordInFocus,
                  .corner = 3,
                  .beyond = toQt(card.count)};

        if (card.record) {
            makeObjectRecord(item, *card.record, toQString(card.shownName));
        } else {
            const int running = story::podsOf(items.scene.picture(), card.workload).running;
            item.draw = [running](Drawing& d, const Item& own) {
                drawWorkloadRecord(d, own, running);
            };
            item.spoken = [running](const Item& own) { return spokenRecord(own, running); };
        }
        items.add(std::move(item));
    }
}

} // namespace maqueta::views
