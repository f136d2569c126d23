// A track shows a run as one line: a dot for an act, a box for errors, and a full or hollow end.
#pragma once

#include "sim/time.h"

#include <QAbstractSlider>

#include <optional>
#include <vector>

namespace maqueta::views {

struct RunMarks {
    sim::Time begin;
    sim::Time end;
    std::vector<sim::Time> acts = {};
    std::vector<std::pair<sim::Time, sim::Time>> errors = {};
    std::optional<bool> done = {}; // The end is full or hollow. Without a value it has no sign.
};

// The width of `box` stands for `span`, and its height sets the size of the signs.
void paintRun(QPainter& painter, const QRectF& box, const RunMarks& run, sim::Duration span);

// Adds times and a cursor to the line, and is a slider for keys and assistive tools.
class RunTrack final : public QAbstractSlider {
    Q_OBJECT

public:
    explicit RunTrack(QWidget* parent = nullptr);

    void setRun(RunMarks run);
    void setNow(sim::Time now);
    QSize sizeHint() const override;

Q_SIGNALS:
    void momentWanted(maqueta::sim::Time at);

protected:
    void paintEvent(QPaintEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;

private:
    QRectF lane() const;
    double xOf(sim::Time at) const;

    RunMarks run_;
    bool following_ = false; // True while playback, not the user, moves the value.
};

} // namespace maqueta::views
