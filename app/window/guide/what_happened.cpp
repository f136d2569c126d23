#include "app/window/guide/what_happened.h"

#include "app/window/panels/window_layout.h"

namespace maqueta::app {
namespace {

// In an exercise, a conclusion would give the causes away.
bool isExercise(const Moment& moment) {
    return moment.exercise || moment.lesson.isExercise;
}

} // namespace

WhatHappened::WhatHappened(Workspace& workspace)
    : Feature(workspace), panel_(new views::WhatHappenedPanel) {
    workspace.layout->addSidePanel(panel_, WindowLayout::Stay::Briefly);
    connect(workspace.caption, &views::CaptionStrip::clicked, this,
            [this] { workspace_.registry->action("whatHappened")->trigger(); });
    connect(panel_, &views::WhatHappenedPanel::closeWanted, panel_, &QWidget::hide);
    connect(panel_, &views::WhatHappenedPanel::stepWanted, this, [this](quint64 seq) {
        session().pause();
        if (const auto movie = session().latest()->frame.film->movieOf(seq))
            session().scrub(*movie);
    });
}

std::vector<Action> WhatHappened::actions() {
    return {{"whatHappened",
             tr("What happened"),
             {},
             [this] { toggle(); },
             [this] { return panel_->isVisible(); },
             [this] {
                 const auto moment = session().latest();
                 return moment && !isExercise(*moment);
             }}};
}

void WhatHappened::toggle() {
    if (panel_->isVisible()) return panel_->hide();
    workspace_.layout->showSidePanel(panel_);
    known_ = {};
    workspace_.refresh();
}

void WhatHappened::prepare(const Moment& moment, Display& display) {
    if (isExercise(moment)) return panel_->hide();
    const views::Caption& said = moment.frame.caption;
    if (!said.idle && !panel_->isVisible()) return;
    const decltype(known_) now{moment.frame.beats,
                               (moment.frame.picture->now - sim::Time{}).wholeSeconds()};
    if (std::exchange(known_, now) != now || moment.rests) {
        conclusion_ = conclusionOf(moment);
        if (panel_->isVisible()) panel_->setStory(storyOf(moment));
    }
    // Without a fault, the caption of a pod that is missing names the cause.
    if (!said.idle || !conclusion_ ||
        (!conclusion_->workloadsAreWhole && moment.frame.picture->faults.empty()))
        return;
    const QStringList rest{conclusion_->pods, conclusion_->visitors, conclusion_->duration,
                           conclusion_->nextFailure};
    display.tell({conclusion_->verdict, rest.join(' ').simplified(), said.beat});
}

} // namespace maqueta::app
