// A replay pane plays a run that nobody can change, with a session of its own. It has a canvas that
// fits its size, the caption, a track and the transport, and it follows theme and language itself.
//
// While the focus is in it, Space plays, Left and Right step by beats, and Home and End jump.
#pragma once

#include "document/document.h"
#include "picture/subject.h"
#include "views/lessons/results/run_track.h"

#include <QWidget>

class QBoxLayout;
class QLabel;

namespace maqueta::views {
class CanvasView;
class Transport;
} // namespace maqueta::views

namespace maqueta::app {

class Session;

class ReplayPane final : public QWidget {
    Q_OBJECT

public:
    explicit ReplayPane(QWidget* parent = nullptr);

    // Shows the run paused at `at`. The film stays between the beginning and the end of `marks`.
    void open(std::shared_ptr<const document::Document> run, views::RunMarks marks, sim::Time at);
    void seek(sim::Time to);
    void togglePlay();
    // Returns whether the key is one of the pane's. A shortcut override is only answered.
    bool takeKey(const QKeyEvent& key);
    sim::Time now() const { return now_; }
    bool playing() const { return playing_; }

    void setSubject(cluster::Subject subject);
    void setReducedMotion(bool reduced) { reducedMotion_ = reduced; }
    void addButton(QWidget* button); // Adds it to the right of the playback buttons.

Q_SIGNALS:
    void moved(maqueta::sim::Time now);

protected:
    bool event(QEvent* event) override;

private:
    void openWanted();
    void showMoment();
    void restyle();

    Session* session_;
    views::CanvasView* canvas_;
    QLabel* caption_;
    views::RunTrack* track_;
    views::Transport* transport_;
    QBoxLayout* buttons_;
    views::RunMarks marks_;
    // One run opens at a time, so a held arrow key queues no work: only the last wish waits here.
    std::shared_ptr<const document::Document> wanted_;
    sim::Time now_;
    sim::Time openedAt_;
    bool opening_ = false;
    bool playing_ = false;
    bool reducedMotion_ = false;
};

} // namespace maqueta::app
