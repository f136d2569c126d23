#include "app/window/clients/browser_button.h"

#include "app/session/clients/browser_service.h"
#include "views/chrome/chrome.h"

#include <QClipboard>
#include <QDesktopServices>
#include <QEvent>
#include <QGuiApplication>
#include <QMenu>

namespace maqueta::app {

BrowserButton::BrowserButton(Session& session, QWidget* parent)
    : QToolButton(parent), session_(session) {
    setObjectName(QStringLiteral("offer"));
    setPopupMode(InstantPopup);
    setFocusPolicy(Qt::TabFocus);
    setMenu(new QMenu(this));
    connect(menu(), &QMenu::aboutToShow, this, &BrowserButton::fillMenu);
    connect(&session_.service<BrowserService>(), &BrowserService::portOpened, this,
            &BrowserButton::opened);
    connect(&session_, &Session::opened, this, &BrowserButton::closePorts);
    showPorts();
}

void BrowserButton::opened(const BrowserWish& wish, int number) {
    QUrl address(QStringLiteral("http://127.0.0.1:%1").arg(number));
    address.setPath(wish.path.startsWith('/') ? wish.path : '/' + wish.path);
    ports_[wish.key()] = {wish, address};
    showPorts();
    Q_EMIT told((QDesktopServices::openUrl(address)
                     ? tr("%1 is at %2, for this computer alone. Its button beside the timeline "
                          "closes the port.")
                     : tr("No browser has opened. %1 is at %2, which its button beside the "
                          "timeline copies."))
                    .arg(wish.name, address.toString()));
}

void BrowserButton::closePort(const BrowserWish& wish) {
    session_.service<BrowserService>().closePort(wish);
    ports_.remove(wish.key());
    showPorts();
}

void BrowserButton::closePorts() {
    for (const Port& port : std::exchange(ports_, {})) closePort(port.wish);
}

void BrowserButton::fillMenu() {
    menu()->clear();
    for (const Port& port : std::as_const(ports_)) {
        views::addHeading(*menu(), port.wish.name + " · " + port.address.toString());
        menu()->addAction(tr("Open in my browser"), this,
                          [this, port] { session_.service<BrowserService>().openPort(port.wish); });
        menu()->addAction(tr("Copy the address"), this, [port] {
            QGuiApplication::clipboard()->setText(port.address.toString());
        });
        menu()->addAction(tr("Close the port"), this, [this, port] { closePort(port.wish); });
    }
}

void BrowserButton::showPorts() {
    setText(ports_.size() == 1 ? tr("Port %1 is open").arg(ports_.first().address.port())
                               : tr("%1 ports are open").arg(ports_.size()));
    setVisible(!ports_.isEmpty());
}

void BrowserButton::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) showPorts();
    QToolButton::changeEvent(event);
}

} // namespace maqueta::app
