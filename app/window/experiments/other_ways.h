// Explains an action in full, goes back to try another way, and compares the two.
#pragma once

#include "app/window/feature.h"
#include "views/gauge/ways_table.h"

namespace maqueta::app {

class WhatHappened;

class OtherWays final : public Feature {
    Q_OBJECT

public:
    OtherWays(Workspace& workspace, const WhatHappened& rows);

    std::vector<Action> actions() override;
    void prepare(const Moment& moment, Display& display) override;
    void setMoment(const Moment& moment) override;

private:
    void explain(const story::Story& story);
    void tryAnotherWay(const story::Story& story);
    void compareOnceConcluded(const Moment& moment);

    // The branch that is compared as soon as another way has come to its end.
    struct Kept {
        std::uint32_t branch = 0, tried = 0;
        sim::Time watchedUntil;
    };

    const WhatHappened& rows_;
    views::WaysTable* table_;
    std::optional<Kept> kept_;
};

} // namespace maqueta::app
