// Keeps the bar with the visitors' slider and gauge on the displayed moment.
#pragma once

#include "app/window/actions/act_feature.h"
#include "views/gauge/visitors_bar.h"

namespace maqueta::app {

class VisitorsGauge final : public ActFeature {
    Q_OBJECT

public:
    explicit VisitorsGauge(Workspace& workspace);

    std::vector<Action> actions() override;
    void setMoment(const Moment& moment) override;

private:
    void setRate(qint64 perSecond);

    views::VisitorsBar* bar_;
    cluster::SetVisitors wish_; // The group that the slider changes.
};

} // namespace maqueta::app
