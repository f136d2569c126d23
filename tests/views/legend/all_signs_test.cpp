// No sign is forgotten: whatever the canvas's painters can draw is in the table of signs, and the
// legend tells what is on the picture.
#include "test_program.h"
#include "tests/views/canvas_stage.h"
#include "views/canvas/application/board_painter.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/fleet/tile_painter.h"
#include "views/canvas/legend/message_signs.h"
#include "views/canvas/legend/sign_table.h"
#include "views/canvas/pods/pod_painter.h"
#include "views/canvas/words.h"
#include "views/glossary/glossary.h"
#include "views/style/kind_glyphs.h"

using namespace maqueta;

class AllSignsTest : public QObject {
    Q_OBJECT

    static QImage imageOf(const views::SignPainter& paint) {
        QImage image(int(views::sheetSignWidth), 60, QImage::Format_ARGB32_Premultiplied);
        image.fill(Qt::transparent);
        QPainter painter(&image);
        const views::Look look;
        views::Drawing d(painter, look);
        paint(d, QRectF(image.rect()).center(), views::sheetSignHalf);
        painter.end();
        return image;
    }
    bool isExplained(const views::SignPainter& paint) const {
        return images_.contains(imageOf(paint));
    }
    // Returns the words in the legend's box. None of them may reach out of it.
    static QStringList legendOf(views::CanvasView& canvas) {
        std::vector<views::Written> words;
        canvas.recordWords(&words);
        canvas.viewport()->grab();
        canvas.recordWords(nullptr);
        const auto* scene = static_cast<views::CanvasScene*>(canvas.scene());
        const QRectF box = canvas.mapFromScene(views::toQt(scene->layout().legend)).boundingRect();
        QStringList told;
        for (const views::Written& word : words) {
            if (!box.intersects(word.ink)) continue;
            [&] {
                QVERIFY2(box.adjusted(-2, -2, 2, 2).contains(word.ink), qPrintable(word.shown));
            }();
            if (word.shown.size() > 1) told << word.shown; // One letter is the glyph of a sign.
        }
        return told;
    }

    QStringList names_;
    QList<QImage> images_;

private Q_SLOTS:
    void initTestCase() {
        for (const views::SignGroup& group : views::allSigns())
            for (const views::CanvasSign& sign : group.signs) {
                names_ << sign.name;
                images_ << imageOf(sign.paint);
            }
        QVERIFY(images_.size() > 100);
    }

    void everySignIsDrawnAndLooksLikeNoOther() {
        const QImage blank = imageOf([](views::Drawing&, QPointF, double) {});
        for (qsizetype i = 0; i < images_.size(); ++i) {
            QVERIFY2(images_[i] != blank, qPrintable(names_[i]));
            QCOMPARE(names_[images_.indexOf(images_[i])], names_[i]);
        }
    }

    void everyStateOfAPodIsExplained() {
        for (int look = 0; look <= int(cluster::PodLook::Failed); ++look) {
            cluster::PodPicture pod;
            pod.look = cluster::PodLook(look);
            using enum cluster::PodLook;
            pod.running = pod.look == Running || pod.look == Ready || pod.look == Terminating;
            const auto paint = [&](views::Drawing& d, QPointF at, double half) {
                views::drawPod(d, pod, {.at = at, .radius = half});
            };
            QVERIFY2(isExplained(paint), qPrintable(QString::number(look)));
        }
    }

    void everyMessageIsExplained() {
        for (int number = 0; number <= int(cluster::TransitKind::Reset); ++number) {
            const auto kind = cluster::TransitKind(number);
            const auto paint = [&](views::Drawing& d, QPointF at, double) {
                views::drawMessage(d, at, {kind, 0.9 * 1.2});
            };
            QVERIFY2(isExplained(paint), qPrintable(QString::number(number)));
        }
    }

    void everyKindWithAGlyphIsExplained() {
        int kinds = 0;
        for (int number = 1; number <= int(api::Kind::RuntimeClass); ++number) {
            const std::string_view kind = api::info(api::Kind(number)).name;
            // A pod has a group of its own.
            if (views::kindGlyph(kind) == views::kindGlyph("Other") || kind == "Pod") continue;
            const auto paint = [&](views::Drawing& d, QPointF at, double) {
                views::paintSign(d, kind, at);
            };
            QVERIFY2(isExplained(paint), std::string(kind).c_str());
            ++kinds;
        }
        QVERIFY(kinds > 15);
    }

    void everyFaultAndTileIsExplained() {
        for (const cluster::FaultInfo& fault : cluster::allFaults())
            QVERIFY(names_.contains(views::faultText(fault.texts.badge), Qt::CaseInsensitive));
        for (const views::TileSign& tile : views::tileSigns())
            QVERIFY(names_.contains(tile.name, Qt::CaseInsensitive));
    }

    void theLegendTellsWhatIsThere() {
        tests::Stage stage;
        stage.bootWithShop();
        const auto canvas = tests::openCanvas(stage);
        const QString stuck = "Pending: it gets no node";
        QVERIFY(legendOf(*canvas).contains("etcd's leader"));
        canvas->setSubject(cluster::Subject::Workloads);
        QVERIFY(legendOf(*canvas).contains("ready pod"));
        QVERIFY(!legendOf(*canvas).contains("etcd's leader"));
        QVERIFY(!legendOf(*canvas).contains(stuck));
        stage.story().deploy("giant", 1, "64");
        stage.run(sim::seconds(5));
        canvas->setFrame(stage.here());
        for (const int width : {1300, 900}) {
            canvas->resize(width, 760);
            canvas->fit();
            QCOMPARE(legendOf(*canvas).value(0), stuck);
        }
    }

    void theGlossaryHasTheWordsOfAFirstCourseAndLightsTheirParts() {
        QStringList words;
        for (const views::Term& term : views::glossary()) words << term.word;
        QCOMPARE(words.removeDuplicates(), 0);
        for (const char* word :
             {"Container", "Label", "Selector", "Namespace", "ConfigMap", "Secret", "NetworkPolicy",
              "kube-proxy", "DNS", "CrashLoopBackOff"})
            QVERIFY2(words.contains(word), word);
        tests::Stage stage;
        stage.bootWithShop();
        const cluster::Picture picture = stage.story().picture();
        QCOMPARE(views::partsCalled("Deployment", picture).size(), 4);
        QCOMPARE(views::partsCalled("Leader", picture).size(), 1);
        QCOMPARE(views::partsCalled("Pending", picture).size(), 0);
        const auto canvas = tests::openCanvas(stage);
        for (const views::Part& part : canvas->parts())
            QVERIFY2(!views::explained(part, picture).isEmpty(), qPrintable(views::partName(part)));
    }
};

MAQUETA_TEST(AllSignsTest)
#include "all_signs_test.moc"
