// A terminal's screen: what programs draw is there, and keys reach them as bytes.
#include "test_program.h"

#include "views/style/system_keys.h"
#include "views/terminal/vt_screen.h"

using namespace maqueta;
using maqueta::views::VtScreen;

class VtScreenTest : public QObject {
    Q_OBJECT

    QByteArray sent_;
    VtScreen screen_{[this](const QByteArray& bytes) { sent_ += bytes; }};

    QByteArray pressed(int key, Qt::KeyboardModifiers held = {}, const QString& text = {}) {
        sent_.clear();
        screen_.press(QKeyEvent(QEvent::KeyPress, key, held, text));
        return sent_;
    }
    QString line(int row) const { return screen_.textOf(row, 0, screen_.columns()); }

private Q_SLOTS:
    void wordsStandWhereTheyWerePut() {
        screen_.resize(5, 40);
        screen_.take("one\r\n\x1b[1;31mred\x1b[0m and \xc3\xa9\r\n");
        QCOMPARE(line(0), QString("one"));
        QCOMPARE(line(1), QString::fromUtf8("red and \xc3\xa9"));
        const auto red = screen_.row(1).front();
        QVERIFY(red.bold && red.ink.isValid());
        QVERIFY(!screen_.row(1)[5].ink.isValid());
        screen_.take("\x1b[1;1HON");
        QCOMPARE(line(0), QString("ONe"));
        QCOMPARE(screen_.cursor(), QPoint(2, 0));
    }

    void aDragKeepsThePromptAndBringsNothingClearedBack() {
        VtScreen screen([](const QByteArray&) {});
        const auto top = [&] { return screen.textOf(screen.above(), 0, 40); };
        const auto atCursor = [&] {
            return screen.textOf(screen.above() + screen.cursor().y(), 0, 40);
        };
        screen.resize(6, 40);
        for (int i = 0; i < 20; ++i) screen.take("old\r\n");
        screen.take("\x1b[H\x1b[2Jfirst\r\nsecond\r\nthird\r\n$");
        for (const int rows : {24, 2, 3, 24}) {
            screen.resize(rows, 40);
            QCOMPARE(atCursor(), QString("$"));
            if (rows == 24) QCOMPARE(top(), QString("first"));
        }
    }

    void whatScrollsOutIsKept() {
        screen_.take("\x1b[H\x1b[2J");
        for (int i = 0; i < 30; ++i) screen_.take("row " + QByteArray::number(i) + "\r\n");
        QVERIFY(screen_.above() >= 26);
        QCOMPARE(line(screen_.above() - 1), QString("row 25"));
        // An editor has a screen of its own, and gives the old one back.
        const int above = screen_.above();
        screen_.take("\x1b[?1049h\x1b[Hediting");
        QVERIFY(screen_.isWholeScreen());
        QCOMPARE(line(screen_.above()), QString("editing"));
        screen_.take("\x1b[?1049l");
        QVERIFY(!screen_.isWholeScreen());
        QCOMPARE(screen_.above(), above);
        QCOMPARE(line(above), QString("row 26"));
    }

    void aMacNamesItsOwnKeys() {
        constexpr const char* rows[][2] = {
            {"Ctrl+Enter applies. Ctrl+Space completes.", "⌘+Enter applies. ⌃+Space completes."},
            {"Ctrl+C, Ctrl+D, Ctrl+Del, Ctrl+Espacio", "⌃+C, ⌃+D, ⌘+Del, ⌃+Espacio"},
            {"Alt+1, Alt + drag, Ctrl + arrows", "⌃+1, ⌥ + drag, ⌘ + arrows"},
            {"Alto + Ctrl", "Alto + Ctrl"}};
        for (const auto& [usual, mac] : rows) QCOMPARE(views::withMacKeys(usual), QString(mac));
    }

    void keysBecomeBytes() {
        QCOMPARE(pressed(Qt::Key_A, {}, "a"), QByteArray("a"));
        QCOMPARE(pressed(Qt::Key_Return, {}, "\r"), QByteArray("\r"));
        QCOMPARE(pressed(Qt::Key_Tab, {}, "\t"), QByteArray("\t"));
        QCOMPARE(pressed(Qt::Key_Backspace, {}, "\b"), QByteArray("\x7f"));
        QCOMPARE(pressed(Qt::Key_Up), QByteArray("\x1b[A"));
        QCOMPARE(pressed(Qt::Key_C, views::controlKey, "\x03"), QByteArray("\x03"));
        QCOMPARE(pressed(Qt::Key_D, views::controlKey), QByteArray("\x04"));
        QCOMPARE(pressed(Qt::Key_J, views::controlKey), QByteArray("\n"));
        QCOMPARE(pressed(Qt::Key_Space, views::controlKey), QByteArray(1, '\0'));
        QCOMPARE(pressed(Qt::Key_B, Qt::AltModifier, "b"),
                 QByteArray(views::onMac ? "b" : "\033b"));
        QCOMPARE(pressed(Qt::Key_Eacute, {}, QString::fromUtf8("\xc3\xa9")),
                 QByteArray("\xc3\xa9"));
        QCOMPARE(pressed(Qt::Key_Shift, Qt::ShiftModifier), QByteArray());
        sent_.clear();
        screen_.paste("two\nlines");
        QCOMPARE(sent_, QByteArray("two\rlines"));
        screen_.take("\x1b[?2004h"); // the shell wants to know what was pasted
        sent_.clear();
        screen_.paste("x");
        QCOMPARE(sent_, QByteArray("\x1b[200~x\x1b[201~"));
    }

    void whiteIsReadableOnEveryGround() {
        VtScreen light([](const QByteArray&) {});
        light.setGround(Qt::white);
        light.take("\x1b[97ma\x1b[40mb\x1b[39mc");
        const auto cells = light.row(0);
        QVERIFY(cells[0].ink.lightness() < 80);
        for (const auto& onBlack : {cells[1], cells[2]})
            QVERIFY(onBlack.ink.lightness() - onBlack.ground.lightness() > 150);
    }
};

MAQUETA_TEST(VtScreenTest)
#include "vt_screen_test.moc"
