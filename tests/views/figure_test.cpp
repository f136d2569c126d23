// Figures for documents: what is written on their pages, where, and how large.
#include "application/graph_maker.h"
#include "manifest/manifest.h"
#include "stage.h"
#include "story/storyboard.h"
#include "story/teller.h"
#include "test_program.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/picture_export.h"
#include "views/export/sheets.h"
#include "views/style/drawing.h"

#include <QRegularExpression>
#include <QTest>
#include <QXmlStreamReader>

using namespace maqueta;

namespace {

// Returns a Deployment and its Service, whose pods ask that address.
QString figureUnit(const QString& ns, const QString& name, const QString& asks = {}) {
    return QStringLiteral(R"(---
apiVersion: apps/v1
kind: Deployment
metadata: {name: %2, namespace: %1}
spec:
  replicas: 2
  selector: {matchLabels: {app: %2}}
  template:
    metadata: {labels: {app: %2}}
    spec: {containers: [{name: main, image: "%2:1.0", env: [{name: NEXT_ADDR, value: "%3"}]}]}
---
apiVersion: v1
kind: Service
metadata: {name: %2, namespace: %1}
spec: {selector: {app: %2}, ports: [{port: 80, targetPort: 8080}]}
)")
        .arg(ns, name, asks);
}

// Each unit asks the next one.
QString figureChain(const QString& ns, int units) {
    const auto name = [&](int i) { return QStringLiteral("%1-part-%2").arg(ns).arg(i); };
    QString yaml;
    for (int i = 0; i < units; ++i)
        yaml += figureUnit(ns, name(i), i + 1 < units ? name(i + 1) + ":80" : QString());
    return yaml;
}

std::vector<base::Json> figureObjects(const QString& yaml) {
    std::vector<base::Json> objects;
    const auto read = manifest::readManifestText(yaml.toStdString(), "test.yaml");
    for (const manifest::ManifestObject& each : read.value()) objects.push_back(each.json);
    return objects;
}

views::Frame frameOfManifests(const QString& yaml) {
    views::Frame frame;
    frame.picture = std::make_shared<const cluster::Picture>();
    frame.application = application::graphOf(figureObjects(yaml));
    return frame;
}

// This is a figure after it was drawn as an SVG, in which a unit of the page is one of the device.
struct DrawnFigure {
    DrawnFigure(const views::Frame& frame, cluster::Subject subject,
                views::FigureOptions figure = {}) {
        views::Sheets sheets(frame,
                             {.subject = subject, .figure = std::move(figure), .words = &words});
        svg = sheets.svg({});
        pages = sheets.count();
        millimetres = sheets.millimetres().toSize();
        for (const views::Written& word : words) texts << word.shown;
    }
    bool says(const QString& text) const { return texts.join(' ').contains(text); }
    // Returns what a reader would stumble over.
    QString flaws() const {
        QStringList found;
        const double width = millimetres.width() * views::unitsAMillimetre;
        for (auto word = words.begin(); word != words.end(); ++word) {
            if (word->shown.isEmpty()) continue;
            if (word->px < 13) found << "too small: " + word->shown;
            if (word->shown != word->wanted) found << "cut: " + word->wanted;
            if (word->ink.left() < 0 || word->ink.right() > width)
                found << "outside: " + word->shown;
            for (auto other = words.begin(); other != word; ++other)
                if (other->ink.intersects(word->ink)) found << word->shown + " on " + other->shown;
        }
        return found.join("; ");
    }

    std::vector<views::Written> words;
    QStringList texts;
    QByteArray svg;
    std::size_t pages = 0;
    QSize millimetres;
};

} // namespace

class FigureTest : public QObject {
    Q_OBJECT

    const QString shop_ = figureUnit("shop", "web", "recommendationservice:80") +
                          figureUnit("shop", "recommendationservice");

