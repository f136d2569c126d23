// Kinds that do not exist, brought by people and by files: refused and told, and the cluster runs
// on.
#include "api/kinds/kept.h"
#include "machines/etcd/snapshot_bytes.h"
#include "stories/story.h"
#include "test_program.h"

using namespace maqueta;
using tests::Story;

class WrongKindsTest : public QObject {
    Q_OBJECT

    static std::string answers(const Story& story) {
        std::string all;
        for (const cluster::Beat& beat : story.beats())
            if (beat.kind == cluster::BeatKind::RequestAnswered)
                all += *beat.field("message") + "\n";
        return all;
    }

private Q_SLOTS:
    void applyingThemIsRefused() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        const base::Json spec = {{"containers", {{{"name", "c"}, {"image", "c:1"}}}}};
        const base::Json pod = {
            {"apiVersion", "v1"}, {"kind", "POD"}, {"metadata", {{"name", "a"}}}, {"spec", spec}};
        base::Json set = Story::deployment("b", 2, "10m", "8Mi");
        set["apiVersion"] = "v1";
        set["kind"] = "ReplicaSet";
        story.act(cluster::ApplyObjects{.objects = {pod, set}, .title = "wrong"});
        story.deploy("web", 1);
        QVERIFY(story.runUntil([&] { return story.available("web") == 1; }, sim::seconds(60)));
        const std::string said = answers(story);
        QVERIFY2(said.find("no matches for kind \"POD\" in version \"v1\"") != std::string::npos,
                 said.c_str());
        QVERIFY(said.find("no matches for kind \"ReplicaSet\" in version \"v1\"") !=
                std::string::npos);
        QCOMPARE(story.picture().pods.size(), 1u);
    }

    void aSnapshotWithThemIsNotRead() {
        Story story(cluster::makeTopology(1, 0));
        story.boot();
        story.act(cluster::SaveSnapshot{});
        cluster::ShelfSnapshot snapshot = story.world().shelf()[0];
        QVERIFY(cluster::unpackSnapshot(cluster::packSnapshot(snapshot), "a").ok());
        const base::Ref<api::Kept> object(new api::Kept);
        object->apiVersion = "v1";
        object->kindName = "pod";
        object->meta.ns = "default";
        object->meta.name = "a";
        QCOMPARE(object->key().str(), "/registry/pods/default/a");
        store::KeyValue kv;
        kv.value = object;
        kv.createRevision = kv.modRevision = kv.version = 1;
        snapshot.content.root.table.set(object->key(), kv);
        ++snapshot.content.keys;
        const auto read = cluster::unpackSnapshot(cluster::packSnapshot(snapshot), "a");
        QVERIFY(!read.ok());
        QVERIFY(read.error().text().find("keys cannot be read") != std::string::npos);
    }
};

MAQUETA_TEST(WrongKindsTest)
#include "wrong_kinds_test.moc"
