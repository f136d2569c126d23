#include "app/window/dialogs/glossary_box.h"
#include "views/style/fonts.h"

#include <QDialogButtonBox>
#include <QVBoxLayout>

#include <algorithm>

namespace maqueta::app {

GlossaryBox::GlossaryBox(const cluster::Picture& picture, QWidget* parent)
    : QDialog(parent, Qt::Tool)
    , terms_(views::glossary(picture))
    , search_(new QLineEdit(this))
    , names_(new QListWidget(this))
    , says_(new QLabel(this)) {
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("glossary"));
    setWindowTitle(tr("Glossary"));
    resize(views::scaled(280), 460);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(16, 14, 16, 14);
    rows->setSpacing(10);
    rows->addWidget(search_);
    rows->addWidget(names_, 1);
    rows->addWidget(says_);
    auto* buttons = new QDialogButtonBox(QDialogButtonBox::Close, this);
    rows->addWidget(buttons);
    search_->setPlaceholderText(tr("Search a word"));
    search_->setAccessibleName(search_->placeholderText());
    search_->setClearButtonEnabled(true);
    names_->setAccessibleName(tr("Words"));
    says_->setWordWrap(true);
    says_->setMinimumHeight(7 * fontMetrics().lineSpacing());
    says_->setAlignment(Qt::AlignTop);
    for (const views::Term& term : terms_) names_->addItem(term.name);
    connect(buttons, &QDialogButtonBox::rejected, this, &QDialog::close);
    connect(search_, &QLineEdit::textChanged, this, &GlossaryBox::filter);
    connect(names_, &QListWidget::currentRowChanged, this, &GlossaryBox::tell);
    connect(this, &QDialog::finished, this, [this] { Q_EMIT lit({}); });
    names_->setCurrentRow(0);
}

// A word is found by its name or by what is said of it; its name counts first.
void GlossaryBox::filter(const QString& words) {
    int best = -1;
    for (int i = 0; i < names_->count(); ++i) {
        const bool named = terms_[i].name.contains(words, Qt::CaseInsensitive);
        const bool said = named || terms_[i].says.contains(words, Qt::CaseInsensitive);
        names_->item(i)->setHidden(!said);
        if (named && (best < 0 || !terms_[best].name.contains(words, Qt::CaseInsensitive)))
            best = i;
        else if (said && best < 0)
            best = i;
    }
    names_->setCurrentRow(best);
}

void GlossaryBox::tell(int row) {
    says_->setText(row < 0 ? tr("No such word.") : terms_[row].says);
    Q_EMIT lit(row < 0 ? QVector<views::Part>{} : terms_[row].parts);
}

} // namespace maqueta::app
