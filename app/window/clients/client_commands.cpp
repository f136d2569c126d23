#include "app/window/clients/client_commands.h"

#include "app/window/dialogs/clients_box.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/style/as_is.h"
#include "views/timeline/timeline_bar.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QGuiApplication>
#include <QMenu>

namespace maqueta::app {

namespace {

void addWishesOf(const cluster::Picture& now, const cluster::RouterPicture& router,
                 QVector<BrowserRequest>& requests) {
    for (const auto& [host, path] : now.placesBehind(router))
        requests.append({.name = views::toQString(host + path),
                         .to = views::toQString("ingress/" + host),
                         .path = views::toQString(path)});
    if (requests.isEmpty())
        requests.append({.name = views::toQString(router.name), .to = "ingress/*"});
}

void addWishesOf(const cluster::ServicePicture& service, QVector<BrowserRequest>& requests) {
    const QString name = views::toQString(service.name);
    for (const std::string& port : service.ports) {
        if (!port.ends_with("/TCP")) continue;
        const QString number = views::toQString(port).section('/', 0, 0);
        requests.append({.name = service.ports.size() > 1 ? name + ':' + number : name,
                         .to = "service/" + views::toQString(service.ns) + '/' + name,
                         .port = number.toInt()});
    }
}

} // namespace

QVector<BrowserRequest> browserRequests(const cluster::Picture* now, const Part& part) {
    QVector<BrowserRequest> requests;
    if (!now) return requests;
    const std::string ns = part.object.ns.toStdString();
    std::string name = part.object.name.toStdString();
    if (part.object.isRouter()) {
        if (const auto* router = now->router(part.object.kind.toStdString(), ns, name))
            addWishesOf(*now, *router, requests);
    } else if (part.object.is(api::Kind::Service)) {
        if (const auto* service = now->service(ns, name)) addWishesOf(*service, requests);
    } else {
        if (part.kind == Part::Kind::Pod)
            if (const cluster::PodPicture* pod = now->pod(ns, name)) name = pod->workload;
        for (const cluster::ServicePicture& service : now->services)
            if (service.leadsTo(ns, name)) addWishesOf(service, requests);
    }
    return requests;
}

ClientCommands::ClientCommands(Workspace& workspace) : ActFeature(workspace) {
    button_->setObjectName("offer");
    button_->setPopupMode(QToolButton::InstantPopup);
    button_->setFocusPolicy(Qt::TabFocus);
    button_->setMenu(menu_);
    workspace.timeline->addButton(button_);
    connect(menu_, &QMenu::aboutToShow, this, &ClientCommands::fillPortsMenu);
    connect(&service_, &BrowserService::portOpened, this, &ClientCommands::opened);
    connect(&session(), &Session::opened, this, &ClientCommands::closePorts);
    retranslate();
}

std::vector<Action> ClientCommands::actions() {
    return {
        {"letClientsIn", tr("Connect kubectl…"), {}, [this] { letClientsIn(); }},
        {"openInBrowser", tr("Open in my browser"), {}, [this] { openInBrowser(selected()); }},
        {"closeBrowserPorts", tr("Close the browser's ports"), {}, [this] { closePorts(); }},
    };
}

void ClientCommands::fillPartMenu(QMenu& menu, const Part& part, QPoint) {
    if (part.kind != Part::Kind::Object) return;
    const QVector<BrowserRequest> requests = browserRequests(picture().get(), part);
    const QString text = hands(tr("Open in my browser"), std::nullopt);
    QMenu* below = requests.size() > 1 ? menu.addMenu(text) : nullptr;
    for (const BrowserRequest& request : requests)
        (below ? below : &menu)
            ->addAction(below ? views::menuAsIs(request.name) : text, this,
                        [this, request] { service_.openPort(request); });
}

void ClientCommands::openInBrowser(const Part& part) {
    const QVector<BrowserRequest> requests = browserRequests(picture().get(), part);
    if (requests.isEmpty())
        refuse(tr("Select a Service, an Ingress, or a workload that has a Service first."));
    else
        service_.openPort(requests.first());
}

void ClientCommands::letClientsIn() {
    auto* box = workspace_.window->findChild<ClientsBox*>();
    if (!box) box = new ClientsBox(session(), workspace_.window);
    box->show();
    box->raise();
    box->activateWindow();
}

void ClientCommands::opened(const BrowserRequest& request, int number) {
    QUrl address(QStringLiteral("http://127.0.0.1:%1").arg(number));
    address.setPath(request.path.startsWith('/') ? request.path : '/' + request.path);
    ports_[request.key()] = {request, address};
    retranslate();
    notify((QDesktopServices::openUrl(address)
                ? tr("%1 is at %2, for this computer alone. Its button beside the timeline "
                     "closes the port.")
                : tr("No browser has opened. %1 is at %2, which its button beside the "
                     "timeline copies."))
               .arg(request.name, address.toString()));
}

void ClientCommands::closePort(const BrowserRequest& request) {
    service_.closePort(request);
    ports_.remove(request.key());
    retranslate();
}

void ClientCommands::closePorts() {
    for (const Port& port : std::exchange(ports_, {})) closePort(port.request);
}

void ClientCommands::fillPortsMenu() {
    menu_->clear();
    for (const Port& port : std::as_const(ports_)) {
        views::addHeading(*menu_, port.request.name + " · " + port.address.toString());
        menu_->addAction(tr("Open in my browser"), this,
                         [this, port] { service_.openPort(port.request); });
        menu_->addAction(tr("Copy the address"), this, [port] {
            QGuiApplication::clipboard()->setText(port.address.toString());
        });
        menu_->addAction(tr("Close the port"), this, [this, port] { closePort(port.request); });
    }
}

void ClientCommands::retranslate() {
    button_->setText(ports_.size() == 1 ? tr("Port %1 is open").arg(ports_.first().address.port())
                                        : tr("%1 ports are open").arg(ports_.size()));
    button_->setVisible(!ports_.isEmpty());
}

} // namespace maqueta::app
