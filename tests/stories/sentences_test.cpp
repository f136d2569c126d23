// Lists say a beat by a template, in any language. The trace keeps its own words, because they are
// part of a run's fingerprint; the template has to tell the same facts.
#include "diagram/text/sentences.h"
#include "story/conclusion.h"
#include "story/teller.h"
#include "trace/beat_object.h"

#include "stories/story.h"
#include "test_program.h"

#include <QRegularExpression>

#include <set>
#include <sstream>

using namespace maqueta;

namespace {

std::string said(const cluster::Beat& beat) {
    const std::string* act = beat.field("sentence");
    const std::string* around = beat.field("around");
    const std::string inner =
        base::fillSentence(act ? act->c_str() : diagram::sentenceOf(beat),
                           [&](std::string_view n) { return cluster::valueOf(n, beat); });
    return around ? base::fillSentence(*around, [&](std::string_view) { return inner; }) : inner;
}

cluster::MachineSpec machine(cluster::Role role) {
    cluster::MachineSpec spec;
    spec.role = role;
    return spec;
}

} // namespace

class SentencesTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    // A life with a bit of everything in it.
    void initTestCase() {
        story_.boot();
        story_.deploy("web", 4);
        story_.act(cluster::SaveSnapshot{});
        QVERIFY(story_.runUntilAvailable("web", 4));
        story_.act(cluster::ScaleObject{.name = "web", .replicas = 5});
        story_.act(cluster::SetImage{"Deployment", "default", "web", "", "web:v2"});
        story_.act(cluster::ScaleObject{.name = "nobody", .replicas = 2});
        story_.act(cluster::Cordon{.node = "worker-2"});
        story_.run(sim::seconds(40));
        story_.act(cluster::Cordon{.node = "worker-2", .unschedulable = false});
        story_.deploy("giant", 1, "64");
        story_.act(
            cluster::CrashProcess{"control-plane-2", cluster::ProcessKind::ApiServer, false});
        story_.act(cluster::PowerOff{"worker-4"});
        story_.run(sim::seconds(60));
        const std::string leader = story_.etcdLeaderMachine();
        story_.act(cluster::PowerOff{leader});
        story_.run(sim::minutes(6));
        story_.act(cluster::PowerOn{"worker-4"});
        story_.act(cluster::PowerOn{leader});
        story_.act(cluster::AddMachine{machine(cluster::Role::ControlPlane)});
        story_.act(cluster::AddMachine{machine(cluster::Role::Worker)});
        story_.run(sim::minutes(1));
        story_.act(cluster::PullCable{"worker-1"});
        story_.act(cluster::CutNetwork{{"worker-2"}, {"control-plane-2", "control-plane-3"}, true});
        story_.run(sim::minutes(1));
        story_.act(cluster::HealNetwork{});
        story_.act(cluster::RemoveMachine{"worker-3"});
        for (const cluster::FaultInfo& fault : cluster::allFaults())
            if (fault.kind != cluster::FaultKind::LostDisk &&
                fault.kind != cluster::FaultKind::CorruptLog)
                story_.act(cluster::InjectFault{{.kind = fault.kind,
                                                 .machine = "control-plane-3",
                                                 .process = cluster::ProcessKind::Scheduler}});
        story_.run(sim::seconds(20));
        story_.act(cluster::HealEverything{});
        story_.act(cluster::DeleteObject{"Deployment", "default", "web", {}});
        story_.run(sim::minutes(1));
        story_.act(cluster::RestoreSnapshot{1});
        story_.run(sim::minutes(2));
    }

    void aTemplateTellsEveryNameAndNumberThatTheTraceTells() {
        for (const cluster::Beat& beat : story_.beats()) {
            const std::string sentence = said(beat);
            const std::string both = beat.text + " | " + sentence;
            if (beat.field("sentence")) QCOMPARE(sentence, beat.text);
            std::istringstream words(beat.text);
            for (std::string word; words >> word;) {
                while (word.ends_with(',') || word.ends_with(':')) word.pop_back();
                if (word.find_first_of("0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZ") != std::string::npos)
                    QVERIFY2(sentence.find(word) != std::string::npos, both.c_str());
            }
        }
    }

    void noSentenceHasAGapOrAPluralBehindOne() {
        const QRegularExpression wrong(
            "  |\\{[a-z]+[}|]|\\(\\)|(?<![0-9.-])1 (pods|votes|nodes|members)");
        story::Teller teller;
        for (const cluster::Beat& beat : story_.beats()) {
            std::vector<std::string> all{said(beat)};
            if (teller.see(beat) == story::Teller::News::Step) {
                const story::Step& step = *teller.story()->steps.back();
                for (const auto* words : {&step.title, &step.says, &step.why, &step.label})
                    all.push_back(words->text());
            }
            for (const std::string& one : all)
                QVERIFY2(!wrong.match(one.c_str()).hasMatch(), one.c_str());
        }
    }

    void everyActGetsACaptionAtOnce() {
        const cluster::Picture now = story_.picture();
        story::Teller teller;
        for (const cluster::Beat& beat : story_.beats()) {
            if (const auto last = teller.story(); last && beat.kind == cluster::BeatKind::Acted)
                QVERIFY2(!last->steps.empty() || !story::conclusionOf(*last, now).says.empty(),
                         last->action->text.c_str());
            teller.see(beat);
        }
    }

    void noBeatHasToBeSaidByTheTraceAlone() {
        for (const cluster::Beat& beat : story_.beats())
            if (!beat.field("sentence"))
                QVERIFY2(std::string_view(diagram::sentenceOf(beat)) != "{text}",
                         std::string(text(beat.kind)).c_str());
    }

    void manyKindsOfBeatsWereSaid() {
        std::set<cluster::BeatKind> kinds;
        for (const cluster::Beat& beat : story_.beats()) kinds.insert(beat.kind);
        QVERIFY2(kinds.size() >= 40, std::to_string(kinds.size()).c_str());
    }

private:
    tests::Story story_;
};

MAQUETA_TEST(SentencesTest)
#include "sentences_test.moc"
