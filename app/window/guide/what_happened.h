// Keeps the card "What happened" on the actions of the displayed moment.
#pragma once

#include "app/window/feature.h"
#include "views/guide/what_happened_card.h"

namespace maqueta::app {

class WhatHappened final : public Feature {
    Q_OBJECT

public:
    explicit WhatHappened(Workspace& workspace);

    std::vector<Action> actions() override;
    void setMoment(const Moment& moment) override;
    void retranslate() override { visited_.reset(); }
    const std::shared_ptr<const story::Story>& chosen() const { return chosen_; } // It may be null.

private:
    void setOpen(bool open);
    void copyCommand();
    void goTo(int row);
    void fold(int row);
    views::StoryRow rowOf(int index, const Moment& moment) const;
    void showRows(const Moment& moment);

    views::WhatHappenedCard* card_;
    bool open_;
    std::vector<JudgedAction> listed_;
    std::shared_ptr<const story::Story> chosen_; // The current row tells it.
    double listedAt_ = 0;                        // in movie time
    // The action whose row the person has gone back to. Later actions stay in the list.
    std::optional<int> visited_;
    // The action that the person has unfolded, or -1 after folding it. The next action ends that.
    std::optional<int> unfolded_;
};

} // namespace maqueta::app
