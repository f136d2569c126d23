// Documents outlive the model that made them: those of the first version, and those of a model that
// behaves otherwise.
#include "app/storage/document_file.h"
#include "app/storage/snapshot_file.h"
#include "base/bytes/base64.h"
#include "cluster/model_number.h"
#include "document/manifests.h"
#include "document/notes_json.h"
#include "document/packed.h"
#include "document/save_point_text.h"
#include "document/shown.h"
#include "picture/picture.h"
#include "stories/story.h"

using namespace maqueta;
using base::Json;
using tests::Story;

class SavedWorkTest : public QObject {
    Q_OBJECT

    static constexpr sim::Duration aSecond = sim::seconds(1);

    static document::Document loaded(const std::string& name) {
        auto document = app::loadDocument(tests::documentPath(name));
        if (!document) qFatal("%s", document.error().text().c_str());
        return *std::move(document);
    }
    static document::Document saved(Story& story) {
        document::Document document;
        document.topology = story.history().startTopology();
        document.seed = story.world().seed();
        return document::kept(std::move(document), story.history(), base::untranslated);
    }
    static std::set<std::string> podsOf(const cluster::Picture& picture) {
        std::set<std::string> names;
        for (const auto& pod : picture.pods) names.insert(pod.name);
        return names;
    }

private Q_SLOTS:
    void ofTheFirstVersionOpensWhole_data() {
        QTest::addColumn<QString>("name");
        for (const char* name : {"class", "repaired"}) QTest::newRow(name) << name;
    }
    void ofTheFirstVersionOpensWhole() {
        QFETCH(QString, name);
        const std::string file = name.toStdString();
        const document::Document document = loaded(file + ".maqueta");
        history::History history = tests::opened(document);
        // Saved now and opened by another model, it is the same again.
        const auto later =
            tests::fromOtherModel(document::kept(document, history, base::untranslated));
        QVERIFY2(later.ok(), later ? "" : later.error().text().c_str());
        QVERIFY(later->journal.begin());
        QVERIFY(later->layout == document.layout);
        history.advance(history.now() + aSecond);
        QCOMPARE(tests::shown(history).dump(1), tests::expectedOf(file).dump(1));
        QVERIFY(history.refusedActs().empty());
        history::History again = tests::opened(*later);
        again.advance(again.now() + aSecond);
        QCOMPARE(tests::shown(again).dump(1), tests::expectedOf(file).dump(1));
    }

    void formatThreeKeepsPlacesNotesAndTexts() {
        const document::Document document = loaded("notes.maqueta");
        QCOMPARE(document.groupBy, "app");
        QCOMPARE(document.layout.at("ConfigMap/default/made").second, 80.0);
        QCOMPARE(document.notes.size(), 3U);
        QCOMPARE(document.notes[0].text, "Año <b>2</b>\nof the shop");
        QVERIFY(document.notes[1].to ==
                (diagram::Anchor{"ConfigMap/default/settings", {0, 8}, {100, 8}, {1, 0}}));
        QCOMPARE(document.notes[2].subject, cluster::Subject::Workloads);
        QVERIFY(document::fromText(document::fileText(document), "a")->notes == document.notes);
        const std::string yaml = document::manifestsOf(tests::opened(document)).text;
        QVERIFY2(yaml.starts_with("# What the shop reads.") && yaml.find("name: made") != yaml.npos,
                 yaml.c_str());
    }

    void aDamagedNoteIsNamed() {
        const Json whole = document::toJson(loaded("notes.maqueta"));
        const auto refusal = [&](const char* pointer, const Json& value) {
            Json json = whole;
            json[Json::json_pointer(pointer)] = value;
            const auto read = document::fromJson(json, "a");
            return read ? std::string("it opens") : read.error().message;
        };
        QCOMPARE(refusal("/notes", 1), "notes is not a list");
        QCOMPARE(refusal("/notes/1", "x"), "note 2: is not an object");
        QCOMPARE(refusal("/notes/1/id", 1), "note 2: another note has its id");
        QCOMPARE(refusal("/notes/0/kind", "blot"),
                 "note 1: kind is \"blot\", and can be: text, arrow, frame");
        QCOMPARE(refusal("/notes/0/to/last", {1e300, 0}),
                 "note 1: to: last is outside the diagram");
        QCOMPARE(refusal("/notes/0/text", std::string(1001, 'x')),
                 "note 1: its text has more than 1000 characters");
        QCOMPARE(refusal("/notes", std::vector<Json>(document::mostNotes + 1)),
                 "a simulation file holds at most 1000 notes");
    }

