#include "views/canvas/controls/board_controls.h"

#include "application/graph.h"
#include "diagram/layered/layered.h"
#include "views/canvas/application/board_items.h"
#include "views/chrome/widgets.h"
#include "views/style/as_is.h"
#include "views/style/fonts.h"
#include "views/style/texts.h"

#include <QComboBox>
#include <QEvent>
#include <QLabel>
#include <QPushButton>

#include <set>

namespace maqueta::views {
namespace {

QStringList labelKeysOf(const application::Graph* graph) {
    std::set<std::string> keys{"app", "app.kubernetes.io/part-of"};
    for (std::size_t i = 0; graph && i < graph->nodes.size(); ++i)
        if (const auto* workload = graph->nodes[i].as<application::Workload>())
            for (const auto* labels : {&graph->nodes[i].labels, &workload->podLabels})
                for (const auto& [key, value] : *labels) keys.insert(key);
    QStringList list;
    for (const std::string& key : keys) list << toQString(key);
    return list;
}

// The first entry stands for the empty choice, and stays. An open list is left as it is.
void offerChoices(QComboBox& box, QStringList choices, const QString& chosen) {
    if (box.view()->isVisible()) return;
    if (!chosen.isEmpty() && !choices.contains(chosen)) choices << chosen;
    QStringList offered;
    for (int i = 1; i < box.count(); ++i) offered << box.itemText(i);
    if (offered != choices) {
        while (box.count() > 1) box.removeItem(1);
        box.addItems(choices);
        box.view()->setMinimumWidth(box.view()->sizeHintForColumn(0) + 24);
    }
    box.setCurrentIndex(int(choices.indexOf(chosen)) + 1);
}

} // namespace

BoardControls::BoardControls(QWidget* parent)
    : QWidget(parent)
    , groupLabel_(new QLabel(this))
    , group_(newNamed<QComboBox>("groupBy", this))
    , showLabel_(new QLabel(this))
    , show_(newNamed<QComboBox>("showNamespace", this))
    , tidy_(newNamed<QPushButton>("tidyUp", this)) {
    setObjectName("boardControls");
    setCursor(Qt::ArrowCursor);
    setAttribute(Qt::WA_NoMousePropagation);
    auto* row = newRow(this, {}, 6);
    row->setSizeConstraint(QLayout::SetNoConstraint);
    for (const auto& [label, box] :
         {std::pair(groupLabel_, group_), std::pair(showLabel_, show_)}) {
        label->setBuddy(box);
        box->addItem({});
        box->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
        box->setMinimumContentsLength(2);
        row->addWidget(label);
        row->addWidget(box, box == group_ ? 8 : 5);
    }
    row->addWidget(tidy_);
    connect(group_, &QComboBox::activated, this,
            [this](int i) { Q_EMIT groupByChosen(i > 0 ? group_->itemText(i) : QString()); });
    connect(show_, &QComboBox::activated, this,
            [this](int i) { Q_EMIT namespaceChosen(i > 0 ? show_->itemText(i) : QString()); });
    connect(tidy_, &QPushButton::clicked, this, &BoardControls::tidyWanted);
    parent->installEventFilter(this);
    retranslate();
    keepInCorner();
}

void BoardControls::setState(const Frame& frame) {
    if (!frame.picture) return;
    if (labels_.isEmpty() || graph_ != frame.application)
        labels_ = labelKeysOf(frame.application.get());
    graph_ = frame.application;
    offerChoices(*group_, labels_, toQString(frame.options().groupBy));
    QStringList namespaces;
    for (const std::string& ns : frame.picture->namespaces) namespaces << toQString(ns);
    offerChoices(*show_, namespaces, toQString(frame.picture->scope.ns));
}

void BoardControls::retranslate() {
    groupLabel_->setText(tr("Group by"));
    group_->setAccessibleName(groupLabel_->text());
    group_->setToolTip(shownAsIs(groupLabel_->text())); // A narrow view has no labels.
    group_->setItemText(0, tr("namespace"));
    showLabel_->setText(tr("Show"));
    show_->setAccessibleName(tr("Show the namespace"));
    show_->setToolTip(shownAsIs(show_->accessibleName()));
    show_->setItemText(0, tr("all"));
    tidy_->setText(tr("Tidy up"));
    tidy_->setToolTip(tr("Lay everything out again (Ctrl+L)"));
}

void BoardControls::keepInCorner() {
    constexpr int margin = 14, middle = 24; // The line of workers has its middle so far up.
    const QWidget* home = parentWidget();
    const int room = boardControlsWidthIn(home->width());
    for (QLabel* label : {groupLabel_, showLabel_})
        label->setVisible(room == scaled(boardControlsWidth));
    const QSize size(room - 2 * margin, sizeHint().height());
    setGeometry(
        {{home->width() - margin - size.width(), home->height() - middle - size.height() / 2},
         size});
}

bool BoardControls::eventFilter(QObject* watched, QEvent* event) {
    if (event->type() == QEvent::Resize) keepInCorner();
    return QWidget::eventFilter(watched, event);
}

void BoardControls::changeEvent(QEvent* event) {
    if (event->type() == QEvent::LanguageChange) retranslate();
    if (event->type() == QEvent::StyleChange) keepInCorner();
    QWidget::changeEvent(event);
}

} // namespace maqueta::views
