// A hexagon tells its workload, its version and its inside, and the stock never mixes two up.
#include "test_program.h"
#include "views/canvas/pods/pod_painter.h"

using namespace maqueta;

class PodPainterTest : public QObject {
    Q_OBJECT

    using Container = cluster::ContainerPicture;

    views::Stock stock_;
    QStringList words_;

    static cluster::PodPicture readyPod() {
        cluster::PodPicture pod;
        pod.look = cluster::PodLook::Ready;
        pod.running = true;
        pod.containers = {{"app", Container::Role::Main, Container::State::Ready}};
        return pod;
    }
    QImage paint(const cluster::PodPicture& pod, views::PodStyle style, double zoom = 1) {
        style.at = {25, 25};
        QImage image(QSize(50, 50) * zoom, QImage::Format_RGB32);
        std::vector<views::Written> written;
        // Words are collected only without the stock, so the picture is made last.
        for (const bool collecting : {true, false}) {
            image.fill(Qt::white);
            QPainter painter(&image);
            painter.setRenderHint(QPainter::Antialiasing);
            painter.scale(zoom, zoom);
            const views::Look look{
                .scale = zoom, .words = collecting ? &written : nullptr, .stock = &stock_};
            views::Drawing d(painter, look);
            views::drawPod(d, pod, style);
        }
        words_.clear();
        for (const views::Written& each : written) words_ << each.shown;
        return image;
    }

private Q_SLOTS:
    void fortyWorkloadsLookDifferent() {
        QList<QImage> seen;
        for (int hue = 0; hue < 40; ++hue) {
            const QImage image = paint(readyPod(), {.radius = 9, .hue = hue});
            QVERIFY(!seen.contains(image));
            seen << image;
        }
    }

    void aPodThatServesIsSolidInEveryVersion() {
        const QPoint aboveTheText(25, 14);
        const QImage old = paint(readyPod(), {.old = true, .version = 1});
        QCOMPARE(words_, QStringList{"1"});
        const QImage newest = paint(readyPod(), {.version = 2});
        QCOMPARE(words_, QStringList{"2"});
        QCOMPARE(old.pixelColor(aboveTheText), newest.pixelColor(aboveTheText));
        QVERIFY(newest.pixelColor(aboveTheText).lightness() < 140);
    }

    void theInsideShowsAndACalmPodStaysPlain() {
        cluster::PodPicture pod = readyPod();
        QList<QImage> seen{paint(pod, {})};
        QVERIFY(words_.isEmpty());
        const auto looksOther = [&] {
            seen << paint(pod, {});
            return seen.count(seen.last()) == 1;
        };
        pod.claims = {"data"};
        QVERIFY(looksOther());
        pod.containers.insert(pod.containers.begin(), {"proxy", Container::Role::Sidecar});
        for (const auto state :
             {Container::State::Waiting, Container::State::Running, Container::State::Ready,
              Container::State::Done, Container::State::Failed}) {
            pod.containers.front().state = state;
            QVERIFY(looksOther());
        }
        pod.containers.front().restarts = 3;
        paint(pod, {}, 4);
        QCOMPARE(words_, (QStringList{"proxy", "app", "3"}));
    }
};

MAQUETA_TEST(PodPainterTest)
#include "pod_painter_test.moc"
