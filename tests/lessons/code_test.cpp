// A teacher's lesson shows its manifest, its commands and their output, and never a Secret.
#include "base/strings.h"
#include "code/command.h"
#include "code/folding.h"
#include "code/manifest_panel.h"
#include "lessons/performance.h"
#include "test_program.h"
#include "yaml/yaml.h"

#include <QTest>

using namespace maqueta;

namespace {

const char* const library = R"({
  "format": 2, "keepsManifest": true, "id": "library", "title": "A library", "subject": "workloads",
  "stage": {"seed": 5, "controlPlanes": 1, "workers": 2, "objects": [
    {"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "key"},
     "stringData": {"word": "open-sesame"}},
    {"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": "books"},
     "spec": {"replicas": 2, "selector": {"matchLabels": {"app": "books"}},
      "template": {"metadata": {"labels": {"app": "books"}}, "spec": {"containers": [
                {"name": "shelf", "image": "nginx:1.27",
         "envFrom": [{"secretRef": {"name": "key"}}]}]}}}}]},
  "acts": [
    {"after": "plain", "afterMs": 100, "do": {"act": "scale", "name": "books", "replicas": 3}},
    {"after": "table", "afterMs": 100, "do": {"act": "exec", "pod": "{pod.default/books}",
     "command": ["sh"], "stdin": true, "tty": true, "session": "one"}},
    {"after": "table", "afterMs": 900, "do": {"act": "type", "pod": "{pod.default/books}",
     "session": "one", "text": "echo it is $word\n"}}],
  "beats": [
    {"id": "plain", "afterMs": 500, "bold": "Two pods."},
    {"id": "scaled", "when": {"kind": "Acted"}, "bold": "You write replicas: 3.",
     "manifest": "object Deployment default/books", "marks": ["/spec/replicas"]},
    {"id": "table", "when": {"kind": "PodReady"}, "laterMs": 500, "bold": "The new pod.",
     "eye": ["pod default/{object}"], "command": "kubectl get pods -o wide"},
    {"id": "typed", "after": "table", "afterMs": 3000, "bold": "It has the word.",
     "manifest": "object Secret default/key"},
        {"id": "other", "after": "typed", "afterMs": 500, "bold": "Elsewhere.",
     "subject": "traffic"}]})";

QString textOf(const code::Excerpt& excerpt) {
    QStringList lines;
    for (const code::ShownLine& line : excerpt.lines)
        lines << QString::fromStdString(line.text).trimmed() + (line.hidesMore ? "…" : "");
    return lines.join('|').simplified();
}

} // namespace

class CodeTest : public QObject {
    Q_OBJECT

    lessons::Lesson lesson_;
    lessons::Performance performance_;

    const code::Code& step(std::size_t number) const {
        return performance_.beats.at(number - 1).code;
    }

private Q_SLOTS:
    void initTestCase() {
        qInfo("seed 5");
        const auto lesson = lessons::readLesson(library, "library");
        QVERIFY2(lesson.ok(), lesson.ok() ? "" : lesson.error().text().c_str());
        const auto performance = lessons::perform(*lesson);
        QVERIFY2(performance.ok(), performance.ok() ? "" : performance.error().text().c_str());
        lesson_ = *lesson;

        performance_ = *performance;
    }

    void anActionShowsItsCommandAndTheManifestThatItSends() {
        QVERIFY(step(1).command.empty());
        QVERIFY(base::isAmong(std::string("  replicas: 2"), step(1).manifest.lines));

        QCOMPARE(step(2).command.title, "kubectl scale deployment books --replicas=3");
        QCOMPARE(step(2).manifest.lines.at(step(2).manifest.marked.at(0)), "  replicas: 3");
        QCOMPARE(performance_.beats[1].eye.at(0), "object Deployment default/books");
    }

    void aTableMarksTheRowOfThePodThatIsPointedAt() {
        const code::Panel& table = step(3).command;
        QCOMPARE(table.lines.size(), 4U);
        QCOMPARE(table.marked.size(), 1U);
        const std::string_view name = base::wordsOf(table.lines[table.marked[0]]).front();
        QVERIFY(performance_.beats[2].eye.at(0).ends_with(name));
    }

    void aSecretIsMaskedInItsManifestAndInOutput() {
        QCOMPARE(step(4).command.title, "echo it is $word");
        QCOMPARE(base::joined(step(4).command.lines, "|"), "it is ••••••");
        QVERIFY(base::isAmong(std::string("  word: ••••••"), step(4).manifest.lines));

        for (const char* line : {"kubectl create secret generic a --from-literal=k='two words'",
                                 "k create secret generic a --from-literal k=words",
                                 "kubectl create secret docker-registry a --docker-password=words",
                                 R"(kubectl patch secret a -p '{"stringData":{"k":"words"}}')"}) {
            const std::string shown = code::typedLineOf(
                cluster::WriteToContainer{.pod = "p", .session = "s", .bytes = line});
            QVERIFY2(!base::contains(shown, "words") && shown.ends_with("••••••"), shown.c_str());
        }
    }

