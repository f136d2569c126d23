#include "views/inspector/why_page.h"

#include "views/chrome/widgets.h"
#include "views/events/cause_chain.h"
#include "views/inspector/fact_page.h"
#include "views/inspector/node_comparison.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

namespace maqueta::views {
namespace {

// A plugin has the same colour for every pod, whichever others have a say.
int hueOfPlugin(const QString& plugin) {
    static const QStringList plugins = {"NodeResourcesFit",  "NodeResourcesBalancedAllocation",
                                        "PodTopologySpread", "ImageLocality",
                                        "InterPodAffinity",  "NodeAffinity",
                                        "TaintToleration"};
    const qsizetype at = plugins.indexOf(plugin);
    return hueOfColumn(int(at < 0 ? plugins.size() : at));
}

QString square(int hue) {
    return QStringLiteral("<span style=\"color:%1\">■</span>&nbsp;")
        .arg(workloadHue(hue, panelTheme()).name());
}

// What the taints that Kubernetes itself puts on nodes mean; empty for all others.
QString meaningOf(const QString& message) {
    const std::pair<const char*, QString> taints[] = {
        {"{node-role.kubernetes.io/control-plane", WhyPage::tr("reserved for the control plane")},
        {"{node.kubernetes.io/unreachable", WhyPage::tr("nothing is heard of it")},
        {"{node.kubernetes.io/not-ready", WhyPage::tr("not Ready")},
        {"{node.kubernetes.io/unschedulable", WhyPage::tr("cordoned: it takes no new pods")}};
    for (const auto& [taint, meaning] : taints)
        if (message.contains(QLatin1String(taint))) return meaning;
    return {};
}

} // namespace

ScoreBar::ScoreBar(const RankedNode& node, const QStringList& columns, qint64 most, bool chosen,
                   QWidget* parent)
    : QWidget(parent), most_(std::max<qint64>(most, 1)), chosen_(chosen) {
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
    setMinimumHeight(16);
    for (const QString& column : columns) parts_.push_back(node.in(column));
    setToolTip(shownAsIs(node.words()));
    setAccessibleName(tr("%1: %2 points").arg(node.node).arg(node.total));
    setAccessibleDescription(node.words());
}

void ScoreBar::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    p.setPen(Qt::NoPen);
    double x = 0;
    for (const PluginPoints& part : parts_) {
        const double w =
            static_cast<double>(part.points) / static_cast<double>(most_) * (width() - 2);
        if (w <= 0) continue;
        QColor fill = workloadHue(hueOfPlugin(part.plugin), panelTheme());
        if (!chosen_) fill.setAlphaF(0.62F);
        p.setBrush(fill);
        p.drawRoundedRect(QRectF(x, 1, std::max(1.5, w - 1.5), height() - 2), 2, 2);
        x += w;
    }
}

WhyPage::WhyPage(QWidget* parent) : QScrollArea(parent) {
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAccessibleName(tr("Why?"));
}

void WhyPage::show(const Facts& facts) {
    if (facts.part != facts_.part) {
        pinned_.clear();
        opened_.clear();
    }
    facts_ = facts;
    const int at = verticalScrollBar()->value();
    inner_ = newNamed<QWidget>("page");
    rows_ = newColumn(inner_, {4, 10, 10, 10}, 4);
    if (!facts.problems.isEmpty()) addHeading(tr("What is wrong"));
    for (const QString& problem : facts.problems) addText(breakable(problem), "plain");
    addReasons(facts.reasons);
    addChain(facts.because);
    if (!facts.reasons.next.isEmpty()) {
        addHeading(tr("Next"));
        addText(facts.reasons.next, "soft");
    }
    rows_->addStretch(1);
    setWidget(inner_); // the page before goes
    verticalScrollBar()->setValue(at);
}

void WhyPage::addHeading(const QString& text) {
    if (rows_->count() > 0) rows_->addSpacing(12);
    auto* label = newNamed<QLabel>("heading", shownAsIs(text), inner_);
    label->setWordWrap(true);
    label->setMinimumWidth(1); // A long word must not widen the page.
    rows_->addWidget(label);
}

void WhyPage::addText(const QString& text, const char* look) {
    addHtml(shownAsIs(text), look);
}

QLabel* WhyPage::addHtml(const QString& html, const char* look) {
    auto* label = newNamed<QLabel>(look, html, inner_);
    label->setWordWrap(true);
    label->setMinimumWidth(1);
    label->setTextInteractionFlags(Qt::TextSelectableByMouse);
    rows_->addWidget(label);
    return label;
}

