// Visitors, requests that somebody follows, and who may talk to whom.
#pragma once

#include "app/window/actions/act_feature.h"

namespace maqueta::app {

class TrafficActs final : public ActFeature {
    Q_OBJECT

public:
    using ActFeature::ActFeature;

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;
    bool remove(const Part& part, QPoint at) override;

private:
    void fillVisitorsMenu(QMenu& menu, const Part& part);
    void fillRequests(QMenu& menu, const Part& part);
    void request(const Part& from, const std::string& ns, const std::string& service);
    void askVisitors(const Part& part, QPoint at);
    std::string aimOf(const Part& sign) const;
    void showWhoTalks();
};

} // namespace maqueta::app
