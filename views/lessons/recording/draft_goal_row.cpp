#include "views/lessons/recording/draft_goal_row.h"

#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"
#include "views/style/system_keys.h"

#include <QKeyEvent>

namespace maqueta::views {

DraftGoalRow::DraftGoalRow(QWidget* parent)
    : QFrame(parent)
    , words_(new WordsEdit("inPlace", this))
    , note_(plainLabel("aside", this))
    , remove_(namedButton("cross", this)) {
    setFocusPolicy(Qt::ClickFocus);
    remove_->setText("×");
    note_->setIndent(2);
    note_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Fixed);
    auto* texts = newColumn({words_, note_}, 0);
    auto* row = newRow(this, {2, 1, 2, 3}, 7);
    row->addWidget(new SignBox(
        26, [this](QPainter& p, const QRectF& box) { paintSign(p, box); }, this));
    row->addLayout(texts, 1);
    row->addWidget(remove_);
    connect(words_, &WordsEdit::typed, this, [this] {
        lessons::Words words = facts_.words;
        const auto which =
            language_ == lessons::Language::Spanish ? &lessons::Words::es : &lessons::Words::en;
        words.*which = words_->words().*which;
        Q_EMIT typed(words);
    });
    connect(words_, &WordsEdit::entered, this, &DraftGoalRow::entered);
    connect(words_, &WordsEdit::finished, this, [this] {
        setFocus();
        setFacts(facts_, language_);
    });
    connect(remove_, &QToolButton::clicked, this, &DraftGoalRow::removeWanted);
}

void DraftGoalRow::setFacts(const Facts& facts, lessons::Language language) {
    facts_ = facts;
    language_ = language;
    lessons::Words shown = facts.words;
    // Somebody who has emptied the field is about to type.
    if (shown.empty() && !(words_->hasFocus() && words_->document()->isEmpty()))
        (windowLanguage() == lessons::Language::Spanish ? shown.es : shown.en) =
            facts.own.toStdString();
    words_->setWords(shown, language);
    words_->setInvitation(facts.own);
    words_->setReadOnly(facts.offered);
    note_->setText(facts.note);
    remove_->setVisible(!facts.offered);
    const QString removes =
        facts.number > 0 ? tr("Remove goal %1").arg(facts.number) : tr("Remove this rule");
    remove_->setToolTip(shownAsIs(removes));
    remove_->setAccessibleName(removes);
    update();
}

void DraftGoalRow::paintSign(QPainter& p, const QRectF& box) const {
    if (facts_.number == 0)
        return paintPinSign(p, PinSign::Turn, box.center(), box.width() * 0.8,
                            panelColour(Tone::Ink));
    const Look look{.theme = panelTheme(), .letters = boxScale()};
    Drawing d(p, look);
    drawGoalSign(d, box.center(), box.width() / 2 - 1.5,
                 {facts_.offered ? GoalSign::Shape::Open : GoalSign::Shape::Solid, facts_.number});
}

void DraftGoalRow::paintEvent(QPaintEvent*) {
    if (!facts_.offered && !hasFocus()) return;
    SmoothPainter p(this);
    fillRounded(p, rect(), 9, panelColour(Tone::Hover));
}

void DraftGoalRow::keyPressEvent(QKeyEvent* event) {
    if (commandKeyOf(*event) == Qt::Key_Delete) return Q_EMIT removeWanted();
    event->ignore();
}

} // namespace maqueta::views
