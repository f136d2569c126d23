#include "views/lessons/recording/recording_panel.h"

#include "views/chrome/widgets.h"
#include "views/inspector/flow_box.h"
#include "views/lessons/lesson_words.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QEvent>
#include <QPainter>
#include <QProgressBar>
#include <QPushButton>
#include <QScrollArea>
#include <QScrollBar>
#include <QTimer>
#include <QVBoxLayout>

#include <algorithm>

namespace maqueta::views {
namespace {

using lessons::Draft;

constexpr int recordingPanelWidth = 372;
constexpr int recordingInset = 16;

class ToolChips final : public FlowBox {
public:
    using FlowBox::FlowBox;
    using FlowBox::setWidgets;
};

QWidget* findingLine(const lessons::Finding& finding, QWidget* parent) {
    using Level = lessons::Finding::Level;
    const auto paint = [level = finding.level](QPainter& p, const QRectF& box) {
        p.translate(box.center());
        QPen pen(panelColour(level == Level::Passed ? Tone::Running
                             : level == Level::Note ? Tone::Pending
                                                    : Tone::Failed),
                 1.8);
        if (level == Level::Note) pen.setDashPattern({0.4, 2});
        p.setPen(pen);
        const double radius = box.width() * 0.3;
        if (level == Level::Note) return p.drawEllipse(QPointF(), radius + 1, radius + 1);
        p.drawPath(level == Level::Passed ? tickGlyph(radius) : crossGlyph(radius - 1));
    };
    auto* line = new QWidget(parent);
    QLabel* says = plainLabel("finding", line, true);
    says->setText(sentenceText(finding.says));
    says->setMinimumWidth(1); // A long word must not widen the panel.
    newRow(line, {}, 8, {{new SignBox(16, paint, line), 0, Qt::AlignTop}, {says, 1}});
    return line;
}

} // namespace

RecordingPanel::RecordingPanel(QWidget* parent) : QWidget(parent) {
    setPanelName(this, "side");
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Ignored);
    languages_ = new SegmentSwitch(2, this); // Tab goes from the title straight to the task.
    title_ = makeField(&Draft::title, "lessonTitle", this);
    title_.label->hide();
    languages_->segment(0)->setText(QStringLiteral("EN"));
    languages_->segment(1)->setText(QStringLiteral("ES"));
    connect(languages_, &SegmentSwitch::chosen, this, &RecordingPanel::languageChosen);
    auto* head = newRow(nullptr, {recordingInset - 2, 0, recordingInset, 4}, 8,
                        {{title_.edit, 1}, {languages_, 0, Qt::AlignTop}});

    scroll_ = new QScrollArea(this);
    scrollVertically(scroll_);
    scroll_->setFocusPolicy(Qt::NoFocus);
    auto* body = new QWidget;
    scroll_->setWidget(body);
    auto* rows = newColumn(body, {recordingInset, 0, recordingInset, 4}, 3);
    task_ = makeField(&Draft::task, "boxed", body);
    subtitle_ = makeField(&Draft::subtitle, "boxed", body);
    nowYou_ = makeField(&Draft::nowYou, "boxed", body);
    note_ = makeField(&Draft::note, "boxed", body);
    for (const Field& field : {task_, subtitle_, nowYou_, note_}) {
        rows->addWidget(field.label);
        rows->addWidget(field.edit);
    }
    rows->addWidget(exercise_ = new QWidget(body));
    auto* ofExercise = newColumn(exercise_, {0, 4, 0, 0}, 2);
    makeGoals(*ofExercise);
    makeTools(*ofExercise);
    rows->addSpacing(6);
    rows->addWidget(checkTitle_ = plainLabel("heading", body));
    rows->addWidget(findings_ = newNamed<QFrame>("findings", body));
    (new QVBoxLayout(findings_))->setSpacing(3);
    findings_->layout()->setContentsMargins(11, 8, 8, 8);
    rows->addStretch(1);

    auto* all = newColumn(this, {1, 10, 0, 10}, 0, {head, {scroll_, 1}});
    makeFoot(*all);
    retranslate();
}

