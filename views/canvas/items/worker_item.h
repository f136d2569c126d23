// The card of a worker. Its pods are separate items.
#pragma once

#include "views/canvas/items/machines.h"

namespace maqueta::views {

class WorkerItem final : public MachineItem {
public:
    using MachineItem::MachineItem;

    // Inside a control plane's card, that card is what people select.
    bool walkable() const override { return !isInside(); }
    bool hits(QPointF at) const override { return !isInside() && MachineItem::hits(at); }

protected:
    void draw(Drawing& d) override;
    QPainterPath outline(const QRectF& box, double round) const override;

private:
    bool isInside() const;
    void drawFrame(Drawing& d, const diagram::WorkerCard& card);
    void drawHeader(Drawing& d, const diagram::WorkerCard& card);
    double drawStatus(Drawing& d, const diagram::WorkerCard& card, double nameEnd);
    QList<Badge> drawKubeletLine(Drawing& d, const diagram::WorkerCard& card, QList<Badge> marks);
    void drawKubelet(Drawing& d, const diagram::WorkerCard& card, bool hears);
    void drawFloor(Drawing& d, const QRectF& floor);
    void drawBars(Drawing& d, const diagram::WorkerCard& card);
    void drawRequests(Drawing& d, const diagram::WorkerCard& card);
    bool drawsNotes(const diagram::WorkerCard& card) const;
    void drawNotes(Drawing& d, const diagram::WorkerCard& card);
    // Fractions of the node's capacity. While the Scheduler decides, the new pod's request
    // (`added`) is shown instead of `used`.
    struct Load {
        double requested = 0;
        std::optional<double> used = {};
        double added = 0;
    };
    std::pair<Load, Load> cpuAndMemory() const;
    void drawBar(Drawing& d, const QRectF& line, const QString& name, const Load& load,
                 const QString& percent);

    bool loadCovered_ = false; // The status badge covers the load bars in this frame.
};

} // namespace maqueta::views
