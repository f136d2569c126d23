// Text is broken into lines without losing any of it.
#include "test_program.h"
#include "views/style/fonts.h"
#include "views/style/text_wrap.h"

#include <QFontMetricsF>
#include <QTest>

using namespace maqueta;

class TextWrapTest : public QObject {
    Q_OBJECT

    static QFont font() { return views::monoFont(13, views::regular); }
    static double letters(double count) {
        return count * QFontMetricsF(font()).horizontalAdvance('m');
    }

private Q_SLOTS:
    void linesBreakBetweenWordsAndInsideLongOnes() {
        QCOMPARE(views::wrapText("a pod waits", font(), letters(5.5)),
                 QStringList({"a pod", "waits"}));
        QCOMPARE(views::wrapText("Deployment", font(), letters(6.5)),
                 QStringList({"Deploy", "ment"}));
        QVERIFY(views::wrapText({}, font(), letters(5)).isEmpty());
    }

    void theLastLineTakesTheRest() {
        QCOMPARE(views::wrapText("one two three four", font(), letters(4), 2),
                 QStringList({"one", "two three four"}));
    }

    void aNameBreaksAtItsHyphenAndANumberKeepsItsUnit() {
        QCOMPARE(views::wrapText("edge-madrid", font(), letters(8)),
                 QStringList({"edge-", "madrid"}));
        QCOMPARE(views::wrapText("uses 50 %", font(), letters(7.5)), QStringList({"uses", "50 %"}));
    }
};

MAQUETA_TEST(TextWrapTest)
#include "text_wrap_test.moc"
