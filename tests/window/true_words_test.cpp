// What the window says is true, also about clusters in trouble; and what people wrote stays text.
#include "test_program.h"
#include "views/canvas/controls/subject_tabs.h"
#include "views/events/cause_chain.h"
#include "views/inspector/why_page.h"
#include "views/style/drawing.h"
#include "window/window_stage.h"

#include <QAbstractItemView>
#include <QGlyphRun>
#include <QLabel>
#include <QTextBrowser>
#include <QTextDocumentFragment>
#include <QTextLayout>
#include <QToolTip>

using namespace maqueta;
using tests::waitMs;

class TrueWordsTest : public QObject {
    Q_OBJECT

    tests::WindowStage stage_;

    void actAndRun(cluster::Intervention what, int seconds) {
        const std::size_t edits = stage_.now().edits.size();
        stage_.session().act(std::move(what));
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().edits.size() > edits, waitMs);
        stage_.goTo(stage_.picture().now + sim::seconds(seconds));
        QTRY_VERIFY_WITH_TIMEOUT(
            stage_.canvas()->currentFrame().picture->now == stage_.picture().now, waitMs);
    }
    void applyPod(const char* name, base::Json spec) {
        actAndRun(cluster::ApplyObjects{.objects = {{{"apiVersion", "v1"},
                                                     {"kind", "Pod"},
                                                     {"metadata", {{"name", name}}},
                                                     {"spec", std::move(spec)}}},
                                        .title = name},
                  20);
    }
    void inspectPod(const char* name) {
        Q_EMIT stage_.canvas()->activated(views::objectPart({"Pod", "default", name}));
    }
    QString inspectorText() const {
        QString all;
        for (const QTextBrowser* page :
             stage_.window().findChild<views::Inspector*>()->findChildren<QTextBrowser*>())
            all += page->toPlainText();
        return all;
    }
    bool countsDown() const {
        std::vector<views::Written> words;
        stage_.canvas()->recordWords(&words);
        stage_.canvas()->viewport()->grab();
        stage_.canvas()->recordWords(nullptr);
        return std::any_of(words.begin(), words.end(), [](const views::Written& word) {
            return word.wanted.contains("NotReady after") || word.wanted.contains("Lease free in");
        });
    }
    void openPage(app::DockPages::Page page) {
        stage_.window().findChild<app::DockPages*>()->togglePage(page);
        stage_.settle();
    }
    // Every label and tooltip of the window, as a person reads it.
    QStringList everythingRead() const {
        QStringList texts;
        const auto add = [&](const QString& text, bool plain = false) {
            texts << (!plain && Qt::mightBeRichText(text)
                          ? QTextDocumentFragment::fromHtml(text).toPlainText()
                          : text);
        };
        for (const QWidget* widget : stage_.window().findChildren<QWidget*>()) {
            add(widget->toolTip());
            if (const auto* label = qobject_cast<const QLabel*>(widget))
                add(label->text(), label->textFormat() == Qt::PlainText);
            const auto* view = qobject_cast<const QAbstractItemView*>(widget);
            const auto* table = view ? qobject_cast<QAbstractTableModel*>(view->model()) : nullptr;
            for (int row = 0; table && row < table->rowCount(); ++row)
                for (int column = 0; column < table->columnCount(); ++column)
                    add(table->index(row, column).data(Qt::ToolTipRole).toString());
        }
        auto* tabs = stage_.window().findChild<views::SubjectTabs*>();
        const QPoint at = tabs->tabRect(int(cluster::Subject::Workloads)).center();
        QHelpEvent rests(QEvent::ToolTip, at, tabs->mapToGlobal(at));
        QApplication::sendEvent(tabs, &rests);
        add(QToolTip::text());
        return texts;
    }

