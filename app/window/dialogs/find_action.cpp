#include "app/window/dialogs/find_action.h"

#include "views/chrome/widgets.h"

#include <QKeyEvent>

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr int boxWidth = 520;
constexpr int mostShown = 200;
constexpr int rowsSeen = 11;
constexpr int midWord = 100; // Letters that begin no word fit so much worse.

// Without accents: "eleccion" finds "Elección de líder".
QString withoutAccents(const QString& text) {
    QString out = text.normalized(QString::NormalizationForm_D);
    out.removeIf([](QChar c) { return c.category() == QChar::Mark_NonSpacing; });
    return out;
}

} // namespace

int fitness(const QString& letters, const QString& called) {
    const QString name = withoutAccents(called);
    int total = 0;
    for (const QString& word : withoutAccents(letters).split(' ', Qt::SkipEmptyParts)) {
        qsizetype best = -1;
        for (qsizetype at = name.indexOf(word, 0, Qt::CaseInsensitive); at >= 0;
             at = name.indexOf(word, at + 1, Qt::CaseInsensitive)) {
            const bool begins = at == 0 || !name[at - 1].isLetterOrNumber();
            const qsizetype cost = at + (begins ? 0 : midWord);
            if (best < 0 || cost < best) best = cost;
        }
        if (best < 0) return -1;
        total += static_cast<int>(best);
    }
    return total;
}

FindAction::FindAction(std::vector<Findable> all, const QString& prompt, QWidget* window)
    : QFrame(window, Qt::Popup | Qt::FramelessWindowHint)
    , all_(std::move(all))
    , listed_(all_.size())
    , letters_(new QLineEdit(this))
    , list_(new QListWidget(this)) {
    views::setPanelName(this, "popover");
    setAttribute(Qt::WA_DeleteOnClose);
    views::newColumn(this, {10, 10, 10, 10}, views::usualSpacing, {letters_, list_});
    letters_->setPlaceholderText(prompt);
    letters_->setAccessibleName(prompt);
    list_->setAccessibleName(tr("What was found"));
    list_->setFocusPolicy(Qt::NoFocus);
    list_->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff); // what is long is elided
    letters_->installEventFilter(this);
    connect(letters_, &QLineEdit::textChanged, this, &FindAction::match);
    connect(letters_, &QLineEdit::returnPressed, this, &FindAction::run);
    connect(list_, &QListWidget::itemClicked, this, &FindAction::run);
    match({});
    const int row = std::max(24, list_->sizeHintForRow(0));
    resize(boxWidth, 76 + rowsSeen * row);
    move(window->mapToGlobal(QPoint((window->width() - boxWidth) / 2, 60)));
    show();
    letters_->setFocus();
}

void FindAction::match(const QString& letters) {
    std::vector<std::pair<int, std::size_t>> found;
    all_.resize(listed_);
    if (source_ && !letters.isEmpty())
        for (Findable& one : source_(letters)) all_.push_back(std::move(one));
    for (std::size_t i = 0; i < all_.size(); ++i) {
        const Findable& one = all_[i];
        const int fit = fitness(letters, one.name + ' ' + one.keywords);
        if (one.name.compare(letters, Qt::CaseInsensitive) == 0)
            found.emplace_back(-2, i);
        else if (!letters.isEmpty() &&
                 one.keywords.split(' ').contains(letters, Qt::CaseInsensitive))
            found.emplace_back(-1, i);
        else if (i >= listed_) // It keeps the source's order, behind the words that begin so.
            found.emplace_back(midWord - 1, i);
        else if (fit >= 0)
            found.emplace_back(fit, i);
    }
    if (found.empty() && fallback_) {
        found.emplace_back(0, all_.size());
        all_.push_back(fallback_(letters));
    }
    std::ranges::stable_sort(found, {}, &std::pair<int, std::size_t>::first);
    list_->clear();
    for (const auto& [fit, i] : found) {
        if (list_->count() >= mostShown) break;
        const QString detail = all_[i].detail.isEmpty() ? QString() : "    " + all_[i].detail;
        auto* item = new QListWidgetItem(all_[i].name + detail, list_);
        item->setData(Qt::UserRole, QVariant::fromValue<qulonglong>(i));
        if (!all_[i].run) item->setFlags(Qt::NoItemFlags);
    }
    if (found.empty()) {
        auto* none = new QListWidgetItem(tr("No matches."), list_);
        none->setFlags(Qt::NoItemFlags);
        return;
    }
    list_->setCurrentRow(0);
}

void FindAction::run() {
    const QListWidgetItem* item = list_->currentItem();
    if (!item || !item->flags().testFlag(Qt::ItemIsEnabled)) return;
    const auto act = all_[item->data(Qt::UserRole).toULongLong()].run;
    close();
    act();
}

bool FindAction::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::KeyPress) {
        auto* key = static_cast<QKeyEvent*>(event);
        const int by = key->key() == Qt::Key_Down ? 1 : key->key() == Qt::Key_Up ? -1 : 0;
        if (by != 0) {
            list_->setCurrentRow(std::clamp(list_->currentRow() + by, 0, list_->count() - 1));
            return true;
        }
    }
    return QFrame::eventFilter(watched, event);
}

} // namespace maqueta::app