    void aSnapshotOfTheFirstVersionIsRead() {
        const auto snapshot = app::loadSnapshotFile(tests::documentPath("etcd.snapshot"));
        QVERIFY2(snapshot.ok(), snapshot ? "" : snapshot.error().text().c_str());
        QCOMPARE(snapshot->content.revision, 174);
        QCOMPARE(snapshot->content.keys, std::size_t{67});
    }

    // The run goes on from the saved moment: the same pods, and nothing is started anew but the
    // cluster's own processes.
    void anotherModelGoesOnFromTheMoment() {
        Story story(cluster::makeTopology(3, 3));
        story.boot();
        story.deploy("web", 5);
        QVERIFY(story.runUntilAvailable("web", 5));
        story.act(cluster::SetUsage{.ns = "default",
                                    .pod = *podsOf(story.picture()).begin(),
                                    .container = {},
                                    .cpuMilli = 70,
                                    .memoryBytes = 1 << 20});
        story.act(cluster::SaveSnapshot{});
        story.run(sim::seconds(15));
        const std::set<std::string> pods = podsOf(story.picture());
        const auto document = tests::fromOtherModel(saved(story));
        QVERIFY(document.ok());

        cluster::Configuration slower;
        slower.machines.diskSync = sim::milliseconds(3);
        history::History later = tests::opened(*document, slower);
        QCOMPARE(later.now(), story.world().now());
        QCOMPARE(later.begin(), story.world().now());
        later.advance(later.now() + sim::minutes(3));
        QVERIFY(podsOf(cluster::pictureOf(later.world())) == pods);
        for (const auto& pod : cluster::pictureOf(later.world()).pods) QCOMPARE(pod.restarts, 0);
        QCOMPARE(later.world().shelf().size(), std::size_t{1});
        // It can be acted on as ever.
        QVERIFY(later.act(cluster::ScaleObject{.name = "web", .replicas = 7}).ok());
        later.advance(later.now() + sim::minutes(2));
        QCOMPARE(cluster::pictureOf(later.world()).workloads.front().available, 7);
    }

    void thePastIsToldAndCannotBeUndone() {
        Story story(cluster::makeTopology(1, 2));
        story.boot();
        story.deploy("web", 2);
        story.run(sim::seconds(30));
        const auto document = tests::fromOtherModel(saved(story));
        history::History later = tests::opened(*document);
        const std::vector<cluster::Beat>& told = later.journal().begin()->told;
        QCOMPARE(told.size(), story.beats().size());
        QCOMPARE(told.back().text, story.beats().back().text);
        QCOMPARE(later.beats().front().text, story.beats().front().text);
        QVERIFY(!later.undo());
        QVERIFY(later.act(cluster::PowerOff{"worker-1"}).ok());
        later.advance(later.now() + sim::seconds(5));
        QVERIFY(later.undo());
        QVERIFY(!later.undo());
        QCOMPARE(later.now(), document->cursor);
        later.seek({});
        QCOMPARE(later.now(), document->cursor);
    }

