// What programs have written is part of saved work, and no part of a picture that hides Secrets.
#include "app/storage/document_file.h"
#include "cluster/world.h"
#include "document/saved_states.h"
#include "document/shown.h"
#include "machines/containers/places.h"
#include "picture/picture.h"
#include "stories/story.h"
#include "yaml/yaml.h"

using namespace maqueta;

class SavedFilesTest : public QObject {
    Q_OBJECT

    static constexpr const char* diary = R"(
kind: Secret
apiVersion: v1
metadata: {name: lock}
stringData: {word: abracadabra}
---
kind: PersistentVolumeClaim
apiVersion: v1
metadata: {name: shelf}
spec: {accessModes: [ReadWriteOnce], resources: {requests: {storage: 1Gi}}}
---
kind: Pod
apiVersion: v1
metadata: {name: diary}
spec:
  containers:
  - name: pen
    image: busybox:9.99
    command: [sh, -c, 'echo $word | rev | tee -a /shelf/a /desk/a /a; sleep 1d']
    envFrom: [{secretRef: {name: lock}}]
    volumeMounts: [{name: shelf, mountPath: /shelf}, {name: desk, mountPath: /desk}]
  volumes:
  - {name: shelf, persistentVolumeClaim: {claimName: shelf}}
  - {name: desk, emptyDir: {}}
)";
    static constexpr const char* line = "arbadacarba\n";

    static document::Document written() {
        tests::Story story(cluster::makeTopology(1, 1));
        story.boot();
        cluster::ApplyObjects all{.objects = {}, .title = "diary"};
        const auto manifests = manifest::parseYaml(diary, "diary");
        for (const manifest::YamlDocument& one : *manifests) all.objects.push_back(one.json);
        story.act(cluster::PublishImage{"busybox:9.99"});
        story.act(all);
        story.run(sim::minutes(1));
        document::Document document;
        document.topology = story.history().startTopology();
        document.seed = story.world().seed();
        return document::kept(std::move(document), story.history(), base::untranslated);
    }
    // It goes through the file's text, as a later version would read it.
    static history::History reopened(const document::Document& document) {
        return tests::opened(*document::fromText(document::toText(document), "diary"));
    }
    static std::string read(const cluster::World& world, const char* path) {
        const cluster::PodPlace place = cluster::findPod(world, "default", "diary");
        if (!place.sandbox) return "there is no sandbox";
        shell::Sandbox copy = *place.sandbox;
        shell::Volumes volumes = world.volumes();
        return *copy.files("pen", {world.now(), world.now(), volumes})->read(path);
    }

private Q_SLOTS:
    void anotherModelFindsTheFilesAndTheLogAndWritesNothingTwice() {
        document::Document document = written();
        document.journal =
            *document::fromSavedStates(document.journal, history::BeginReason::OtherModel);
        history::History history = reopened(document);
        for (const char* path : {"/shelf/a", "/desk/a", "/a"})
            QCOMPARE(read(history.world(), path), line);
        QCOMPARE(history.world().kubeletOptions().images.published().size(), 1U);

        history.advance(history.now() + sim::seconds(30));
        for (const char* path : {"/shelf/a", "/desk/a", "/a"})
            QCOMPARE(read(history.world(), path), line);
        const cluster::PodPlace place = cluster::findPod(history.world(), "default", "diary");
        QCOMPARE(place.sandbox->session("pen")->output.text(), line);
        QCOMPARE(place.record->find("pen")->attempt, 0);
    }

    // A person has typed into a shell in this sample of model 6.
    void aSampleKeepsWhatWasTypedAndWritten() {
        const auto sample = app::loadDocument(tests::documentPath("inside.maqueta"));
        QVERIFY(sample.ok());
        for (const document::Document& document : {*sample, *tests::fromOtherModel(*sample)}) {
            history::History history = tests::opened(document);
            history.advance(history.now() + sim::seconds(30));
            for (const char* path : {"/shelf/a", "/desk/a", "/a"})
                QCOMPARE(read(history.world(), path), "a\377");
            QCOMPARE(read(history.world(), "/etc/group"), "");
            QVERIFY(cluster::pictureOf(history.world()).pod("default", "diary")->running);
        }
    }
};

MAQUETA_TEST(SavedFilesTest)
#include "saved_files_test.moc"
