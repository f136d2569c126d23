// Workloads and Traffic name every worker, workload and Service, or else count those that they have
// folded. The judge reads the names and the ready counts of what is drawn.
#include "seeded.h"
#include "test_program.h"
#include "window/shape/painting_judge.h"
#include "window/shape/random_cluster.h"
#include "window/shape/small_shop.h"

using namespace maqueta;

class NamesTest : public QObject {
    Q_OBJECT

    using Page = app::DockPages::Page;
    enum class Folding { Never, WhenCounted };

    tests::SmallShop shop_;

    void open(const cluster::Topology& topology, const std::vector<base::Json>& objects) {
        shop_.open();
        shop_.session().openMachines(topology);
        QTRY_VERIFY_WITH_TIMEOUT(shop_.picture().workloads.empty(), tests::waitMs);
        shop_.act(cluster::ApplyObjects{objects, "application"});
        shop_.wait(120);
    }

    void expectAll(const QString& kind, const QStringList& names, Folding folding) {
        QStringList missing = names;
        for (const tests::DrawnObject& drawn : tests::drawnObjectsOf(*shop_.canvas()))
            if (drawn.kind.startsWith(kind)) missing.removeOne(drawn.name);
        if (missing.isEmpty()) return;

        QStringList texts;
        for (const views::Written& text : tests::paintingOf(*shop_.canvas()).texts)
            texts << text.shown;
        const QRegularExpression count(QString("^(\\+%1|%1 (more|other))\\b").arg(missing.size()));
        QVERIFY2(folding == Folding::WhenCounted && !texts.filter(count).isEmpty(),
                 qPrintable(missing.join(", ") + " are not in " + texts.join('|')));
    }

    void lookAtBothViews(Folding records, Folding machines) {
        QStringList workers, workloads, services;
        for (const auto& machine : shop_.picture().machines)
            if (machine.spec.role == cluster::Role::Worker) workers << machine.spec.name.c_str();
        for (const auto& workload : shop_.picture().workloads) workloads << workload.name.c_str();
        for (const auto& service : shop_.picture().services) services << service.name.c_str();

        shop_.show(Qt::Key_2);
        QCOMPARE(tests::flawsOf(*shop_.canvas()), QStringList());
        expectAll("record", workloads, records);
        expectAll("machine", workers, Folding::Never);

        shop_.show(Qt::Key_3);
        QCOMPARE(tests::flawsOf(*shop_.canvas()), QStringList());
        expectAll("Service", services, records);
        expectAll("machine", workers, machines);
    }

    void lookBesideEachPanel() {
        auto* dock = shop_.window().findChild<app::DockPages*>();
        for (const Page page : {Page::Terminal, Page::Charts}) {
            dock->togglePage(page);
            lookAtBothViews(Folding::WhenCounted, Folding::WhenCounted);
            dock->togglePage(page);
        }

        shop_.key(Qt::Key_I, Qt::ControlModifier);
        lookAtBothViews(Folding::WhenCounted, Folding::WhenCounted);
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13));
    }
    void cleanup() {
        shop_.preferences().settings().clear();
        shop_.close();
    }

    void namesOfRealClustersAreThere_data() {
        QTest::addColumn<QString>("node");
        QTest::addColumn<int>("workers");
        QTest::addColumn<QStringList>("names");
        QTest::addColumn<int>("replicas");

        const QStringList few{"web", "reviews-v1", "recommendationservice", "db"};
        QStringList many;
        for (const char* job : {"ad", "cart", "checkout", "currency", "email", "payment",
                                "productcatalog", "shipping"})
            many << job + QString("service");
        QTest::newRow("twelve workloads") << "worker-%1" << 4 << many + few << 1;
        QTest::newRow("thirty pods a worker") << "worker-%1" << 4 << few << 30;
        QTest::newRow("GKE") << "gke-prod-pool-1-9f3b2c-%1" << 4 << few << 2;
        QTest::newRow("EKS") << "ip-10-0-143-21%1.eu-west-1.compute.internal" << 6 << few << 2;
    }
    void namesOfRealClustersAreThere() {
        QFETCH(QString, node);
        QFETCH(int, workers);
        QFETCH(QStringList, names);
        QFETCH(int, replicas);
        cluster::Topology topology = cluster::makeTopology(3, workers);
        int number = 0;
        for (cluster::MachineSpec& machine : topology.machines)
            if (machine.role == cluster::Role::Worker)
                machine.name = node.arg(++number).toStdString();
        std::vector<std::string> workloads;
        for (const QString& name : names) workloads.push_back(name.toStdString());
        open(topology, tests::SmallShop::objectsOf(workloads, replicas));

        const Folding records = names.size() > 10 ? Folding::WhenCounted : Folding::Never;
        const Folding machines = workers > 5 ? Folding::WhenCounted : Folding::Never;
        lookAtBothViews(records, machines);

        shop_.key(Qt::Key_F11);
        lookAtBothViews(records, Folding::WhenCounted);
    }

    void aRandomClusterOfAClassLosesNoNameBesideAPanel_data() {
        tests::addSeeds(tests::quickOrLong(3, 20));
    }
    void aRandomClusterOfAClassLosesNoNameBesideAPanel() {
        QFETCH(int, seed);
        QRandomGenerator chance{quint32(seed)};
        const int workers = chance.bounded(1, 9);
        const int workloads = chance.bounded(1, 13);
        const tests::RandomCluster made(chance, workers, workloads);
        open(made.topology, made.objects);

        lookAtBothViews(Folding::WhenCounted, Folding::WhenCounted);
        lookBesideEachPanel();
    }
};

MAQUETA_TEST(NamesTest)
#include "names_test.moc"