QSize RecordingPanel::sizeHint() const {
    return {scaled(recordingPanelWidth), 0};
}

RecordingPanel::Field RecordingPanel::makeField(lessons::Words Draft::*words, const char* name,
                                                QWidget* parent) {
    const Field field{words, plainLabel("aside", parent), new WordsEdit(name, parent)};
    connect(field.edit, &WordsEdit::typed, this, [this, field] {
        Draft draft = draft_;
        draft.*field.words = field.edit->words();
        Q_EMIT edited(draft, tr("change a text"), field.label->text());
    });
    connect(field.edit, &WordsEdit::finished, this, [this, field](bool accepted) {
        if (accepted && field.edit == title_.edit && task_.edit->isVisible() && draft_.task.empty())
            return task_.edit->typeOver();
        setFocus(); // The keys that add pins work again when no field has the focus.
    });
    return field;
}

void RecordingPanel::makeGoals(QVBoxLayout& rows) {
    auto* head = newRow({{goalsTitle_ = plainLabel("heading", exercise_), 1},
                         addGoal_ = namedButton("underlined", exercise_)});
    connect(addGoal_, &QToolButton::clicked, this, &RecordingPanel::goalWanted);
    rows.addLayout(head);
    for (std::size_t i = 0; i < lessons::mostGoals + lessons::mostRules; ++i) {
        auto* row = new DraftGoalRow(exercise_);
        goals_.append(row);
        rows.addWidget(row);
        connect(row, &DraftGoalRow::typed, this, [this, i](const lessons::Words& words) {
            Draft draft = draft_;
            const std::size_t goals = draft.goals.size();
            if (i >= goals + draft.rules.size()) return;
            (i < goals ? draft.goals[i] : draft.rules[i - goals]).text = words;
            Q_EMIT edited(draft, tr("change a text"), QStringLiteral("goal %1").arg(i));
        });
        connect(row, &DraftGoalRow::removeWanted, this, [this, i] { removeGoal(i); });
        connect(row, &DraftGoalRow::entered, this,
                [this, row] { scroll_->ensureWidgetVisible(row); });
    }
    rows.addWidget(offeredRow_ = new DraftGoalRow(exercise_));
}

void RecordingPanel::removeGoal(std::size_t index) {
    Draft draft = draft_;
    const std::size_t goals = draft.goals.size();
    if (index >= goals + draft.rules.size()) return;
    setFocus();
    if (index < goals)
        draft.removeGoal(index);
    else
        draft.rules.erase(draft.rules.begin() + std::ptrdiff_t(index - goals));
    Q_EMIT edited(draft, tr("remove a goal"), {});
}

void RecordingPanel::makeTools(QVBoxLayout& rows) {
    rows.addSpacing(4);
    rows.addWidget(toolsTitle_ = plainLabel("heading", exercise_));
    auto* chips = new ToolChips(exercise_);
    for (const auto& named : lessons::toolNames) {
        QToolButton* button = namedButton("tool", chips);
        button->setCheckable(true);
        toolButtons_.append(button);
        connect(button, &QToolButton::clicked, this, [this, tool = named.second](bool on) {
            Draft draft = draft_;
            draft.tools.emplace(tools_).*tool = on;
            Q_EMIT edited(draft, tr("change what students may use"), {});
        });
    }
    chips->setWidgets({toolButtons_.begin(), toolButtons_.end()});
    rows.addWidget(chips);
}

