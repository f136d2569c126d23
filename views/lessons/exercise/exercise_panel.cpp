#include "views/lessons/exercise/exercise_panel.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/lessons/exercise/goal_row.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QBoxLayout>
#include <QEvent>
#include <QLabel>
#include <QPushButton>
#include <QScreen>
#include <QScrollArea>

namespace maqueta::views {
namespace {

constexpr int exercisePanelWidth = 364;
constexpr int besideRows = 10; // The ground of a chosen row reaches so near to the edge.
constexpr int besideWords = 8; // Words stand so much further in.

QLabel* exerciseLabel(const char* name) {
    QLabel* label = wrappingLabel(name);
    label->setWordWrap(false);
    return label;
}

QBoxLayout* exerciseLine(std::initializer_list<QWidget*> widgets, int stretched, QMargins air) {
    auto* line = newRow(nullptr, air, 8);
    for (QWidget* widget : widgets) line->addWidget(widget, line->count() == stretched ? 1 : 0);
    return line;
}

} // namespace

ExercisePanel::ExercisePanel(QWidget* parent) : QWidget(parent), scroll_(new QScrollArea(this)) {
    setPanelName(this, "exercisePanel");
    auto* content = new QWidget;
    auto* column = newColumn(content, {besideRows, 14, besideRows, 4}, 0);
    const auto addLine = [column](std::initializer_list<QWidget*> widgets, int above, int below) {
        column->addLayout(exerciseLine(widgets, 0, {besideWords, above, besideWords, below}));
    };
    addLine({about_ = wrappingLabel("about")}, 0, 2);
    addLine({title_ = wrappingLabel("title")}, 0, 4);
    addLine({task_ = wrappingLabel("task")}, 0, 0);
    task_->setTextInteractionFlags(Qt::TextSelectableByMouse); // Its names go into a terminal.
    tools_ = wrappingLabel("tools");
    tools_->setContentsMargins(0, 6, 0, 0);
    addLine({tools_}, 0, 0);
    addLine({goalsHead_ = exerciseLabel("head"), metCount_ = exerciseLabel("count")}, 18, 7);
    column->addWidget(metGoals_ = new GoalRow(content));
    metGoals_->setFocusPolicy(Qt::NoFocus);
    metGoals_->unsetCursor();
    addRows(column, goals_, lessons::mostGoals, false);
    addLine({rulesHead_ = exerciseLabel("head")}, 12, 2);
    addRows(column, rules_, lessons::mostRules, true);
    addLine({outcome_ = makeOutcome()}, 10, 0);
    addLine({hints_ = makeHints()}, 10, 0);
    column->addStretch(1);
    scroll_->setWidget(content);
    scrollVertically(scroll_);
    scroll_->setFrameShape(QFrame::NoFrame);
    scroll_->setFocusPolicy(Qt::NoFocus);
    scroll_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);

    auto* all = newColumn(this, {1, 0, 0, 0}, 0, {{scroll_, 1}});
    const int side = besideRows + besideWords;
    all->addWidget(handedInNote_ = wrappingLabel("handedIn"));
    handedInNote_->setContentsMargins(side, 6, side, 2);
    buttons_ = exerciseLine(
        {again_ = namedButton<QPushButton>("again"), handIn_ = namedButton<QPushButton>("handIn")},
        1, {side, 6, side, 14});
    all->addLayout(buttons_);
    connect(again_, &QPushButton::clicked, this, &ExercisePanel::startAgainWanted);
    connect(handIn_, &QPushButton::clicked, this, &ExercisePanel::handInWanted);
    onStyleChange(this, [this] { restyle(); });
    onLanguageChange(this, [this] { fit(); });
}

void ExercisePanel::addRows(QBoxLayout* into, QVector<Row>& rows, std::size_t count, bool rules) {
    for (int i = 0; i < int(count); ++i) {
        const Row made{new GoalRow(nullptr),
                       namedButton<QPushButton>(rules ? "goBack" : "failedCopy")};
        into->addWidget(made.row);
        into->addWidget(made.link, 0, Qt::AlignLeft);
        connect(made.row, &GoalRow::clicked, this,
                [this, i, rules] { Q_EMIT chosen(rules ? int(state_.goals.size()) + i : i); });
        connect(made.link, &QPushButton::clicked, this,
                [this, i, rules] { rules ? Q_EMIT goBackWanted(i) : Q_EMIT failedCopyWanted(i); });
        rows.append(made);
    }
}

