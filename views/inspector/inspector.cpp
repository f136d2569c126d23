#include "views/inspector/inspector.h"

#include "views/canvas/words.h"
#include "views/chrome/fresh_tabs.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"

#include <QAbstractTextDocumentLayout>
#include <QEvent>
#include <QGridLayout>
#include <QScrollArea>
#include <QTabBar>

#include <algorithm>
#include <utility>

namespace maqueta::views {

Inspector::Inspector(QWidget* parent)
    : QWidget(parent)
    , title_(new QLabel(this))
    , subtitle_(new QLabel(this))
    , close_(new QToolButton(this))
    , tabs_(new QTabWidget(this))
    , edit_(new QToolButton(this))
    , chips_(new ChipList(this))
    , overview_(new QTextBrowser(this))
    , why_(new WhyPage(this))
    , events_(new EventsPage(this)) {
    setObjectName(QStringLiteral("side"));
    setAttribute(Qt::WA_StyledBackground);
    arrange();
    title_->setObjectName(QStringLiteral("sideTitle"));
    title_->setWordWrap(true);
    title_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    subtitle_->setObjectName(QStringLiteral("soft"));
    subtitle_->setWordWrap(true);
    close_->setText(QStringLiteral("×"));
    connect(close_, &QToolButton::clicked, this, &Inspector::closeWanted);
    edit_->setObjectName(QStringLiteral("offer"));
    connect(edit_, &QToolButton::clicked, this, &Inspector::editWanted);
    connect(chips_, &ChipList::lit, this, &Inspector::lit);
    connect(events_, &EventsPage::beatWanted, this, &Inspector::beatWanted);
    tabs_->tabBar()->setDrawBase(false);
    tabs_->tabBar()->setExpanding(false);
    new FreshTabs(tabs_->tabBar());
    connect(why_, &WhyPage::beatWanted, this, &Inspector::beatWanted);
    tabs_->addTab(makeOverview(), {});
    tabs_->addTab(why_, {});
    tabs_->addTab(events_, {});
    retranslate();
}

void Inspector::arrange() {
    delete layout();
    auto* grid = new QGridLayout(this);
    grid->setVerticalSpacing(4);
    if (below_) {
        const int name = scaled(250);
        setMinimumWidth(0);
        setMaximumWidth(QWIDGETSIZE_MAX);
        grid->setContentsMargins(22, 8, 8, 4);
        grid->setHorizontalSpacing(16);
        grid->addWidget(title_, 0, 0, Qt::AlignTop);
        grid->addWidget(subtitle_, 1, 0, Qt::AlignTop);
        grid->addWidget(edit_, 2, 0, Qt::AlignTop | Qt::AlignLeft);
        grid->addWidget(tabs_, 0, 1, 3, 1);
        grid->addWidget(close_, 0, 2, Qt::AlignTop);
        grid->setColumnMinimumWidth(0, name);
        grid->setColumnStretch(1, 1);
        grid->setRowStretch(2, 1);
        title_->setMaximumWidth(name);
        return;
    }
    setFixedWidth(scaled(300));
    setMinimumHeight(0);
    setMaximumHeight(QWIDGETSIZE_MAX);
    title_->setMaximumWidth(QWIDGETSIZE_MAX);
    grid->setContentsMargins(16, 14, 8, 4);
    grid->addWidget(title_, 0, 0);
    grid->addWidget(close_, 0, 1, Qt::AlignRight);
    grid->addWidget(subtitle_, 1, 0);
    grid->addWidget(edit_, 1, 1);
    grid->addWidget(tabs_, 2, 0, 1, 2);
    grid->setColumnStretch(0, 1);
}

void Inspector::setBelow(bool below) {
    if (std::exchange(below_, below) == below) return;
    arrange();
    showCurrent();
}

void Inspector::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    Q_EMIT shown(true);
}

void Inspector::hideEvent(QHideEvent* event) {
    QWidget::hideEvent(event);
    if (isHidden()) Q_EMIT shown(false); // and not only the window
}

// The text is as high as what it holds, so that it scrolls together with the chips.
QWidget* Inspector::makeOverview() {
    overview_->setObjectName(QStringLiteral("overview"));
    overview_->setFrameShape(QFrame::NoFrame);
    overview_->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    overview_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    connect(overview_->document()->documentLayout(),
            &QAbstractTextDocumentLayout::documentSizeChanged, this,
            [this](const QSizeF& size) { overview_->setFixedHeight(int(size.height()) + 4); });
    auto* page = new QWidget;
    auto* rows = new QVBoxLayout(page);
    rows->setContentsMargins(0, 0, 0, 6);
    rows->setSpacing(0);
    rows->addWidget(overview_);
    rows->addWidget(chips_);
    rows->addStretch();
    auto* area = new QScrollArea(this);
    area->setWidget(page);
    area->setWidgetResizable(true);
    area->setFrameShape(QFrame::NoFrame);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    return area;
}

