// Notes hold on to their things in every layout, and cover nothing on paper.
#include "application/graph.h"
#include "diagram/layout/free_place.h"
#include "diagram/notes/hold_note.h"
#include "diagram/notes/stand_ins.h"
#include "diagram/text/wrap.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;

class NotesTest : public QObject {
    Q_OBJECT

    using Box = diagram::Box;
    using Kind = diagram::Note::Kind;
    using Note = diagram::Note;
    using Point = diagram::Point;

    // Three cards stand in a row, and the first has a pod.
    static diagram::Things row() {
        return {.all = {{"A", {20, 120, 200, 100}},
                        {"B", {280, 120, 200, 100}},
                        {"C", {540, 120, 200, 100}},
                        {"Pod", {40, 160, 20, 20}}},
                .room = {0, 0, 760, 340}};
    }
    static Note made(Kind kind, const std::vector<std::string>& about, std::string text = {},
                     std::uint32_t id = 1) {
        return diagram::holdNewNote({.id = id, .kind = kind, .text = std::move(text)}, about, {},
                                    row());
    }
    static std::vector<diagram::PlacedNote> place(std::vector<Note> notes, diagram::Things things,
                                                  bool page = false) {
        diagram::LayoutOptions options;
        options.notes = std::move(notes);
        options.pageWidth = page ? 760 : 0;
        if (page && !things.graph) things.graph = std::make_shared<const application::Graph>();
        return diagram::placeNotes(std::move(things), options);
    }
    static diagram::PlacedNote placeOne(const Note& note, const diagram::Things& things = row()) {
        return place({note}, things).at(0);
    }
    static Note pulled(const Note& note, diagram::Grip grip, Point by) {
        return diagram::pullGrip(placeOne(note), grip, by, row(), diagram::noteWords);
    }
    static cluster::Picture fourWorkers() {
        cluster::Picture picture;
        for (const char* name : {"worker-1", "worker-2", "worker-3", "worker-4"}) {
            picture.machines.emplace_back().spec.name = name;
            picture.machines.back().spec.role = cluster::Role::Worker;
        }
        return picture;
    }

private Q_SLOTS:
    void aTextWrapsAtSpacesAndInsideAWordThatIsTooLong() {
        using Lines = std::vector<std::string>;
        QVERIFY(
            diagram::wrapText("one two\n\nthree", {.width = 40, .px = 13, .splitsWords = true}) ==
            Lines({"one", "two", "", "three"}));
        QVERIFY(diagram::wrapText("ññññññ", {.width = 40, .px = 13, .splitsWords = true}) ==
                Lines({"ñññññ", "ñ"}));
        QVERIFY(diagram::wrapText("ab", {.width = 0, .px = 13, .splitsWords = true}) ==
                Lines({"a", "b"}));
    }

    void aBoxMovesToTheNearestPlaceThatIsFree() {
        const Box page{0, 0, 400, 200};
        const std::array taken{Box{100, 0, 100, 200}};

        const Box place = diagram::bestPlaceNear({170, 50, 40, 20}, page, taken);
        QCOMPARE(place.y, 50);
        QVERIFY(place.x >= 200 && place.x < 205);
        QCOMPARE(diagram::bestPlaceNear({20, 50, 40, 20}, page, taken).x, 20);
    }

    void aTextFollowsItsThingAndWaitsWhileItIsAway() {
        const Note note = made(Kind::Text, {"C"}, "It is slow.");
        const Box first = placeOne(note).sheet;
        diagram::Things things = row();
        QVERIFY(!first.intersects(things.all[2].box));
        things.all[2].box.y += 50;
        QVERIFY(placeOne(note, things).sheet == first.movedBy({0, 50}));
        things.all[2].name = "D";
        const diagram::PlacedNote waiting = placeOne(note, things);
        QVERIFY(waiting.from == placeOne(note).from);
        QCOMPARE(waiting.remark, "C is not in the diagram.");
    }

    void onlyASmallPictureOnAScreenCutsAText() {
        diagram::LayoutOptions options;
        options.notes = {made(Kind::Text, {"A"}, "One\nTwo")};
        QCOMPARE(diagram::placeNotes(row(), options, 20).at(0).lines.size(), std::size_t(2));
        QCOMPARE(diagram::placeNotes(row(), options, 40).at(0).lines.back(), "One…");
        options.onPaper = true;
        QCOMPARE(diagram::placeNotes(row(), options, 40).at(0).lines.size(), std::size_t(2));
    }

    void aTextHoldsOnToWhatItsGripIsPutOn() {
        const Note note = made(Kind::Text, {"A"}, "It is slow.");
        QCOMPARE(pulled(note, {}, {400, 0}).from.thing, "A");
        const diagram::Grip hold = diagram::gripsOf(placeOne(note)).front();
        const Note other = pulled(note, hold, Point{50, 170} - hold.at);
        QCOMPARE(other.from.thing, "Pod");
        QVERIFY(std::abs(placeOne(other).sheet.x - placeOne(note).sheet.x) < 0.001);
    }