void RecordingPanel::makeFoot(QVBoxLayout& rows) {
    auto* foot = newColumn(nullptr, {recordingInset, 4, recordingInset, 0}, 6);
    // The findings may be out of sight, so their outcome stands here, and leads to them.
    auto* checking = newRow({outcome_ = namedButton("underlined", this), Stretch{1},
                             progress_ = new QProgressBar(this)});
    progress_->setFixedWidth(90);
    foot->addLayout(checking);
    connect(outcome_, &QToolButton::clicked, this,
            [this] { scroll_->verticalScrollBar()->setValue(checkTitle_->y()); });
    foot->addWidget(next_ = plainLabel("nextStep", this, true));
    auto* buttons = newRow({try_ = newNamed<QPushButton>("tryAsStudent", this),
                            {save_ = newNamed<QPushButton>("saveForClass", this), 1}},
                           6);
    foot->addLayout(buttons);
    foot->addWidget(saveWork_ = namedButton("underlined", this), 0, Qt::AlignRight);
    rows.addLayout(foot);
    for (QPushButton* button : {try_, save_}) button->setFocusPolicy(Qt::TabFocus);
    connect(try_, &QPushButton::clicked, this, &RecordingPanel::tryWanted);
    connect(save_, &QPushButton::clicked, this, &RecordingPanel::saveForClassWanted);
    connect(saveWork_, &QToolButton::clicked, this, &RecordingPanel::saveWorkWanted);
}

void RecordingPanel::retranslate() {
    setAccessibleName(tr("The lesson that is being recorded"));
    const auto name = [](const Field& field, const QString& label, const QString& invitation) {
        field.label->setText(label);
        field.edit->setInvitation(invitation);
        field.edit->setAccessibleName(label);
    };
    name(title_, tr("Title"), tr("Type a title"));
    name(task_, tr("Task"), tr("Tell the students in two sentences what they must achieve."));
    name(subtitle_, tr("Subtitle"), tr("Say in one line what the lesson shows."));
    name(nowYou_, tr("Now you"), tr("What should the students try when the lesson is over?"));
    name(note_, tr("Closing note"), {});
    languages_->segment(0)->setToolTip(tr("Write the English texts. One language is enough."));
    languages_->segment(1)->setToolTip(tr("Write the Spanish texts. One language is enough."));
    goalsTitle_->setText(tr("Goals"));
    addGoal_->setText(tr("add one on the diagram (G)"));
    toolsTitle_->setText(tr("Students may use"));
    checkTitle_->setText(tr("Checked as you work"));
    progress_->setAccessibleName(checkTitle_->text());
    try_->setText(tr("Try as a student"));
    save_->setText(tr("Save for the class…"));
    save_->setToolTip(tr("It writes the file that you hand out, which has no solution."));
    saveWork_->setText(tr("Save your work, to go on later"));
    saveWork_->setToolTip(tr("It keeps all of the recording, with your solution (Ctrl+S)."));
    setDraft(draft_, tools_);
}

void RecordingPanel::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange) updateGeometry();
    QWidget::changeEvent(event);
}

void RecordingPanel::setLanguage(lessons::Language language) {
    languages_->segment(int(language))->setChecked(true);
}

void RecordingPanel::setDraft(const Draft& draft, const lessons::Tools& tools) {
    draft_ = draft;
    tools_ = tools;
    const bool exercise = draft.first(lessons::Pin::Kind::Turn) != nullptr;
    const auto show = [&](const Field& field, bool wanted) {
        const lessons::Words& words = draft_.*field.words;
        field.edit->setWords(words, language());
        field.edit->setVisible(wanted || !words.empty() || field.edit->hasFocus());
        field.label->setVisible(!field.edit->isHidden());
    };
    title_.edit->setWords(draft_.title, language());
    show(task_, exercise);
    show(subtitle_, !exercise);
    show(nowYou_, !exercise);
    show(note_, false);
    const std::array<std::pair<QString, QString>, lessons::toolNames.size()> names{
        {{tr("Objects"), tr("Students may create, change and delete objects.")},
         {tr("Terminal"), tr("Students may use kubectl, and shells in pods.")},
         {tr("Machines"), tr("Students may switch, add and remove machines, and use snapshots.")},
         {tr("Faults"), tr("Students may break things, and change the load and the visitors.")},
         {tr("Diagnoses"), tr("The window names the cause of a problem. Leave this off when the "
                              "students must find the fault.")}}};
    for (std::size_t i = 0; i < lessons::toolNames.size(); ++i) {
        const bool on = tools_.*lessons::toolNames[i].second;
        QToolButton* button = toolButtons_[qsizetype(i)];
        button->setChecked(on);
        button->setText((on ? QStringLiteral("✓ ") : QString()) + names[i].first);
        button->setAccessibleName(names[i].first);
        button->setToolTip(shownAsIs(names[i].second));
    }
    showGoals();
}

