// These two find weak spots and try remedies, on copies of a world. They work in steps as a Run
// does, are cancelled by dropping them, and live on the thread of that world.
#pragma once

#include "whatif/weak_spots/weak_spots.h"

#include <memory>

namespace maqueta::cluster {
class World;
}

namespace maqueta::whatif {

class WeakSpotSearch {
public:
    explicit WeakSpotSearch(const cluster::World& world);
    WeakSpotSearch(WeakSpotSearch&&) noexcept;
    WeakSpotSearch& operator=(WeakSpotSearch&&) noexcept;
    ~WeakSpotSearch();

    // It handles about so many events, and returns true when all trials are over.
    bool work(std::size_t events);
    double progress() const;
    // It is complete when work() has returned true.
    const WeakSpots& found() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

// It applies the remedy, lets the cluster settle, and searches that workload's weak spots again.
// The spot's own question would prove nothing, because a remedy may move the pods out of its way.
class RemedyTrial {
public:
    RemedyTrial(const cluster::World& world, WeakSpot spot);
    RemedyTrial(RemedyTrial&&) noexcept;
    RemedyTrial& operator=(RemedyTrial&&) noexcept;
    ~RemedyTrial();

    bool work(std::size_t events);
    double progress() const;
    // It is complete when work() has returned true.
    const TriedRemedy& tried() const;

private:
    struct State;
    std::unique_ptr<State> state_;
};

} // namespace maqueta::whatif
