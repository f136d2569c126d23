// The items for the elements and lines of the scene's board. Each keeps an index into the board,
// which the scene renews with every board.
#pragma once

#include "diagram/application/board.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

// Both return an empty Part for something that the user cannot point at.
Part partOf(const diagram::Board& board, const diagram::Element& element);
Part partOf(const diagram::Board& board, const diagram::Connector& connector);

// Calls `draw` with the painter moved to `origin` and scaled by `larger`. Text sizes are not
// adjusted to the zoom there. A `strength` below 1 dims the shapes.
void drawEnlarged(Drawing& d, QPointF origin, double larger, double strength,
                  const std::function<void(Drawing&)>& draw);

class ElementItem final : public PartItem {
public:
    ElementItem(const CanvasScene& scene, Part part)
        : PartItem(scene, std::move(part), Level::Card) {}
    void setIndex(std::size_t index);

    QString spoken() const override;
    bool walkable() const override;
    bool inFocus() const override;
    bool shown() const override { return true; }
    bool hits(QPointF at) const override;
    QRectF boundingRect() const override;

protected:
    void draw(Drawing& d) override;
    double larger() const override;
    QPainterPath outline(const QRectF& box, double round) const override;

private:
    const diagram::Element& element() const;
    void drawLivingPod(Drawing& d) const;

    std::size_t index_ = 0;
};

class ConnectorItem final : public PartItem {
public:
    ConnectorItem(const CanvasScene& scene, Part part)
        : PartItem(scene, std::move(part), Level::Chip) {}
    void setIndex(std::size_t index);

    QString spoken() const override;
    bool walkable() const override { return part().kind == Part::Kind::Edge; }
    bool inFocus() const override;
    bool shown() const override { return true; }
    bool hits(QPointF at) const override;
    QRectF boundingRect() const override;

protected:
    void draw(Drawing& d) override;
    // The line itself shows that it is selected or has the focus.
    QPainterPath outline(const QRectF&, double) const override { return {}; }

private:
    const diagram::Connector& connector() const;

    std::size_t index_ = 0;
};

} // namespace maqueta::views