    void whatIsBrokenStaysBroken() {
        using cluster::FaultKind;
        using cluster::ProcessKind;
        Story story(cluster::makeTopology(3, 3));
        story.boot();
        story.act(
            cluster::InjectFault{{.kind = FaultKind::LostDisk, .machine = "control-plane-3"}});
        story.act(cluster::InjectFault{
            {.kind = FaultKind::Pause, .machine = "worker-1", .process = ProcessKind::Kubelet}});
        story.act(cluster::InjectFault{
            {.kind = FaultKind::Latency, .machine = "worker-2", .amount = 200}});
        story.act(cluster::InjectFault{
            {.kind = FaultKind::ClockSkew, .machine = "worker-2", .amount = 150}});
        story.act(cluster::CrashProcess{
            .machine = "control-plane-2", .process = ProcessKind::Scheduler, .staysDown = true});
        story.act(cluster::PullCable{"worker-3"});
        story.act(cluster::PowerOff{"control-plane-2"});
        story.run(sim::seconds(20));
        const auto document = tests::fromOtherModel(saved(story));
        history::History later = tests::opened(*document);
        later.advance(later.now() + sim::minutes(2));
        const cluster::World& world = later.world();
        QCOMPARE(world.faults().size(), std::size_t{4});
        const auto process = [&](const char* machine, ProcessKind kind) -> const auto& {
            return world.process(world.findProcess(world.findMachine(machine), kind));
        };
        QVERIFY(process("worker-1", ProcessKind::Kubelet).paused);
        QVERIFY(!process("control-plane-3", ProcessKind::Etcd).running);
        QVERIFY(!world.machine(world.findMachine("control-plane-2")).on);
        QVERIFY(!world.plugged(world.findMachine("worker-3")));
        // Two of three members are away: nobody leads, as before.
        QVERIFY(!world.etcdLeader().valid());
        QVERIFY(world.localTime(world.findMachine("worker-2")) > later.now() + sim::seconds(60));
        // And all of it can be healed.
        QVERIFY(later.act(cluster::HealEverything{}).ok());
        later.advance(later.now() + sim::minutes(3));
        for (const auto& m : cluster::pictureOf(later.world()).machines)
            if (m.spec.role == cluster::Role::Worker) QVERIFY2(m.ready, m.spec.name.c_str());
    }

    void everyBranchGoesOnFromItsEnd() {
        const document::Document document = loaded("class.maqueta");
        history::History history = tests::opened(document);
        const auto later =
            tests::fromOtherModel(document::kept(document, history, base::untranslated));
        QVERIFY(later.ok());
        history::History again = tests::opened(*later);
        again.switchTo(0, {});
        QCOMPARE(again.journal().branches()[0].name, "main");
        // Its last act was a power cut.
        const cluster::World& world = again.world();
        QVERIFY(!world.machine(world.findMachine("worker-2")).on);
        again.switchTo(1, document.cursor);
        QVERIFY(again.world().machine(again.world().findMachine("worker-2")).on);
    }

    // The cursor stands in the past. Another model does the later acts again from there, and the
    // end that was seen is a branch.
    void theEndBehindTheCursorIsKept() {
        Story story(cluster::makeTopology(1, 2));
        story.boot();
        story.deploy("web", 2);
        QVERIFY(story.runUntilAvailable("web", 2));
        const sim::Time before = story.world().now();
        story.run(sim::seconds(5));
        story.act(cluster::ScaleObject{.name = "web", .replicas = 5});
        QVERIFY(story.runUntilAvailable("web", 5));
        const sim::Time end = story.world().now();
        const std::set<std::string> pods = podsOf(story.picture());
        story.history().seek(before);
        const document::Document document = saved(story);

        // The same model has one branch, and a second save keeps what the first had.
        const auto same = document::fromJson(document::toJson(document), "same.maqueta");
        QVERIFY(same.ok());
        QCOMPARE(same->journal.branches().size(), std::size_t{1});
        history::History again = tests::opened(*same);
        QCOMPARE(document::toText(document::kept(*same, again, base::untranslated)),
                 document::toText(document));

        const auto other = tests::fromOtherModel(document);
        QVERIFY2(other.ok(), other ? "" : other.error().text().c_str());
        history::History later = tests::opened(*other);
        QCOMPARE(later.now(), before);
        QCOMPARE(podsOf(cluster::pictureOf(later.world())).size(), std::size_t{2});
        later.advance(end + sim::minutes(2));
        QCOMPARE(cluster::pictureOf(later.world()).workloads.front().available, 5);
        QCOMPARE(later.journal().branches().size(), std::size_t{2});
        QCOMPARE(later.journal().branches()[1].name, "main (end)");
        later.switchTo(1, end);
        QCOMPARE(later.now(), end);
        QVERIFY(podsOf(cluster::pictureOf(later.world())) == pods);
        QVERIFY(later.beats().back().at > before);
        later.advance(end + sim::minutes(2));
        QVERIFY(podsOf(cluster::pictureOf(later.world())) == pods);
    }

