// A dump that lacks much becomes a cluster in which nothing moves until somebody acts.
#include "api/codec/parts.h"
#include "api/codec/typed.h"
#include "app/bench/made_cluster.h"
#include "app/import/dump_files.h"
#include "app/storage/document_file.h"
#include "document/origin.h"
#include "document/shown.h"
#include "dump/import.h"

// Without this type clang cannot choose a QCOMPARE for JSON, which converts to anything.
#include <QFloat16>
#include <QTest>

using namespace maqueta;
using api::Kind;
using base::Json;

class ImportTest : public QObject {
    Q_OBJECT

    static dump::Dump traps() {
        return app::readDumpFiles({tests::sourceDir() + "/tests/data/dumps/traps.yaml"})->dump;
    }
    // The document has been through a file.
    static document::Document imported(dump::Dump dump) {
        const auto made = dump::importDump(std::move(dump), {"traps.yaml", "2026-12-27"});
        if (!made) qFatal("%s", made.error().text().c_str());
        const auto read = document::fromText(document::fileText(*made), "imported");
        if (!read) qFatal("%s", read.error().text().c_str());
        return *read;
    }
    static Json field(const history::History& run, Kind kind, const char* ns, const char* name,
                      const char* path) {
        const store::Root root = run.world().storeRoot();
        const store::KeyValue* found = root.table.find(api::keyOf(kind, ns, name));
        if (!found) return {};
        const Json json = api::encode(static_cast<const api::Object&>(*found->value), 0);
        return api::codec::follow(json, path);
    }
    // It has a line for each object but those that the model's own processes keep.
    static std::set<std::string> census(const history::History& run) {
        std::set<std::string> lines;
        const store::Root root = run.world().storeRoot();
        for (const auto& [key, stored] : root.table) {
            const auto& object = static_cast<const api::Object&>(*stored.value);
            constexpr Kind ownKinds[] = {
                Kind::Event,       Kind::Lease,       Kind::Endpoints,         Kind::Role,
                Kind::RoleBinding, Kind::ClusterRole, Kind::ClusterRoleBinding};
            if (object.meta.name.empty() || std::ranges::count(ownKinds, object.kind) > 0) continue;
            std::string line = key + " " + object.meta.uid;
            if (const auto* pod = api::objectCast<api::Pod>(&object))
                line += " on " + pod->nodeName + (pod->ready() ? " ready" : "");
            lines.insert(line + (object.meta.terminating() ? " terminating" : ""));
        }
        return lines;
    }
    static std::string changesWithin(history::History& run, sim::Duration length) {
        const std::set<std::string> before = census(run);
        run.advance(run.now() + length);
        std::vector<std::string> changed;
        std::ranges::set_symmetric_difference(before, census(run), std::back_inserter(changed));
        return before.size() < 20 ? "the cluster is empty" : Json(changed).dump(1);
    }
    static std::string said(const std::vector<base::Sentence>& sentences) {
        std::string text;
        for (const base::Sentence& sentence : sentences) text += sentence.text() + "\n";
        return text;
    }

private Q_SLOTS:
    void nothingMoves_data() {
        QTest::addColumn<bool>("made");
        QTest::addColumn<QStringList>("only");
        for (const bool made : {false, true}) {
            const char* name = made ? "made" : "traps";
            QTest::addRow("%s", name) << made << QStringList();
            QTest::addRow("%s, nodes and pods", name) << made << QStringList{"Node", "Pod"};
        }
        QTest::newRow("made, without ReplicaSets and claims")
            << true << QStringList{"Node",        "Pod",       "Deployment",
                                   "StatefulSet", "DaemonSet", "PersistentVolume"};
    }
    void nothingMoves() {
        QFETCH(bool, made);
        QFETCH(QStringList, only);
        dump::Dump dump = made ? dump::Dump{app::madeCluster(9, 90)} : traps();
        std::erase_if(dump.objects, [&](const Json& object) {
            return !only.empty() &&
                   !only.contains(QString::fromStdString(object["kind"].get<std::string>()));
        });
        history::History run = tests::opened(imported(std::move(dump)));
        const std::string changes = changesWithin(run, sim::minutes(7));
        QVERIFY2(changes == "[]", changes.c_str());
    }

