// At each step of the usual stories, the window shows the required facts, and cuts or covers
// nothing. MAQUETA_VIEWS=135 names the views by their keys, MAQUETA_SEED chooses the combinations
// of the long test, and MAQUETA_PICTURES names a folder for the pictures that have a flaw.
// MAQUETA_TEXTS names a file that gets every text of every picture, with its place and size.
#include "seeded.h"
#include "stories/story.h"
#include "test_program.h"
#include "window/shape/painting_judge.h"
#include "window/shape/picture_choices.h"
#include "window/shape/random_cluster.h"
#include "window/window_stage.h"

using namespace maqueta;

namespace whole_pictures_test {

using tests::PictureChoices;

std::vector<std::string> workloadNames(const QString& names) {
    if (names == "short") return {"web", "api", "cart", "mail", "search", "db"};

    std::vector<std::string> all{"order-service",  "supplier-service", "customer-service",
                                 "search-service", "delivery-service", "postgresql"};
    for (std::string& name : all) name.insert(0, names == "helm" ? "bookstore-staging-" : "");
    return all;
}

cluster::Topology topologyOf(const QString& workers, const QString& names) {
    if (workers == "minikube") return cluster::minikubeTopology();

    cluster::Topology topology = cluster::makeTopology(3, workers.toInt());
    int number = 0;
    for (cluster::MachineSpec& machine : topology.machines)
        if (machine.role == cluster::Role::Worker && names == "cloud")
            machine.name = "gke-prod-pool-1-9f3b2c4d-x7k" + std::to_string(++number);
    return topology;
}

// The last is a StatefulSet. Each has a Service.
std::vector<base::Json> objectsOf(const std::vector<std::string>& names) {
    std::vector<base::Json> objects;
    for (const std::string& name : names) {
        base::Json workload = tests::Story::deployment(name, 2, "50m", "64Mi");
        workload["spec"]["template"]["spec"]["containers"][0]["image"] = "nginx:1.27";
        if (name == names.back()) workload["kind"] = "StatefulSet";
        objects.push_back(workload);

        objects.push_back(
            {{"apiVersion", "v1"},
             {"kind", "Service"},
             {"metadata", {{"name", name}}},
             {"spec",
              {{"selector", {{"app", name}}}, {"ports", base::Json::array({{{"port", 80}}})}}}});
    }
    return objects;
}

// Those whose lightest and darkest pixels differ by less than a quarter of the range.
QStringList faintTextsOf(const tests::Painting& painting, const QImage& pixels) {
    const double ratio = pixels.devicePixelRatio();
    QStringList faint;
    for (const views::Written& text : painting.texts) {
        if (text.shown.size() < 2 || !painting.area.contains(text.ink)) continue;

        const QImage ink =
            pixels.copy(QTransform::fromScale(ratio, ratio).mapRect(text.ink).toRect());
        int darkest = 255, lightest = 0;
        for (int i = 0; i < ink.width() * ink.height(); ++i) {
            const int grey = qGray(ink.pixel(i % ink.width(), i / ink.width()));
            darkest = std::min(darkest, grey);
            lightest = std::max(lightest, grey);
        }
        if (lightest - darkest < 64) faint << text.shown;
    }
    return faint;
}

} // namespace whole_pictures_test

class WholePicturesTest : public QObject {
    Q_OBJECT

    using Choices = tests::PictureChoices;

    tests::WindowStage stage_;
    QSize size_;
    std::vector<std::string> names_;
    std::vector<std::string> nodes_;
    QStringList flaws_;
    int pictures_ = 0;

    void wait(int seconds) { stage_.goTo(stage_.picture().now + sim::seconds(seconds)); }

    void act(const cluster::Intervention& what) {
        stage_.session().act(what);
        stage_.session().pause();
        stage_.settle();
    }

