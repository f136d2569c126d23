#include "app/window_bench/window_bench.h"

#include "app/platform/process.h"
#include "app/playback/player.h"
#include "app/storage/document_file.h"
#include "app/window_bench/full_window.h"
#include "app/window_bench/stage.h"
#include "diagram/visits/visit_dots.h"
#include "document/document.h"
#include "machines/options.h"
#include "views/canvas/canvas_scene.h"

#include <QMouseEvent>
#include <QProcess>

#include <algorithm>
#include <array>
#include <chrono>
#include <cmath>
#include <cstdio>
#include <numbers>
#include <numeric>

namespace maqueta::app {
namespace {

constexpr std::size_t frames = 600;
constexpr int scrubs = 200;
constexpr int starts = 7;

// The large cluster of the issue that asked for a smooth window.
constexpr int largeWorkers = 240;
constexpr int largePods = 10'000;
constexpr int largeDeployments = 100;

std::int64_t monotonicNs() {
    return std::chrono::duration_cast<std::chrono::nanoseconds>(WallClock::now().time_since_epoch())
        .count();
}

std::optional<Figure> frameClass(Lab&) {
    useSoftwareRendering();
    Stage stage;
    if (!stage.ready()) return {};
    stage.window->session().act(cluster::SetVisitors{.to = "service/default/web", .perSecond = 40});
    const auto& scene = *static_cast<const views::CanvasScene*>(stage.window->canvas()->scene());
    const auto dots = [&] {
        const views::Frame& frame = scene.frame();
        if (scene.empty() || !frame.film) return 0.0;
        return static_cast<double>(diagram::visitDotsAt(scene.picture(), scene.layout(),
                                                        *frame.film, frame.movieMs, frame.speed)
                                       .size());
    };
    constexpr double fullRoad = 30; // Frames count once so many dots are on their way.
    if (!stage.waitFor([&] { return dots() >= fullRoad; }, openTimeoutMs)) return {};
    if (!stage.waitForFrames(frames)) return {};
    return Figure{quantile(stage.app.busyFrames, 0.95), "ms", {{"dots", dots()}}};
}

// The slower of the visitors' streams and of a request's steps.
std::optional<Figure> frameTraffic(Lab&) {
    useSoftwareRendering();
    Stage stage;
    if (!stage.ready()) return {};
    stage.window->canvas()->setSubject(cluster::Subject::Traffic);
    const auto& scene = *static_cast<const views::CanvasScene*>(stage.window->canvas()->scene());

    stage.window->session().act(
        cluster::SetVisitors{.to = "service/default/web", .perSecond = 400});
    const auto streams = [&] { return !scene.layout().shapes.lines.empty(); };
    if (!stage.waitFor(streams, openTimeoutMs) || !stage.waitForFrames(frames)) return {};
    const double ofStreams = quantile(stage.app.busyFrames, 0.95);

    stage.window->session().act(cluster::SendRequest{.pod = {}, .workload = "web", .to = "api"});
    const auto follows = [&] { return !scene.spotlight().lit.isEmpty(); };
    if (!stage.waitFor(follows, openTimeoutMs) || !stage.waitForFrames(frames)) return {};
    return Figure{std::max(ofStreams, quantile(stage.app.busyFrames, 0.95)), "ms"};
}

// 240 workers with 10,000 pods, all of them Running.
document::Document largeCluster() {
    return loadedCluster(largeWorkers, largeDeployments, largePods);
}

bool isFull(const cluster::Picture& picture) {
    return picture.podCounts().running >= static_cast<std::size_t>(largePods);
}

std::optional<Figure> frameLarge(Lab&) {
    useSoftwareRendering();
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("large.maqueta"));
    if (!saveDocument(largeCluster(), file.toStdString())) return {};
    Stage stage(file);
    stage.window->show();
    const auto open = [&] { return stage.moment() && isFull(*stage.moment()->frame.picture); };
    if (!stage.waitFor(open, openTimeoutMs)) return {};
    stage.window->session().play();
    stage.window->session().act(cluster::ScaleObject{.name = "load-0", .replicas = 200});
    if (!stage.waitForFrames(frames)) return {};
    return Figure{quantile(stage.app.busyFrames, 0.95), "ms"};
}

// Only frames with a cargo on its way count, and those of the transition that follows it.
std::optional<double> frameOfStory(int workers) {
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("story.maqueta"));
    if (!saveDocument(loadedCluster(workers, 4, 3 * workers), file.toStdString())) return {};