    void agesAddressesAndBudgetsStay() {
        const document::Document document = imported(traps());
        history::History run = tests::opened(document);
        run.advance(run.now() + sim::seconds(30));
        QCOMPARE(field(run, Kind::Pod, "shop", "web-5f7-one", "metadata.creationTimestamp"),
                 "2025-12-31T22:00:00Z");
        QCOMPARE(field(run, Kind::Service, "default", "kubernetes", "spec.clusterIP"),
                 "172.30.0.1");
        QCOMPARE(field(run, Kind::Service, "shop", "web", "spec.clusterIP"), "172.30.0.2");
        QCOMPARE(run.world().configuration().kubelet.clusterDns.text(), "172.30.0.10");
        QCOMPARE(
            field(run, Kind::PodDisruptionBudget, "shop", "queue", "status.disruptionsAllowed"), 1);
        QCOMPARE(field(run, Kind::PriorityClass, "", "paying", "value"), 700);
        QVERIFY(field(run, Kind::StorageClass, "", "standard", "kind").is_null());

        const Json service = Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "more", "namespace": "shop"},
            "spec": {"ports": [{"port": 80}]}})");
        QVERIFY(run.act(cluster::ApplyObjects{.objects = {service}, .title = "more"}).ok());
        run.advance(run.now() + sim::seconds(5));
        const Json address = field(run, Kind::Service, "shop", "more", "spec.clusterIP");
        QVERIFY2(address.dump().starts_with("\"172.30."), address.dump().c_str());
    }

    void aDrainedNodesPodsStartElsewhere() {
        history::History run = tests::opened(imported(traps()));
        run.advance(run.now() + sim::seconds(20));
        QVERIFY(run.act(cluster::Drain{.node = "a"}).ok());
        run.advance(run.now() + sim::minutes(4));
        QCOMPARE(field(run, Kind::Deployment, "shop", "web", "status.availableReplicas"), 2);
        QCOMPARE(field(run, Kind::Deployment, "shop", "cart", "status.availableReplicas"), 2);
        QCOMPARE(field(run, Kind::StatefulSet, "shop", "db", "status.readyReplicas"), 1);
        // Its disk is assumed to lie in the zone where it ran.
        QCOMPARE(field(run, Kind::Pod, "shop", "db-0", "spec.nodeName"), "b");
        QVERIFY(field(run, Kind::Pod, "shop", "web-5f7-one", "kind").is_null());
    }

    void theOriginSaysWhatWasMadeUp() {
        const document::Document document = imported(traps());
        const document::Origin& origin = *document.origin;
        QCOMPARE(origin.source, "traps.yaml");
        QCOMPARE(Json({origin.nodes, origin.pods, origin.workloads}).dump(), "[3,10,7]");
        const std::string text = said(origin.assumed) + said(origin.notModelled);
        for (const char* words :
             {"1 × DaemonSet, 1 × Deployment, 1 × Job, 2 × ReplicaSet, 1 × StatefulSet.",
              "1 × PriorityClass, 1 × Secret, 1 × ServiceAccount.", "packing-scheduler",
              "every node is assumed to reach it: shop/missing.", "of its pod: shop/data-db-0.",
              "Nobody replaces 1 pod", "1 webhook is not called", "1 autoscaler keeps",
              "queues.example.com"})
            QVERIFY2(text.find(words) != std::string::npos, (words + ("\n" + text)).c_str());
    }

    // The sample is traps.yaml as the first version with an import has saved it.
    void aSavedImportOpensAndKeepsItsOrigin() {
        const auto document = app::loadDocument(tests::documentPath("imported.maqueta"));
        QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
        QVERIFY(document->journal.begin()->reason == history::BeginReason::Imported);
        history::History run = tests::opened(*document);
        const std::string changes = changesWithin(run, sim::minutes(2));
        QVERIFY2(changes == "[]", changes.c_str());
        const auto again = document::fromText(
            document::fileText(document::kept(*document, run, base::untranslated)), "");
        QVERIFY(again.ok() && !again->origin->assumed.empty());
        QCOMPARE(said(again->origin->assumed), said(document->origin->assumed));

        Json damaged = document::toJson(*document);
        damaged["origin"]["assumed"] = 1;
        QVERIFY(!document::fromJson(damaged, "").ok());
    }

    void itEndsWithoutNodesAndWhenCancelled() {
        dump::Dump nodeless = traps();
        std::erase_if(nodeless.objects,
                      [](const Json& object) { return object["kind"] == "Node"; });
        QVERIFY(dump::importDump(nodeless, {}).error().message.starts_with("no node was found"));
        QCOMPARE(
            dump::importDump(traps(), {.progress = [](double) { return false; }}).error().message,
            "the import was cancelled");
    }
};

MAQUETA_TEST(ImportTest)
#include "import_test.moc"
