#include "app/window/guide/what_happened.h"

#include "app/window/files/picture_saver.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "views/palette/palette_view.h"
#include "views/whatif/whatif_state.h"

#include "app/playback/action_commands.h"
#include "base/strings.h"
#include <QApplication>
#include <QClipboard>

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
    workspace.layout->addCard(card_);
    card_->hide();
    connect(workspace.caption, &views::CaptionStrip::clicked, this, [this] { setOpen(true); });
    connect(card_, &views::WhatHappenedCard::closeWanted, this, [this] { setOpen(false); });
    connect(card_, &views::WhatHappenedCard::storyboardWanted, this,
            [this] { workspace_.pictures->exportPicture(true); });
    connect(card_, &views::WhatHappenedCard::explanationWanted, this,
            [this] { workspace_.registry->action("explain")->trigger(); });
    connect(card_, &views::WhatHappenedCard::anotherWayWanted, this,
            [this] { workspace_.registry->action("tryAnotherWay")->trigger(); });
    connect(card_, &views::WhatHappenedCard::copyWanted, this, &WhatHappened::copyCommand);
    connect(card_, &views::WhatHappenedCard::rowWanted, this, &WhatHappened::goTo);
    connect(card_, &views::WhatHappenedCard::foldWanted, this, &WhatHappened::fold);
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

void WhatHappened::copyCommand() {
    if (!chosen_) return;

    session().ask([act = ActionCommands::actOf(*chosen_)](
                      Player& player) { return ActionCommands::scriptOf(player.history(), act); },
                  this,
                  [this](const QString& script) {
                      QApplication::clipboard()->setText(script);
                      notify(tr("The command is copied."));
                  });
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
    unfolded_.reset();
    session().pause();
    if (movie) session().scrub(*movie);
}

void WhatHappened::setMoment(const Moment& moment) {
    if (moment.playing || moment.shown < listedAt_ || moment.actions.empty()) visited_.reset();
    if (!visited_ || moment.frame.movieMs >= listedAt_) {
        if (moment.actions.size() != listed_.size()) visited_ = unfolded_ = std::nullopt;
        listed_ = moment.actions;
        listedAt_ = moment.frame.movieMs;
        // Steps that were shown before going back stay in the list.
        for (JudgedAction& action : listed_)
            if (moment.story && action.story->action == moment.story->action)
                action.story = moment.story;
    }

    // The answer to a what-if stands in the caption and in its own panel.
    const bool showsAnswer = moment.whatIf && moment.whatIf->speaks && moment.whatIf->afterwards;
    card_->setVisible(open_ && !listed_.empty() && !showsAnswer);
    chosen_ = listed_.empty() ? nullptr : listed_.back().story;
    if (!card_->isHidden()) showRows(moment);
}

void WhatHappened::fold(int row) {
    const views::StoryRow& wanted = card_->rows()[row];
    unfolded_ = wanted.steps == views::StoryRow::Steps::Unfolded ? -1 : wanted.action;
    if (const auto moment = session().latest()) showRows(*moment);
}

// Its verdict is that of the displayed moment, also after going back.
views::StoryRow WhatHappened::rowOf(int index, const Moment& moment) const {
    const JudgedAction& listed = listed_[std::size_t(index)];
    const auto now = std::ranges::find_if(moment.actions, [&](const JudgedAction& action) {
        return action.story->action->seq == listed.story->action->seq;
    });
    if (now == moment.actions.end())
        return {listed.title, index, 0, tr("Comes later"), {}, story::Outcome::Ended};

    const views::Caption& end = now->conclusion;
    return {listed.title, index, 0, now->verdict, (end.bold + ' ' + end.rest).trimmed(),
            end.outcome};
}

void WhatHappened::showRows(const Moment& moment) {
    using enum views::StoryRow::Steps;
    const views::Frame& frame = moment.frame;
    const auto told = std::ranges::find_if(listed_, [&](const JudgedAction& action) {
        return frame.story && frame.story->action == action.story->action;
    });
    const int chosen = unfolded_ >= 0 ? *unfolded_ : visited_.value_or(int(told - listed_.begin()));
    // Once they are told, steps give way to the other actions' verdicts. But the clock may have
    // overtaken those of a typed command before anybody could read them.
    const bool mayBeUnread = frame.step || moment.followsClock;
    const bool unfolds =
        unfolded_ ? *unfolded_ >= 0 : visited_ || mayBeUnread || listed_.size() == 1;

    QVector<views::StoryRow> rows;
    int current = -1;
    for (int i = 0; i < std::ssize(listed_); ++i) {
        const auto& itsSteps = listed_[std::size_t(i)].story->steps;
        if (i == chosen) current = int(rows.size()), chosen_ = listed_[std::size_t(i)].story;
        rows.append(rowOf(i, moment));
        if (!itsSteps.empty()) rows.last().steps = i == chosen && unfolds ? Unfolded : Folded;
        if (rows.last().steps != Unfolded) continue;

        for (int number = 0; const auto& step : itsSteps) {
            if (frame.step && step->beat == frame.step->beat) current = int(rows.size());
            rows.append({views::sentenceText(step->title), i, ++number});
        }
    }

    card_->setRows(rows, current, frame.story && !frame.story->steps.empty() && !frame.step);
    const JudgedAction* action = base::findBy(listed_, &JudgedAction::story, chosen_);
    card_->setCommand(action ? action->command : QString());
    card_->setTelling(moment.playing && !unfolded_);
}

} // namespace maqueta::app
