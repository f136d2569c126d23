// A teacher's run becomes a lesson that tells the same story, and every lesson becomes a draft.
#include "history/fixed_runs.h"
#include "lessons/act_words.h"
#include "lessons/exercise/check.h"
#include "lessons/recording/anchors.h"
#include "lessons/recording/conversion.h"
#include "lessons/recording/offers.h"
#include "lessons/recording/outline.h"
#include "lessons/recording/translations.h"
#include "lessons/values.h"
#include "picture/picture.h"

#include <QDir>
#include <QFile>
#include <QTest>

namespace maqueta::lessons {
namespace {

sim::Time secondOfRun(int seconds) {
    return sim::Time{} + sim::seconds(seconds);
}

template <class T>
std::string complaintOf(const base::Result<T>& result) {
    return result ? std::string() : result.error().text();
}

// The teacher's cluster runs two pods of web, a Service, a ConfigMap and a Secret.
struct Teacher {
    Footage footage;
    Draft draft;
    std::optional<Follower> follower;

    Teacher() {
        footage.cluster.topology = cluster::makeTopology(1, 3);
        act(10, R"({"act": "apply", "objects": [
            {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "web"},
             "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "web"}},
                      "template": {"metadata": {"labels": {"app": "web"}},
                                   "spec": {"containers": [{"name": "web", "image": "nginx"}]}}}},
            {"apiVersion": "v1", "kind": "Service", "metadata": {"name": "web"},
             "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}},
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "look"},
             "data": {"app.colour": "red", "page": "{stage.leader}"}},
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"},
             "stringData": {"word": "sesame"}}]})");
        draft.title = {"", "¿Qué pasó?"};
        draft.task = {"Mend it.", ""};
        draft.begin = secondOfRun(40);
    }

    void act(int second, cluster::Intervention what) {
        footage.acts.push_back({footage.acts.size() + 1, secondOfRun(second), std::move(what)});
    }
    void act(int second, const char* json) {
        act(second, *document::interventionFromJson(base::Json::parse(json)));
    }
    const Take& runTo(int second) {
        static_cast<void>(Follower::follow(follower, footage, secondOfRun(second)));
        return follower->take();
    }
    cluster::World worldAt(int second) {
        runTo(second);
        return follower->world();
    }
    Spot beat(cluster::BeatKind kind, int after, int skip = 0) const {
        for (const auto& one : follower->take().beats)
            if (one->kind == kind && one->at >= secondOfRun(after) && skip-- == 0)
                return {one->at, one->seq};
        return {};
    }
    Pin& pin(const Spot& spot, const std::string& text, Pin::Kind kind = Pin::Kind::Sentence) {
        draft.pins.push_back({.id = draft.freePinId(),
                              .kind = kind,
                              .anchor = anchorAt(spot, follower->take()),
                              .bold = {text, ""}});
        return draft.pins.back();
    }
    // The lesson goes through the document of the draft, and through its own file.
    base::Result<Lesson> lesson() const {
        const auto saved = draftFromJson(base::Json::parse(toJson(draft).dump()));
        if (!saved) return saved.error();
        const auto made = lessonOf(*saved, follower->take(), {"que-paso"});
        return made ? readLesson(toJson(*made).dump(), {}) : made;
    }
};

std::string toldOf(const Offers& offers) {
    std::string out;
    for (const Offer& offer : offers.list)
        out.append(offer.says.text()).append(" (").append(offer.atStart.text()).append(")\n");
    return out;
}

} // namespace

