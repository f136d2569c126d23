#include "diagram/notes/placed_note.h"

#include "application/graph.h"
#include "base/strings.h"
#include "diagram/text/wrap.h"

#include <algorithm>

namespace maqueta::diagram {
namespace {

// Returns the point at which the way from a point inside the box to another leaves it.
Point leavingPoint(const Box& box, Point inner, Point outer) {
    if (!box.contains(inner) || box.contains(outer)) return inner;
    const Point way = outer - inner;
    double part = 1;
    if (way.x != 0) part = std::min(part, ((way.x > 0 ? box.right() : box.x) - inner.x) / way.x);
    if (way.y != 0) part = std::min(part, ((way.y > 0 ? box.bottom() : box.y) - inner.y) / way.y);
    return between(inner, outer, part);
}

class NotePlacer {
public:
    NotePlacer(Things things, const LayoutOptions& options, double px)
        : things_(std::move(things))
        , options_(options)
        , px_(px)
        , page_(options.pageWidth > 0 && things_.graph)
        , paper_(options.onPaper || page_) {}

    std::vector<PlacedNote> run() {
        // A text keeps clear of the lines that are there, and an arrow may hold on to a text.
        const auto turnOf = [](const Note& note) {
            if (note.kind != Note::Kind::Arrow) return note.kind == Note::Kind::Frame ? 0 : 2;
            const auto isText = [](const std::string& name) { return name.starts_with("Note/"); };
            return std::ranges::any_of(thingsHeldBy(note), isText) ? 3 : 1;
        };
        for (const int turn : {0, 1, 2, 3})
            for (const Note& note : options_.notes)
                if (note.subject == options_.subject && turnOf(note) == turn) place(note);
        return std::move(placed_);
    }

private:
    void place(const Note& note) {
        PlacedNote placed{
            .note = note, .from = things_.pointOf(note.from), .to = things_.pointOf(note.to)};
        for (const std::string& name : thingsHeldBy(note))
            if (things_.standIns.contains(name)) placed.standIns[name] = things_.standIns.at(name);
        write(placed);

        // A page has other places than the window, so what holds on to nothing goes below.
        const bool held = note.kind == Note::Kind::Arrow
                              ? things_.find(note.from.thing) && things_.find(note.to.thing)
                              : !things_.boxOf(thingsHeldBy(note)).empty();
        if (page_ && !held) {
            if (!placed.lines.empty()) finish(placed, {0, things_.room.bottom()}, {});
        } else if (note.kind == Note::Kind::Text) {
            placeText(placed);
        } else if (note.kind == Note::Kind::Arrow) {
            placeArrow(placed);
        } else {
            placeFrame(placed);
        }
    }

    std::string remarkOn(const Note& note) const {
        // A frame does not mind while one of its things is there.
        if (!things_.boxOf(note.around).empty()) return {};
        for (const std::string& name : thingsHeldBy(note)) {
            if (things_.find(name) || name.starts_with("Note/")) continue;
            const base::Sentence away{MAQUETA_TEXT("Board", "{name} is not in the diagram."),
                                      {{"name", name.substr(name.rfind('/') + 1)}}};
            return localText(away, options_.local);
        }

        for (const std::string& name : thingsHeldBy(note)) {
            if (note.text.empty() || !things_.standIns.contains(name)) continue;
            const std::string kind =
                name.starts_with("Process/") ? "" : name.substr(0, name.find('/')) + ' ';
            return localText({MAQUETA_TEXT("Board", "About {name}"),
                              {{"name", kind + name.substr(name.rfind('/') + 1)}}},
                             options_.local);
        }
        return {};
    }

    // Wraps the words, and gives the sheet its size.
    void write(PlacedNote& placed) const {
        constexpr double leastLetters = 3;
        const Note& note = placed.note;
        double width = (note.width > 0 ? note.width : usualSheetWidth) * sheetGrowth(px_);
        if (page_) width = std::min(width, things_.room.w - 2 * notePadding);
        const double room = std::max(width - 2 * notePadding, leastLetters * px_);
        placed.remark = remarkOn(note);
        placed.lines = wrapText(note.text, {.width = room, .px = px_, .splitsWords = true});
        placed.remarkFrom = placed.lines.size();
        for (std::string& line :
             wrapText(placed.remark, {.width = room, .px = px_, .splitsWords = true}))
            placed.lines.push_back(std::move(line));
        // Words keep their size on a screen, so in a small picture a text would cover too much.
        if (!paper_ && px_ > 2 * noteWords && placed.lines.size() > 1) {
            placed.lines.resize(1);
            placed.lines[0] += "…";
        }
        if (placed.lines.empty() && note.kind != Note::Kind::Text) return;
        double needed = note.width > 0 || placed.lines.empty() ? room : px_;
        for (const std::string& line : placed.lines)
            needed = std::max(needed, labelWidth(line, px_));
        const auto rows = static_cast<double>(std::max<std::size_t>(1, placed.lines.size()));
        placed.sheet = {0, 0, needed + 2 * notePadding, rows * px_ * noteLine + notePadding};
    }

