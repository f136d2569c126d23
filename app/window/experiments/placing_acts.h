// What can be done about the place of a pod: delete it and let the Scheduler choose, or pin its
// workload to a worker. Also moves etcd's leader for a dropped crown.
#pragma once

#include "app/window/actions/act_feature.h"

namespace maqueta::app {

class PlacingActs final : public ActFeature {
    Q_OBJECT

public:
    using ActFeature::ActFeature;

    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;

private:
    void offerPlaces(const Part& dragged, const QString& worker, QPoint at);
    void addPin(QMenu& menu, const QString& text, const Part& part, const QString& worker);
};

} // namespace maqueta::app
