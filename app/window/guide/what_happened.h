// Ends the story of a fault or a restore with its conclusion, in the caption and in a panel.
#pragma once

#include "app/playback/story.h"
#include "app/window/feature.h"

namespace maqueta::app {

class WhatHappened final : public Feature {
    Q_OBJECT

public:
    explicit WhatHappened(Workspace& workspace);

    std::vector<Action> actions() override;
    void prepare(const Moment& moment, Display& display) override;
    void retranslate() override { known_ = {}; }

private:
    void toggle();

    views::WhatHappenedPanel* panel_;
    std::optional<Conclusion> conclusion_;
    // Both were worked out for these beats and this second of the cluster.
    std::pair<std::shared_ptr<const void>, std::int64_t> known_;
};

} // namespace maqueta::app
