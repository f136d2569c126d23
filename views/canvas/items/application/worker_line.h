// On the subject Application the road and the workers are one line at the foot of the view. It
// keeps its size and its place whatever the zoom is.
#pragma once

#include "views/canvas/items/machines.h"

namespace maqueta::views {

struct WorkerLine {
    struct Pill {
        std::uint32_t machine = 0;
        diagram::Box box = {};
        std::vector<std::uint32_t> pods =
            {}; // Those of the selection come first when room is short.
    };

    // In pixels: the line's height, and the width that it leaves to the controls at its right.
    static constexpr double height = 46;
    static constexpr double controlsWidth = 440;
    // Returns the pixels that the controls get in a view of that width. A narrow one gives fewer.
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
    void drawPods(Drawing& d, const QRectF& room) const;
};

} // namespace maqueta::views
