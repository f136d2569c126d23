// How a run went, in figures over simulated time: what charts are drawn from.
//
// A pure function of the run: a sample of what the API says at every multiple of the step, and the
// messages sent since the one before. Of fixed size: when it is full, every other sample goes and
// the step doubles. Of small cost: the more pods there are to count, the fewer samples are taken.
// Owned by the history, one for each branch.
//
// Samples are taken from the API and not added up from beats, so a restore or a lost store needs no
// special case. A run that begins at a save point has no samples of the time before it.
#pragma once

#include "history/usage.h"
#include "trace/trace.h"

#include <array>
#include <vector>

namespace maqueta::cluster {
class World;
}

namespace maqueta::history {

class Series {
public:
    static constexpr std::size_t mostSamples = 1200;
    static constexpr std::size_t kindsOfMessages = 8; // cluster::TransitKind

    struct Sample {
        sim::Time at;
        // Pods by what the API says: without a node; with one and on their way; Ready; running and
        // not Ready, or not heard of; Succeeded, Failed or Terminating.
        std::uint32_t waiting = 0;
        std::uint32_t starting = 0;
        std::uint32_t ready = 0;
        std::uint32_t notReady = 0;
        std::uint32_t ended = 0;
        std::array<std::uint32_t, kindsOfMessages> messages{}; // since the sample before
        // How long a write lately took to be committed, of the members that took some; zero when
        // none can be committed.
        sim::Duration commit;
        // Totals of all visitors since they came, so that any two samples give an exact rate.
        std::int64_t answeredVisits = 0;
        std::int64_t failedVisits = 0; // refused, or not answered in time
        std::int64_t visitRate = 0;    // Visits a second, as the user has set them.
        // How long answers lately took; zero when there were none.
        sim::Duration median;
        sim::Duration p99; // but for one in a hundred
        std::uint32_t pods() const { return waiting + starting + ready + notReady + ended; }
        friend bool operator==(const Sample&, const Sample&) = default;
    };

    Series() = default;
    // Of a run that begins there.
    explicit Series(sim::Time begin) : begin_(begin) {}

    const std::vector<Sample>& samples() const { return samples_; }
    const Usage& usage() const { return usage_; } // It is sampled at the same moments.
    sim::Duration step() const { return step_; }
    // The moment of the next sample.
    sim::Time due() const;

    void count(const cluster::Transit& message);
    // Of a world at the moment that is due.
    void sample(const cluster::World& world);
    // Forgets what belongs to another future: what was sampled after `at`, and messages from `next`
    // on. `recent` are messages of the time before.
    void forgetAfter(sim::Time at, cluster::RecordSeq next,
                     const std::vector<cluster::Transit>& recent);

private:
    void thinOut();

    sim::Time begin_;
    std::vector<Sample> samples_;
    Usage usage_;
    sim::Duration step_ = sim::seconds(1);
    Sample now_;                     // messages since the last sample
    cluster::RecordSeq counted_ = 0; // up to this record: a replay counts nothing twice
};

} // namespace maqueta::history
