// An engineer opens a cluster, loses a zone, reads the answer, watches it, and tries a remedy.
#include "window/window_stage.h"

#include "app/bench/made_cluster.h"
#include "app/session/whatif/whatif_service.h"
#include "app/storage/document_file.h"
#include "app/window/dialogs/find_action.h"
#include "diagram/fleet/what_if_marks.h"
#include "dump/import.h"
#include "test_program.h"
#include "views/style/trace_words.h"
#include "views/whatif/note_box.h"
#include "views/whatif/weak_spots_page.h"
#include "views/whatif/whatif_panel.h"

#include <QFileDialog>
#include <QPushButton>
#include <QTableView>
#include <QTextBrowser>

using namespace maqueta;
using views::WeakSpotsPage;

class WhatIfTest : public QObject {
    Q_OBJECT

private:
    tests::WindowStage stage_;

    const views::WhatIfState& state() const { return *stage_.now().whatIf; }
    views::WhatIfPanel* panel() const { return stage_.window().findChild<views::WhatIfPanel*>(); }
    QTableView* table() const {
        return stage_.window().findChild<WeakSpotsPage*>()->findChild<QTableView*>();
    }
    QAbstractButton* shownButton(const QString& words) const {
        for (auto* button : panel()->findChildren<QAbstractButton*>())
            if (button->isVisible() &&
                (button->text().startsWith(words) || button->accessibleName().startsWith(words)))
                return button;
        return nullptr;
    }
    void press(const QString& words) {
        QTRY_VERIFY2_WITH_TIMEOUT(shownButton(words), qPrintable(words), tests::waitMs);
        QTest::mouseClick(shownButton(words), Qt::LeftButton);
        stage_.settle();
    }
    void search(const char* action, const QString& letters) {
        stage_.window().registry().action(action)->trigger();
        QTRY_VERIFY_WITH_TIMEOUT(qobject_cast<app::FindAction*>(QApplication::activePopupWidget()),
                                 tests::waitMs);
        auto* line = QApplication::activePopupWidget()->findChild<QLineEdit*>();
        QTest::keyClicks(line, letters);
        QTest::keyClick(line, Qt::Key_Return);
        stage_.settle();
    }
    void awaitAfterwards() {
        QTRY_VERIFY_WITH_TIMEOUT(state().afterwards && !stage_.now().run && !state().fitting &&
                                     stage_.picture().now == state().answer->ended,
                                 tests::waitMs);
        stage_.settle();
    }
    long machinesOff() const {
        return std::ranges::count(stage_.picture().machines, false, &cluster::MachinePicture::on);
    }
    int rowOf(const std::string& workload) const {
        const auto& ranked = state().spots->ranked;
        return int(std::ranges::find_if(
                       ranked, [&](const auto& spot) { return spot.workload.name == workload; }) -
                   ranked.begin());
    }
    bool saveAs(const std::function<void()>& opens, const QString& path) {
        return stage_.withBox(opens, [&](QWidget* box) {
            box->findChild<QLineEdit*>("fileNameEdit")->setText(path);
            static_cast<QDialog*>(box)->accept();
        });
    }

private Q_SLOTS:
    void initTestCase() { stage_.open(); }
    void cleanupTestCase() { stage_.close(); }

    void anyNodeCanBeAskedAbout() {
        QVERIFY(!panel()->isVisible());
        search("whatIfDrained", "worker-2");
        awaitAfterwards();
        QVERIFY(panel()->isVisible());
        QCOMPARE(stage_.now().branch, "Drain worker-2");
        QVERIFY(!state().answer->moves.empty());
        press("Close");
        QCOMPARE(stage_.now().branchId, 0U);
        QVERIFY(!state().speaks);
    }

