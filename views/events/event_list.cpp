#include "views/events/event_list.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/events/cause_chain.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/tables.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <QEvent>
#include <QHeaderView>
#include <QScrollBar>

#include <algorithm>

namespace maqueta::views {

namespace {

constexpr int roomForCauses = 760;
constexpr int roomForFilter = 145;

// What a part does again and again until something changes.
bool isRoutine(const cluster::Beat& beat) {
    using cluster::BeatKind;
    return beat.kind == BeatKind::RequestRepeated || beat.kind == BeatKind::BackOff ||
           (beat.kind == BeatKind::ProcessCrashed && beat.get(cluster::field::again));
}

} // namespace

void EventModel::setBeats(Beats beats, Captions captions,
                          const std::map<std::uint32_t, QString>& machines) {
    beginResetModel();
    beats_ = std::move(beats);
    captions_ = std::move(captions);
    machines_ = machines;
    findMatches();
    endResetModel();
}

void EventModel::setFilter(const QString& words) {
    beginResetModel();
    filter_ = words;
    findMatches();
    endResetModel();
}

void EventModel::findMatches() {
    rows_.clear();
    if (!beats_) return;
    std::map<std::pair<std::uint32_t, std::string_view>, std::size_t> last; // row of a part's beat
    const QStringList words = filter_.split(' ', Qt::SkipEmptyParts);
    for (std::size_t i = beats_->size(); i-- > 0;) {
        const bool fits = std::ranges::all_of(words, [&](const QString& word) {
            for (int column = 1; column < 4; ++column)
                if (cell(i, column).contains(word, Qt::CaseInsensitive)) return true;
            return false;
        });
        if (!fits) continue;
        const cluster::Beat& beat = (*beats_)[i];
        const auto [later, first] =
            last.try_emplace({beat.process.value, beat.object}, rows_.size());
        if (!first && isRoutine(beat) && (*beats_)[rows_[later->second].beat].kind == beat.kind) {
            ++rows_[later->second].times;
            continue;
        }
        later->second = rows_.size();
        rows_.push_back({.beat = static_cast<std::uint32_t>(i)});
    }
}

const cluster::Beat* EventModel::beat(int row) const {
    return row >= 0 && row < rowCount() ? &(*beats_)[rows_[static_cast<std::size_t>(row)].beat]
                                        : nullptr;
}

int EventModel::rowAt(sim::Time at) const {
    for (int row = 0; row < rowCount(); ++row)
        if (beat(row)->at <= at) return row;
    return -1;
}

int EventModel::rowCount(const QModelIndex& parent) const {
    return parent.isValid() ? 0 : static_cast<int>(rows_.size());
}

// What the strip said from this beat to the next one.
QString EventModel::captionsOf(std::size_t beat) const {
    QString out;
    if (!captions_) return out;
    const auto before = [](const auto& caption, cluster::RecordSeq seq) {
        return caption.first < seq;
    };
    const cluster::RecordSeq from = (*beats_)[beat].seq;
    auto said = std::lower_bound(captions_->begin(), captions_->end(), from, before);
    for (; said != captions_->end(); ++said) {
        if (beat + 1 < beats_->size() && said->first >= (*beats_)[beat + 1].seq) break;
        out += "   “" + said->second + "”";
    }
    return out;
}

QString EventModel::cell(std::size_t beat, int column) const {
    const cluster::Beat& b = (*beats_)[beat];
    switch (column) {
    case 0: return clockLabel(b.at, 3);
    case 1: return beatPart(b);
    case 2: {
        if (const std::string_view writer = b.get(cluster::field::writer); !writer.empty())
            return toQString(std::string(writer));
        const auto name = machines_.find(b.machine.value);
        return name == machines_.end() ? QString() : name->second;
    }
    default: return beatSentence(b) + captionsOf(beat);
    }
}

QVariant EventModel::data(const QModelIndex& index, int role) const {
    const cluster::Beat* b = beat(index.row());
    if (!b) return {};
    if (role == Qt::DisplayRole || role == Qt::ToolTipRole) {
        const Row& row = rows_[static_cast<std::size_t>(index.row())];
        QString text = cell(row.beat, index.column());
        if (row.times > 1 && index.column() == 3)
            text = tr("%1 (%2 times)").arg(text, QString::number(row.times));
        return role == Qt::ToolTipRole ? shownAsIs(text) : text;
    }
    if (role == Qt::FontRole && index.column() == 0) return monoLetters();
    return {};
}

QVariant EventModel::headerData(int section, Qt::Orientation orientation, int role) const {
    if (orientation != Qt::Horizontal || role != Qt::DisplayRole) return {};
    const QString names[] = {tr("Time"), tr("Part"), tr("Where"), tr("What")};
    return names[section];
}

EventList::EventList(QWidget* parent)
    : QWidget(parent)
    , model_(new EventModel(this))
    , table_(new QTableView(this))
    , filter_(new QLineEdit(this))
    , heading_(newNamed<QLabel>("heading", this))
    , chain_(new QScrollArea(this))
    , both_(new QBoxLayout(QBoxLayout::LeftToRight, this)) {
    auto* list = newColumn({filter_, table_}, 4);
    auto* causes = newColumn({heading_, chain_}, 4);
    both_->setContentsMargins(8, 4, 8, 0);
    both_->setSpacing(12);
    both_->addLayout(list, 5);
    both_->addLayout(causes, 2);
    heading_->setText(tr("What led here"));
    chain_->setFrameShape(QFrame::NoFrame);
    scrollVertically(chain_);
    chain_->setAccessibleName(heading_->text());
    filter_->setPlaceholderText(tr("Filter: all parts"));
    filter_->setClearButtonEnabled(true);
    table_->setModel(model_);
    showAsRows(*table_);
    table_->setEditTriggers(QAbstractItemView::NoEditTriggers);
    table_->horizontalHeader()->setStretchLastSection(true);
    table_->setWordWrap(false);
    connect(filter_, &QLineEdit::textChanged, model_, &EventModel::setFilter);
    const auto choose = [this](const QModelIndex& index) {
        if (const cluster::Beat* b = model_->beat(index.row())) Q_EMIT chosen(b->seq);
    };
    connect(table_, &QTableView::clicked, this, choose);
    connect(table_, &QTableView::activated, this, choose);
    connect(table_->selectionModel(), &QItemSelectionModel::currentRowChanged, this,
            &EventList::showChain);
    // A reset drops the current row without a signal.
    connect(model_, &QAbstractItemModel::modelReset, this, &EventList::showChain);
    onStyleChange(this, [this] { showChain(); });
}

void EventList::fitRows() {
    fitToLetters(*table_, {6.4, 11.3, 9.3});
}

void EventList::showEvent(QShowEvent* event) {
    QWidget::showEvent(event);
    fitRows();
}

// A low page is all events. A narrow one has the causes below them, and leaves the machines out.
void EventList::resizeEvent(QResizeEvent* event) {
    QWidget::resizeEvent(event);
    const bool narrow = width() < scaled(roomForCauses);
    both_->setDirection(narrow ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    table_->setColumnHidden(2, narrow);
    const bool room = height() >= roomForFilter;
    filter_->setVisible(room || !filter_->text().isEmpty());
    heading_->setVisible(room);
    table_->horizontalHeader()->setVisible(room);
}

void EventList::showChain() {
    const cluster::Beat* beat = model_->beat(table_->currentIndex().row());
    if (!beat || !shown_) {
        chain_->setWidget(new QWidget);
        return;
    }
    auto* chain = new CauseChain(cluster::causesOf(*shown_, beat->seq));
    chain->setObjectName("page");
    connect(chain, &CauseChain::beatWanted, this, &EventList::chosen);
    chain_->setWidget(chain);
    // The beat itself and what comes right before it are at the end. The chain's height is known
    // only after its layout, which may take several passes.
    QScrollBar* bar = chain_->verticalScrollBar();
    bar->setValue(bar->maximum());
    connect(bar, &QScrollBar::rangeChanged, chain, [bar](int, int end) { bar->setValue(end); });
}

void EventList::changeEvent(QEvent* event) {
    if (event->type() == QEvent::StyleChange) fitRows();
    if (event->type() == QEvent::LanguageChange) {
        filter_->setPlaceholderText(tr("Filter: all parts"));
        Q_EMIT model_->headerDataChanged(Qt::Horizontal, 0, 3);
        model_->setFilter(filter_->text()); // what the rows say has changed, too
        heading_->setText(tr("What led here"));
        chain_->setAccessibleName(heading_->text());
        showChain();
    }
    QWidget::changeEvent(event);
}

void EventList::setBeats(EventModel::Beats beats, EventModel::Captions captions,
                         const std::map<std::uint32_t, QString>& machines, sim::Time at) {
    if (!isVisible()) return;
    if (beats != shown_ || captions != shownCaptions_) {
        shown_ = beats;
        shownCaptions_ = captions;
        model_->setBeats(std::move(beats), std::move(captions), machines);
    }
    const int row = model_->rowAt(at);
    if (row >= 0 && table_->currentIndex().row() != row)
        table_->setCurrentIndex(model_->index(row, 3));
}

} // namespace maqueta::views
