#include "app/window/actions/traffic_acts.h"

#include "app/window/clients/client_commands.h"
#include "app/window/dialogs/popover.h"
#include "app/window/dialogs/who_talks_box.h"
#include "app/window/editing/traffic_offer.h"
#include "picture/query/who_talks.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/object_ids.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "visits/day_curve.h"

#include <QComboBox>
#include <QTime>
#include <cmath>

namespace maqueta::app {
namespace {

cluster::Intervention followed(std::string to) {
    return cluster::builtIn(cluster::SendRequest{.pod = {}, .workload = {}, .to = std::move(to)});
}

} // namespace

std::vector<Action> TrafficActs::actions() {
    return {{"whoTalks", tr("Who may talk to whom…"), {}, [this] { showWhoTalks(); }}};
}

void TrafficActs::fillPartMenu(QMenu& menu, const Part& part, QPoint at) {
    if (part.kind == Part::Kind::Visitors) return fillVisitorsMenu(menu, part);
    if (hasPods(part)) return fillRequests(menu, part);
    if (part.kind != Part::Kind::Object ||
        (!part.object.is(api::Kind::Service) && !part.object.isRouter()))
        return;
    menu.addAction(hands(tr("Visitors…")), this, [=, this] { askVisitors(part, at); });

    const QString follow = hands(tr("Follow a visitor's request"), std::nullopt);
    const auto rules = requestsThrough(views::idOf(part.object), *picture());
    if (rules.size() < 2) {
        addAct(menu, follow, followed(aimOf(part)));
        return;
    }

    QMenu* choices = menu.addMenu(follow);
    for (const auto& [place, request] : rules)
        addAct(*choices, views::menuAsIs(place), cluster::builtIn(request));
}

void TrafficActs::fillVisitorsMenu(QMenu& menu, const Part& part) {
    if (const auto now = picture())
        for (const cluster::VisitorsPicture& each : now->visitors)
            if (each.name == part.visitors.toStdString())
                addAct(menu, hands(tr("Follow one of them"), std::nullopt), followed(each.to));
    menu.addAction(hands(tr("Send them away")), this, [=, this] { remove(part, {}); });
}

bool TrafficActs::use(const Drop& drop) {
    const views::ObjectReference& target = drop.target.object;
    if (std::holds_alternative<views::NewVisitors>(drop.item))
        askVisitors(views::doorOfVisitors(drop.target, *picture()), drop.at);
    else if (const auto* pod = std::get_if<views::DraggedPod>(&drop.item);
             pod && target.is(api::Kind::Service))
        request(views::objectPart({"Pod", pod->ns, pod->name}), target.ns.toStdString(),
                target.name.toStdString());
    else
        return false;
    return true;
}

bool TrafficActs::remove(const Part& part, QPoint) {
    if (part.kind != Part::Kind::Visitors) return false;
    act(cluster::SetVisitors{.name = part.visitors.toStdString(), .to = {}, .perSecond = 0});
    return true;
}

// What visitors of a sign ask for (cluster::readAim).
std::string TrafficActs::aimOf(const Part& sign) const {
    const std::string ns = sign.object.ns.toStdString(), name = sign.object.name.toStdString();
    if (!sign.object.isRouter()) return "service/" + ns + "/" + name;
    const QVector<BrowserRequest> places = browserRequests(picture().get(), sign);
    return places.isEmpty() ? "ingress/*" : (places.first().to + places.first().path).toStdString();
}

void TrafficActs::showWhoTalks() {
    session().ask([](const Player& player) { return cluster::whoTalks(player.history().world()); },
                  this,
                  [this](const cluster::WhoTalks& rules) {
                      auto* box = workspace_.window->findChild<WhoTalksBox*>();
                      if (!box) box = new WhoTalksBox(workspace_.window);
                      box->setRules(rules);
                      box->show();
                      box->activateWindow();
                  });
}

// Every Service of the cluster, by the name that the pod would use.
void TrafficActs::fillRequests(QMenu& menu, const Part& part) {
    const auto now = picture();
    if (!now || now->services.empty()) return;
    QMenu* below = menu.addMenu(hands(tr("Follow a request to"), std::nullopt));
    for (const cluster::ServicePicture& service : now->services) {
        const QString host = QString::fromStdString(service.ns == part.object.ns.toStdString()
                                                        ? service.name
                                                        : service.name + "." + service.ns);
        below->addAction(views::menuAsIs(host), this,
                         [=, this] { request(part, service.ns, service.name); });
    }
}

void TrafficActs::request(const Part& from, const std::string& ns, const std::string& service) {
    const auto now = picture();
    if (!now) return;
    std::string to = ns == from.object.ns.toStdString() ? service : service + "." + ns;
    const cluster::ServicePicture* asked = now->service(ns, service);
    if (asked && !asked->ports.empty())
        to += ":" + asked->ports.front().substr(0, asked->ports.front().find('/'));
    auto what = aimedAt<cluster::SendRequest>(from);
    what.to = to;
    act(std::move(what));
}

// Those of a sign are called after it: its menu and a drop change the same ones.
void TrafficActs::askVisitors(const Part& part, QPoint at) {
    if (!part.object.is(api::Kind::Service) && !part.object.isRouter()) {
        refuse(tr("Drop the visitors on a Service, or on a pod that one leads to."));
        return;
    }
    auto* form = new Popover(tr("Visitors of %1").arg(part.object.name), tr("Let them come"),
                             workspace_.window);
    auto* rate = form->addNumber(tr("Visits"), 0, 100'000, 10, tr(" per s"));
    auto* curve = new QComboBox(form);
    curve->addItems({tr("Steady"), tr("With the hours of a day")});
    QLabel* present = views::plainLabel("soft", form, true);
    form->form()->addRow(tr("Curve"), curve);
    form->form()->addRow(present);
    const auto wish = [=, this] {
        return cluster::SetVisitors{.name = part.object.name.toStdString(),
                                    .to = aimOf(part),
                                    .perSecond = rate->value(),
                                    .curve = cluster::SetVisitors::Curve(curve->currentIndex())};
    };
    const auto tell = [=, this] {
        const sim::Time now = picture()->now;
        const QTime clock = QTime(0, 0).addSecs(int(std::fmod(now.seconds(), 24 * 3600)));
        present->setText(
            tr("It is %1 in the cluster: %2 per s come now, and %3 per s in the evening.")
                .arg(clock.toString(QStringLiteral("HH:mm")))
                .arg(cluster::rateOf(wish(), now))
                .arg(rate->value()));
        present->setVisible(curve->currentIndex() > 0 && rate->value() > 0);
        form->fitForm();
    };
    connect(rate, &QSpinBox::valueChanged, form, tell);
    connect(curve, &QComboBox::currentIndexChanged, form, tell);
    tell();
    form->onAccept([=, this] { act(cluster::builtIn(wish())); });
    form->openBeside(at);
}

} // namespace maqueta::app
