// A reopened file says what the original said, or less, and never something else.
#include "session/player_stage.h"

#include "app/picture/film.h"
#include "app/playback/charts/chart_maker.h"
#include "app/playback/open_player.h"
#include "app/storage/document_file.h"
#include "document/shown.h"
#include "seeded.h"
#include "story/conclusion.h"
#include "story/storyboard.h"
#include "test_program.h"
#include "views/canvas/words.h"
#include "views/style/speaking.h"

#include <QDir>

using namespace maqueta;

class ReopenedStories : public tests::PlayerStage {
    Q_OBJECT

    using Outcome = story::Outcome;

    // What the window says of one action, in its row or in the caption.
    struct Said {
        QString title;
        QString brief;
        views::Caption conclusion;

        bool hasVerdict() const { return conclusion.outcome != Outcome::Open; }
        QString text() const {
            return QStringLiteral("%1 | %2 | %3 | %4 | %5")
                .arg(title, brief, conclusion.bold, conclusion.rest)
                .arg(int(conclusion.outcome.value_or(Outcome::Open)));
        }
    };

    static std::map<cluster::RecordSeq, Said> rowsOf(const app::Moment& moment) {
        std::map<cluster::RecordSeq, Said> rows;
        for (const app::JudgedAction& action : moment.actions)
            rows[action.story->action->seq] = {action.title, action.verdict, action.conclusion};
        return rows;
    }

    static std::unique_ptr<app::Player> opened(const document::Document& document) {
        return app::openPlayer(document, tests::configurationOf(document),
                               [](sim::Duration, sim::Duration) { return true; });
    }

    static document::Document reread(const document::Document& document) {
        return *document::fromText(document::toText(document), "saved");
    }

    static std::unique_ptr<app::Player> fromSavedState(const document::Document& kept) {
        return opened(*tests::fromOtherModel(kept));
    }

    static void wait(app::Player& player, std::int64_t seconds) {
        player.seek(now(player) + sim::seconds(seconds));
    }

    static void act(app::Player& player, cluster::Intervention what, std::int64_t seconds) {
        const app::Reply reply = player.actions().act(std::move(what), player.displayed());
        QVERIFY2(reply.ok, qPrintable(reply.text));
        player.pause();
        wait(player, seconds);
    }

    static std::unique_ptr<app::Player> visitedSite(std::uint64_t seed = 5) {
        document::Document document = cluster(seed);
        document.topology = cluster::makeTopology(3, 3);
        const base::Json service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
        auto player = std::make_unique<app::Player>(
            document, std::vector{tests::Story::deployment("web", 3, "100m", "64Mi"), service},
            "web", at(40));
        act(*player, cluster::SetVisitors{.to = "service/default/web", .perSecond = 10}, 20);
        return player;
    }

    static cluster::Intervention randomAction(sim::Rng& rng) {
        const std::string worker = "worker-" + std::to_string(1 + rng.below(3));
        const std::string plane = "control-plane-" + std::to_string(1 + rng.below(3));
        const std::vector<cluster::Intervention> all{
            cluster::PowerOff{worker},
            cluster::PowerOff{plane},
            cluster::PullCable{worker},
            cluster::HealEverything{},
            cluster::CrashProcess{plane, cluster::ProcessKind::Scheduler},
            cluster::Drain{worker},
            cluster::Cordon{worker, false},
            scale(int(rng.below(8))),
            scale(200),
            cluster::ScaleObject{.name = "absent"},
            cluster::SetImage{.name = "web", .container = {}, .image = "web:v2"},
            cluster::SetImage{.name = "web", .container = {}, .image = "web:missing"},
            cluster::AddMachine{{.name = {}, .role = cluster::Role::Worker, .zone = {}}},
            cluster::SaveSnapshot{},
            cluster::RestoreSnapshot{.snapshot = 1},
            cluster::SendRequest{.pod = {}, .workload = {}, .to = "service/default/web"}};
        return all.at(rng.below(all.size()));
    }

    // QCOMPARE would cut the texts before they differ.
    static void compareTexts(const Said& said, const Said& again) {
        QVERIFY2(again.text() == said.text(),
                 qPrintable("\nsaid:  " + said.text() + "\nagain: " + again.text()));
    }

