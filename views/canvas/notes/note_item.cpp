#include "views/canvas/notes/note_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/scene_items.h"
#include "views/canvas/view_items.h"
#include "views/style/texts.h"

#include <QPainterPathStroker>

namespace maqueta::views {
namespace {

// Lines grow as the sheets do, so a small picture keeps them.
double noteStroke(const Drawing& d, double width) {
    return width * diagram::sheetGrowth(d.look().px(diagram::noteWords));
}

QPainterPath lineOfNote(const diagram::PlacedNote& note) {
    QPainterPath path = toQt(note.line, 0);
    if (!note.frame.empty()) path.addRoundedRect(toQt(note.frame), 10, 10);
    return path;
}

void drawNoteArrow(Drawing& d, const diagram::Road& line, const QColor& ink) {
    constexpr double barb = 12, barbAngle = 27;
    const QLineF back(toQt(line.points.back()), toQt(line.points.front()));
    QPainterPath path = toQt(line, 0);
    const double length = barb * d.look().px(diagram::noteWords) / diagram::noteWords;
    path.moveTo(back.p1() + QLineF::fromPolar(length, back.angle() + barbAngle).p2());
    path.lineTo(back.p1());
    path.lineTo(back.p1() + QLineF::fromPolar(length, back.angle() - barbAngle).p2());
    // The rim sets it off from the lines that it crosses.
    d.stroke(path, d(Tone::Panel), noteStroke(d, 5.4));
    d.stroke(path, ink, noteStroke(d, 2.4));
}

void drawNoteSheet(Drawing& d, const diagram::PlacedNote& note, const QColor& ink) {
    const QRectF sheet = toQt(note.sheet);
    d.box(sheet, 3, sheetColour(d.look().theme), ink, noteStroke(d, 1));
    const double px = d.look().px(diagram::noteWords);
    QPointF baseline =
        sheet.topLeft() + QPointF(diagram::notePadding, diagram::notePadding / 2 + px);
    for (std::size_t i = 0; i < note.lines.size(); ++i) {
        d.text(baseline, toQString(note.lines[i]),
               {.px = diagram::noteWords,
                .ink = d(i < note.remarkFrom ? Tone::Ink : Tone::InkSoft),
                .above = true});
        baseline.ry() += px * diagram::noteLine;
    }
}

void drawNoteLeader(Drawing& d, const diagram::PlacedNote& note, const QColor& ink) {
    if (note.number == 0) {
        d.stroke(toQt(note.leader, 0), ink, noteStroke(d, 1.2));
        d.dot(toQt(note.leader.points.back()), noteStroke(d, 3), ink);
        return;
    }
    const double px = d.look().px(diagram::noteWords);
    for (const diagram::Point end : note.leader.points) {
        d.dot(toQt(end), 0.68 * px, ink, d(Tone::Panel));
        d.text(toQt(end) + QPointF(0, 0.36 * px), QString::number(note.number),
               {.px = diagram::noteWords,
                .weight = semiBold,
                .ink = d(Tone::Panel),
                .align = Qt::AlignHCenter,
                .above = true});
    }
}

QString spokenThing(const std::string& name) {
    if (name.starts_with("Note/")) return CanvasText::tr("a note");
    return toQString(name).replace('/', ' ');
}

const diagram::PlacedNote& noteOf(const Item& item) {
    return item.scene().placedNotes()[item.index];
}

QString spokenNote(const Item& item) {
    const diagram::Note& note = noteOf(item).note;
    const QString from = spokenThing(note.from.thing), to = spokenThing(note.to.thing);
    QStringList around;
    for (const std::string& name : note.around) around << spokenThing(name);
    QString what;
    if (note.kind == diagram::Note::Kind::Text)
        what = from.isEmpty() ? CanvasText::tr("Note") : CanvasText::tr("Note on %1").arg(from);
    else if (note.kind == diagram::Note::Kind::Frame)
        what = around.isEmpty() ? CanvasText::tr("Frame")
                                : CanvasText::tr("Frame around %1").arg(around.join(", "));
    else if (from != to)
        what = CanvasText::tr("Arrow from %1 to %2").arg(from, to);
    else
        what = to.isEmpty() ? CanvasText::tr("Arrow") : CanvasText::tr("Arrow at %1").arg(to);
    const QString says = toQString(note.text + ' ' + noteOf(item).remark).simplified();
    return says.isEmpty() ? what : what + ": " + says;
}

// A picture of some parts has the notes that hold on to one of them.
bool isNoteShown(const Item& item) {
    if (item.scene().shows(item.part)) return true;
    const diagram::Things things =
        diagram::thingsOf(item.picture(), item.layout(), {noteOf(item).note});
    const QRectF held = toQt(things.boxOf(diagram::thingsHeldBy(noteOf(item).note)));
    return std::ranges::any_of(item.scene().walk(), [&](const Part& part) {
        return part.kind != Part::Kind::Note && item.scene().shows(part) &&
               held.contains(item.scene().boxOf(part).center());
    });
}

// A note is hit on its sheet, or near its line. A frame is hollow.
bool hitsNote(const Item& item, QPointF at) {
    const diagram::PlacedNote& note = noteOf(item);
    const double reach = 6 / item.scene().look().scale;
    if (!toQt(diagram::grown(note.bounds(), reach)).contains(at)) return false;

    QPainterPathStroker band;
    band.setWidth(2 * reach);
    return toQt(note.sheet).contains(at) || band.createStroke(lineOfNote(note)).contains(at);
}

QPainterPath outlineOfNote(const Item& item, const QRectF& wanted, double round) {
    const diagram::PlacedNote& note = noteOf(item);
    const double wider = (wanted.width() - item.box.width()) / 2;
    const QPainterPath sheet = roundedOutline(toQt(grown(note.sheet, wider)), round);
    if (note.line.points.empty())
        return note.frame.empty() ? sheet
                                  : roundedOutline(toQt(grown(note.frame, wider)), 10 + wider);
    if (wider == 0) return lineOfNote(note); // A selected arrow is drawn in ink.

    QPainterPathStroker band;
    band.setWidth(8 + 2 * wider);
    band.setCapStyle(Qt::RoundCap);
    QPainterPath shape = band.createStroke(lineOfNote(note));
    if (!note.sheet.empty()) shape |= sheet;
    return shape.simplified();
}

} // namespace

QColor sheetColour(Theme theme) {
    return QColor::fromRgb(theme == Theme::Light ? 0xFFF8D6 : 0x3A3520);
}

void drawNote(Drawing& d, const diagram::PlacedNote& note) {
    const QColor ink = workloadHue(2, d.look().theme);
    if (!note.frame.empty()) d.stroke(lineOfNote(note), ink, noteStroke(d, 2), {5, 3, 0.1, 3});
    if (!note.line.points.empty()) drawNoteArrow(d, note.line, ink);
    if (!note.sheet.empty()) drawNoteSheet(d, note, ink);
    if (!note.leader.points.empty()) drawNoteLeader(d, note, ink);
}

// A text lies above an arrow, and an arrow above a frame.
void addNotes(SceneItems& items) {
    for (std::size_t i = 0; i < items.notes.size(); ++i) {
        const diagram::PlacedNote& note = items.notes[i];
        diagram::Box all = note.bounds();
        for (const diagram::Point end : note.leader.points) all = united(all, {end.x, end.y, 1, 1});

        items.add({.key = QStringLiteral("note %1 %2").arg(note.note.id).arg(note.piece),
                   .part = notePart(note.note.id),
                   .box = toQt(note.bounds()),
                   .level = level::note + 0.3 - 0.1 * double(note.note.kind),
                   .index = i,
                   .draw = [](Drawing& d, const Item& item) { drawNote(d, noteOf(item)); },
                   .spoken = spokenNote,
                   .inFocus = always,
                   .isShown = isNoteShown,
                   .hits = hitsNote,
                   .outline = outlineOfNote,
                   .corner = 4,
                   .beyond = toQt(grown(all, items.look().px(diagram::noteWords)))});
    }
}

} // namespace maqueta::views
