// The desk answers questions, counts what fits and searches weak spots. It works on copies of the
// world, a slice in each tick of the session's thread, and that thread alone may call it.
#pragma once

#include "app/playback/moment.h"
#include "app/session/whatif/whatif_branch.h"
#include "cluster/world.h"
#include "views/whatif/whatif_state.h"
#include "whatif/run.h"
#include "whatif/weak_spots/search.h"

#include <chrono>

namespace maqueta::app {

class WhatIfDesk {
public:
    explicit WhatIfDesk(Player& player) : player_(player), branch_(player) {}

    // Both begin at today's moment, and take the place of the question before.
    void ask(whatif::Question question);
    void tryRemedy(whatif::WeakSpot spot);
    void askAgain();
    void askFit(whatif::Workload workload);
    void search();
    void cancelQuestion();
    void cancelFit();
    void cancelSearch() { search_.reset(); }
    void cancelAll() { cancelQuestion(), cancelFit(), cancelSearch(); }
    void close(); // It forgets the question and shows today.

    void showToday() { branch_.showToday(); }
    void showAfterwards();
    void toggle() { branch_.isShown() ? showToday() : showAfterwards(); }
    void showAt(sim::Time at);
    void watch();

    whatif::Choices choices() const;
    // It has the cluster afterwards, whatever is shown. Without an answer it has today's.
    views::Frame frameForReport();

    // Returns true when the next moment would tell something else.
    bool work();
    bool working() const { return trial_ || run_ || fitRun_ || search_; }
    // A picture costs more than a slice of the run, so a film that nobody sees yet gets few.
    bool holdsPictureBack() const;
    void addTo(Moment& moment);

private:
    using Deadline = std::chrono::steady_clock::time_point;
    // Somebody's act may outdate what is found out, and Undo brings it back.
    bool outdated() const;
    bool answered() const { return known_.answer && !outdated(); }
    const cluster::World& worldOfToday() const;
    bool forget(); // It returns false in an exercise, where nothing may be asked.
    void takeToday();
    void start(whatif::Question question);
    void startFit(const cluster::World& world);
    QString nameOfQuestion() const;
    void takeAnswer();
    void takeFit();
    void workUntil(Deadline deadline);
    views::WhatIfState state() const;
    std::shared_ptr<const diagram::WhatIfMarks> marksFor(const views::WhatIfState& state,
                                                         const cluster::PictureScope& scope);
    std::optional<views::Caption> captionFor(const views::WhatIfState& state) const;

    Player& player_;
    WhatIfBranch branch_;
    views::WhatIfState known_; // It also holds what is outdated.
    std::shared_ptr<const views::WhatIfState> told_;
    std::optional<cluster::World> today_, afterwards_;
    WhatIfBranch::Acts askedAfter_, searchedAfter_;
    std::optional<whatif::RemedyTrial> trial_;
    std::optional<whatif::Run> run_, fitRun_;
    std::optional<whatif::Answer> fitToday_; // The second run counts afterwards.
    std::optional<whatif::WeakSpotSearch> search_;
    // The canvas lays out anew for other marks, so these stay for as long as they are true.
    std::shared_ptr<const diagram::WhatIfMarks> marksOfToday_, marksAfterwards_;
    Deadline nextPicture_;
    bool windsToEnd_ = false;
    std::shared_ptr<const cluster::Picture> end_;
};

} // namespace maqueta::app
