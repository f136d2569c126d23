#include "views/lessons/results/results_page.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/lessons/lesson_words.h"
#include "views/style/as_is.h"
#include "views/style/texts.h"

#include <QBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QPainter>
#include <QPushButton>
#include <QToolButton>

namespace maqueta::views {
namespace {

constexpr int resultsMargin = 20;

QBoxLayout* resultsRow(std::initializer_list<QWidget*> widgets, QWidget* owner = nullptr) {
    auto* row = newRow(owner, {}, 8);
    for (QWidget* widget : widgets) widget ? row->addWidget(widget) : row->addStretch(1);
    return row;
}

// Shows "10" and "7.5", without zeros at the end.
class PointsBox final : public QDoubleSpinBox {
public:
    using QDoubleSpinBox::QDoubleSpinBox;

    QString textFromValue(double value) const override {
        return locale().toString(value).remove(locale().groupSeparator());
    }
};

} // namespace

ResultsPage::ResultsPage(QWidget* replay, QWidget* parent)
    : QWidget(parent)
    , results_(new ResultsModel(this))
    , main_(new QWidget(this))
    , board_(new QPushButton(main_))
    , hide_(new QPushButton(main_))
    , add_(new QPushButton(main_))
    , csv_(new QPushButton(main_))
    , import_(new QPushButton(main_))
    , maximum_(new PointsBox(main_))
    , title_(new ElidedLabel({}, main_, "resultsTitle"))
    , totals_(new ElidedLabel({}, main_, "soft"))
    , notice_(new MessageBar("resultsNotice", main_))
    , panel_(new HandInPanel(replay, this))
    , foot_(new QWidget(this)) {
    compose();
    connectParts();
    retranslate();
    onStyleChange(this, [this] {
        showLegend();
        place();
    });
    onLanguageChange(this, [this] { retranslate(); });
}

void ResultsPage::compose() {
    setPanelName(this, "resultsPage");
    hide_->setObjectName("hideNames");
    hide_->setCheckable(true);
    add_->setObjectName("addHandIns");
    csv_->setObjectName("saveCsv");
    import_->setObjectName("saveToImport");
    maximum_->setObjectName("maximumGrade");
    maximum_->setRange(1, lessons::largestMaximum);
    maximum_->setValue(results_->maximum());
    maximum_->setButtonSymbols(QAbstractSpinBox::NoButtons);
    head_ = resultsRow({});
    titles_ = resultsRow({title_, totals_, nullptr});
    QBoxLayout* left = resultsRow({board_});
    left->addLayout(titles_, 1);
    head_->addLayout(left, 1);
    head_->addLayout(resultsRow({hide_, add_, maximum_, csv_, import_}));

    QBoxLayout* cards = resultsRow({});
    for (TroubleCard*& card : cards_) cards->addWidget(card = new TroubleCard(main_), 1);
    table_ = new ResultsTable(results_, main_);
    setFocusProxy(table_);

    legend_ = new QWidget(main_);
    QBoxLayout* legend = resultsRow({}, legend_);
    legend->setSpacing(3);
    for (std::size_t i = 0; i < signs_.size(); ++i) {
        legend->addWidget(signs_[i] = new QLabel(legend_));
        legend->addWidget(signNames_[i] = new ElidedLabel({}, legend_, "small"));
        legend->addSpacing(10);
    }
    legend->addStretch(1);
    legend->addWidget(order_ = newNamed<QToolButton>("small", legend_));
    order_->setPopupMode(QToolButton::InstantPopup);
    order_->setMenu(new QMenu(order_));

    auto* rows = new QVBoxLayout(main_);
    rows->setSizeConstraint(QLayout::SetNoConstraint);
    rows->setContentsMargins(resultsMargin, 12, resultsMargin, 4);
    rows->setSpacing(8);
    addItems(rows, {head_, notice_, cards, {table_, 1}, legend_});

    foot_->setObjectName("resultsFoot");
    for (ElidedLabel** label : {&handIns_, &exercise_, &keys_})
        *label = new ElidedLabel({}, foot_, "small");
    for (QToolButton** button : {&otherClass_, &otherExercise_}) {
        *button = new QToolButton(foot_);
        (*button)->setObjectName("link");
    }
    QBoxLayout* foot =
        resultsRow({handIns_, otherClass_, exercise_, otherExercise_, nullptr, keys_}, foot_);
    foot->setSizeConstraint(QLayout::SetNoConstraint);
    foot->setContentsMargins(12, 3, 12, 2);
}

void ResultsPage::connectParts() {
    connect(board_, &QPushButton::clicked, this, &ResultsPage::boardWanted);
    connect(add_, &QPushButton::clicked, this, &ResultsPage::addWanted);
    for (QPushButton* button : {csv_, import_})
        connect(button, &QPushButton::clicked, this,
                [=, this] { Q_EMIT csvWanted(button == import_); });
    connect(maximum_, &QDoubleSpinBox::valueChanged, results_, &ResultsModel::setMaximum);
    connect(notice_, &MessageBar::accepted, this, &ResultsPage::noticeAnswered);
    connect(notice_, &MessageBar::cancelled, this, &ResultsPage::noticeAnswered);
    connect(otherClass_, &QToolButton::clicked, this, &ResultsPage::classWanted);
    connect(otherExercise_, &QToolButton::clicked, this, &ResultsPage::exerciseWanted);
    connect(hide_, &QPushButton::toggled, this, [this](bool hidden) {
        results_->hideNames(hidden);
        Q_EMIT namesChanged();
    });

    // A click leaves the focus in the table, so that the arrow keys and Space still act on its
    // rows.
    for (QWidget* button :
         {board_, hide_, add_, csv_, import_, panel_->compareButton(), panel_->firstErrorButton()})
        button->setFocusPolicy(Qt::TabFocus);

    for (std::size_t i = 0; i < cards_.size(); ++i)
        connect(cards_[i], &TroubleCard::clicked, this, [this, i](bool on) {
            table_->order().setFilter(on ? std::optional(troubles_[i]) : std::nullopt);
            showTotals();
            chooseFirstRow();
        });
    connect(order_->menu(), &QMenu::aboutToShow, this, [this] {
        order_->menu()->clear();
        table_->fillOrders(*order_->menu());
    });

    const auto refresh = [this] {
        showTotals();
        showChosen();
    };
    connect(results_, &QAbstractItemModel::headerDataChanged, this, refresh);
    connect(results_, &QAbstractItemModel::modelReset, this, [this, refresh] {
        solution_.reset();
        refresh();
    });

    connect(table_, &ResultsTable::orderChanged, this, &ResultsPage::showTotals);
    connect(table_, &ResultsTable::rowChosen, this, [this] { showChosen(); });
    connect(table_, &QAbstractItemView::clicked, this, &ResultsPage::revealReplay);
    connect(table_, &ResultsTable::playWanted, this, &ResultsPage::playWanted);
    connect(table_, &ResultsTable::openWanted, this, &ResultsPage::openWanted);

    connect(panel_, &HandInPanel::openWanted, this, &ResultsPage::openWanted);
    connect(panel_->compareButton(), &QPushButton::clicked, this, [this] { showChosen(true); });
    connect(panel_, &HandInPanel::closeWanted, this, [this] {
        revealed_ = false;
        table_->setFocus();
        place();
    });
}

void ResultsPage::setPresenting(bool presenting) {
    if (std::exchange(presenting_, presenting) == presenting) return;
    if (presenting) hiddenBefore_ = hide_->isChecked();
    hide_->setChecked(presenting || hiddenBefore_);
}

void ResultsPage::setNotice(const Notice& notice) {
    if (notice.progress) return notice_->showProgress(notice.text, *notice.progress);
    if (notice.button.isEmpty() && notice_->isAncestorOf(focusWidget())) table_->setFocus();
    notice_->showMessage(notice.text, notice.button);
}

void ResultsPage::setSources(const QString& handIns, const QString& exercise) {
    handIns_->setText(handIns);
    exercise_->setText(exercise);
    otherExercise_->setVisible(!exercise.isEmpty());
}

void ResultsPage::setSolution(std::optional<lessons::Grade> solution) {
    solution_ = std::move(solution);
    showChosen();
}

const lessons::Grade* ResultsPage::shownGrade() const {
    if (chosen_ < 0 || results_->grade(chosen_).error) return nullptr;
    return solution_ && panel_->compareButton()->isChecked() ? &*solution_
                                                             : &results_->grade(chosen_);
}

QString ResultsPage::shownName() const {
    return panel_->compareButton()->isChecked() ? tr("My solution") : results_->nameOf(chosen_);
}

void ResultsPage::chooseFirstRow() {
    if (table_->chosen() < 0) table_->selectRow(0);
}

void ResultsPage::revealReplay() {
    revealed_ = overlay_;
    place();
}

void ResultsPage::showChosen(bool sameMoment) {
    const int row = table_->chosen();
    if (std::exchange(chosen_, row) != row) panel_->compareButton()->setChecked(false);
    panel_->compareButton()->setVisible(solution_.has_value());
    const lessons::Grade* grade = shownGrade();
    if (row < 0)
        panel_->showWords({}, results_->rowCount() > 0 ? tr("Choose a row to see its replay.")
                                                       : QString());
    else if (!grade)
        panel_->showWords(results_->nameOf(row),
                          results_->reasonOf(row) + "\n\n" + results_->fileOf(row));
    else if (grade->replay != shownRun_ || shownTitle_ != shownName())
        panel_->showGrade(shownName(), *results_->lesson(), *grade);
    shownTitle_ = grade ? shownName() : QString();
    const auto run = grade ? grade->replay : nullptr;
    if (std::exchange(shownRun_, run) != run && run) Q_EMIT runShown(sameMoment);
}

void ResultsPage::showTotals() {
    const lessons::Lesson* lesson = results_->lesson();
    const int others = int(std::ranges::count(results_->grades(), true, &lessons::Grade::isOther));
    const int all = results_->rowCount() - others, unjudged = all - results_->judged();
    title_->setText(lesson ? inLanguage(lesson->title).simplified() : tr("Results of a class"));
    const auto solved = std::ranges::count(results_->grades(), true, &lessons::Grade::solved);
    QStringList totals{all == 1 ? tr("1 submission") : tr("%1 submissions").arg(all),
                       tr("%n solved it", nullptr, int(solved))};
    if (unjudged > 0) totals << tr("%1 not checked").arg(unjudged);
    if (others > 0) totals << tr("other files: %1").arg(others);
    totals_->setText(all > 0 ? totals.join(" · ") : QString());
    csv_->setEnabled(all > 0);
    using enum lessons::Student::Platform;
    import_->setVisible(results_->gradebook() != None);
    import_->setText(tr("Save for %1…").arg(results_->gradebook() == Moodle ? "Moodle" : "Canvas"));
    legend_->setVisible(all > 0);

    ResultsOrder& order = table_->order();
    troubles_ = lessons::commonTroubles(results_->grades());
    const auto filters = [&](const lessons::Trouble& one) {
        return order.filter() && order.filter()->sameAs(one);
    };
    if (order.filter() && std::ranges::none_of(troubles_, filters)) order.setFilter({});
    for (std::size_t i = 0; i < cards_.size(); ++i) {
        cards_[i]->setVisible(i < troubles_.size());
        if (i >= troubles_.size()) continue;
        const auto [what, more] = wordingOf(troubles_[i], *lesson);
        cards_[i]->setWords(int(troubles_[i].count), what, more);
        cards_[i]->setChecked(filters(troubles_[i]));
    }
    QString sorted = tr("Those who need help come first.");
    if (lesson && order.sortedBy() != ResultsOrder::byNeed)
        sorted = tr("Sorted by: %1")
                     .arg(fontMetrics().elidedText(results_->titleOf(order.sortedBy()),
                                                   Qt::ElideRight, scaled(220)));
    if (order.filter()) sorted = tr("%1 of %2 are shown.").arg(order.rowCount()).arg(all);
    order_->setText(menuAsIs(sorted) + " ▾");
    place();
}

void ResultsPage::showLegend() {
    const std::array<std::pair<GoalStatus, QString>, 3> signs{{{GoalStatus::Met, tr("met")},
                                                               {GoalStatus::NotMet, tr("not met")},
                                                               {GoalStatus::Broken, tr("broken")}}};
    for (std::size_t i = 0; i < signs.size(); ++i) {
        const int side = scaled(20);
        QPixmap sign(QSize(side, side) * devicePixelRatio());
        sign.setDevicePixelRatio(devicePixelRatio());
        sign.fill(Qt::transparent);
        QPainter p(&sign);
        drawVerdict(p, QPointF(side, side) / 2, signs[i].first);
        p.end();
        signs_[i]->setPixmap(sign);
        signNames_[i]->setText(signs[i].second);
    }
}

void ResultsPage::retranslate() {
    setAccessibleName(tr("Results of a class"));
    table_->setAccessibleName(tr("Submissions"));
    board_->setText(QStringLiteral("‹ ") + tr("Diagram"));
    board_->setAccessibleName(tr("Back to the diagram"));
    board_->setToolTip(shownAsIs(board_->accessibleName() + " (Esc)"));
    hide_->setText(tr("Hide names"));
    add_->setText(tr("Add submissions…"));
    maximum_->setLocale(shownLocale());
    maximum_->setPrefix(tr("Out of") + ' ');
    maximum_->setAccessibleName(tr("Maximum grade"));
    maximum_->setToolTip(tr("Maximum grade"));
    csv_->setText(tr("Save as CSV…"));
    order_->setToolTip(tr("Sort the rows"));
    otherClass_->setText(tr("Another class…"));
    otherExercise_->setText(tr("Another exercise file…"));
    keys_->setText(tr("↑ ↓ choose a row · Space plays it · Enter opens it"));
    table_->setAccessibleDescription(keys_->text());
    shownTitle_.clear();
    showLegend();
    results_->retell();
    showTotals();
    showChosen();
}

void ResultsPage::place() {
    const int foot = foot_->sizeHint().height(), high = height() - foot;
    const int side = std::min(width(), std::clamp(width() * 5 / 16, scaled(452), scaled(520)));
    const bool any = results_->lesson() != nullptr;
    overlay_ = width() - side < table_->leastWidth() + 2 * resultsMargin;
    main_->setGeometry(0, 0, overlay_ || !any ? width() : width() - side, high);
    panel_->setGeometry(width() - side, 0, side, high);
    panel_->setClosable(overlay_);
    panel_->setVisible(any && (!overlay_ || revealed_));
    foot_->setGeometry(0, high, width(), foot);
    keys_->setVisible(any && width() >= scaled(1300));
    int buttons = maximum_->sizeHint().width();
    for (const QWidget* button : {board_, hide_, add_, csv_, import_})
        if (!button->isHidden()) buttons += button->sizeHint().width();
    const int room = main_->width() - buttons - 2 * resultsMargin - 48;
    const int title = title_->sizeHint().width(), totals = totals_->sizeHint().width();
    const bool twoRows = room < scaled(260), stacked = !twoRows && title + totals > room;
    head_->setDirection(twoRows ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    titles_->setDirection(stacked ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    titles_->setSpacing(stacked ? 0 : 8);
}

void ResultsPage::resizeEvent(QResizeEvent*) {
    place();
}

void ResultsPage::keyPressEvent(QKeyEvent* event) {
    if (event->key() == Qt::Key_Escape && overlay_ && revealed_)
        return Q_EMIT panel_->closeWanted();
    QWidget::keyPressEvent(event);
}

} // namespace maqueta::views
