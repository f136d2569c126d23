// The sign of a Service or an Ingress beside the road, or the visitors who come from outside. Both
// are rules and people, not machines: they have no lamp and no switch.
#pragma once

#include "cluster/picture/picture.h"
#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::application {
struct Problem;
}

namespace maqueta::views {

class SignItem final : public PartItem {
public:
    SignItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Card) {}
    void setIndex(std::size_t index) { sign_ = index; } // It counts SignBand::signs.
    QString spoken() const override;
    bool inFocus() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override;
    QPainterPath outline(const QRectF& box, double round) const override;

private:
    using Kind = diagram::Sign::Kind;

    const diagram::Sign& sign() const;
    const cluster::ServicePicture* service() const;
    void drawService(Drawing& d, const cluster::ServicePicture& service);
    void drawServiceOnPage(Drawing& d, const cluster::ServicePicture& service);
    const application::Problem* problem() const; // It is null while nothing is wrong.
    const cluster::IngressPicture* ingress() const;
    void drawIngress(Drawing& d, const cluster::IngressPicture& ingress);
    void drawVisitors(Drawing& d);
    QStringList visitorLines() const;

    std::size_t sign_ = 0;
};

// "asks", between two signs, and "23 more" behind the last plate or sign.
class AsksItem final : public PartItem {
public:
    explicit AsksItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Card) {}
    QString spoken() const override { return {}; }
    bool inFocus() const override { return true; }

protected:
    void draw(Drawing& d) override;
};

} // namespace maqueta::views
