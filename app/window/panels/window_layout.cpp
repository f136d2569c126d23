#include "app/window/panels/window_layout.h"

#include "views/chrome/widgets.h"
#include "views/style/fonts.h"

#include <QKeyEvent>

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr QSize leastCanvas(560, 280);
constexpr QSize leastBoard(420, leastCanvas.height());
constexpr QSize leastPresentedCanvas(760, 420);
constexpr int usualDockHeight = 264; // Twelve lines of a terminal.
constexpr int usualFormHeight = 224; // A heading and three rows of fields.
constexpr int lowPageHeight = 174;   // A heading, three table rows and a footer.
constexpr int highPageHeight = 400;  // Three lanes of a chart.
constexpr int usefulDockHeight = 140;
constexpr int usefulDockWidth = 320;
constexpr int highWindow = 780;

const QLatin1String besideKey("dockBeside"), dockHeightKey("dockHeight"), dockWidthKey("dockWidth");

QSize roomOf(const QWidget* widget) {
    return widget->sizeHint().expandedTo(widget->minimumSize()).boundedTo(widget->maximumSize());
}

QSize roomTakenBy(const QWidget* widget) {
    return widget->isHidden() ? QSize(0, 0) : roomOf(widget);
}

QSize roomTakenBy(const QList<QWidget*>& widgets) {
    QSize sum(0, 0);
    for (const QWidget* widget : widgets) sum += roomTakenBy(widget);
    return sum;
}

} // namespace

WindowLayout::WindowLayout(QWidget* centre, const Views& views, QSettings& settings)
    : QObject(centre)
    , centre_(centre)
    , board_(new QWidget(centre))
    , views_(views)
    , settings_(settings) {
    canvasRow_->addWidget(views.canvas, 1);
    canvasColumn_ = views::newColumn({{canvasRow_, 1}});
    rows_->addLayout(views::newRow({{canvasColumn_, 1}, {views.compare, 1}}), 1);
    rows_->addWidget(views.dock);
    middle_->addLayout(rows_, 1);
    views::addItems(right_, {views.recovery, {middle_, 1}, views.caption, views.timeline});
    auto* body = views::newRow({views.palette, {right_, 1}});
    views::newColumn(centre, {}, views::usualSpacing, {board_});
    board_->setMinimumSize(leastBoard);
    all_ = views::newColumn(board_, {}, 0, {{body, 1}}); // The layouts inside inherit the spacing.
    // Qt would add up what the panels need, and push the window past the screen's edges before
    // any of them has given way.
    centre->setMinimumSize(leastBoard);

    connect(views.dock, &views::Dock::pageChanged, this, &WindowLayout::share);
    connect(views.dock, &views::Dock::dragged, this, &WindowLayout::dragDock);
    connect(views.dock, &views::Dock::besideWanted, this, &WindowLayout::setDockBeside);
    centre->installEventFilter(this);
    board_->installEventFilter(this);
    views.question->installEventFilter(this);
    views.timeline->setAutoFillBackground(true);
}

// Qt asks for a layout whenever a view comes, goes or wants another size.
bool WindowLayout::eventFilter(QObject* watched, QEvent* event) {
    auto* widget = static_cast<QWidget*>(watched);
    const QEvent::Type type = event->type();
    if (pages_.contains(widget)) return filterPage(widget, event);
    if (widget == centre_ || widget == board_) {
        if (type == QEvent::Resize || type == QEvent::LayoutRequest) share();
    } else if (widget == views_.question) {
        if (type == QEvent::ShowToParent || type == QEvent::HideToParent) share();
    } else if (type == QEvent::ShowToParent) {
        showSidePanel(widget);
    } else if (type == QEvent::HideToParent) {
        coverSidePanels();
    }
    return false;
}

