// A scene that follows a cluster from picture to picture looks like one that sees the last picture
// only, whatever it left standing on the way.
#include "picture/picture_maker.h"
#include "test_program.h"
#include "tests/views/stage.h"
#include "views/canvas/canvas_scene.h"

#include <QImage>
#include <QPainter>

using namespace maqueta;

class FollowTest : public QObject {
    Q_OBJECT

    static QImage drawn(views::CanvasScene& scene) {
        const QRectF all = scene.extent();
        QImage image(all.size().toSize() / 2, QImage::Format_RGB32);
        image.fill(Qt::white); // The ground may end within the last row of pixels.
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.scale(0.5, 0.5);
        painter.translate(-all.topLeft());
        scene.paintInto(painter, all, true, {});
        return image;
    }
    // As a window does it, with its stock.
    static QImage shown(views::CanvasScene& scene, views::Stock* stock) {
        views::Look look = scene.look();
        look.stock = stock;
        scene.setLook(look);
        const QRectF all = scene.extent();
        QImage image(all.size().toSize(), QImage::Format_RGB32);
        image.fill(Qt::white);
        QPainter painter(&image);
        painter.setRenderHint(QPainter::Antialiasing);
        scene.render(&painter, image.rect(), all);
        return image;
    }
    // Returns the box around all pixels that differ, so that a failure says where to look.
    static QRect whereUnlike(const QImage& a, const QImage& b) {
        QRect box;
        if (a == b) return box;
        for (int y = 0; y < a.height(); ++y)
            for (int x = 0; x < a.width(); ++x)
                if (a.pixel(x, y) != b.pixel(x, y)) box |= QRect(x, y, 1, 1);
        return box;
    }
    // Pixels of which a colour is plainly another one, in a thousand.
    static double unlike(const QImage& a, const QImage& b) {
        if (a.size() != b.size()) return 1000;
        qint64 others = 0;
        for (int y = 0; y < a.height(); ++y)
            for (int x = 0; x < a.width(); ++x) {
                const QRgb p = a.pixel(x, y), q = b.pixel(x, y);
                others += std::abs(qRed(p) - qRed(q)) + std::abs(qGreen(p) - qGreen(q)) +
                              std::abs(qBlue(p) - qBlue(q)) >
                          150;
            }
        return 1000.0 * double(others) / double(a.width()) / double(a.height());
    }

private Q_SLOTS:
    void fromPictureToPicture_data() {
        QTest::addColumn<int>("workers");
        QTest::newRow("cards") << 4;
        QTest::newRow("tiles") << 33;
    }
    void fromPictureToPicture() {
        QFETCH(int, workers);
        tests::Stage stage(cluster::makeTopology(3, workers));
        stage.story().boot();
        stage.act(
            cluster::ApplyObjects{.objects = {tests::Story::deployment("web", 9, "50m", "32Mi"),
                                              tests::Story::deployment("api", 5, "50m", "32Mi")},
                                  .title = "shop"});
        cluster::PictureMaker maker;
        views::CanvasScene follower;
        const std::vector<cluster::Intervention> acts{
            cluster::ScaleObject{.name = "web", .replicas = 14},
            cluster::PowerOff{"worker-2"},
            cluster::SetImage{.name = "api", .container = {}, .image = "api:v2"},
            cluster::PullCable{"worker-3"},
            cluster::SaveSnapshot{},
            cluster::Cordon{"worker-1", true},
            cluster::AddMachine{.spec = {.name = {}, .role = cluster::Role::Worker, .zone = {}}},
            cluster::HealEverything{},
            cluster::ScaleObject{.name = "web", .replicas = 2}};
        std::size_t act = 0;
        for (int i = 0; i < 60; ++i) {
            if (i % 6 == 3 && act < acts.size()) stage.act(acts[act++]);
            stage.run(sim::milliseconds(i % 5 == 0 ? 9000 : 400));
            views::Frame frame = stage.here();
            frame.picture =
                std::make_shared<const cluster::Picture>(maker.make(stage.story().world()));
            follower.setFrame(frame);
            if (i % 4 != 0) continue; // the others it passes through
            views::CanvasScene fresh;
            fresh.setFrame(frame);
            QCOMPARE(follower.walk(), fresh.walk());
            QCOMPARE(follower.extent(), fresh.extent());
            QCOMPARE(whereUnlike(drawn(follower), drawn(fresh)), QRect());
        }
        views::Stock stock;
        const QImage plain = shown(follower, nullptr);
        for (int again = 0; again < 2; ++again) { // made, and taken from the stock
            const double others = unlike(shown(follower, &stock), plain);
            QVERIFY2(others < 2, qPrintable(QString::number(others)));
        }
    }
};

MAQUETA_TEST(FollowTest)
#include "follow_test.moc"