    // Lines are counted where a page is too small for them, and in a figure that was saved so.
    static DrawnFigure withCounts(const QString& yaml) {
        const views::Frame frame = frameOfManifests(yaml);
        views::FigureOptions figure;
        const auto first = std::ranges::find_if(frame.application->nodes, [](const auto& node) {
            return node.id.kind == "Deployment";
        });
        figure.sideFile.layout.boxes[first->id.text()] = {0, 0, 140, 50};
        return {frame, cluster::Subject::Application, figure};
    }

private Q_SLOTS:
    void eachPageHasItsSizeAndCanBeRead() {
        const views::Frame frame = frameOfManifests(shop_ + figureChain("shop", 5));
        for (const auto& [page, width] : {std::pair{views::Page::A4, 170},
                                          {views::Page::A4Landscape, 257},
                                          {views::Page::Slide, 340}}) {
            const DrawnFigure figure(frame, cluster::Subject::Application, {.page = page});
            QCOMPARE(figure.flaws(), QString());
            QCOMPARE(figure.millimetres.width(), width);
            QCOMPARE(figure.pages, std::size_t(1));
            QVERIFY(figure.texts.contains("recommendationservice"));
            QCOMPARE(figure.texts.contains("Shop"), page != views::Page::Slide);
            QCOMPARE(figure.says("each part is a Deployment behind a Service"),
                     page != views::Page::Slide);
        }
        QVERIFY(DrawnFigure(frame, cluster::Subject::Application).svg.contains(R"(width="170mm")"));
        QVERIFY(DrawnFigure(frame, cluster::Subject::Application, {.page = views::Page::Slide})
                    .svg.contains(R"(width="340mm" height="191.25mm")"));
    }

    void anSvgKeepsItsWidthsInAnyFont() {
        const QByteArray svg =
            DrawnFigure(frameOfManifests(shop_), cluster::Subject::Application).svg;
        QVERIFY(svg.contains("<text "));
        QCOMPARE(svg.count("textLength="), svg.count("<text "));
    }

    void aSlideIsFilledWithTextOfEighteenPoints() {
        QString yaml = figureUnit("shop", "store");
        for (const char* caller : {"cart", "search", "mail"})
            yaml += figureUnit("shop", caller, "store:80");
        const DrawnFigure figure(frameOfManifests(yaml), cluster::Subject::Application,
                                 {.page = views::Page::Slide});
        QRectF all;
        for (const views::Written& word : figure.words) {
            QVERIFY2(word.px / views::unitsAMillimetre / 25.4 * 72 >= 18, qPrintable(word.shown));
            all |= word.ink;
        }
        // The boxes reach beyond their words.
        QVERIFY2(all.width() > 0.75 * 1520 && all.height() > 0.65 * 855,
                 qPrintable(QString("%1 %2").arg(all.width()).arg(all.height())));
    }

    void whatIsTooLargeLosesDetailsAndIsSplitOnlyOnRequest() {
        const DrawnFigure plain(frameOfManifests(figureChain("shop", 19)),
                                cluster::Subject::Application);
        QVERIFY(plain.pages == 1 && plain.millimetres.height() <= 245 &&
                !plain.says("Unless marked"));
        const views::Frame frame =
            frameOfManifests(figureChain("north", 30) + figureChain("south", 30));
        const DrawnFigure folded(frame, cluster::Subject::Application);
        QVERIFY(folded.pages == 1 && folded.texts.count("30 parts") == 2);
        QCOMPARE(DrawnFigure(frame, cluster::Subject::Application, {.split = true}).pages, 3U);
    }

    void titleAndFootCanBeTurnedOff() {
        const views::Frame frame = frameOfManifests(
            shop_ + "---\n{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: shop}}");
        const DrawnFigure whole(frame, cluster::Subject::Application);
        QVERIFY(whole.texts.contains("Shop") && whole.says("Not drawn: 1 Secret"));
        const DrawnFigure bare(frame, cluster::Subject::Application,
                               {.titled = false, .foot = false});
        QVERIFY(!bare.says("Shop") && !bare.says("Not drawn") && bare.texts.contains("web"));
    }

    void theFullDetailKeepsTheWindowsPlacesWhereTheyFit() {
        const auto callerIsLower = [&](double y, bool moved) {
            diagram::LayoutOptions layout;
            layout.positions = {{"Deployment/shop/web", {900, y}},
                                {"Deployment/shop/recommendationservice", {0, 0}}};
            if (moved) layout.positions["Moved/Deployment/shop/web"] = {900, y};
            views::Frame frame = frameOfManifests(shop_);
            frame.layout = std::make_shared<const diagram::LayoutOptions>(layout);
            const DrawnFigure figure(frame, cluster::Subject::Application,
                                     {.detail = application::Detail::Full});
            const auto top = [&](const char* name) {
                return figure.words.at(std::size_t(figure.texts.indexOf(name))).ink.top();
            };
            return top("web") > top("recommendationservice") + 100 && figure.flaws().isEmpty();
        };
        QVERIFY(callerIsLower(300, true));
        QVERIFY(!callerIsLower(300, false));
        QVERIFY(!callerIsLower(2000, true));
    }