bool WindowLayout::filterPage(QWidget* page, QEvent* event) {
    switch (event->type()) {
    case QEvent::ShowToParent:
        for (QWidget* other : std::as_const(pages_))
            if (other != page) other->hide();
        [[fallthrough]];
    case QEvent::HideToParent:
        if (board_->isHidden() == (shownPage() != nullptr)) return false;
        board_->setHidden(shownPage() != nullptr);
        if (!board_->isHidden()) views_.canvas->setFocus();
        return false;
    case QEvent::ShortcutOverride: {
        const auto* key = static_cast<QKeyEvent*>(event);
        const bool function = key->key() >= Qt::Key_F1 && key->key() <= Qt::Key_F35;
        if (function || key->modifiers() & (Qt::ControlModifier | Qt::AltModifier)) return false;
        event->accept();
        return true;
    }
    default: return false;
    }
}

void WindowLayout::addSidePanel(QWidget* panel) {
    auto* cover = new QWidget(board_);
    views::newRow(cover, {}, views::usualSpacing, {panel});
    panel->hide();
    cover->hide();
    middle_->addWidget(cover);
    sidePanels_.append(panel);
    panel->installEventFilter(this);
}

void WindowLayout::showSidePanel(QWidget* panel) {
    std::stable_partition(sidePanels_.begin(), sidePanels_.end(),
                          [=](const QWidget* one) { return one == panel; });
    panel->show();
    coverSidePanels();
}

void WindowLayout::coverSidePanels() {
    bool covered = false;
    for (QWidget* panel : std::as_const(sidePanels_)) {
        panel->parentWidget()->setHidden(covered || panel->isHidden());
        covered = covered || !panel->isHidden();
    }
}

void WindowLayout::addBottomPanel(QWidget* panel) {
    panel->hide();
    all_->addWidget(panel);
    bottomPanels_.append(panel);
}

void WindowLayout::addBar(QWidget* bar) {
    bar->hide();
    right_->insertWidget(right_->indexOf(views_.caption), bar);
    bars_.append(bar);
}

void WindowLayout::addTopBar(QWidget* bar) {
    bar->hide();
    rows_->insertWidget(0, bar);
    bars_.prepend(bar);
}

void WindowLayout::addCodePanels(QWidget* beside, QWidget* below) {
    canvasRow_->insertWidget(0, beside);
    canvasColumn_->addWidget(below);
    bars_ << below;
}

void WindowLayout::addPage(QWidget* page) {
    page->setParent(centre_);
    page->hide();
    page->setAutoFillBackground(true);
    page->setGeometry(centre_->rect());
    page->installEventFilter(this);
    pages_.append(page);
}

void WindowLayout::showBoard() {
    if (QWidget* page = shownPage()) page->hide();
}

std::function<void()> WindowLayout::withBoard(std::function<void()> run) {
    return [this, run = std::move(run)] {
        showBoard();
        run();
    };
}

void WindowLayout::addCard(QWidget* card) {
    views_.palette->addCard(card);
    cards_ << card;
}

QList<QWidget*> WindowLayout::panels() const {
    QList<QWidget*> all{views_.recovery, views_.palette};
    all << cards_ << views_.canvas << views_.compare << views_.dock;
    for (QWidget* panel : sidePanels_) all << panel;
    return all << bars_ << views_.caption << views_.timeline << bottomPanels_ << pages_;
}

QWidget* WindowLayout::shownPage() const {
    const auto shown = std::ranges::find(pages_, false, &QWidget::isHidden);
    return shown == pages_.end() ? nullptr : *shown;
}

bool WindowLayout::showsSidePanel() const {
    return !std::ranges::all_of(sidePanels_, &QWidget::isHidden);
}

void WindowLayout::setPresenting(bool presenting, double slide) {
    slide_ = slide;
    presenting_ = presenting;
    views_.palette->setHidden(hidesPalette());
    Q_EMIT lookChanged();
    share();
}

void WindowLayout::revealTimeline(bool revealed) {
    if (std::exchange(isTimelineRevealed_, revealed) != revealed) share();
}

void WindowLayout::placeTimeline(bool isHidden) {
    QWidget* timeline = views_.timeline;
    const bool isInLayout = right_->indexOf(timeline) >= 0;
    if (timelineFloats() && isInLayout) right_->removeWidget(timeline);
    if (!timelineFloats() && !isInLayout) right_->addWidget(timeline);

    timeline->setHidden(timelineFloats() ? !isTimelineRevealed_ : isHidden);
    if (!timelineFloats()) return;

    const int height = roomOf(timeline).height();
    timeline->setGeometry(0, views_.caption->y() - height, board_->width(), height);
    timeline->raise();
}

