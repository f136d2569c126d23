// Lets a teacher choose goals in the popover, and shows them on the canvas.
#pragma once

#include "app/window/course/recording/draft_edits.h"
#include "app/window/feature.h"
#include "views/lessons/recording/goal_popover.h"
#include "views/lessons/recording/recording_panel.h"

#include <QPointer>

namespace maqueta::app {

class GoalConnections final : public Feature {
    Q_OBJECT

public:
    GoalConnections(Workspace& workspace, Recorder& recorder, DraftEdits& edits,
                    views::RecordingPanel& panel);

    void setShown(bool shown);
    void showDraft();
    void ask(const Part& part); // No part means the whole cluster.

private:
    void offer(const Part& part, const lessons::Offers& offers);
    const lessons::Offer* offered() const; // Null while the popover has no line chosen.
    lessons::Holding holding() const;
    void take();

    Recorder& recorder_;
    DraftEdits& edits_;
    views::RecordingPanel& panel_;
    views::GoalMarks* marks_;
    QPointer<views::GoalPopover> popover_;
    std::optional<Part> asked_; // Set until the popover closes.
    lessons::Offers offers_;
    bool shown_ = false;
};

} // namespace maqueta::app
