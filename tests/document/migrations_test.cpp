// An old file keeps its meaning, a hand-written one gets today's defaults, and reopening breaks
// nothing.
#include "app/storage/document_file.h"
#include "app/storage/snapshot_file.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "cluster/defaults.h"
#include "document/migrations.h"
#include "document/picture_file.h"
#include "document/preview.h"
#include "document/shown.h"
#include "lessons/exercise/hand_in.h"
#include "machines/etcd/snapshot_bytes.h"
#include "manifest/manifest.h"
#include "manifest/read_file.h"

using namespace maqueta;
using base::Json;

class MigrationsTest : public QObject {
    Q_OBJECT

    static Json handWritten(const cluster::Topology& topology, int format) {
        const Json saved = document::toJson(document::newCluster(topology));
        return {{"format", "maqueta"}, {"version", format}, {"topology", saved["topology"]}};
    }

    static Json withAct(const Json& act) {
        Json json = handWritten(cluster::defaultTopology(), 3);
        json["journal"]["branches"] = {{{"name", "main"}, {"acts", {act}}}};
        json["journal"]["branches"][0]["acts"][0].update({{"number", 1}, {"atNs", 30'000'000'000}});
        return json;
    }

    static Json lessonOfFormat(int format) {
        return {{"format", format},
                {"id", "a"},
                {"title", "A"},
                {"stage", Json::object()},
                {"beats", {{{"id", "b"}, {"afterMs", 1}, {"bold", "B"}}}}};
    }

    static bool hasNewDefaults(const document::Settings& settings) {
        const cluster::Configuration configuration = settings.configuration().value();
        return configuration.version() == api::newestVersion &&
               configuration.apiServer.dnsOnWorkers && settings.assumedImages.empty();
    }

    static bool hasOldDefaults(const document::Settings& settings) {
        return settings.version.minor == 32 && !settings.configuration()->apiServer.dnsOnWorkers;
    }

    static document::Document calmBakery() {
        const document::Document fresh = document::newCluster(cluster::defaultTopology());
        history::History run = tests::opened(fresh);
        run.advance(run.now() + sim::seconds(20));

        cluster::ApplyObjects apply;
        const auto objects = manifest::readManifests(tests::documentPath("bakery.yaml"));
        for (const manifest::ManifestObject& object : objects.value())
            apply.objects.push_back(object.json);
        MAQUETA_CHECK(run.act(apply).ok());
        run.advance(run.now() + sim::minutes(2));
        return document::kept(fresh, run, base::untranslated);
    }

    static document::Document reopened(const QString& way) {
        if (way.endsWith(".svg") || way.endsWith(".maqueta"))
            return app::loadDocument(tests::documentPath(way.toStdString())).value();

        const document::Document saved = calmBakery();
        if (way == "another model") return tests::fromOtherModel(saved).value();
        if (way == "a preview") return document::Preview::of(saved, {})->document();

        Json json = document::toJson(saved);
        if (way == "another fingerprint") json["seed"] = 2;
        const std::string picture = document::embedInSvg("<svg></svg>", json.dump());
        return document::fromFileContent(way == "a picture" ? picture : json.dump(), {}).value();
    }

private Q_SLOTS:
    void aHandWrittenFileIsANewClusterInEveryFormat() {
        for (int format = 1; format <= document::formatVersion; ++format) {
            for (const cluster::Topology& topology :
                 {cluster::defaultTopology(), cluster::courseTopology(),
                  cluster::makeTopology(3, 1)})
                QVERIFY(document::fromJson(handWritten(topology, format), {}).value() ==
                        document::newCluster(topology));
        }
        QVERIFY(hasNewDefaults(document::newCluster(cluster::defaultTopology()).settings));
    }

    void aFileWithAPastKeepsTheOldDefaults() {
        Json withModel = handWritten(cluster::defaultTopology(), 3);
        withModel["model"] = 25;
        const document::Document recent = document::fromJson(withModel, {}).value();
        QVERIFY(hasOldDefaults(recent.settings));
        QVERIFY(document::fromJson(document::toJson(recent), {}).value() == recent);

        const auto first = document::fromJson(withAct({{"act", "heal-everything"}}), {});
        QVERIFY(hasOldDefaults(first.value().settings));
    }

    void podsThatRanWithoutCommandsAreReplacedWell_data() {
        QTest::addColumn<int>("model");
        QTest::newRow("a model without commands") << 5;
        QTest::newRow("commands turned off") << 25;
    }
    void podsThatRanWithoutCommandsAreReplacedWell() {
        QFETCH(const int, model);
        const Json pod = Json::parse(R"({"containers": [
            {"name": "a", "image": "postgres:16", "securityContext": {"runAsNonRoot": true}},
            {"name": "b", "image": "ngnix", "livenessProbe": {"exec": {"command": ["false"]}}}],
            "volumes": [{"name": "v", "hostPath": {"path": "/opt/x.sock", "type": "Socket"}}]})");
        Json deployment = tests::Story::deployment("db", 1, "1m", "1Mi");
        deployment["spec"]["template"]["spec"] = pod;
        Json json = withAct({{"act", "apply"}, {"objects", {deployment}}});
        json["model"] = model;
        if (model > 5) json["settings"]["kubelet.readsCommands"] = 0;

        history::History run = tests::opened(document::fromJson(json, {}).value());
        run.advance(run.now() + sim::minutes(2));
        const cluster::Picture before = cluster::pictureOf(run.world());
        QVERIFY(run.act(cluster::DeleteObject{"Pod", "default", before.pods[0].name, {}}).ok());
        run.advance(run.now() + sim::minutes(10));

        const cluster::Picture after = cluster::pictureOf(run.world());
        QVERIFY(after.pods[0].name != before.pods[0].name);
        QVERIFY(after.pods[0].look == cluster::PodLook::Ready && after.pods[0].restarts == 0);
    }

    void whatFormat1AcceptedIsStillApplied() {
        const Json objects = Json::parse(R"([
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "a"},
             "spec": {"nodeselector": {"a": "b"}, "containers": [{"name": "c", "image": "c:1"}]}},
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "a"}, "data": 7},
            {"apiVersion": "policy/v1beta1", "kind": "PodDisruptionBudget",
             "metadata": {"name": "a"}, "spec": {"minAvailable": 1}},
            {"apiVersion": "toys.example/v1", "kind": "Kite", "metadata": {"name": "a"}}])");
        const Json json = withAct({{"act", "apply"}, {"objects", objects}});
        history::History run = tests::opened(document::fromJson(json, {}).value());
        run.advance(run.now() + sim::minutes(2));

        const store::Root root = run.world().storeRoot();
        for (const std::string kind :
             {"pods", "configmaps", "poddisruptionbudgets", "toys.example/kites"})
            QVERIFY2(root.table.find(base::Text("/registry/" + kind + "/default/a")), kind.c_str());
    }

    void whatAnOldFileNamesStays() {
        Json json = handWritten(cluster::defaultTopology(), 3);
        json.update({{"model", 25},
                     {"kubernetesVersion", "1.36"},
                     {"settings", {{"cluster.dnsOnWorkers", 1}}}});
        QVERIFY(hasNewDefaults(document::fromJson(json, {}).value().settings));
    }

    void aLessonHasTheDefaultsOfItsFormat() {
        const lessons::Lesson old = lessons::lessonFromJson(lessonOfFormat(1), {}).value();
        QVERIFY(hasOldDefaults(old.stage.cluster.settings));
        QVERIFY(hasOldDefaults(lessons::lessonFromJson(toJson(old), {})->stage.cluster.settings));
        QVERIFY(hasNewDefaults(
            lessons::lessonFromJson(lessonOfFormat(2), {}).value().stage.cluster.settings));
    }

    void anOldRequestLosesItsCookies() {
        const std::string request = "POST / HTTP/1.1\r\nCookie: okapi\r\nContent-Length: 1\r\n\r\n";
        for (const Json& bytes : {Json{{"text", request + 'a'}},
                                  Json{{"base64", base::encodeBase64(request + '\xff')}}}) {
            Json act{{"act", "connect"}, {"pod", "site"}};
            act.update(bytes);
            const document::Document read = document::fromJson(withAct(act), {}).value();
            const auto& connect = std::get<cluster::ConnectToPod>(read.journal.path()[0]->what);
            QVERIFY(connect.bytes.starts_with("POST / HTTP/1.1\r\nContent-Length: 1\r\n\r\n"));
        }
    }

    void aDamagedOldSnapshotIsStillRefused() {
        const std::string whole =
            app::readSnapshotFile(tests::documentPath("etcd.snapshot")).value();
        QVERIFY(whole.starts_with("maqueta snapshot 2\n"));

        QFile file(QString::fromStdString(tests::documentPath("etcd.snapshot")));
        QVERIFY(file.open(QIODevice::ReadOnly));
        std::string damaged = file.readAll().toStdString();
        ++damaged[damaged.size() / 2];
        document::upgradeSnapshot(damaged);
        QVERIFY(base::contains(cluster::unpackSnapshot(damaged, {}).error().message, "checksum"));
    }

    void theSamplesOfTheNewestFormatsOpen() {
        QVERIFY(hasNewDefaults(reopened("bakery.maqueta").settings));
        QVERIFY(app::loadSnapshotFile(tests::documentPath("bakery.snapshot")).value().content.keys >
                0);

        const std::string folder = tests::sourceDir() + "/tests/data/lessons/";
        const auto lesson =
            lessons::readLesson(manifest::readFile(folder + "format-2.maqueta-lesson").value(), {});
        const auto handIn =
            lessons::handInOf(app::loadDocument(folder + "format-2.maqueta").value());
        QVERIFY(lessons::sameVersion(lesson.value(), handIn.value().lesson));
    }

    void onlyFilesOfTodayCheckOfficialNames() {
        const auto checks = [](const document::Settings& settings) {
            return settings.values.at(cluster::officialNamesSetting) != 0;
        };
        const auto stageOf = [](const std::string& name) {
            const std::string path = tests::sourceDir() + "/tests/data/lessons/" + name;
            return lessons::readLesson(manifest::readFile(path).value(), {}).value().stage;
        };

        QVERIFY(checks(reopened("format-5.maqueta").settings));
        QVERIFY(checks(stageOf("format-3.maqueta-lesson").cluster.settings));
        QVERIFY(!checks(reopened("bakery.maqueta").settings));
        QVERIFY(!checks(stageOf("format-2.maqueta-lesson").cluster.settings));
    }

    void aCalmClusterStaysCalm_data() {
        QTest::addColumn<QString>("way");
        // The picture is of format 3, which left out the files of pods.
        for (const char* way : {"a replay", "a picture", "another model", "another fingerprint",
                                "a preview", "bakery.maqueta", "bakery.svg", "format-5.maqueta"})
            QTest::newRow(way) << way;
    }
    void aCalmClusterStaysCalm() {
        QFETCH(const QString, way);
        history::History run = tests::opened(reopened(way));

        for (int second = 0; second < 600; second += 5) {
            run.advance(run.now() + sim::seconds(5));
            const cluster::Picture now = cluster::pictureOf(run.world());
            QCOMPARE(now.pods.size(), std::size_t{2});
            for (const cluster::PodPicture& pod : now.pods)
                QVERIFY2(pod.isFine() && pod.restarts == 0,
                         qPrintable(QString::number(second) + " s: " + pod.name.c_str()));
        }
    }
};

MAQUETA_TEST(MigrationsTest)
#include "migrations_test.moc"