class RecordingTest : public QObject, tests::FixedRuns {
    Q_OBJECT

private Q_SLOTS:
    void aRunBecomesALessonThatTellsTheSame() {
        using enum cluster::BeatKind;
        Teacher teacher;
        const std::string pod = cluster::pictureOf(teacher.worldAt(45)).pods[0].name;
        teacher.act(45, cluster::DeleteObject{"Pod", "default", pod, {}});
        teacher.act(70, cluster::ScaleObject{.name = "web", .replicas = 5});
        teacher.act(100, cluster::PowerOff{"worker-2"});
        const Take& take = teacher.runTo(170);
        const std::vector<Spot> spots{
            teacher.beat(PodDeleted, 45), teacher.beat(PodReady, 70, 1),
            teacher.beat(PowerLost, 100), teacher.beat(PowerLost, 100),
            {secondOfRun(120)},           teacher.beat(NodeNotReady, 100)};
        for (const Spot& spot : spots) teacher.pin(spot, "See {this} " + pod);
        teacher.draft.pins[0].eye = {"pod default/" + pod};
        teacher.draft.pins[1].eye = eyeOf(*take.beat(spots[1].seq));

        auto lesson = teacher.lesson();
        QCOMPARE(complaintOf(lesson), std::string());
        QCOMPARE(lesson->id, std::string("que-paso-2"));
        QVERIFY(take.pods.size() >= 6);
        for (const auto& one : take.pods)
            QVERIFY(toJson(*lesson).dump().find(one.first) == std::string::npos);
        const auto played = perform(*lesson);
        QCOMPARE(complaintOf(played), std::string());
        QCOMPARE(played->stageActs, 1U);
        for (std::size_t i = 0; i < played->acts.size(); ++i) {
            QCOMPARE(played->acts[i].at.ns, teacher.footage.acts[i].at.ns);
            QVERIFY(played->acts[i].what == teacher.footage.acts[i].what);
        }
        for (const std::size_t i : {0U, 1U, 2U, 5U}) QCOMPARE(played->beats[i].seq, spots[i].seq);
        for (const std::size_t i : {3U, 4U})
            QVERIFY(played->beats[i].at - spots[i].at < sim::seconds(2));
        QCOMPARE(played->beats[5].bold.en, "See {this} " + pod);
        QCOMPARE(unfilled(lesson->beats[5].bold).en, std::string("See {this} …"));
        QVERIFY(played->beats[1].eye == teacher.draft.pins[1].eye);
        for (const std::uint64_t seed : {2U, 3U, 4U}) {
            qInfo("seed %d", static_cast<int>(seed));
            lesson->stage.cluster.seed = seed;
            QCOMPARE(complaintOf(perform(*lesson)), std::string());
        }
    }

