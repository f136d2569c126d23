// The other branch of a comparison. It has a history of its own, which is moved to the same
// simulated time as the shown branch for every picture. Both use the shown branch's movie clock. A
// second movie clock would drift from the first.
#pragma once

#include "app/playback/moment.h"
#include "application/graph_maker.h"
#include "history/history.h"
#include "picture/picture_maker.h"
#include "picture/store/store_picture_maker.h"
#include "story/teller.h"

namespace maqueta::app {

class ComparedBranch {
public:
    ComparedBranch(std::uint32_t branch, const history::History& shown);

    std::uint32_t branch() const { return branch_; }
    std::optional<sim::Time> parting() const {
        return history_.journal().parting(shown_, history_.journal().current());
    }
    // Call after a branch with a lower number was removed.
    void moveUp() { --branch_; }
    history::History& history() { return history_; }
    const history::History& history() const { return history_; }

    // Returns this branch at the time of `mine`, with the messages sent since `trail`.
    Comparison beside(const Moment& mine, QString name, sim::Time trail);

private:
    story::Teller firstTeller() const;
    void followStories(std::span<const cluster::Beat> beats);
    views::Caption conclusionAt(const cluster::Picture& now) const;

    std::uint32_t branch_;
    std::uint32_t shown_; // In its own copy of the journal.
    history::History history_;
    cluster::PictureMaker pictures_;
    cluster::StorePictureMaker stores_;
    application::GraphMaker graphs_;
    story::Teller teller_;
    cluster::RecordSeq told_ = 0; // The last beat that the teller has seen.
};

} // namespace maqueta::app