QWidget* ExercisePanel::makeOutcome() {
    auto* box = newNamed<QFrame>("outcome");
    auto* column = newColumn(box, {8, 8, 8, 8}, usualSpacing, {verdict_ = new GoalRow(box, 1.15)});
    verdict_->setObjectName("verdict");
    verdict_->setFocusPolicy(Qt::NoFocus);
    verdict_->unsetCursor();
    column->addWidget(next_ = namedButton<QPushButton>("next"));
    next_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    connect(next_, &QPushButton::clicked, this, &ExercisePanel::nextWanted);
    return box;
}

QWidget* ExercisePanel::makeHints() {
    auto* box = newNamed<QFrame>("hints");
    auto* column =
        newColumn(box, {12, 9, 12, 8}, 5,
                  {earlierHints_ = wrappingLabel("earlier"),
                   exerciseLine({bulb_ = exerciseLabel("bulb"), hintHead_ = exerciseLabel("head"),
                                 hintFor_ = exerciseLabel("count")},
                                1, {}),
                   hint_ = wrappingLabel("hint")});
    hint_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    column->addLayout(exerciseLine(
        {nextHint_ = namedButton<QPushButton>("nextHint"), hintNote_ = wrappingLabel("note")}, 1,
        {}));
    hintNote_->setAlignment(Qt::AlignRight | Qt::AlignVCenter);
    connect(nextHint_, &QPushButton::clicked, this, &ExercisePanel::hintWanted);
    return box;
}

void ExercisePanel::setState(const ExerciseState& state) {
    const bool hintCame = state.id == state_.id && state.hints.size() > state_.hints.size();
    const bool hadOutcome = !outcome_->isHidden();
    state_ = state;
    fit();
    QWidget* news = hintCame ? hintNote_ : nullptr;
    if (!hadOutcome && !outcome_->isHidden()) news = outcome_;
    if (news)
        QMetaObject::invokeMethod(
            this, [this, news] { scroll_->ensureWidgetVisible(news); }, Qt::QueuedConnection);
}

void ExercisePanel::setNext(const QString& title) {
    if (std::exchange(nextTitle_, title) != title) fit();
}

void ExercisePanel::setHandedIn(const std::optional<HandedIn>& handedIn) {
    if (std::exchange(handedIn_, handedIn) != handedIn) fit();
}

void ExercisePanel::setPlace(int number, int of) {
    if (std::exchange(place_, {number, of}) != std::pair(number, of)) fit();
}

void ExercisePanel::setChosen(int index) {
    chosen_ = index;
    fit();
    const int rule = index - int(state_.goals.size());
    if (index >= 0 && rule < rules_.size())
        scroll_->ensureWidgetVisible((rule < 0 ? goals_[index] : rules_[rule]).row, 0, 0);
}

void ExercisePanel::restyle() {
    // Large letters must leave the board and the timeline their room on a small screen.
    const int widest = std::max(exercisePanelWidth, screen()->availableGeometry().width() * 3 / 10);
    setFixedWidth(std::min(scaled(exercisePanelWidth), widest));
    const int side = scaled(18);
    QPixmap bulb(QSize(side, side) * devicePixelRatioF());
    bulb.setDevicePixelRatio(devicePixelRatioF());
    bulb.fill(Qt::transparent);
    {
        SmoothPainter p(&bulb);
        Drawing d(p, panelLook());
        drawPanelGlyph(d, QPointF(side, side) / 2, PanelGlyph::Bulb, side / 20.0);
    }
    bulb_->setPixmap(bulb);
    fit();
}

void ExercisePanel::resizeEvent(QResizeEvent*) {
    fit();
}

void ExercisePanel::fit() {
    // A button that is hidden for a moment would lose the focus.
    QWidget* focused = isAncestorOf(window()->focusWidget()) ? window()->focusWidget() : nullptr;
    QLayout* column = scroll_->widget()->layout();
    for (const GivenWay given : {GivenWay::Nothing, GivenWay::SecondLines, GivenWay::EarlierHints,
                                 GivenWay::MetGoals, GivenWay::Task}) {
        // Who has not begun needs the task most.
        if (given == GivenWay::Task && state_.met() == 0 && state_.hints.isEmpty()) break;
        givenWay_ = given;
        fill();
        for (QLayout* layout : scroll_->findChildren<QLayout*>()) layout->invalidate();
        hints_->updateGeometry();
        outcome_->updateGeometry();
        const int foot = buttons_->sizeHint().height() +
                         (handedIn_ ? handedInNote_->heightForWidth(width() - 1) : 0);
        if (column->totalHeightForWidth(width() - 1) <= height() - foot) break;
    }
    if (focused && focused->isVisible()) focused->setFocus();
}

