#include "views/inspector/inspector.h"

#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/chrome/fresh_tabs.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"

#include <QEvent>
#include <QGridLayout>
#include <QScrollArea>
#include <QScrollBar>
#include <QTabBar>

#include <algorithm>
#include <utility>

namespace maqueta::views {

Inspector::Inspector(QWidget* parent)
    : QWidget(parent)
    , title_(newNamed<QLabel>("sideTitle", this))
    , subtitle_(newNamed<QLabel>("soft", this))
    , close_(new QToolButton(this))
    , tabs_(new QTabWidget(this))
    , actions_(new ActionRow(this))
    , chips_(new ChipList(this))
    , overview_(new FactPage(this))
    , lists_(new FactPage(this))
    , why_(new WhyPage(this))
    , events_(new EventsPage(this))
    , logs_(new LogsPage(this)) {
    setPanelName(this, "side");
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Ignored);
    auto* grid = new QGridLayout(this);
    grid->setVerticalSpacing(4);
    grid->setContentsMargins(16, 14, 8, 4);
    grid->addWidget(title_, 0, 0);
    grid->addWidget(close_, 0, 1, Qt::AlignRight | Qt::AlignTop);
    grid->addWidget(subtitle_, 1, 0, 1, 2);
    grid->addWidget(tabs_, 2, 0, 1, 2);
    grid->setColumnStretch(0, 1);
    grid->setRowStretch(2, 1);
    takeWidth();
    title_->setWordWrap(true);
    title_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    subtitle_->setWordWrap(true);
    close_->setText("×");
    connect(close_, &QToolButton::clicked, this, &Inspector::closeWanted);
    for (const FactPage* page : {overview_, lists_})
        connect(page, &FactPage::partWanted, this, &Inspector::partWanted);
    connect(chips_, &ChipList::lit, this, &Inspector::lit);
    connect(events_, &EventsPage::beatWanted, this, &Inspector::beatWanted);
    tabs_->tabBar()->setDrawBase(false);
    tabs_->tabBar()->setExpanding(false);
    new FreshTabs(tabs_->tabBar());
    connect(why_, &WhyPage::beatWanted, this, &Inspector::beatWanted);
    connect(tabs_, &QTabWidget::currentChanged, this, &Inspector::showCauses);
    tabs_->addTab(makeOverview(), {});
    tabs_->addTab(why_, {});
    tabs_->addTab(events_, {});
    tabs_->addTab(logs_, {});
    retranslate();
    onStyleChange(this, [this] { showCurrent(); });
}

// Its letters grow with the size of texts, and while presenting.
void Inspector::takeWidth() {
    setFixedWidth(std::max(300, 300 * font().pixelSize() / 13));
}

void Inspector::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    Q_EMIT shown(true);
}

void Inspector::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (isHidden()) Q_EMIT shown(false); // and not only the window
}

QWidget* Inspector::makeOverview() {
    overview_->setObjectName("overview");
    auto* page = new QWidget;
    auto* rows = newColumn(page, {0, 4, 0, 8}, 0);
    for (QWidget* box : std::initializer_list<QWidget*>{actions_, chips_})
        box->setContentsMargins(4, 0, 4, 0);
    rows->addWidget(actions_);
    rows->addSpacing(4);
    addItems(rows, {overview_, chips_, lists_, Stretch{}});
    auto* area = new QScrollArea(this);
    area->setWidget(page);
    scrollVertically(area);
    area->setFrameShape(QFrame::NoFrame);
    return area;
}

void Inspector::retranslate() {
    tabs_->setTabText(0, tr("Overview"));
    tabs_->setTabText(1, tr("Why?"));
    tabs_->setTabText(2, tr("Events"));
    tabs_->setTabText(3, tr("Logs"));
    overview_->setAccessibleName(tr("Overview"));
    lists_->setAccessibleName(tr("What belongs to it"));
    close_->setToolTip(tr("Close"));
    close_->setAccessibleName(tr("Close"));
    tabs_->setAccessibleName(tr("Details"));
    for (int i = 0; i < tabs_->count(); ++i) tabs_->widget(i)->setAccessibleName(tabs_->tabText(i));
    showCurrent();
}

void Inspector::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange || event->type() == QEvent::FontChange) takeWidth();
    QWidget::changeEvent(event);
}

// Logs and numbers change every second. The page of causes stays then, and so does the focus in it.
void Inspector::setFacts(const Facts& facts) {
    const auto newest = [](const Facts& f) { return f.events.empty() ? 0 : f.events.front().seq; };
    const bool same = facts.part == facts_.part && facts.problems == facts_.problems &&
                      facts.reasons == facts_.reasons && facts.warnings == facts_.warnings &&
                      newest(facts) == newest(facts_);
    if (facts.part != facts_.part)
        static_cast<QScrollArea*>(tabs_->widget(0))->verticalScrollBar()->setValue(0);
    facts_ = facts;
    showFacts(facts_, !same);
    if (std::exchange(whyWanted_, false)) tabs_->setCurrentWidget(why_);
}

void Inspector::showLogs() {
    logsWanted_ = true;
    showCurrent();
}

void Inspector::setSelection(const QVector<Part>& parts) {
    facts_ = {};
    several_ = parts;
    showCurrent();
}

void Inspector::showCurrent() {
    showFacts(facts_.part ? facts_ : ofSelection());
}

Facts Inspector::ofSelection() const {
    Facts facts;
    if (several_.isEmpty()) {
        facts.title = tr("Nothing is selected");
        facts.about = tr("Click a part of the cluster to see what it is, how it is doing "
                         "and what has happened to it.");
        return facts;
    }
    facts.title = tr("%1 parts selected").arg(several_.size());
    if (std::ranges::all_of(several_,
                            [](const Part& part) { return part.kind == Part::Kind::Machine; }))
        facts.about = tr("They move together, and can be aligned.");
    EntryList& list = facts.lists.emplace_back();
    for (const Part& part : several_)
        list.entries.push_back({.name = partName(part), .part = part});
    return facts;
}

// These two pages take longer to fill than all others, so that waits until one of them is open.
void Inspector::showCauses() {
    if (!causes_ || (tabs_->currentWidget() != why_ && tabs_->currentWidget() != events_)) return;
    const Facts facts = *std::exchange(causes_, std::nullopt);
    why_->show(facts);
    events_->show(facts);
}

void Inspector::showFacts(const Facts& facts, bool withCauses) {
    title_->setText(shownAsIs(breakable(facts.title)));
    subtitle_->setText(shownAsIs(breakable(facts.subtitle)));
    actions_->show(facts.part);
    overview_->show(facts, FactPage::Half::Upper);
    chips_->show(facts);
    lists_->show(facts, FactPage::Half::Lower);
    logs_->show(facts);
    if (withCauses) causes_ = facts;
    showCauses();
    for (const int page : {1, 2}) tabs_->setTabVisible(page, bool(facts.part));
    if (facts.containers.empty() && tabs_->currentWidget() == logs_) tabs_->setCurrentIndex(0);
    tabs_->setTabVisible(tabs_->indexOf(logs_), !facts.containers.empty());
    if (!facts.containers.empty() && std::exchange(logsWanted_, false))
        tabs_->setCurrentWidget(logs_);
}

} // namespace maqueta::views
