// What is saved opens again: a replay is held against the saved fingerprint, can be cancelled, and
// no depth, size or byte of a text keeps a document from opening.
#include "app/platform/files.h"
#include "app/storage/document_file.h"
#include "base/json.h"
#include "cluster/model_number.h"
#include "document/shown.h"
#include "picture/picture.h"
#include "stories/story.h"

#include <QTemporaryDir>

using namespace maqueta;
using base::Json;
using tests::Story;

class ReplayTest : public QObject {
    Q_OBJECT

    static document::Document saved(Story& story) {
        document::Document document;
        document.topology = story.history().startTopology();
        document.seed = story.world().seed();
        return document::kept(std::move(document), story.history(), base::untranslated);
    }
    static document::Document readBack(const Json& json) {
        auto document = document::fromText(json.dump(), "a.maqueta");
        if (!document) qFatal("%s", document.error().text().c_str());
        return *std::move(document);
    }
    static std::set<std::string> podsOf(const history::History& history) {
        std::set<std::string> names;
        for (const auto& pod : cluster::pictureOf(history.world()).pods) names.insert(pod.name);
        return names;
    }
    static Json nested(int levels) {
        Json json = "end";
        for (int i = 0; i < levels; ++i) json = Json{{"a", std::move(json)}};
        return json;
    }
    static cluster::ClientRequest createConfigMap(const std::string& name, const Json& data) {
        cluster::ClientRequest request;
        request.method = "POST";
        request.path = "/api/v1/namespaces/default/configmaps";
        request.body = std::make_shared<const Json>(Json{{"apiVersion", "v1"},
                                                         {"kind", "ConfigMap"},
                                                         {"metadata", {{"name", name}}},
                                                         {"data", data}});
        return request;
    }
    // Main scales web to 5. A second branch leaves it before that, scales to 3, and is looked at
    // before it does so.
    static void makeTwoBranches(Story& story) {
        story.boot();
        story.deploy("web", 2);
        story.run(sim::seconds(30));
        const sim::Time fork = story.world().now();
        story.run(sim::seconds(5));
        story.act(cluster::ScaleObject{.name = "web", .replicas = 5});
        story.run(sim::seconds(30));
        story.history().seek(fork);
        story.act(cluster::Cordon{"worker-2"});
        story.run(sim::seconds(10));
        story.act(cluster::ScaleObject{.name = "web", .replicas = 3});
        story.run(sim::seconds(30));
        story.history().seek(fork + sim::seconds(4));
    }

private Q_SLOTS:
    void aReplayThatEndsElsewhereGivesWayToTheSavedState_data() {
        QTest::addColumn<QString>("changed");
        QTest::newRow("nothing") << "";
        QTest::newRow("before the cursor") << "/journal/branches/0/acts/0/objects/0/spec/replicas";
        QTest::newRow("behind the cursor") << "/journal/branches/1/acts/1/replicas";
        QTest::newRow("on the other branch") << "/journal/branches/0/acts/1/replicas";
    }
    // A changed act stands for a model that behaves otherwise under the same number.
    void aReplayThatEndsElsewhereGivesWayToTheSavedState() {
        QFETCH(QString, changed);
        Story story(cluster::makeTopology(1, 2));
        makeTwoBranches(story);
        Json json = document::toJson(saved(story));
        if (!changed.isEmpty()) json.at(Json::json_pointer(changed.toStdString())) = 7;
        document::Document document = readBack(json);
        auto replayed = document::replay(document, {});
        QCOMPARE(replayed->diverged, !changed.isEmpty());
        history::History& history = replayed->history;
        QCOMPARE(history.now(), story.world().now());
        QVERIFY(podsOf(history) == podsOf(story.history()));
        QCOMPARE(history.journal().begin() != nullptr, replayed->diverged);

        history.advance(history.now() + sim::seconds(20));
        document::Document again =
            readBack(document::toJson(document::kept(document, history, base::untranslated)));
        QVERIFY(!document::replay(again, {})->diverged);
        history.switchTo(0, story.world().now() + sim::minutes(1));
        QCOMPARE(cluster::pictureOf(history.world()).workloads.front().available, 5);
    }

    // Clients write between two events of one moment, and several of them at once.
    void actsOfAnInterruptedRunAreReplayedExactly() {
        Story story(cluster::makeTopology(3, 2));
        story.boot();
        story.deploy("web", 20);
        const std::atomic<bool> stop = true;
        for (int i = 0; i < 200; ++i) {
            story.history().advance(story.world().now() + sim::seconds(1), &stop);
            for (const char* name : {"a", "b"})
                story.act(createConfigMap(name + std::to_string(i), Json::object()));
        }
        story.history().advance(story.world().now() + sim::seconds(1), &stop);
        document::Document document = readBack(document::toJson(saved(story)));
        QVERIFY(!document::replay(document, {})->diverged);
    }

