// Scales, updates, breaks and deletes pods and workloads.
#pragma once

#include "app/window/actions/act_feature.h"

namespace maqueta::app {

class WorkloadActs final : public ActFeature {
    Q_OBJECT

public:
    explicit WorkloadActs(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;
    void prepare(const Moment& moment, Display& display) override;

private:
    void fillPodMenu(QMenu& menu, const Part& part, QPoint at);
    void fillRollouts(QMenu& menu, const Part& part, QPoint at);
    // Offers "It exists" for each image of the part's pods that the catalogue considers missing.
    void fillImages(QMenu& menu, const Part& part);
    // Offers the ways in which the image of an assumed pod may fail.
    void fillFlaws(QMenu& menu, const Part& part, const cluster::Assumption& assumed);
    void fillTroubles(QMenu& menu, const Part& part, QPoint at);
    void misbehave(const Part& part, cluster::Misbehave::How how);
    // kubectl rollout undo, of the Deployment that the part is or belongs to.
    void undoRollout(const Part& part);
    void askScale(const Part& part, QPoint at);
    static cluster::SetImage imageChange(const Part& part, const std::string& image);
    void askImage(const Part& part, QPoint at);
    void askSize(const Part& part, QPoint at);
    void showSizeForm(const Part& part, const std::vector<cluster::ResizePod>& sizes,
                      bool guaranteed, QPoint at);
    void askUsage(const Part& part, QPoint at);
};

} // namespace maqueta::app
