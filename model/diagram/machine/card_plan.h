// A CardPlan lays out the inside of all workers' cards together, so that they look alike. It gives
// the height that the cards need, and places their parts.
//
// All cards have one size and style, chosen for the fullest. As cards get smaller, bars become
// numbers. Then the numbers and the strip for DaemonSets (the floor) are left out.
#pragma once

#include "diagram/machine/machine_forms.h"
#include "diagram/machine/pod_grid.h"
#include "diagram/machine/worker_card.h"

namespace maqueta::diagram {

class CardPlan {
public:
    // Plans cards with the width, the extra rows and the font size of `like`.
    CardPlan(const CardContents& contents, const WorkerCard& like, Fold fold);

    // All three heights are rounded up for some more pods, so that a rollout seldom changes them.
    double leastHeight() const;
    double wholeHeight() const;  // The height at which every name fits.
    double usefulHeight() const; // A higher card would show nothing more.
    // Returns whether cards of that height name all their workloads at this fold.
    bool holds(double height) const;
    bool holdsLargePods(double height) const;
    // Places the parts of each card. `cards` must be in the order of the contents.
    void fill(std::span<WorkerCard* const> cards) const;

private:
    void divide(const CardContent& content, WorkerCard& card) const;
    void placeFoot(const CardContent& content, WorkerCard& card) const;
    const PodSet& podsOf(const CardContent& content) const;
    Box areaOf(const CardContent& content, double height) const;
    template <class PodsHeight>
    double heightWith(PodsHeight podsHeight) const;
    double heightOfLarge(double radius) const;
    double heightOfRows(const PodRows& rows) const;
    PodRows rowsOf(double line) const;
    double leastRadius() const;
    double largestRadius() const;
    bool placeLarge(std::span<WorkerCard* const> cards) const;
    void placeRows(std::span<WorkerCard* const> cards) const;

    const CardContents& contents_;
    WorkerCard like_;
    Fold fold_;
    PodMeasures measures_;
    double inside_;             // Width of a card's parts.
    double floor_ = 0;          // Height of the floor, which holds the pods of DaemonSets.
    std::size_t pods_ = 0;      // Pods that a card keeps room for.
    std::size_t workloads_ = 0; // Rows that a card keeps room for.
};

} // namespace maqueta::diagram
