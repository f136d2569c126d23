// What lies around the machines: roads, the highway and the etcd rail.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

class RoadsItem final : public PartItem {
public:
    explicit RoadsItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Roads) {}
    bool inFocus() const override; // with the network

protected:
    void draw(Drawing& d) override;
};

// Zones whose machines stand apart are drawn behind everything else.
class ZonesItem final : public DecorationItem {
public:
    explicit ZonesItem(const CanvasScene& scene) : DecorationItem(scene, Level::Roads) {}

protected:
    void draw(Drawing& d) override;

private:
    static QString areaName(const diagram::ZoneArea& area);
};

// The ways between two machines each, on which something is wrong: from edge to edge, with a head
// where messages suffer that arrive there.
class WaysItem final : public PartItem {
public:
    explicit WaysItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Ground) {}
    bool inFocus() const override; // with the network

protected:
    void draw(Drawing& d) override;
};

class HighwayItem final : public PartItem {
public:
    explicit HighwayItem(const CanvasScene& scene)
        : PartItem(scene, {.kind = Part::Kind::Network}, Level::Ground) {}
    QString spoken() const override;
    void count(); // Call it for a new layout: its lanes tell of the workers and the pods.

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 28; }

private:
    void drawRoad(Drawing& d);
    double writeLane(Drawing& d, const QString& name, const QVector<double>& places,
                     double baseline, bool above);

    QString workersReady_, podsRunning_;
};

// The highway's name at its left end. Where messages pass there it is a sign above them.
struct NetworkSign {
    QString text = {}; // empty where no letters fit
    QRectF box = {};
    bool onRoad = false;
};
NetworkSign networkSign(const CanvasScene& scene, const Look& look);

class NetworkSignItem final : public PartItem {
public:
    explicit NetworkSignItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Bridge) {}

protected:
    void draw(Drawing& d) override;
};

class RailItem final : public PartItem {
public:
    explicit RailItem(const CanvasScene& scene) : PartItem(scene, {}, Level::Bridge) {}
    bool inFocus() const override; // with any member of etcd

protected:
    void draw(Drawing& d) override;
};

// Where etcd has a leader, those that it reaches count; else those that run.
std::size_t votingMembersUp(const cluster::Picture& picture);

} // namespace maqueta::views
