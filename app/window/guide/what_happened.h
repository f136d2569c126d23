// Keeps the card "What happened" on the story of the displayed moment.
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
    void retranslate() override { story_ = nullptr; }

private:
    void setOpen(bool open);
    void goTo(int row);

    views::WhatHappenedCard* card_;
    bool open_;
    std::shared_ptr<const story::Story> story_; // The card has its steps.
    QStringList titles_;
    views::Caption conclusion_;
    story::BeatRef concluded_; // The action that it is about.
    bool visiting_ = false;    // The person has clicked on a step, and time stands still.
};

} // namespace maqueta::app