    void aPngIsWhiteAndHasThePixelsOfAPrint() {
        const QImage image =
            views::renderImage(frameOfManifests(shop_), {.subject = cluster::Subject::Application,
                                                         .figure = views::FigureOptions{}});
        QCOMPARE(image.width(), 2008);
        QCOMPARE(qRound(image.dotsPerMeterX() * 0.0254), 300);
        QCOMPARE(image.pixel(3, image.height() / 2), qRgb(255, 255, 255));
    }

    void theLegendHasOnlyWhatIsThere() {
        const DrawnFigure brief(frameOfManifests(shop_), cluster::Subject::Application);
        QVERIFY(brief.says("calls, at this port") && !brief.says("store") &&
                !brief.says("guessed"));
        const DrawnFigure plain(frameOfManifests(figureUnit("shop", "web")),
                                cluster::Subject::Application,
                                {.detail = application::Detail::Full});
        QVERIFY(plain.says("Service, port"));
        for (const char* absent :
             {"sends requests to", "broken reference", "Secret", "ready", "Calls are read"})
            QVERIFY2(!plain.says(absent), absent);
        const DrawnFigure more(
            frameOfManifests(
                shop_ + figureUnit("shop", "lost", "webb:80") +
                "---\n{apiVersion: v1, kind: Secret, metadata: {name: key, namespace: shop}}"),
            cluster::Subject::Application, {.detail = application::Detail::Full});
        for (const char* there :
             {"sends requests to", "broken reference", "Secret", "Calls are read"})
            QVERIFY2(more.says(there), there);
        QVERIFY(!more.says("ConfigMap"));
    }

