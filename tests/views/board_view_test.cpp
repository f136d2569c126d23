// The board of a running application is readable in any window, and all of it can be pointed at.
#include "application/graph_maker.h"
#include "diagram/application/board.h"
#include "diagram/workloads/owners.h"
#include "manifest/manifest.h"
#include "test_program.h"
#include "tests/stories/story.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/controls/board_controls.h"
#include "views/canvas/object_ids.h"
#include "views/style/kind_glyphs.h"

#include <QComboBox>
#include <QSignalSpy>

using namespace maqueta;

class BoardViewTest : public QObject {
    Q_OBJECT

    views::Frame now() {
        diagram::LayoutOptions options;
        options.subject = cluster::Subject::Application;
        views::Frame frame;
        frame.picture = std::make_shared<const cluster::Picture>(story_.picture());
        frame.application = graphs_.make(story_.world().storeRoot(), {});
        frame.layout = std::make_shared<const diagram::LayoutOptions>(options);
        return frame;
    }
    static std::vector<views::Written> wordsOf(views::CanvasScene& scene, QSize room) {
        const views::CanvasScene::Fit fit = scene.fitInto(room, 1.6);
        std::vector<views::Written> words;
        views::Look look = scene.look();
        look.words = &words;
        scene.setLook(look);
        QImage image(room, QImage::Format_RGB32);
        QPainter painter(&image);
        painter.scale(fit.scale, fit.scale);
        painter.translate(-fit.seen.topLeft());
        scene.paintInto(painter, fit.seen, false, {});
        look.words = nullptr;
        scene.setLook(look);
        return words;
    }

    tests::Story story_{cluster::makeTopology(1, 4)};
    application::GraphMaker graphs_;
    views::Frame starting_;

private Q_SLOTS:
    void initTestCase() {
        cluster::ApplyObjects shop;
        const auto read =
            manifest::readManifests(tests::sourceDir() + "/tests/data/shop_application.yaml");
        for (const manifest::ManifestObject& object : *read) shop.objects.push_back(object.json);
        story_.boot();
        story_.act(shop);
        story_.act(cluster::SetVisitors{.to = "ingress/shop.example/", .perSecond = 1});
        story_.run(sim::seconds(1));
        starting_ = now();
        story_.run(sim::seconds(25));
    }

    void wordsAreWholeReadableAndApartInEveryWindow() {
        for (const bool presenting : {false, true})
            for (const QSize room : {QSize(1424, 580), QSize(1190, 480), QSize(1366, 330)}) {
                views::CanvasScene scene;
                scene.setFrame(now());
                scene.setLook({.presenting = presenting});
                const std::vector<views::Written> words = wordsOf(scene, room);
                QStringList texts;
                for (const views::Written& word : words) {
                    // The number of a StatefulSet's pod is part of its shape.
                    if (word.wanted.size() == 1 && word.wanted[0].isDigit()) continue;
                    const QString where = QString("%1 in %2x%3")
                                              .arg(word.wanted)
                                              .arg(room.width())
                                              .arg(room.height());
                    QVERIFY2(word.shown == word.wanted, qPrintable(where));
                    QVERIFY2(word.px > (presenting ? 15.9 : 11.9), qPrintable(where));
                    QVERIFY2(QRectF({}, room).contains(word.ink), qPrintable(where));
                    for (const views::Written& other : words)
                        QVERIFY2(&other == &word || !other.ink.intersects(word.ink),
                                 qPrintable(where));
                    texts << word.wanted;
                }
                for (const char* name : {"web", "api", "cart", "search", "db", "Selects no pod"})
                    QVERIFY2(texts.join(' ').contains(name), name);
            }
    }

    void anAutoscalerIsRedOnlyWhenItFailsAndSaysWhy() {
        for (const bool fails : {false, true}) {
            views::Frame frame = now();
            cluster::Picture picture = *frame.picture;
            cluster::AutoscalerPicture& scaler = picture.autoscalers.at(0);
            scaler.complaint = {fails ? "FailedGetResourceMetric" : "TooManyReplicas",
                                "missing request for cpu"};
            frame.picture = std::make_shared<const cluster::Picture>(picture);
            views::CanvasScene scene;
            scene.setFrame(frame);
            for (const QSize room : {QSize(1600, 700), QSize(1366, 330)}) {
                QString all;
                for (const views::Written& word : wordsOf(scene, room)) all += word.shown + '\n';
                QCOMPARE(all.contains("FailedGetResourceMetric") || all.contains("fails"), fails);
                QVERIFY(!all.contains("TooMany"));
                QCOMPARE(
                    std::ranges::find(scene.board()->elements,
                                      application::ObjectId{scaler.kind, scaler.ns, scaler.target},
                                      &diagram::Element::id)
                        ->broken,
                    fails);
            }
        }
    }

    void anImageShowsItsTagAndNoDigest() {
        QCOMPARE(diagram::shortImage("registry.example:5000/a/web:v2@sha256:01ba"), "web:v2");
        QCOMPARE(diagram::shortImage("web@sha256:01ba"), "web");
    }

