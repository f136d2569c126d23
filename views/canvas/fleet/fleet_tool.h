// The controls of the fleet: the zones' switches, the tooltips of tiles and bars, and the button
// that chooses the labels of columns and rows. It only emits requests.
#pragma once

#include "diagram/fleet/census.h"
#include "views/canvas/wiring/canvas_tool.h"

class QToolButton;

namespace maqueta::views {

class FleetTool final : public CanvasTool {
    Q_OBJECT

public:
    explicit FleetTool(CanvasView& canvas);

    // With true, the switch of a zone that has power emits lossWanted() and not powerWanted().
    void setAsksWhatIf(bool asks) { asksWhatIf_ = asks; }

    bool press(const QMouseEvent& event) override;
    bool release(const QMouseEvent& event) override;
    bool doubleClick(const QMouseEvent& event) override;
    void cancel() override { pressed_.reset(); }
    QString tipAt(QPoint at) const override;
    std::optional<Qt::CursorShape> cursorAt(QPoint at) const override;
    void fillMenu(QMenu& menu, const Part& part) override;
    void follow() override;

Q_SIGNALS:
    void powerWanted(const QStringList& machines, bool on);
    // Asks what would happen if a column's nodes were lost. They are the nodes whose `label` has
    // `value`; an empty value means the nodes without the label.
    void lossWanted(const QString& label, const QString& value, const QStringList& machines);
    void labelsChosen(const maqueta::diagram::FleetLabels& labels);

private:
    const diagram::Fleet* fleet() const; // In the Workloads view, its zones. May be null.
    const std::vector<diagram::WorkerCard>& tiles() const;
    diagram::FleetCensus census() const;
    std::optional<std::size_t> switchAt(QPoint at) const; // Returns its zone.
    // Returns the zone and the pool of the bar that is there.
    std::optional<std::pair<std::size_t, std::size_t>> barAt(QPoint at) const;
    void toggle(std::size_t zone);
    void fillLabels(QMenu& menu);

    QToolButton* button_;
    bool asksWhatIf_ = false;
    std::optional<std::size_t> pressed_; // The switch of this zone is held down.
};

} // namespace maqueta::views