    void aStepRestsWithoutMovingAnAction() {
        QFile file(tests::sourcePath("tests/data/lessons/resting.maqueta-lesson"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const Lesson resting = *readLesson(file.readAll().toStdString(), "resting");
        Lesson hasty = resting;
        hasty.beats[0].restsAfter = {};

        const Performance later = *perform(resting), atOnce = *perform(hasty);
        QCOMPARE(later.beats[0].bold.en, "2 pods are Ready.");
        QCOMPARE(atOnce.beats[0].bold.en, "1 pods are Ready.");
        QCOMPARE(later.acts.back().at, atOnce.acts.back().at);
        QCOMPARE(later.fingerprint, atOnce.fingerprint);

        const Draft draft = *draftFromJson(toJson(draftOf(resting)->draft));
        QCOMPARE(draft.pins[0].restsAfter.ns, sim::seconds(20).ns);
        QCOMPARE(draft.pins[0].open.at(0), "object Deployment default/web");
        QVERIFY(draft.pins[0].closesOthers && draft.pins[1].question.hidesPods);
    }

    void theSampleDraftOfFormat1OpensWhole() {
        QFile file(tests::sourcePath("tests/data/lessons/draft-1.maqueta"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto saved = document::fromText(file.readAll().toStdString(), "draft");
        QVERIFY(saved.ok());
        const auto first = lessons::draftFromJson(saved->recording);
        QVERIFY(first.ok());
        const auto again = lessons::draftFromJson(lessons::toJson(*first));
        QVERIFY(again.ok());
        QCOMPARE(again->task.en, "Run four readers.");
        QCOMPARE(again->pins.at(0).bold.en, "Two <b>tiers</b> run {here}.");
        QVERIFY(again->goals.at(0).expect == saved->recording["goals"][0]["expect"]);
        QVERIFY(!again->hints.empty());
    }

    void theSampleDraftWithCodeOpensWhole() {
        QFile file(tests::sourcePath("tests/data/lessons/code-draft.json"));
        QVERIFY(file.open(QIODevice::ReadOnly));
        const Draft saved = *draftFromJson(base::Json::parse(file.readAll().toStdString()));
        const Draft again = *draftFromJson(toJson(saved));

        QCOMPARE(again.pin("pin-5")->code.command, "kubectl describe hpa aula");
        QCOMPARE(again.pin("pin-7")->code.manifest, "object Deployment default/aula");
        QCOMPARE(again.pin("pin-7")->code.marks.size(), 3U);
    }

    void aPinFollowsItsBeatOrSaysThatItIsLost() {
        Teacher teacher;
        teacher.act(50, cluster::PowerOff{"worker-2"});
        teacher.runTo(120);
        teacher.pin(teacher.beat(cluster::BeatKind::NodeNotReady, 50), "It is noticed.");
        teacher.footage.acts.back().what = cluster::PowerOff{"worker-1"};
        QVERIFY(outlineOf(teacher.draft, teacher.runTo(150)).places[0].state ==
                Outline::PlacedPin::State::Lost);
        QVERIFY(complaintOf(teacher.lesson()).find("does not come") != std::string::npos);
        teacher.act(80, cluster::PowerOff{"worker-2"});
        QVERIFY(outlineOf(teacher.draft, teacher.runTo(150)).places[0].spot.at > secondOfRun(110));
        QCOMPARE(complaintOf(teacher.lesson()), std::string());
    }

    void aPlantedFaultIsNotWatched() {
        Teacher teacher;
        teacher.act(50, cluster::ScaleObject{.name = "web", .replicas = 0});
        teacher.act(70, cluster::ScaleObject{.name = "web", .replicas = 3});
        const cluster::World atTurn = teacher.worldAt(65);
        const Offers offers = offersFor({Thing::Sort::Object, "Deployment", "default", "web"},
                                        atTurn, teacher.worldAt(100));
        QVERIFY2(toldOf(offers).starts_with("has at least 3 ready pods (at the start: 0)"),
                 toldOf(offers).c_str());
        QVERIFY(toldOf(offers).find(
                    "keeps a ready pod through the loss of any worker (at the start: no)") !=
                std::string::npos);
        const auto newer =
            goalOf({{"expect", "pods"}, {"ready", true}, {"image", "nginx:2"}, {"atLeast", 1}});
        QCOMPARE(newer->expectation.what->read({.world = &atTurn}).now.text(),
                 std::string("0 ready pods with the image nginx:2"));
        teacher.pin({secondOfRun(65)}, {}, Pin::Kind::Turn);
        QCOMPARE(complaintOf(teacher.lesson()), std::string("Choose a goal on the diagram."));
        QVERIFY(!goalFrom(offers.list[0], {.always = true}));
        teacher.draft.goals = {*goalFrom(offers.list[0], {.lasting = sim::seconds(30)})};

        const auto lesson = teacher.lesson();
        QCOMPARE(complaintOf(lesson), std::string());
        QCOMPARE(lesson->stage.acts.size(), 2U);
        QVERIFY(lesson->acts.empty());
        QCOMPARE(perform(*lesson)->begin.ns, secondOfRun(65).ns);
        QCOMPARE(lesson->exercise->solution->acts[0].at.after.ns, sim::seconds(5).ns);
        QVERIFY(passed(check(*lesson)));
        const auto hints = hintsFrom(outlineOf(teacher.draft, teacher.runTo(100)), mostHints);
        QCOMPARE(hints.back().text(), std::string("Try this: scale Deployment default/web to 3."));
    }

    void manifestsThatAreOpenedFirstAreStage() {
        Teacher teacher;
        auto opened = std::get<cluster::ApplyObjects>(teacher.footage.acts[0].what);
        opened.texts.resize(opened.objects.size());
        teacher.footage.acts.clear();
        teacher.act(30, opened);
        QCOMPARE(usualBegin(teacher.runTo(31), secondOfRun(30)).ns, secondOfRun(31).ns);
        teacher.act(40, cluster::PowerOff{"worker-2"});
        teacher.act(42, opened);
        QCOMPARE(usualBegin(teacher.runTo(45), secondOfRun(45)).ns, secondOfRun(38).ns);
    }

    void anActIsWordedWithItsValues() {
        const std::string web = "/apis/apps/v1/namespaces/default/deployments/web";
        const std::string core = "/api/v1/namespaces/default/";
        const std::vector<std::array<std::string, 4>> rows{
            {"PATCH", web + "/scale", R"({"spec": {"replicas": 0}})",
             "scale Deployment default/web to 0"},
            {"PATCH", web, R"({"spec": {"template": {"spec": {"$setElementOrder/containers": [{}],
                "containers": [{"name": "web", "image": "nginx:2"}]}}}})",
             "set the image of Deployment default/web to nginx:2"},
            {"PATCH", web, R"([{"op": "add", "path": "/spec/template/spec/containers/0/env/-",
                "value": [{"name": "MODE", "value": "a"}]},
                {"op": "remove", "path": "/spec/paused"}])",
             "change Deployment default/web (env.MODE.value: a, without paused)"},
            {"PATCH", "/api/v1/nodes/w", R"({"spec": {"unschedulable": null}})", "uncordon w"},
            {"PATCH", core + "secrets/key", R"({"stringData": {"word": "sesame"}})",
             "change Secret default/key (stringData.word)"},
            {"POST", core + "services", R"({"metadata": {"name": "db"},
                "spec": {"ports": [{"port": 5432}]}})",
             "create Service default/db (ports.port: 5432)"}};
        for (const auto& [method, path, body, says] : rows) {
            cluster::ClientRequest request;
            request.method = method;
            request.path = path;
            request.body = std::make_shared<const base::Json>(base::Json::parse(body));
            QCOMPARE(wordsOfAct(request).text(), says);
        }
        QCOMPARE(wordsOfAct(Teacher().footage.acts[0].what).text(),
                 std::string("apply Deployment web, Service web, ConfigMap look, …"));
    }

    void aTranslationDoesNotOutliveItsOriginal() {
        Draft draft;
        const auto write = [&](const Words& task) {
            const Draft before = draft;
            draft.task = task;
            followTranslations(before, draft);
        };
        write({"Run 3 pods of web.", "Ejecuta 3 pods de web."});
        write({"Run 5 pods of web.", draft.task.es});
        QCOMPARE(checkTranslations(draft).at(0).says.text(),
                 std::string("You changed “Run 5 pods of web.”, but not its Spanish."));
        write({"Stop it.", draft.task.es});
        QVERIFY(draft.task.es.empty());
        for (const char* typed : {"P", "Páralo."}) write({draft.task.en, typed});
        QVERIFY(draft.task.en == "Stop it." && checkTranslations(draft).empty());
    }

    void offersSayWhatChangedAndNoSecret() {
        Teacher teacher;
        const cluster::World atTurn = teacher.worldAt(45);
        const cluster::Picture picture = cluster::pictureOf(atTurn);
        const std::string node =
            picture.machines[static_cast<std::size_t>(picture.pods[0].machine)].spec.name;
        teacher.act(46, cluster::SetVisitors{.to = "service/default/web", .perSecond = 2});
        teacher.act(50, cluster::Drain{node});
        teacher.act(51, R"({"act": "apply", "objects": [
            {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "look"},
             "data": {"app.colour": "blue"}},
            {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"},
             "stringData": {"word": "abracadabra"}},
            {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "guest"},
             "spec": {"containers": [{"name": "guest", "image": "nginx"}]}}]})");
        const cluster::World now = teacher.worldAt(100);
        using enum Thing::Sort;
        const std::vector<std::pair<Thing, std::string>> rows{
            {{Machine, "", "", node}, "holds no pod (at the start: 1)\nis cordoned"},
            {{Object, "Pod", "default", picture.pods[0].name}, "has at least 2 ready pods (true"},
            {{Object, "ConfigMap", "default", "look"}, "['app.colour']: blue (at the start: red)"},
            {{Object, "Secret", "default", "key"}, "has another data.word (at the start: no)"},
            {{Object, "Service", "default", "web"}, "leads to a pod that answers"},
            {{Object, "Service", "default", "web"}, "is reached on port 80 from Pod guest"},
            {{Object, "Pod", "default", "guest"}, "reaches Service web on port 80"},
            {{Visitors, "", "", "visitors"}, "Visitors get through to default/web"},
            {{Machine, "", "", "control-plane-1"}, "has the taint node-role.kubernetes.io/"},
            {{Etcd}, "etcd has a leader (true from the start)"},
            {{Cluster}, "Secret key has another data.word"}};
        for (const auto& [thing, expected] : rows) {
            const Offers offers = offersFor(thing, atTurn, now);
            std::string all = toldOf(offers);
            QVERIFY2(all.find(expected) != std::string::npos,
                     std::string(expected).append(" in\n").append(all).c_str());
            for (const Offer& offer : offers.list) all += offer.expect.dump() + offer.part;
            for (const std::string& hidden : {picture.pods[0].name, std::string("abracadabra"),
                                              std::string("YWJyYWNh"), std::string("c2VzYW1l")})
                QVERIFY2(all.find(hidden) == std::string::npos, all.c_str());
        }
    }

    void everyLessonCanBeOpenedAndChanged_data() {
        QTest::addColumn<QString>("path");
        const QDir folder(tests::sourcePath("resources/lessons"));
        const QStringList files = folder.entryList({QStringLiteral("*.maqueta-lesson")});
        for (const QString& file : files)
            QTest::newRow(qPrintable(file.section('.', 0, 0))) << folder.filePath(file);
        QVERIFY(files.size() >= 19);
    }
    void everyLessonCanBeOpenedAndChanged() {
        QFETCH(QString, path);
        QFile file(path);
        QVERIFY(file.open(QIODevice::ReadOnly));
        const auto lesson = readLesson(file.readAll().toStdString(), {});
        const auto opened = draftOf(*lesson);
        QCOMPARE(complaintOf(opened), std::string());
        auto draft = draftFromJson(toJson(opened->draft));
        QCOMPARE(complaintOf(draft), std::string());
        std::optional<Follower> follower;
        QVERIFY(Follower::follow(follower, footageOf(opened->run), opened->end + sim::seconds(3)));
        const auto again = lessonOf(*draft, follower->take(), {lesson->id});
        QCOMPARE(complaintOf(again), std::string());
        // A draft has the script's acts in the order of time, and a file may have another.
        const auto tree = [](const Lesson& one) {
            base::Json json = toJson(one);
            if (json.contains("acts")) std::sort(json["acts"].begin(), json["acts"].end());
            return json;
        };
        QCOMPARE(base::Json::diff(tree(*lesson), tree(*again)).dump(), std::string("[]"));

        // In these the later sentences and acts depend most on the first.
        if (lesson->id != "node-failure" && lesson->id != "scheduling") return;
        draft->pins.erase(draft->pins.begin());
        const auto shorter = lessonOf(*draft, follower->take());
        QCOMPARE(complaintOf(shorter), std::string());
        const auto played = perform(*shorter);
        QCOMPARE(complaintOf(played), std::string());
        for (std::size_t i = 0; i < played->beats.size(); ++i) {
            QCOMPARE(played->beats[i].seq, draft->origin->beats[i + 1].seq);
            QCOMPARE(played->beats[i].bold.en, draft->pins[i].bold.en);
        }
    }
};

} // namespace maqueta::lessons

using maqueta::lessons::RecordingTest;
MAQUETA_TEST(RecordingTest)
#include "recording_test.moc"
