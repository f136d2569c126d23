// Machines: cards of control planes with their four chips, cards of workers, and the pills of the
// client and the load balancer. Switch and cable show what is; the badge shows what the API says.
#pragma once

#include "diagram/layout/layout.h"
#include "picture/picture.h"
#include "views/canvas/items/part_item.h"

#include <optional>

namespace maqueta::views {

// A toggle of 38 x 20 units around `at`.
void drawPowerSwitch(Drawing& d, QPointF at, bool on);
// A process that is null does not run.
void drawProcessDot(Drawing& d, QPointF at, const cluster::ProcessPicture* process);

// Keeps the index of its machine in the picture; the scene renews it with every picture.
class MachineItem : public PartItem {
public:
    MachineItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Card) {}
    void setMachine(std::uint32_t index) { machine_ = index; }
    QString spoken() const override;
    bool inFocus() const override; // A fault is never pale.
    QRectF boundingRect() const override;

protected:
    struct Badge {
        QString says;
        Tone tone;
    };

    const cluster::MachinePicture& machine() const;
    std::uint32_t index() const { return machine_; }
    const cluster::ProcessPicture* findKubelet() const;
    void drawGround(Drawing& d);
    // The colour of its side, while the network is cut and it is on one.
    std::optional<Tone> sideOfCut() const;
    void drawSwitch(Drawing& d, QPointF at);
    QList<Badge> markBadges() const;
    void drawBadgeOnEdge(Drawing& d, const Badge& badge);
    // The first mark, or else that the machine is silent. It is empty for one that is well.
    // `brief`: without the age of old news.
    QString badge(Tone& tone, bool brief = false) const;
    // The longer one that leaves room for so much of the width.
    QString badgeBeside(Drawing& d, double room, Tone& tone) const;
    QString saysReady() const;

private:
    std::uint32_t machine_ = 0;
};

class ControlPlaneItem final : public MachineItem {
public:
    using MachineItem::MachineItem;

protected:
    void draw(Drawing& d) override;

private:
    void drawStore(Drawing& d, const diagram::ControlPlaneCard& card);
};

class PillItem final : public MachineItem {
public:
    using MachineItem::MachineItem;

protected:
    void draw(Drawing& d) override;
    double corner() const override { return box().height() / 2; }
};

// One process of a control-plane machine.
class ChipItem final : public PartItem {
public:
    ChipItem(const CanvasScene& scene, Part part) : PartItem(scene, part, Level::Chip) {}
    void setProcess(std::int32_t index, bool slim) {
        process_ = index;
        slim_ = slim;
    }
    QString spoken() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override { return slim_ ? 7 : 9; }

private:
    bool timerRuns() const;
    bool requestWaits() const;
    double headRoom(bool keyed) const; // What is drawn above all items takes so much of its end.

    std::int32_t process_ = -1; // index into Picture::processes; -1 = there is none
    bool slim_ = false;
};

} // namespace maqueta::views