    void openCluster(const QStringList& chosen) {
        using namespace whole_pictures_test;
        const cluster::Topology topology =
            topologyOf(chosen[Choices::Workers], chosen[Choices::Names]);
        names_ = workloadNames(chosen[Choices::Names]);
        nodes_.clear();
        for (const cluster::MachineSpec& machine : topology.machines)
            if (machine.servesPods()) nodes_.push_back(machine.name);

        stage_.session().openMachines(topology);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().workloads.empty(), tests::waitMs);
        act(cluster::ApplyObjects{objectsOf(names_), "application"});
        wait(60);
    }

    void togglePanel(const QString& panel) {
        auto* dock = stage_.window().findChild<app::DockPages*>();
        if (panel == "terminal") dock->togglePage(app::DockPages::Page::Terminal);
        if (panel == "charts") dock->togglePage(app::DockPages::Page::Charts);
        if (panel == "details") stage_.key(Qt::Key_I, Qt::ControlModifier);
    }

    void openWindow(const QStringList& chosen) {
        const bool presents = chosen[Choices::Screen] == "presenting";
        const QStringList lengths = (presents ? "1280x720" : chosen[Choices::Screen]).split('x');
        size_ = {lengths[0].toInt(), lengths[1].toInt()};
        stage_.open({.size = size_, .language = chosen[Choices::Language]});
        openCluster(chosen);

        if (presents) stage_.key(Qt::Key_F11);
        stage_.window().showNormal(); // The screen of a test has another size.
        stage_.window().resize(size_);

        togglePanel(chosen[Choices::Panel]);
        stage_.key(Qt::Key_2);
        stage_.settle();
    }

    // Only the application keeps its places when it is too wide. The other views fold.
    QStringList flawsNow() const {
        const views::CanvasView& canvas = *stage_.canvas();
        const auto& scene = *static_cast<const views::CanvasScene*>(canvas.scene());
        const bool isTooWide = !scene.board() && scene.extent().width() > canvas.seen().width() + 3;
        return tests::flawsOf(*stage_.canvas()) + QStringList(isTooWide, "it is too wide");
    }

    // Two such records tell what a change of the drawing has moved or lost.
    void recordTexts(const QString& picture) const {
        QFile file(qEnvironmentVariable("MAQUETA_TEXTS"));
        if (file.fileName().isEmpty()) return;

        QVERIFY(file.open(QIODevice::Append));
        QTextStream out(&file);
        for (const views::Written& text : tests::paintingOf(*stage_.canvas()).texts)
            out << picture << '\t' << text.wanted << '\t' << text.shown << '\t'
                << qRound(text.ink.x()) << '\t' << qRound(text.ink.y()) << '\t' << text.px << '\n';
    }

    void look(
        const QString& moment, const std::function<void()>& inEachView = [] {}) {
        for (const QChar view : qEnvironmentVariable("MAQUETA_VIEWS", "12345")) {
            stage_.key(Qt::Key(view.unicode()));
            stage_.settle();
            inEachView();
            ++pictures_;
            const QString which =
                QString("%1, view %2, %3").arg(QTest::currentDataTag(), view, moment);
            recordTexts(which);
            const QStringList found = flawsNow();
            if (found.isEmpty()) continue;

            qWarning("%s: %s", qPrintable(which), qPrintable(found.join("; ")));
            flaws_ += found;
            stage_.window().setUpdatesEnabled(true);
            if (const QString folder = qEnvironmentVariable("MAQUETA_PICTURES"); !folder.isEmpty())
                stage_.window().grab().save(folder + '/' + which + ".png");
        }
    }

    // Looks at each step of the action's story, and at its end.
    void tell(const QString& title, const cluster::Intervention& what, int seconds) {
        act(what);
        wait(seconds);
        const sim::Time end = stage_.picture().now;
        const auto story = stage_.now().story;
        QVERIFY(story);

        for (std::size_t i = 0; i < story->steps.size(); ++i) {
            stage_.goTo(story->steps[i]->beat->at);
            look(QString("%1 %2").arg(title).arg(i + 1));
        }
        stage_.goTo(end);
        look(title);
    }

    // A Deployment from the palette is held over the middle of the picture.
    void lookAtDrag() {
        QWidget* surface = stage_.canvas()->viewport();
        const std::unique_ptr<QMimeData> mime(views::dragOf("deployment"));
        const QString caption = stage_.window().captionStrip()->text();
        look("drag", [&] {
            QDragEnterEvent enter({2, 2}, Qt::CopyAction, mime.get(), Qt::LeftButton, {});
            QApplication::sendEvent(surface, &enter);
            stage_.settle();

            QDragMoveEvent move(surface->rect().center(), Qt::CopyAction, mime.get(),
                                Qt::LeftButton, {});
            QApplication::sendEvent(surface, &move);
            QVERIFY(stage_.window().captionStrip()->text() != caption);
        });

        QDragLeaveEvent leave;
        QApplication::sendEvent(surface, &leave);
    }

    void lookAtSeveralFaults() {
        act(cluster::PowerOn{nodes_.back()});
        act(cluster::SetVisitors{.to = "service/default/" + names_[0], .perSecond = 20});
        wait(120);

        const std::string plane = nodes_.size() > 1 ? "control-plane-1" : nodes_.front();
        act(cluster::InjectFault{{.kind = cluster::FaultKind::SlowDisk, .machine = plane}});
        if (nodes_.size() > 1) {
            act(cluster::PowerOff{nodes_.front()});
            act(cluster::PullCable{nodes_[1]});
            act(cluster::PowerOff{"control-plane-2"});
        }
        for (const int seconds : {20, 70}) {
            wait(seconds);
            look(QString("faults %1").arg(seconds));
        }
        lookAtDrag();
    }

    // Each drawn object, and the plain facts on it that a layout may leave out.
    QSet<QString> factsNow() const {
        static const QRegularExpression plain("zone|%|kubelet|nginx|Ready|Cordoned");
        const tests::Painting painting = tests::paintingOf(*stage_.canvas());
        QSet<QString> facts;
        for (const tests::DrawnObject& object : tests::drawnObjectsOf(*stage_.canvas())) {
            facts << object.kind + object.name;
            for (const views::Written& text : painting.texts)
                if (const auto match = plain.match(text.shown);
                    match.hasMatch() && object.around.contains(text.ink.center()))
                    facts << object.kind + object.name + ": " + match.captured();
        }
        return facts;
    }

