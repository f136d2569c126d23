#include "views/canvas/controls/subject_tabs.h"

#include "application/graph.h"
#include "diagram/layout/subjects/workloads_layout.h"
#include "views/canvas/items/workloads/plate_signs.h"
#include "views/canvas/words.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QEvent>
#include <QHBoxLayout>
#include <QPainter>

#include <algorithm>
#include <cmath>
#include <set>
#include <utility>

namespace maqueta::views {
namespace {

constexpr int tabHeight = 34;

struct Line {
    QString says;
    bool news = false;
    QStringList brief = {}; // A narrow tab says the first of these that fits.
};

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
    return {CanvasText::tr("%1 of %2").arg(serving).arg(all), serving < all};
}

// Among many workloads the name of one would hide the others.
Line manyWorkloadsLine(const cluster::Picture& now) {
    const auto all = std::ssize(now.deployments) + std::ssize(now.workloads);
    const auto ready =
        std::ranges::count_if(now.deployments,
                              [](const auto& d) { return d.available >= d.replicas; }) +
        std::ranges::count_if(now.workloads, [](const auto& w) {
            return w.kind == "Job" || w.kind == "CronJob" || w.ready >= w.wanted;
        });
    if (ready == all) return {CanvasText::tr("%1 ready").arg(all)};
    return {CanvasText::tr("%1 of %2 ready").arg(ready).arg(all),
            true,
            {CanvasText::tr("%1 of %2").arg(ready).arg(all)}};
}

// The first that lacks something; else how many there are.
Line workloadsLine(const cluster::Picture& now) {
    if (now.deployments.size() + now.workloads.size() > diagram::mostPlatesAboveFleet)
        return manyWorkloadsLine(now);
    const auto lacks = [&](const std::string& name, int has, int wanted) {
        const Line counted = manyWorkloadsLine(now); // A name that is cut tells less.
        return Line{CanvasText::tr("%1: %2 of %3").arg(toQString(name)).arg(has).arg(wanted), true,
                    counted.news && now.deployments.size() + now.workloads.size() > 1
                        ? counted.brief
                        : QStringList()};
    };
    for (const cluster::DeploymentPicture& d : now.deployments)
        if (d.available < d.replicas) return lacks(d.name, d.available, d.replicas);
    for (const cluster::WorkloadPicture& w : now.workloads) {
        const int has = w.kind == "Job" ? w.succeeded : w.ready;
        if (w.kind != "CronJob" && has < w.wanted) return lacks(w.name, has, w.wanted);
    }
    // Pods that none of these keeps have plates, too.
    const std::vector<diagram::WorkloadPlate> plates = diagram::platesOf(now);
    const std::size_t all = plates.size();
    for (std::size_t i = now.deployments.size() + now.workloads.size(); i < all; ++i) {
        const std::vector<std::uint32_t>& pods = plates[i].pods;
        const auto well = std::count_if(pods.begin(), pods.end(), [&](std::uint32_t pod) {
            const cluster::PodLook look = now.pods[pod].look;
            return look == cluster::PodLook::Ready || look == cluster::PodLook::Succeeded;
        });
        if (well < std::ssize(pods)) return lacks(plates[i].name, int(well), int(pods.size()));
    }
    return {all == 0 ? CanvasText::tr("none") : CanvasText::tr("%1 ready").arg(all)};
}

// How many visits are answered; without visitors, how many Services there are.
Line trafficLine(const cluster::Picture& now) {
    const cluster::VisitsPicture visits = now.visits();
    if (visits.perSecond > 0)
        return {CanvasText::tr("%1 per s · %2 answered")
                    .arg(visits.perSecond)
                    .arg(shareText(visits.answeredOfThousand)),
                visits.answeredOfThousand < 1000,
                {CanvasText::tr("%1 answered").arg(shareText(visits.answeredOfThousand)),
                 shareText(visits.answeredOfThousand)}};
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
    return {spaces + QStringLiteral(" · ") + problems, true, {problems}};
}

} // namespace

SubjectTab::SubjectTab(int key, QWidget* parent) : QAbstractButton(parent), key_(key) {
    setCheckable(true);
    setFocusPolicy(Qt::TabFocus);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setCursor(Qt::PointingHandCursor);
}

void SubjectTab::setState(const QString& name, const QString& says, bool news,
                          const QStringList& brief) {
    if (name == text() && says == says_ && news == news_) return;
    setText(name);
    says_ = says;
    brief_ = brief;
    news_ = news;
    setAccessibleDescription(says);
    const QString keys = withSystemKeys(QStringLiteral("%1, Alt+%1").arg(key_));
    setToolTip(shownAsIs(QStringLiteral("%1: %2 (%3)").arg(name, says, keys)));
    update();
}

void SubjectTab::setLook(Theme theme, double enlarged) {
    theme_ = theme;
    enlarged_ = enlarged;
    setFixedHeight(scaled(int(std::lround(tabHeight * enlarged))));
    update();
}

