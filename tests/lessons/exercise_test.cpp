// Students solve the sample exercise well, badly and dishonestly, and each gets the right grade.
#include "lessons/exercise/check.h"
#include "lessons/exercise/grade.h"
#include "lessons/exercise/referee.h"
#include "lessons/exercise/start.h"
#include "test_program.h"

#include <QFile>

using namespace maqueta;

class ExerciseTest : public QObject {
    Q_OBJECT

    using Json = base::Json;

    static std::string sample(const char* name) {
        QFile file(tests::sourcePath("tests/data/lessons/") + name);
        return file.open(QIODevice::ReadOnly) ? file.readAll().toStdString() : std::string();
    }
    static Json sampleJson() { return Json::parse(sample("format-1.maqueta-lesson")); }
    static lessons::ScriptAct at(int seconds, const char* act) {
        return {{.beat = {}, .after = sim::seconds(seconds)}, Json::parse(act)};
    }
    static constexpr const char* three = R"({"act": "scale", "name": "web", "replicas": 3})";
    static constexpr const char* none = R"({"act": "scale", "name": "web", "replicas": 0})";

    // It returns the hand-in as its file has it.
    Json handIn(std::vector<lessons::ScriptAct> acts, int seconds = 90) const {
        const lessons::Solution script{std::move(acts), sim::seconds(seconds), {}};
        return document::toJson(
            lessons::attempt(lesson_, *start_, script, "Seat 3", base::untranslated)->handIn);
    }
    lessons::Grade graded(const Json& file) const {
        return lessons::grade(lesson_, *start_, *document::fromJson(file, {}));
    }
    static Json& actsOf(Json& file) { return file["journal"]["branches"][0]["acts"]; }
    static std::string errorOf(const lessons::Grade& grade) {
        return grade.error && !grade.solved ? grade.error->message : "it has no error";
    }
    static std::string failuresOf(const Json& file) {
        const auto lesson = lessons::lessonFromJson(file, {});
        if (!lesson) return lesson.error().message;
        std::string all;
        for (const lessons::Finding& finding : lessons::check(*lesson))
            if (finding.level == lessons::Finding::Level::Failed) all += finding.says.text();
        return all;
    }

    lessons::Lesson lesson_;
    std::unique_ptr<lessons::Start> start_;

private Q_SLOTS:
    void initTestCase() {
        auto lesson = lessons::readLesson(sample("format-1.maqueta-lesson"), "sample");
        QVERIFY2(lesson.ok(), lesson ? "" : lesson.error().text().c_str());
        lesson_ = *std::move(lesson);
        start_ = std::make_unique<lessons::Start>(*lessons::startOf(lesson_));
        qInfo("seed %d", static_cast<int>(lesson_.stage.cluster.seed));
        QCOMPARE(start_->performance.beats.at(0).rest.in(lessons::Language::Spanish),
                 "Its labels are {app} and a hash.");
    }

    void aGoalThatMustLastCountsFromTheGoalThatItNeeds() {
        const lessons::Grade early = graded(handIn({at(40, three)}, 60));
        QVERIFY(early.goals[0].met && !early.goals[1].met && !early.solved);
        const lessons::Grade later = graded(handIn({at(40, three)}, 90));
        QVERIFY(later.solved);
        QCOMPARE((later.goals[1].since - later.goals[0].since).ns, sim::seconds(30).ns);
        QCOMPARE(later.name, "Seat 3");
        QCOMPARE(later.steps.size(), 1U);
    }

    void aBrokenRuleStaysBrokenAndNamesItsAct() {
        const lessons::Grade grade = graded(handIn({at(5, none), at(20, three)}));
        QVERIFY(grade.goals[0].met && grade.goals[1].met && !grade.solved);
        QCOMPARE(grade.brokenRules, 1U);
        QCOMPARE(grade.breaches.front().act, grade.steps.front().number);
        QVERIFY(grade.breaches.front().failures > 30);
        QVERIFY(grade.breaches.back().to < grade.turn + sim::seconds(45));
    }

    void theVerdictDoesNotDependOnHowTimeIsSliced() {
        const lessons::Exercise exercise = lesson_.exercise.value_or(lessons::Exercise{});
        const auto run = [&](sim::Duration slice) {
            lessons::Referee referee(exercise, start_->world);
            for (const auto& [second, act] : {std::pair(5, none), {20, three}, {70, three}}) {
                const sim::Time to = start_->performance.turn + sim::seconds(second);
                while (referee.world().now() < to) {
                    referee.runTo(std::min(to, referee.world().now() + slice));
                    referee.standings();
                }
                if (!referee.act(*document::interventionFromJson(Json::parse(act)), 9)) break;
            }
            return referee.standings();
        };
        const lessons::Standings whole = run(sim::minutes(5));
        const lessons::Standings sliced = run(sim::milliseconds(37));
        QVERIFY(!whole.breaches.empty() && whole.breaches == sliced.breaches);
        QCOMPARE(whole.goals[1].state, lessons::Standing::State::Met);
        QCOMPARE(whole.goals[1].since.ns, sliced.goals[1].since.ns);
    }

