// Lets kubectl and the person's browser into the cluster.
#pragma once

#include "app/window/actions/act_feature.h"

#include "app/session/clients/browser_wish.h"

namespace maqueta::app {

class BrowserButton;

// Where a browser can go for a Service, a router, or a part that has a Service.
QVector<BrowserWish> browserWishes(const cluster::Picture* now, const views::Part& part);

class ClientCommands final : public ActFeature {
    Q_OBJECT

public:
    explicit ClientCommands(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const views::Part& part, QPoint at) override;

private:
    void letClientsIn();
    void openInBrowser(const views::Part& part);

    BrowserButton* ports_;
};

} // namespace maqueta::app
