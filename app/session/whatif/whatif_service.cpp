#include "app/session/whatif/whatif_service.h"

namespace maqueta::app {

void WhatIfService::post(std::function<void(WhatIfDesk&)> request) {
    thread_.change([this, request = std::move(request)](Player&) {
        request(desk());
        thread_.showAtOnce();
    });
}

void WhatIfService::beforeTick() {
    if (desk().work()) thread_.markDirty();
}

void WhatIfService::abort() {
    if (desk_) desk_->cancelAll();
}

} // namespace maqueta::app
