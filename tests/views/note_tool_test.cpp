// Notes, arrows and frames under a real pointer and real keys. Each gesture is one step.
#include "diagram/text/wrap.h"
#include "test_program.h"
#include "tests/views/canvas_stage.h"
#include "views/canvas/notes/note_field.h"
#include "views/canvas/notes/note_item.h"
#include "views/canvas/notes/note_tool.h"

#include <QClipboard>
#include <QMenu>

using namespace maqueta;

class NoteToolTest : public QObject, tests::OpenCanvas {
    Q_OBJECT

    using Kind = diagram::Note::Kind;

    void drag(QPoint from, QPoint to) {
        QTest::mousePress(surface(), Qt::LeftButton, {}, from);
        for (int step = 1; step <= 4; ++step)
            QTest::mouseMove(surface(), from + (to - from) * step / 4);
        QTest::mouseRelease(surface(), Qt::LeftButton, {}, to);
    }
    views::NoteField* field() const {
        return qobject_cast<views::NoteField*>(canvas_->focusWidget());
    }
    void write(const char* worker, const char* words) {
        canvas_->select({tests::machine(worker)});
        tool_->add(Kind::Text);
        QVERIFY(field());
        QTest::keyClicks(field(), words);
        QTest::keyClick(field(), Qt::Key_Return, Qt::ControlModifier);
    }
    QRectF boxOf(const char* worker) const { return canvas_->boxOf(tests::machine(worker)); }
    QRectF boxOfNote(std::uint32_t id) const { return canvas_->boxOf(views::notePart(id)); }

    views::NoteTool* tool_ = nullptr;
    std::vector<diagram::Note> notes_;
    QStringList steps_;

private Q_SLOTS:
    void initTestCase() { openStage(); }
    void init() {
        openAnew();
        notes_.clear();
        steps_.clear();
        tool_ = new views::NoteTool(*canvas_);
        connect(tool_, &views::NoteTool::notesWanted, this,
                [this](const std::vector<diagram::Note>& notes, const QString& what) {
                    notes_ = notes;
                    steps_ << what;
                    views::Frame frame = canvas_->currentFrame();
                    diagram::LayoutOptions options;
                    options.notes = notes;
                    frame.layout = std::make_shared<const diagram::LayoutOptions>(options);
                    canvas_->setFrame(frame);
                });
    }
    void cleanup() { canvas_.reset(); }

    void theKeyboardWritesReachesMovesAndDeletesANote() {
        canvas_->select({tests::machine("worker-2")});
        tool_->add(Kind::Text);
        QTest::keyClicks(field(), "<b>It is old.</b>");
        QTest::keyClick(field(), Qt::Key_Return);
        QTest::keyClicks(field(), "Replace it.");
        QVERIFY(steps_.isEmpty());
        QTest::keyClick(field(), Qt::Key_Escape);
        QCOMPARE(notes_.at(0).text, "<b>It is old.</b>\nReplace it.");
        QVERIFY(!boxOfNote(1).intersects(boxOf("worker-2")));
        QCOMPARE(canvas_->spoken(views::notePart(1)),
                 "Note on Machine worker-2: <b>It is old.</b> Replace it.");

        canvas_->select({});
        for (int i = 0; i < 100 && canvas_->focusedPart() != views::notePart(1); ++i)
            key(Qt::Key_Tab);
        QVERIFY(canvas_->focusedPart() == views::notePart(1));
        const double x = boxOfNote(1).x();
        key(Qt::Key_Right, Qt::ControlModifier);
        QVERIFY(std::abs(boxOfNote(1).x() - x - views::gridStep) < 1);
        key(Qt::Key_Right, Qt::ControlModifier | Qt::ShiftModifier);
        QVERIFY(notes_.at(0).width > 0);
        key(Qt::Key_Delete);
        QVERIFY(notes_.empty() && boxOfNote(1).isNull());
        QCOMPARE(steps_,
                 QStringList({"add a note", "move a note", "move a note", "delete a note"}));
    }