    void anImportedClusterOpensThePanelAndIsSearchedOnRequest() {
        const auto document = dump::importDump({.objects = app::madeCluster(12, 150)},
                                               {.source = "<b>production</b>.json"});
        QVERIFY(document);
        const QString path = stage_.folder() + "/production.maqueta";
        QVERIFY(app::saveDocument(*document, path.toStdString()));
        stage_.session().open(path);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.now().origin, tests::waitMs);
        stage_.settle();
        QVERIFY(!state().spots);
        stage_.trigger("weakSpots");
        QTRY_VERIFY_WITH_TIMEOUT(state().spots, tests::waitMs);
        stage_.settle();
        QVERIFY(panel()->isVisible() && table()->isVisible());
        QCOMPARE(table()->model()->rowCount(), int(state().spots->ranked.size()));
        QVERIFY(rowOf("ledger-db") < rowOf("sign-in"));
        QVERIFY(rowOf("sign-in") < table()->model()->rowCount());
    }

    void theBranchShowsWhatTheAnswerSays() {
        search("whatIfLost", "zone b");
        awaitAfterwards();
        const whatif::Answer answer = *state().answer;
        QCOMPARE(stage_.now().branch, "Lose zone b");
        QVERIFY(stage_.window().captionStrip()->text().startsWith(
            views::sentenceText(answer.headline)));
        QCOMPARE(machinesOff(), long(std::ranges::count(answer.nodes, whatif::NodeLoad::State::Lost,
                                                        &whatif::NodeLoad::state)));
        std::size_t found = 0;
        for (const whatif::Move& move : answer.moves)
            for (const cluster::PodPicture& pod : stage_.picture().pods)
                if (pod.ns + '/' + pod.name == move.successor) {
                    QCOMPARE(stage_.picture().machines.at(std::size_t(pod.machine)).spec.name,
                             move.to);
                    ++found;
                }
        QVERIFY(found > 10);
        QVERIFY(!stage_.now().frame.whatIf->ranks.empty());
        QVERIFY(state().fit && state().fit->afterwards);
        QVERIFY(state().fit->afterwards->fits < state().fit->today.fits);
    }

    void theKeyChangesBetweenTodayAndAfterwards() {
        const std::string fingerprint = stage_.now().fingerprint;
        stage_.key(Qt::Key_T);
        stage_.settle();
        QCOMPARE(stage_.picture().now, state().answer->began);
        QCOMPARE(machinesOff(), 0L);
        QVERIFY(shownButton("Today")->isChecked());
        stage_.key(Qt::Key_T);
        awaitAfterwards();
        QCOMPARE(stage_.now().fingerprint, fingerprint);
    }

    void aFigureOpensItsWhy() {
        press("ledger-db");
        auto* inspector = stage_.window().findChild<views::Inspector*>();
        QVERIFY(inspector->isVisible());
        QTRY_VERIFY_WITH_TIMEOUT(inspector->findChild<views::WhyPage*>()->isVisible(),
                                 tests::waitMs);
        QVERIFY(inspector->findChild<QLabel*>("sideTitle")->text().contains("ledger"));
        Q_EMIT inspector->closeWanted(); // It covers the answer.
    }

    void itCanBeWatchedUpToItsEnd() {
        press("Watch it happen");
        QVERIFY(stage_.now().playing && stage_.picture().now < state().answer->ended);
        stage_.session().setSpeed(diagram::Pacing::Clock, 1000);
        QTRY_VERIFY_WITH_TIMEOUT(!stage_.now().playing, tests::waitMs);
        QVERIFY(std::abs((stage_.picture().now - state().answer->ended).seconds()) < 0.01);
    }

    void moreNodesTakeThePlaceOfTheBranch() {
        const std::size_t unplaced = state().answer->unplaced.size();
        press("Try with");
        awaitAfterwards();
        QCOMPARE(state().question.changes.size(), 2U);
        QVERIFY(state().answer->unplaced.size() < unplaced);
        QCOMPARE(stage_.now().branches.size(), 2U);
    }

    void anActOutdatesTheAnswerUntilItIsUndone() {
        press("Today");
        stage_.session().act(cluster::Cordon{state().answer->nodes.front().name});
        stage_.settle();
        QVERIFY(!state().answer && !state().spots && !state().speaks);
        QVERIFY(shownButton("Ask again") && !shownButton("ledger-db") && !table()->isVisible());
        stage_.session().undo();
        stage_.settle();
        QVERIFY(shownButton("ledger-db") && table()->isVisible());
    }

    void aRemedyRunsInABranchAndGivesItsYaml() {
        table()->setCurrentIndex(table()->model()->index(rowOf("invoices"), WeakSpotsPage::Remedy));
        QTest::keyClick(table(), Qt::Key_Return);
        stage_.settle();
        awaitAfterwards();
        QVERIFY(state().remedy->tried->helps);
        QVERIFY(stage_.now().branch.startsWith("invoices · "));
        QCOMPARE(stage_.now().branches.size(), 2U);
        press("Its YAML");
        auto* box = stage_.window().findChild<views::NoteBox*>();
        QVERIFY(box->findChild<QTextBrowser*>()->toPlainText().contains("name: invoices"));
        QFile file(stage_.folder() + "/remedy.yaml");
        QVERIFY(saveAs([&] { box->findChild<QPushButton*>("offer")->click(); }, file.fileName()));
        QTRY_VERIFY_WITH_TIMEOUT(file.exists(), tests::waitMs);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.readAll().contains("replicas: 2"));
    }

    void theReportIsAPdf() {
        QFile file(stage_.folder() + "/report.pdf");
        QVERIFY(saveAs([&] { shownButton("Save as a report")->click(); }, file.fileName()));
        QTRY_VERIFY_WITH_TIMEOUT(file.exists(), tests::waitMs);
        QVERIFY(file.open(QIODevice::ReadOnly));
        QVERIFY(file.read(4) == "%PDF");
    }

    void thePodsThatFitReallyStartInABranch() {
        const whatif::Workload workload{"Deployment", "shop", "checkout"};
        stage_.session().service<app::WhatIfService>().post(
            [&](app::WhatIfEngine& desk) { desk.askFit(workload); });
        QTRY_VERIFY_WITH_TIMEOUT(state().fit && state().fit->workload == workload, tests::waitMs);
        const whatif::Fit fit = *state().fit;
        QVERIFY(fit.today.fits > 10);
        press("Try today's number in a branch");
        awaitAfterwards();
        const auto& pods = stage_.picture().pods;
        const auto count = [&](cluster::PodLook look) {
            return std::int64_t(std::count_if(pods.begin(), pods.end(), [&](const auto& pod) {
                return pod.workload == workload.name && pod.look == look;
            }));
        };
        QCOMPARE(count(cluster::PodLook::Ready), fit.replicas + fit.today.fits);
        QCOMPARE(count(cluster::PodLook::Waiting), std::int64_t{1});
    }
};

MAQUETA_TEST(WhatIfTest)
#include "what_if_test.moc"
