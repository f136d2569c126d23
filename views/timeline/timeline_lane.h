// Time to look at and to move through: beats as dots, faults as bolts, snapshots as cameras, acts
// as large dots; shortened stretches; other branches where they part; the cursor. One lane, or
// five. One lane keeps routine beats back until the pointer or the focus comes.
//
// Its axis is movie time, its labels are the cluster's. To assistive tools it is a slider over the
// shown run, in seconds.
#pragma once

#include "views/lessons/goal_marks.h"
#include "views/timeline/marks.h"
#include "views/timeline/ruler.h"
#include "views/timeline/time_window.h"

#include <QPixmap>
#include <QWidget>

#include <memory>

namespace maqueta::views {

// A what-if names this moment or stretch of the film.
struct LaneMilestone {
    double from = 0;
    double to = 0;
    QString says;
    friend bool operator==(const LaneMilestone&, const LaneMilestone&) = default;
};

struct TimelineState {
    std::shared_ptr<const diagram::MovieMap> film;
    std::shared_ptr<const std::vector<cluster::Beat>> beats;
    double movieMs = 0;
    double shown = 0; // the furthest movie time; the run ends there
    bool playing = false;
    diagram::Pacing pacing = diagram::Pacing::Story;
    double rate = 1;
    std::vector<ForkMark> forks = {};           // of other branches
    std::vector<LaneMilestone> milestones = {}; // They are sorted by their beginning.
    std::pair<double, double> framed = {};      // The lane zooms to this stretch when it changes.
};

struct TimelineGoal {
    GoalMark mark;
    sim::Time at;
};

class TimelineLane : public QWidget {
    Q_OBJECT

public:
    explicit TimelineLane(QWidget* parent = nullptr);

    void setState(const TimelineState& state);
    void setGoals(std::vector<TimelineGoal> goals);
    void revealGoal(int id);
    void setLanes(bool five);
    // Everything larger, for a projector.
    void enlarge(double factor);
    bool hasFiveLanes() const { return five_; }

    const TimeWindow& window() const { return window_; }
    double xOf(double movie) const { return scale().x(movie) * enlarged_; } // in pixels
    // What stands under the lanes now, for tests.
    std::vector<RulerLabel> labels() const;
    QString valueText() const; // "01:12.318 of 06:15"
    const TimelineState& state() const { return state_; }

public Q_SLOTS:
    void zoomIn();
    void zoomOut();
    void showWhole();

Q_SIGNALS:
    void scrubbed(double movie);
    void playToggled();
    void stepForward();
    void stepBack();
    void stepEvent();
    void stepEventBack();
    void forkChosen(quint32 branch, QPoint at); // at: global
    void goalChosen(int id);

protected:
    void paintEvent(QPaintEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override;
    void wheelEvent(QWheelEvent* event) override;
    void keyPressEvent(QKeyEvent* event) override;
    bool event(QEvent* event) override;

private:
    void retranslate();
    void invalidate(); // Paints the ground anew.
    // All below is in units of `enlarged_` pixels.
    QSizeF area() const { return QSizeF(size()) / enlarged_; }
    QPoint inUnits(QPointF pixels) const { return (pixels / enlarged_).toPoint(); }
    TimeScale scale() const;
    int laneY(Lane lane) const;
    bool onPageBar(QPoint p) const;
    void scrubTo(QPoint p);
    // The mark at that place, if any: signs before dots.
    const Mark* markAt(QPoint p) const;
    // A branch's pill, or its sign above the lane.
    const ForkMark* forkAt(QPoint p) const;
    double forkSignX(const ForkMark& fork) const;
    std::vector<std::pair<const GoalMark*, QPointF>> goalPlaces() const;
    const GoalMark* goalAt(QPoint p) const;
    void paintGoals(QPainter& p) const;
    void paintGround(QPainter& p) const;
    void paintMarks(QPainter& p) const;
    void paintMilestones(QPainter& p) const;
    void paintForks(QPainter& p) const;
    void paintCursor(QPainter& p) const;
    void ground(); // makes it anew when it is stale

    TimelineState state_;
    TimeWindow window_;
    bool five_ = false;
    bool detailed_ = false; // The pointer or the focus is here, so every beat has its dot.
    double enlarged_ = 1;
    bool dragging_ = false;
    bool panning_ = false; // by the middle button
    bool paging_ = false;  // by the bar that shows which part of the run this is
    QPoint panFrom_;
    std::vector<Mark> marks_;
    std::vector<TimelineGoal> goals_; // They are sorted by time.
    std::vector<RulerLabel> labels_;
    // Everything but the cursor, kept while only the cursor moves.
    QPixmap ground_;
    double groundFrom_ = -1;
    double groundLength_ = 0;
    double groundShown_ = 0;
    bool stale_ = true;
};

} // namespace maqueta::views
