// A mistake gets one diagnosis, which names its field, and whose remedy ends the failure.
#include "application/remedy.h"
#include "base/strings.h"
#include "story/conclusion.h"
#include "story/judging/visit_checks.h"
#include "story/row.h"
#include "story/teller.h"
#include "test_program.h"
#include "tests/stories/mistakes.h"
#include "tests/stories/story.h"

#include <random>

using namespace maqueta;

namespace diagnosis_test {

using namespace tests::mistakes;

class Stage : public tests::Story {
public:
    explicit Stage(int planes = 1) : Story(cluster::makeTopology(planes, 3)) { boot(); }

    void after(cluster::Intervention what, int seconds) {
        act(std::move(what));
        run(sim::seconds(seconds));
    }
    void apply(const std::string& manifests, int seconds = 150, const char* name = "site") {
        after(cluster::ApplyObjects{tests::graphs::parsed(base::replaced(manifests, "@", name)),
                                    name},
              seconds);
    }

    story::Teller teller() const {
        story::Teller teller;
        for (const cluster::Beat& beat : beats()) teller.see(beat);
        return teller;
    }
    QString caption() const {
        const story::Teller told = teller();
        const story::Conclusion end = story::closingOf(*told.story(), told.stories(), picture());
        return QString::fromStdString(end.says.text() + " | " + end.why.text());
    }
    QString lastRow() const {
        const story::Teller told = teller();
        return story::rowOf(*told.stories().back(), told.stories(), picture())
            .conclusion.brief.text()
            .c_str();
    }
    QStringList diagnoses() const {
        QStringList all;
        for (const cluster::Diagnosis& each : picture().diagnoses)
            all << QString::fromStdString(each.object.name + ": " + each.cause.plain.text() + " @" +
                                          each.field.path());
        return all;
    }
    std::int64_t lostVisits() const {
        const cluster::VisitorsPicture group = picture().visitors.at(0);
        return group.timedOut + group.refused;
    }

    // Asks the API's own counts and real visits, and no diagnosis. Returns what is wrong, or
    // nothing.
    std::string failure() {
        const auto restarts = [&] {
            int sum = 0;
            for (const cluster::PodPicture& pod : picture().pods) sum += pod.restarts;
            return sum;
        };
        const int before = restarts();
        if (!picture().services.empty())
            act(cluster::SetVisitors{.to = "service/default/site", .perSecond = 2});
        run(sim::seconds(100));

        const cluster::Picture now = picture();
        for (const cluster::WorkloadPicture& each : now.workloads)
            if (each.ready != each.wanted) return each.name + " lacks pods";
        for (const cluster::AutoscalerPicture& each : now.autoscalers)
            if (each.use.empty()) return "nothing is measured";
        if (!now.visitors.empty() && lostVisits() > 0) return "visits fail";
        return restarts() > before ? "a container restarts" : "";
    }
};

inline const std::string served = service("selector: {app: @}, ports: [{port: 80}]");
inline const cluster::SetVisitors visitors{.to = "service/default/site", .perSecond = 10};

} // namespace diagnosis_test

#define VERIFY_SAYS(text, words) QVERIFY2((text).contains(words), qPrintable(text))

class DiagnosisTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void theRemedyEndsTheFailure_data() {
        QTest::addColumn<std::size_t>("index");
        const auto all = tests::mistakes::all();
        for (std::size_t i = 0; i < all.size(); ++i) QTest::newRow(all[i].what) << i;
    }
    void theRemedyEndsTheFailure() {
        using namespace diagnosis_test;
        QFETCH(std::size_t, index);
        const Mistake mistake = all()[index];
        Stage stage;
        stage.apply(mistake.manifests);

        const QStringList told = stage.diagnoses();
        QVERIFY2(told.size() == 1 && told[0].endsWith(mistake.field), qPrintable(told.join("; ")));
        const cluster::Diagnosis diagnosis = stage.picture().diagnoses.front();
        QVERIFY(!diagnosis.advice.empty());

        const auto remedy = application::remedyOf(
            diagnosis, *application::GraphMaker().make(stage.world().storeRoot(), {}));
        QCOMPARE(remedy.has_value(), mistake.byHand.empty());
        if (remedy)
            stage.after(remedy->act, 200);
        else
            stage.apply(mistake.byHand, 400);

        QCOMPARE(stage.failure(), "");
        QCOMPARE(stage.diagnoses(), QStringList());
    }

    void twoMistakesGetTwoDiagnoses() {
        using namespace diagnosis_test;
        std::vector<Mistake> mistakes = all();
        std::erase_if(mistakes, [](const Mistake& each) { return each.standsAlone; });

        for (std::uint32_t seed = 1; seed <= tests::quickOrLong(20U, 400U); ++seed) {
            std::mt19937 random(seed);
            const Mistake &first = mistakes[random() % mistakes.size()],
                          &second = mistakes[random() % mistakes.size()];
            Stage stage;
            stage.apply(first.manifests, 0, "one");
            stage.apply(second.manifests, 150, "two");

            QStringList told = stage.diagnoses();
            told.sort();
            QVERIFY2(told.size() == 2 && told[0].endsWith(first.field) &&
                         told[1].endsWith(second.field),
                     qPrintable(QString("seed %1: %2").arg(seed).arg(told.join("; "))));
        }
    }

    void aShellBesideAStuckWorkloadHasNoStory() {
        using namespace diagnosis_test;
        Stage stage;
        stage.apply(web("resources: {requests: {cpu: 64}}"), 30, "big");
        stage.apply(
            object("v1", "Pod", "box", "spec: {containers: [{name: c, image: 'nginx:1.27'}]}"), 30);
        QVERIFY2(!stage.caption().section('|', 0, 0).contains("big"), qPrintable(stage.caption()));

        const std::size_t stories = stage.teller().stories().size();
        stage.after(cluster::ExecInContainer{.pod = "box", .command = {"ls"}}, 5);
        QCOMPARE(stage.teller().stories().size(), stories);
    }

    void aPingOfAServiceIsExplained() {
        using namespace diagnosis_test;
        Stage stage;
        stage.apply(web() + served +
                        object("v1", "Pod", "tool",
                               "spec: {containers: [{name: c, image: 'busybox:1.36', command: "
                               "[sleep, '9999']}]}"),
                    40);
        stage.after(cluster::ExecInContainer{.pod = "tool", .command = {"ping", "-c", "2", "site"}},
                    15);
        VERIFY_SAYS(stage.caption(), "The Service site answers no ping");
    }

    void dataThatHasComeIsNotMissing() {
        using namespace diagnosis_test;
        Stage stage;
        stage.apply(web("envFrom: [{configMapRef: {name: @}}]"), 63);
        stage.apply(object("v1", "ConfigMap", "@", "data: {a: b}"), 2);
        QVERIFY2(!stage.caption().contains("missing"), qPrintable(stage.caption()));
        QCOMPARE(stage.diagnoses(), QStringList());
    }

    void aRolloutPastItsDeadlineKeepsItsCause() {
        using namespace diagnosis_test;
        Stage stage;
        stage.apply(web("imagePullPolicy: Never"), 700);
        QCOMPARE(stage.picture().diagnoses.at(0).cause.word, "ErrImageNeverPull");
    }

    void afterARepairNoVisitFails() {
        using namespace diagnosis_test;
        Stage stage;
        stage.apply(web("readinessProbe: {httpGet: {path: /, port: 80}, periodSeconds: 1}", {}, 3) +
                        served,
                    30);
        stage.after(visitors, 30);
        stage.after(cluster::ScaleObject{"Deployment", "default", "site", 0}, 30);
        const std::int64_t before = stage.lostVisits();
        VERIFY_SAYS(stage.caption(), "All visits fail");

        stage.act(cluster::ScaleObject{"Deployment", "default", "site", 3});
        QVERIFY(stage.runUntilAvailable("site", 3));
        stage.run(sim::seconds(4));
        QVERIFY(!story::failingVisits(stage.picture()));
        QCOMPARE(story::lostVisitsOf(*stage.teller().story(), stage.picture()).count,
                 stage.lostVisits() - before);
    }

    void aCableIsNotBlamedForAnotherMachine() {
        using namespace diagnosis_test;
        Stage stage(3);
        stage.apply(web({}, {}, 3) + served, 30);
        stage.after(visitors, 30);
        stage.after(cluster::PowerOff{"worker-2"}, 1);
        stage.after(cluster::PullCable{stage.etcdLeaderMachine()}, 35);

        QVERIFY(story::failingVisits(stage.picture()));
        QVERIFY2(!stage.lastRow().contains("fail"), qPrintable(stage.lastRow()));
        QCOMPARE(story::lostVisitsOf(*stage.teller().stories().back(), stage.picture()).count, 0);
    }

    void aSlowLinkIsBlamedAndNoPod() {
        using namespace diagnosis_test;
        Stage stage;
        stage.apply(web({}, {}, 3) + served, 30);
        stage.after(visitors, 30);
        stage.after(
            cluster::InjectFault{
                {.kind = cluster::FaultKind::Latency, .machine = "worker-3", .amount = 3000}},
            25);
        VERIFY_SAYS(stage.caption(), "the link of worker-3 is too slow");
    }

    void theLedgerStaysExactAndBounded() {
        cluster::FlowLog log;
        std::int64_t all = 0;
        for (int second = 1; second <= 1000; ++second) {
            const sim::Time now = sim::Time{} + sim::seconds(second);
            log.addLoss({.end = cluster::FlowEnd::Lost}, second, now, now);
            log.closeLosses();
            all += second;
        }

        for (const cluster::FlowLoss& loss : log.losses) all -= loss.visits;
        QCOMPARE(all, 0);
        QCOMPARE(log.losses.size(), cluster::FlowLog::mostLosses);
    }
};

MAQUETA_TEST(DiagnosisTest)
#include "diagnosis_test.moc"
