#include "views/canvas/controls/subject_tabs.h"

#include "application/graph.h"
#include "diagram/workloads/owners.h"
#include "diagram/workloads/workloads_layout.h"
#include "views/canvas/items/small_signs.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QKeyEvent>
#include <QToolTip>

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace maqueta::views {
namespace {

using Line = SubjectTabs::Line;

Line controlPlaneLine(const cluster::Picture& now) {
    int all = 0, serving = 0;
    for (const cluster::ProcessPicture& p : now.processes)
        if (p.kind == cluster::ProcessKind::ApiServer && now.machines[p.machine].exists) {
            ++all;
            serving += p.running && p.healthy;
        }
    if (now.etcdLeader < 0) return {CanvasText::tr("etcd has no leader"), true};
    if (serving == all &&
        std::ranges::any_of(now.machines, [](const auto& m) { return m.spec.managed; }))
        return {CanvasText::tr("a guess")};
    return {CanvasText::tr("%1 of %2 up").arg(serving).arg(all), serving < all};
}

// Among many workloads the name of one would hide the others.
Line manyWorkloadsLine(const cluster::Picture& now) {
    const auto all = std::ssize(now.workloads);
    const auto ready = std::ranges::count_if(
        now.workloads, [](const auto& w) { return !w.lasts() || w.available >= w.wanted; });
    if (ready == all) return {CanvasText::tr("%1 ready").arg(all)};
    return {CanvasText::tr("%1 of %2 ready").arg(ready).arg(all), true};
}

// The first that lacks something; else how many there are.
Line workloadsLine(const cluster::Picture& now) {
    constexpr std::size_t mostNamed = 24;
    if (now.workloads.size() > mostNamed) return manyWorkloadsLine(now);
    const auto lacks = [](const std::string& name, int has, int wanted) {
        return Line{CanvasText::tr("%1: %2 of %3").arg(toQString(name)).arg(has).arg(wanted), true};
    };
    for (const cluster::WorkloadPicture& w : now.workloads) {
        const int has = w.achieved();
        if (!cluster::runsOnSchedule(w.kind) && has < w.wanted) return lacks(w.name, has, w.wanted);
    }
    // Pods that none of these keeps have rows, too.
    const std::vector<diagram::PodOwner> owners = diagram::ownersOf(now);
    const std::size_t all = owners.size();
    for (std::size_t i = now.workloads.size(); i < all; ++i) {
        const std::vector<std::uint32_t>& pods = owners[i].pods;
        const auto well = std::ranges::count_if(pods, [&](std::uint32_t pod) {
            const cluster::PodLook look = now.pods[pod].look;
            return look == cluster::PodLook::Ready || look == cluster::PodLook::Succeeded;
        });
        // The last pods of a workload that was deleted are not missing.
        const bool recorded = std::ranges::any_of(pods, [&](std::uint32_t pod) {
            return !now.pods[pod].onlyRunning &&
                   now.pods[pod].look != cluster::PodLook::Terminating;
        });
        if (recorded && well < std::ssize(pods))
            return lacks(owners[i].id.name, int(well), int(pods.size()));
    }
    return {all == 0 ? CanvasText::tr("none") : CanvasText::tr("%1 ready").arg(all)};
}

// How many visits are answered; without visitors, how many Services there are.
Line trafficLine(const cluster::Picture& now) {
    const cluster::VisitsPicture visits = now.visits();
    if (visits.perSecond > 0)
        return {CanvasText::tr("%1 per s · %2 answered")
                    .arg(visits.perSecond)
                    .arg(shareText(visits.lately.answeredOfThousand())),
                visits.lately.failed > 0};
    if (now.services.empty()) return {CanvasText::tr("no Services")};
    return {CanvasText::tr("Services: %1").arg(now.services.size())};
}

Line applicationLine(const application::Graph* graph) {
    if (!graph || graph->nodes.empty()) return {CanvasText::tr("empty")};
    std::set<std::string_view> namespaces;
    for (const application::Node& node : graph->nodes) {
        if (!node.id.ns.empty()) namespaces.insert(node.id.ns);
        if (node.as<application::Namespace>()) namespaces.insert(node.id.name);
    }
    const QString spaces = namespaces.size() == 1
                               ? CanvasText::tr("1 namespace")
                               : CanvasText::tr("%1 namespaces").arg(namespaces.size());
    if (graph->problems.empty()) return {spaces};
    const QString problems = graph->problems.size() == 1
                                 ? CanvasText::tr("1 problem")
                                 : CanvasText::tr("%1 problems").arg(graph->problems.size());
    return {problems, true};
}

} // namespace

SubjectTabs::SubjectTabs(QWidget* parent) : QTabBar(parent) {
    setFocusPolicy(Qt::TabFocus);
    setUsesScrollButtons(false);
    setExpanding(false);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    for (std::size_t i = 0; i < lines_.size(); ++i) addTab({});
    retranslate();
    const auto choose = [this](int index) {
        if (index >= 0) Q_EMIT chosen(static_cast<cluster::Subject>(index));
    };
    connect(this, &QTabBar::currentChanged, this, choose);
    // The view in front may lie behind a page.
    connect(this, &QTabBar::tabBarClicked, this, [=, this](int index) {
        if (index == currentIndex()) choose(index);
    });
}

void SubjectTabs::retranslate() {
    setAccessibleName(CanvasText::tr("Views"));
    const QString names[] = {CanvasText::tr("Control plane"), CanvasText::tr("Workloads"),
                             CanvasText::tr("Traffic"), CanvasText::tr("Application")};
    for (int i = 0; i < count(); ++i) setTabText(i, names[i]);
}

void SubjectTabs::setFrame(const Frame& frame) {
    picture_ = frame.picture;
    const std::array lines{controlPlaneLine(*picture_), workloadsLine(*picture_),
                           trafficLine(*picture_), applicationLine(frame.application.get())};
    if (std::exchange(lines_, lines) == lines) return;
    for (int i = 0; i < count(); ++i)
        setTabToolTip(i, lines_.at(std::size_t(i)).says); // for screen readers
    update();
}

void SubjectTabs::setSubject(cluster::Subject subject) {
    const QSignalBlocker quiet(this);
    setCurrentIndex(
        int(subject >= cluster::Subject::Store ? cluster::Subject::ControlPlane : subject));
}

QString SubjectTabs::tipOf(int index) const {
    const QString keys = withSystemKeys(QStringLiteral("%1, Alt+%1").arg(index + 1));
    QStringList lines{QStringLiteral("%1: %2 (%3)").arg(tabText(index), tabToolTip(index), keys)};
    if (picture_ && index == int(cluster::Subject::Workloads))
        lines << nodesAndWhy(*picture_) << podsAndWhy(*picture_);
    lines.removeAll(QString());
    return lines.join('\n');
}

bool SubjectTabs::event(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::ToolTip) {
        const auto* help = static_cast<QHelpEvent*>(event);
        if (const int index = tabAt(help->pos()); index >= 0)
            QToolTip::showText(help->globalPos(), shownAsIs(tipOf(index)), this, tabRect(index));
        return true;
    }
    // Elsewhere the arrows move time.
    if (event->type() == QEvent::ShortcutOverride)
        if (const int key = static_cast<QKeyEvent*>(event)->key();
            key == Qt::Key_Left || key == Qt::Key_Right)
            event->accept();
    return QTabBar::event(event);
}

