// The strip at the bottom of the Application view, which shows the network and a pill for each
// worker. It keeps its size and position on screen at any zoom.
#pragma once

#include "views/canvas/items/machines.h"

namespace maqueta::views {

struct WorkerLine {
    struct Pill {
        std::uint32_t machine = 0;
        diagram::Box box = {};
        std::vector<std::uint32_t> pods = {}; // Selected pods come first if room is short.
    };

    // In pixels: the line's height, and the width that it leaves to the controls at its right.
    static constexpr double height = 46;
    static constexpr double controlsWidth = 440;
    // Returns the width for the controls, which is less than controlsWidth in a narrow view.
    static int controlsWidthIn(double view);

    diagram::Box road = {};
    std::vector<Pill> pills = {};
    std::size_t unseen = 0; // Workers that did not fit.
    bool named = false;     // The road has room for its name.
    double larger = 1;      // Scene units per pixel.
};

// `larger` is the size of a pixel of the line, in units of the scene.
WorkerLine workerLineOf(const CanvasScene& scene, double larger);

class WorkerRoadItem final : public PartItem {
public:
    explicit WorkerRoadItem(const CanvasScene& scene)
        : PartItem(scene, {.kind = Part::Kind::Network}, Level::Bridge) {}
    QString spoken() const override;
    QRectF boundingRect() const override; // The whole foot of the view.

protected:
    void draw(Drawing& d) override;
    double larger() const override;
    double corner() const override { return box().height() / 2; }
};

class WorkerPillItem final : public MachineItem {
public:
    using MachineItem::MachineItem;

protected:
    void draw(Drawing& d) override;
    double larger() const override;
    double corner() const override { return box().height() / 2; }

private:
    void drawCountdown(Drawing& d, QPointF left) const;
    void drawPods(Drawing& d, const QRectF& room) const;
};

} // namespace maqueta::views
