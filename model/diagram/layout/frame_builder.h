// Places what the views have in common: the network, the workers and the legend. A view's layout
// function calls these steps in the order of their declaration, and places its own parts between
// them.
#pragma once

#include "diagram/layout/card_grid.h"
#include "diagram/layout/layout.h"
#include "diagram/machine/worker_grid.h"
#include "diagram/traffic/records.h"

#include <any>
#include <deque>

namespace maqueta::diagram {

// Caches what a layout computes from the picture, because the layout is tried at several sizes.
// Holds one value of each type.
class Counted {
public:
    template <class T, class Count>
    const T& once(Count count) {
        for (const std::any& value : values_)
            if (const T* known = std::any_cast<T>(&value)) return *known;
        return std::any_cast<const T&>(values_.emplace_back(T(count())));
    }

private:
    std::deque<std::any> values_;
};

class FrameBuilder {
public:
    static constexpr double left = 16;
    static constexpr double networkEnd = 20;

    FrameBuilder(const cluster::Picture& of, const LayoutOptions& with, const Fit& fit,
                 Counted& kept);

    void sizeWorkers(WorkerRows rows);
    // Returns whether the workers are drawn as tiles even at Fold::None.
    bool manyWorkers() const;
    // A control plane that takes pods has them inside its own card, unless the workers are tiles.
    bool hasCardInside(std::uint32_t machine) const;
    double heightOfCardsInside(double width) const; // 0 if there are none.
    void addCardInside(std::uint32_t machine, const Box& box);
    // Does nothing if a Room fixes the width.
    void widenTo(double least);
    // Places the network. Its two lanes run through the middle of the box.
    void placeNetwork(const Box& box);
    // Places the cards, their links to the network, and the legend. Links avoid existing cards.
    void placeWorkers();
    // Adds gaps, pods, zones and the Services below the workers, and measures the bounds.
    void finish();

    // Reports that the part above the network fits no better than this. The worst report counts.
    void giveUp(Fitting fitting) { above_ = std::min(above_, fitting); }
    // Both are valid after placeWorkers(). The workers end at bottom().
    Fitting fitting() const;
    double bottom() const { return bottom_; }

    double width() const { return width_; }
    double centre() const { return left + width_ / 2; }
    double lowest() const; // The y above which the workers must end; 0 without a room.
    // Returns the box of a network that reaches beyond the cards at both ends.
    Box across(double y, double height) const {
        return {left - networkEnd, y, width_ + 2 * networkEnd, height};
    }
    // Returns the boxes of n cells, with each row centred.
    std::vector<Box> block(const CardGrid& grid, std::size_t n, double y) const;
    // Moves the box to where a person has put that machine.
    Box placed(Box box, std::uint32_t machine) const;
    // Routes a link from a point to `toY`. It is straight if nothing is in the way. Otherwise it
    // takes the nearest free gutter between cards.
    Road vertical(Point from, double toY, const Box& own) const;

    const cluster::Picture& picture;
    const LayoutOptions& options;
    const double words;                        // Largest size of small text.
    const application::Graph* graph = nullptr; // The source of policies and problems.
    Counted& counted;
    bool measuring = false; // Only the bounds will be read, so pods and cables get no places.
    Stretch::Rows measured; // Filled by placeWorkers().
    Layout layout;

private:
    // Space for a labelled countdown, and for the buttons in the corner.
    double belowCards() const { return roadless() ? 4 : words + 8; }
    // The network has a position but no height.
    bool roadless() const { return layout.network.w > 0 && layout.network.empty(); }
    bool asTiles() const;
    TrafficRecords recordsBelow() const;
    double placeRecordsBelow(double y); // Returns the y below them.
    const CardContents& contents() const;
    double legendHeight() const;
    CardGrid gridIn(const Band& band) const;
    CardGrid gridBeside(double button, const Band& band) const;
    double placeCards(const Band& band);
    void placeCables();
    bool free(double x, double y0, double y1, const Box& own) const;

    std::vector<std::uint32_t> workers_;
    std::vector<std::uint32_t> inside_; // Not among `workers_`.
    std::vector<WorkerCard> cardsInside_;
    WorkerRows rows_;
    double width_;
    double recordsHeight_ = 0; // Height of the Services below the workers.
    Fitting above_ = Fitting::Whole;
    Fitting cards_ = Fitting::Whole;
    double bottom_ = 0; // The workers end here, unless somebody moved them.
};

} // namespace maqueta::diagram