    void aBranchThatEndsWithAnActIsReplayedExactly() {
        Story story(cluster::makeTopology(1, 2));
        story.boot();
        const sim::Time fork = story.world().now();
        for (const cluster::Intervention& act : std::vector<cluster::Intervention>{
                 cluster::PowerOff{"control-plane-1"}, cluster::PullCable{"worker-1"},
                 cluster::CrashProcess{.machine = "control-plane-1"}, cluster::Cordon{"worker-1"},
                 createConfigMap("a", Json::object())}) {
            story.history().seek(fork);
            story.act(cluster::Cordon{"worker-2"});
            story.run(sim::seconds(1));
            story.act(act);
        }
        story.history().seek(fork);
        document::Document document = readBack(document::toJson(saved(story)));
        QCOMPARE(document.journal.branches().size(), 5U);
        QVERIFY(!document::replay(document, {})->diverged);
    }

    // The sample was saved with a fingerprint, and then its seed was changed.
    void theFingerprintOfASampleIsRead() {
        Json json = Json::parse(*platform::readFile(tests::documentPath("diverging.maqueta")));
        QCOMPARE(json["version"].get<int>(), 2);
        json["model"] = cluster::modelNumber();
        json["settings"]["kubelet.readsCommands"] = 0; // Its database has no password.
        document::Document document = readBack(json);
        auto replayed = document::replay(document, tests::configurationOf(document));
        QVERIFY(replayed->diverged);
        replayed->history.advance(document.cursor + sim::seconds(1));
        QCOMPARE(tests::shown(replayed->history).dump(), tests::expectedOf("class").dump());
    }

    void aSavePointWithoutAFingerprintIsNotChecked() {
        Json json = Json::parse(*platform::readFile(tests::documentPath("workloads.maqueta")));
        json["model"] = cluster::modelNumber();
        json["seed"] = 99;
        document::Document document = readBack(json);
        QVERIFY(!document::replay(document, {})->diverged);
    }

    void progressGrowsToItsEndAndCancels() {
        Story story(cluster::makeTopology(1, 2));
        makeTwoBranches(story);
        document::Document document = saved(story);
        std::vector<double> parts;
        QVERIFY(document::replay(document, {}, [&](sim::Duration done, sim::Duration all) {
            parts.push_back(done.seconds() / all.seconds());
            return true;
        }));
        QVERIFY(std::is_sorted(parts.begin(), parts.end()));
        QVERIFY(parts.front() < 0.01 && parts.back() > 0.99 && parts.back() <= 1);
        document.cursor = sim::Time{} + sim::longestRun;
        QVERIFY(!document::replay(document, {}, [](sim::Duration done, sim::Duration) {
            return done < sim::minutes(3);
        }));
    }

    void theDeepestRequestIsSavedAndOpened() {
        document::Document document;
        document.topology = cluster::makeTopology(1, 1);
        document.journal.add({}, createConfigMap("deep", nested(base::maxJsonDepth - 1)));
        const QTemporaryDir folder;
        const std::string path = folder.filePath("a.maqueta").toStdString();
        QVERIFY(app::saveDocument(document, path).ok());
        QVERIFY(*app::loadDocument(path) == document);

        // What would not open does not take the place of what does.
        document::Document deeper = document;
        deeper.journal.add({}, createConfigMap("deeper", nested(base::maxSavedJsonDepth)));
        const base::Status refused = app::saveDocument(deeper, path);
        QVERIFY(!refused && refused.error().message.find("would not open") != std::string::npos);
        QVERIFY(*app::loadDocument(path) == document);
        QVERIFY(!document::fromText(std::string(1'000'000, '['), {}));
    }

    void aStateThatPacksVeryWellIsReadByAnotherModel() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        for (int i = 0; i < 14; ++i)
            story.act(createConfigMap("commas-" + std::to_string(i),
                                      {{"a", std::string(1'000'000, ',')}}));
        story.run(sim::seconds(30));
        const auto later = tests::fromOtherModel(saved(story));
        QVERIFY(later.ok() && later->journal.begin());
        QCOMPARE(manifest::objectsToApply(later->journal.begin()->state.store.root).size(), 14U);
    }

    void aTextThatIsNotUtf8IsSaved() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.act(cluster::ApplyObjects{.objects = {*createConfigMap("a", Json::object()).body},
                                        .title = "caf\xe9"});
        story.run(sim::seconds(5));
        story.history().renameBranch(0, "\xff");
        const auto text = document::checkedFileText(saved(story), {});
        QVERIFY(text.ok());
        document::Document document = *document::fromText(*text, {});
        QCOMPARE(manifest::objectsToApply(tests::opened(document).world().storeRoot()).size(), 1U);
    }
};

MAQUETA_TEST(ReplayTest)
#include "replay_test.moc"