void WhyPage::addReasons(const Reasons& reasons) {
    if (reasons.heading.isEmpty()) return;
    addHeading(reasons.heading);
    if (!reasons.sentence.isEmpty()) addText(reasons.sentence, "soft");
    if (!reasons.ranked.empty()) addScores(reasons);
    addRoom(reasons.room);
    if (reasons.ruledOut.empty()) return;
    addHeading(tr("Ruled out"));
    // What is the same for several nodes is said once.
    std::vector<std::pair<QString, QStringList>> groups;
    for (const RuledOutNode& out : reasons.ruledOut) {
        const QString why = QStringLiteral("%1: %2").arg(out.plugin, out.message);
        auto group = std::ranges::find_if(groups, [&](const auto& g) { return g.first == why; });
        if (group == groups.end()) group = groups.insert(groups.end(), {why, {}});
        group->second << out.node.toHtmlEscaped();
    }
    for (const auto& [why, nodes] : groups) {
        const QString meaning = meaningOf(why);
        addHtml(QStringLiteral("<b>%1</b> %2")
                    .arg(nodes.join(", "), (meaning.isEmpty() ? why : meaning).toHtmlEscaped()),
                "plain")
            ->setToolTip(shownAsIs(why)); // in the Scheduler's own words
    }
}

void WhyPage::addScores(const Reasons& reasons) {
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(10);
    grid->setVerticalSpacing(8);
    qint64 most = 0;
    for (const RankedNode& node : reasons.ranked) {
        qint64 sum = 0;
        for (const QString& column : reasons.columns) sum += node.in(column).points;
        most = std::max(most, sum);
    }
    // Totals that were recorded without their parts leave nothing to compare.
    const bool compares = reasons.ranked.size() > 1 && !reasons.ranked.front().plugins.empty();
    // A cloud's long names leave the bars no room, so each then stands above its bar.
    QFont heavy = font();
    heavy.setWeight(QFont::DemiBold);
    const QFontMetrics metrics(heavy);
    const int line = std::max(width(), metrics.height() * 16) - metrics.height() * 3;
    const bool above = std::ranges::any_of(reasons.ranked, [&](const RankedNode& node) {
        return metrics.horizontalAdvance(node.node) > line / 2;
    });
    if (above) grid->setVerticalSpacing(3);
    int row = 0;
    for (const RankedNode& node : reasons.ranked) {
        const bool first = row == 0;
        const auto look = QLatin1String(first ? "heading" : "plain");
        const QString shown = metrics.elidedText(node.node, Qt::ElideMiddle, line);
        auto* name = new QToolButton(inner_);
        auto* total = new QLabel(QString::number(node.total), inner_);
        QWidget* details = detailsOf(node);
        const auto unfold = [name, details, shown](bool open) {
            name->setText((open ? QStringLiteral("▾ ") : QStringLiteral("▸ ")) + shown);
            details->setVisible(open);
        };
        name->setCheckable(true);
        name->setToolTip(shownAsIs((shown == node.node ? QString() : node.node + '\n') +
                                   tr("The points, plugin by plugin")));
        name->setAccessibleName(node.node);
        name->setAccessibleDescription(node.words());
        name->setChecked(opened_.contains(node.node));
        unfold(name->isChecked());
        connect(name, &QToolButton::toggled, this, [this, unfold, called = node.node](bool open) {
            opened_.removeAll(called);
            if (open) opened_.append(called);
            unfold(open);
        });
        name->setObjectName(first ? "foldFirst" : "fold");
        total->setObjectName(look);
        total->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
        if (above)
            grid->addWidget(name, row++, 0, 1, 4, Qt::AlignLeft);
        else
            grid->addWidget(name, row, 0);
        grid->addWidget(new ScoreBar(node, reasons.columns, most, first, inner_), row, 1);
        grid->addWidget(total, row, 2);
        if (compares) {
            auto* box = new QCheckBox(inner_);
            box->setChecked(pinned_.contains(node.node));
            box->setToolTip(tr("Compare this node with another"));
            box->setAccessibleName(tr("Compare %1").arg(node.node));
            connect(box, &QCheckBox::toggled, this,
                    [this, name = node.node](bool on) { pin(name, on); });
            grid->addWidget(box, row, 3);
        }
        grid->addWidget(details, row + 1, 0, 1, 4);
        row += 2;
    }
    grid->setColumnStretch(1, 1);
    rows_->addSpacing(6);
    if (compares) { // above the boxes
        auto* compare = newNamed<QLabel>("soft", tr("compare"), inner_);
        rows_->addWidget(compare, 0, Qt::AlignRight);
    }
    rows_->addLayout(grid);
    QString legend;
    for (const QString& column : reasons.columns)
        legend += square(hueOfPlugin(reasons.ranked.front().in(column).plugin)) +
                  column.toHtmlEscaped() + "&nbsp;&nbsp; ";
    if (!legend.isEmpty()) {
        rows_->addSpacing(4);
        addHtml(legend, "soft");
    }
    addComparison(reasons);
}

