// Lets kubectl and the person's browser into the cluster.
#pragma once

#include "app/session/clients/browser_service.h"
#include "app/window/actions/act_feature.h"

#include <QToolButton>
#include <QUrl>

namespace maqueta::app {

// Where a browser can go for a Service, a router, or a part that has a Service.
QVector<BrowserRequest> browserRequests(const cluster::Picture* now, const Part& part);

class ClientCommands final : public ActFeature {
    Q_OBJECT

public:
    explicit ClientCommands(Workspace& workspace);

    std::vector<Action> actions() override;
    void fillPartMenu(QMenu& menu, const Part& part, QPoint at) override;

    void retranslate() override;

private:
    struct Port {
        BrowserRequest request;
        QUrl address;
    };

    void letClientsIn();
    void openInBrowser(const Part& part);

    void opened(const BrowserRequest& request, int number);
    void closePort(const BrowserRequest& request);
    void closePorts();
    void fillPortsMenu();

    BrowserService& service_ = session().service<BrowserService>();
    QToolButton* button_ = new QToolButton; // Stands beside the timeline while a port is open.
    QMenu* menu_ = new QMenu(button_);
    QMap<QString, Port> ports_;
};

} // namespace maqueta::app
