#include "app/session/whatif/whatif_service.h"

namespace maqueta::app {

void WhatIfService::post(std::function<void(WhatIfEngine&)> request) {
    thread_.change([this, request = std::move(request)](Player&) {
        request(engine());
        thread_.showAtOnce();
    });
}

void WhatIfService::beforeTick() {
    if (engine().work()) thread_.markDirty();
}

void WhatIfService::abort() {
    if (engine_) engine_->cancelAll();
}

} // namespace maqueta::app
