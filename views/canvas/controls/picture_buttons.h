// The buttons on the diagram: "Add a worker", "Take a snapshot", "Restore…", "Legend" and "Fit".
// This tool draws them as part of the diagram. An InvisibleButton lies over each, so that Qt
// handles the pointer, the focus and screen readers.
//
// Styled widgets would not zoom, and would cover the label of a drag. Only the main window has this
// tool, so no export has buttons.
#pragma once

#include "diagram/control_plane/control_plane_layout.h"
#include "views/canvas/wiring/canvas_tool.h"

#include <QRectF>

class QAbstractButton;

namespace maqueta::views {

struct Look;

class PictureButtons final : public CanvasTool {
    Q_OBJECT

public:
    enum class Control { None, AddWorker, LeaderSwitch, TakeSnapshot, Restore };

    // Construct it before the canvas is shown: the layout leaves room for the buttons.
    explicit PictureButtons(CanvasView& canvas);

    // Draws attention to a control with an outline. LeaderSwitch is the power switch of etcd's
    // leader, and Restore is the button on the snapshot.
    void outline(Control control);
    void setLegendShown(bool shown);
    bool legendShown() const;

    bool press(const QMouseEvent& event) override;
    void follow() override;
    void drawScene(Drawing& full) const override;
    void drawView(Drawing& d) const override;

Q_SIGNALS:
    void addWorkerWanted();
    void snapshotWanted();
    void scaleWanted(const maqueta::views::Part& workload, int by);
    void restoreWanted(quint32 number, QPoint globalPosition);

private:
    QAbstractButton* newButton(const char* name);
    void retranslate();
    const diagram::ControlPlaneLayout* plane() const;
    quint32 shownSnapshot() const;
    std::span<const diagram::RecordCard> recordCards() const;
    void addScaleButton();
    Look lookOfCorner() const;
    void placeScales();
    void placeSnapshotButtons();
    QRect outlined() const;
    void drawAddCard(Drawing& d) const;
    void drawLegend(Drawing& d) const;

    QWidget* lastInTabOrder_;
    QAbstractButton* add_;
    QAbstractButton* snapshot_;
    QAbstractButton* restore_;
    // The − and the + of each record card.
    std::vector<QAbstractButton*> scales_;
    QAbstractButton* legend_;
    QAbstractButton* fit_;
    QPoint corner_; // The top right one of the row of buttons.
    Control outline_ = Control::None;
    mutable QRectF legendBox_; // Where the legend was last drawn.
};

} // namespace maqueta::views