    void placeText(PlacedNote& placed) {
        const Point corner = placed.note.to.share;
        const Thing* thing = things_.find(placed.note.from.thing);
        finish(placed, placed.from - Point{corner.x * placed.sheet.w, corner.y * placed.sheet.h},
               thing ? thing->box : Box{});
    }

    void placeArrow(PlacedNote& placed) {
        constexpr double gap = 3, tailRoom = 6, longestOnPage = 110;
        const Note& note = placed.note;
        const Box tailBox = things_.boxOf({note.from.thing});
        const Box headBox = things_.boxOf({note.to.thing});
        const Point half{placed.sheet.w / 2, placed.sheet.h / 2};
        // An arrow that only points at something has its words at its tail.
        const bool points = note.from.thing == note.to.thing && !tailBox.contains(placed.from);
        Box start = tailBox;
        if (points) {
            if (const double length = distance(placed.to, placed.from);
                page_ && length > longestOnPage)
                placed.from = between(placed.to, placed.from, longestOnPage / length);
            start = {placed.from.x - half.x, placed.from.y - half.y, 2 * half.x, 2 * half.y};
            if (paper_) start = things_.freePlace(start.empty() ? grown(start, tailRoom) : start);
            placed.from = start.centre();
        }
        placed.line.points = {leavingPoint(start, placed.from, placed.to),
                              leavingPoint(grown(headBox, gap), placed.to, placed.from)};
        const Point middle = points ? placed.from : placed.line.at(0.5);
        finish(placed, middle - half, points ? Box{} : squareAround(middle, 1));
    }

    void placeFrame(PlacedNote& placed) {
        const Note& note = placed.note;
        const Box all = things_.boxOf(note.around);
        if (!all.empty()) {
            // The frame keeps a margin, whatever a document says of its offsets.
            const Point before = note.from.offset, behind = note.to.offset;
            placed.from = {all.x + std::min(before.x, -2.0), all.y + std::min(before.y, -2.0)};
            placed.to = {all.right() + std::max(behind.x, 2.0),
                         all.bottom() + std::max(behind.y, 2.0)};
        } else if (!note.around.empty()) {
            placed.from = note.from.last;
            placed.to = note.to.last;
        }

        // The corners were measured beside another box, so on a page the frame surrounds the
        // stand-in.
        const bool surrounds = page_ && (!all.empty() || !placed.standIns.empty());
        const std::vector<Box> pieces = surrounds ? piecesOf(thingsHeldBy(note))
                                                  : std::vector{boxBetween(placed.from, placed.to)};
        for (const Box& box : pieces) {
            placed.frame = box;
            finish(placed, {box.x, box.y - placed.sheet.h}, box);
            ++placed.piece;
        }
    }

    // Joins the boxes of the things for as long as no stranger comes to lie between them.
    std::vector<Box> piecesOf(const std::vector<std::string>& names) const {
        constexpr double margin = 5, fence = 12;
        std::vector<Box> members;
        for (const std::string& name : names)
            if (const Thing* thing = things_.find(name)) members.push_back(thing->box);
        const auto takesStranger = [&](const Box& box) {
            return std::ranges::any_of(things_.all, [&](const Thing& thing) {
                return !thing.surrounds && thing.box.intersects(box) &&
                       std::ranges::none_of(members, [&](const Box& member) {
                           return grown(member, 1).intersects(thing.box);
                       });
            });
        };
        std::vector<Box> pieces;
        for (Box box : members) {
            std::erase_if(pieces, [&](const Box& piece) {
                if (takesStranger(united(piece, box)) && !piece.intersects(box)) return false;
                box = united(piece, box);
                return true;
            });
            pieces.push_back(box);
        }
        for (Box& piece : pieces) {
            // The fence around a card belongs inside, too.
            for (const Thing& thing : things_.all)
                if (thing.surrounds && liesWhollyIn(thing.box, grown(piece, fence)))
                    piece = united(piece, thing.box);
            piece = grown(piece, margin);
        }
        return pieces;
    }

