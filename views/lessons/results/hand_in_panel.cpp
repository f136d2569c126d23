#include "views/lessons/results/hand_in_panel.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/lessons/results/results_words.h"
#include "views/style/texts.h"

#include <QBoxLayout>
#include <QEvent>
#include <QPushButton>
#include <QScrollArea>
#include <QToolButton>

namespace maqueta::views {

HandInPanel::HandInPanel(QWidget* replay, QWidget* parent)
    : QWidget(parent)
    , name_(new ElidedLabel({}, this, "sideTitle"))
    , standing_(new ElidedLabel({}, this, "soft"))
    , clock_(newNamed<QLabel>("replayClock", this))
    , close_(new QToolButton(this))
    , words_(new QLabel(this))
    , body_(new QWidget(this))
    , heading_(new ElidedLabel({}, this, "heading"))
    , howTo_(new ElidedLabel({}, this, "soft"))
    , studentActions_(new StudentActionList(this))
    , firstError_(newNamed<QPushButton>("firstError", this))
    , compare_(newNamed<QPushButton>("compareSolution", this))
    , open_(newNamed<QPushButton>("openOnBoard", this))
    , buttons_(new QHBoxLayout) {
    setPanelName(this, "side");
    close_->setText(QStringLiteral("✕"));
    words_->setTextFormat(Qt::PlainText);
    words_->setWordWrap(true);
    words_->setAlignment(Qt::AlignTop);
    words_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    compare_->setCheckable(true);

    auto* head = newRow({name_, {standing_, 1}, clock_, close_}, 8);
    auto* above = newRow({{heading_, 1}, howTo_});
    // With large letters on a low screen, replay and list scroll between head and buttons.
    auto* middle = new QWidget;
    newColumn(middle, {}, 4, {{replay, 5}, above, {studentActions_, 2}});
    auto* scroll = new QScrollArea(body_);
    scroll->setWidget(middle);
    scroll->setWidgetResizable(true);
    scroll->setFocusPolicy(Qt::NoFocus);
    buttons_->setSpacing(8);
    buttons_->addWidget(compare_);
    buttons_->addWidget(open_, 1);
    newColumn(body_, {}, 8, {{scroll, 1}, buttons_});
    auto* rows = new QVBoxLayout(this);
    rows->setSizeConstraint(QLayout::SetNoConstraint);
    rows->setContentsMargins(16, 14, 16, 10);
    rows->setSpacing(10);
    addItems(rows, {head, {words_, 1}, {body_, 1}});

    connect(studentActions_, &StudentActionList::momentWanted, this, &HandInPanel::momentWanted);
    connect(firstError_, &QPushButton::clicked, this, [this] { Q_EMIT momentWanted(errorAt_); });
    connect(open_, &QPushButton::clicked, this, &HandInPanel::openWanted);
    connect(close_, &QToolButton::clicked, this, &HandInPanel::closeWanted);
    connect(compare_, &QPushButton::toggled, this, &HandInPanel::retranslate);
    retranslate();
    onStyleChange(this, [this] { fit(); });
    onLanguageChange(this, [this] { retranslate(); });
}

void HandInPanel::showGrade(const QString& name, const lessons::Lesson& lesson,
                            const lessons::Grade& grade) {
    name_->setText(name);
    standing_->setText(standingOf(grade));
    studentActions_->setGrade(lesson, grade);
    studentActions_->setNow(now_);
    idle_ = grade.steps.empty();
    errorAt_ = lessons::momentToShow(grade);
    firstError_->setVisible(!grade.breaches.empty());
    words_->hide();
    body_->show();
    clock_->show();
    retranslate();
}

void HandInPanel::showWords(const QString& title, const QString& words) {
    name_->setText(title);
    standing_->clear();
    words_->setText(words);
    body_->hide();
    clock_->hide();
    words_->show();
}

void HandInPanel::setNow(sim::Time now) {
    now_ = now;
    clock_->setText(clockLabel(now, 1));
    studentActions_->setNow(now);
}

void HandInPanel::setClosable(bool closable) {
    close_->setVisible(closable);
}

void HandInPanel::retranslate() {
    setAccessibleName(tr("The chosen submission"));
    heading_->setText(compare_->isChecked() ? tr("What your solution does")
                      : idle_               ? tr("This student changed nothing")
                                            : tr("What this student did"));
    studentActions_->setAccessibleName(heading_->text());
    howTo_->setText(studentActions_->count() > 0 ? tr("a click goes there") : QString());
    close_->setToolTip(tr("Close the replay"));
    close_->setAccessibleName(close_->toolTip());
    firstError_->setText(tr("Go to the first error"));
    compare_->setText(tr("Compare with my solution"));
    compare_->setToolTip(tr("Shows your solution at the same moment, until you press it again."));
    open_->setText(tr("Open on the diagram"));
    open_->setToolTip(tr("Opens a copy of this run. The file never changes."));
    fit();
}

void HandInPanel::fit() {
    const int wanted = compare_->sizeHint().width() + open_->sizeHint().width() + 40;
    buttons_->setDirection(wanted > width() ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    name_->setMaximumWidth(width() * 2 / 5);
}

void HandInPanel::resizeEvent(QResizeEvent*) {
    fit();
}

} // namespace maqueta::views
