#include "views/lessons/question_bar.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/lessons/lesson_words.h"
#include "views/style/announce.h"
#include "views/style/as_is.h"

#include <QEvent>

namespace maqueta::views {

QuestionBar::QuestionBar(QWidget* parent)
    : QWidget(parent), row_(newRow(this, {22, 4, 14, 8}, 10)), skip_(newButton("skip", this)) {
    setPanelName(this, "questionBar");
    row_->addWidget(skip_);
    connect(skip_, &QToolButton::clicked, this, &QuestionBar::skipped);
    parent->installEventFilter(this);
    hide();
}

bool QuestionBar::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) settle();
    return QWidget::eventFilter(watched, event);
}

// The answers are as large as the caption, unless they are too long for one row.
void QuestionBar::settle() {
    constexpr int leastPx = 11;
    setGeometry(parentWidget()->rect());
    raise();
    for (int px = int(0.38 * height()); px >= leastPx; --px) {
        for (QToolButton* button : std::as_const(buttons_)) {
            button->setStyleSheet(QStringLiteral("font-size: %1px").arg(px));
            button->ensurePolished();
        }
        row_->invalidate();
        if (row_->sizeHint().width() <= width()) return;
    }
}

void QuestionBar::setAnswers(const QVector<LessonAnswer>& answers) {
    if (std::exchange(answers_, answers) == answers) return;
    qDeleteAll(std::exchange(buttons_, {}));
    skip_->setText(tr("Show"));
    skip_->setToolTip(tr("Show the answer"));
    for (int i = 0; i < answers.size(); ++i) {
        const QString letter = letterOf(std::size_t(i));
        QToolButton* button = buttons_.emplace_back(newButton("answer", this));
        button->setText(letter + QStringLiteral("   ") + menuAsIs(answers[i].text));
        button->setShortcut(QKeySequence(letter));
        button->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Expanding);
        row_->insertWidget(i, button);
        button->show(); // It counts when the bar is measured.
        connect(button, &QToolButton::clicked, this, [this, i] { Q_EMIT answered(i); });
    }
    setVisible(!answers.isEmpty());
    settle();

    // Queued, so that they follow the question, which is the caption.
    QStringList choices;
    for (int i = 0; i < answers.size(); ++i)
        choices << letterOf(std::size_t(i)) + QStringLiteral(": ") + answers[i].text;
    QMetaObject::invokeMethod(
        this, [this, choices] { announce(*this, choices.join(". ")); }, Qt::QueuedConnection);
}

int QuestionBar::answerAt(const Part& part) const {
    if (!part) return -1;
    for (int i = 0; i < answers_.size(); ++i) {
        const Part& answer = answers_[i].part;
        // A chip on the card that is meant is the card.
        if (answer && (answer == part ||
                       (answer.kind == Part::Kind::Machine && answer.machine == part.machine)))
            return i;
    }
    return -1;
}

} // namespace maqueta::views
