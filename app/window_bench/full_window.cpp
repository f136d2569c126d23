#include "app/window_bench/full_window.h"

#include "app/session/inspection_service.h"
#include "app/storage/document_file.h"
#include "app/window/dialogs/find_action.h"
#include "app/window_bench/stage.h"
#include "views/canvas/words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

using cluster::Subject;

struct FullWindowFigures {
    std::optional<Figure> frame = {}, selection = {}, search = {};
    std::string error = {};
};

// With the settings of FullCluster.
document::Document fullDocument(int deployments, int pods) {
    document::Document document = loadedCluster(FullCluster::nodes - 3, deployments, pods);
    document.settings.values.insert({{"podNetwork.clusterMaskSize", 9},
                                     {"apiServer.eventTtl", 300},
                                     {"apiServer.maxInFlight", 100'000},
                                     {"apiServer.maxMutatingInFlight", 100'000},
                                     {"cluster.addOns", 0}});
    return document;
}

bool runUntilFull(Stage& stage, std::size_t pods) {
    constexpr int fillTimeoutMs = 2'400'000;
    const QDeadlineTimer limit(fillTimeoutMs);
    if (!stage.waitFor([&] { return stage.moment() != nullptr; }, fillTimeoutMs)) return false;
    while (stage.moment()->frame.picture->podCounts().running < pods) {
        const sim::Time next = stage.moment()->frame.picture->now + sim::seconds(29);
        stage.window->session().seek(next + sim::seconds(1));
        if (!stage.waitFor([&] { return stage.moment()->frame.picture->now >= next; },
                           int(limit.remainingTime())))
            return false;
    }
    return true;
}

// Scales a Deployment up while each view is measured, so that pods start during its frames.
std::optional<Figure> framesOfSubjects(Stage& stage) {
    constexpr std::size_t framesEach = 300;
    constexpr std::pair<Subject, std::string_view> subjects[] = {
        {Subject::ControlPlane, "control_plane_ms"},
        {Subject::Traffic, "traffic_ms"},
        {Subject::Application, "application_ms"},
        {Subject::Workloads, "workloads_ms"}};
    Figure figure{0, "ms"};
    int grown = 0;
    const auto begin = WallClock::now();
    for (const auto& [subject, name] : subjects) {
        stage.window->canvas()->setSubject(subject);
        stage.window->session().act(
            cluster::ScaleObject{.name = "load-" + std::to_string(grown++),
                                 .replicas = FullCluster::pods / FullCluster::deployments + 100});
        stage.window->session().play();
        if (!stage.waitForFrames(framesEach)) return {};
        figure.details.emplace_back(name, quantile(stage.app.busyFrames, 0.95));
        figure.value = std::max(figure.value, figure.details.back().second);
    }
    // The cluster's own thread decides how many frames there are to paint.
    figure.details.emplace_back("frames_per_s", 1000.0 * grown * framesEach / msSince(begin));
    return figure;
}

// Selects the part, and measures until its facts are painted. Returns nothing on a timeout.
std::optional<double> msToInspect(Stage& stage, const views::Part& part) {
    bool told = false;
    bool painted = false;
    const QObject listener;
    QObject::connect(&stage.window->session().service<InspectionService>(),
                     &InspectionService::inspected, &listener, [&](const Inspection& facts) {
                         told = told || (facts.part == part && !facts.rows.empty());
                     });
    stage.app.onFrame = [&] { painted = told; };

    const auto begin = WallClock::now();
    stage.window->canvas()->showPart(part);
    const bool shown = stage.waitFor([&] { return painted; });
    const double ms = msSince(begin);
    stage.app.onFrame = nullptr;
    if (!shown) return {};
    return ms;
}

std::optional<Figure> selectionsOfParts(Stage& stage) {
    constexpr std::string_view sorts[] = {"node_ms", "pod_ms", "workload_ms"};
    constexpr int timesEach = 20;
    stage.window->findChild<views::Inspector*>()->show();

    sim::Rng rng(1);
    Figure figure{0, "ms"};
    std::vector<double> all;
    for (const std::string_view sort : sorts) {
        std::vector<double> taken;
        for (int i = 0; i < timesEach; ++i) {
            const auto picture = stage.moment()->frame.picture;
            const cluster::PodPicture& pod =
                picture->pods[static_cast<std::size_t>(rng.below(picture->pods.size()))];
            if (pod.machine < 0) continue;
            views::Part part = sort == sorts[1]
                                   ? views::objectPart("Pod", pod.ns, pod.name)
                                   : views::objectPart("Deployment", pod.ns, pod.workload);
            if (sort == sorts[0])
                part = views::machinePart(picture->machines[std::size_t(pod.machine)].spec.name);
            if (stage.window->canvas()->selection().contains(part)) continue;

            const std::optional<double> ms = msToInspect(stage, part);
            if (!ms) return {};
            taken.push_back(*ms);
        }

        if (taken.empty()) return {};
        figure.details.emplace_back(sort, quantile(taken, 0.5));
        all.insert(all.end(), taken.begin(), taken.end());
    }
    figure.value = quantile(all, 0.95);
    return figure;
}

std::optional<Figure> searchesOfCluster(Stage& stage) {
    struct Search {
        std::string_view name;
        QString text, hit; // Some line of the list begins with `hit`.
    };
    constexpr int times = 5;
    const QString pod = views::toQString(stage.moment()->frame.picture->pods.back().name);
    const Search searches[] = {{"node_ms", "worker-4321", "worker-4321"},
                               {"pod_ms", pod, pod},
                               {"every_pod_ms", "load", "load-"},
                               {"pod_label_ms", "app in (load-7,load-149)", "load-149"},
                               {"node_label_ms", "topology.kubernetes.io/zone=b", "worker-"}};
    std::map<std::string_view, std::vector<double>> taken;
    for (int i = 0; i < times; ++i) {
        auto begin = WallClock::now();
        stage.window->registry().action("find")->trigger();
        auto* box = stage.window->findChild<FindAction*>();
        if (!box) return {};
        QCoreApplication::processEvents();
        taken["open_ms"].push_back(msSince(begin));
        for (const Search& search : searches) {
            begin = WallClock::now();
            box->findChild<QLineEdit*>()->setText(search.text);
            box->repaint();
            taken[search.name].push_back(msSince(begin));
            if (box->findChild<QListWidget*>()
                    ->findItems(search.hit, Qt::MatchStartsWith)
                    .isEmpty())
                return {};
        }
        delete box;
    }
    Figure figure{0, "ms"};
    for (const auto& [name, each] : taken) {
        figure.details.emplace_back(name, quantile(each, 0.5));
        figure.value = std::max(figure.value, figure.details.back().second);
    }
    return figure;
}

FullWindowFigures measureFullWindow() {
    useSoftwareRendering();
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("full.maqueta"));
    if (const base::Status saved = saveDocument(
            fullDocument(FullCluster::deployments, FullCluster::pods), file.toStdString());
        !saved)
        return {.error = saved.error().message};
    Stage stage(file);
    stage.window->show();
    if (!runUntilFull(stage, FullCluster::pods))
        return {.error = "the window's cluster did not fill"};
    FullWindowFigures figures{.error = "the window did not show what was asked for"};
    figures.frame = framesOfSubjects(stage);
    figures.selection = selectionsOfParts(stage);
    figures.search = searchesOfCluster(stage);
    return figures;
}

std::optional<Figure> figureOfFullWindow(Lab& lab,
                                         std::optional<Figure> FullWindowFigures::*which) {
    static const FullWindowFigures figures = measureFullWindow();
    if (!(figures.*which)) lab.error = figures.error;
    return figures.*which;
}

std::optional<Figure> frameDuringUpdate(Lab& lab, Subject subject, int pods) {
    constexpr int deployments = 60;
    useSoftwareRendering();
    const QTemporaryDir folder;
    const QString file = folder.filePath(QStringLiteral("grid.maqueta"));
    lab.error = "the window did not show the cluster";
    if (!saveDocument(fullDocument(deployments, pods), file.toStdString())) return {};

    Stage stage(file);
    stage.window->show();
    if (!runUntilFull(stage, std::size_t(pods))) return {};

    stage.window->canvas()->setSubject(subject);
    if (subject == Subject::Store) stage.window->session().setStoreQuery(cluster::StoreQuery{});
    stage.window->session().act(
        cluster::SetImage{.name = "load-0", .container = {}, .image = "load:v2"});
    stage.window->session().play();
    if (!stage.waitForFrames(600)) return {};

    lab.error.clear();
    return Figure{quantile(stage.app.busyFrames, 0.95), "ms"};
}

} // namespace

std::optional<Figure> frameFull(Lab& lab) {
    return figureOfFullWindow(lab, &FullWindowFigures::frame);
}

// The full cluster has too many workloads for the grid, so this one has fewer. One is updated.
std::optional<Figure> frameGrid(Lab& lab) {
    return frameDuringUpdate(lab, Subject::Workloads, 15'000);
}

std::optional<Figure> frameStore(Lab& lab) {
    return frameDuringUpdate(lab, Subject::Store, 10'020);
}

std::optional<Figure> selectFull(Lab& lab) {
    return figureOfFullWindow(lab, &FullWindowFigures::selection);
}

std::optional<Figure> searchFull(Lab& lab) {
    return figureOfFullWindow(lab, &FullWindowFigures::search);
}

} // namespace maqueta::app
