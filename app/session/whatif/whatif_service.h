// Gives each open cluster a WhatIfEngine, and lets it work in the ticks. Moment::whatIf tells what
// it knows.
#pragma once

#include "app/session/cluster_thread.h"
#include "app/session/whatif/whatif_engine.h"

namespace maqueta::app {

class WhatIfService final : public SessionService {
public:
    using SessionService::SessionService;

    void post(std::function<void(WhatIfEngine&)> request);
    // Only work on the cluster's thread, such as that of Session::ask(), may call it.
    WhatIfEngine& engine() { return engine_ ? *engine_ : engine_.emplace(*thread_.player()); }

private:
    void beforeTick() override;
    void addTo(Moment& moment) override { engine().addTo(moment); }
    Activity activity() const override {
        return engine_ && engine_->working() ? Activity::Work : Activity::None;
    }
    bool holdsPictureBack() const override { return engine_ && engine_->holdsPictureBack(); }
    void clusterGoes() override { engine_.reset(); }
    void abort() override;

    std::optional<WhatIfEngine> engine_;
};

} // namespace maqueta::app