    // Without a save point the acts are done again. The pods that they name had other names.
    void actsFindPodsThatAreCalledOtherwise() {
        Json json = document::toJson(loaded("class.maqueta"));
        std::string text = json.dump();
        json["version"] = 1;
        json.erase("model");
        Json& acts = json["journal"]["branches"][0]["acts"];
        QCOMPARE(acts[1]["act"].get<std::string>(), "delete");
        const std::string deleted = acts[1]["name"].get<std::string>();
        acts[1]["name"] = deleted.substr(0, deleted.size() - 5) + "zzzzz";
        acts[2]["pod"] = "db-6b8f9c7d54-xxxxx";
        const auto document = document::fromJson(json, "old.maqueta");
        QVERIFY2(document.ok(), document ? "" : document.error().text().c_str());
        history::History history = tests::opened(*document);
        history.advance(history.now() + aSecond);
        QCOMPARE(history.replacedPods(), std::size_t{2});
        QVERIFY(history.refusedActs().empty());
        QCOMPARE(tests::shown(history).dump(1), tests::expectedOf("class").dump(1));
        // What was done now is what is saved: it runs again exactly.
        const auto again = document::fromJson(
            document::toJson(document::kept(*document, history, base::untranslated)),
            "new.maqueta");
        history::History same = tests::opened(*again);
        QCOMPARE(same.world().fingerprint().text(), history.world().fingerprint().text());
        QCOMPARE(same.replacedPods(), std::size_t{0});
    }

    void aClassIsSmall() {
        const document::Document document = loaded("class.maqueta");
        history::History history = tests::opened(document);
        history.advance(history.now() + sim::minutes(20));
        const std::string text =
            document::fileText(document::kept(document, history, base::untranslated));
        QVERIFY2(text.size() < 200'000, std::to_string(text.size()).c_str());
    }

    // The silence of a program was saved as two numbers before programs could be slow.
    void aSilentProgramOfAnOlderVersionIsStillSilent() {
        Story story(cluster::makeTopology(1, 1));
        story.boot();
        story.act(
            cluster::ApplyObjects{.objects = {Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
                "metadata": {"name": "alone"},
                "spec": {"containers": [{"name": "a", "image": "a:1"}]}})")},
                                  .title = "alone"});
        story.run(sim::seconds(30));
        story.act(
            cluster::Misbehave{.ns = "default", .pod = "alone", .workload = {}, .container = {}});
        story.run(aSecond);
        const std::string now = document::textOf(story.history().savePoint(0));
        std::string whole = *document::unpacked(*base::decodeBase64(now));
        const std::size_t from = whole.find("\"silence\":["), to = whole.find(']', from);
        QVERIFY(from != std::string::npos);
        const std::size_t late = whole.rfind(',', to);
        whole.erase(late, to - late);
        const auto read = document::savePointIn(base::encodeBase64(document::packed(whole)));
        QVERIFY(read.has_value());
        QCOMPARE(document::textOf(*read), now);
    }

    void aDamagedSavePointIsRefused() {
        Story story(cluster::makeTopology(1, 1));
        story.run(sim::seconds(10));
        const std::string text = document::textOf(story.history().savePoint(0));
        QVERIFY(document::savePointIn(text));
        for (std::size_t i = 0; i < text.size(); i += text.size() / 60 + 1) {
            std::string damaged = text;
            damaged[i] = damaged[i] == 'A' ? 'B' : 'A';
            QVERIFY2(!document::savePointIn(damaged), std::to_string(i).c_str());
        }
        QVERIFY(!document::savePointIn({}));
        QVERIFY(!document::savePointIn(text.substr(0, text.size() / 2)));
        Json json = document::toJson(saved(story));
        json["model"] = 0;
        json["journal"]["branches"][0]["left"] = "AAAA";
        const auto document = document::fromJson(json, "class.maqueta");
        QVERIFY(!document);
        QCOMPARE(document.error().text(), "class.maqueta: the saved state of a branch is damaged");
    }
};

MAQUETA_TEST(SavedWorkTest)
#include "saved_work_test.moc"
