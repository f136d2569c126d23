#include "app/session/inspection_service.h"

namespace maqueta::app {

void InspectionService::inspect(const views::Part& part) {
    thread_.post([this, part] {
        inspected_ = part;
        reasons_.forget(); // the language may be another one
        lastInspection_ = {};
    });
    thread_.change([this](Player& player) { refresh(player); });
}

void InspectionService::refresh(Player& player) {
    if (!inspected_) return;
    const auto moment = thread_.latest();
    Inspection inspection = app::inspect(
        player.history(), reasons_, inspected_, moment ? moment->frame.application.get() : nullptr,
        player.lesson().hidesCauses(), player.moments().wholePicture());
    const sim::Time begin = player.begin();
    std::erase_if(inspection.events, [&](const cluster::Beat& beat) { return beat.at < begin; });
    std::erase_if(inspection.because,
                  [&](const cluster::Cause& cause) { return cause.beat.at < begin; });
    if (sameFacts(inspection, lastInspection_)) return;
    lastInspection_ = inspection;
    Q_EMIT inspected(inspection);
}

} // namespace maqueta::app
