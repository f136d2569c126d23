// maqueta bench: measures and prints the figures.
#include "app/bench/bench.h"

#include "app/bench/made_cluster.h"
#include "app/console/arguments.h"
#include "app/console/commands.h"
#include "app/platform/folders.h"
#include "app/platform/process.h"
#include "app/platform/wall_clock.h"
#include "app/storage/snapshot_file.h"
#include "store/member.h"

#include <algorithm>
#include <array>
#include <cstdio>

namespace maqueta::app {
namespace {

using base::Json;

constexpr const char* benchHelp =
    R"(Usage: maqueta bench [--only NAME]... [--format text|json]
       maqueta bench --dump NODES,PODS > FILE

Measures the performance of Maqueta on this computer. Short benchmarks report the median of several
runs. Without --only, all benchmarks run. Those at full size (5,000 nodes, 150,000 pods) share one
cluster, which takes minutes to fill. --dump measures nothing: it prints a synthetic cluster dump
of the given size, like the one that the benchmarks read, for use with `maqueta import`.

  kernel_1k, kernel_100k, kernel_1m   events per second, with that many events pending
  schedule_plain, schedule_spread, schedule_anti_affinity
                                      scheduling decisions per second with 5,000 nodes
  explain_500                         CPU time of `maqueta explain` for one pod, on a dump of 500
                                      nodes and 10,000 pods
  import_500                          CPU time of `maqueta import` for that dump, including saving
  whatif_500                          CPU time to simulate the loss of a zone in that cluster
  weak_spots_120                      CPU time to find the weak spots of 120 nodes and 2,500 pods
  speedup_raft                        simulated time per real time, for five idle Raft members
  speedup_class, speedup_full         the same for an idle cluster of 3 control-plane machines and
                                      20 nodes, and for one at full size
  speedup_visitors                    the same for 20 nodes with a shop and 40 visits per second
  speedup_services                    the same at full size with 150 Services
  checkpoint_class, checkpoint_full   time to copy the state of the simulation
  seek_class, seek_full               time to jump to any moment of the last ten minutes
  script_10k                          CPU time of a script with 10,000 actions
  grade_100                           CPU time to read and grade 100 submissions of ten minutes each
  layout_50, layout_500               CPU time to lay out a diagram of that many workloads
  outline_full                        CPU time to collect the shapes of a text export at full size
  boot_full, fill_full                time until all nodes are Ready, and then until all pods are
  rss_full                            memory use after ten more minutes in a steady state
  snapshot_save_full, snapshot_restore_full
                                      time to write and to read a checksummed etcd snapshot

These measure `maqueta run` with a long run:

  open_8h                             CPU time to open eight saved hours of the shop
  rss_day                             peak memory of 24 hours with 20 workers, visitors, a CronJob
                                      and 20 shell loops. The target is 256 MiB or less

These show how the CPU time of `maqueta run` grows with ten times the work. The target is a factor
of 12 or less. `--only grow` selects all of them:

  grow_empty, grow_cron               144 minutes and 24 hours: idle, and with a CronJob that runs
                                      every minute
  grow_set, grow_parallel_set         a StatefulSet: 40 and 400 ordered pods with claims, and 100
                                      and 1,000 parallel pods
  grow_job                            a Job of 300 and of 3,000 pods
  grow_services                       200 and 2,000 Services, with visitors
  grow_visitors                       20 visitors per second for 1 and 10 hours
  grow_writes                         200 and 2,000 client writes, including saving
  grow_config_maps, grow_policies     1,000 and 10,000 ConfigMaps; 100 and 1,000 NetworkPolicies
  grow_workloads                      40 and 400 Deployments, each with a Service

These use a window of 1920x1080 pixels with software rendering:

