#include "app/window/dialogs/glossary_box.h"

#include "app/window/dialogs/common.h"
#include "app/window/dialogs/find_action.h"
#include "views/style/fonts.h"

#include <QKeyEvent>

#include <limits>

namespace maqueta::app {
namespace {

// The smaller the better, and -1 does not fit. A word counts before what is said of it.
int fitnessOfTerm(const QString& letters, const views::Term& term) {
    if (term.word.compare(letters.trimmed(), Qt::CaseInsensitive) == 0) return 0;
    const QString names = term.word + ' ' + term.plain + ' ' + term.inEnglish;
    if (const int fit = fitness(letters, names); fit >= 0) return 1 + fit;
    return fitness(letters, names + ' ' + term.says) < 0 ? -1 : 10'000;
}

} // namespace

GlossaryBox::GlossaryBox(const cluster::Picture& picture, QWidget* parent)
    : QDialog(parent, Qt::Tool)
    , picture_(picture)
    , terms_(views::glossary())
    , search_(searchField(tr("Search a word"), this))
    , words_(views::newNamed<QTreeWidget>("glossaryWords", this))
    , title_(views::newNamed<QLabel>("sideTitle", this))
    , plain_(views::newNamed<QLabel>("soft", this))
    , says_(views::plainLabel("says", this, true)) {
    setWindowTitle(tr("Glossary"));
    resizeDialog(this, 460, 520);
    QBoxLayout* rows = setUpDialog(this, "glossary", 4, {16, 14, 16, 14});
    rows->addWidget(search_);
    rows->addSpacing(4);
    rows->addWidget(words_, 1);
    rows->addSpacing(10);
    views::addItems(rows, {title_, plain_, says_, closeButton(this, false)});
    words_->setAccessibleName(tr("Words"));
    words_->setColumnCount(2);
    words_->setHeaderHidden(true);
    words_->setRootIsDecorated(false);
    words_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    says_->setTextInteractionFlags(Qt::TextSelectableByMouse);
    says_->setMinimumHeight(views::scaled(72));
    says_->setAlignment(Qt::AlignTop);
    for (const views::Term& term : terms_)
        (new QTreeWidgetItem(words_, {term.word, term.plain}))
            ->setFont(0, views::panelFont(13, views::semiBold));
    words_->resizeColumnToContents(0);
    connect(search_, &QLineEdit::textChanged, this, &GlossaryBox::filter);
    connect(words_, &QTreeWidget::currentItemChanged, this, &GlossaryBox::tell);
    connect(this, &QDialog::finished, this, [this] { Q_EMIT lit({}); });
    filter({});
}

std::vector<Findable> GlossaryBox::findables(const std::function<GlossaryBox*()>& open) {
    std::vector<Findable> all;
    for (const views::Term& term : views::glossary())
        all.push_back({tr("In the glossary: %1").arg(term.word), term.plain,
                       [open, word = term.word] {
                           if (GlossaryBox* box = open()) box->search_->setText(word);
                       },
                       // As one word it never outranks an action that has it as a keyword.
                       QString(term.plain + ' ' + term.inEnglish).replace(' ', '_')});
    return all;
}

// The arrows walk through the words while a person types.
void GlossaryBox::keyPressEvent(QKeyEvent* event) {
    const bool down = event->key() == Qt::Key_Down;
    if (!down && event->key() != Qt::Key_Up) return QDialog::keyPressEvent(event);
    const QTreeWidgetItem* now = words_->currentItem();
    if (QTreeWidgetItem* next = down ? words_->itemBelow(now) : words_->itemAbove(now))
        words_->setCurrentItem(next);
}

void GlossaryBox::filter(const QString& letters) {
    QTreeWidgetItem* best = nullptr;
    int bestFit = std::numeric_limits<int>::max();
    for (int i = 0; i < terms_.size(); ++i) {
        const int fit = fitnessOfTerm(letters, terms_[i]);
        words_->topLevelItem(i)->setHidden(fit < 0);
        if (fit < 0 || fit >= bestFit) continue;
        best = words_->topLevelItem(i);
        bestFit = fit;
    }
    words_->setCurrentItem(best);
    words_->scrollToItem(best);
}

void GlossaryBox::tell(QTreeWidgetItem* item) {
    const views::Term term = terms_.value(words_->indexOfTopLevelItem(item));
    title_->setText(term.word);
    plain_->setText(term.plain);
    says_->setText(item ? term.says : tr("No such word."));
    Q_EMIT lit(item ? views::partsCalled(term.word, picture_) : QVector<views::Part>{});
}

} // namespace maqueta::app
