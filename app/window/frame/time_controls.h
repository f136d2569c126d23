// Joins the timeline, the keys of time, undo and the branches to the session.
#pragma once

#include "app/window/actions/time_acts.h"
#include "app/window/feature.h"

namespace maqueta::app {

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
    void rename(const views::Part& part);

    TimeActs* menus_;
    QToolButton* branch_;
};

} // namespace maqueta::app
