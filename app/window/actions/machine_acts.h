// Adds machines, switches them on and off, takes them away, and treats them as Nodes.
#pragma once

#include "app/window/actions/act_feature.h"

namespace maqueta::app {

class ObjectActs;

class MachineActs final : public ActFeature {
    Q_OBJECT

public:
    MachineActs(Workspace& workspace, ObjectActs& objects);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;
    bool remove(const Part& part, QPoint at) override;

private:
    void addRemoval(QMenu& menu, const cluster::MachinePicture& worker);
    void fillNodeMenu(QMenu& menu, const cluster::MachinePicture& node);
    void power(const QStringList& machines, bool on); // Undone in one step.
    void switchOffLeader();
    void add(cluster::Role role);
    void askToAdd(cluster::Role role); // Asks only when there is something to warn of.
    void askWorker(QPoint at);
    void askAutoscaler(QPoint at);
    void takeAway(const QString& machine, QPoint at);
    // Of a machine that hosts etcd: says what that would cost, and whether etcd agrees.
    void askRemoval(const QString& machine, QPoint at);

    ObjectActs& objects_;
};

} // namespace maqueta::app
