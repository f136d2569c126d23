#include "views/gauge/visitors_bar.h"

#include "picture/autoscaler_load.h"
#include "views/canvas/words.h"
#include "views/chrome/widgets.h"
#include "views/gauge/amount_slider.h"
#include "views/gauge/gauge.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QLabel>

namespace maqueta::views {
namespace {

constexpr std::int64_t highestRate = 5000; // Visits a second. The form for visitors takes more.

} // namespace

VisitorsBar::VisitorsBar(QWidget* parent)
    : QWidget(parent)
    , knob_(new QWidget(this))
    , name_(plainLabel("heading", knob_))
    , rate_(plainLabel("rate", knob_))
    , growth_(plainLabel("soft", this, true))
    , slider_(newNamed<AmountSlider>("visitorsRate", AmountScale(1, highestRate), knob_))
    , gauge_(newNamed<Gauge>("gauge", this))
    , otherGauge_(newNamed<Gauge>("otherGauge", this)) {
    setPanelName(this, "visitorsBar");
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    name_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    newColumn(knob_, {}, 0, {newRow({{name_, 1}, rate_}), slider_});
    newRow(this, {16, 4, 16, 4}, 24, {{knob_, 1}, growth_, {gauge_, 3}, {otherGauge_, 3}});

    connect(slider_, &AmountSlider::chosen, this, &VisitorsBar::rateChosen);
    connect(slider_, &AmountSlider::valueChanged, this, &VisitorsBar::showRate);
    for (const Gauge* gauge : {gauge_, otherGauge_})
        connect(gauge, &Gauge::clicked, this, &VisitorsBar::chartWanted);
}

void VisitorsBar::showRate() {
    rate_->setText(tr("%1 a second").arg(slider_->amount()));
}

void VisitorsBar::showVisitors(const cluster::Picture& now, const cluster::VisitorsPicture& group,
                               bool mayChange) {
    name_->setText(now.visitors.size() == 1 ? tr("Visitors")
                                            : tr("Visitors of %1").arg(toQString(group.name)));
    slider_->setAccessibleName(name_->text());
    slider_->setAmount(group.wish.perSecond);
    slider_->setEnabled(mayChange);
    showRate();

    // With other groups, the rate of one does not tell.
    const auto next = now.visitors.size() == 1 ? cluster::nextGrowthOf(now, group) : std::nullopt;
    growth_->setVisible(next.has_value());
    growth_->setFixedWidth(scaled(210));
    if (next)
        growth_->setText(tr("From about %1 a second, the autoscaler adds a pod of %2.")
                             .arg(next->visitors)
                             .arg(toQString(next->workload)));

    knob_->show();
    otherGauge_->hide();
    gauge_->setContent(cluster::gaugeOf(now), tr("last minute"));
}

void VisitorsBar::showBoth(const cluster::Picture& now, const cluster::Picture& other,
                           sim::Time since) {
    const sim::Duration span = std::max(now.now - since, cluster::VisitGauge::usualSpan);
    const cluster::VisitGauge mine = cluster::gaugeOf(now, span),
                              its = cluster::gaugeOf(other, span);
    const QString named = tr("since %1").arg(clockLabel(std::max(now.now - span, sim::Time{})));

    knob_->hide();
    growth_->hide();
    otherGauge_->show();
    gauge_->setContent(mine, named, its.slowest());
    otherGauge_->setContent(its, named, mine.slowest());
}

} // namespace maqueta::views
