#include "views/charts/charts_page.h"

#include "views/charts/chart_export.h"
#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"
#include "views/style/fonts.h"

#include <QComboBox>
#include <QMenu>
#include <QPushButton>

namespace maqueta::views {

ChartsPage::ChartsPage(QWidget* parent)
    : QScrollArea(parent)
    , chart_(new Chart(this))
    , chooser_(newButton<QComboBox>("chartScope", this))
    , export_(newButton<QPushButton>("exportChart", this)) {
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setFocusPolicy(Qt::TabFocus);
    setWidget(chart_);
    chart_->setAutoFillBackground(false);
    viewport()->setAutoFillBackground(false);

    chooser_->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    export_->setMenu(new QMenu(export_));
    retranslate();

    connect(chooser_, &QComboBox::currentIndexChanged, this, &ChartsPage::scopeChanged);
    onLanguageChange(this, [this] { retranslate(); });
    onStyleChange(this, [this] { placeControls(); });
}

ChartScope ChartsPage::scope() const {
    return static_cast<ChartScope>(std::max(0, chooser_->currentIndex()));
}

void ChartsPage::retranslate() {
    const QSignalBlocker quiet(chooser_);
    const ChartScope chosen = scope();
    chooser_->clear();
    chooser_->addItems({tr("This story"), tr("Selection"), tr("Autoscaler"), tr("Control plane"),
                        tr("Whole run")});
    chooser_->setCurrentIndex(int(chosen));
    chooser_->setAccessibleName(tr("What the chart shows"));

    export_->setText(tr("Export"));
    QMenu* menu = export_->menu();
    menu->clear();
    menu->addAction(tr("Copy the chart"), this, &ChartsPage::copyWanted);
    for (const QString& ending : chartEndings())
        menu->addAction(tr("Save as %1…").arg(ending.toUpper()), this,
                        [this, ending] { Q_EMIT saveWanted(ending); });
    placeControls();
}

// Height is scarce, so they stand in the chart's empty corners where those are large enough.
void ChartsPage::placeControls() {
    chooser_->adjustSize();
    export_->adjustSize();
    const int margin = int(chartMargin);
    chooser_->move(margin, 0);
    export_->move(width() - export_->width() - margin, 0);

    constexpr int heightWithoutShrinking = 230;
    const bool cornersFit = width() >= scaled(int(ChartLayout::leastWideWidth)) &&
                            height() >= scaled(heightWithoutShrinking);
    const int ownRow = cornersFit ? 0 : std::max(chooser_->height(), export_->height());
    if (viewportMargins().top() != ownRow) setViewportMargins(0, ownRow, 0, 0);
}

void ChartsPage::resizeEvent(QResizeEvent* event) {
    placeControls();
    QScrollArea::resizeEvent(event);
}

} // namespace maqueta::views
