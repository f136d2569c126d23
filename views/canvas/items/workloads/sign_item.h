// The items beside the network: Services, routers, outside visitors and policies. None is a
// machine, so none has a power light or switch.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

Part partOfSign(const diagram::Sign& sign);

class SignItem final : public PartItem {
public:
    SignItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Card) {}
    void setIndex(std::size_t index) { sign_ = index; } // Index into SignBand::signs.
    QString spoken() const override;
    bool inFocus() const override;

protected:
    void draw(Drawing& d) override;
    QPainterPath outline(const QRectF& box, double round) const override;

private:
    const diagram::Sign& sign() const;
    bool isFollowed() const;
    bool concernsMarked() const;

    std::size_t sign_ = 0;
};

class PolicyItem final : public PartItem {
public:
    PolicyItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Card) {}
    void setIndex(std::size_t index) { policy_ = index; } // Index into SignBand::policies.
    QString spoken() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override;

private:
    const diagram::PolicySign& policy() const;

    std::size_t policy_ = 0;
};

// Draws what stands between the signs: arrows, posts, the headings of namespaces, and the note "23
// more" behind the last plate or sign.
class AsksItem final : public DecorationItem {
public:
    explicit AsksItem(const CanvasScene& scene) : DecorationItem(scene, Level::Ground) {}

protected:
    void draw(Drawing& d) override;

private:
    void drawCalls(Drawing& d, const diagram::SignBand& band);
    void drawCallsNote(Drawing& d, const diagram::SignBand& band);
};

} // namespace maqueta::views