void SubjectTab::paintEvent(QPaintEvent*) {
    QPainter p(this);
    p.setRenderHint(QPainter::Antialiasing);
    const bool front = isChecked();
    const bool marked = hasFocus() || (news_ && !front);
    const Tone line = marked ? Tone::Leader : front ? Tone::Ink : Tone::Border;
    p.setPen(QPen(colour(line, theme_), front || marked ? 2 : 1));
    p.setBrush(colour(front ? Tone::Panel : Tone::Hover, theme_));
    p.drawRoundedRect(QRectF(rect()).adjusted(1, 1, -1, -1), 9, 9);
    // The letters of all tabs shrink alike, until the longest name has room.
    double px = panelPixels(13 * enlarged_), longest = 1;
    for (const SubjectTab* tab : parent()->findChildren<SubjectTab*>())
        longest =
            std::max(longest, QFontMetricsF(textFont(px, semiBold)).horizontalAdvance(tab->text()));
    const double margin = std::clamp((width() - longest) / 2, 6.0, 14.0);
    px = std::clamp(std::floor(px * (width() - 2 * margin) / longest), 12.0, px);
    const QFont bold = textFont(px, semiBold), plain = textFont(px);
    const double base = height() / 2.0 + QFontMetricsF(bold).capHeight() / 2;
    p.setFont(bold);
    p.setPen(colour(Tone::Ink, theme_));
    p.drawText(QPointF(margin, base),
               QFontMetricsF(bold).elidedText(text(), Qt::ElideRight, width() - margin - 4));
    double x = margin + QFontMetricsF(bold).horizontalAdvance(text()) + 12;
    const double side = scaled(int(20 * enlarged_));
    const QRectF key(width() - margin - side, (height() - side) / 2, side, side);
    if (x > key.left()) return; // a narrow tab has room for its name alone
    p.setPen(QPen(colour(Tone::Border, theme_), 1));
    p.setBrush(Qt::NoBrush);
    p.drawRoundedRect(key, 4, 4);
    p.setFont(panelFont(12 * enlarged_));
    p.setPen(colour(Tone::InkSoft, theme_));
    p.drawText(key, Qt::AlignCenter, QString::number(key_));
    p.setFont(plain);
    p.setPen(colour(news_ ? Tone::Ink : Tone::InkSoft, theme_));
    const QFontMetricsF metrics(plain);
    const double room = key.left() - 8 - x;
    QString says = says_;
    for (const QString& shorter : std::as_const(brief_))
        if (metrics.horizontalAdvance(says) > room) says = shorter;
    // A few letters say nothing, and the tip has all of it.
    if (room < std::min(metrics.horizontalAdvance(says), 10 * metrics.averageCharWidth())) return;
    p.drawText(QPointF(x, base), metrics.elidedText(says, Qt::ElideRight, room));
}

SubjectTabs::SubjectTabs(QWidget* parent)
    : QWidget(parent)
    , tabs_{new SubjectTab(1, this), new SubjectTab(2, this), new SubjectTab(3, this),
            new SubjectTab(4, this)} {
    setObjectName(QStringLiteral("subjects"));
    setAttribute(Qt::WA_StyledBackground);
    auto* row = new QHBoxLayout(this);
    row->setContentsMargins(16, 5, 16, 3);
    row->setSpacing(8);
    for (std::size_t i = 0; i < tabs_.size(); ++i) {
        row->addWidget(tabs_[i]);
        connect(tabs_[i], &QAbstractButton::clicked, this, [this, i] {
            settle(); // a second click does not take it back
            Q_EMIT chosen(static_cast<cluster::Subject>(i));
        });
    }
    settle();
}

void SubjectTabs::setPicture(const cluster::Picture& picture, const application::Graph* graph) {
    const Line control = controlPlaneLine(picture), workloads = workloadsLine(picture),
               traffic = trafficLine(picture);
    tabs_[0]->setState(CanvasText::tr("Control plane"), control.says, control.news);
    tabs_[1]->setState(CanvasText::tr("Workloads"), workloads.says, workloads.news,
                       workloads.brief);
    tabs_[2]->setState(CanvasText::tr("Traffic"), traffic.says, traffic.news, traffic.brief);
    const Line built = applicationLine(graph);
    tabs_[3]->setState(CanvasText::tr("Application"), built.says, built.news, built.brief);
}

void SubjectTabs::setSubject(cluster::Subject subject) {
    subject_ = subject;
    settle();
}

void SubjectTabs::setTheme(Theme theme) {
    theme_ = theme;
    settle();
}

void SubjectTabs::setPresenting(bool presenting) {
    presenting_ = presenting;
    settle();
}

void SubjectTabs::changeEvent(QEvent* event) {
    if (event->type() == QEvent::StyleChange) settle(); // the size of letters, perhaps
    QWidget::changeEvent(event);
}

void SubjectTabs::settle() {
    constexpr double forProjector = 1.25;
    for (std::size_t i = 0; i < tabs_.size(); ++i) {
        tabs_[i]->setChecked(i == static_cast<std::size_t>(subject_));
        tabs_[i]->setLook(theme_, presenting_ ? forProjector : 1);
    }
}

} // namespace maqueta::views
