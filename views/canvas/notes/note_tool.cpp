#include "views/canvas/notes/note_tool.h"

#include "diagram/text/wrap.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/canvas_view.h"
#include "views/canvas/notes/note_field.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/object_ids.h"
#include "views/style/announce.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QMenu>
#include <QMouseEvent>
#include <QTimer>

#include <algorithm>

namespace maqueta::views {
namespace {

std::string thingOfPart(const Part& part) {
    const std::string machine = part.machine.toStdString();
    switch (part.kind) {
    case Part::Kind::Machine: return "Machine/" + machine;
    case Part::Kind::Process: return "Process/" + machine + "/" + std::string(text(part.process));
    case Part::Kind::Visitors: return "Visitors/" + part.visitors.toStdString();
    case Part::Kind::Note: return diagram::thingOf({.id = part.note});
    default: return idOf(part.object).text();
    }
}

std::vector<diagram::Note> withNote(std::vector<diagram::Note> all, const diagram::Note& note) {
    const auto found = std::ranges::find(all, note.id, &diagram::Note::id);
    (found == all.end() ? all.emplace_back() : *found) = note;
    return all;
}

QString stepOfNewNote(diagram::Note::Kind kind) {
    return kind == diagram::Note::Kind::Text    ? NoteTool::tr("add a note")
           : kind == diagram::Note::Kind::Arrow ? NoteTool::tr("add an arrow")
                                                : NoteTool::tr("add a frame");
}

} // namespace

NoteTool::NoteTool(CanvasView& canvas) : CanvasTool(canvas) {
    connect(&canvas, &CanvasView::dropped, this, &NoteTool::takeDrop);
}

// --- what is there

const std::vector<diagram::Note>& NoteTool::notes() const {
    return scene().frame().options().notes;
}

std::optional<diagram::PlacedNote> NoteTool::placed(const Part& part) const {
    if (part.kind != Part::Kind::Note) return {};
    for (const diagram::PlacedNote& note : scene().placedNotes())
        if (note.note.id == part.note) return note;
    return {};
}

// Only an arrow can hold on to a text.
diagram::Things NoteTool::thingsFor(diagram::Note::Kind kind) const {
    diagram::Things things = diagram::thingsOf(scene().picture(), scene().layout(), notes());
    std::erase(things.others, scene().layout().legend); // It gives way to notes.
    for (const diagram::PlacedNote& note : scene().placedNotes()) {
        if (kind == diagram::Note::Kind::Arrow && note.note.kind == diagram::Note::Kind::Text)
            things.all.push_back({diagram::thingOf(note.note), note.sheet});
        else
            things.others.push_back(note.sheet);
    }
    return things;
}

diagram::Point NoteTool::scenePoint(QPoint at) const {
    const QPointF point = view().mapToScene(at);
    return {point.x(), point.y()};
}

std::optional<diagram::Grip> NoteTool::gripAt(QPoint at) const {
    constexpr double reach = 9; // pixels
    if (const auto note = placed(view().selection().value(0)))
        for (const diagram::Grip& grip : diagram::gripsOf(*note))
            if (diagram::distance(grip.at, scenePoint(at)) * view().zoom() <= reach) return grip;
    return {};
}

// --- new notes

diagram::Note NoteTool::newNote(diagram::Note::Kind kind, const QVector<Part>& about,
                                diagram::Point at) const {
    const diagram::Things things = thingsFor(kind);
    std::vector<std::string> names;
    for (const Part& part : about) {
        const diagram::Thing* thing = things.find(thingOfPart(part));
        // A pod on a board and a badge are no things, and stand for what they lie on.
        if (const QRectF box = view().boxOf(part); !thing && !box.isNull())
            thing = things.at({box.center().x(), box.center().y()});
        if (thing) names.push_back(thing->name);
    }
    std::uint32_t id = 1;
    while (std::ranges::contains(notes(), id, &diagram::Note::id)) ++id;
    return diagram::holdNewNote({.id = id, .kind = kind, .subject = view().subject()}, names, at,
                                things);
}

void NoteTool::add(diagram::Note::Kind kind) {
    if (scene().empty() || busy()) return;
    QVector<Part> about = view().selection();
    if (view().focusedPart() && !about.contains(view().focusedPart()))
        about << view().focusedPart();
    const QPointF middle = view().seen().center();
    const diagram::Box free = thingsFor(kind).freePlace({middle.x(), middle.y(), 200, 60});
    begin(newNote(kind, about, {free.x, free.y}));
}

void NoteTool::takeDrop(const DragItem& item, const Part& target, QPointF at) {
    const auto* wanted = std::get_if<NewNote>(&item);
    if (!wanted) return;
    const diagram::Note note = newNote(wanted->kind, {target}, {at.x(), at.y()});
    // An entry of the palette that was armed is placed by a press, which may go on as a drag.
    if (isPressed())
        gesture_ = Gesture{.note = note};
    else
        begin(note);
}

void NoteTool::begin(const diagram::Note& note) {
    if (note.kind == diagram::Note::Kind::Text)
        type({.note = note});
    else
        commit(note, stepOfNewNote(note.kind));
}

// --- the pointer

bool NoteTool::press(const QMouseEvent& event) {
    finishTyping();
    const QPoint at = event.pos();
    const auto grip = gripAt(at);
    const Part part = grip ? view().selection().value(0) : view().partAt(at);
    const auto note = placed(part);
    if (!note || event.modifiers() & (Qt::ControlModifier | Qt::ShiftModifier)) return false;
    view().setFocusedPart({});
    view().select({part});
    gesture_ = Gesture{note->note, note, grip.value_or(diagram::Grip{})};
    return true;
}

bool NoteTool::move(const QMouseEvent& event) {
    const QPoint at = event.pos();
    if (!gesture_ || field_) return busy();
    Gesture& now = *gesture_;
    now.moved = now.moved || isDrag(event);
    if (!now.moved || (!now.was && now.note.kind == diagram::Note::Kind::Text)) return true;
    const diagram::Things things = thingsFor(now.note.kind);
    const diagram::Point from = scenePoint(pressedAt()), to = scenePoint(at);
    now.note = now.was ? diagram::pullGrip(*now.was, now.grip, to - from, things,
                                           scene().look().px(diagram::noteWords))
                       : diagram::holdDrawnNote(now.note, from, to, things);
    show(withNote(notes(), now.note));
    return true;
}

bool NoteTool::release(const QMouseEvent&) {
    if (!gesture_ || field_) return false;
    const Gesture done = *std::exchange(gesture_, std::nullopt);
    if (!done.was)
        begin(done.note);
    else if (done.note != done.was->note)
        commit(done.note, tr("move a note"));
    return true;
}

bool NoteTool::doubleClick(const QMouseEvent& event) {
    const auto note = placed(view().partAt(event.pos()));
    if (note) type({note->note, note});
    return note.has_value();
}

void NoteTool::cancel() {
    if (field_)
        finishTyping();
    else if (std::exchange(gesture_, std::nullopt))
        view().endPreview();
}

QString NoteTool::tipAt(QPoint at) const {
    if (const auto grip = gripAt(at); grip && grip->kind == diagram::Grip::Kind::Hold)
        return tr("Drag this to what the note is about.");
    const auto note = placed(view().partAt(at));
    if (!note) return {};
    const QString words = toQString(note->note.text + '\n' + note->remark).trimmed();
    return (words + "\n\n" + hintFor(notePart(note->note.id))).trimmed();
}

std::optional<Qt::CursorShape> NoteTool::cursorAt(QPoint at) const {
    if (gripAt(at)) return Qt::CrossCursor;
    if (view().partAt(at).kind == Part::Kind::Note) return Qt::SizeAllCursor;
    return {};
}

QString NoteTool::hintFor(const Part& part) const {
    if (part.kind != Part::Kind::Note) return {};
    return tr("A double click or Enter types. Ctrl+arrows move it, Ctrl+Shift+arrows its end, and "
              "Alt+Shift+arrows its beginning.");
}

void NoteTool::fillMenu(QMenu& menu, const Part& part) {
    using Kind = diagram::Note::Kind;
    if (!menu.isEmpty()) menu.addSeparator();
    if (const auto note = placed(part)) {
        menu.addAction(tr("Edit the text"), this, [this, note] { type({note->note, note}); });
        menu.addAction(tr("Delete"), this, [this, part] { remove({part}); });
        return;
    }
    const QVector<Part> about = selectionOr(part);
    const QPoint pointer = view().viewport()->mapFromGlobal(QCursor::pos());
    const QRect room = view().viewport()->rect();
    const diagram::Point at = scenePoint(room.contains(pointer) ? pointer : room.center());
    const std::pair<Kind, QString> entries[] = {{Kind::Text, tr("Add a note")},
                                                {Kind::Arrow, tr("Add an arrow")},
                                                {Kind::Frame, tr("Add a frame")}};
    QMenu* below = menu.addMenu(tr("Annotate"));
    for (const auto& entry : entries)
        below->addAction(entry.second, this, [this, kind = entry.first, about, at] {
            begin(newNote(kind, about, at));
        });
}

// --- the keyboard

bool NoteTool::key(const QKeyEvent& event) {
    if (busy()) return true;
    const auto note = placed(view().current());
    if (!note || event.type() != QEvent::KeyPress) return false;
    switch (commandKeyOf(event)) {
    case Qt::Key_Return:
    case Qt::Key_Enter:
    case Qt::Key_F2: type({note->note, note}); return true;
    case Qt::Key_Delete: remove(selectionOr(view().current())); return true;
    default: return nudge(*note, event);
    }
}

bool NoteTool::nudge(const diagram::PlacedNote& note, const QKeyEvent& event) {
    const QPointF step = stepOfKey(event.key()) * gridStep;
    const diagram::Point by{step.x(), step.y()};
    const auto held = event.modifiers() & ~Qt::KeypadModifier;
    const bool end = held == (Qt::ControlModifier | Qt::ShiftModifier);
    const bool beginning = held == (Qt::AltModifier | Qt::ShiftModifier) &&
                           note.note.kind != diagram::Note::Kind::Text;
    if (by == diagram::Point{} || !(end || beginning || held == Qt::ControlModifier)) return false;
    const std::vector<diagram::Grip> grips = diagram::gripsOf(note);
    diagram::Grip grip = end ? grips.back() : beginning ? grips.front() : diagram::Grip{};
    // The line stops at a thing's edge, but the keys have to get across the thing.
    if (note.note.kind == diagram::Note::Kind::Arrow) grip.at = end ? note.to : note.from;
    const diagram::Note moved = diagram::pullGrip(note, grip, by, thingsFor(note.note.kind),
                                                  scene().look().px(diagram::noteWords));
    if (moved != note.note) commit(moved, tr("move a note"));
    return true;
}

void NoteTool::remove(const QVector<Part>& parts) {
    std::vector<diagram::Note> all = notes();
    const auto goes = [&](const std::string& thing) {
        return std::ranges::any_of(parts, [&](const Part& part) {
            return part.kind == Part::Kind::Note && thingOfPart(part) == thing;
        });
    };
    std::erase_if(all, [&](const diagram::Note& note) { return goes(diagram::thingOf(note)); });
    // An arrow that held on to one of them stays where it is.
    diagram::Things things = thingsFor(diagram::Note::Kind::Arrow);
    std::erase_if(things.all, [&](const diagram::Thing& thing) { return goes(thing.name); });
    for (diagram::Note& note : all)
        if (goes(note.from.thing) || goes(note.to.thing))
            if (const auto arrow = placed(notePart(note.id)))
                note = diagram::pullGrip(*arrow, {}, {}, things, diagram::noteWords);
    view().select({});
    commit(all, tr("delete a note"));
}

// --- typing

void NoteTool::type(const Gesture& gesture) {
    gesture_ = gesture;
    field_ = new NoteField(toQString(gesture.note.text), view().viewport());
    connect(field_, &NoteField::finished, this, &NoteTool::finishTyping);
    connect(field_, &NoteField::textChanged, this, &NoteTool::follow);
    follow();
    field_->show();
    field_->setFocus();
    // A menu that asked for it gives the focus back to somebody else first.
    QTimer::singleShot(0, field_, qOverload<>(&QWidget::setFocus));
}

void NoteTool::follow() {
    if (!field_) return;
    // The field covers the sheet, so the picture changes only when the number of lines does.
    diagram::Note typed = gesture_->note;
    if (typed.width == 0) typed.width = diagram::usualSheetWidth;
    const double px = scene().look().px(diagram::noteWords);
    const double room = typed.width * diagram::sheetGrowth(px) - 2 * diagram::notePadding;
    const std::string withCaret = field_->toPlainText().toStdString() + '|';
    const std::size_t rows =
        diagram::wrapText(withCaret, {.width = room, .px = px, .splitsWords = true}).size();
    typed.text.assign(rows, '\n');
    if (!std::ranges::contains(notes(), typed)) show(withNote(notes(), typed));
    const auto note = placed(notePart(typed.id));
    if (!note) return;
    QRectF sheet = toQt(note->sheet); // A small picture gives it one line, and the field needs all.
    sheet.setHeight(double(rows) * px * diagram::noteLine + diagram::notePadding);
    field_->cover(view().mapFromScene(sheet).boundingRect(), scene().look());
}

void NoteTool::finishTyping() {
    if (!field_) return;
    NoteField* field = std::exchange(field_, nullptr);
    Gesture done = *std::exchange(gesture_, std::nullopt);
    done.note.text = field->toPlainText().trimmed().toStdString();
    if (field->hasFocus()) view().setFocus();
    field->hide();
    field->deleteLater();
    const bool empty = done.note.text.empty() && done.note.kind == diagram::Note::Kind::Text;
    if (done.was ? done.note == done.was->note : empty)
        view().endPreview();
    else if (empty)
        remove({notePart(done.note.id)});
    else
        commit(done.note, done.was ? tr("write a note") : stepOfNewNote(done.note.kind));
}

// --- showing and asking

void NoteTool::show(std::vector<diagram::Note> all) {
    diagram::LayoutOptions options = view().currentFrame().options();
    options.notes = std::move(all);
    view().preview(std::move(options));
}

void NoteTool::commit(const diagram::Note& note, const QString& what) {
    const bool focused = view().focusedPart() == notePart(note.id);
    commit(withNote(notes(), note), what);
    if (!focused) view().setFocusedPart({});
    view().select({notePart(note.id)});
    view().setFocus();
    announce(view(), view().spoken(notePart(note.id)));
}

// The picture shows the notes at once, and until the session's layout has them.
void NoteTool::commit(const std::vector<diagram::Note>& all, const QString& what) {
    show(all);
    Q_EMIT notesWanted(all, what);
}

void NoteTool::drawView(Drawing& d) const {
    if (field_) {
        const Words words{.px = 12, .ink = d(Tone::Canvas), .above = true};
        QRectF pill(field_->x(), field_->geometry().bottom() + 5,
                    d.width(field_->hint(), words) + 16, 1.7 * d.look().px(12));
        if (pill.bottom() > view().viewport()->height()) pill.moveBottom(field_->y() - 4);
        d.box(pill, 5, d(Tone::Ink));
        d.text({pill.left() + 8, pill.bottom() - 0.3 * pill.height()}, field_->hint(), words);
        return;
    }
    const auto note = placed(gesture_ ? notePart(gesture_->note.id) : view().selection().value(0));
    if (!note) return;
    // A thing that the note holds on to is outlined, so one sees what a gesture will mean.
    if (gesture_ && gesture_->moved) {
        const diagram::Things things = thingsFor(note->note.kind);
        for (const std::string& name : diagram::thingsHeldBy(note->note))
            if (const diagram::Thing* thing = things.find(name))
                d.box(view().mapFromScene(toQt(thing->box)).boundingRect(), 8,
                      d.look()(Tone::Leader, 0.1), d(Tone::Leader), 2);
    }
    for (const diagram::Grip& grip : diagram::gripsOf(*note))
        d.dot(view().mapFromScene(toQt(grip.at)), 5, d(Tone::Panel), d(Tone::Ink), 1.8);
}

} // namespace maqueta::views