    static void compareRow(const Said& said, const Said& again) {
        QCOMPARE(again.title, said.title);
        if (said.hasVerdict())
            compareTexts(said, again);
        else
            QCOMPARE(again.brief, noVerdict());
    }

    static void compareWithSavedState(const app::Moment& original, const app::Moment& reopened) {
        const auto before = rowsOf(original);
        const auto after = rowsOf(reopened);
        QCOMPARE(after.size(), before.size());
        for (const auto& [action, said] : before) compareRow(said, after.at(action));

        const Said caption{{}, {}, original.conclusion};
        const Said again{{}, {}, reopened.conclusion};
        if (caption.hasVerdict())
            compareTexts(caption, again);
        else
            QCOMPARE(again.conclusion.outcome, Outcome::Ended);
    }

    static std::ptrdiff_t conclusionsIn(const app::Moment& moment) {
        return std::ranges::count_if(moment.actions, [](const app::JudgedAction& action) {
            return action.conclusion.outcome != Outcome::Open;
        });
    }

    static QString noVerdict() { return views::sentenceText({"No verdict"}); }

    // However long it runs on, a row keeps its words or has no verdict. What was met stays met.
    static void checkLater(const app::Moment& original, app::Player& reopened) {
        wait(reopened, 90);
        const auto later = rowsOf(*reopened.moment());
        for (const auto& [action, said] : rowsOf(original)) {
            const Said& again = later.at(action);
            if (again.brief == noVerdict() && said.conclusion.outcome != Outcome::Met) continue;
            QCOMPARE(again.brief, said.brief);
            QCOMPARE(again.conclusion.bold, said.conclusion.bold);
            QCOMPARE(again.conclusion.outcome, said.conclusion.outcome);
        }
    }

private Q_SLOTS:
    void anOutageKeepsItsLostVisitsInBothLanguages() {
        const auto player = visitedSite();
        act(*player, powerCut(), 8 * 60);
        const views::Caption original = player->moment()->frame.caption;
        QVERIFY2(original.rest.contains("visits failed for"), qPrintable(original.rest));

        const auto reopened = fromSavedState(player->documentToKeep());
        QCOMPARE(reopened->moment()->frame.caption, original);

        wait(*reopened, 120);
        QCOMPARE(reopened->moment()->frame.caption.rest,
                 original.rest + " That was the result at 09:00.");
        const views::Speaking spanish("es");
        QVERIFY(reopened->moment()->frame.caption.rest.contains("de las visitas falló durante"));
    }

    void aFileSavedAtAnyMomentSaysTheSameOrLess_data() {
        tests::addSeeds(tests::quickOrLong(2, 30));
        QTest::newRow("an outage lasts") << 4405;
        QTest::newRow("a row settles between a beat and an action") << 4415;
    }
    void aFileSavedAtAnyMomentSaysTheSameOrLess() {
        sim::Rng rng = tests::rngOfRow();
        auto player = visitedSite(rng.below(1000));

        std::ptrdiff_t conclusions = 0;
        for (int round = 0; round < 8; ++round) {
            static_cast<void>(player->actions().act(randomAction(rng), player->displayed()));
            player->pause();
            const std::array longest{2, 30, 400};
            wait(*player, 1 + std::int64_t(rng.below(std::uint64_t(longest.at(rng.below(3))))));

            const views::Speaking language(rng.below(2) == 0 ? "en" : "es");
            const auto original = player->moment();
            const document::Document kept = player->documentToKeep();
            auto resumed = fromSavedState(kept);
            conclusions += conclusionsIn(*original);
            compareWithSavedState(*original, *resumed->moment());
            checkLater(*original, *resumed);

            if (round == 3) player = std::move(resumed); // The rest is saved from a reopened file.
            if (round % 4 != 2) continue;
            const auto replayed = rowsOf(*opened(reread(kept))->moment());
            for (const auto& [action, said] : rowsOf(*original))
                compareTexts(said, replayed.at(action));
        }
        QVERIFY(conclusions > 8);
    }

