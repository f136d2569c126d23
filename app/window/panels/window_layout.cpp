#include "app/window/panels/window_layout.h"

#include "views/style/fonts.h"

#include <QKeyEvent>

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr QSize leastCanvas(560, 280);
constexpr QSize leastBoard(420, leastCanvas.height());
constexpr QSize leastPresentedCanvas(760, 420);
constexpr int canvasBelowCards = 400;
constexpr int usualDockHeight = 264; // It holds twelve lines of a terminal.
constexpr int usualFormHeight = 224; // It holds a head and three rows of fields.
constexpr int lowPageHeight = 174;   // It holds a head, three rows of a table and a foot.
constexpr int usefulDockHeight = 140;
constexpr int usefulDockWidth = 320;
constexpr int highWindow = 780;
constexpr int canvasBesidePanel = 940; // An exercise needs the board more than the palette's names.

const QLatin1String lessonsKey("lessons"), besideKey("dockBeside"), dockHeightKey("dockHeight"),
    dockWidthKey("dockWidth");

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
    auto* board = new QVBoxLayout;
    board->addWidget(views.subjects);
    board->addLayout(canvasRow_, 1);
    board->addWidget(views.request);
    auto* columns = new QHBoxLayout;
    columns->addLayout(board, 1);
    columns->addWidget(views.compare, 1);
    columns->addWidget(views.inspector);
    rows_->addLayout(columns, 1);
    rows_->addWidget(views.caption);
    rows_->addWidget(views.timeline);
    rows_->addWidget(views.dock);
    // The palette keeps its height when a panel opens.
    body_->addWidget(views.palette);
    body_->addLayout(rows_, 1);
    auto* whole = new QVBoxLayout(centre);
    whole->setContentsMargins(0, 0, 0, 0);
    whole->addWidget(board_);
    board_->setMinimumSize(leastBoard);
    all_ = new QVBoxLayout(board_);
    all_->setContentsMargins(0, 0, 0, 0);
    all_->setSpacing(0); // The layouts inside it inherit this.
    all_->addWidget(views.lessons);
    all_->addWidget(views.recovery);
    all_->addLayout(body_, 1);
    // Qt would add up what the panels need, and push the window past the screen's edges before
    // any of them has given way.
    centre->setMinimumSize(leastBoard);

    if (!settings_.value(lessonsKey, true).toBool()) cards_ = Cards::Gone;
    connect(views.dock, &views::Dock::pageChanged, this, &WindowLayout::share);
    connect(views.dock, &views::Dock::dragged, this, &WindowLayout::dragDock);
    connect(views.dock, &views::Dock::besideWanted, this, &WindowLayout::setDockBeside);
    centre->installEventFilter(this);
    board_->installEventFilter(this);
}

// Qt asks for a layout whenever a view comes, goes or wants another size.
bool WindowLayout::eventFilter(QObject* watched, QEvent* event) {
    if (watched != centre_ && watched != board_)
        return filterPage(static_cast<QWidget*>(watched), event);
    if (event->type() == QEvent::Resize || event->type() == QEvent::LayoutRequest) share();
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
        Q_EMIT pageChanged();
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
    panel->hide();
    body_->addWidget(panel);
    sidePanels_.append(panel);
}

void WindowLayout::addBottomPanel(QWidget* panel) {
    panel->hide();
    all_->addWidget(panel);
    bottomPanels_.append(panel);
}

