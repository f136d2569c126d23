#include "app/window/guide/what_happened.h"

#include "app/window/files/picture_saver.h"
#include "app/window/preferences/preferences.h"
#include "views/palette/palette_view.h"

namespace maqueta::app {
namespace {

const QLatin1String storyOpenKey("whatHappened/open");

// A story's conclusion stands until the next action.
std::optional<double> movieOfConclusion(const story::Story& story, const Moment& moment) {
    const cluster::RecordSeq last =
        story.steps.empty() ? story.action->seq : story.steps.back()->beat->seq;
    const auto next = std::ranges::find_if(*moment.beats, [&](const cluster::Beat& beat) {
        return beat.action == beat.seq && beat.seq > last;
    });
    if (next == moment.beats->end()) return moment.shown;
    return moment.frame.film->movieOf(next->seq).value_or(1) - 1;
}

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

void WhatHappened::goTo(int row) {
    const auto moment = session().latest();
    if (!moment || row < 0 || row >= card_->rows().size()) return;

    const views::StoryRow& wanted = card_->rows()[row];
    const story::Story& story = *listed_[std::size_t(wanted.action)].story;
    const std::optional<double> movie =
        wanted.step == 0
            ? movieOfConclusion(story, *moment)
            : moment->frame.film->movieOf(story.steps[std::size_t(wanted.step - 1)]->beat->seq);

    visited_ = wanted.action;
    session().pause();
    if (movie) session().scrub(*movie);
}

void WhatHappened::setMoment(const Moment& moment) {
    if (moment.playing || moment.shown < listedAt_ || moment.actions.empty()) visited_.reset();
    if (!visited_ || moment.frame.movieMs >= listedAt_) {
        if (moment.actions.size() != listed_.size()) visited_.reset();
        listed_ = moment.actions;
        listedAt_ = moment.frame.movieMs;
        // Steps that were shown before going back stay in the list.
        for (JudgedAction& action : listed_)
            if (moment.story && action.story->action == moment.story->action)
                action.story = moment.story;
    }

    card_->setVisible(open_ && !listed_.empty());
    if (!card_->isHidden()) showRows(moment);
}

void WhatHappened::showRows(const Moment& moment) {
    const views::Frame& frame = moment.frame;
    QVector<views::StoryRow> rows;
    int current = -1;
    for (int i = 0; i < std::ssize(listed_); ++i) {
        const JudgedAction& action = listed_[std::size_t(i)];
        const views::Caption& end = action.conclusion;
        rows.append({action.title, i, 0, action.verdict, (end.bold + ' ' + end.rest).trimmed(),
                     end.outcome});

        const bool isTold = frame.story && frame.story->action == action.story->action;
        if (visited_ ? visited_ != i : !isTold) continue;
        current = int(rows.size()) - 1;

        // Once they are told, steps give way to the other actions' verdicts.
        if (!visited_ && !frame.step && listed_.size() > 1) continue;
        for (int number = 0; const auto& step : action.story->steps) {
            if (frame.step && step->beat == frame.step->beat) current = int(rows.size());
            rows.append({views::sentenceText(step->title), i, ++number});
        }
    }
    card_->setRows(rows, current, frame.story && !frame.story->steps.empty() && !frame.step);
}

} // namespace maqueta::app