    void theFootNamesWhatIsLeftOut() {
        const QString roles = R"(---
{apiVersion: rbac.authorization.k8s.io/v1, kind: Role, metadata: {name: a, namespace: shop}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: ClusterRole, metadata: {name: b}}
)";
        QVERIFY(DrawnFigure(frameOfManifests(shop_ + roles), cluster::Subject::Application,
                            {.source = "shop.yaml"})
                    .says("Not drawn: 1 ClusterRole, 1 Role"));
        const DrawnFigure one(frameOfManifests(shop_ + figureUnit("bank", "till")),
                              cluster::Subject::Application, {.namespaces = {"bank"}});
        QVERIFY(one.says("Not drawn: 2 Deployments, 2 Services"));
        QVERIFY(one.says("till") && !one.says("web"));
    }

    void callsAcrossTheBorderOfANamespaceAreCounted() {
        const views::Frame frame =
            frameOfManifests(shop_ + figureUnit("bank", "till", "web.shop:80") +
                             figureUnit("post", "van", "till.bank:80"));
        const auto figureOf = [&](std::vector<std::string> namespaces) {
            return DrawnFigure(frame, cluster::Subject::Application,
                               {.namespaces = std::move(namespaces)});
        };
        QVERIFY(figureOf({"bank"}).says("2 calls to or from other namespaces are not drawn."));
        QVERIFY(figureOf({"shop"}).says("1 call to or from another namespace is not drawn."));
        QVERIFY(!figureOf({}).says("to or from"));
    }

    void aLongTitleWrapsAndStaysText() {
        const QString title =
            "<b>R&D</b> " + QString("of the shop ").repeated(12) + QString(90, 'x');
        const DrawnFigure figure(frameOfManifests(shop_), cluster::Subject::Application,
                                 {.title = title});
        QCOMPARE(figure.flaws(), QString());
        QCOMPARE(figure.millimetres.width(), 170);
        QXmlStreamReader xml(figure.svg);
        QStringList titles;
        while (!xml.atEnd())
            if (xml.readNext() == QXmlStreamReader::StartElement &&
                xml.name() == QLatin1String("title"))
                titles << xml.readElementText();
        QVERIFY2(!xml.hasError(), qPrintable(xml.errorString()));
        QCOMPARE(titles, QStringList(title));
    }

    void whatDoesNotFitGetsAnOverviewAndAPageForEachGroup() {
        views::Frame frame = frameOfManifests(figureChain("north", 18) + figureChain("south", 18) +
                                              figureChain("west", 18) +
                                              figureUnit("west", "gate", "north-part-0.north:80"));
        diagram::LayoutOptions layout;
        layout.notes = {{.id = 1,
                         .subject = cluster::Subject::Application,
                         .text = "Mind this",
                         .from = {.thing = "Deployment/south/south-part-3"}}};
        frame.layout = std::make_shared<const diagram::LayoutOptions>(layout);
        const DrawnFigure figure(frame, cluster::Subject::Application,
                                 {.title = "Realm", .split = true});
        QCOMPARE(figure.flaws(), QString());
        QCOMPARE(figure.pages, std::size_t(4));
        QVERIFY(figure.says("Each box is a group") && figure.says("4 / 4"));
        QVERIFY(figure.texts.contains("north-part-0")); // The page of west has its sign.
        QCOMPARE(figure.texts.count("Mind this"), 1);
        const qsizetype note = figure.texts.indexOf("Mind this");
        QVERIFY(figure.texts.indexOf("Realm · south") < note &&
                note < figure.texts.indexOf("Realm · west"));
        const QByteArray pdf =
            views::renderPdf(frame, {.subject = cluster::Subject::Application,
                                     .figure = views::FigureOptions{.split = true}});
        QCOMPARE(pdf.count("/Type /Page\n"), 4);
    }

    void aGroupThatIsTooLargeIsDealtOutToSlides() {
        const DrawnFigure figure(frameOfManifests(figureChain("shop", 60)),
                                 cluster::Subject::Application,
                                 {.page = views::Page::Slide, .split = true});
        QVERIFY(figure.pages > 1);
        QCOMPARE(figure.millimetres, QSize(340, 191));
        QCOMPARE(figure.flaws(), QString());
        for (int i = 0; i < 60; ++i)
            QVERIFY(figure.texts.contains(QString::number(i)) ||
                    figure.says(QString("part-%1").arg(i)));
    }

    void theArchitectureSaysWhoTalksToWhom_data() { theOtherSubjectsAreFiguresToo_data(); }
    void theArchitectureSaysWhoTalksToWhom() {
        QFETCH(int, planes);
        QFETCH(int, workers);
        QFETCH(int, etcd);
        tests::Stage stage(cluster::makeTopology(planes, workers, etcd));
        stage.story().boot();
        stage.run(sim::seconds(20));
        stage.act(cluster::PowerOff{"worker-2"});
        stage.run(sim::seconds(1));
        const views::FigureOptions wanted{.kind = views::Figure::Architecture};
        QCOMPARE(DrawnFigure(stage.here(), cluster::Subject::ControlPlane, wanted).flaws(),
                 QString());
        const diagram::Outline outline = views::renderOutline(stage.here(), {.figure = wanted});
        std::map<std::string, int> arrows;
        for (const diagram::Line& line : outline.lines)
            ++arrows[outline.shapes[line.from].name + '>' + outline.shapes[line.to].name];
        const int kubelets = std::min(workers, 4) - 1;
        const std::map<std::string, int> expected{{"API server>etcd", planes * std::max(etcd, 1)},
                                                  {"Controller Manager>API server", planes},
                                                  {"Scheduler>API server", planes},
                                                  {"etcd>etcd", (etcd > 0 ? etcd : planes) - 1},
                                                  {"kubectl>load balancer", 1},
                                                  {"kubelet>load balancer", kubelets},
                                                  {"kubelet>container runtime", kubelets},
                                                  {"kube-proxy>load balancer", kubelets},
                                                  {"load balancer>API server", planes}};
        QVERIFY(arrows == expected);
    }

    void theSmallerSideOfASplitIsMarked() {
        tests::Stage stage(cluster::makeTopology(3, 2, 0));
        stage.story().boot();
        stage.act(cluster::CutNetwork{{"control-plane-1", "control-plane-2"}, {"control-plane-3"}});
        stage.run(sim::seconds(1));
        const DrawnFigure figure(stage.here(), cluster::Subject::ControlPlane,
                                 {.kind = views::Figure::Architecture});
        QCOMPARE(figure.texts.count("cut off"), 1);
        QCOMPARE(figure.texts.value(figure.texts.indexOf("cut off") - 1),
                 QString("control-plane-3"));
    }

    void storesOfTheirOwnBecomeASignOnlyOnAFullPage() {
        const auto with = [](int pairs) {
            QString yaml = figureUnit("shop", "mail");
            for (int i = 0; i < pairs; ++i) {
                const QString name = QStringLiteral("part%1").arg(i);
                yaml += figureUnit("shop", name, name + "-mongo:80") +
                        figureUnit("shop", name + "-mongo")
                            .replace(QRegularExpression("image: [^,}\n]+"), "image: mongo")
                            .replace("8080", "27017");
            }
            return DrawnFigure(frameOfManifests(yaml), cluster::Subject::Application);
        };
        const DrawnFigure few = with(9), many = with(40);
        QCOMPARE(few.flaws() + many.flaws(), QString());
        QVERIFY(few.says("part8-mongo"));
        QVERIFY(many.says("each with its own store") && many.texts.contains("part8") &&
                !many.says("part8-mongo"));
    }

    void numberedWorkloadsShareABoxOnlyIfNothingElseDiffers() {
        const auto with = [](const QString& lastAsks) {
            QString others;
            const QString yaml = figureChain("shop", 2) + figureUnit("shop", "log") +
                                 figureUnit("shop", "shard-99", lastAsks);
            for (int i = 0; i < 99; ++i)
                others += figureUnit("shop", QStringLiteral("shard-%1").arg(i), "log:80");
            return DrawnFigure(frameOfManifests(yaml + others), cluster::Subject::Application);
        };
        QVERIFY(with("log:80").says("0…99") && with("log:80").says("100 Deployments"));
        QVERIFY(!with("shop-part-0:80").says("Deployments"));
    }

    void theCallsOfMonitorsAreCountedOnlyWhereTheyAreMany() {
        const auto with = [](int senders) {
            QString yaml = figureChain("shop", 2) + figureUnit("shop", "jaeger", "opensearch:80") +
                           figureUnit("shop", "opensearch");
            for (int i = 0; i < senders; ++i)
                yaml += figureUnit("shop", QStringLiteral("sender%1").arg(i), "jaeger:80");
            return DrawnFigure(frameOfManifests(yaml), cluster::Subject::Application);
        };
        const DrawnFigure few = with(6), many = with(90);
        QCOMPARE(few.flaws() + many.flaws(), QString());
        QVERIFY(!few.says("Monitoring") && many.says("Monitoring"));
        QVERIFY(many.says("called by 90 parts") && many.says("No other known call"));
    }

    void namesakesCountAsTwoCallers() {
        QString yaml = figureUnit("prod", "cache") + figureChain("prod", 2);
        for (const char* ns : {"prod", "test"})
            for (const char* name : {"cart", "orders", "web"})
                yaml += figureUnit(ns, name, "cache.prod:80");
        const DrawnFigure figure = withCounts(yaml);
        QCOMPARE(figure.flaws(), QString());
        QVERIFY(figure.says("called by 6 parts"));
    }

    void aMonitorInItsNamespaceCountsEvenOneCall() {
        QString yaml = figureChain("shop", 2) + figureUnit("ops", "jaeger") +
                       figureUnit("ops", "prometheus", "web.shop:80");
        for (const char* name : {"ads", "cart", "mail", "pay", "tax", "web"})
            yaml += figureUnit("shop", name, "jaeger.ops:80");
        const DrawnFigure figure = withCounts(yaml);
        QVERIFY(figure.says("called by 6 parts") && figure.says("calls 1 part"));
    }

    void linesToOnePartAreDrawnWhereThereAreNoOthers() {
        QString yaml = figureUnit("shop", "cache");
        for (const char* name : {"ads", "cart", "mail", "pay", "tax", "web"})
            yaml += figureUnit("shop", name, "cache:80");
        const DrawnFigure figure(frameOfManifests(yaml), cluster::Subject::Application);
        QVERIFY(figure.texts.contains(":80") && !figure.says("called by"));
    }

    void aQueueBehindALoadBalancerHasVisitors() {
        const auto with = [](const char* type) {
            QString yaml =
                figureUnit("shop", "sensor", "rabbitmq:80") + figureUnit("shop", "rabbitmq");
            yaml.replace("spec: {selector: {app: rabbitmq},",
                         QString("spec: {type: %1, selector: {app: rabbitmq},").arg(type));
            return DrawnFigure(frameOfManifests(yaml), cluster::Subject::Application).texts;
        };
        QVERIFY(with("LoadBalancer").contains("Visitors"));
        QVERIFY(!with("NodePort").contains("Visitors")); // That port is for its administrators.
    }

    void eachOfAFewArrowheadsHasItsPort() {
        const DrawnFigure few(frameOfManifests(figureChain("a", 4)), cluster::Subject::Application);
        QCOMPARE(few.texts.count(":80"), 3);
    }

    void aStoryboardKeepsItsPlacesAndTakesItsTimesFromTheModel() {
        struct Listener final : cluster::Observer {
            void onBeat(const cluster::Beat& beat) override { teller.see(beat); }
            story::Teller teller;
        } heard;
        cluster::World world(cluster::makeTopology(3, 4, 0), {}, 1);
        world.runUntil(sim::Time{} + sim::seconds(59), heard);
        const cluster::World before = world;
        const cluster::Picture calm = cluster::pictureOf(world);
        const cluster::PowerOff cut{
            calm.machines[calm.processes[std::size_t(calm.etcdLeader)].machine].spec.name};
        const sim::Time acted = sim::Time{} + sim::seconds(60);
        const auto runTo = [&](sim::Time at, cluster::Observer& observer) {
            world = before;
            world.runUntil(std::min(at, acted), observer);
            if (at >= acted && world.apply(cut, 1, observer).ok()) world.runUntil(at, observer);
            return std::make_shared<const cluster::Picture>(cluster::pictureOf(world));
        };
        views::Frame frame;
        frame.picture = runTo(acted + sim::seconds(120), heard);
        cluster::BlindObserver nobody;
        const auto board = std::make_shared<const story::Storyboard>(
            story::storyboardOf(heard.teller.story(), frame.picture->now,
                                [&](sim::Time at) { return runTo(at, nobody); }));
        QCOMPARE(board->panels.size(), 4U);
        QCOMPARE(board->panels[2].step->milestone, story::Milestone::Leader);
        QCOMPARE(board->panels[2].picture->now, *board->story->tally.leader);
        const DrawnFigure figure(frame, cluster::Subject::ControlPlane,
                                 {.kind = views::Figure::Storyboard, .storyboard = board});
        QCOMPARE(figure.flaws(), QString());
        QVERIFY(figure.millimetres.height() <= 245 && figure.says("01:00.0") &&
                figure.says("gives its vote"));
        QVERIFY(figure.says("have taken over."));
        QCOMPARE(figure.texts.filter(". "),
                 QStringList{"Each panel marks what has changed. The rest is pale."});
        std::multiset<int> lefts;
        for (const views::Written& word : figure.words)
            if (word.shown == "worker-3") lefts.insert(qRound(word.ink.left() / 4));
        QCOMPARE(lefts.count(*lefts.begin()), 4U);
    }

    void theOtherSubjectsAreFiguresToo_data() {
        QTest::addColumn<int>("planes");
        QTest::addColumn<int>("workers");
        QTest::addColumn<int>("etcd");
        QTest::newRow("a class's cluster") << 3 << 4 << 0;
        QTest::newRow("twelve workers and external etcd") << 2 << 12 << 3;
        QTest::newRow("five control planes") << 5 << 7 << 0;
    }
    void theOtherSubjectsAreFiguresToo() {
        QFETCH(int, planes);
        QFETCH(int, workers);
        QFETCH(int, etcd);
        tests::Stage stage(cluster::makeTopology(planes, workers, etcd));
        stage.story().boot();
        stage.act(cluster::ApplyObjects{
            .objects =
                figureObjects(QString(shop_).replace("namespace: shop", "namespace: default") +
                              figureChain("default", 9)),
            .title = "shop"});
        stage.run(sim::seconds(20));
        stage.act(cluster::PowerOff{"worker-2"});
        stage.run(sim::seconds(1));
        views::Frame frame = stage.here();
        frame.application = application::GraphMaker().make(stage.story().world().storeRoot(), {});
        frame.caption.bold = "The last thing that happened";
        for (const cluster::Subject subject :
             {cluster::Subject::ControlPlane, cluster::Subject::Workloads,
              cluster::Subject::Traffic}) {
            const DrawnFigure figure(frame, subject, {.page = views::Page::A4});
            const bool isTraffic = subject == cluster::Subject::Traffic;
            // Traffic shortens the names below its pods, as it does in the window.
            QStringList flaws = figure.flaws().split("; ", Qt::SkipEmptyParts);
            if (isTraffic) flaws.removeAll("cut: recommendationservice");
            QCOMPARE(flaws, QStringList());
            QCOMPARE(figure.millimetres.width(), 170);
            if (subject != cluster::Subject::Traffic) QVERIFY(figure.millimetres.height() <= 245);
            QVERIFY(figure.says("recommendationservice") && figure.says("worker-2 has no power"));
            QString last = QStringLiteral("worker-%1").arg(workers);

            if (isTraffic && workers > 8) last = QStringLiteral("+%1").arg(workers - 6);
            if (subject == cluster::Subject::Workloads && workers > 6) last = "zone b";
            QVERIFY(figure.texts.contains(last));
            for (const char* absent : {"Snapshots", "The last thing"})
                QVERIFY2(!figure.says(absent), absent);
            QCOMPARE(figure.says("etcd's leader"), subject == cluster::Subject::ControlPlane);
            QCOMPARE(figure.says("10."), isTraffic);
            QCOMPARE(figure.says("kube-proxy's rules"), isTraffic);

            const DrawnFigure slide(frame, subject, {.page = views::Page::Slide});
            QCOMPARE(slide.millimetres, QSize(340, 191));
            QVERIFY(slide.says("worker-2 has no power"));
            QCOMPARE(slide.says("etcd's leader"), subject == cluster::Subject::ControlPlane);
            // As in the window, a view may shorten this name.
            flaws = slide.flaws().split("; ", Qt::SkipEmptyParts);
            flaws.removeAll("cut: recommendationservice");
            QCOMPARE(flaws, QStringList());
        }

        const DrawnFigure architecture(
            frame, cluster::Subject::ControlPlane,
            {.kind = views::Figure::Architecture, .page = views::Page::Slide});
        QCOMPARE(architecture.flaws(), QString());
        QVERIFY(architecture.texts.contains("off"));
        for (const views::Written& word : architecture.words)
            QVERIFY2(word.px / views::unitsAMillimetre / 25.4 * 72 >= 18, qPrintable(word.shown));
    }

    void aFailureMovesNoMachineOnAPage() {
        tests::Stage stage(cluster::makeTopology(3, 6, 0));
        stage.story().boot();
        const auto places = [&] {
            std::map<QString, double> lefts;
            for (const views::Written& word :
                 DrawnFigure(stage.here(), cluster::Subject::ControlPlane).words)
                if (word.shown.contains(QRegularExpression("^(worker|control-plane)-\\d$")))
                    lefts[word.shown] = std::round(word.ink.left() / 10);
            return lefts;
        };
        const auto before = places();
        QCOMPARE(before.size(), 9U);
        stage.act(cluster::PowerOff{"worker-2"});
        stage.act(cluster::PullCable{"control-plane-3"});
        stage.run(sim::seconds(90));
        QCOMPARE(places(), before);
    }

    void theTrafficFigureHasEveryService() {
        tests::Stage stage(cluster::makeTopology(1, 2, 0));
        stage.story().boot();
        stage.act(cluster::ApplyObjects{
            .objects = figureObjects(
                QString(shop_).replace("namespace: shop", "namespace: default") +
                "---\n{apiVersion: v1, kind: Service, metadata: {name: web-out}, "
                "spec: {type: LoadBalancer, selector: {app: web}, ports: [{port: 80}]}}\n"),
            .title = "shop"});
        stage.run(sim::seconds(30));
        views::Frame frame = stage.here();
        frame.application = application::GraphMaker().make(stage.story().world().storeRoot(), {});
        const DrawnFigure figure(frame, cluster::Subject::Traffic);
        QCOMPARE(frame.picture->services.size(), std::size_t{3});
        for (const cluster::ServicePicture& service : frame.picture->services)
            QVERIFY2(figure.says(service.name.c_str()), service.name.c_str());
    }
};

MAQUETA_TEST(FigureTest)
#include "figure_test.moc"