void WindowLayout::addBar(QWidget* bar) {
    bar->hide();
    rows_->insertWidget(rows_->indexOf(views_.timeline), bar);
    bars_.append(bar);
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

QWidget* WindowLayout::shownPage() const {
    const auto shown = std::ranges::find(pages_, false, &QWidget::isHidden);
    return shown == pages_.end() ? nullptr : *shown;
}

bool WindowLayout::showsSidePanel() const {
    return !std::ranges::all_of(sidePanels_, &QWidget::isHidden);
}

void WindowLayout::setLook(views::Theme theme, bool presenting) {
    theme_ = theme;
    presenting_ = presenting;
    Q_EMIT lookChanged();
    share();
}

void WindowLayout::setBuilding(bool building) {
    building_ = building;
    share();
}

void WindowLayout::personActed() {
    cards_ = Cards::Gone;
    share();
}

void WindowLayout::setLessonsShown(bool shown) {
    settings_.setValue(lessonsKey, shown);
    cards_ = shown ? Cards::AskedFor : Cards::Gone;
    share();
}

bool WindowLayout::dockWantedBeside() const {
    return settings_.value(besideKey).toBool();
}

void WindowLayout::setDockBeside(bool beside) {
    settings_.setValue(besideKey, beside);
    share();
}

void WindowLayout::reset() {
    for (const QLatin1String key : {lessonsKey, besideKey, dockHeightKey, dockWidthKey})
        settings_.remove(key);
    cards_ = Cards::WhereRoomIs;
    share();
}

void WindowLayout::dragDock(int length) {
    settings_.setValue(views_.dock->isBeside() ? dockWidthKey : dockHeightKey, std::max(length, 1));
    share();
}

void WindowLayout::share() {
    const QSize least = presenting_ ? leastPresentedCanvas : leastCanvas;
    for (QWidget* page : std::as_const(pages_)) page->setGeometry(centre_->rect());
    shareWidth(least.width());
    shareHeight(least.height());
}

void WindowLayout::shareWidth(int canvasWidth) {
    views::Dock* dock = views_.dock;
    const int spare = centre_->width() - canvasWidth - roomTakenBy(views_.inspector).width() -
                      roomTakenBy(sidePanels_).width();
    const int strip = views_.palette->isHidden() ? 0 : views::PaletteView::stripWidth;
    const int useful = views::scaled(usefulDockWidth);
    // A form needs the window's width, and so do two branches that are compared.
    const bool mayStandBeside =
        !dock->pageHasOwnHead() && views_.compare->isHidden() && spare - strip >= useful;
    const bool beside = mayStandBeside && dockWantedBeside();
    dock->offerOtherPlace(mayStandBeside);
    if (beside != dock->isBeside()) {
        (beside ? rows_ : canvasRow_)->removeWidget(dock);
        (beside ? canvasRow_ : rows_)->addWidget(dock);
        dock->setBeside(beside);
    }
    const int forDock = beside && !dock->isHidden() ? useful : 0;
    const int forBoard = showsSidePanel() ? std::max(0, canvasBesidePanel - canvasWidth) : 0;
    views_.palette->setCramped(views_.palette->wantedWidth() > spare - forDock - forBoard);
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
    const int chosen = settings_.value(dockHeightKey).toInt();
    const int wanted = chosen > 0 ? chosen : views::scaled(usual);
    const int bottom = roomTakenBy(bottomPanels_).height();
    const int timeline = bottom > 0 ? 0 : roomOf(views_.timeline).height();
    const int cards = roomOf(views_.lessons).height();
    int height = centre_->height() - timeline - bottom; // The canvas and the dock share it.
    for (const QWidget* bar : {views_.recovery, views_.subjects, views_.request, views_.caption})
        height -= roomTakenBy(bar).height();
    height -= roomTakenBy(bars_).height();

    const bool welcome = cards_ == Cards::WhereRoomIs && !building_ && !showsSidePanel() &&
                         height - cards - (below ? wanted : 0) >= canvasBelowCards;
    const bool withCards = !presenting_ && (welcome || cards_ == Cards::AskedFor);
    views_.lessons->setHidden(!withCards);
    if (withCards) height -= cards;

    const bool crowded = below ? height - leastHeight < views::scaled(usefulDockHeight)
                               : height < leastHeight && !views_.request->isHidden();
    views_.timeline->setHidden(crowded || bottom > 0);
    if (crowded) height += timeline;
    if (below) dock->setLength(std::min(wanted, height - leastHeight));
}

} // namespace maqueta::app