// Raw value, score and weight of every plugin: what the bar is made of.
QWidget* WhyPage::detailsOf(const RankedNode& node) {
    auto* details = new QWidget(inner_);
    auto* grid = new QGridLayout(details);
    grid->setContentsMargins(8, 0, 0, 6);
    grid->setHorizontalSpacing(8);
    grid->setVerticalSpacing(2);
    int row = 0;
    const auto add = [&](const QStringList& cells, const QString& tip) {
        for (int column = 0; column < cells.size(); ++column) {
            auto* label = newNamed<QLabel>("soft", shownAsIs(cells[column]), details);
            label->setToolTip(shownAsIs(tip));
            label->setWordWrap(column == 0);
            if (column > 0) label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
            grid->addWidget(label, row, column);
        }
        ++row;
    };
    add({tr("Plugin"), tr("raw"), tr("of 100"), tr("weight"), tr("points")}, {});
    for (const PluginPoints& each : node.plugins)
        add({each.name, QString::number(each.raw), QString::number(each.score),
             QStringLiteral("× %1").arg(each.weight), QString::number(each.points)},
            each.plugin);
    grid->setColumnStretch(0, 1);
    return details;
}

// The oldest one makes room for a third; the page is made anew when the click is over.
void WhyPage::pin(const QString& node, bool pinned) {
    pinned_.removeAll(node);
    if (pinned) pinned_.append(node);
    if (pinned_.size() > 2) pinned_.removeFirst();
    QMetaObject::invokeMethod(
        this, [this] { show(Facts(facts_)); }, Qt::QueuedConnection);
}

void WhyPage::addComparison(const Reasons& reasons) {
    if (pinned_.size() == 1) addText(tr("Tick another node to compare the two."), "soft");
    if (pinned_.size() != 2) return;
    const auto comparison = compareNodes(reasons, pinned_[0], pinned_[1]);
    if (!comparison) return;
    addHeading(tr("%1 and %2").arg(comparison->first, comparison->second));
    addText(comparison->sentence, "soft");
    auto* grid = new QGridLayout;
    grid->setHorizontalSpacing(14);
    grid->setVerticalSpacing(4);
    int row = 0;
    const auto add = [&](const QString& name, qint64 first, qint64 second, const QString& words,
                         const char* look) {
        const qint64 lead = first - second;
        const QString cells[] = {name, QString::number(first), QString::number(second),
                                 (lead > 0 ? QStringLiteral("+") : QString()) +
                                     QString::number(lead)};
        for (int column = 0; column < 4; ++column) {
            auto* label = newNamed<QLabel>(look, shownAsIs(cells[column]), inner_);
            label->setToolTip(shownAsIs(words));
            if (column > 0) label->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
            grid->addWidget(label, row, column);
        }
        ++row;
    };
    for (const NodeComparison::Row& each : comparison->rows)
        add(each.column, each.first, each.second, each.words, "plain");
    add(tr("In all"), comparison->firstTotal, comparison->secondTotal, {}, "heading");
    grid->setColumnStretch(0, 1);
    rows_->addSpacing(4);
    rows_->addLayout(grid);
}

// Preemption, node by node: what happened, or what could.
void WhyPage::addRoom(const std::vector<RoomOnNode>& room) {
    if (room.empty()) return;
    addHeading(room.front().happened ? tr("Who made room") : tr("Who could make room"));
    for (const RoomOnNode& each : room) {
        QStringList names;
        for (const Part& victim : each.victims) names << victim.object.name.toHtmlEscaped();
        QString text =
            QStringLiteral("<span style=\"color:%1\">✕</span> <b>%2</b> %3")
                .arg(panelColour(Tone::Failed).name(), each.node.toHtmlEscaped(), names.join(", "));
        if (each.budgetViolations > 0)
            text +=
                "<br>" + tr("%1 of them against a PodDisruptionBudget").arg(each.budgetViolations);
        if (each.best) text += "<br>" + tr("The Scheduler would take this node.");
        addHtml(text, "plain");
    }
}

void WhyPage::addChain(const std::vector<cluster::Cause>& because) {
    addHeading(tr("What led here"));
    if (because.empty()) {
        addText(tr("Nothing has happened to it yet."), "soft");
        return;
    }
    auto* chain = new CauseChain(because, inner_);
    connect(chain, &CauseChain::beatWanted, this, &WhyPage::beatWanted);
    rows_->addWidget(chain);
}

} // namespace maqueta::views