    // Puts the sheet down, near what its words are about.
    void finish(PlacedNote placed, Point corner, const Box& about) {
        if (!placed.sheet.empty()) {
            placed.sheet = placed.sheet.movedBy(corner);
            if (paper_) placed.sheet = things_.freePlace(placed.sheet);
            if (!about.empty()) lead(placed, about);
            if (placed.note.kind == Note::Kind::Text)
                things_.all.push_back({thingOf(placed.note), placed.sheet});
            else
                things_.others.push_back(placed.sheet);
        }
        if (paper_) keepInSight(placed);
        placed_.push_back(std::move(placed));
    }

    void keepInSight(const PlacedNote& placed) {
        constexpr int stretches = 12; // A slanting line is covered by a row of small boxes.
        if (const Box& f = placed.frame; !f.empty())
            things_.others.insert(things_.others.end(), {{f.x, f.y, f.w, 1},
                                                         {f.x, f.bottom(), f.w, 1},
                                                         {f.x, f.y, 1, f.h},
                                                         {f.right(), f.y, 1, f.h}});
        for (int i = 0; i < stretches && !placed.line.points.empty(); ++i)
            things_.others.push_back(boxBetween(placed.line.at(i / double(stretches)),
                                                placed.line.at((i + 1) / double(stretches))));
    }

    void lead(PlacedNote& placed, const Box& about) {
        constexpr double longest = 120, step = 4;
        const Box& sheet = placed.sheet;
        if (grown(sheet, 1).intersects(about)) return;
        const Point end = nearestIn(about, sheet.centre());
        const Point start = nearestIn(sheet, end);
        placed.leader.points = {start, end};
        if (!paper_) return;
        const double length = distance(start, end);
        bool clear = length <= longest;
        for (double along = step; clear && along < length; along += step)
            clear = std::ranges::none_of(things_.all, [&](const Thing& thing) {
                return !thing.surrounds && !thing.box.intersects(about) &&
                       thing.box.contains(between(start, end, along / length));
            });
        if (clear) return;
        placed.number = ++numbers_;
        placed.leader.points = {sheet.corner(), freeCornerOf(about)};
    }

    Point freeCornerOf(const Box& box) const {
        // On the application's page, the ports stand above a box.
        Point corner{box.right(), page_ ? box.bottom() : box.y};
        for (const PlacedNote& other : placed_)
            if (other.number > 0 && other.leader.points.back() == corner) corner.x -= 1.5 * px_;
        return corner;
    }

    Things things_;
    const LayoutOptions& options_;
    double px_;
    bool page_;  // The application is laid out anew for a page.
    bool paper_; // Nobody can move a sheet aside there.
    std::vector<PlacedNote> placed_;
    int numbers_ = 0;
};

} // namespace

Box PlacedNote::bounds() const {
    const Box all = united(frame, sheet);
    if (line.points.empty()) return all;
    return united(all, boxBetween(line.points.front(), line.points.back()));
}

std::vector<std::string> thingsHeldBy(const Note& note) {
    std::vector<std::string> names = note.around;
    for (const std::string& name : {note.from.thing, note.to.thing})
        if (!name.empty()) names.push_back(name);
    return names;
}

std::string thingOf(const Note& note) {
    return "Note/" + std::to_string(note.id);
}

std::vector<PlacedNote> placeNotes(Things things, const LayoutOptions& options, double px) {
    return NotePlacer(std::move(things), options, px).run();
}

std::vector<PlacedNote> placeNotes(const cluster::Picture& picture, const Layout& layout,
                                   const LayoutOptions& options, double px) {
    if (!base::findBy(options.notes, &Note::subject, options.subject)) return {};
    Things things = thingsOf(picture, layout, options.notes);
    things.room.w = std::max(things.room.w, options.pageWidth); // A figure may be narrow.
    return placeNotes(std::move(things), options, px);
}

void makeRoomForNotes(const cluster::Picture& picture, const LayoutOptions& options,
                      Layout& layout) {
    constexpr double margin = 12, largeWords = 1.5 * noteWords;
    const bool page = options.pageWidth > 0 && layout.as<ApplicationLayout>();
    // The legend gives way to the notes. A small window or a figure draws their words larger.
    Box legend = std::exchange(layout.legend, {});
    Box all;
    for (const PlacedNote& note :
         placeNotes(picture, layout, options, page ? noteWords : largeWords))
        all = united(all, grown(note.bounds(), margin));
    if (!all.empty()) layout.boundsWithoutNotes = layout.bounds;

    // The page has a margin of its own at its sides.
    if (page && !all.empty()) all = {all.x + margin, all.y, all.w - 2 * margin, all.h};
    if (!legend.empty() && !all.empty() && all.bottom() > legend.y) {
        layout.bounds.h += all.bottom() - legend.y;
        legend.y = all.bottom();
    }
    layout.legend = legend;
    layout.bounds = united(layout.bounds, all);
}

} // namespace maqueta::diagram
