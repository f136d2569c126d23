#include "diagram/notes/hold_note.h"

#include <limits>

namespace maqueta::diagram {
namespace {

constexpr double anyReach = std::numeric_limits<double>::max();

std::string nameOrGround(const Thing* thing) {
    return thing ? thing->name : std::string();
}

// Returns the free place of that size which is nearest to the box, at one of its four sides.
Box freePlaceBeside(const Box& box, Point size, double gap, const Things& things) {
    const Point middle = box.centre() - size * 0.5;
    const Point corners[] = {{box.right() + gap, box.y},
                             {middle.x, box.y - gap - size.y},
                             {middle.x, box.bottom() + gap},
                             {box.x - gap - size.x, box.y}};
    Box best;
    double least = anyReach;
    for (const Point corner : corners) {
        const Box free = things.freePlace({corner.x, corner.y, size.x, size.y});
        const double moved = distance(corner, free.corner());
        if (moved >= least) continue;
        best = free;
        least = moved;
    }
    return best;
}

// The text holds on with the corner that faces its thing, so it grows away from it.
Note holdText(Note note, const Box& sheet, const std::string& thing, const Things& things) {
    const Box box = things.boxOf({thing});
    const Point corner{!box.empty() && sheet.right() <= box.x ? 1.0 : 0.0,
                       !box.empty() && sheet.bottom() <= box.y ? 1.0 : 0.0};
    const Point point{sheet.x + corner.x * sheet.w, sheet.y + corner.y * sheet.h};
    // A text that is moved while its thing is away still waits for it.
    if (box.empty() && !thing.empty()) {
        const Point kept = note.to.share;
        note.from.last = {sheet.x + kept.x * sheet.w, sheet.y + kept.y * sheet.h};
        return note;
    }
    note.from = things.anchorAt(point, thing);
    note.to = {.share = corner};
    return note;
}

// An end on the ground goes with the other end's thing, or else with the nearest.
Note holdArrow(Note note, Point tail, Point head, const Things& things) {
    const Thing* atTail = things.at(tail);
    const Thing* atHead = things.at(head);
    const Thing* either = atHead ? atHead : atTail ? atTail : things.nearest(head, anyReach);
    note.from = things.anchorAt(tail, nameOrGround(atTail ? atTail : either));
    note.to = things.anchorAt(head, nameOrGround(either));
    return note;
}

// A frame that has nothing in it goes with the nearest thing.
Note holdFrame(Note note, const Box& box, const Things& things) {
    const Point first{box.x, box.y}, second{box.right(), box.bottom()};
    note.around = things.inside(box);
    if (const Box all = things.boxOf(note.around); !all.empty()) {
        note.from = {.offset = first - all.corner(), .last = first};
        note.to = {.offset = second - Point{all.right(), all.bottom()}, .last = second};
        return note;
    }
    const std::string nearest = nameOrGround(things.nearest(box.centre(), anyReach));
    note.from = things.anchorAt(first, nearest);
    note.to = things.anchorAt(second, nearest);
    return note;
}

Note pullEndOfArrow(const PlacedNote& placed, bool head, Point to, const Things& things) {
    const Note& was = placed.note;
    Note note = holdArrow(was, head ? placed.from : to, head ? to : placed.to, things);
    // The other end keeps its thing, also where a smaller one lies under it.
    const Anchor& other = head ? was.from : was.to;
    if (!other.thing.empty() && other.offset == Point{}) (head ? note.from : note.to) = other;
    return note;
}

} // namespace

std::vector<Grip> gripsOf(const PlacedNote& note) {
    using Kind = Grip::Kind;
    const Box &frame = note.frame, &sheet = note.sheet;
    if (!note.line.points.empty())
        return {{Kind::Tail, note.line.points.front()}, {Kind::Head, note.line.points.back()}};
    if (!frame.empty())
        return {{Kind::Corner, frame.corner()},
                {Kind::Corner, {frame.right(), frame.y}},
                {Kind::Corner, {frame.x, frame.bottom()}},
                {Kind::Corner, {frame.right(), frame.bottom()}}};
    const auto& leader = note.leader.points;
    return {{Kind::Hold, leader.empty() ? Point{sheet.x, sheet.bottom()} : leader.back()},
            {Kind::Width, {sheet.right(), sheet.centre().y}}};
}

Note pullGrip(const PlacedNote& placed, const Grip& grip, Point by, const Things& things,
              double px) {
    constexpr double narrowest = 60, widest = 720;
    Note note = placed.note;
    const Point to = grip.at + by;
    switch (grip.kind) {
    case Grip::Kind::Tail:
    case Grip::Kind::Head: return pullEndOfArrow(placed, grip.kind == Grip::Kind::Head, to, things);
    case Grip::Kind::Corner:
        return holdFrame(note, boxBetween(placed.frame.centre() * 2 - grip.at, to), things);
    case Grip::Kind::Hold: return holdText(note, placed.sheet, nameOrGround(things.at(to)), things);
    case Grip::Kind::Width: {
        Box sheet = placed.sheet;
        note.width = std::clamp((sheet.w + by.x) / sheetGrowth(px), narrowest, widest);
        sheet.w = note.width * sheetGrowth(px);
        return holdText(note, sheet, note.from.thing, things);
    }
    case Grip::Kind::Whole: break;
    }
    if (note.kind == Note::Kind::Frame) return holdFrame(note, placed.frame.movedBy(by), things);
    if (note.kind == Note::Kind::Text)
        return holdText(note, placed.sheet.movedBy(by), note.from.thing, things);
    const bool wordsAtTail = placed.sheet.contains(placed.from);
    return holdArrow(note, (wordsAtTail ? placed.from : placed.line.points.front()) + by,
                     placed.line.points.back() + by, things);
}

Note holdDrawnNote(Note note, Point from, Point to, const Things& things) {
    return note.kind == Note::Kind::Arrow
               ? holdArrow(std::move(note), from, to, things)
               : holdFrame(std::move(note), boxBetween(from, to), things);
}

Note holdNewNote(Note note, const std::vector<std::string>& about, Point at, const Things& things) {
    constexpr Point sheet{1.15 * usualSheetWidth, 56}, emptyFrame{200, 120};
    constexpr double gap = 20, arrowLength = 56, margin = 10, reach = 40;
    std::vector<const Thing*> there;
    for (const std::string& name : about)
        if (const Thing* thing = things.find(name)) there.push_back(thing);
    switch (note.kind) {
    case Note::Kind::Text:
        if (there.empty())
            return holdText(note, {at.x, at.y, sheet.x, sheet.y},
                            nameOrGround(things.nearest(at, reach)), things);
        return holdText(note, freePlaceBeside(there[0]->box, sheet, gap, things), there[0]->name,
                        things);
    case Note::Kind::Arrow: {
        if (there.empty()) return holdArrow(note, at, at + Point{2 * arrowLength, 0}, things);
        const Thing &first = *there.front(), &last = *there.back();
        const Point tail =
            there.size() > 1 ? first.box.centre()
                             : freePlaceBeside(last.box, {gap, gap}, arrowLength, things).centre();
        note.from = things.anchorAt(tail, first.name);
        note.to = things.anchorAt(last.box.centre(), last.name);
        return note;
    }
    case Note::Kind::Frame: break;
    }
    if (there.empty()) return holdFrame(note, {at.x, at.y, emptyFrame.x, emptyFrame.y}, things);
    return holdFrame(note, grown(things.boxOf(about), margin), things);
}

} // namespace maqueta::diagram