    void aNoteWithoutWordsIsNoneAndWordsHaveALimit() {
        write("worker-1", " ");
        QVERIFY(steps_.isEmpty() && boxOfNote(1).isNull());
        write("worker-1", "End");
        QTest::mouseDClick(surface(), Qt::LeftButton, {}, middleOf(views::notePart(1)));
        QVERIFY(field());
        QTest::keyClick(field(), Qt::Key_Home);
        QApplication::clipboard()->setText(QString(5000, 'a'));
        field()->paste();
        QCOMPARE(field()->hint(), "1000 of 1000 characters");
        QTest::keyClick(field(), Qt::Key_Tab);
        QCOMPARE(notes_.at(0).text, std::string(997, 'a') + "End");
    }

    void theEstimatedWidthOfALineHoldsItsLetters() {
        for (const char* line : {"a good dog and a bad dog pay double", "WWW.EXAMPLE.COM @ 100 %",
                                 "¿Qué pasó, señor Muñoz?", "10.244.0.0/16 -> db:5432", "QOGHNDU"})
            QVERIFY2(views::textWidth({}, QString::fromUtf8(line), {.px = diagram::noteWords}) <=
                         diagram::labelWidth(line, diagram::noteWords) + diagram::notePadding,
                     line);
    }

    void anArrowIsDrawnAndAimedAgain() {
        canvas_->arm(views::NewNote{Kind::Arrow});
        drag(bareSpotOf("worker-1"), bareSpotOf("worker-3"));
        QCOMPARE(canvas_->spoken(views::notePart(1)),
                 "Arrow from Machine worker-1 to Machine worker-3");
        const QRectF line = boxOfNote(1);
        drag(onScreen(line.topRight()), bareSpotOf("worker-4"));
        drag(onScreen(line.topLeft()), bareSpotOf("worker-2"));
        QCOMPARE(notes_.at(0).from.thing + " " + notes_[0].to.thing,
                 "Machine/worker-2 Machine/worker-4");
        QCOMPARE(steps_.size(), 3);
    }

    void aFrameIsHollowAndEscapeEndsADrag() {
        canvas_->select({tests::machine("worker-1"), tests::machine("worker-2")});
        tool_->add(Kind::Frame);
        const QRectF frame = boxOfNote(1);
        QVERIFY(frame.contains(boxOf("worker-1") | boxOf("worker-2")));
        QVERIFY(canvas_->partAt(bareSpotOf("worker-1")) == tests::machine("worker-1"));

        QTest::mousePress(surface(), Qt::LeftButton, {}, onScreen(frame.bottomRight()));
        QTest::mouseMove(surface(), bareSpotOf("worker-4"));
        QVERIFY(boxOfNote(1) != frame);
        key(Qt::Key_Escape);
        QTest::mouseRelease(surface(), Qt::LeftButton, {}, bareSpotOf("worker-4"));
        QCOMPARE(boxOfNote(1), frame);

        drag(onScreen(frame.bottomRight()),
             onScreen(boxOf("worker-3").bottomRight() + QPointF(6, 6)));
        QCOMPARE(notes_.at(0).around.size(), std::size_t(3));
        QCOMPARE(steps_.size(), 2);
    }

    void anArrowOutlivesTheTextThatItBeganAt() {
        write("worker-1", "Look there.");
        canvas_->select({views::notePart(1), tests::machine("worker-4")});
        tool_->add(Kind::Arrow);
        QCOMPARE(notes_.at(1).from.thing, "Note/1");
        const QPointF tail = boxOfNote(2).topLeft();
        QMenu menu;
        tool_->fillMenu(menu, views::notePart(1));
        menu.actions().constLast()->trigger();
        QCOMPARE(notes_.size(), std::size_t(1));
        QVERIFY(notes_[0].from.thing != "Note/1");
        QVERIFY(QLineF(boxOfNote(2).topLeft(), tail).length() < 10);
    }

    void aNoteStaysOnItsSubject() {
        canvas_->setSubject(cluster::Subject::Workloads);
        write("worker-1", "It is here.");
        QVERIFY(!boxOfNote(1).isNull());
        canvas_->setSubject(cluster::Subject::Traffic);
        QVERIFY(boxOfNote(1).isNull());
    }
};

MAQUETA_TEST(NoteToolTest)
#include "note_tool_test.moc"
