#include "views/lessons/recording/pin_card.h"

#include "views/chrome/widgets.h"
#include "views/lessons/recording/question_form.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/fonts.h"
#include "views/style/system_keys.h"
#include "views/style/texts.h"

#include <QKeyEvent>
#include <QPainter>
#include <QScrollArea>
#include <QTimer>
#include <QVBoxLayout>

namespace maqueta::views {

PinCard::PinCard(PinSign sign, QWidget* parent)
    : QFrame(parent)
    , facts_{.id = {}, .sign = sign}
    , title_(plainLabel("heading", this))
    , clock_(plainLabel("pinClock", this))
    , trouble_(plainLabel("pinTrouble", this, true))
    , foot_(plainLabel("aside", this)) {
    setObjectName("pinCard");
    setFocusPolicy(Qt::StrongFocus);
    for (QLabel* label : {title_, foot_})
        label->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* scroll = new QScrollArea(this);
    body_ = scroll;
    scrollVertically(scroll);
    scroll->setFocusPolicy(Qt::NoFocus);
    scroll->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Ignored);
    scroll->setWidget(new QWidget);
    auto* inner = newColumn(scroll->widget(), {}, usualSpacing);
    makeBody(*inner);
    link_ = namedButton("underlined", this);
    remove_ = namedButton("cross", this);
    remove_->setText("×");
    connect(remove_, &QToolButton::clicked, this, &PinCard::removeWanted);
    connect(link_, &QToolButton::clicked, this,
            [this] { Q_EMIT footClicked(link_->mapToGlobal(QPoint())); });

    const auto paint = [sign](QPainter& p, const QRectF& box) {
        paintPinSign(p, sign, box.center(), box.width(), panelColour(Tone::Ink));
    };
    auto* head = newRow({new SignBox(18, paint, this), {title_, 1}, clock_, remove_}, 5);
    auto* rows = new QVBoxLayout(this);
    rows->setSizeConstraint(QLayout::SetNoConstraint);
    rows->setSpacing(2);
    addItems(rows, {head, trouble_, {body_, 1}, foot_, {link_, 0, Qt::AlignLeft}});
}

void PinCard::makeBody(QVBoxLayout& rows) {
    QWidget* inside = rows.parentWidget();
    switch (facts_.sign) {
    case PinSign::Question:
        rows.addWidget(question_ = new QuestionForm(inside));
        connect(question_, &QuestionForm::edited, this, [this](const QString& field) {
            PinFacts facts = facts_;
            facts.question = question_->question();
            facts.bold = question_->sentence()->bold();
            facts.rest = question_->sentence()->words();
            Q_EMIT edited(facts, field);
        });
        connect(question_, &QuestionForm::finished, this, [this] { setFocus(); });
        break;
    case PinSign::Begin:
    case PinSign::Sentence:
    case PinSign::Hint:
        words_ = new WordsEdit(facts_.sign == PinSign::Hint ? "inPlace" : "sentence", inside);
        rows.addWidget(words_, 1);
        connect(words_, &WordsEdit::typed, this, [this] {
            PinFacts facts = facts_;
            facts.bold = words_->bold();
            facts.rest = words_->words();
            Q_EMIT edited(facts, QStringLiteral("sentence"));
        });
        connect(words_, &WordsEdit::finished, this, [this] { setFocus(); });
        break;
    case PinSign::Turn:
    case PinSign::Acts:
    case PinSign::Goals:
        rows.addWidget(says_ = plainLabel("pinSays", inside, true), 1);
        says_->setTextFormat(Qt::RichText);
        says_->setTextInteractionFlags(Qt::NoTextInteraction);
        says_->setAlignment(Qt::AlignTop);
        break;
    }
    for (WordsEdit* field : inside->findChildren<WordsEdit*>())
        connect(field, &WordsEdit::entered, this, [this, field] {
            if (!chosen_) Q_EMIT chosen();
            static_cast<QScrollArea*>(body_)->ensureWidgetVisible(field, 0, 0);
        });
}

void PinCard::setFacts(const PinFacts& facts, lessons::Language language, bool chosen) {
    facts_ = facts;
    language_ = language;
    chosen_ = chosen;
    if (question_) {
        question_->setQuestion(facts.question, language, chosen);
        question_->sentence()->setSentence(facts.bold, facts.rest, language);
    } else if (facts.sign == PinSign::Hint) {
        words_->setWords(facts.rest, language);
        words_->setInvitation(tr("First say where to look, then why, then what to do."));
    } else if (words_) {
        words_->setSentence(facts.bold, facts.rest, language);
        words_->setInvitation(facts.sign == PinSign::Begin ? tr("An opening sentence, if you like")
                                                           : tr("What should the class notice?"));
    } else {
        const auto html = [](const lessons::Words& words) {
            return toQString(words.en).toHtmlEscaped();
        };
        QString rows;
        for (const PinFacts::Act& act : facts.acts)
            rows +=
                QStringLiteral("<tr><td style=\"font-family:'JetBrains Mono'; color:%1\">"
                               "%2&nbsp;</td><td>%3</td></tr>")
                    .arg(panelColour(Tone::InkSoft).name(), act.clock, act.text.toHtmlEscaped());
        says_->setText(rows.isEmpty()
                           ? QStringLiteral("<span style=\"font-weight:600\">%1</span> %2")
                                 .arg(html(facts.bold), html(facts.rest))
                           : "<table cellspacing=\"1\">" + rows + "</table>");
    }
    clock_->setText(facts.clock);
    trouble_->setText(facts.trouble);
    link_->setText(menuAsIs(facts.foot));
    remove_->setAccessibleName(tr("Remove this marker"));
    remove_->setToolTip(tr("Remove this marker (Delete)"));
    setAccessibleDescription(facts.trouble + ' ' + facts.foot);
    showShape();
    update();
}