    void anArrowStopsAtTheEdgesOfCardsOfAnyWidth() {
        const Note arrow = made(Kind::Arrow, {"A", "B"});
        diagram::Things wider = row();
        wider.all[0].box.w = 240;
        wider.all[1].box = {400, 120, 100, 100};
        const std::vector<Point> ends = placeOne(arrow, wider).line.points;
        QCOMPARE(ends.front().x, 260.0);
        QCOMPARE(ends.back().x, 397.0);
        const Note aimed = pulled(arrow, diagram::gripsOf(placeOne(arrow)).back(), {300, 0});
        QCOMPARE(aimed.from.thing + aimed.to.thing, "AC");
    }

    void aFrameKeepsItsThingsInsideAndAPageLeavesStrangersOut() {
        const Note frame = made(Kind::Frame, {"A", "B"}, "The front");
        QVERIFY(frame.around == std::vector<std::string>({"A", "B"}));
        diagram::Things things = row();
        std::swap(things.all[1].box, things.all[2].box);
        QVERIFY(placeOne(frame, things).frame == Box({10, 110, 740, 120}));
        const auto pieces = place({frame}, things, true);
        QCOMPARE(pieces.size(), std::size_t(2));
        for (const diagram::PlacedNote& piece : pieces)
            QVERIFY(!piece.frame.intersects(things.find("C")->box));
        const Note smaller = pulled(frame, diagram::gripsOf(placeOne(frame)).back(), {-200, 0});
        QVERIFY(smaller.around == std::vector<std::string>({"A"}));
    }

    void onACrowdedPageNoSheetCoversAnything() {
        std::vector<Note> notes;
        for (std::uint32_t id = 1; id <= 16; ++id)
            notes.push_back(made(id % 4 ? Kind::Text : Kind::Arrow, {"B"},
                                 "These words need two lines or even three of them.", id));
        std::vector<Box> taken;
        for (const diagram::Thing& thing : row().all) taken.push_back(thing.box);
        const auto placed = place(notes, row(), true);
        QCOMPARE(placed.size(), notes.size());
        for (const diagram::PlacedNote& note : placed) {
            QVERIFY(note.sheet.x >= 0 && note.sheet.right() <= 760);
            for (const Box& box : taken) QVERIFY(!box.intersects(note.sheet));
            taken.push_back(note.sheet);
            for (const diagram::PlacedNote& arrow : placed)
                if (note.note.kind == Kind::Text && arrow.note.kind == Kind::Arrow)
                    QVERIFY(!note.sheet.contains(arrow.line.at(0.5)));
        }
        QCOMPARE(place({notes[0]}, row(), true).at(0).number, 0);
        QVERIFY(placed.back().number > 0); // It stands far away.
    }

    void aNoteGoesToTheNearestThingThatIsDrawn() {
        const application::ObjectId db{"StatefulSet", "data", "db"},
            claim{"PersistentVolumeClaim", "data", "db"}, volume{"PersistentVolume", "", "disk"};
        diagram::Things things = row();
        things.all[2].name = db.text();
        things.graph = std::make_shared<const application::Graph>(application::Graph{
            .edges = {{.from = db, .to = claim}, {.from = claim, .to = volume}}});
        Note note = made(Kind::Text, {"C"}, "It is slow.");
        const Point besideIt = placeOne(note).from;

        note.from.thing = volume.text();
        note.from.last = {};
        diagram::addStandIns(things, {}, things.graph.get(), {note});
        QVERIFY(place({note}, things, true).at(0).from == besideIt);
        QCOMPARE(place({note}, things, true).at(0).remark, "About PersistentVolume disk");

        note.from.thing = "Service/data/gone";
        QVERIFY(place({note}, things, true).at(0).sheet.y >= things.room.bottom());
    }

    void aLayoutHoldsItsNotesAboveItsLegend() {
        const cluster::Picture picture = fourWorkers();
        for (const cluster::Subject subject :
             {cluster::Subject::ControlPlane, cluster::Subject::Workloads,
              cluster::Subject::Traffic}) {
            diagram::LayoutOptions options;
            options.subject = subject;
            const diagram::Layout bare = diagram::layoutOf(picture, options);
            options.notes = {{.id = 1,
                              .subject = subject,
                              .text = "It is old.",
                              .from = {"Machine/worker-4", {300, 200}, {}, {1, 1}}},
                             {.id = 2, .subject = cluster::Subject::Application}};
            options.wider = 1.5;
            const diagram::Layout layout = diagram::layoutOf(picture, options);
            const auto placed = diagram::placeNotes(picture, layout, options);
            QCOMPARE(placed.size(), std::size_t(1));
            const Box sheet = placed[0].sheet;
            QCOMPARE(sheet.x, layout.boxOf(3).right() + 300);
            QVERIFY(layout.bounds.contains({sheet.right(), sheet.bottom()}));
            QVERIFY(bare.legend.y < sheet.y);
            QVERIFY(!layout.legend.empty() && layout.legend.y >= sheet.bottom());
        }
    }
};

MAQUETA_TEST(NotesTest)
#include "notes_test.moc"