    Stage stage(file);
    stage.window->show();
    if (!stage.waitFor([&] { return stage.moment() != nullptr; }, openTimeoutMs)) return {};

    std::vector<double> taken;
    double lastCargoMs = -views::transitionMs;
    stage.app.watch(stage.window.get());
    stage.app.onFrame = [&] {
        const views::Frame& frame = stage.window->canvas()->currentFrame();
        if (frame.leadsIn()) lastCargoMs = frame.movieMs;
        if (frame.movieMs < lastCargoMs + views::transitionMs)
            taken.push_back(stage.app.busyFrames.back());
    };
    stage.window->session().play();
    stage.window->session().act(cluster::ScaleObject{.name = "load-0", .replicas = 2 * workers});
    const bool isEnough = stage.waitFor([&] { return taken.size() >= frames; }, openTimeoutMs);
    stage.app.onFrame = nullptr;
    return isEnough ? std::optional(quantile(taken, 0.95)) : std::nullopt;
}

std::optional<Figure> frameStory(Lab&) {
    useSoftwareRendering();
    const std::optional<double> few = frameOfStory(4), many = frameOfStory(50);
    if (!few || !many) return {};
    return Figure{std::max(*few, *many), "ms", {{"4_workers_ms", *few}, {"50_workers_ms", *many}}};
}

// How many pictures a second the session's thread could hand to the window, the cluster's life
// between them included.
std::optional<Figure> picturesOf(document::Document document, const cluster::Intervention& act) {
    auto configuration = document.settings.configuration();
    if (!configuration) return {};
    Player player(std::move(document), *configuration);
    player.play();
    if (!player.actions().act(act, player.displayed()).ok) return {};
    std::vector<double> taken;
    for (std::size_t i = 0; i < frames; ++i) {
        const double begin = busyMs();
        player.tick(1000.0 / 60);
        const auto moment = player.moment();
        taken.push_back(busyMs() - begin);
    }
    return Figure{1000.0 * frames / std::accumulate(taken.begin(), taken.end(), 0.0), "1/s"};
}

std::optional<Figure> picturesLarge(Lab&) {
    return picturesOf(largeCluster(), cluster::ScaleObject{.name = "load-0", .replicas = 200});
}

std::optional<Figure> picturesClass(Lab&) {
    document::Document document;
    document.topology = cluster::makeTopology(3, 7);
    document.cursor = sim::Time{} + sim::minutes(2);
    return picturesOf(std::move(document), cluster::PowerOff{"control-plane-1"});
}

// From a press on the timeline to the painted frame that shows the wanted moment, while time goes
// on.
std::optional<Figure> inputToPaint(Lab&) {
    useSoftwareRendering();
    Stage stage;
    if (!stage.ready()) return {};
    views::TimelineLane* lane = stage.window->timeline()->lane();
    if (!stage.waitForFrames(60, timeoutMs)) return {};
    sim::Rng rng(1);
    std::vector<double> taken;
    for (int i = 0; i < scrubs; ++i) {
        const double wanted = stage.moment()->shown * static_cast<double>(rng.below(1000)) / 1000;
        const QPointF place(lane->xOf(wanted), 23);
        std::optional<double> wish;
        const auto told = QObject::connect(lane, &views::TimelineLane::scrubbed,
                                           [&](double movie) { wish = movie; });
        bool painted = false;
        stage.app.onFrame = [&] { painted = wish && lane->state().movieMs == *wish; };
        const auto begin = WallClock::now();
        const auto send = [&](QEvent::Type type) {
            QCoreApplication::postEvent(lane, new QMouseEvent(type, place, lane->mapToGlobal(place),
                                                              Qt::LeftButton, Qt::LeftButton,
                                                              Qt::NoModifier));
        };
        send(QEvent::MouseButtonPress);
        const bool shown = stage.waitFor([&] { return painted; });
        taken.push_back(msSince(begin));
        send(QEvent::MouseButtonRelease);
        QObject::disconnect(told);
        stage.app.onFrame = nullptr;
        if (!shown) return {};
    }
    return Figure{quantile(taken, 0.99), "ms"};
}