void RecordingPanel::setOffered(const std::optional<DraftGoalRow::Facts>& offered) {
    const bool comes = offered && !offered_;
    offered_ = offered;
    showGoals();
    const auto reveal = [this] { scroll_->ensureWidgetVisible(offeredRow_, 0, 8); };
    if (comes) QTimer::singleShot(0, this, reveal); // The row has no place before the next layout.
}

void RecordingPanel::showGoals() {
    const std::size_t goals = draft_.goals.size(), all = goals + draft_.rules.size();
    exercise_->setVisible(draft_.first(lessons::Pin::Kind::Turn) || all > 0 || offered_);
    for (std::size_t i = 0; i < std::size_t(goals_.size()); ++i) {
        DraftGoalRow* row = goals_[qsizetype(i)];
        row->setVisible(i < all);
        if (i >= all) continue;
        const lessons::Goal& goal = i < goals ? draft_.goals[i] : draft_.rules[i - goals];
        const expectations::Expectation& expected = goal.expectation;
        const QString own =
            goalText({.text = {}, .expect = {}, .expectation = expected, .part = {}});
        const QString shown = goal.text.empty() ? own : toQString(goal.text.in(language()));
        const QString lasting = tr("for %1 s").arg(expected.lasting.seconds());
        const bool said = shown.contains(QStringLiteral(" %1 s").arg(expected.lasting.seconds()));
        QStringList note{i >= goals                         ? tr("all the time")
                         : expected.lasting.ns > 0 && !said ? lasting
                                                            : tr("at the end")};
        if (goal.needs > 0) note << tr("after goal %1").arg(goal.needs);
        const auto hints = int(std::ranges::count(draft_.hints, i + 1, &lessons::Hint::goal));
        if (i < goals && hints > 0) note << (hints == 1 ? tr("1 hint") : tr("%1 hints").arg(hints));
        row->setFacts({.number = i < goals ? int(i + 1) : 0,
                       .words = goal.text,
                       .own = own,
                       .note = note.join(" · ")},
                      language());
    }
    offeredRow_->setVisible(offered_.has_value());
    if (offered_) offeredRow_->setFacts(*offered_, language());
}

void RecordingPanel::typeOverGoal(int index) {
    if (DraftGoalRow* row = goals_.value(index)) row->typeOver();
}

// What fails stands first, because the end of the panel may be out of sight.
void RecordingPanel::setCheck(const std::vector<lessons::Finding>& findings,
                              std::optional<double> part) {
    progress_->setVisible(part.has_value());
    progress_->setValue(int(part.value_or(0) * 100));
    qDeleteAll(findings_->findChildren<QWidget*>(Qt::FindDirectChildrenOnly));
    for (const bool failed : {true, false})
        for (const lessons::Finding& finding : findings)
            if ((finding.level == lessons::Finding::Level::Failed) == failed) {
                QWidget* line = findingLine(finding, findings_);
                findings_->layout()->addWidget(line);
                line->show();
            }
    findings_->setVisible(!findings.empty());
    const auto count = [&](lessons::Finding::Level level) {
        return int(std::ranges::count(findings, level, &lessons::Finding::level));
    };
    const int failures = count(lessons::Finding::Level::Failed);
    const int notes = count(lessons::Finding::Level::Note);
    outcome_->setText(failures > 0               ? tr("Check: %1 to fix").arg(failures)
                      : part || findings.empty() ? tr("Check: running")
                      : notes == 0               ? tr("✓ Check: passed")
                      : notes == 1               ? tr("✓ Check: passed, with 1 note")
                                   : tr("✓ Check: passed, with %1 notes").arg(notes));
}

void RecordingPanel::setNextStep(const QString& text, bool maySave) {
    next_->setText(text);
    save_->setDefault(maySave);
}

} // namespace maqueta::views
