// Text is broken into lines without losing any of it.
#include "test_program.h"
#include "views/style/fonts.h"
#include "views/style/text_wrap.h"

#include <QFontMetricsF>
#include <QTest>

using namespace maqueta;

class TextWrapTest : public QObject {
    Q_OBJECT

    static QFont font(int weight = views::regular) { return views::monoFont(13, weight); }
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

    void aRunGoesOnWhereTheLastOneEnded() {
        const auto pieces = views::wrapRuns(
            {{"web", font(views::semiBold)}, {{}, font()}, {"is not ready", font()}}, letters(7));
        QCOMPARE(pieces.size(), 4);
        QCOMPARE(pieces[1].text, "is");
        QCOMPARE(pieces[1].line, 0);
        QCOMPARE(qRound(pieces[1].x), qRound(letters(4)));
        QCOMPARE(pieces[3].line, 2);
        QCOMPARE(qRound(pieces[3].width), qRound(letters(5)));
    }
};

MAQUETA_TEST(TextWrapTest)
#include "text_wrap_test.moc"