// Presses the pointer there and moves it in a circle, one frame for each step. Escape gives up.
bool dragInCircle(Stage& stage, QPointF from, std::vector<double>& taken) {
    constexpr int moves = 200;
    constexpr double radius = 180;
    views::CanvasView* canvas = stage.window->canvas();
    const auto send = [&](QEvent::Type type, QPointF at) {
        QCoreApplication::postEvent(
            canvas->viewport(),
            new QMouseEvent(type, at, canvas->viewport()->mapToGlobal(at),
                            type == QEvent::MouseMove ? Qt::NoButton : Qt::LeftButton,
                            type == QEvent::MouseButtonRelease ? Qt::NoButton : Qt::LeftButton,
                            Qt::NoModifier));
    };
    send(QEvent::MouseButtonPress, from);
    for (int i = 1; i <= moves; ++i) {
        const double angle = 2 * std::numbers::pi * i / (moves / 4.0);
        stage.app.watch(stage.window.get());
        send(QEvent::MouseMove, from + radius * QPointF(1 - std::cos(angle), std::sin(angle)));
        canvas->viewport()->update(); // A unit keeps to the grid, so a step may change nothing.
        if (!stage.waitFor([&] { return !stage.app.busyFrames.empty(); })) return false;
        taken.push_back(stage.app.busyFrames.front());
    }
    QCoreApplication::postEvent(canvas, new QKeyEvent(QEvent::KeyPress, Qt::Key_Escape, {}));
    send(QEvent::MouseButtonRelease, from);
    QCoreApplication::processEvents();
    return true;
}

std::optional<Figure> frameDrag(Lab&) {
    useSoftwareRendering();
    const std::vector<base::Json> objects = seededApplication(50);
    document::Document document;
    document.topology = cluster::defaultTopology();
    document.journal.add(sim::Time{} + sim::seconds(30),
                         cluster::ApplyObjects{.objects = objects, .title = "load"});
    document.cursor = sim::Time{} + sim::seconds(90);
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("application.maqueta"));
    if (!saveDocument(document, file.toStdString())) return {};
    Stage stage(file);
    stage.window->show();
    views::CanvasView* canvas = stage.window->canvas();
    if (!stage.waitFor([&] { return canvas->currentFrame().application != nullptr; })) return {};

    const auto& scene = *static_cast<const views::CanvasScene*>(canvas->scene());
    const auto isArranged = [&] { return !scene.isArranging(); };
    canvas->setSubject(cluster::Subject::Application);
    QCoreApplication::processEvents();
    if (!stage.waitFor(isArranged)) return {};
    canvas->actualSize(); // Where all of it is in sight, its units are folded.
    if (!stage.waitFor(isArranged)) return {};

    const base::Json named = objects[objects.size() / 2].at("metadata");
    const views::Part card =
        views::objectPart("Deployment", named.at("namespace").get<std::string>(),
                          named.at("name").get<std::string>());
    canvas->select({card});
    QCoreApplication::processEvents();
    if (!stage.waitFor(isArranged) || canvas->boxOf(card).isNull()) return {};
    canvas->centerOn(canvas->boxOf(card).center());
    const QRectF box = canvas->mapFromScene(canvas->boxOf(card)).boundingRect();
    if (canvas->partAt(box.topRight().toPoint() + QPoint(-30, 6)) != card) return {};
    std::vector<double> wired, moved;
    if (!dragInCircle(stage, {box.right(), box.center().y()}, wired) ||
        !dragInCircle(stage, box.topRight() + QPointF(-30, 6), moved))
        return {};
    const double wiring = quantile(wired, 0.95), moving = quantile(moved, 0.95);
    return Figure{std::max(wiring, moving), "ms", {{"arrow_ms", wiring}, {"unit_ms", moving}}};
}