private Q_SLOTS:
    void initTestCase() {
        QApplication::setStyle("Fusion");
        QApplication::setFont(views::textFont(13)); // as the program does at its start
    }
    void cleanup() {
        stage_.preferences().settings().clear();
        stage_.close();
    }

    void everyStepIsWhole_data() {
        QTest::addColumn<QStringList>("chosen");
        QList<QStringList> all = Choices::allPairs();
        all.resize(tests::quickOrLong<qsizetype>(6, all.size())); // The first have the most pairs.
        // In these, an open record, verdicts or two rows of badges need all of the grid's height.
        for (const char* row : {"1280x720 charts es 6 short", "1366x768 charts en 8 cloud",
                                "presenting terminal es 8 cloud"})
            all << QString(row).split(' ');

        const int seed = std::max(1, qEnvironmentVariableIntValue("MAQUETA_SEED"));
        qInfo("seed %d", seed);
        QRandomGenerator chance{quint32(seed)};
        for (int i = 0; i < tests::quickOrLong(0, 40); ++i) all << Choices::random(chance);

        for (qsizetype i = 0; i < all.size(); ++i)
            QTest::addRow("%d %s", int(i), qPrintable(all[i].join(' '))) << all[i];
    }
    void everyStepIsWhole() {
        QFETCH(QStringList, chosen);
        flaws_.clear();
        pictures_ = 0;
        openWindow(chosen);
        stage_.window().setUpdatesEnabled(false); // Only the judged pictures are painted.

        tell("deployment", cluster::ScaleObject{.name = names_[1], .replicas = 3}, 30);
        lookAtDrag();
        act(cluster::SaveSnapshot{});
        wait(5);
        tell("update", cluster::SetImage{.name = names_[0], .container = {}, .image = "nginx:1.28"},
             60);
        tell("request",
             cluster::SendRequest{.pod = {}, .workload = names_[0], .to = "http://" + names_[1]},
             10);
        tell("restore", cluster::RestoreSnapshot{1}, 120);
        act(cluster::Cordon{nodes_.front()});
        wait(5);
        tell("power cut", cluster::PowerOff{nodes_.back()}, 420);
        lookAtSeveralFaults();

        QVERIFY(pictures_ > 20);
        QCOMPARE(flaws_.size(), 0);
    }

    void aLargerWindowShowsNoFewerFacts_data() {
        QTest::addColumn<QStringList>("chosen");
        for (const char* row : {"none 6 short", "none 8 helm", "details 6 cloud", "terminal 2 helm",
                                "charts 8 short", "details minikube helm"}) {
            const QStringList parts = QString(row).split(' ');
            QTest::newRow(row) << QStringList{"1280x720", parts[0], "en", parts[1], parts[2]};
        }
    }
    void aLargerWindowShowsNoFewerFacts() {
        QFETCH(QStringList, chosen);
        openWindow(chosen);
        act(cluster::Cordon{nodes_.front()});
        if (nodes_.size() > 1) act(cluster::PowerOff{nodes_.back()});
        wait(90);

        QStringList lost;
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_4, Qt::Key_5}) {
            QSet<QString> before;
            for (const QSize size : {QSize(1280, 720), QSize(1366, 768), QSize(1920, 1080)}) {
                stage_.window().resize(size);
                stage_.key(view);
                stage_.settle();

                const QSet<QString> now = factsNow();
                QVERIFY(!now.isEmpty());
                if (now.size() < before.size())
                    lost << QString("view %1 at %2: %3")
                                .arg(QChar(int(view)))
                                .arg(size.width())
                                .arg((before - now).values().join(", "));
                before = now;
            }
        }
        QVERIFY2(lost.isEmpty(), qPrintable(lost.join('\n')));
    }

    void aSlideIsOnlyScaled() {
        openWindow({"presenting", "none", "en", "6", "helm"});
        for (const Qt::Key view : {Qt::Key_1, Qt::Key_2, Qt::Key_3, Qt::Key_5}) {
            QSet<QStringList> texts;
            for (const QSize size :
                 {QSize(1280, 720), QSize(1366, 768), QSize(1920, 1200), QSize(1024, 768)}) {
                stage_.window().resize(size);
                stage_.key(view);
                stage_.settle();

                QStringList shown;
                for (const views::Written& text : tests::paintingOf(*stage_.canvas()).texts)
                    shown << text.shown;
                shown.sort();
                texts << shown;
            }
            QCOMPARE(texts.size(), 1);
        }
    }

    void aRandomClusterIsWhole_data() {
        tests::addSeeds(tests::quickOrLong(4, 20));
        QTest::newRow("large text in a low view") << 4410;
        QTest::newRow("three zones in a narrow view") << 4416;
        QTest::newRow("small text beside a panel") << 6;
    }
    void aRandomClusterIsWhole() {
        QFETCH(int, seed);
        QRandomGenerator chance{quint32(seed)};
        const bool isOfClass = seed % 2 == 1;
        const int workers = chance.bounded(1, (isOfClass ? 8 : 60) + 1);
        const int workloads = chance.bounded((isOfClass ? 12 : 40) + 1);
        const int textSize = isOfClass ? 100 : 10 * chance.bounded(8, 21);
        stage_.open({.language = chance.bounded(2) == 0 ? "en" : "es", .textSize = textSize});

        const tests::RandomCluster made(chance, workers, workloads);
        stage_.session().openMachines(made.topology);
        QTRY_VERIFY_WITH_TIMEOUT(stage_.picture().workloads.empty(), tests::waitMs);
        stage_.session().pause();
        stage_.settle();
        if (!made.objects.empty()) act(cluster::ApplyObjects{made.objects, "random"});
        wait(90);

        flaws_.clear();
        for (const QString& panel : Choices::choicesOf(Choices::Panel)) {
            togglePanel(panel);
            look(panel);
            togglePanel(panel);
        }
        QCOMPARE(flaws_.size(), 0);
    }

    // ctest also runs it with twice as many pixels, as window/whole_pictures_200.
    void everyTextStandsOutInBothThemes_data() {
        QTest::addColumn<QString>("theme");
        for (const char* theme : {"lightTheme", "darkTheme"}) QTest::newRow(theme) << theme;
    }
    void everyTextStandsOutInBothThemes() {
        QFETCH(QString, theme);
        openWindow({"1366x768", "none", "es", "6", "short"});
        stage_.trigger(theme.toStdString());
        act(cluster::PowerOff{nodes_.back()});
        wait(90);

        flaws_.clear();
        look("in trouble", [&] {
            QImage pixels;
            const tests::Painting painting = tests::paintingOf(*stage_.canvas(), &pixels);
            QCOMPARE(pixels.pixelColor(1, 1).lightness() < 128, theme == "darkTheme");
            QVERIFY(painting.texts.size() > 20);
            QCOMPARE(tests::PaintingJudge(painting, {}).flaws(), QStringList());
            QCOMPARE(whole_pictures_test::faintTextsOf(painting, pixels), QStringList());
        });
        QCOMPARE(flaws_.size(), 0);
    }

    void sixWorkersAndSixHelmWorkloadsStayUnfoldedBesideDetails_data() {
        QTest::addColumn<QString>("language");
        for (const char* language : {"en", "es"}) QTest::newRow(language) << language;
    }
    void sixWorkersAndSixHelmWorkloadsStayUnfoldedBesideDetails() {
        QFETCH(QString, language);
        openWindow({"1366x768", "details", language, "6", "helm"});

        QCOMPARE(tests::drawnObjectsOf(*stage_.canvas()).size(), 12);
        QCOMPARE(flawsNow(), QStringList());
    }

    void erasingAnyRequiredWordIsFoundOut() {
        openWindow({"1366x768", "none", "en", "2", "short"});
        act(cluster::Cordon{"worker-1"});
        act(cluster::PowerOff{"worker-2"});
        wait(90);

        const tests::Painting whole = tests::paintingOf(*stage_.canvas());
        const QList<tests::DrawnObject> objects = tests::drawnObjectsOf(*stage_.canvas());
        const QRegularExpression required(
            "^(worker-\\d|web|db|Deployment|StatefulSet|×2|NotReady|Cordoned|\\d of 2 Ready)$");
        int erased = 0;
        for (std::size_t i = 0; i < whole.texts.size(); ++i) {
            if (!whole.texts[i].shown.contains(required)) continue;

            tests::Painting without = whole;
            without.texts[i].shown = without.texts[i].wanted = "";
            QVERIFY2(!tests::PaintingJudge(without, objects).flaws().isEmpty(),
                     qPrintable(whole.texts[i].shown));
            ++erased;
        }
        QCOMPARE(erased, 24);
    }

    void aBoxOnAWordAndALineThroughOneAreFoundOut() {
        using enum views::PaintedShape::Kind;
        openWindow({"1366x768", "none", "en", "2", "short"});
        const tests::Painting whole = tests::paintingOf(*stage_.canvas());
        const auto word = std::ranges::find(whole.texts, QString("web"), &views::Written::shown);
        QVERIFY(word != whole.texts.end());

        QPainterPath box, line(word->ink.topLeft());
        box.addRect(word->ink);
        line.lineTo(word->ink.bottomRight());
        const auto flawsWith = [&](views::PaintedShape shape) {
            tests::Painting with = whole;
            with.shapes.push_back(std::move(shape));
            return tests::PaintingJudge(with, {}).flaws();
        };
        QCOMPARE(flawsWith({OpaqueBox, box, whole.texts.size()}),
                 QStringList{"a box lies on \"web\""});
        QCOMPARE(flawsWith({Arrow, line, whole.texts.size()}),
                 QStringList{"an arrow lies on \"web\""});
    }
};

MAQUETA_TEST(WholePicturesTest)
#include "whole_pictures_test.moc"