void Inspector::retranslate() {
    tabs_->setTabText(0, tr("Overview"));
    tabs_->setTabText(1, tr("Why?"));
    tabs_->setTabText(2, tr("Events"));
    overview_->setAccessibleName(tr("Overview"));
    edit_->setText(tr("Edit"));
    edit_->setToolTip(tr("Opens its form and its YAML"));
    close_->setToolTip(tr("Close"));
    close_->setAccessibleName(tr("Close"));
    tabs_->setAccessibleName(tr("Inspector"));
    for (int i = 0; i < tabs_->count(); ++i) tabs_->widget(i)->setAccessibleName(tabs_->tabText(i));
    showCurrent();
}

void Inspector::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange && !below_) setFixedWidth(scaled(300));
    QWidget::changeEvent(event);
}

void Inspector::setFacts(const Facts& facts) {
    facts_ = facts;
    showFacts(facts_);
}

void Inspector::setTheme(Theme theme) {
    theme_ = theme;
    why_->setTheme(theme);
    events_->setTheme(theme);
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
        facts.about = tr("Click a part of the cluster: what it is, why it is so and its "
                         "events stand here then.");
        return facts;
    }
    facts.title = tr("%1 parts selected").arg(several_.size());
    if (std::all_of(several_.cbegin(), several_.cend(),
                    [](const Part& part) { return part.kind == Part::Kind::Machine; }))
        facts.about = tr("They move together, and can be aligned.");
    for (const Part& part : several_) facts.rows.emplace_back(partName(part), QString());
    return facts;
}

void Inspector::showFacts(const Facts& facts) {
    title_->setText(shownAsIs(facts.title));
    subtitle_->setText(shownAsIs(facts.subtitle));
    const QString soft = colour(Tone::InkSoft, theme_).name();
    const QString ink = colour(Tone::Ink, theme_).name();
    QString html;
    for (const QString& problem : facts.problems)
        html += QStringLiteral("<p style=\"margin:4px 4px 8px 4px\"><b "
                               "style=\"color:%1\">×</b>&nbsp; <b>%2</b></p>")
                    .arg(colour(Tone::Failed, theme_).name(), problem.toHtmlEscaped());
    if (!facts.about.isEmpty())
        html += QStringLiteral("<p style=\"margin:4px 4px 8px 4px\">%1</p>")
                    .arg(facts.about.toHtmlEscaped());
    // Column by column, where there is width for several.
    const std::size_t columns = below_ ? 3 : 1;
    const std::size_t high = (facts.rows.size() + columns - 1) / columns;
    html += QStringLiteral("<table cellspacing=\"0\" cellpadding=\"4\">");
    for (std::size_t row = 0; row < high; ++row) {
        html += QStringLiteral("<tr>");
        for (std::size_t i = row; i < facts.rows.size(); i += high) {
            const auto& [name, value] = facts.rows[i];
            html +=
                QStringLiteral("<td style=\"color:%1\">%2</td><td>%3%4</td>")
                    .arg(value.isEmpty() ? ink : soft, name.toHtmlEscaped(), value.toHtmlEscaped(),
                         below_ ? QStringLiteral("&nbsp;&nbsp;&nbsp;") : QString());
        }
        html += QStringLiteral("</tr>");
    }
    html += QStringLiteral("</table>");
    const auto remarks = [&](const QString& sign, const QString& heading,
                             const std::vector<Lack>& all) {
        if (all.empty()) return;
        html += QStringLiteral("<p style=\"margin:14px 4px 2px 4px; color:%1\">%2&nbsp; %3</p>")
                    .arg(soft, sign, heading.toHtmlEscaped());
        for (const Lack& lack : all) {
            html += QStringLiteral("<p style=\"margin:2px 4px 4px 20px\">%1")
                        .arg(lack.says.toHtmlEscaped());
            if (!lack.field.isEmpty())
                html += QStringLiteral("<br><span style=\"color:%1\">%2</span>")
                            .arg(soft, lack.field.toHtmlEscaped());
            html += QStringLiteral("</p>");
        }
    };
    remarks(QStringLiteral("!"), tr("Missing"), facts.missing);
    remarks(QStringLiteral("○"), tr("Not simulated"), facts.lacks);
    overview_->setHtml(html);
    why_->show(facts);
    events_->show(facts);
    chips_->show(facts);
    edit_->setVisible(facts.manifest != nullptr);
    for (const int page : {1, 2}) tabs_->setTabVisible(page, bool(facts.part));
}

} // namespace maqueta::views
