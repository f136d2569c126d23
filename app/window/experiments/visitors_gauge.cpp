#include "app/window/experiments/visitors_gauge.h"

#include "app/window/panels/dock_pages.h"
#include "app/window/panels/window_layout.h"
#include "app/window/preferences/preferences.h"
#include "base/strings.h"

namespace maqueta::app {

VisitorsGauge::VisitorsGauge(Workspace& workspace)
    : ActFeature(workspace), bar_(new views::VisitorsBar) {
    workspace.layout->addTopBar(bar_);
    session().setInvitesVisitors(workspace.preferences->shopHasVisitors());
    connect(bar_, &views::VisitorsBar::rateChosen, this, &VisitorsGauge::setRate);
    connect(bar_, &views::VisitorsBar::chartWanted, this,
            [this] { workspace_.dock->showPage(DockPages::Page::Charts); });
}

std::vector<Action> VisitorsGauge::actions() {
    Preferences* preferences = workspace_.preferences;
    const auto toggle = [=, this] {
        preferences->setShopHasVisitors(!preferences->shopHasVisitors());
        session().setInvitesVisitors(preferences->shopHasVisitors());
    };
    return {{"shopHasVisitors", tr("The shop has visitors"), {}, toggle, [=] {
                 return preferences->shopHasVisitors();
             }}};
}

void VisitorsGauge::setRate(qint64 perSecond) {
    wish_.perSecond = perSecond;
    act(cluster::builtIn(wish_));
}

// A lesson plans all of its room, and would give its answers away.
void VisitorsGauge::setMoment(const Moment& moment) {
    const cluster::Picture& now = *moment.frame.picture;
    const cluster::Picture* other =
        moment.comparison ? moment.comparison->frame.picture.get() : nullptr;
    const bool hasVisitors = !now.visitors.empty() || (other && !other->visitors.empty());
    bar_->setVisible(hasVisitors && moment.lesson.id.isEmpty() && !moment.exercise);
    if (bar_->isHidden()) return;
    if (other) return bar_->showBoth(now, *other, moment.comparison->parting.value_or(now.now));

    // The slider stays with the group that was selected last.
    const auto groupCalled = [&](const std::string& name) {
        return base::findBy(now.visitors, &cluster::VisitorsPicture::name, name);
    };
    const cluster::VisitorsPicture* group = groupCalled(selected().visitors.toStdString());
    if (!group) group = groupCalled(wish_.name);
    if (!group) group = &now.visitors.front();

    wish_ = group->wish;
    bar_->showVisitors(now, *group, allowed(wish_)());
}

} // namespace maqueta::app
