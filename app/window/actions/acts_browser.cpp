// A Service or a router is opened in the person's browser.
#include "app/window/actions/acts.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"

namespace maqueta::app {
namespace {

void addWishesOf(const cluster::Picture& now, const cluster::RouterPicture& router,
                 QVector<BrowserWish>& wishes) {
    for (const auto& [host, path] : now.placesBehind(router))
        wishes.append({.name = views::toQString(host + path),
                       .to = views::toQString("ingress/" + host),
                       .path = views::toQString(path)});
    if (wishes.isEmpty()) wishes.append({.name = views::toQString(router.name), .to = "ingress/*"});
}

void addWishesOf(const cluster::ServicePicture& service, QVector<BrowserWish>& wishes) {
    const QString name = views::toQString(service.name);
    for (const std::string& port : service.ports) {
        if (!port.ends_with("/TCP")) continue;
        const QString number = views::toQString(port).section('/', 0, 0);
        wishes.append({.name = service.ports.size() > 1 ? name + ':' + number : name,
                       .to = "service/" + views::toQString(service.ns) + '/' + name,
                       .port = number.toInt()});
    }
}

} // namespace

QVector<BrowserWish> Acts::browserWishes(const views::Part& part) const {
    QVector<BrowserWish> wishes;
    const auto now = picture();
    if (!now) return wishes;
    const std::string ns = part.object.ns.toStdString();
    std::string name = part.object.name.toStdString();
    if (part.object.isRouter()) {
        if (const auto* router = now->router(part.object.kind.toStdString(), ns, name))
            addWishesOf(*now, *router, wishes);
    } else if (part.object.is(api::Kind::Service)) {
        if (const auto* service = now->service(ns, name)) addWishesOf(*service, wishes);
    } else {
        if (part.kind == views::Part::Kind::Pod)
            if (const cluster::PodPicture* pod = now->pod(ns, name)) name = pod->workload;
        for (const cluster::ServicePicture& service : now->services)
            if (service.leadsTo(ns, name)) addWishesOf(service, wishes);
    }
    return wishes;
}

void Acts::fillBrowser(QMenu& menu, const views::Part& part) {
    const QVector<BrowserWish> wishes = browserWishes(part);
    const QString text = hands(tr("Open in my browser"), std::nullopt);
    QMenu* below = wishes.size() > 1 ? menu.addMenu(text) : nullptr;
    for (const BrowserWish& wish : wishes)
        (below ? below : &menu)
            ->addAction(below ? views::menuAsIs(wish.name) : text, this,
                        [this, wish] { session_.openBrowserPort(wish); });
}

void Acts::openInBrowser(const views::Part& part) {
    const QVector<BrowserWish> wishes = browserWishes(part);
    if (wishes.isEmpty())
        Q_EMIT refused(tr("Select a Service, an Ingress, or a workload that has a Service first."));
    else
        session_.openBrowserPort(wishes.first());
}

} // namespace maqueta::app
