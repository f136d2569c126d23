#include "app/window/guide/what_happened.h"

#include "app/window/files/picture_saver.h"
#include "app/window/preferences/preferences.h"
#include "views/palette/palette_view.h"

namespace maqueta::app {
namespace {

const QLatin1String storyOpenKey("whatHappened/open");

} // namespace

WhatHappened::WhatHappened(Workspace& workspace)
    : Feature(workspace)
    , card_(new views::WhatHappenedCard)
    , open_(workspace.preferences->settings().value(storyOpenKey, true).toBool()) {
    workspace.palette->addCard(card_);
    card_->hide();
    connect(workspace.caption, &views::CaptionStrip::clicked, this, [this] { setOpen(true); });
    connect(card_, &views::WhatHappenedCard::closeWanted, this, [this] { setOpen(false); });
    connect(card_, &views::WhatHappenedCard::storyboardWanted, this,
            [this] { workspace_.pictures->exportPicture(true); });
    connect(card_, &views::WhatHappenedCard::rowWanted, this, &WhatHappened::goTo);
}

std::vector<Action> WhatHappened::actions() {
    // In an exercise, a conclusion would give the causes away.
    const auto isFree = [this] {
        const auto moment = session().latest();
        return moment && !moment->exercise && !moment->lesson.isExercise;
    };
    return {{"whatHappened",
             tr("What happened"),
             {},
             [this] { setOpen(!open_); },
             [this] { return open_; },
             isFree}};
}

void WhatHappened::setOpen(bool open) {
    open_ = open;
    workspace_.preferences->settings().setValue(storyOpenKey, open);
    workspace_.refresh();
}

// The conclusion stands until the next action.
void WhatHappened::goTo(int row) {
    const auto moment = session().latest();
    if (!story_ || !moment || row < 0) return;
    const diagram::MovieMap& film = *moment->frame.film;
    std::optional<double> movie = moment->shown;
    if (row < std::ssize(story_->steps)) {
        movie = film.movieOf(story_->steps[std::size_t(row)]->beat->seq);
    } else if (!story_->steps.empty()) {
        const auto next = std::ranges::find_if(*moment->beats, [&](const cluster::Beat& beat) {
            return beat.action == beat.seq && beat.seq > story_->steps.back()->beat->seq;
        });
        if (next != moment->beats->end()) movie = film.movieOf(next->seq).value_or(1) - 1;
    }
    visiting_ = true;
    session().pause();
    if (movie) session().scrub(*movie);
}

void WhatHappened::setMoment(const Moment& moment) {
    const views::Frame& frame = moment.frame;
    // A restore's first steps lie in earlier stories. Its list stays while they are looked at.
    const auto isShown = [&](const auto& step) {
        return frame.step && step->beat == frame.step->beat;
    };
    visiting_ = visiting_ && !moment.playing && story_;
    const bool recalls = visiting_ && moment.story && moment.story->action != story_->action &&
                         std::ranges::any_of(story_->steps, isShown);
    card_->setVisible(open_ && moment.story);
    if (card_->isHidden()) return;
    if (!recalls && std::exchange(story_, moment.story) != moment.story) {
        titles_.clear();
        for (const auto& step : story_->steps) titles_ << views::sentenceText(step->title);
    }
    // After going back, the list keeps the conclusion that was reached.
    const auto shown = std::ranges::find_if(story_->steps, isShown);
    const bool latest = frame.movieMs >= moment.shown;
    if (!frame.step || latest) conclusion_ = frame.step ? views::Caption{} : moment.conclusion;
    if (std::exchange(concluded_, story_->action) != story_->action && frame.step) conclusion_ = {};
    card_->setStory(titles_, conclusion_, int(shown - story_->steps.begin()) + 1);
}

} // namespace maqueta::app