bool WindowLayout::dockWantedBeside() const {
    return settings_.value(besideKey).toBool();
}

void WindowLayout::setDockBeside(bool beside) {
    settings_.setValue(besideKey, beside);
    share();
}

void WindowLayout::setDockMaximized(bool maximized) {
    isDockMaximized_ = maximized;
    share();
}

void WindowLayout::reset() {
    for (const QLatin1String key : {besideKey, dockHeightKey, dockWidthKey}) settings_.remove(key);
    share();
}

void WindowLayout::dragDock(int length) {
    settings_.setValue(views_.dock->isBeside() ? dockWidthKey : dockHeightKey, std::max(length, 1));
    share();
}

void WindowLayout::share() {
    isDockMaximized_ = isDockMaximized_ && !views_.dock->isHidden();
    views_.canvas->setHidden(isDockMaximized_);

    const QSize least = presenting_ ? leastPresentedCanvas * slide_ : leastCanvas;
    for (QWidget* page : std::as_const(pages_)) page->setGeometry(centre_->rect());
    views_.palette->setHidden(hidesPalette());
    shareWidth(least.width());
    shareHeight(isDockMaximized_ ? 0 : least.height());
}

void WindowLayout::shareWidth(int canvasWidth) {
    views::Dock* dock = views_.dock;
    int spare = centre_->width() - canvasWidth;
    for (QWidget* panel : std::as_const(sidePanels_))
        if (!panel->parentWidget()->isHidden()) spare -= roomOf(panel).width();
    const int strip = views_.palette->isHidden() ? 0 : views::PaletteView::stripWidth;
    const int useful = views::scaled(usefulDockWidth);
    // A form needs the window's width, and so do two branches that are compared.
    const bool mayStandBeside =
        !dock->pageHasOwnHead() && views_.compare->isHidden() && spare - strip >= useful;
    const bool beside = mayStandBeside && dockWantedBeside() && !isDockMaximized_;
    dock->offerOtherPlace(mayStandBeside);
    if (beside != dock->isBeside()) {
        (beside ? rows_ : canvasRow_)->removeWidget(dock);
        (beside ? canvasRow_ : rows_)->addWidget(dock);
        dock->setBeside(beside);
    }
    const int forDock = beside && !dock->isHidden() ? useful : 0;
    views_.palette->setCramped(views_.palette->wantedWidth() > spare - forDock);
    if (!beside) return;
    const int wanted = settings_.value(dockWidthKey, centre_->width() * 2 / 5).toInt();
    dock->setLength(
        std::min(std::max(wanted, useful), spare - roomTakenBy(views_.palette).width()));
}

void WindowLayout::shareHeight(int leastHeight) {
    views::Dock* dock = views_.dock;
    const bool below = !dock->isBeside() && !dock->isHidden();
    int usual = usualDockHeight;
    if (centre_->height() < highWindow && dock->pageHasOwnHead()) usual = usualFormHeight;
    if (centre_->height() < highWindow && dock->openPage() == lowPage_) usual = lowPageHeight;
    if (dock->openPage() == highPage_) usual = highPageHeight;
    const int chosen = settings_.value(dockHeightKey).toInt();
    const int wanted = chosen > 0 ? chosen : views::scaled(usual);
    const int bottom = roomTakenBy(bottomPanels_).height();
    const int timeline = bottom > 0 || timelineFloats() ? 0 : roomOf(views_.timeline).height();
    int height = centre_->height() - timeline - bottom; // The canvas and the dock share it.
    for (const QWidget* bar : {views_.recovery, views_.caption})
        height -= roomTakenBy(bar).height();
    height -= roomTakenBy(bars_).height();

    const bool crowded = below && height - leastHeight < views::scaled(usefulDockHeight);
    placeTimeline(crowded || bottom > 0);
    if (crowded) height += timeline;
    if (below) dock->setLength(isDockMaximized_ ? height : std::min(wanted, height - leastHeight));
}

} // namespace maqueta::app
