#include "views/request/request_panel.h"

#include "diagram/motion/request_path.h"
#include "views/canvas/words.h"
#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/colours.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QEvent>

#include <algorithm>

namespace maqueta::views {
namespace {

using cluster::Question;

QString durationText(sim::Duration length, bool over) {
    const std::int64_t ms = std::max<std::int64_t>((length.ns + 500'000) / 1'000'000, 1);
    const QString took =
        ms < 1000 ? QStringLiteral("%1 ms").arg(ms) : QStringLiteral("%1 s").arg(ms / 1000);
    return over ? RequestPanel::tr("%1 in all").arg(took) : RequestPanel::tr("%1 so far").arg(took);
}

} // namespace

QuestionStep::QuestionStep(int number, QWidget* parent) : QAbstractButton(parent), number_(number) {
    setClickable(this);
    setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
}

void QuestionStep::setState(const State& state) {
    if (state == state_) return;
    state_ = state;
    setText(menuAsIs(state.question));
    setAccessibleDescription(state.says);
    setToolTip(shownAsIs(state.says));
    setEnabled(state.answered);
    update();
}

QSize QuestionStep::sizeHint() const {
    const auto widthOf = [&](const QString& text, int weight) {
        return QFontMetrics(panelFont(13, weight)).horizontalAdvance(text);
    };
    constexpr int around = 20;
    return {around + std::max(widthOf(state_.question, semiBold), widthOf(state_.says, regular)),
            scaled(62)};
}

void QuestionStep::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    const double unit = boxScale();
    const double r = 11 * unit, line = 15 * unit;
    const QPointF hub(r + 4, line);
    if (!state_.last) {
        QPen road(panelColour(state_.answered ? Tone::Ink : Tone::InkFaint),
                  state_.answered ? 2.4 : 1.6);
        if (!state_.answered) road.setStyle(Qt::DotLine);
        p.setPen(road);
        p.drawLine(QPointF(hub.x() + r + 6, line), QPointF(width() - 4, line));
    }
    const QColor ink = panelColour(state_.answered && !state_.good ? Tone::Failed : Tone::Ink);
    if (state_.now || hasFocus()) {
        p.setPen(QPen(hasFocus() ? panelColour(Tone::Leader) : ink, 2));
        p.setBrush(Qt::NoBrush);
        p.drawEllipse(hub, r + 3.5, r + 3.5);
    }
    p.setPen(QPen(state_.answered ? ink : panelColour(Tone::InkSoft), 1.6));
    p.setBrush(state_.answered ? ink : panelColour(Tone::Panel));
    p.drawEllipse(hub, r, r);
    p.setFont(panelFont(12, semiBold));
    p.setPen(state_.answered ? panelColour(Tone::Panel) : panelColour(Tone::Ink));
    p.drawText(squareAround(hub, r), Qt::AlignCenter, QString::number(number_));
    const auto write = [&](double y, const QString& text, int weight, Tone t) {
        const QFont font = panelFont(13, weight);
        p.setFont(font);
        p.setPen(panelColour(t));
        p.drawText(QPointF(4, y),
                   QFontMetricsF(font).elidedText(text, Qt::ElideRight, width() - 10));
    };
    const Tone words = state_.answered ? Tone::Ink : Tone::InkSoft;
    write(41 * unit, state_.question, semiBold, words);
    write(58 * unit, state_.says, regular, words);
}

RequestPanel::RequestPanel(QWidget* parent)
    : QWidget(parent)
    , title_(newNamed<QLabel>("requestTitle", this))
    , legs_(new QHBoxLayout)
    , questions_(new QHBoxLayout)
    , time_(newNamed<QLabel>("aside", this))
    , close_(new QToolButton(this)) {
    setPanelName(this, "requestPanel");
    close_->setText("×");
    close_->setFocusPolicy(Qt::TabFocus);
    auto* rows = newColumn(this, {16, 6, 12, 6}, 2);
    auto* head = new QHBoxLayout;
    head->setSpacing(8);
    legs_->setSpacing(6);
    addItems(head, {title_, legs_, Stretch{1}, time_, close_});
    questions_->setSpacing(0);
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        steps_[i] = new QuestionStep(static_cast<int>(i) + 1, this);
        questions_->addWidget(steps_[i], 1);
        connect(steps_[i], &QAbstractButton::clicked, this,
                [this, i] { Q_EMIT momentWanted(answered_[i]); });
    }
    rows->addLayout(head);
    rows->addLayout(questions_);
    connect(close_, &QToolButton::clicked, this, &RequestPanel::closeWanted);
    retranslate();
    hide();
    onLanguageChange(this, [this] { retranslate(); });
}

void RequestPanel::setPicture(const cluster::Picture& picture) {
    const auto now = diagram::legNow(picture);
    if (now) {
        const cluster::RequestLeg& leg = picture.request[*now];
        showLegs(picture, *now);
        showSteps(picture, leg);
        const cluster::RequestAnswer& back = leg[Question::Back];
        const sim::Time until = back.given(picture.now) ? back.at : picture.now;
        time_->setText(durationText(until - leg.began, back.given(picture.now)));
    }
    setVisible(now.has_value());
}

// "Visitor → web", "web → api"; each leads to the moment at which it began to be answered.
void RequestPanel::showLegs(const cluster::Picture& picture, std::size_t now) {
    const std::size_t count = picture.request.size();
    while (tabs_.size() > qsizetype(count)) delete tabs_.takeLast();
    while (tabs_.size() < qsizetype(count)) {
        auto* tab = newButton("leg", this);
        tab->setCheckable(true);
        connect(tab, &QToolButton::clicked, this,
                [this, tab] { Q_EMIT momentWanted(sim::Time{tab->property("at").toLongLong()}); });
        legs_->addWidget(tab);
        tabs_.append(tab);
    }
    for (std::size_t i = 0; i < count; ++i) {
        const cluster::RequestLeg& leg = picture.request[i];
        const QString from = leg.pod.empty() ? tr("Visitor") : toQString(leg.workload);
        const std::string& to = leg.service.empty() ? leg.asks : leg.service;
        auto* tab = tabs_[qsizetype(i)];
        tab->setText(menuAsIs(QStringLiteral("%1 → %2").arg(from, toQString(to))));
        tab->setChecked(i == now);
        sim::Time at = leg.began;
        for (const cluster::RequestAnswer& answer : leg.answers)
            if (answer.given(picture.now)) at = std::max(at, answer.at);
        tab->setProperty("at", qlonglong(at.ns));
    }
}

void RequestPanel::showSteps(const cluster::Picture& picture, const cluster::RequestLeg& leg) {
    const QString asked = toQString(leg.asks);
    const std::array<QString, cluster::questionCount> questions = {
        tr("Where is %1?").arg(asked), tr("Which pod gets it?"), tr("Is that allowed?"),
        tr("What comes back?")};
    const std::array<QString, cluster::questionCount> before = {
        leg.pod.empty() ? tr("The name is enough") : tr("DNS knows"),
        tr("The rules of the node say"), tr("Network policies decide"),
        tr("The answer, and its time")};
    const int last = leg.answered(picture.now);
    for (std::size_t i = 0; i < steps_.size(); ++i) {
        const cluster::RequestAnswer& answer = leg.answers[i];
        const bool given = answer.given(picture.now);
        QString says = given ? sentenceText(answer.says) : before[i];
        if (i + 1 == steps_.size() && leg.waits(picture.now))
            says = tr("No answer yet, gives up in %1 s").arg(leg.secondsLeft(picture.now));
        if (!says.isEmpty()) says.front() = says.front().toUpper();
        answered_[i] = given ? answer.at : leg.began;
        steps_[i]->setState({.question = questions[i],
                             .says = says,
                             .answered = given,
                             .good = answer.good,
                             .now = int(i) == last,
                             .last = i + 1 == steps_.size()});
    }
    // The steps are equally wide, unless that would cut an answer.
    const int share = questions_->geometry().width() / int(steps_.size());
    const bool fit = std::ranges::all_of(
        steps_, [&](const QuestionStep* step) { return step->sizeHint().width() <= share; });
    for (std::size_t i = 0; i < steps_.size(); ++i)
        questions_->setStretch(int(i), fit ? 1 : steps_[i]->sizeHint().width());
}

void RequestPanel::retranslate() {
    title_->setText(tr("One request"));
    close_->setToolTip(tr("Close; the request goes on"));
    close_->setAccessibleName(tr("Close"));
}

} // namespace maqueta::views