QSize SubjectTabs::tabSizeHint(int index) const {
    const int words = QFontMetrics(panelFont(13, semiBold)).horizontalAdvance(tabText(index));
    return {std::max(words + 28, scaled(96)), scaled(36)};
}

void SubjectTabs::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    fillRounded(p, rect(), 9, panelColour(Tone::Hover));
    for (int i = 0; i < count(); ++i) {
        const Line& line = lines_.at(std::size_t(i));
        const bool front = i == currentIndex();
        const QRectF box = QRectF(tabRect(i)).adjusted(2.5, 2.5, -2.5, -2.5);
        p.setPen(panelColour(hasFocus() ? Tone::Leader : Tone::Border));
        p.setBrush(panelColour(Tone::Panel));
        if (front) p.drawRoundedRect(box, 7, 7);
        p.setFont(panelFont(13, front ? semiBold : medium));
        p.setPen(panelColour(front ? Tone::Ink : Tone::InkSoft));
        p.drawText(box, Qt::AlignCenter, tabText(i));
        if (!line.news || front) continue;

        const double radius = scaled(4);
        p.setPen(QPen(panelColour(Tone::Ink), 0.8));
        p.setBrush(panelColour(Tone::Pending));
        p.drawEllipse(box.topRight() + QPointF(-1.6 * radius, 1.6 * radius), radius, radius);
    }
}

} // namespace maqueta::views
