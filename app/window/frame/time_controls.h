// Joins the timeline, the keys of time, undo and the branches to the session.
#pragma once

#include "app/window/feature.h"
#include "views/timeline/transport.h"

namespace maqueta::app {

void connectTransport(const views::Transport* transport, const Workspace& workspace);
views::TimelineState timelineOf(const Moment& moment);

class TimeControls final : public Feature {
    Q_OBJECT

public:
    explicit TimeControls(Workspace& workspace);

    std::vector<Action> actions() override;
    void prepare(const Moment& moment, Display& display) override;
    void setMoment(const Moment& moment) override;

private:
    void connectTimeline();
    std::vector<Action> undoActions();
    QString nextEdit(bool redo) const; // Empty when there is none.
    void jumpTo(quint64 seq);
    void rename(const Part& part);

    void fillRunUntil(QMenu& menu);
    void fillBranches(QMenu& menu);
    void fillBranch(QMenu& menu, std::uint32_t branch); // for one that is not shown
    // Lists every action and moved card, the newest on top. A click goes back to just after it.
    void fillHistory(QMenu& menu);
    void askExpectation();
    void askMoment();
    void askName(std::uint32_t branch);
    void askRemoval(std::uint32_t branch);

    QToolButton* branch_;
};

} // namespace maqueta::app
