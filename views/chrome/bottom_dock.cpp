#include "views/chrome/bottom_dock.h"

#include "views/chrome/fresh_tabs.h"
#include "views/style/fonts.h"

#include <QHBoxLayout>
#include <QMouseEvent>
#include <QVBoxLayout>

#include <algorithm>
#include <utility>

namespace maqueta::views {
namespace {

constexpr int dockHeight = 264; // twelve lines of a terminal
constexpr int formHeight = 224; // It holds a head and three rows of fields, in a low window.
constexpr int lowWindow = 850;
constexpr int edgeHeight = 5;
constexpr int lowDock = 150;       // on a screen so low that the picture needs the rest
constexpr int besideTheDock = 484; // what all else takes, with a picture that can be read
constexpr int leastBeside = 260;   // the same, where somebody wants a taller dock

} // namespace

BottomDock::BottomDock(QWidget* parent)
    : QWidget(parent)
    , edge_(new QWidget(this))
    , tabs_(new QTabBar(this))
    , pages_(new QStackedWidget(this))
    , close_(new QToolButton(this)) {
    setObjectName(QStringLiteral("dock"));
    setAttribute(Qt::WA_StyledBackground);
    setFixedHeight(dockHeight);
    auto* rows = new QVBoxLayout(this);
    rows->setContentsMargins(0, 1, 0, 0);
    rows->setSpacing(0);
    edge_->setFixedHeight(edgeHeight);
    edge_->setCursor(Qt::SizeVerCursor);
    edge_->installEventFilter(this);
    rows->addWidget(edge_);
    auto* top = new QHBoxLayout;
    top->setContentsMargins(16, 0, 8, 0);
    top->addWidget(tabs_);
    top->addStretch();
    top->addWidget(close_);
    rows->addLayout(top);
    rows->addWidget(pages_, 1);
    tabs_->setDrawBase(false);
    tabs_->setExpanding(false);
    tabs_->setUsesScrollButtons(false);
    new FreshTabs(tabs_);
    tabs_->setFocusPolicy(Qt::TabFocus);
    close_->setText(QStringLiteral("×"));
    close_->setFocusPolicy(Qt::TabFocus);
    connect(close_, &QToolButton::clicked, this, &BottomDock::close);
    connect(tabs_, &QTabBar::currentChanged, this, [this](int index) {
        pages_->setCurrentIndex(index);
        mark();
        Q_EMIT pageChanged();
    });
    hide();
}

void BottomDock::fitInto(int windowHeight) {
    windowHeight_ = windowHeight;
    const bool low = windowHeight < lowWindow && heads_.value(pages_->currentIndex()) == Head::Own;
    const int wanted = wanted_ > 0 ? wanted_ : scaled(low ? formHeight : dockHeight);
    if (most_ > 0) return setFixedHeight(std::min(std::max(wanted, lowDock), most_));
    const int room = windowHeight - scaled(wanted_ > 0 ? leastBeside : besideTheDock);
    setFixedHeight(std::clamp(wanted, lowDock, std::max(lowDock, room)));
}

void BottomDock::setMost(int height) {
    if (std::exchange(most_, height) != height) fitInto(windowHeight_);
}

void BottomDock::setWantedHeight(int height) {
    wanted_ = height;
    fitInto(windowHeight_);
}

// Its upper edge is dragged.
bool BottomDock::eventFilter(QObject* watched, QEvent* event) {
    if (watched != edge_) return QWidget::eventFilter(watched, event);
    if (event->type() == QEvent::MouseMove) {
        const QPointF at = static_cast<QMouseEvent*>(event)->globalPosition();
        setWantedHeight(mapToGlobal(QPoint(0, height())).y() - int(at.y()));
    }
    if (event->type() == QEvent::MouseButtonRelease) Q_EMIT heightChosen(wanted_);
    return event->type() == QEvent::MouseMove || event->type() == QEvent::MouseButtonPress;
}

QToolButton* BottomDock::addPage(QWidget* page, Head head) {
    auto* opener = new QToolButton(this);
    opener->setCheckable(true);
    opener->setObjectName(QStringLiteral("opener"));
    opener->setFocusPolicy(Qt::TabFocus);
    openers_.append(opener);
    heads_.append(head);
    pages_->addWidget(page);
    tabs_->addTab(QString());
    // clicked() alone would miss a test's and an assistive tool's toggle.
    connect(opener, &QToolButton::toggled, this, [this, page](bool wanted) {
        if (wanted != (openPage() == page)) wanted ? open(page) : close();
    });
    return opener;
}

void BottomDock::setName(const QWidget* page, const QString& name) {
    tabs_->setTabText(indexOf(page), name);
    close_->setToolTip(tr("Close"));
    close_->setAccessibleName(tr("Close"));
    tabs_->setAccessibleName(tr("Panels"));
    mark();
}

int BottomDock::indexOf(const QWidget* page) const {
    for (int i = 0; i < pages_->count(); ++i)
        if (pages_->widget(i) == page) return i;
    return -1;
}

QWidget* BottomDock::openPage() const {
    return isHidden() ? nullptr : pages_->currentWidget();
}

void BottomDock::open(QWidget* page) {
    const int index = indexOf(page);
    if (index < 0 || openPage() == page) return;
    show();
    if (tabs_->currentIndex() != index) return tabs_->setCurrentIndex(index);
    mark();
    Q_EMIT pageChanged();
}

void BottomDock::close() {
    if (isHidden()) return;
    hide();
    mark();
    Q_EMIT pageChanged();
}

void BottomDock::toggle(QWidget* page) {
    openPage() == page ? close() : open(page);
}

void BottomDock::mark() {
    const bool withTabs = heads_.value(pages_->currentIndex()) == Head::Tabs;
    tabs_->setVisible(withTabs);
    close_->setVisible(withTabs);
    if (windowHeight_ > 0) fitInto(windowHeight_);
    for (int i = 0; i < openers_.size(); ++i) {
        const bool shown = openPage() == pages_->widget(i);
        openers_[i]->setText((shown ? QStringLiteral("▾ ") : QStringLiteral("▸ ")) +
                             tabs_->tabText(i));
        openers_[i]->setChecked(shown);
    }
}

} // namespace maqueta::views
