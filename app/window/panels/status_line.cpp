#include "app/window/panels/status_line.h"

#include "app/window/dialogs/cluster_boxes.h"
#include "cluster/etcd/quorum.h"
#include "document/origin.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"

#include <algorithm>

namespace maqueta::app {

StatusLine::StatusLine(const QVector<QToolButton*>& openers, QWidget* parent)
    : QStatusBar(parent), openers_(openers) {
    setSizeGripEnabled(false);
    setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed); // figures without room are hidden
    clock_ = new QLabel(this);
    clock_->setObjectName(QStringLiteral("clock"));
    addWidget(clock_);
    for (QLabel*& label : all_) addWidget(label = new QLabel(this));
    figures_ = {all_[0], all_[1], all_[2], all_[3], all_[4], all_[5], all_[6], all_[7]};
    figures_.origin->setTextFormat(Qt::PlainText);
    branch_ = new QToolButton(this);
    branch_->setObjectName(QStringLiteral("branch"));
    branch_->setPopupMode(QToolButton::InstantPopup);
    branch_->setFocusPolicy(Qt::TabFocus);
    addPermanentWidget(branch_);
    for (QToolButton* opener : openers_) addPermanentWidget(opener);
}

void StatusLine::addButton(QToolButton* button) {
    addPermanentWidget(button);
    openers_ << button;
}

void StatusLine::setMoment(const Moment& moment, bool hasFile) {
    const cluster::Picture& now = *moment.frame.picture;
    int control = 0, controlOn = 0, workers = 0, ready = 0;
    for (const auto& m : now.machines) {
        if (m.spec.role == cluster::Role::ControlPlane && m.exists) ++control;
        if (m.spec.role == cluster::Role::Worker) ++workers, ready += m.ready;
    }
    if (workers == 0) // The control plane of an imported cluster may run all its pods.
        for (const auto& m : now.machines)
            if (m.spec.servesPods()) ++workers, ready += m.ready;
    for (const auto& p : now.processes) // a machine whose API server serves
        controlOn += p.kind == cluster::ProcessKind::ApiServer && p.running && p.healthy;
    const auto [running, starting, waiting, unready] = now.podCounts();
    clock_->setText(QString::fromStdString(sim::clockText(now.now, 3)));
    figures_.control->setText(tr("Control plane %1 of %2").arg(controlOn).arg(control));
    const cluster::Quorum etcd = cluster::quorumOf(now);
    const bool twoCrowns =
        std::any_of(now.processes.begin(), now.processes.end(), [](const auto& p) {
            return p.kind == cluster::ProcessKind::Etcd && p.mistaken();
        });
    if (twoCrowns)
        figures_.etcd->setText(tr("etcd: two believe they lead, term %1 does").arg(now.etcdTerm));
    else
        figures_.etcd->setText(tr("etcd %1 of %2 in touch · %3 needed")
                                   .arg(cluster::inTouch(now))
                                   .arg(etcd.voters)
                                   .arg(etcd.needed()));
    figures_.workers->setText(tr("Workers %1 of %2 Ready").arg(ready).arg(workers));
    QString pods = running == 1 ? tr("1 pod running") : tr("%1 pods running").arg(running);
    if (starting > 0) pods += " · " + tr("%1 starting").arg(starting);
    if (waiting > 0) pods += " · " + tr("%1 waiting").arg(waiting);
    if (unready > 0) pods += " · " + tr("%1 not ready").arg(unready);
    figures_.pods->setText(pods);
    constexpr int longestSource = 180;
    const document::Origin* origin = moment.origin.get();
    figures_.origin->setText(origin
                                 ? fontMetrics().elidedText(QString::fromStdString(origin->source),
                                                            Qt::ElideMiddle, longestSource) +
                                       " · " + countsOf(*origin)
                                 : QString());
    figures_.copy->setText(origin ? tr("A copy: nothing here reaches your cluster") : QString());
    // The control plane of a copy may be a guess.
    if (origin)
        for (QLabel* label : {figures_.control, figures_.etcd}) label->clear();
    const cluster::VisitsPicture visits = now.visits();
    figures_.visits->setText(visits.perSecond > 0
                                 ? tr("%1 visits per s · %2 answered")
                                       .arg(visits.perSecond)
                                       .arg(views::shareText(visits.answeredOfThousand))
                                 : QString());
    const auto inMs = [](sim::Duration time) { return qRound(time.seconds() * 1000); };
    figures_.latency->setText(
        visits.median > sim::Duration{}
            ? tr("median %1 ms · p99 %2 ms").arg(inMs(visits.median)).arg(inMs(visits.p99))
            : QString());
    // To be read by a pointer that rests there.
    if (moment.rests || figures_.workers->underMouse())
        figures_.workers->setToolTip(views::shownAsIs(views::nodesAndWhy(now)));
    if (moment.rests || figures_.pods->underMouse())
        figures_.pods->setToolTip(views::shownAsIs(views::podsAndWhy(now)));
    const QString branch = views::menuAsIs(QString::fromStdString(moment.branch));
    branch_->setText((moment.branchId == 0 ? tr("branch %1").arg(branch) : branch) + " · " +
                     (moment.changed ? tr("not saved")
                      : !hasFile     ? tr("new")
                                     : tr("saved")));
    fit();
}

void StatusLine::resizeEvent(QResizeEvent* event) {
    QStatusBar::resizeEvent(event);
    fit();
}

// On a narrow screen the dock's pages come first, then as many figures as have room.
void StatusLine::fit() {
    constexpr int gap = 6;        // as the bar has it
    constexpr int ends = 4 * gap; // of the bar, the clock and the branch
    int room = width() - clock_->sizeHint().width() - branch_->sizeHint().width() - ends;
    for (const QToolButton* opener : openers_)
        if (!opener->isHidden()) room -= opener->sizeHint().width() + gap;
    for (QLabel* label : {figures_.copy, figures_.origin, figures_.visits, figures_.latency,
                          figures_.control, figures_.etcd, figures_.workers, figures_.pods}) {
        const int wanted = label->sizeHint().width() + gap;
        const bool shown = !label->text().isEmpty() && wanted <= room;
        label->setVisible(shown);
        if (shown) room -= wanted;
    }
}

} // namespace maqueta::app
