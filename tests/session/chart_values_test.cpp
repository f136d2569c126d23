// What the charts plot equals a count of our own, from a second run of the same actions.
#include "api/view/cluster_view.h"
#include "app/playback/charts/chart_maker.h"
#include "seeded.h"
#include "session/player_stage.h"
#include "test_program.h"
#include "views/charts/chart_export.h"
#include "views/charts/chart_painter.h"

using namespace maqueta;

class ChartValuesTest : public tests::PlayerStage {
    Q_OBJECT

    using Scope = views::ChartScope;
    using Counts = std::map<QString, double>; // By the name of a line. What is unknown is missing.

    struct MessageCounter final : cluster::Observer {
        void onBeat(const cluster::Beat&) override {}
        bool wantsTransits() const override { return true; }
        void onTransit(const cluster::Transit& message) override { ++sent[message.kind]; }
        std::map<cluster::TransitKind, double> sent;
    };

    static app::Player withVisitors(int seed, int replicas, int rate) {
        const base::Json service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
        document::Document document = cluster(std::uint64_t(seed));
        document.journal.add(
            at(20),
            cluster::ApplyObjects{
                {tests::Story::deployment("web", replicas, "100m", "64Mi"), service}, "web"});
        document.journal.add(at(40.5), visitors(rate));
        document.cursor = at(60.5);
        return {document, {}};
    }
    static cluster::SetVisitors visitors(int rate) {
        return {.to = "service/default/web", .perSecond = rate};
    }
    static void actAndRun(app::Player& player, const cluster::Intervention& action, int seconds) {
        QVERIFY(player.actions().act(action, {player.moment()->frame.movieMs, now(player)}).ok);
        player.seek(now(player) + sim::seconds(seconds));
        ticksToRun(player);
    }

    static void countPods(const cluster::World& world, Counts& counts) {
        for (const char* name :
             {"Ready", "waiting", "starting", "not ready", "new (revision 2)", "old (revision 1)"})
            counts[name] = 0;

        const api::ClusterView view(world.storeRoot());
        for (const api::Pod* pod : view.all<api::Pod>("default")) {
            if (pod->finished()) continue;
            counts["CPU, millicores/requested"] += 100;
            counts["Memory, MiB/requested"] += 64;
            if (pod->meta.deletionTime) continue;

            if (pod->ready()) {
                const bool isNew = pod->spec->containers[0].image == "nginx:1.28";
                ++counts["Ready"];
                ++counts[isNew ? "new (revision 2)" : "old (revision 1)"];
            } else if (pod->status.phase == api::PodPhase::Pending) {
                ++counts[pod->nodeName.empty() ? "waiting" : "starting"];
            } else {
                ++counts["not ready"];
            }
        }
    }

    static Counts levelsOf(const cluster::World& world) {
        Counts counts;
        countPods(world, counts);

        const cluster::Picture picture = cluster::pictureOf(world);
        counts["running"] = 0;
        for (const cluster::PodPicture& pod : picture.pods)
            if (pod.running && !pod.system) ++counts["running"];
        for (const cluster::WorkloadPicture& workload : picture.workloads) {
            counts["Ready pods/desired"] = workload.wanted;
            counts["least allowed"] = std::ceil(0.75 * workload.wanted);
        }
        for (const cluster::AutoscalerPicture& scaler : picture.autoscalers) {
            counts.insert({{"at least", 4}, {"at most", 9}, {"target", 50}});
            if (scaler.replicas > 0) counts["current"] = scaler.replicas;
            if (scaler.wanted > 0) counts["Replicas/desired"] = scaler.wanted;
            if (!scaler.use.empty()) counts["measured"] = std::stoi(scaler.use);
        }
        return counts;
    }

    void recount(const app::Player& player) {
        using enum cluster::TransitKind;
        const document::Document document = player.document();
        history::History again(document.topology, {}, document.seed);
        again.adopt(document.journal);

        MessageCounter messages;
        for (int second = 0; at(second) <= now(player); ++second) {
            again.advance(at(second), nullptr, &messages);
            levels_[second] = levelsOf(again.world());
            totals_[second] = {{"requests", messages.sent[Request]},
                               {"watch events", messages.sent[Watch]},
                               {"replication", messages.sent[Replication]},
                               {"votes", messages.sent[Vote]},
                               {"answered", 0},
                               {"failed", 0}};
            for (const cluster::VisitorGroup& group : again.world().traffic()->groups) {
                totals_[second]["answered"] += double(group.all.answered);
                totals_[second]["failed"] += double(group.all.refused + group.all.timedOut);
            }
        }
    }

    void compareLine(const QString& lane, const views::ChartLine& line) {
        // The API has no latencies and no use. usage_test.cpp checks the use.
        if (QStringList{"median", "p99", "to commit", "used"}.contains(line.name)) return;

        const QString path = lane + '/' + line.name;
        for (const auto& [from, to, value] : line.curve) {
            const QByteArray where =
                QString("%1 is %2 at %3").arg(path).arg(value).arg(from).toUtf8();
            if (totals_[0].contains(line.name)) {
                const double count = totals_[int(to)][line.name] - totals_[int(from)][line.name];
                QVERIFY2(std::abs(value * (to - from) - count) < 1e-6, where);
                continue;
            }
            for (int second = int(from); second < std::max(to, from + 1); ++second) {
                const Counts& counts = levels_[second];
                const auto found = counts.find(counts.contains(path) ? path : line.name);
                QVERIFY2(found != counts.end() && std::abs(found->second - value) < 1e-3, where);
            }
        }
    }