    void nothingThatAFileClaimsIsBelieved() {
        const Json solved = handIn({at(5, three)});
        Json emptied = solved; // It keeps the save point of a solved cluster.
        actsOf(emptied).erase(actsOf(emptied).size() - 1);
        QVERIFY(!graded(emptied).error && !graded(emptied).goals[0].met);

        Json easyStart = handIn({});
        actsOf(easyStart).back()["replicas"] = 3;
        QVERIFY(!graded(easyStart).error && !graded(easyStart).goals[0].met);

        Json easyGoal = handIn({});
        easyGoal["handIn"]["lesson"]["exercise"]["goals"][0]["expect"]["count"] = 2;
        QVERIFY(errorOf(graded(easyGoal)).starts_with("it is of another version"));

        Json forbidden = solved;
        Json& last = actsOf(forbidden).back();
        last = {{"act", "heal-everything"}, {"atNs", last["atNs"]}, {"number", last["number"]}};
        QVERIFY(errorOf(graded(forbidden)).find("Not in this exercise") != std::string::npos);

        Json lostNode = solved;
        actsOf(lostNode).back().update({{"act", "delete"}, {"kind", "no"}, {"name", "worker-1"}});
        actsOf(lostNode).back().erase("replicas");
        QVERIFY(errorOf(graded(lostNode)).find("the machines stay") != std::string::npos);

        Json foreign = solved;
        foreign["handIn"]["lesson"]["id"] = "other";
        QCOMPARE(errorOf(graded(foreign)), "it is of another exercise: other");

        Json endless = solved;
        endless["cursorNs"] = sim::minutes(600).ns;
        QVERIFY(errorOf(graded(endless)).find("6 hours") != std::string::npos);
    }

    void correctedWordsAreTheSameVersion() {
        Json file = handIn({at(5, three)});
        file["handIn"]["lesson"]["exercise"]["task"] = "It had a slip.";
        QVERIFY(graded(file).solved);
    }

    void aHandInOfAnotherModelGetsPodsOfThisOne() {
        Json file =
            handIn({at(5, three),
                    at(30, R"({"act": "exec", "pod": "{pod.default/web}", "command": ["true"]})")});
        QCOMPARE(file["handIn"]["pods"].size(), 1U);
        const QString pod = QString::fromStdString(file["handIn"]["pods"].begin().key());
        file["model"] = 5;
        file = Json::parse(
            QString::fromStdString(file.dump()).replace(pod, "web-7c9d-zzzzz").toStdString());
        QVERIFY(graded(file).solved);
        file["handIn"]["pods"]["web-7c9d-zzzzz"] = "default/gone#1";
        QVERIFY(errorOf(graded(file)).starts_with("not checked: "));
    }

    void theSampleHandInOfFormat1IsStillSolved() {
        const lessons::Grade grade = graded(Json::parse(sample("format-1.maqueta")));
        QVERIFY2(grade.solved, errorOf(grade).c_str());
        QCOMPARE(grade.name, "Asiento nº 1");
        QCOMPARE(grade.hints.size(), 1U);
        QVERIFY(grade.answers.at(0).right);
    }

    void theCheckFindsWhatIsWrongWithAnExercise_data() {
        QTest::addColumn<QString>("place");
        QTest::addColumn<QString>("value");
        QTest::addColumn<QString>("says");
        const auto row = [](const char* place, const char* value, const char* says) {
            QTest::newRow(place) << place << value << says;
        };
        row("/exercise/solution/acts/0/do/replicas", "4", "Your solution fails: goal 1 is not met");
        row("/exercise/goals/0/expect/count", "2", "Doing nothing solves it");
        row("/exercise/mistakes/0/acts/0/do/replicas", "2", "Mistake 1 solves the exercise");
        row("/exercise/tools", R"(["machines"])", "Not in this exercise");
        row("/beats/0/when/object", R"("Pod default/api-*")",
            "sentence 1: its moment does not come");
        row("/exercise/goals/0/needs", "1", "goals 1: needs must lie between 0 and 0");
        row("/exercise/rules/0/expect/for", R"("3s")", "a rule holds all the time");
        row("/stage/topology", "[7]", "machine 1");
        row("/format", "4", "open it with a newer Maqueta");
    }
    void theCheckFindsWhatIsWrongWithAnExercise() {
        QFETCH(QString, place);
        QFETCH(QString, value);
        QFETCH(QString, says);
        Json file = sampleJson();
        file[Json::json_pointer(place.toStdString())] = Json::parse(value.toStdString());
        const QString found = QString::fromStdString(failuresOf(file));
        QVERIFY2(found.contains(says), qPrintable(found));
    }

    void theSampleItselfPassesTheCheck() { QCOMPARE(failuresOf(sampleJson()), ""); }
};

MAQUETA_TEST(ExerciseTest)
#include "exercise_test.moc"
