// The program writes lessons and stretches of time as web pages, and Chromium reads one of them.
#include "app/program.h"
#include "course/chromium.h"
#include "test_program.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

using maqueta::tests::Chromium;
using maqueta::tests::Ending;

class WebPageTest : public maqueta::tests::ProgramTest {
    Q_OBJECT

    static QString hostile() {
        return QStringLiteral("</script><!-- <img src=x onerror=\"alert('%1')\"> &amp; ]]>\u2028ñ");
    }
    static QByteArray withHostileText(QByteArray json) {
        const QByteArray list = QJsonDocument(QJsonArray{hostile()}).toJson(QJsonDocument::Compact);
        return json.replace("HOSTILE", list.mid(1, list.size() - 2));
    }
    // Its steps are the introduction, a question, the question's sentence and the student's turn.
    static QByteArray exercise() {
        return withHostileText(R"({"format": 1, "id": "lost", "title": HOSTILE,
            "introBold": HOSTILE, "subject": "workloads",
            "stage": {"controlPlanes": 1, "workers": 2, "calmMs": 2000,
                "notes": [{"id": 1, "kind": "text", "subject": "workloads", "text": HOSTILE}],
                "objects": [{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "db"},
                             "stringData": {"password": "swordfish"}}]},
            "acts": [{"afterMs": 1000, "do": {"act": "power-off", "machine": "worker-2"}}],
            "beats": [{"id": "lost", "when": {"kind": "NodeNotReady"}, "eye": ["machine worker-2"],
                "bold": "The node is given up.", "rest": HOSTILE,
                "question": {"text": "What happens?", "why": "Its Lease is old.",
                    "answers": [{"text": "Nothing"}, {"text": HOSTILE, "right": true}]}}],
            "exercise": {"task": "Bring it back.", "tools": ["machines"],
                "goals": [{"text": "All nodes work",
                           "expect": {"expect": "ready", "node": "worker-2"}}],
                "hints": [{"text": "Try the switch"}],
                "solution": {"acts": [{"do": {"act": "power-on", "machine": "worker-2"}}]}}})");
    }
    static QStringList picturesOf(const QByteArray& page) {
        static const QRegularExpression packed("data-svg=.([A-Za-z0-9+/=]+)");
        QStringList pictures;
        for (const auto& match : packed.globalMatch(QString::fromUtf8(page)))
            pictures << QString::fromUtf8(qUncompress(
                QByteArray("\0\0\0\1", 4) + QByteArray::fromBase64(match.captured(1).toLatin1())));
        return pictures;
    }
    static QString textOf(Chromium& browser, const QString& selector) {
        return browser.value("document.querySelector('" + selector + "').textContent").toString();
    }
    static int countOf(Chromium& browser, const QString& selector) {
        return browser.value("document.querySelectorAll('" + selector + "').length").toInt();
    }
    static QString styleOf(Chromium& browser, const QString& selector, const QString& property) {
        return browser
            .value("getComputedStyle(document.querySelector('" + selector + "'))." + property)
            .toString();
    }
    static QString shownText(Chromium& browser) {
        return browser.value("document.body.innerText").toString();
    }
    static void prefer(Chromium& browser, const QString& feature, const QString& value) {
        browser.call("Emulation.setEmulatedMedia",
                     {{"features", QJsonArray{QJsonObject{{"name", feature}, {"value", value}}}}});
    }

    void openExercise() {
        if (!browser_) browser_.emplace();
        browser_->open(folder_.filePath("lost.html"));
        QTRY_COMPARE_WITH_TIMEOUT(countOf(*browser_, ".picture svg"), 4, tests::waitMs);
    }

    std::optional<Chromium> browser_;

