// The items for Layout::shapes.
#pragma once

#include "diagram/shapes/shapes.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class ShapeItem final : public PartItem {
public:
    ShapeItem(const CanvasScene& scene, Part part)
        : PartItem(scene, std::move(part), Level::Token) {}
    void setIndex(std::size_t index);
    QString spoken() const override;
    bool walkable() const override;
    bool inFocus() const override;
    bool shown() const override;
    QRectF boundingRect() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override;
    double dimmedStrength() const override { return paleStrength; }

private:
    bool isPointedAt() const; // By a lesson.
    const diagram::DrawnShape& drawn() const;

    std::size_t index_ = 0;
    QRectF tail_;
};

class ShapeLinesItem final : public DecorationItem {
public:
    explicit ShapeLinesItem(const CanvasScene& scene) : DecorationItem(scene, Level::Token) {}

protected:
    void draw(Drawing& d) override;
};

} // namespace maqueta::views
