// Gives each open cluster a WhatIfDesk, and lets it work in the ticks. Moment::whatIf tells what it
// knows.
#pragma once

#include "app/session/cluster_thread.h"
#include "app/session/whatif/whatif_desk.h"

namespace maqueta::app {

class WhatIfService final : public SessionService {
public:
    using SessionService::SessionService;

    void post(std::function<void(WhatIfDesk&)> request);
    // Only work on the cluster's thread, such as that of Session::ask(), may call it.
    WhatIfDesk& desk() { return desk_ ? *desk_ : desk_.emplace(*thread_.player()); }

private:
    void beforeTick() override;
    void addTo(Moment& moment) override { desk().addTo(moment); }
    Activity activity() const override {
        return desk_ && desk_->working() ? Activity::Work : Activity::None;
    }
    bool holdsPictureBack() const override { return desk_ && desk_->holdsPictureBack(); }
    void clusterGoes() override { desk_.reset(); }
    void abort() override;

    std::optional<WhatIfDesk> desk_;
};

} // namespace maqueta::app
