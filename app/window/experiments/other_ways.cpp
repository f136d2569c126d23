#include "app/window/experiments/other_ways.h"

#include "app/playback/action_commands.h"
#include "app/window/guide/what_happened.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"

namespace maqueta::app {
namespace {

// Whether the shown branch has an action of its own, and nothing more is to be told of the last
// one.
bool hasConcluded(const Moment& moment) {
    if (moment.actions.empty() || moment.frame.step || moment.branches[moment.branchId].acts == 0)
        return false;

    const JudgedAction& last = moment.actions.back();
    return last.story->action->at >= moment.branches[moment.branchId].forkedAt &&
           last.conclusion.outcome != story::Outcome::Open;
}

} // namespace

OtherWays::OtherWays(Workspace& workspace, const WhatHappened& rows)
    : Feature(workspace), rows_(rows), table_(new views::WaysTable) {
    workspace.layout->addBar(table_);
    connect(&session(), &Session::opened, this, [this] { kept_.reset(); });
}

std::vector<Action> OtherWays::actions() {
    const auto isOpen = [this] {
        const auto moment = session().latest();
        return moment && !moment->exercise && rows_.chosen() && !rows_.chosen()->closed;
    };
    const auto hasSteps = [=, this] { return isOpen() && !rows_.chosen()->steps.empty(); };
    Preferences* preferences = workspace_.preferences;
    const auto toggle = [=, this] {
        preferences->setExplainsEveryTime(!preferences->explainsEveryTime());
        workspace_.refresh();
    };

    return {{"explain", tr("Explain"), {}, [this] { explain(*rows_.chosen()); }, {}, hasSteps},
            {"tryAnotherWay",
             tr("Try another way"),
             {},
             [this] { tryAnotherWay(*rows_.chosen()); },
             {},
             isOpen},
            {"explainEveryTime", tr("Explain every time"), {}, toggle, [=] {
                 return preferences->explainsEveryTime();
             }}};
}

void OtherWays::explain(const story::Story& story) {
    session().change(&Playhead::explain, story.action->seq);
}

void OtherWays::tryAnotherWay(const story::Story& story) {
    const auto moment = session().latest();
    kept_ = {moment->branchId, std::uint32_t(moment->branches.size()),
             moment->frame.film->simulatedAt(moment->shown)};
    session().change(&Branches::tryAnotherWay, story.action->at, ActionCommands::actOf(story));
}

void OtherWays::prepare(const Moment& moment, Display& display) {
    const bool showsConclusion = display.frame.caption == moment.conclusion && moment.story;
    if (!showsConclusion || !display.offer.isEmpty() || moment.comparison || moment.exercise)
        return;

    const BranchInfo& branch = moment.branches[moment.branchId];
    if (moment.branchId != 0 && moment.lesson.id.isEmpty() && !moment.whatIf && branch.acts == 1 &&
        hasConcluded(moment)) {
        display.offer = tr("Compare the two ways");
        display.takeOffer = [this, parent = branch.parent] {
            session().change(&Branches::compareWith, parent);
        };
    } else if (moment.hurried || (moment.story->isTyped() && !moment.story->steps.empty())) {
        display.offer = tr("Explain");
        display.takeOffer = [this, story = moment.story] { explain(*story); };
    }
}

void OtherWays::compareOnceConcluded(const Moment& moment) {
    if (!kept_ || moment.branchId != kept_->tried || !hasConcluded(moment)) return;

    const Kept kept = *std::exchange(kept_, {});
    session().change(&Branches::compareWith, kept.branch);
    if (kept.watchedUntil > moment.frame.picture->now)
        session().runUntil({.kind = Goal::Kind::Moment, .at = kept.watchedUntil});
}

void OtherWays::setMoment(const Moment& moment) {
    const bool explainsAll =
        workspace_.preferences->explainsEveryTime() || workspace_.layout->isPresenting();
    if (moment.explainsAll != explainsAll) session().change(&Playhead::setExplainsAll, explainsAll);

    compareOnceConcluded(moment);
    table_->setVisible(moment.comparison && moment.comparison->ways);
    if (!table_->isHidden())
        table_->setRows(*moment.comparison->ways, !moment.frame.picture->visitors.empty());
}

} // namespace maqueta::app
