// The desired state: the band of etcd's records, and the card of one workload in it.
#pragma once

#include "diagram/control_plane/record_cards.h"
#include "views/canvas/items/part_item.h"

namespace maqueta::views {

// A sheet with a folded corner.
void drawRecord(Drawing& d, const QRectF& box, const QColor& border, double width);

// Draws the band, its links to the members of etcd, and the key to pod shapes below the workers.
class RecordBandItem final : public DecorationItem {
public:
    explicit RecordBandItem(const CanvasScene& scene) : DecorationItem(scene, Level::Ground) {}

protected:
    void draw(Drawing& d) override;

private:
    void drawReported(Drawing& d, const QRectF& section, const QString& record);
    void drawKey(Drawing& d, const QRectF& row);
};

class RecordItem final : public PartItem {
public:
    RecordItem(const CanvasScene& scene, Part part)
        : PartItem(scene, std::move(part), Level::Card) {}
    void setCard(const diagram::RecordCard& card);
    QString spoken() const override;
    bool inFocus() const override;
    QRectF boundingRect() const override;

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 3; }

private:
    const cluster::WorkloadPicture* workload() const; // Null if the workload is not in etcd.
    bool isSubjectOfStep() const;
    std::optional<story::Outcome> verdict() const;
    void drawCount(Drawing& d, const QColor& hue);
    void drawButtons(Drawing& d);
    void drawWords(Drawing& d, bool besideButtons);

    diagram::RecordCard card_;
    int running_ = 0; // Pods with a container.
};

// The record of a typed object that is no workload: its name, its kind and a summary.
class ObjectRecordItem final : public PartItem {
public:
    ObjectRecordItem(const CanvasScene& scene, Part part)
        : PartItem(scene, std::move(part), Level::Card) {}
    void setCard(const diagram::RecordCard& card);
    QString spoken() const override;
    bool inFocus() const override { return PartItem::inFocus() || record_.isTold; }

protected:
    void draw(Drawing& d) override;
    double corner() const override { return 3; }

private:
    cluster::RecordPicture record_;
    QString name_;
    diagram::RecordLines lines_ = diagram::RecordLines::One;
};

// In the Application view, it stands above the workers while the story tells of an object that it
// does not name.
class ToldRecordItem final : public DecorationItem {
public:
    explicit ToldRecordItem(const CanvasScene& scene) : DecorationItem(scene, Level::Glyph) {}

protected:
    void draw(Drawing& d) override;
};

} // namespace maqueta::views
