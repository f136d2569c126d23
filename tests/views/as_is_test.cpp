// What people wrote is shown as they wrote it: Qt takes what looks like HTML in tooltips and labels
// for HTML, and & in menus for a key. The second half reads the sources, so that no new place is
// forgotten.
#include "views/style/as_is.h"
#include "views/style/file_names.h"

#include "source_tree.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTest>
#include <QTextDocument>

using namespace maqueta;

class AsIsTest : public QObject {
    Q_OBJECT

    static QString seen(const QString& text) {
        if (!Qt::mightBeRichText(text)) return text;
        QTextDocument page;
        page.setHtml(text);
        return page.toPlainText();
    }
    // Up to the bracket that closes the one before `from`.
    static QString argumentsAt(const QString& text, qsizetype from) {
        int open = 1;
        qsizetype at = from;
        for (; at < text.size() && open > 0; ++at)
            open += text[at] == '(' ? 1 : text[at] == ')' ? -1 : 0;
        return text.mid(from, at - from - 1);
    }
    // Calls that show what came from a person or a file, and do not say how.
    static QStringList careless(const QString& source) {
        static const QRegularExpression calls(
            QStringLiteral(R"((?:setToolTip|new QLabel|addAction|addMenu|setTitle)\()"));
        static const QRegularExpression foreign(
            QStringLiteral(R"(fromStdString\((?!sim::clockText)|fileName\(\)|\bpath\b[^(]*$)"));
        QStringList out;
        for (auto call = calls.globalMatch(source); call.hasNext();) {
            const auto match = call.next();
            QString shown = argumentsAt(source, match.capturedEnd());
            if (const qsizetype then = shown.indexOf(QLatin1String("[")); then >= 0)
                shown.truncate(then); // what it does is not what it says
            if (shown.contains(foreign) && !shown.contains(QLatin1String("AsIs(")))
                out << match.captured() + shown;
        }
        // A tooltip is one sentence of ours, or it says how it is shown: whatever is put together
        // may hold a name one day.
        static const QRegularExpression tips(
            QStringLiteral(R"((?:setToolTip|QToolTip::showText)\()"));
        static const QRegularExpression ours(
            QStringLiteral(R"(^(?:\w+,\s*)?(?:\w+ \? )?)"
                           R"((?:tr\((?:\s*\x22[^\x22]*\x22)+\)(?: : )?)+(?:,\s*this)?$)"));
        for (auto call = tips.globalMatch(source); call.hasNext();) {
            const auto match = call.next();
            const QString shown = argumentsAt(source, match.capturedEnd());
            if (!shown.contains(ours) && !shown.contains(QLatin1String("AsIs(")))
                out << match.captured() + shown;
        }
        out.removeDuplicates();
        return out;
    }

private Q_SLOTS:
    void itStaysText_data() {
        QTest::addColumn<QString>("text");
        QTest::newRow("plain") << "shop.maqueta";
        QTest::newRow("heading") << "<h1>Big</h1>";
        QTest::newRow("entities") << "a &lt; b <i>c</i>";
        QTest::newRow("spaces") << "<b>two  spaces</b>";
        QTest::newRow("company") << "R&D & friends";
    }
    void itStaysText() {
        QFETCH(QString, text);
        QCOMPARE(seen(views::shownAsIs(text)), text);
        QCOMPARE(seen(views::paragraphAsIs(text)), text);
        QString menu = views::menuAsIs(text);
        menu.replace(QLatin1String("&&"), QLatin1String("\x01"));
        QVERIFY(!menu.contains('&'));
        QCOMPARE(menu.replace('\x01', '&'), text);
    }

    void aProposedNameIsValidOnEverySystem() {
        const std::pair<QString, QString> rows[] = {
            {"Señora Ñu 1.2", "Señora Ñu 1.2"},
            {"system:node", "system-node"},
            {"a<>:\"/\\|?*\t\nb", "a-b"},
            {"../up", "-up"},
            {" .why. . ", "why"},
            {"...", "_"},
            {"NUL", "NUL_"},
            {"com1 .old", "com1_ .old"},
            {"LPT²", "LPT²_"},
            {"console", "console"},
            {QString(300, u'語'), QString(66, u'語')},
        };
        for (const auto& [text, stem] : rows)
            QCOMPARE(views::portableFileName(text, ".svg"), stem + ".svg");
    }

    void theReaderFindsWhatIsForgotten() {
        QCOMPARE(careless("x->setToolTip(tr(\"%1\").arg(QString::fromStdString(m.name)));").size(),
                 1);
        QCOMPARE(careless("menu.addAction(QFileInfo(p).fileName(), [p] { open(p); });").size(), 1);
        QCOMPARE(careless("setToolTip(state.says);").size(), 1);
        QCOMPARE(careless("QToolTip::showText(at, tr(\"%1 forks\").arg(name), this);").size(), 1);
        QVERIFY(careless("x->setToolTip(shownAsIs(QString::fromStdString(m.name)));").isEmpty());
        QVERIFY(
            careless("menu.addAction(tr(\"Open\"), [p] { QFileInfo(p).fileName(); });").isEmpty());
    }

    void noPlaceIsForgotten() {
        int files = 0;
        for (const auto& [path, text] :
             tests::readTree(tests::sourcePath(""), {"app/window", "views"})) {
            ++files;
            const QStringList found = careless(QString::fromStdString(text));
            QVERIFY2(found.isEmpty(),
                     qPrintable(QString::fromStdString(path) + ": " + found.join('\n')));
        }
        QVERIFY(files > 60);
    }
};

MAQUETA_TEST(AsIsTest)
#include "as_is_test.moc"