void PinCard::setShape(bool oneLine, bool withFoot) {
    if (oneLine == oneLine_ && withFoot == withFoot_) return;
    oneLine_ = oneLine;
    withFoot_ = withFoot;
    showShape();
}

void PinCard::showShape() {
    const bool link = facts_.sign == PinSign::Acts || facts_.sign == PinSign::Hint;
    if (oneLine_ && isAncestorOf(window()->focusWidget())) setFocus();
    layout()->setContentsMargins(10, oneLine_ ? 0 : 7, 8, oneLine_ ? 0 : 6);
    body_->setVisible(!oneLine_);
    clock_->setVisible(!oneLine_);
    trouble_->setVisible(!oneLine_ && !facts_.trouble.isEmpty());
    foot_->setVisible(!oneLine_ && !link && withFoot_);
    link_->setVisible(!oneLine_ && link && !facts_.foot.isEmpty());
    remove_->setVisible(chosen_ && !oneLine_ && facts_.removable);
    showHead();
}

// A card of one line has its own words in the place of its title.
void PinCard::showHead() {
    const lessons::Words& lead = question_ ? facts_.question.text : facts_.bold;
    const QString words =
        says_ ? QString() : toQString((lead.empty() ? facts_.rest : lead).in(language_));
    const QString title = oneLine_ && !words.isEmpty() ? words : facts_.title;
    layout()->activate();
    title_->setText(title_->fontMetrics().elidedText(title, Qt::ElideRight, title_->width()));
    foot_->setText(foot_->fontMetrics().elidedText(facts_.foot, Qt::ElideRight, width() - 20));
    setAccessibleName(QStringList{facts_.title, facts_.clock, words}.join(' '));
    const QString tip = QStringList{accessibleName(), facts_.trouble, facts_.foot}.join('\n');
    setToolTip(paragraphAsIs(tip.trimmed().replace("\n\n", "\n")));
}

int PinCard::leastWidth() const {
    const int head = title_->fontMetrics().horizontalAdvance(facts_.title + facts_.clock) +
                     scaled(chosen_ ? 80 : 60);
    switch (facts_.sign) {
    case PinSign::Question: return scaled(chosen_ ? 440 : 216);
    case PinSign::Acts: return scaled(240);
    case PinSign::Goals: return std::max(head, scaled(130));
    default: return std::max(head, scaled(chosen_ && words_ ? 230 : 170));
    }
}

void PinCard::typeOver() {
    if (question_) return question_->typeOver();
    words_ ? words_->typeOver() : setFocus();
}

void PinCard::resizeEvent(QResizeEvent*) {
    showHead();
}

void PinCard::paintEvent(QPaintEvent*) {
    SmoothPainter p(this);
    const bool troubled = !facts_.trouble.isEmpty();
    const double pen = chosen_ || troubled || hasFocus() ? 2 : 1;
    p.setPen(QPen(panelColour(hasFocus() ? Tone::Leader
                              : chosen_  ? Tone::Ink
                              : troubled ? Tone::Failed
                                         : Tone::Border),
                  pen, troubled ? Qt::DashLine : Qt::SolidLine));
    p.drawRoundedRect(QRectF(rect()).adjusted(pen / 2, pen / 2, -pen / 2, -pen / 2), 11, 11);
}

// Letters that follow the click must not act as commands. A folded card has to open first.
void PinCard::mousePressEvent(QMouseEvent*) {
    const bool wasFolded = oneLine_;
    Q_EMIT chosen();
    if (WordsEdit* field = findChild<WordsEdit*>(); field && wasFolded)
        QTimer::singleShot(0, field, qOverload<>(&QWidget::setFocus));
}

void PinCard::focusInEvent(QFocusEvent* event) {
    QFrame::focusInEvent(event);
    const bool byKey =
        event->reason() == Qt::TabFocusReason || event->reason() == Qt::BacktabFocusReason;
    if (byKey && !chosen_) Q_EMIT chosen();
}

void PinCard::keyPressEvent(QKeyEvent* event) {
    const int key = event->key();
    if (event->modifiers() & Qt::ControlModifier && (key == Qt::Key_Left || key == Qt::Key_Right))
        return Q_EMIT stepWanted(key == Qt::Key_Left ? -1 : 1);
    if (key == Qt::Key_Escape) return Q_EMIT left();
    if (commandKeyOf(*event) == Qt::Key_Delete && facts_.removable) return Q_EMIT removeWanted();
    if (!isEnterKey(key) && key != Qt::Key_F2) return event->ignore();
    Q_EMIT chosen();
    typeOver();
}

} // namespace maqueta::views