    void aChangeOfStateMovesNothing() {
        views::CanvasScene scene;
        scene.setFrame(starting_);
        const std::vector<diagram::Unit> before = scene.board()->units;
        scene.setFrame(now());
        QVERIFY(starting_.application != scene.board()->graph);
        QVERIFY(std::ranges::equal(before, scene.board()->units, [](const auto& a, const auto& b) {
            return a.key == b.key && a.box == b.box;
        }));
        const diagram::Board* kept = scene.board();
        views::Frame same = scene.frame();
        same.picture = std::make_shared<const cluster::Picture>(*same.picture);
        scene.setFrame(same);
        QCOMPARE(scene.board(), kept);
    }

    void everyPartIsReachedByTabAndSpoken() {
        views::CanvasScene scene;
        scene.setFrame(now());
        scene.fitInto({1600, 700}, 1.6);
        const QVector<views::Part> stops = scene.walk();
        for (const application::Node& node : scene.board()->graph->nodes)
            QVERIFY2(stops.contains(views::partOf(node.id)), node.id.text().c_str());
        using Kind = views::Part::Kind;
        const auto count = [&](Kind kind) {
            return std::ranges::count(stops, kind, &views::Part::kind);
        };
        QCOMPARE(count(Kind::Pod), 15);
        QCOMPARE(count(Kind::Problem), 2);
        QCOMPARE(count(Kind::Visitors), 1);
        QCOMPARE(count(Kind::Machine), 4);
        for (const views::Part& part : stops) QVERIFY(!scene.spoken(part).isEmpty());
        for (const diagram::Connector& line : scene.board()->connectors) {
            if (!line.edge || line.problem) continue;
            const views::Part hit =
                scene.partAt(views::toQt(line.road.at(1 - 10 / line.road.length())));
            QCOMPARE(hit.kind, Kind::Edge);
            QVERIFY(views::idOf(hit.to) == scene.board()->graph->edges[*line.edge].to);
        }
    }

    void aSelectedServiceLightsItsPods() {
        views::CanvasScene scene;
        scene.setFrame(now());
        scene.editMarks().selected = {views::partOf({"Service", "shop", "cart"})};
        scene.followSelection();
        for (const cluster::PodPicture& pod : scene.picture().pods)
            QCOMPARE(scene.lights(pod, false), pod.workload == "cart");
    }

    void aShortLineKeepsTheWorkersOfASelectedWorkload() {
        const views::Frame frame = now();
        const auto workersShownFor = [&](const QVector<views::Part>& selected) {
            views::CanvasScene scene;
            scene.setFrame(frame);
            scene.leaveNoRoomForControls();
            scene.editMarks().selected = selected;
            scene.followSelection();
            scene.setSeen({0, 0, 340, 400}); // Two of the four workers fit.

            QList<std::uint32_t> workers;
            for (const views::Item& item : scene.allItems())
                if (item.part.kind == views::Part::Kind::Machine)
                    workers << std::uint32_t(item.index);
            return workers;
        };

        bool aWorkloadMattered = false;
        for (const cluster::PodPicture& pod : frame.picture->pods) {
            const views::Part workload = views::partOf({pod.workloadKind, pod.ns, pod.workload});
            const views::Part itsPod = views::objectPart("Pod", pod.ns, pod.name);
            const QList<std::uint32_t> workers = workersShownFor({workload});
            QCOMPARE(workersShownFor({workload, itsPod}), workers);
            aWorkloadMattered |= workersShownFor({itsPod}) != workers;
        }
        QVERIFY(aWorkloadMattered);
    }

    void theWorkersStayInSightAndTheirSwitchesWork() {
        views::CanvasScene scene;
        scene.setFrame(now());
        const QRectF seen = scene.fitInto({1190, 480}, 1.6).seen.translated(900, -700);
        scene.setSeen(seen);
        const QRectF pill =
            scene.boxOf({.kind = views::Part::Kind::Machine, .machine = "worker-2"});
        QVERIFY(seen.contains(pill));
        QCOMPARE(scene.powerSwitchAt({pill.left() + pill.height() / 2, pill.center().y()}),
                 QString("worker-2"));
        QCOMPARE(scene.powerSwitchAt(pill.center()), QString());
    }

    void theControlsOfferTheLabelsAndTheNamespaces() {
        QWidget view;
        views::BoardControls controls(&view);
        controls.setState(now());
        QSignalSpy grouped(&controls, &views::BoardControls::groupByChosen);
        QTest::keyClick(controls.findChild<QComboBox*>("groupBy"), Qt::Key_Down);
        QCOMPARE(grouped.takeFirst().first().toString(), QString("app"));
        QVERIFY(controls.findChild<QComboBox*>("showNamespace")->findText("data") > 0);
    }

    void noTwoKindsShareAGlyph() {
        QList<QPainterPath> seen;
        for (const char* kind :
             {"Ingress", "Service", "Visitors", "Deployment", "StatefulSet", "DaemonSet", "Job",
              "CronJob", "Pod", "ConfigMap", "Secret", "PersistentVolumeClaim", "PersistentVolume",
              "HorizontalPodAutoscaler", "PodDisruptionBudget", "NetworkPolicy", "Namespace",
              "ResourceQuota", "Role"}) {
            QVERIFY2(!seen.contains(views::kindGlyph(kind)), kind);
            seen << views::kindGlyph(kind);
        }
    }
};

MAQUETA_TEST(BoardViewTest)
#include "board_view_test.moc"