  frame_class_p95, frame_large_p95    CPU time of the window's thread per frame, with ten nodes,
                                      and with 240 workers and 10,000 pods
  frame_story_p95                     the same while a story moves, with 4 and with 50 workers
  pictures_class, pictures_large      updates for the window that these running clusters can
                                      produce per second of CPU time
  start                               time from the start of the program to its first frame
  input_to_paint_p99                  time from a click on the timeline until that moment is drawn
  frame_full_p95                      time per frame at full size, in the slowest view
  select_full, search_full            at full size, time until the inspector shows a selection, and
                                      until a search by name or label shows its results
  frame_traffic_p95                   time per frame in Traffic, with visitors or with a request
  frame_grid_p95                      time per frame in Workloads, during an update on 5,000 nodes
  frame_store_p95                     the same inside etcd, with 10,020 pods
  frame_drag_p95                      time per frame while a workload or an arrow is dragged in a
                                      diagram of 50 workloads
  rest_playing, rest_exercise         share of a core that an idle window uses, with the default
                                      cluster and in an exercise
  rest_paused, rest_hidden            the same while paused, and while the window is hidden
  export_application                  CPU time to export 12 workloads from manifests to an SVG
  export_tangle, export_entries       the same for 30 with three calls each, and 14 with nine
                                      NodePorts: on A4 or as a slide, whichever is slower
  export_100, export_1000             the same on A4, for so many workloads with one call each
  export_lost_worker                  CPU time for the GIF in which 12 workloads lose a worker
  export_long                         CPU time for their picture after four simulated hours
  export_saved, export_manifests      CPU time for a picture of a saved run of 400 workloads, and
                                      for its manifests
  start_command                       CPU time of `maqueta --version`, which every command pays

Exit status: 0 success, 1 failure, 2 wrong usage.
)";

std::optional<Figure> checkpointClass(Lab&) {
    history::History history(cluster::makeTopology(3, 7), {}, 1);
    history.advance(sim::Time{} + sim::minutes(10));
    std::size_t copied = 0; // used below, so that the compiler keeps the copies
    const double seconds =
        secondsOf([&] { copied += cluster::World(history.world()).processCount(); }, 101);
    return Figure{seconds * 1e3, "ms"};
}

std::optional<Figure> seekClass(Lab&) {
    history::History history(cluster::makeTopology(3, 7), {}, 1);
    history.advance(sim::Time{} + sim::minutes(10));
    sim::Rng rng(1);
    const double seconds = secondsOf(
        [&] { history.seek(sim::Time{static_cast<std::int64_t>(rng.below(600'000'000'000))}); },
        51);
    return Figure{seconds * 1e3, "ms"};
}

std::optional<Figure> speedupClass(Lab&) {
    return speedup(cluster::World(cluster::makeTopology(3, 20), {}, 1), sim::seconds(60),
                   sim::minutes(10));
}

std::optional<Figure> speedupFull(Lab& lab) {
    const history::History* full = lab.full.filled();
    if (!full) return {};
    return speedup(full->world(), sim::seconds(30), sim::minutes(2));
}

std::optional<Figure> checkpointFull(Lab& lab) {
    history::History* full = lab.full.filled();
    if (!full) return {};
    std::vector<double> taken;
    // Between two copies the world moves on, as it does between two checkpoints of a history.
    for (int i = 0; i < 9; ++i) {
        taken.push_back(secondsOf([&] { cluster::World copy = full->world(); }));
        full->advance(full->now() + sim::seconds(1));
    }
    std::nth_element(taken.begin(), taken.begin() + 4, taken.end());
    return Figure{taken[4] * 1e3, "ms"};
}

std::optional<Figure> seekFull(Lab& lab) {
    history::History* full = lab.full.steady();
    if (!full) return {};
    // By then nothing of the filling is left.
    full->advance(full->now() + sim::minutes(10));
    const sim::Time end = full->end();
    sim::Rng rng(1);
    const auto somewhere = [&] {
        const auto ago = static_cast<std::int64_t>(rng.below(600'000'000'000));
        full->seek(end - sim::nanoseconds(ago));
    };
    const double seconds = secondsOf(somewhere, 9);
    full->seek(end);
    return Figure{seconds, "s"};
}

std::optional<Figure> rssFull(Lab& lab) {
    if (!lab.full.steady()) return {};
    return Figure{platform::residentMiB(), "MiB"};
}

std::optional<cluster::ShelfSnapshot> snapshotOfFull(Lab& lab) {
    const history::History* full = lab.full.filled();
    if (!full) return {};
    const cluster::World& world = full->world();
    for (std::uint32_t i = 0; i < world.processCount(); ++i) {
        const cluster::World::Process& p = world.process(network::ProcessId{i});
        if (p.kind != cluster::ProcessKind::Etcd || !p.running) continue;
        return cluster::ShelfSnapshot{.number = 1,
                                      .machine = world.machine(p.machine).spec.name,
                                      .taken = world.now(),
                                      .content = world.member(p).saveSnapshot()};
    }
    return {};
}

std::optional<Figure> snapshotSaveFull(Lab& lab) {
    const auto snapshot = snapshotOfFull(lab);
    if (!snapshot) return {};
    const platform::TemporaryFolder folder;
    if (!folder.isValid()) return {};
    const std::string file = folder.filePath("full.snapshot");
    bool saved = true;
    const double seconds =
        secondsOf([&] { saved = saved && saveSnapshotFile(*snapshot, file).ok(); }, 5);
    return saved ? std::optional(Figure{seconds, "s"}) : std::nullopt;
}

std::optional<Figure> snapshotRestoreFull(Lab& lab) {
    const auto snapshot = snapshotOfFull(lab);
    const platform::TemporaryFolder folder;
    if (!folder.isValid()) return {};
    const std::string file = folder.filePath("full.snapshot");
    if (!snapshot || !saveSnapshotFile(*snapshot, file)) return {};
    bool same = true;
    const double seconds = secondsOf(
        [&] {
            const auto read = loadSnapshotFile(file);
            same = same && read.ok() && read->content.hash == snapshot->content.hash;
        },
        3);
    return same ? std::optional(Figure{seconds, "s"}) : std::nullopt;
}

std::optional<Figure> inSeconds(std::optional<double> seconds) {
    return seconds ? std::optional(Figure{*seconds, "s"}) : std::nullopt;
}

void printFigure(std::string_view name, const Figure& figure) {
    std::printf("%-24s %14.4g %s", name.data(), figure.value, figure.unit.data());
    for (const auto& [detail, value] : figure.details)
        std::printf("  %s %.4g", detail.data(), value);
    std::printf("\n");
    std::fflush(stdout);
}

int printMadeCluster(const std::string& size) {
    int nodes = 0;
    int pods = 0;
    char rest = 0;
    if (std::sscanf(size.c_str(), "%7d,%7d%c", &nodes, &pods, &rest) != 2 || nodes < 1 ||
        nodes > FullCluster::nodes || pods < 0 || pods > FullCluster::pods)
        return complainUsage("bench", "--dump is NODES,PODS, from 1,0 to 5000,150000");
    writeMadeCluster(nodes, pods, stdout);
    return success;
}

constexpr auto benches = std::to_array<Bench>({
    {"kernel_1k", [](Lab&) { return std::optional(kernel(1'000)); }},
    {"kernel_100k", [](Lab&) { return std::optional(kernel(100'000)); }},
    {"kernel_1m", [](Lab&) { return std::optional(kernel(1'000'000)); }},
    {"schedule_plain", schedulePlain},
    {"schedule_spread", scheduleSpread},
    {"schedule_anti_affinity", scheduleAntiAffinity},
    {"explain_500", explain500},
    {"import_500", import500},
    {"whatif_500", whatIf500},
    {"weak_spots_120", weakSpots120},
    {"speedup_raft", [](Lab&) { return std::optional(idleRaft(5)); }},
    {"speedup_class", speedupClass},
    {"speedup_visitors", speedupVisitors},
    {"speedup_scripts", speedupScripts},
    {"checkpoint_class", checkpointClass},
    {"seek_class", seekClass},
    {"script_10k", script10k},
    {"grade_100", grade100},
    {"layout_50", layout50},
    {"layout_500", layout500},
    {"outline_full", outlineFull},
    {"boot_full", [](Lab& lab) { return inSeconds(lab.full.bootSeconds()); }},
    {"fill_full", [](Lab& lab) { return inSeconds(lab.full.fillSeconds()); }},
    {"rss_full", rssFull},
    {"speedup_full", speedupFull},
    {"speedup_services", speedupServices},
    {"checkpoint_full", checkpointFull},
    {"seek_full", seekFull},
    {"snapshot_save_full", snapshotSaveFull},
    {"snapshot_restore_full", snapshotRestoreFull},
});

} // namespace

double secondsOf(const std::function<void()>& f, int times) {
    std::vector<double> taken;
    for (int i = 0; i < times; ++i) {
        const auto began = WallClock::now();
        f();
        taken.push_back(std::chrono::duration<double>(WallClock::now() - began).count());
    }
    std::nth_element(taken.begin(), taken.begin() + times / 2, taken.end());
    return taken[static_cast<std::size_t>(times / 2)];
}

// The hold model (Jones 1986): every event that is taken plans another one, so that the number
// pending stays.
Figure kernel(std::size_t pending) {
    sim::EventQueue queue;
    sim::Rng rng(1);
    const auto delay = [&] {
        return sim::nanoseconds(static_cast<std::int64_t>(rng.below(2'000'000)));
    };
    for (std::size_t i = 0; i < pending; ++i) queue.push({.at = sim::Time{} + delay()});
    constexpr int events = 2'000'000;
    const double seconds = secondsOf(
        [&] {
            for (int i = 0; i < events; ++i) {
                sim::Event e = queue.pop();
                e.at = e.at + delay();
                queue.push(e);
            }
        },
        5);
    return {events / seconds, "events/s"};
}

Figure speedup(cluster::World world, sim::Duration warmUp, sim::Duration length) {
    cluster::BlindObserver blind;
    world.runUntil(world.now() + warmUp, blind);
    const double wall = secondsOf([&] { world.runUntil(world.now() + length, blind); }, 3);
    return {length.seconds() / wall, "x"};
}

int benchCommand(const std::vector<std::string>& words) {
    return benchCommand(words, {});
}

int benchCommand(const std::vector<std::string>& words, std::span<const Bench> ofTheWindow) {
    auto arguments =
        Arguments::parse(words, {{"--only"}, {"--format"}, {"--dump"}, {"--help", false}});
    if (!arguments) return complainUsage("bench", arguments.error().message);
    if (arguments->has("--help")) {
        std::fputs(benchHelp, stdout);
        return success;
    }
    if (!arguments->positional().empty())
        return complainUsage("bench", "it takes no FILE: " + arguments->positional().front());
    if (const auto size = arguments->value("--dump")) return printMadeCluster(*size);
    const std::string format = arguments->value("--format").value_or("text");
    if (format != "text" && format != "json")
        return complainUsage("bench", "--format is text or json, not \"" + format + "\"");
    // The window first: it is not to share the processor's caches with the large cluster.
    // Only these come before it, because Linux counts this process's peak memory for its children.
    std::vector<Bench> all{{"open_8h", open8h}, {"rss_day", rssDay}};
    all.insert(all.end(), ofTheWindow.begin(), ofTheWindow.end());
    all.insert(all.end(), growthBenches().begin(), growthBenches().end());
    all.insert(all.end(), benches.begin(), benches.end());
    std::vector<std::string> only = arguments->values("--only");
    if (std::erase(only, "grow") > 0)
        for (const Bench& bench : growthBenches()) only.emplace_back(bench.name);
    for (const std::string& name : only)
        if (std::none_of(all.begin(), all.end(), [&](const Bench& b) { return b.name == name; }))
            return complainUsage("bench", "there is no benchmark called " + name);
    Lab lab;
    Json result = Json::object();
    for (const Bench& bench : all) {
        if (!only.empty() && std::find(only.begin(), only.end(), bench.name) == only.end())
            continue;
        const std::optional<Figure> figure = bench.measure(lab);
        if (!figure) {
            if (lab.error.empty()) lab.error = lab.full.error();
            if (lab.error.empty()) lab.error = "the window did not get that far";
            return complain(
                {.message =
                     std::string(bench.name).append(" cannot be measured: ").append(lab.error)},
                workFailed);
        }
        if (format == "text") printFigure(bench.name, *figure);
        Json& row = result[std::string(bench.name)];
        row = {{"value", figure->value}, {"unit", figure->unit}};
        for (const auto& [name, value] : figure->details) row[std::string(name)] = value;
    }
    if (format == "json") std::printf("%s\n", result.dump(2).c_str());
    return success;
}

} // namespace maqueta::app
