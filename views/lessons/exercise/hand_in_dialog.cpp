#include "views/lessons/exercise/hand_in_dialog.h"

#include "lessons/exercise/hand_in.h"
#include "views/chrome/widgets.h"
#include "views/style/fonts.h"

#include <QDialogButtonBox>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace maqueta::views {

HandInDialog::HandInDialog(const QString& name, QWidget* parent)
    : QDialog(parent)
    , standing_(newNamed<QLabel>("heading", this))
    , holds_(newNamed<QLabel>("soft", this))
    , name_(new QLineEdit(this)) {
    setWindowTitle(tr("Submit"));
    for (QLabel* label : {standing_, holds_}) {
        label->setTextFormat(Qt::PlainText);
        label->setWordWrap(true);
        label->setFixedWidth(scaled(420));
    }
    name_->setMaxLength(int(lessons::longestName));
    name_->setText(name);
    name_->selectAll();
    auto* asks = new QLabel(tr("Your &name"), this);
    asks->setBuddy(name_);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Cancel, this);
    QPushButton* save = buttons->addButton(tr("Save the file…"), QDialogButtonBox::AcceptRole);
    save->setDefault(true);
    const auto offer = [this, save] { save->setEnabled(!this->name().isEmpty()); };
    offer();
    connect(name_, &QLineEdit::textChanged, this, offer);
    connect(buttons, &QDialogButtonBox::accepted, this, &QDialog::accept);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::reject);
    auto* column = newColumn(this, {20, 18, 20, 16}, 10);
    column->setSizeConstraint(QLayout::SetFixedSize);
    for (QWidget* widget : std::initializer_list<QWidget*>{standing_, asks, name_, holds_, buttons})
        column->addWidget(widget);
}

QString HandInDialog::name() const {
    return name_->text().simplified();
}

void HandInDialog::setState(const ExerciseState& state) {
    QStringList said{tr("Goals that are met: %1 of %2.").arg(state.met()).arg(state.goals.size())};
    if (state.broken() > 0)
        said << tr("It is not solved. Rules that were broken: %1.").arg(state.broken());
    if (state.trying) said << tr("A goal is still being tried on copies.");
    if (state.actsAhead)
        said << tr("You have gone back in time: what you did after this moment does not count.");
    if (state.tooLong)
        said << tr(
            "This try is longer than six hours of the cluster's time, and cannot be checked. "
            "Go back to an earlier moment.");
    standing_->setText(said.join(' '));
    holds_->setText(
        tr("The file holds your name, the exercise, all that you did and typed in the cluster with "
           "your earlier tries, your answers, and the hints that you opened (%1 of %2). This "
           "branch "
           "counts, up to the moment that you see. Nothing is sent: you give the file to your "
           "teacher.")
            .arg(state.hints.size())
            .arg(state.allHints));
}

} // namespace maqueta::views
