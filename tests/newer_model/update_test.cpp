// After an update that changed the model: a document that the program has saved is opened by a
// build with a higher number, whose clusters behave otherwise.
#include "app/storage/document_file.h"
#include "app/storage/snapshot_file.h"
#include "cluster/defaults.h"
#include "document/shown.h"
#include "picture/picture.h"

#include <QProcess>
#include <QTemporaryDir>

using namespace maqueta;

class UpdateTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void savedWorkGoesOn() {
        const QTemporaryDir folder;
        const QString path = folder.filePath("shop.maqueta");
        QProcess program;
        program.start(tests::binaryPath("maqueta"),
                      {"run", QString::fromStdString(tests::documentPath("class.maqueta")), "--for",
                       "10s", "--out", path});
        QVERIFY(program.waitForFinished(60'000));
        QVERIFY2(program.exitCode() == 0, program.readAllStandardError());
        const auto document = app::loadDocument(path.toStdString());
        QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
        QVERIFY(document->journal.begin());

        cluster::Configuration changed = tests::configurationOf(*document);
        changed.machines.diskSync = sim::milliseconds(4);
        changed.machines.bootOthers = sim::milliseconds(1800);
        history::History history = tests::opened(*document, changed);
        QCOMPARE(history.now(), document->cursor);
        for (const sim::Duration after : {sim::seconds(1), sim::minutes(3)}) {
            history.advance(document->cursor + after);
            QCOMPARE(tests::shown(history).dump(1), tests::expectedOf("class").dump(1));
        }
    }

    void aSampleKeepsItsVersionAndItsResizedPod() {
        const auto sample = app::loadDocument(tests::documentPath("resized.maqueta"));
        QVERIFY(sample.ok());
        for (const document::Document& document : {*sample, *tests::fromOtherModel(*sample)}) {
            history::History history = tests::opened(document);
            history.advance(history.now() + sim::seconds(30));
            const cluster::Picture picture = cluster::pictureOf(history.world());
            QCOMPARE(picture.version.text(), "1.34");
            QCOMPARE(picture.pod("default", "web")->cpuMilli, 800);
            QVERIFY(picture.pod("default", "web")->running);
        }
    }

    void documentsOfFormat2OpenWhole_data() {
        QTest::addColumn<QString>("name");
        for (const char* name : {"workloads", "dead-node", "kubectl", "branches"})
            QTest::newRow(name) << name;
    }
    void documentsOfFormat2OpenWhole() {
        QFETCH(QString, name);
        const auto document =
            app::loadDocument(tests::documentPath(name.toStdString() + ".maqueta"));
        QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
        QVERIFY(document->journal.begin());
        const base::Json expected = tests::expectedOf(name.toStdString());
        history::History history = tests::opened(*document);
        // It is saved again and opened again before it goes on.
        auto again = document::fromText(
            document::toText(document::kept(*document, history, base::untranslated)), "");
        QVERIFY(again.ok());
        auto replayed = document::replay(*again, tests::configurationOf(*again));
        QVERIFY(!replayed->diverged);
        // Processes start anew, and that must not disturb what runs.
        for (const sim::Duration after : {sim::seconds(1), sim::seconds(20), sim::seconds(45)})
            for (history::History* run : {&history, &replayed->history}) {
                run->advance(document->cursor + after);
                QCOMPARE(tests::shownLike(expected, *run).dump(), expected.dump());
            }
        QVERIFY(history.refusedActs().empty());
    }

    // Model 5 saved a database without a password, a command that fails, and a version of nginx
    // that does not exist.
    void podsOfAModelThatReadNoCommandsGoOn() {
        auto document = app::loadDocument(tests::documentPath("assumed.maqueta"));
        for (int saved = 0; saved < 2; ++saved) {
            QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
            history::History history = tests::opened(*document);
            history.advance(history.now() + sim::seconds(30));
            for (const auto& pod : cluster::pictureOf(history.world()).pods)
                QVERIFY(history.act(cluster::DeleteObject{"Pod", pod.ns, pod.name, {}}).ok());
            history.advance(history.now() + sim::minutes(2));
            QCOMPARE(tests::shown(history)["deployments"].dump(),
                     R"({"default/web":[1,1],"school/db":[1,1],"school/idle":[1,1]})");
            for (const auto& pod : cluster::pictureOf(history.world()).pods)
                QCOMPARE(pod.restarts, 0);
            const store::Root root = history.world().storeRoot();
            QVERIFY(root.table.find(api::keyOf(api::Kind::ServiceAccount, "school", "default")));
            QCOMPARE(manifest::objectsToApply(root).size(), 4U);
            document = document::fromText(
                document::toText(document::kept(*document, history, base::untranslated)), "");
        }
    }

    // Model 10 saved this just before it switched off etcd's leader, with visitors on a web server.
    void aRehearsedFailoverLosesNoVisit() {
        const auto document = app::loadDocument(tests::documentPath("failover.maqueta"));
        QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
        history::History history = tests::opened(*document);
        const auto leader = [&] {
            return history.world().hostOf(history.world().etcdLeader()).spec.name;
        };
        const std::string switchedOff =
            std::get<cluster::PowerOff>(history.journal().path().back()->what).machine;
        QCOMPARE(leader(), switchedOff);
        history.advance(history.now() + sim::seconds(40));
        QVERIFY(leader() != switchedOff);
        const cluster::VisitCounts& visits = history.world().traffic()->groups.at(0).all;
        QVERIFY(visits.answered > 300);
        QCOMPARE(visits.refused + visits.timedOut, 0);
        int elections = 0;
        for (const cluster::Beat& beat : history.beats()) {
            if (beat.at < document->cursor) continue;
            elections += beat.kind == cluster::BeatKind::LeaderElected;
            QVERIFY2(beat.kind != cluster::BeatKind::ProcessStarted &&
                         beat.kind != cluster::BeatKind::NodeRegistered,
                     beat.text.c_str());
        }
        QCOMPARE(elections, 1);
    }

    void aSnapshotOfFormat1IsRestored() {
        const auto bytes = app::readSnapshotFile(tests::documentPath("library.snapshot"));
        QVERIFY(bytes.ok());
        history::History history(cluster::defaultTopology(), {}, 1);
        history.advance(sim::Time{} + sim::minutes(1));
        QVERIFY(history
                    .act(cluster::LoadSnapshot{.file = "library.snapshot",
                                               .content = std::make_shared<std::string>(*bytes),
                                               .anyCluster = true})
                    .ok());
        QVERIFY(history.act(cluster::RestoreSnapshot{.snapshot = 1}).ok());
        history.advance(history.now() + sim::seconds(130));
        base::Json expected = tests::expectedOf("library");
        expected.erase("status");
        QCOMPARE(tests::shownLike(expected, history).dump(), expected.dump());
    }

    // An older version saved this and could not open it. One object was applied with 197 levels,
    // and patches took another to 452.
    void deepObjectsAreStillThere() {
        const auto document = app::loadDocument(tests::documentPath("deep.maqueta"));
        QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
        history::History history = tests::opened(*document);
        history.advance(history.now() + sim::seconds(30));
        const std::string yaml = manifest::yamlToApply(history.world().storeRoot()).text;
        QVERIFY(yaml.find("name: applied") != std::string::npos);
        QVERIFY(yaml.find(std::string(2 * 451, ' ') + "a: end") != std::string::npos);
        QVERIFY(
            !document::warningOfSave(document::kept(*document, history, base::untranslated), {}));
    }
};

MAQUETA_TEST(UpdateTest)
#include "update_test.moc"
