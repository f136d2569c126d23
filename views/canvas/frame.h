// One frame: everything that a picture of the cluster is a pure function of. Plain data that shares
// nothing with the world; a window, an export and a test draw the same frame the same way.
#pragma once

#include "code/code.h"
#include "diagram/layout/layout.h"
#include "diagram/motion/cast.h"
#include "diagram/motion/film.h"
#include "picture/picture.h"
#include "picture/words/scheduler_choice.h"
#include "story/story.h"
#include "trace/trace.h"
#include "views/canvas/part.h"

#include <QString>
#include <QVector>

#include <memory>
#include <vector>

namespace maqueta::views {

// What the strip below the canvas says: the essence, and below it the reason.
struct Caption {
    QString bold;
    QString rest;
    int beat = 0;                               // "beat 4 of 9"; 0 = not numbered
    int of = 0;                                 // 0 = not known yet
    bool welcomes = false;                      // Nobody has done anything yet.
    qsizetype actorAt = 0, actorLength = 0;     // The name in `bold` that is marked.
    std::optional<story::Outcome> outcome = {}; // Only a story's conclusion has one.
    api::ObjectId diagnosed = {}; // The caption tells of its diagnosis, if it has one.
    QString command = {};         // It does what the step tells of.

    friend bool operator==(const Caption&, const Caption&) = default;
};

struct Frame {
    std::shared_ptr<const cluster::Picture> picture; // at film->simulatedAt(movieMs)
    // It is the same pointer for as long as nothing in it changes. It may be null.
    std::shared_ptr<const application::Graph> application;
    // For figures, which also show what the cluster has refused. Only an export's frame has it.
    std::shared_ptr<const application::Graph> wholeApplication;
    // It is asWritten() of that, which takes too long for the window's thread. It may be null.
    std::shared_ptr<const application::Graph> writtenApplication;
    // Sorted by seq. What was sent or happened shortly before the picture's moment, and the beats
    // that opened waits which still run; more does no harm.
    std::shared_ptr<const std::vector<cluster::Transit>> transits;
    std::shared_ptr<const std::vector<cluster::Beat>> beats;
    std::shared_ptr<const diagram::MovieMap> film;      // none: nothing moves
    std::shared_ptr<const diagram::Cast> cast;          // whose colour is which; may be none
    std::shared_ptr<const diagram::CellLog> cells;      // Where pods stand. It may be null.
    std::shared_ptr<const diagram::WhatIfMarks> whatIf; // It is null outside a what-if.
    // In a comparison: the other side's picture, and the records that both sides show.
    std::shared_ptr<const cluster::Picture> compared;
    diagram::StoryParts comparedParts;
    double movieMs = 0;
    Caption caption;
    // The story of the last action, and its step while the caption tells that. Each may be null.
    std::shared_ptr<const story::Story> story;
    std::shared_ptr<const story::Step> step;
    // The part of the step's lead-in that has passed. Until it is 1, the picture is from before the
    // step.
    std::optional<double> lead = {};
    story::Named heldPod = {}; // As in diagram::Tray.
    story::Stories stories;    // One for each recent action.
    // Workloads' cards show these. Of several for one workload, the last counts.
    std::vector<std::pair<story::WorkloadId, story::Outcome>> verdicts;
    // The Scheduler's decision that the caption tells, or null.
    std::shared_ptr<const cluster::SchedulerChoice> choice;
    // Why no node took the story's pod, for as long as it waits. It may be null.
    std::shared_ptr<const cluster::SchedulerChoice> refusal = {};
    QVector<Part> focus; // what to look at: everything else is dimmed; empty = everything counts
    QVector<Part> spokenOf = {}; // By a lesson's last sentence. It stays during a question.
    QVector<Part> opened = {};   // A lesson's step opens these records.
    QVector<Part> closed = {};   // It closes those of these that it does not open.
    QVector<Part> unbuilt = {};  // A lesson has not added these to the architecture yet.
    std::shared_ptr<const code::Code> code = {};   // Of a lesson's step. It may be null.
    QVector<std::pair<Part, QString>> labels = {}; // A lesson writes them beside these parts.
    std::shared_ptr<const diagram::LayoutOptions>
        layout;                 // positions that a person gave; may be none
    double speed = 1;           // above 4 hops are straight, above 8 only states change
    bool reducedMotion = false; // moves become fades
    bool settled = false;       // time stands still: what fades in or flashes is seen as it will be
    bool messages = true;       // Without them, a lesson still shows those that cause its steps.
    bool isOfVideo = false;     // Other exports have no pulses, which would bloat a GIF.
    bool teaches = false;       // `focus` is what a lesson speaks of.
    bool asks = false;      // a lesson asks a question: the picture does not give the answer away
    bool hidesPods = false; // The question is about their state.
    bool switches = true;   // An exercise may forbid switching machines off.
    bool machines = true;   // It may also forbid adding machines, and snapshots.

    const std::shared_ptr<const application::Graph>& figureApplication() const {
        return wholeApplication ? wholeApplication : application;
    }
    bool leadsIn() const { return lead && *lead < 1; }
    diagram::StoreFocus storeFocus() const {
        return {story, leadsIn() ? nullptr : step, stories.empty() ? nullptr : stories.back(), asks,
                machines};
    }
    const diagram::LayoutOptions& options() const {
        static const diagram::LayoutOptions none;
        return layout ? *layout : none;
    }
};

} // namespace maqueta::views