// The share of a core that the whole process takes once the untouched window has come to rest.
std::optional<Figure> shareAtRest(void (*prepare)(MainWindow&)) {
    useSoftwareRendering();
    Stage stage;
    stage.person.stop();
    stage.window->show();
    if (!stage.waitFor([&] { return stage.moment() != nullptr; })) return {};
    prepare(*stage.window);
    const auto idle = [](std::chrono::seconds length) {
        QEventLoop loop;
        QTimer::singleShot(length, &loop, &QEventLoop::quit);
        loop.exec();
    };
    idle(FramePacer::restAfter + std::chrono::seconds(5));
    stage.app.watch(stage.window.get());
    const auto begin = WallClock::now();
    const double used = platform::processSeconds();
    idle(std::chrono::seconds(10));
    const double seconds = msSince(begin) / 1000;
    return Figure{100 * (platform::processSeconds() - used) / seconds,
                  "%",
                  {{"frames_per_s", double(stage.app.busyFrames.size()) / seconds}}};
}

std::optional<Figure> restPlaying(Lab&) {
    return shareAtRest([](MainWindow&) {});
}

std::optional<Figure> restExercise(Lab&) {
    return shareAtRest(
        [](MainWindow& window) { window.session().openLesson(QStringLiteral("find-no-answer")); });
}

std::optional<Figure> restPaused(Lab&) {
    return shareAtRest([](MainWindow& window) { window.session().pause(); });
}

std::optional<Figure> restHidden(Lab&) {
    return shareAtRest([](MainWindow& window) { window.hide(); });
}

std::optional<Figure> start(Lab&) {
    useSoftwareRendering();
    std::vector<double> taken;
    for (int i = 0; i < starts; ++i) {
        QProcess program;
        program.setProgram(QString::fromStdString(platform::ownProgram().string()));
        program.setArguments({QStringLiteral("bench"), QStringLiteral("--first-frame")});
        const std::int64_t begin = monotonicNs();
        program.start();
        if (!program.waitForFinished(timeoutMs)) return {};
        const std::int64_t painted = program.readAllStandardOutput().trimmed().toLongLong();
        if (painted < begin) return {};
        taken.push_back(static_cast<double>(painted - begin) / 1e6);
    }
    return Figure{quantile(taken, 0.5), "ms"};
}

constexpr auto benches = std::to_array<Bench>({
    {"frame_class_p95", frameClass},
    {"frame_large_p95", frameLarge},
    {"frame_story_p95", frameStory},
    {"pictures_class", picturesClass},
    {"pictures_large", picturesLarge},
    {"start", start},
    {"input_to_paint_p99", inputToPaint},
    {"frame_traffic_p95", frameTraffic},
    {"frame_drag_p95", frameDrag},
    {"rest_playing", restPlaying},
    {"rest_exercise", restExercise},
    {"rest_paused", restPaused},
    {"rest_hidden", restHidden},
    {"export_application", exportApplication},
    {"export_100", export100},
    {"export_1000", export1000},
    {"export_lost_worker", exportLostWorker},
    {"export_long", exportLong},
    {"export_saved", exportSaved},
    {"export_manifests", exportManifests},
    {"start_command", startCommand},
    {"export_tangle", exportTangle},
    {"export_entries", exportEntries},
    {"frame_grid_p95", frameGrid},
    {"frame_store_p95", frameStore},
    {"frame_full_p95", frameFull},
    {"select_full", selectFull},
    {"search_full", searchFull},
});

} // namespace

std::span<const Bench> windowBenches() {
    return benches;
}

int firstFrameCommand() {
    useSoftwareRendering();
    Stage stage;
    bool painted = false;
    stage.app.watch(stage.window.get());
    stage.app.onFrame = [&] {
        if (!painted) std::printf("%lld\n", static_cast<long long>(monotonicNs()));
        painted = true;
    };
    stage.window->show();
    return stage.waitFor([&] { return painted; }) ? 0 : 1;
}

} // namespace maqueta::app
