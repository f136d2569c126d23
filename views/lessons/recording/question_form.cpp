#include "views/lessons/recording/question_form.h"

#include "views/chrome/widgets.h"
#include "views/lessons/goal_marks.h"
#include "views/lessons/recording/pin_signs.h"
#include "views/style/as_is.h"
#include "views/style/drawing.h"

namespace maqueta::views {
namespace {

class RightAnswerButton final : public QToolButton {
public:
    explicit RightAnswerButton(QWidget* parent) : QToolButton(parent) {
        setCheckable(true);
        setClickable(this);
    }
    QSize sizeHint() const override { return {scaled(20), scaled(20)}; }
    QSize minimumSizeHint() const override { return sizeHint(); }

protected:
    void paintEvent(QPaintEvent*) override {
        SmoothPainter p(this);
        Drawing d(p, panelLook());
        const QPointF centre = QRectF(rect()).center();
        if (isChecked()) return drawGoalSign(d, centre, scaled(8), {GoalSign::Shape::Met});
        d.dot(centre, scaled(7), d(Tone::Panel), d(Tone::InkFaint), 1.4);
    }
};

} // namespace

QuestionForm::QuestionForm(QWidget* parent)
    : QWidget(parent), text_(new WordsEdit("boldInPlace", this)) {
    auto* asked = newColumn({text_}, 0);
    for (std::size_t i = 0; i < rows_.size(); ++i) asked->addWidget((rows_[i] = makeRow(i)).all);
    asked->addWidget(add_ = namedButton("underlined", this), 0, Qt::AlignLeft);
    asked->addStretch(1);
    after_ = new QWidget(this);
    newColumn(after_, {}, 2,
              {why_ = new WordsEdit("inPlace", after_), then_ = plainLabel("aside", after_, true),
               sentence_ = new WordsEdit("inPlace", after_), Stretch{1}});
    newRow(this, {}, 10, {{asked, 5}, {after_, 4}});

    connect(text_, &WordsEdit::typed, this, [this] {
        question_.text = text_->words();
        Q_EMIT edited(QStringLiteral("question"));
    });
    connect(why_, &WordsEdit::typed, this, [this] {
        question_.why = why_->words();
        Q_EMIT edited(QStringLiteral("why"));
    });
    connect(sentence_, &WordsEdit::typed, this,
            [this] { Q_EMIT edited(QStringLiteral("sentence")); });
    connect(add_, &QToolButton::clicked, this, [this] {
        if (question_.answers.size() >= rows_.size()) return;
        question_.answers.emplace_back();
        const Row& row = rows_[question_.answers.size() - 1];
        text_->setFocus(); // The button may go.
        Q_EMIT edited({});
        row.text->typeOver();
    });
    for (WordsEdit* field : findChildren<WordsEdit*>())
        connect(field, &WordsEdit::finished, this,
                [this, field](bool accepted) { accepted ? goOnFrom(field) : Q_EMIT finished(); });
}

QuestionForm::Row QuestionForm::makeRow(std::size_t index) {
    auto* all = new QWidget(this);
    const Row row{all, new RightAnswerButton(all), new WordsEdit("inPlace", all),
                  namedButton("cross", all)};
    row.remove->setText("×");
    newRow(all, {}, 3,
           {{row.right, 0, Qt::AlignTop}, {row.text, 1}, {row.remove, 0, Qt::AlignTop}});
    connect(row.right, &QToolButton::clicked, this, [this, index] {
        for (std::size_t i = 0; i < question_.answers.size(); ++i)
            question_.answers[i].right = i == index;
        Q_EMIT edited({});
    });
    connect(row.text, &WordsEdit::typed, this, [this, index] {
        if (index >= question_.answers.size()) return;
        question_.answers[index].text = rows_[index].text->words();
        Q_EMIT edited(QStringLiteral("answer %1").arg(index));
    });
    connect(row.remove, &QToolButton::clicked, this, [this, index] {
        const bool right = question_.answers[index].right;
        question_.answers.erase(question_.answers.begin() + std::ptrdiff_t(index));
        question_.answers.front().right |= right;
        text_->setFocus();
        Q_EMIT edited({});
    });
    return row;
}

void QuestionForm::goOnFrom(const WordsEdit* field) {
    const QList<WordsEdit*> fields = findChildren<WordsEdit*>();
    for (WordsEdit* next : fields.mid(fields.indexOf(field) + 1))
        if (next->isVisible()) return next->typeOver();
    Q_EMIT finished();
}

void QuestionForm::setQuestion(const lessons::Question& question, lessons::Language language,
                               bool open) {
    question_ = question;
    text_->setWords(question.text, language);
    text_->setInvitation(tr("What should the class predict?"));
    why_->setWords(question.why, language);
    why_->setInvitation(tr("Why is the ticked answer right?"));
    then_->setText(tr("Then the cluster shows it:"));
    sentence_->setInvitation(tr("What should the class notice?"));
    add_->setText(tr("Add an answer"));
    add_->setVisible(open && question.answers.size() < rows_.size());
    after_->setVisible(open);
    for (std::size_t i = 0; i < rows_.size(); ++i) {
        const Row& row = rows_[i];
        row.all->setVisible(i < question.answers.size());
        if (i >= question.answers.size()) continue;
        row.text->setWords(question.answers[i].text, language);
        row.text->setInvitation(tr("Answer %1").arg(i + 1));
        row.right->setChecked(question.answers[i].right);
        row.right->setAccessibleName(tr("Answer %1 is the right one").arg(i + 1));
        row.right->setToolTip(shownAsIs(row.right->accessibleName()));
        row.remove->setAccessibleName(tr("Remove answer %1").arg(i + 1));
        row.remove->setToolTip(shownAsIs(row.remove->accessibleName()));
        row.remove->setVisible(open && question.answers.size() > 2);
    }
}

} // namespace maqueta::views
