// The bar of time stands under the picture: the player's buttons on the left, the lane beside them.
// It has one lane, unless a person chose five.
#pragma once

#include "views/timeline/timeline_lane.h"
#include "views/timeline/transport.h"

#include <QToolButton>

namespace maqueta::views {

class TimelineBar : public QWidget {
    Q_OBJECT

public:
    enum class Lanes { One = 1, Five = 2 }; // The settings keep these numbers.

    explicit TimelineBar(QWidget* parent = nullptr);

    void setState(const TimelineState& state);
    // It stands at the right of the lane. Its owner shows and hides it.
    void addButton(QWidget* button);
    void addOpener(QToolButton* opener); // Those of the panels stand last, and never move.
    void setLanes(Lanes lanes);
    Lanes lanes() const { return lanes_; }
    // For tests and for the keyboard: where things stand, in the bar's pixels.
    int xOf(double movie) const;
    QRect playButton() const;
    TimelineLane* lane() { return lane_; }
    Transport* transport() { return transport_; }

protected:
    void changeEvent(QEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void paintEvent(QPaintEvent* event) override;

private:
    void fit();

    Transport* transport_;
    TimelineLane* lane_;
    QList<QToolButton*> openers_;
    Lanes lanes_ = Lanes::One;
};

} // namespace maqueta::views