void ExercisePanel::fill() {
    setAccessibleName(tr("Exercise"));
    const QString kind = place_.first == 0
                             ? tr("Exercise")
                             : tr("Exercise %1 of %2").arg(place_.first).arg(place_.second);
    about_->setText(state_.minutes < 2 ? kind
                                       : tr("%1 · about %2 minutes").arg(kind).arg(state_.minutes));
    title_->setText(state_.title);
    title_->setToolTip(givenWay_ >= GivenWay::Task ? paragraphAsIs(state_.task) : QString());
    title_->setAccessibleDescription(state_.task);
    task_->setText(state_.task);
    task_->setHidden(givenWay_ >= GivenWay::Task);
    fillTools();
    fillGoals();
    fillRules();
    fillOutcome();
    fillHandedIn();
    fillHints();
    again_->setText(tr("Start again"));
    again_->setToolTip(tr("A new try begins at the exercise start. This one stays as a branch."));
    handIn_->setText(state_.broken() > 0
                         ? tr("Submit unsolved…")
                         : tr("Submit with %1 of %2…").arg(state_.met()).arg(state_.goals.size()));
    const int needed = again_->sizeHint().width() + handIn_->sizeHint().width() +
                       buttons_->spacing() + 2 * (besideRows + besideWords);
    buttons_->setDirection(needed < width() ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    buttons_->setStretch(1, needed < width() ? 1 : 0);
}

void ExercisePanel::fillTools() {
    QStringList given, withheld;
    const lessons::Tools& tools = state_.tools;
    (tools.workloads ? given : withheld) << tr("objects");
    (tools.terminal ? given : withheld) << tr("the terminal");
    (tools.machines ? given : withheld) << tr("machines");
    (tools.faults ? given : withheld) << tr("faults and load");
    QStringList said;
    if (!given.isEmpty()) said << tr("You may work with: %1.").arg(given.join(", "));
    if (!withheld.isEmpty()) said << tr("Not in this exercise: %1.").arg(withheld.join(", "));
    tools_->setText(said.join('\n'));
    tools_->setHidden(givenWay_ >= GivenWay::MetGoals);
    task_->setToolTip(tools_->isHidden() ? paragraphAsIs(tools_->text()) : QString());
}

void ExercisePanel::fillOutcome() {
    const bool solved = state_.solved();
    outcome_->setHidden(state_.goals.isEmpty() || state_.met() < state_.goals.size());
    setStyleFlag(outcome_, "solved", solved);
    verdict_->setContent(
        {.text = solved ? tr("Solved") : tr("Not solved"),
         .now = solved ? tr("All goals are met.") : tr("The goals are met, but a rule was broken."),
         .sign = {solved ? GoalSign::Shape::Met : GoalSign::Shape::Broken},
         .strong = true});
    verdict_->setAccessibleName(verdict_->content().text);
    verdict_->setAccessibleDescription(verdict_->content().now);
    const QString next = tr("Next: %1").arg(nextTitle_.simplified());
    next_->ensurePolished();
    next_->setText(menuAsIs(next_->fontMetrics().elidedText(next, Qt::ElideRight, width() - 90)));
    next_->setHidden(!solved || nextTitle_.isEmpty());
}

void ExercisePanel::fillHandedIn() {
    handedInNote_->setHidden(!handedIn_);
    if (!handedIn_) return;
    QString said = (handedIn_->broken > 0 ? tr("Submitted with %1 of %2 and a broken rule at %3.")
                                          : tr("Submitted with %1 of %2 at %3."))
                       .arg(handedIn_->met)
                       .arg(state_.goals.size())
                       .arg(clockLabel(handedIn_->at));
    const bool differs = handedIn_->met != state_.met() || handedIn_->broken != state_.broken();
    if (differs)
        said += ' ' + tr("That is not what you see now. Submit again if this should count.");
    handedInNote_->setText(said);
    setStyleFlag(handedInNote_, "differs", differs);
}

void ExercisePanel::fillGoals() {
    goalsHead_->setText(tr("Goals"));
    metCount_->setText((state_.broken() > 0 ? tr("%1 of %2 met, not solved") : tr("%1 of %2 met"))
                           .arg(state_.met())
                           .arg(state_.goals.size()));
    const auto open = std::ranges::find_if(state_.goals, [](const ExerciseState::Goal& goal) {
        return goal.sign.shape == GoalSign::Shape::Open;
    });
    const int standsOut = chosen_ >= 0                 ? chosen_
                          : open == state_.goals.end() ? -1
                                                       : int(open - state_.goals.begin());
    const int yielding = state_.met() - (state_.goals.value(chosen_).metAt ? 1 : 0);
    QStringList folded;
    for (int i = 0; i < goals_.size(); ++i) {
        const ExerciseState::Goal goal = state_.goals.value(i);
        const auto [row, link] = goals_[i];
        const bool yields = goal.metAt && i != chosen_;
        const bool folds = yields && givenWay_ >= GivenWay::MetGoals && yielding > 1;
        const bool tight = yields && givenWay_ >= GivenWay::SecondLines;
        if (folds) folded.append(goal.text);
        row->setHidden(i >= state_.goals.size() || folds);
        row->setContent({goal.text, goal.now, goal.sign, {}, i == standsOut, tight});
        row->setToolTip(tight ? paragraphAsIs(goal.now) : QString());
        row->setAccessibleName((goal.metAt ? tr("Goal %1, met: %2") : tr("Goal %1, open: %2"))
                                   .arg(QString::number(i + 1), goal.text));
        row->setAccessibleDescription(goal.now);
        link->setText(tr("Show the copy that failed"));
        link->setHidden(!goal.hasFailedCopy);
    }
    const QString all = tr("%1 goals are met").arg(folded.size());
    metGoals_->setHidden(folded.isEmpty());
    metGoals_->setContent({.text = all, .sign = {GoalSign::Shape::Met}, .tight = true});
    metGoals_->setAccessibleName(all);
    metGoals_->setAccessibleDescription(folded.join('\n'));
    metGoals_->setToolTip(paragraphAsIs(folded.join('\n')));
}

void ExercisePanel::fillRules() {
    rulesHead_->setText(tr("All the time"));
    rulesHead_->setHidden(state_.rules.isEmpty());
    for (int i = 0; i < rules_.size(); ++i) {
        const ExerciseState::Rule rule = state_.rules.value(i);
        const auto [row, link] = rules_[i];
        GoalRow::Content content{.text = rule.text,
                                 .now = rule.now,
                                 .sign = {GoalSign::Shape::Broken},
                                 .chosen = chosen_ == state_.goals.size() + i};
        if (!rule.brokenAt)
            content.glyph = rule.aboutVisitors ? PanelGlyph::Person : PanelGlyph::Shield;
        row->setHidden(i >= state_.rules.size());
        row->setContent(content);
        row->setAccessibleName(rule.text);
        row->setAccessibleDescription(rule.now);
        link->setText(tr("Go back to before it"));
        link->setHidden(!rule.brokenAt);
    }
}

void ExercisePanel::fillHints() {
    hints_->setHidden(state_.allHints == 0 || state_.solved());
    const int opened = int(state_.hints.size());
    const ExerciseState::Hint last = state_.hints.value(opened - 1);
    QStringList earlier;
    for (int i = 0; i < opened - 1; ++i)
        earlier.append(QString::number(i + 1) + ". " + state_.hints[i].text);
    const bool yield = givenWay_ >= GivenWay::EarlierHints;
    earlierHints_->setText(earlier.join('\n'));
    earlierHints_->setHidden(earlier.isEmpty() || yield);
    hints_->setToolTip(yield ? paragraphAsIs(earlier.join('\n')) : QString());
    hint_->setAccessibleDescription(earlier.join('\n'));
    hintHead_->setText(opened == 0 ? tr("Hints: %1").arg(state_.allHints)
                                   : tr("Hint %1 of %2").arg(opened).arg(state_.allHints));
    hintFor_->setText(last.goal == 0 ? QString() : tr("for goal %1").arg(last.goal));
    hint_->setText(last.text);
    hint_->setHidden(opened == 0);
    nextHint_->setText(opened == 0 ? tr("First hint") : tr("Next hint"));
    nextHint_->setToolTip(tr("The key H opens it, too."));
    nextHint_->setHidden(opened >= state_.allHints);
    hintNote_->setText(tr("Your teacher sees how many you open."));
}

} // namespace maqueta::views