private Q_SLOTS:
    void initTestCase() {
        write("lost.maqueta-lesson", exercise());
        const Ending ending =
            start({"lesson", "export", "lost.maqueta-lesson", "--to", "lost.html"});
        QVERIFY2(ending.status == 0 && ending.errors.isEmpty(), qPrintable(ending.errors));
    }
    void cleanupTestCase() { browser_.reset(); }

    void anExerciseGivesNothingAwayAndHasTheSameBytesEachTime() {
        const QByteArray page = read("lost.html");
        const QStringList pictures = picturesOf(page);
        QCOMPARE(pictures.size(), 4);
        QVERIFY(page.contains("Bring it back.") && page.contains("All nodes work"));
        for (const char* hidden : {"Try the switch", "power-on", "swordfish", "x-maqueta"})
            QVERIFY2(!(page + pictures.join(' ').toUtf8()).contains(hidden), hidden);
        QVERIFY(!pictures[1].contains("NotReady") && pictures[2].contains("NotReady"));
        start({"lesson", "export", "lost.maqueta-lesson", "--to", "again.html"});
        QVERIFY(read("again.html") == page);
    }

    void aSheetHasTwoPagesHoweverLongTheLessonIs() {
        QJsonArray beats;
        for (int i = 0; i < 90; ++i)
            beats << QJsonObject{{"id", QString("s%1").arg(i)},
                                 {"afterMs", 200 * i},
                                 {"bold", QString("A long sentence. ").repeated(12)}};
        write("long.maqueta-lesson", QJsonDocument({{"format", 1},
                                                    {"id", "long"},
                                                    {"title", "Long"},
                                                    {"stage", QJsonObject()},
                                                    {"beats", beats}})
                                         .toJson());
        for (const char* lesson : {"long.maqueta-lesson", "tour-several"}) {
            const Ending ending = start({"lesson", "export", lesson, "--to", "sheet.pdf"});
            QVERIFY2(ending.status == 0, qPrintable(ending.errors));
            QCOMPARE(read("sheet.pdf").count("/Type /Page\n"), 2);
        }
        start({"lesson", "export", "tour-several", "--to", "class.pdf", "--without-answers"});
        QVERIFY(read("class.pdf").startsWith("%PDF") && read("class.pdf") != read("sheet.pdf"));
    }

    void aQuietStretchIsAPageAndHoldsItsDocumentOnlyWhenAsked() {
        write("secret.yaml", "{apiVersion: v1, kind: Secret, metadata: {name: db}, "
                             "stringData: {password: swordfish}}");
        const QStringList film{"export", "--apply", "secret.yaml", "--at", "2m", "--film", "2s"};
        QCOMPARE(start(film + QStringList{"--to", "bare.html", "--language", "es"}).status, 0);
        QCOMPARE(picturesOf(read("bare.html")).size(), 2);
        QVERIFY(read("bare.html").contains("<html lang=\"es\">"));
        QVERIFY(read("bare.html").contains("Paso 1 de 2"));
        QVERIFY(start({"run", "bare.html"}).errors.contains("there is no Maqueta simulation"));
        for (const bool secrets : {false, true}) {
            const char* flag = secrets ? "--with-secrets" : "--with-document";
            QCOMPARE(start(film + QStringList{"--to", "full.html", flag}).status, 0);
            QCOMPARE(start({"export", "full.html", "--to", "back.yaml"}).status, secrets ? 0 : 1);
            QCOMPARE(read("back.yaml").contains("swordfish"), secrets);
        }
    }

    void aStudentStepsAndAnswersByKeysAndTextsStayText() {
        if (!Chromium::isInstalled()) QSKIP("Chromium is not installed.");
        openExercise();
        Chromium& browser = *browser_;
        QCOMPARE(browser.value("document.title").toString(), hostile());
        QCOMPARE(textOf(browser, ".current .sentence"), hostile());
        QVERIFY(textOf(browser, ".picture svg").contains("</script>"));
        QCOMPARE(countOf(browser, "img, script"), 1);
        browser.press("ArrowRight");
        QVERIFY(textOf(browser, "#said").contains("What happens?"));
        QVERIFY(!shownText(browser).contains("Its Lease"));
        browser.press("1");
        QCOMPARE(textOf(browser, "#said"),
                 "Not quite. The right answer is: " + hostile() + ". Its Lease is old.");
        browser.press("2");
        QVERIFY(shownText(browser).contains("Right. Its Lease is old."));
        browser.press("End");
        QVERIFY(shownText(browser).contains("All nodes work"));
        browser.press("Home");
        QVERIFY(textOf(browser, ".current h2").startsWith("Step 1 of 4"));
        browser.press(" ");
        QCOMPARE(textOf(browser, "#play"), "Pause");

        QCOMPARE(styleOf(browser, ".shown", "animationName"), "appear");
        prefer(browser, "prefers-reduced-motion", "reduce");
        QCOMPARE(styleOf(browser, ".shown", "animationName"), "none");
        const QString lightInk = styleOf(browser, ".shown text", "fill");
        prefer(browser, "prefers-color-scheme", "dark");
        QVERIFY(styleOf(browser, ".shown text", "fill") != lightInk);
        QCOMPARE(countOf(browser, "text:not([textLength])"), 0);
        QCOMPARE(browser.requests, {QUrl::fromLocalFile(folder_.filePath("lost.html")).toString()});
        QCOMPARE(browser.complaints, QStringList());
    }

    void itServesATelephoneAScreenReaderPaperAndABrowserWithoutScripts() {
        if (!Chromium::isInstalled()) QSKIP("Chromium is not installed.");
        openExercise();
        Chromium& browser = *browser_;
        browser.call("Emulation.setDeviceMetricsOverride",
                     {{"width", 360}, {"height", 640}, {"deviceScaleFactor", 1}, {"mobile", true}});
        for (const char* button : {"next", "next", "enlarge"}) {
            browser.value(QStringLiteral("document.getElementById('%1').click()").arg(button));
            QCOMPARE(browser.value("document.documentElement.scrollWidth").toInt(), 360);
        }
        QVERIFY(browser.value("document.querySelector('.shown').scrollWidth").toInt() > 1000);

        QStringList heard;
        for (const QJsonValue node : browser.call("Accessibility.getFullAXTree")["nodes"].toArray())
            heard << node["role"]["value"].toString() + ": " + node["name"]["value"].toString();
        for (const char* wanted : {"heading: Step 3 of 4", "status: ", "button: Next",
                                   "This stands out: worker-2, has no power"})
            QVERIFY2(heard.join('\n').contains(wanted), qPrintable(heard.join('\n')));

        browser.value("document.querySelector('.answer').click()");
        browser.call("Emulation.setEmulatedMedia", {{"media", "print"}});
        const QString paper = shownText(browser);
        QVERIFY(paper.contains("Name:") && paper.contains("Nothing") && paper.contains("Bring it"));
        QVERIFY(!paper.contains("Its Lease") && !paper.contains("right answer"));
        const QJsonObject printed =
            browser.call("Page.printToPDF", {{"paperWidth", 8.27}, {"paperHeight", 11.69}});
        const QByteArray pdf = QByteArray::fromBase64(printed["data"].toString().toLatin1());
        QCOMPARE(pdf.count("/Type /Page\n"), 2);

        browser.call("Emulation.setEmulatedMedia", {{"media", ""}});
        browser.call("Emulation.setScriptExecutionDisabled", {{"value", true}});
        browser.open(folder_.filePath("lost.html"));
        for (const char* wanted : {"need JavaScript", "What happens?", "given up", "Bring it back"})
            QVERIFY2(shownText(browser).contains(wanted), wanted);
    }
};

MAQUETA_TEST(WebPageTest)
#include "web_page_test.moc"
