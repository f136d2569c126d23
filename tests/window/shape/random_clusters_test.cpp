// Random clusters keep their shape beside any panel, at any size of text and in both languages.
// MAQUETA_SEED chooses other clusters, MAQUETA_CLUSTERS says how many, and MAQUETA_PICTURES names a
// folder for the pictures that are wrong.
#include "diagram/board/board.h"
#include "test_program.h"
#include "views/canvas/canvas_scene.h"
#include "window/shape/drawn_words.h"
#include "window/shape/random_cluster.h"
#include "window/word_checks.h"

using namespace maqueta;
using cluster::Subject;
using tests::waitMs;

class RandomClustersTest : public tests::WordChecks {
    Q_OBJECT

    using Page = app::DockPages::Page;
    enum class Panel { None, Events, Charts, Terminal, Inspector, Presenting, Count };

    static int numberOr(const char* variable, int usual) {
        return qEnvironmentVariableIsSet(variable) ? qEnvironmentVariableIntValue(variable) : usual;
    }
    void openCluster(const tests::RandomCluster& made) {
        app::Session& session = stage_.session();
        session.openNew(made.topology);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().workloads.empty(), waitMs);
        session.pause();
        stage_.goTo(sim::Time{} + sim::seconds(30));
        if (!made.objects.empty()) session.act(cluster::ApplyObjects{made.objects, "random"});
        stage_.settle();
        stage_.goTo(sim::Time{} + sim::seconds(90));
    }
    // The same call opens a panel and closes it.
    void toggle(Panel panel) {
        auto* dock = stage_.window().findChild<app::DockPages*>();
        if (panel == Panel::Events) dock->togglePage(Page::Events);
        if (panel == Panel::Charts) dock->togglePage(Page::Charts);
        if (panel == Panel::Terminal) dock->togglePage(Page::Terminal);
        if (panel == Panel::Inspector) stage_.key(Qt::Key_I, Qt::ControlModifier);
        if (panel == Panel::Presenting) stage_.key(Qt::Key_F11);
        stage_.window().showNormal(); // The screen of a test has another size.
        stage_.window().resize(1366, 768);
        stage_.settle();
    }
    const views::CanvasScene& scene() const {
        return *static_cast<const views::CanvasScene*>(stage_.canvas()->scene());
    }
    QRectF onScreen(const QRectF& box) const {
        return stage_.canvas()->mapFromScene(box).boundingRect();
    }
    QStringList missingOnWorkers(const tests::DrawnWords& words) const {
        QStringList missing;
        const cluster::Picture& picture = stage_.picture();
        const auto need = [&](const cluster::MachinePicture& worker, const std::string& name) {
            const QString machine = QString::fromStdString(worker.spec.name);
            const QRectF card =
                onScreen(scene().boxOf({.kind = views::Part::Kind::Machine, .machine = machine}));
            return words.names(QString::fromStdString(name), card);
        };
        for (const cluster::MachinePicture& worker : picture.machines)
            if (worker.spec.role == cluster::Role::Worker && !need(worker, worker.spec.name))
                missing << QStringLiteral("%1 has no name").arg(worker.spec.name.c_str());
        for (const cluster::PodPicture& pod : picture.pods) {
            if (pod.machine < 0) continue;
            const cluster::MachinePicture& worker = picture.machines[std::size_t(pod.machine)];
            if (worker.spec.role == cluster::Role::Worker && !need(worker, pod.workload) &&
                !need(worker, pod.name))
                missing << QStringLiteral("%1 has no name on a worker").arg(pod.workload.c_str());
        }
        return missing;
    }
    QStringList missingOn(Subject subject, const tests::DrawnWords& all) const {
        QStringList missing;
        // Traffic and Workloads fold their bystanders. views/drawn_requests and views/drawn_grid
        // check what they have to show.
        if (subject == Subject::ControlPlane) missing = missingOnWorkers(all);
        const auto need = [&](const std::string& kind, const auto& object, int ready, int wanted) {
            const views::Part part = views::objectPart(kind, object.ns, object.name);
            QRectF box = stage_.canvas()->boxOf(part);
            // The units of an application keep their places, so a low window scrolls to them.
            std::optional<tests::DrawnWords> scrolled;
            if (const diagram::Board* board = scene().board()) {
                for (const diagram::Unit& unit : board->units)
                    if (views::toQt(unit.box).contains(box.center()))
                        box.setTop(unit.box.y); // The sign of its Service may have its name.
                stage_.canvas()->reveal(box);
                scrolled.emplace(*stage_.canvas());
            }
            const tests::DrawnWords& words = scrolled ? *scrolled : all;
            box = onScreen(box);
            const QString name = QString::fromStdString(object.name);
            if (!words.names(name, box)) missing << kind.c_str() + (" " + name) + " has no name";
            if (!words.counts(ready, wanted, box))
                missing << kind.c_str() + (" " + name) + " has no ready count";
        };
        const cluster::Picture& picture = stage_.picture();
        if (subject == Subject::Application) {
            for (const auto& w : picture.workloads) need(w.kindName(), w, w.ready, w.wanted);
        }
        return missing;
    }
    void look(Subject subject, Panel panel, bool everyName) {
        stage_.key(Qt::Key(Qt::Key_1 + int(subject)));
        stage_.settle();
        const tests::DrawnWords words(*stage_.canvas());
        QStringList found = words.faults(panel == Panel::Presenting ? 16 : 12);
        if (everyName) found += missingOn(subject, words);
        wordsSeen_ += words.size();
        const QString which = QStringLiteral("%1-panel%2-subject%3")
                                  .arg(QTest::currentDataTag())
                                  .arg(int(panel))
                                  .arg(int(subject) + 1);
        found.removeDuplicates();
        if (found.isEmpty()) return;
        complain(QStringLiteral("%1: %2 (%3 in all)")
                     .arg(which, found.mid(0, 3).join("; "))
                     .arg(found.size()));
        if (const QString folder = qEnvironmentVariable("MAQUETA_PICTURES"); !folder.isEmpty())
            stage_.window().grab().save(folder + "/" + which + ".png");
    }

    std::size_t wordsSeen_ = 0;

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13)); // as the program does at its start
    }
    void cleanup() {
        stage_.preferences().settings().clear();
        stage_.close();
    }

    void noTextOverlapsOrIsCutOrTooSmall_data() {
        QTest::addColumn<int>("seed");
        const int first = numberOr("MAQUETA_SEED", 1);
        for (int seed = first;
             seed < first + numberOr("MAQUETA_CLUSTERS", tests::quickOrLong(4, 20)); ++seed)
            QTest::addRow("seed%d", seed) << seed;
    }
    void noTextOverlapsOrIsCutOrTooSmall() {
        QFETCH(int, seed);
        QRandomGenerator chance{quint32(seed)};
        // Every other cluster is one of a class, in which everything has to be named.
        const bool small = seed % 2 == 1;
        const int workers = chance.bounded(1, (small ? 8 : 60) + 1);
        const int workloads = chance.bounded((small ? 12 : 40) + 1);
        const int textSize = small ? 100 : 10 * chance.bounded(8, 21);
        const QString language = chance.bounded(2) == 0 ? "en" : "es";
        qInfo("seed %d: %d workers, %d workloads, %d %%, %s", seed, workers, workloads, textSize,
              qPrintable(language));
        const tests::RandomCluster made(chance, workers, workloads);
        stage_.open({.language = language, .textSize = textSize});
        openCluster(made);
        QCOMPARE(int(stage_.picture().workloads.size()), workloads);
        wrong_.clear();
        wordsSeen_ = 0;
        const int first = chance.bounded(int(Panel::Count));
        for (const int number : {first, first + 2, first + 4}) {
            const auto panel = Panel(number % int(Panel::Count));
            toggle(panel);
            for (const Subject subject : {Subject::ControlPlane, Subject::Workloads,
                                          Subject::Traffic, Subject::Application})
                look(subject, panel, small);
            stage_.key(Qt::Key_1);
            checkPanels();
            toggle(panel);
        }
        QVERIFY(wordsSeen_ > 50);
        QVERIFY2(wrong_.isEmpty(), qPrintable("\n  " + wrong_.join("\n  ")));
    }
};

MAQUETA_TEST(RandomClustersTest)
#include "random_clusters_test.moc"