private Q_SLOTS:
    void init() { stage_.open(); }
    void cleanup() { stage_.close(); }

    void nothingCountsDownThatNobodyCouldWrite() {
        actAndRun(cluster::PowerOff{"control-plane-1"}, 3);
        QVERIFY(countsDown());
        actAndRun(cluster::PowerOff{"control-plane-2"}, 1);
        QVERIFY(!countsDown());
        actAndRun(cluster::PowerOn{"control-plane-2"}, 25);
        QVERIFY(countsDown());
    }

    void aPodThatCannotStartIsNeitherReadyNorUnsimulated() {
        applyPod("lonely", base::Json::parse(R"({"containers": [{"name": "c", "image": "c:1",
            "envFrom": [{"secretRef": {"name": "absent"}}],
            "resources": {"requests": {"memory": "256Mi", "cpu": "5m"}}}]})"));
        const QString tabs = stage_.window().findChild<views::SubjectTabs*>()->tabToolTip(1);
        QVERIFY2(tabs.contains("lonely: 0 of 1"), qPrintable(tabs));
        inspectPod("lonely");
        QTRY_VERIFY_WITH_TIMEOUT(inspectorText().contains("there is no Secret"), waitMs);
        QVERIFY(inspectorText().contains("Missing"));
        QVERIFY(!inspectorText().contains("Not simulated"));
        QVERIFY(inspectorText().contains("256 MiB"));
        QVERIFY(inspectorText().contains("0.005"));
    }

    void anotherDocumentKeepsNoCauseOfTheOneBefore() {
        openPage(app::DockPages::Page::Events);
        auto* events = stage_.window().findChild<views::EventList*>();
        QTRY_VERIFY_WITH_TIMEOUT(events->findChild<views::CauseChain*>(), waitMs);
        events->setBeats(std::make_shared<const std::vector<cluster::Beat>>(), {}, {}, {});
        QVERIFY(!events->findChild<views::CauseChain*>());
    }

    void aPluginHasOneColourForAllPods() {
        const auto colourOfBalance = [](const QStringList& columns) {
            const views::RankedNode node{
                "worker-1",
                90,
                {{.plugin = "NodeResourcesFit", .name = "Room left"},
                 {.plugin = "NodeResourcesBalancedAllocation", .name = "Balance", .points = 90}}};
            views::ScoreBar bar(node, columns, 90, true, nullptr);
            bar.resize(100, 16);
            return bar.grab().toImage().pixelColor(50, 8);
        };
        QCOMPARE(colourOfBalance({"Balance"}), colourOfBalance({"Room left", "Balance"}));
    }

    void aNameIsDrawnLetterByLetter() {
        const QString name = "app4x7--a->b";
        for (const int weight : {views::regular, views::medium, views::semiBold, 700})
            for (const QFont& font : {views::textFont(13, weight), views::monoFont(13, weight)}) {
                QTextLayout layout(name, font);
                layout.beginLayout();
                layout.createLine();
                layout.endLayout();
                const QGlyphRun run = layout.glyphRuns().value(0);
                QCOMPARE(run.glyphIndexes(), run.rawFont().glyphIndexesForString(name));
            }
    }

    void markupStaysTextInLabelsAndTooltips() {
        applyPod("odd", base::Json::parse(R"({"schedulerName": "<h1>marked",
            "containers": [{"name": "c", "image": "<h1>marked"}]})"));
        applyPod("pulls", base::Json::parse(R"({"containers":
            [{"name": "c", "image": "missing.example/<h1>marked"}]})"));
        actAndRun(cluster::SendRequest{.pod = {}, .workload = "web", .to = "http://<h1>marked"}, 2);
        stage_.session().change(&app::Branches::rename, 0, "<h1>marked");
        openPage(app::DockPages::Page::Events);
        inspectPod("odd");
        QTRY_VERIFY_WITH_TIMEOUT(!everythingRead().filter("asks for the scheduler").isEmpty(),
                                 waitMs);
        const QStringList marked = everythingRead().filter("marked");
        QVERIFY(marked.size() >= 4);
        for (const QString& text : marked)
            QVERIFY2(text.count("<h1>marked") == text.count("marked"), qPrintable(text));
    }
};

MAQUETA_TEST(TrueWordsTest)
#include "true_words_test.moc"
