// Breaks cables, links, processes and the network, and repairs them.
#pragma once

#include "app/window/actions/act_feature.h"

namespace maqueta::app {

class FaultActs final : public ActFeature {
    Q_OBJECT

public:
    explicit FaultActs(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;
    bool use(const Drop& drop) override;

private:
    void fillMachineMenu(QMenu& menu, const Part& part, QPoint at);
    void fillLabelMenu(QMenu& menu, const Part& part);
    void fillProcessMenu(QMenu& menu, const Part& part);
    // An entry for each fault that sits at such a place.
    void fillFaults(QMenu& menu, cluster::FaultPlace place, const cluster::Fault& where);
    void toggleCable(const cluster::MachinePicture& machine);
    void useFault(cluster::FaultKind kind, const Part& target, QPoint at);
    void askLink(cluster::FaultKind kind, const QString& from, const QString& to, QPoint at);
    // Offers the processes that run on the machine.
    void askProcess(const QString& title, const std::string& machine, QPoint at,
                    const std::function<void(cluster::ProcessKind)>& chosen);
    QStringList selectedPair() const; // Empty unless two machines are selected.
    QString partnerOf(const QString& machine) const;
    void heal(int fault);
    void cutNetwork(const QStringList& sideA, const QStringList& sideB, bool oneWay);
};

} // namespace maqueta::app
