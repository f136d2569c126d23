// Runs what-if questions, counts how many more pods fit, and searches weak spots, in that order of
// priority. It works on copies of the world for a slice of each tick: 40 ms while paused, 12 ms
// while playing. Only the session's thread may call it.
//
// A fit runs separately, on today's world and on the world afterwards, so choosing another workload
// does not repeat the question. An answer is not saved; a document keeps only its branch.
#pragma once

#include "app/platform/wall_clock.h"
#include "app/playback/moment.h"
#include "app/session/whatif/whatif_branch.h"
#include "cluster/world.h"
#include "views/whatif/whatif_state.h"
#include "whatif/run.h"
#include "whatif/weak_spots/search.h"

namespace maqueta::app {

class WhatIfEngine {
public:
    explicit WhatIfEngine(Player& player) : player_(player), branch_(player) {}

    // Both begin at today's moment, and take the place of the question before.
    void ask(whatif::Question question);
    void tryRemedy(whatif::WeakSpot spot);
    void askAgain();
    void askFit(whatif::Workload workload, std::vector<base::Json> manifests = {});
    void search();
    void cancelQuestion();
    void cancelFit();
    void cancelSearch() { search_.reset(); }
    void cancelAll() { cancelQuestion(), cancelFit(), cancelSearch(); }
    void close(); // Forgets the question and shows today.

    void showToday() { branch_.showToday(); }
    void showAfterwards();
    void toggle() { branch_.isShown() ? showToday() : showAfterwards(); }
    void showAt(sim::Time at);
    void watch();

    whatif::Choices choices() const;
    // The cluster afterwards, whatever is shown. Without an answer, today's cluster.
    views::Frame frameForReport();

    // Returns true when the next moment would tell something else.
    bool work();
    bool working() const { return trial_ || run_ || fitRun_ || search_; }
    // A picture costs more than a slice of the run, so a film that nobody sees yet gets few.
    bool holdsPictureBack() const;
    void addTo(Moment& moment);

private:
    using Deadline = WallClock::time_point;
    // Computed from the branch's actions, so Undo brings results back. Time outdates nothing.
    bool outdated() const;
    bool answered() const { return known_.answer && !outdated(); }
    const cluster::World& worldOfToday() const;
    bool forget(); // Returns false in an exercise, where nothing may be asked.
    void takeToday();
    base::Sentence gap() const;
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
    views::WhatIfState known_; // Includes outdated results.
    std::shared_ptr<const views::WhatIfState> told_;
    std::optional<cluster::World> today_, afterwards_;
    WhatIfBranch::Acts askedAfter_, searchedAfter_;
    std::optional<whatif::RemedyTrial> trial_;
    std::optional<whatif::Run> run_, fitRun_;
    std::optional<whatif::Answer> fitToday_; // The second run counts afterwards.
    std::optional<whatif::WeakSpotSearch> search_;
    // Kept while they are valid, because new marks make the canvas lay out again.
    std::shared_ptr<const diagram::WhatIfMarks> marksOfToday_, marksAfterwards_;
    Deadline nextPicture_;
    bool windsToEnd_ = false;
    std::shared_ptr<const cluster::Picture> end_;
};

} // namespace maqueta::app
