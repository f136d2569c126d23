// Names as real clusters have them are whole on every board, in a window and on a projector.
#include "test_program.h"
#include "tests/views/canvas_stage.h"
#include "views/style/drawing.h"

using namespace maqueta;

class NamesTest : public QObject {
    Q_OBJECT

    static void deployWithServices(tests::Stage& stage, const QStringList& names, int replicas) {
        stage.story().boot();
        for (const QString& each : names) {
            const std::string name = each.toStdString();
            const base::Json service = {
                {"apiVersion", "v1"},
                {"kind", "Service"},
                {"metadata", {{"name", name}}},
                {"spec",
                 {{"selector", {{"app", name}}}, {"ports", base::Json::array({{{"port", 80}}})}}}};
            stage.story().deploy(name, replicas, "50m");
            stage.act(cluster::ApplyObjects{.objects = {service}, .title = name});
        }
        stage.run(sim::minutes(2));
    }
    // The words of a board at 1366x768; one that is cut has a "!" before it.
    static QStringList wordsOf(tests::Stage& stage, cluster::Subject subject, bool presenting) {
        const auto canvas = tests::openCanvas(stage);
        canvas->resize(presenting ? QSize(1366, 572) : QSize(1310, 500));
        canvas->setPresenting(presenting);
        canvas->setSubject(subject);
        canvas->setFrame(stage.here());
        QCoreApplication::processEvents();
        canvas->fit();
        std::vector<views::Written> written;
        canvas->recordWords(&written);
        canvas->viewport()->grab();
        canvas->recordWords(nullptr);
        QStringList words;
        for (const views::Written& word : written)
            words << (word.shown == word.wanted ? word.shown.section(" ×", 0, 0)
                                                : "!" + word.wanted);
        // A column breaks a long name after a hyphen.
        return words.join('|').replace("-|", "-").split('|');
    }

private Q_SLOTS:
    void everyNameIsWhole_data() {
        QTest::addColumn<QString>("node");
        QTest::addColumn<int>("workers");
        QTest::addColumn<QStringList>("names");
        QTest::addColumn<int>("replicas");
        const QStringList few{"web", "reviews-v1", "recommendationservice"};
        QStringList many = few;
        for (const char* job : {"ad", "cart", "checkout", "currency", "email", "payment",
                                "productcatalog", "shipping", "search"})
            many << job + QString("service");
        QTest::newRow("twelve workloads") << "worker-%1" << 4 << many << 1;
        QTest::newRow("thirty pods a worker") << "worker-%1" << 4 << few << 40;
        QTest::newRow("GKE") << "gke-prod-pool-1-9f3b2c-%1" << 4 << few << 2;
        QTest::newRow("EKS") << "ip-10-0-143-21%1.eu-west-1.compute.internal" << 6 << few << 2;
    }
    void everyNameIsWhole() {
        QFETCH(QString, node);
        QFETCH(int, workers);
        QFETCH(QStringList, names);
        QFETCH(int, replicas);
        cluster::Topology topology = cluster::makeTopology(3, workers);
        QStringList wanted = names;
        int number = 0;
        for (cluster::MachineSpec& machine : topology.machines) {
            if (machine.role != cluster::Role::Worker) continue;
            machine.name = node.arg(++number).toStdString();
            wanted << node.arg(number).section('.', 0, 0);
        }
        tests::Stage stage(topology);
        deployWithServices(stage, names, replicas);
        using enum cluster::Subject;
        for (const cluster::Subject subject : {ControlPlane, Workloads, Traffic})
            for (const bool presenting : {false, true}) {
                const QStringList words = wordsOf(stage, subject, presenting);
                const QString seen = QString("board %1, presenting %2: %3")
                                         .arg(int(subject))
                                         .arg(presenting)
                                         .arg(words.join('|'));
                QVERIFY2(words.filter("!").isEmpty(), qPrintable(seen));
                if (subject == Traffic) continue; // It folds its bystanders.

                // The grid's last row counts the workloads that have no room.
                const int folded = words.filter(" more, ").value(0).section(' ', 0, 0).toInt();
                const auto missing = std::ranges::count_if(
                    wanted, [&](const QString& name) { return !words.contains(name); });
                const bool mayFold = subject == Workloads && names.size() > 10;
                QVERIFY2(missing == (mayFold ? folded : 0), qPrintable(seen));
            }
    }
};

MAQUETA_TEST(NamesTest)
#include "names_test.moc"
