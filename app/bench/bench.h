// The figures of FIGURES.md, each measured on the code that people run.
//
// One row a figure in one table (bench.cpp). What is not built has no row.
#pragma once

#include "history/history.h"

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::app {

struct Figure {
    double value = 0;
    std::string_view unit;
    // What the value was made of, by the names that these have in JSON.
    std::vector<std::pair<std::string_view, double>> details = {};
};

// The large cluster that several figures need, made once: 5,000 nodes, then 150,000 pods, in a
// history as the window has one, with its trace and checkpoints. Client rate limits are lifted,
// events are kept for 5 minutes, and there is no CoreDNS and no kube-proxy, as for a scale test.
class FullCluster {
public:
    // Every pod Running; nullptr when it did not come to that, and error() says why.
    history::History* filled();
    // The same after ten steady minutes more.
    history::History* steady();
    std::optional<double> bootSeconds(); // of wall time
    std::optional<double> fillSeconds();
    const std::string& error() const { return error_; }

    static constexpr int nodes = 5'000;
    static constexpr int pods = 150'000;
    static constexpr int deployments = 150; // load-0, load-1, ... with as many pods each

private:
    bool boot();
    bool fill();
    std::optional<history::History> history_;
    double bootSeconds_ = 0;
    double fillSeconds_ = 0;
    bool full_ = false;
    bool steady_ = false;
    std::string error_;
};

struct Lab {
    FullCluster full;
    std::string error; // why a figure that does not use the full cluster is missing
};

struct Bench {
    std::string_view name;
    std::optional<Figure> (*measure)(Lab& lab); // nullopt: see the errors of the Lab
};

// Seconds that f takes; `times` > 1: the median of so many runs.
double secondsOf(const std::function<void()>& f, int times = 1);

// Decisions of the scheduler (scheduling.cpp).
std::optional<Figure> schedulePlain(Lab& lab);
std::optional<Figure> scheduleSpread(Lab& lab);
std::optional<Figure> scheduleAntiAffinity(Lab& lab);

// A cluster with visitors, and the large one with Services (traffic.cpp).
std::optional<Figure> speedupVisitors(Lab& lab);
std::optional<Figure> speedupServices(Lab& lab);
// A thousand pods run a script (scripts.cpp).
std::optional<Figure> speedupScripts(Lab& lab);

// Acts, one after another (script.cpp).
std::optional<Figure> script10k(Lab& lab);

// A hundred hand-ins of the built-in exercises are judged (grading.cpp).
std::optional<Figure> grade100(Lab& lab);

// How much longer `maqueta run` takes for ten times the work (growth.cpp).
std::span<const Bench> growthBenches();
// The memory of a simulated day, and opening a long run (growth.cpp).
std::optional<Figure> rssDay(Lab& lab);
std::optional<Figure> open8h(Lab& lab);

// These measure the picture of an application (application.cpp). Its workloads stand in several
// namespaces, have a Service each, and ask one another.
std::vector<base::Json> seededApplication(int workloads);
std::optional<Figure> layout50(Lab& lab);
std::optional<Figure> layout500(Lab& lab);
std::optional<Figure> outlineFull(Lab& lab);
std::optional<Figure> exportApplication(Lab& lab);
std::optional<Figure> export100(Lab& lab);
std::optional<Figure> export1000(Lab& lab);
std::optional<Figure> exportLostWorker(Lab& lab);
std::optional<Figure> exportLong(Lab& lab);
std::optional<Figure> exportSaved(Lab& lab);
std::optional<Figure> exportManifests(Lab& lab);
std::optional<Figure> startCommand(Lab& lab);
std::optional<Figure> exportTangle(Lab& lab);
std::optional<Figure> exportEntries(Lab& lab);

// A pod is explained from a dump, and the dump is imported (dumps.cpp).
std::optional<Figure> explain500(Lab& lab);
std::optional<Figure> import500(Lab& lab);
// That cluster loses a zone (what_if.cpp).
std::optional<Figure> whatIf500(Lab& lab);
std::optional<Figure> weakSpots120(Lab& lab);

// The subcommand, with the figures of the window before its own, where there is a window.
int benchCommand(const std::vector<std::string>& words, std::span<const Bench> ofTheWindow);

Figure kernel(std::size_t pending);
Figure speedup(cluster::World world, sim::Duration warmUp, sim::Duration length);
// Raft members that only keep their leader, and what brings their messages: simulated over wall.
Figure idleRaft(int members);

} // namespace maqueta::app
