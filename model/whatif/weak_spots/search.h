// Finds weak spots and tries fixes, on copies of a world. Like Run, both classes work in steps, are
// cancelled by destroying them, and must stay on that world's thread.
#pragma once

#include "whatif/weak_spots/weak_spots.h"

#include <memory>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

class WeakSpotSearch {
public:
    explicit WeakSpotSearch(const cluster::World& world, base::Sentence gap = {});
    WeakSpotSearch(WeakSpotSearch&&) noexcept;
    WeakSpotSearch& operator=(WeakSpotSearch&&) noexcept;
    ~WeakSpotSearch();

    // Runs about `events` events. Returns true when all trials are over.
    bool work(std::size_t events);
    double progress() const;
    // Complete once work() has returned true.
    const WeakSpots& found() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

// Applies the fix, lets the cluster settle, and searches that workload's weak spots again.
// Repeating the original question would prove nothing, because the fix may move the pods to other
// nodes.
class RemedyTrial {
public:
    RemedyTrial(const cluster::World& world, WeakSpot spot);
    RemedyTrial(RemedyTrial&&) noexcept;
    RemedyTrial& operator=(RemedyTrial&&) noexcept;
    ~RemedyTrial();

    bool work(std::size_t events);
    double progress() const;
    // Complete once work() has returned true.
    const TriedRemedy& tried() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace maqueta::whatif