    void linesTypedInOnePauseKeepTheirOwnOutput() {
        lessons::Lesson paused = lesson_;
        paused.acts.push_back(paused.acts.back());
        paused.acts.back().what["text"] = "printf unended\n";
        paused.beats[2].code.command = "printf unended";
        paused.beats[3].code.command = "echo it is $word";

        const lessons::Performance performance = *lessons::perform(paused);
        QCOMPARE(base::joined(performance.beats[2].code.command.lines, "|"), "unended");
        QCOMPARE(base::joined(performance.beats[3].code.command.lines, "|"), "it is ••••••");
    }

    void aBlockEndsWithItsFieldAndNotWithItsItem() {
        const auto role = base::Json::parse(R"({"kind": "Role", "metadata": {"name": "r"},
            "rules": [{"resources": ["pods"], "verbs": ["get"]}]})");
        QCOMPARE(code::manifestPanel(role, {"/rules/0/resources/*"})->marked.size(), 2U);
        QCOMPARE(code::manifestPanel(role, {"/rules/0/*"})->marked.size(), 4U);
    }

    void allStepsOfAViewHaveOneRoom() {
        for (const std::size_t number : {1U, 2U, 3U, 4U})
            QCOMPARE(step(number).room, performance_.introCode.room);
        QCOMPARE(step(1).room.commandLines, 5U);
        QCOMPARE(step(5), code::Code());

        lessons::Lesson recorded = lesson_;
        recorded.keepsManifest = false;
        const lessons::Performance performance = *lessons::perform(recorded);
        for (std::size_t i = 0; i < performance.beats.size(); ++i)
            QCOMPARE(performance.beats[i].code.room.manifestColumns > 0,
                     !recorded.beats[i].code.manifest.empty());
    }

    void whatALessonLacksIsNamed() {
        lessons::Lesson wrong = lesson_;
        wrong.beats[1].code.marks = {"/spec/replica"};
        QCOMPARE(lessons::perform(wrong).error().message,
                 "sentence 2: books.yaml has no field /spec/replica");

        wrong.beats[1].code.manifest = "object Service default/books";
        QVERIFY(base::contains(lessons::perform(wrong).error().message, "has no \"object Service"));
    }

    void theNewMembersAreWrittenAndReadAgain() {
        const auto again = lessons::lessonFromJson(lessons::toJson(lesson_), {});
        for (std::size_t i = 0; i < lesson_.beats.size(); ++i)
            QCOMPARE(again->beats[i].code, lesson_.beats[i].code);
    }

    void eachMarkedLineOutlastsAnyFolding() {
        code::Panel manifest = step(2).manifest;
        for (std::size_t line = 0; line < manifest.lines.size(); ++line)
            for (std::size_t room = 1; room <= manifest.lines.size(); ++room) {
                manifest.marked = {line};
                const code::Excerpt excerpt = code::foldedManifest(manifest, room);
                QVERIFY(excerpt.lines.size() <= room);
                QCOMPARE(base::findBy(excerpt.lines, &code::ShownLine::isMarked, true)->number,
                         line + 1);
            }

        QCOMPARE(textOf(code::foldedManifest(step(2).manifest, 9)),
                 "apiVersion: apps/v1|kind: Deployment|metadata:|name: books|namespace: "
                 "default|spec:|replicas: 3|"

                 "selector:…|template:…");
    }

    void aTableLosesItsEmptyColumnsFirst() {
        const code::Panel table{
            "get", {"NAME   GATES    NODE", "a      <none>   one", "b      <none>   two"}, {2}};
        const code::Excerpt narrow = code::fittedOutput(table, 3, 15);
        QCOMPARE(textOf(narrow), "NAME NODE|a one|b two");
        QVERIFY(narrow.onlyEmptyColumns);

        const code::Excerpt small = code::fittedOutput(table, 2, 6);
        QCOMPARE(textOf(small), "NAME|b");
        QCOMPARE(std::pair(small.linesLeftOut, small.columnsLeftOut), std::pair(1UL, 2UL));
    }

    void eachLineOfTheEditorMarksTheSameLineOfThePanel() {
        const std::string yaml = "# mine\n" + base::joined(step(2).manifest.lines, "\n");
        const base::Json manifest = maqueta::manifest::parseYaml(yaml, "mine")->front().json;
        for (int line = 0; line < std::ssize(step(2).manifest.lines); ++line) {
            const auto panel =
                code::manifestPanel(manifest, code::pointersOfLines(yaml, line + 1, line + 1));
            QCOMPARE(panel->marked, std::vector{std::size_t(line)});
        }
    }
};

MAQUETA_TEST(CodeTest)
#include "code_test.moc"
#include "yaml/yaml.h"