    void aConclusionOutlivesItsBeats() {
        const auto player = visitedSite();
        act(*player, cluster::SaveSnapshot{}, 5);
        for (const int replicas : {90, 0, 90, 0, 90, 3}) act(*player, scale(replicas), 60);

        const auto reopened = fromSavedState(player->documentToKeep());
        const auto original = player->moment();
        QVERIFY(reopened->history().beats().front().seq >
                original->actions.at(1).story->action->seq);
        QCOMPARE(conclusionsIn(*original), 8);
        compareWithSavedState(*original, *reopened->moment());
    }

    void anObstacleIsNotRepeatedAfterItsRepair() {
        const auto player = visitedSite();
        act(*player, powerCut("control-plane-1"), 30);
        act(*player, powerCut("control-plane-2"), 60);
        const auto reopened = fromSavedState(player->documentToKeep());
        QCOMPARE(reopened->moment()->actions.back().conclusion.outcome, Outcome::Failed);

        act(*reopened, cluster::HealEverything{}, 120);
        const auto healed = reopened->moment();
        QCOMPARE(healed->actions.at(2).verdict, noVerdict());
        QCOMPARE(healed->conclusion.outcome, Outcome::Met);
    }

    void anOlderFileHasNoVerdictAndNoWait() {
        const QDir samples(tests::sourcePath("tests/data/documents"));
        int rows = 0;
        for (const QFileInfo& file : samples.entryInfoList({"*.maqueta"})) {
            const auto document = app::loadDocument(file.filePath().toStdString());
            const history::SavePoint* begin = document ? document->journal.begin() : nullptr;
            if (!begin || begin->stories) continue;

            const auto moment = opened(*document)->moment();
            QVERIFY2(!moment->conclusion.rest.contains("kubectl waits"),
                     qPrintable(file.fileName()));
            for (const app::JudgedAction& action : moment->actions) {
                if (!moment->unknownPast.contains(*action.story->action)) continue;
                QCOMPARE(action.verdict, noVerdict());
                ++rows;
            }
        }
        QVERIFY(rows > 10);
    }

    void aLaterVersionReadsTheSavedWords() {
        auto document = app::loadDocument(tests::documentPath("concluded.maqueta"));
        QVERIFY(document);
        const auto player =
            document->journal.begin() ? opened(*document) : fromSavedState(*document);

        const views::Caption caption = player->moment()->frame.caption;
        QCOMPARE(caption.outcome, Outcome::Met);
        QVERIFY2(caption.rest.contains("Visits failed for"), qPrintable(caption.rest));
    }

    void nothingIsDrawnOfAnUnknownPast() {
        const auto player = visitedSite();
        act(*player, cluster::SaveSnapshot{}, 5);
        act(*player, powerCut(), 8 * 60);
        const document::Document saved = *tests::fromOtherModel(player->documentToKeep());
        const auto reopened = opened(saved);
        const std::string reason =
            "the run before 09:05 cannot be drawn, because another version of Maqueta made it";
        const auto storyboard = [&] {
            return app::storyboardOf(reopened->history(), reopened->moment()->frame);
        };

        QCOMPARE(storyboard().error().message, reason);
        QCOMPARE(app::filmPlayer(saved, {.wholeStory = true}).error().message, reason);
        for (const views::ChartScope scope :
             {views::ChartScope::Story, views::ChartScope::WholeRun})
            QVERIFY(app::chartOf(*reopened->moment(), {scope}).refusal.contains(reason.c_str()));

        // An action at the very save point is seen beside the cluster without it.
        act(*reopened, powerCut("worker-2"), 60);
        QVERIFY((*storyboard())->panels.front().picture->machine("worker-2")->on);
        const views::ChartData chart = app::chartOf(*reopened->moment(), {});
        QVERIFY(chart.refusal.isEmpty() && !chart.lanes.empty());
        QCOMPARE(chart.from, 545);

        // The story of a restore begins with its snapshot.
        act(*reopened, cluster::RestoreSnapshot{.snapshot = 1}, 60);
        QCOMPARE(storyboard().error().message, reason);
    }
};

MAQUETA_TEST(ReopenedStories)
#include "reopened_stories_test.moc"