    static void checkWords(const views::ChartData& chart, QSize size) {
        std::vector<views::Written> words;
        QImage image(size, QImage::Format_RGB32);
        QPainter painter(&image);
        const views::Look look{.words = &words};
        views::Drawing drawing(painter, look);
        views::drawChart(drawing, chart, views::layOutChart(chart, size));

        for (const views::Written& word : words) {
            QCOMPARE(word.shown, word.wanted);
            QVERIFY2(word.px >= 15 && QRectF(image.rect()).contains(word.ink),
                     qPrintable(word.shown));
            for (const views::Written& other : words)
                QVERIFY2(&word == &other || !word.ink.intersects(other.ink),
                         qPrintable(word.shown + " on " + other.shown));
        }
    }

    // Checks every chart of this moment, and returns the lanes of its story.
    std::vector<views::ChartLane> checkedLanes(app::Player& player) {
        recount(player);
        const auto moment = player.moment();
        for (const Scope scope : {Scope::Story, Scope::Selection, Scope::Autoscaler,
                                  Scope::ControlPlane, Scope::WholeRun}) {
            const auto chart = app::chartOf(*moment, {scope, {"Deployment", "default", "web"}});
            for (const views::ChartLane& lane : chart.lanes)
                for (const views::ChartLine& line : lane.lines) compareLine(lane.title, line);
            for (const QSize size : {QSize(1166, 280), QSize(560, 480)}) checkWords(chart, size);
        }
        return app::chartOf(*moment, {}).lanes;
    }

    std::map<int, Counts> levels_; // By second.
    std::map<int, Counts> totals_;

private Q_SLOTS:
    void anUpdateAnOutageAndAnAutoscaler_data() { tests::addSeeds(3); }
    void anUpdateAnOutageAndAnAutoscaler() {
        QFETCH(int, seed);
        const int replicas = 4 + seed % 4;
        app::Player player = withVisitors(seed, replicas, int(tests::rngOfRow().between(20, 60)));

        actAndRun(player, cluster::SetImage{.name = "web", .container = {}, .image = "nginx:1.28"},
                  60);
        const auto update = checkedLanes(player);
        QCOMPARE(update.at(0).lines.at(0).curve.back().value, replicas);
        QCOMPARE(update.at(1).subtitle, QString("never below %1").arg(replicas - 1));

        actAndRun(player, powerCut(), 400);
        const auto outage = checkedLanes(player);
        int failed = 0;
        for (const views::ChartArea& area : outage.at(0).areas)
            failed += area.figure.section(' ', 0, 0).toInt();
        QCOMPARE(failed, totals_[520]["failed"] -
                             totals_[int(outage.at(0).lines.at(0).curve.front().from)]["failed"]);
        QVERIFY(failed > 0 && views::valueAt(outage.at(0).lines.at(1).curve, 300) == 0);
        QVERIFY(views::valueAt(outage.at(1).lines.at(0).curve, 300).value_or(replicas) < replicas);

        const base::Json scaler = base::Json::parse(R"({"apiVersion": "autoscaling/v2",
            "kind": "HorizontalPodAutoscaler", "metadata": {"name": "web"}, "spec": {
            "minReplicas": 4, "maxReplicas": 9,
            "scaleTargetRef": {"apiVersion": "apps/v1", "kind": "Deployment", "name": "web"},
            "metrics": [{"type": "Resource", "resource": {"name": "cpu",
            "target": {"type": "Utilization", "averageUtilization": 50}}}]}})");
        actAndRun(player, cluster::ApplyObjects{{scaler}, "autoscaler"}, 40);
        actAndRun(player, visitors(600), 60);
        const auto load = checkedLanes(player);
        QCOMPARE(load.at(1).title, "Load per pod");
        QVERIFY(!load.at(1).areas.empty());
    }

    void aComparedBranchSharesTheLanes() {
        app::Player player = withVisitors(1, 4, 10);
        actAndRun(player, scale(6), 30);
        player.seek(at(55));
        actAndRun(player, scale(2), 30);
        QVERIFY(player.branches().compareWith(0).ok);

        const views::ChartLane pods = app::chartOf(*player.moment(), {}).lanes.at(0);
        QCOMPARE(pods.lines.front().curve.back().value, 2);
        QCOMPARE(pods.lines.back().curve.back().value, 6);
    }

    void eachComparedBranchHasItsOwnLoss() {
        app::Player player = withVisitors(1, 4, 50);
        const auto lossAfter = [&](const cluster::Intervention& action) {
            actAndRun(player, action, 90);
            const auto visitors = player.moment()->frame.picture->visitors.front();
            return QString("failed visits: %1").arg(visitors.timedOut + visitors.refused);
        };
        const QString ofPowerCut = lossAfter(cluster::PowerOff{"worker-1"});
        player.seek(at(55));
        const QString ofScaling = lossAfter(scale(2));
        QVERIFY(ofPowerCut != ofScaling);
        QVERIFY(player.branches().compareWith(0).ok);

        QStringList losses;
        for (const views::ChartLane& lane : app::chartOf(*player.moment(), {}).lanes)
            if (lane.subtitle.startsWith("failed")) losses << lane.subtitle;
        QCOMPARE(losses, QStringList({ofScaling, ofPowerCut}));
    }

    void namesStayText() {
        views::ChartData chart;
        chart.title = "<b>&";
        chart.lanes = {{"=1+1", "<i>", {{"@a,\"b", {{0, 1, 2.5}}}}}};

        QVERIFY(views::chartFile(chart, "csv").contains("\"'=1+1 (<i>)\",\"'@a,\"\"b\",0,1,2.5"));
        const QByteArray svg = views::chartFile(chart, "svg");
        QVERIFY(svg.contains("&lt;i&gt;") && !svg.contains("<b>"));
    }
};

MAQUETA_TEST(ChartValuesTest)
#include "chart_values_test.moc"
