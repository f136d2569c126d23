#include "views/charts/charts_page.h"

#include "views/chrome/chrome.h"
#include "views/chrome/widgets.h"

#include <QBoxLayout>
#include <QEvent>
#include <QGridLayout>
#include <QLabel>
#include <QScrollBar>
#include <QToolButton>

#include <algorithm>

namespace maqueta::views {
namespace {

template <class Row>
struct ChartColumn {
    QString name;
    Tone tone;
    Qt::PenStyle pen;
    double Row::*value;
};

template <class Row>
ChartData chartOfRows(const QString& title, const std::vector<Row>& rows,
                      const std::vector<ChartColumn<Row>>& columns, double unit = 1) {
    ChartData out{
        .title = title, .seconds = {}, .lines = {}, .steps = !std::is_same_v<Row, ChartSample>};
    for (const Row& row : rows) out.seconds.push_back(row.seconds);
    for (const ChartColumn<Row>& column : columns) {
        out.lines.push_back(
            {.name = column.name, .tone = column.tone, .pen = column.pen, .values = {}});
        for (const Row& row : rows) out.lines.back().values.push_back(row.*column.value / unit);
    }
    return out;
}

} // namespace

ChartsPage::ChartsPage(QWidget* parent) : QScrollArea(parent) {
    setFrameShape(QFrame::NoFrame);
    setWidgetResizable(true);
    setFocusPolicy(Qt::TabFocus);
    setWidget(new QWidget(this));
    widget()->setAutoFillBackground(false);
    viewport()->setAutoFillBackground(false);
    buttons_ = new QBoxLayout(QBoxLayout::TopToBottom);
    buttons_->setSpacing(4);
    for (QToolButton** button : {&ofRun_, &ofSelection_}) {
        *button = new QToolButton(widget());
        (*button)->setObjectName("leg"); // They look like the legs of a request.
        (*button)->setCheckable(true);
        (*button)->setAutoExclusive(true);
        (*button)->setSizePolicy(QSizePolicy::Expanding, QSizePolicy::Fixed);
        buttons_->addWidget(*button);
        connect(*button, &QToolButton::clicked, this, [this] {
            chosen_ = true;
            fill();
        });
    }
    ofRun_->setChecked(true);
    about_ = new QLabel(widget());
    about_->setTextFormat(Qt::PlainText);
    about_->setWordWrap(true);
    about_->setAlignment(Qt::AlignTop | Qt::AlignLeft);
    about_->setSizePolicy(QSizePolicy::Ignored, QSizePolicy::Preferred);
    auto* side = newColumn({buttons_, {about_, 1}}, 6);

    grid_ = new QGridLayout;
    grid_->setSpacing(8);
    all_ = new QBoxLayout(QBoxLayout::LeftToRight, widget());
    all_->setContentsMargins(8, 4, 2, 2);
    all_->setSpacing(10);
    all_->addLayout(side);
    all_->addLayout(grid_, 1);
    for (ChartFace*& chart : charts_) chart = makeChartFace(*this);
    fill();
    onLanguageChange(this, [this] { fill(); });
}

void ChartsPage::setBegin(double seconds) {
    for (ChartFace* chart : charts_) chart->setBegin(seconds);
}

void ChartsPage::setNow(double seconds) {
    for (ChartFace* chart : charts_) chart->setNow(seconds);
}

void ChartsPage::setSamples(std::vector<ChartSample> samples) {
    if (samples == samples_) return;
    samples_ = std::move(samples);
    if (ofRun_->isChecked()) fill();
}

void ChartsPage::setSelection(SelectionFigures figures) {
    if (figures == selection_) return;
    selection_ = std::move(figures);
    if (!chosen_ && !selection_.kind.isEmpty()) ofSelection_->setChecked(true);
    if (ofSelection_->isChecked()) fill();
}

std::vector<ChartData> ChartsPage::chartsOfRun() const {
    using Row = ChartSample;
    std::vector<ChartData> out{
        chartOfRows(tr("Pods, as the API has them"), samples_,
                    {{tr("Ready"), Tone::Running, Qt::SolidLine, &Row::ready},
                     {tr("waiting"), Tone::Pending, Qt::DotLine, &Row::waiting},
                     {tr("starting"), Tone::Leader, Qt::DashLine, &Row::starting},
                     {tr("not ready"), Tone::Failed, Qt::DashDotLine, &Row::notReady}}),
        chartOfRows(tr("The API, messages a second"), samples_,
                    {{tr("requests"), Tone::Leader, Qt::SolidLine, &Row::requestsASecond},
                     {tr("watch events"), Tone::Running, Qt::DotLine, &Row::watchEventsASecond}})};
    if (std::ranges::any_of(samples_, [](const Row& row) { return row.visitsASecond > 0; })) {
        out.push_back(chartOfRows(
            tr("Visits a second"), samples_,
            {{tr("visits"), Tone::Leader, Qt::SolidLine, &Row::visitsASecond},
             {tr("without an answer"), Tone::Failed, Qt::DashLine, &Row::lostASecond}}));
        out.push_back(
            chartOfRows(tr("Answers to visitors, ms"), samples_,
                        {{tr("half of them take"), Tone::Leader, Qt::SolidLine, &Row::medianMs},
                         {tr("99 of 100 take"), Tone::Pending, Qt::DashLine, &Row::p99Ms}}));
        return out;
    }
    out.push_back(
        chartOfRows(tr("etcd's members, messages a second"), samples_,
                    {{tr("replication"), Tone::Leader, Qt::SolidLine, &Row::replicationASecond},
                     {tr("votes"), Tone::Failed, Qt::DashLine, &Row::votesASecond}}));
    out.push_back(
        chartOfRows(tr("Commit of a write in etcd, ms"), samples_,
                    {{tr("commit latency"), Tone::Leader, Qt::SolidLine, &Row::commitMs}}));
    return out;
}

std::vector<ChartData> ChartsPage::chartsOfSelection() const {
    using Row = UsageSample;
    const auto amounts = [&](double Row::*requested, double Row::*used, const QString& small,
                             const QString& large, double unit) {
        const bool much = std::ranges::any_of(selection_.usage, [&](const Row& row) {
            return std::max(row.*requested, row.*used) > 2 * unit;
        });
        return chartOfRows(much ? large : small, selection_.usage,
                           {{tr("requested"), Tone::Ink, Qt::DashLine, requested},
                            {tr("used"), Tone::Leader, Qt::SolidLine, used}},
                           much ? unit : 1);
    };
    std::vector<ChartData> out{amounts(&Row::cpuRequested, &Row::cpuUsed,
                                       tr("CPU, thousandths of a core"), tr("CPU, cores"), 1000),
                               amounts(&Row::memoryRequested, &Row::memoryUsed, tr("Memory, MiB"),
                                       tr("Memory, GiB"), 1024)};
    if (selection_.autoscaler.isEmpty()) return out;
    out.push_back(chartOfRows(
        tr("Replicas of the autoscaler %1").arg(selection_.autoscaler), selection_.scaling,
        {{tr("current"), Tone::Running, Qt::SolidLine, &ScalingSample::current},
         {tr("wanted"), Tone::Pending, Qt::DashLine, &ScalingSample::wanted},
         {tr("min."), Tone::InkSoft, Qt::DotLine, &ScalingSample::least},
         {tr("max."), Tone::Ink, Qt::DashDotLine, &ScalingSample::most}}));
    out.push_back(chartOfRows(tr("What the autoscaler measures, %"), selection_.scaling,
                              {{tr("target"), Tone::Ink, Qt::DashLine, &ScalingSample::aim},
                               {tr("used"), Tone::Leader, Qt::SolidLine, &ScalingSample::use}}));
    return out;
}

void ChartsPage::fill() {
    ofRun_->setText(tr("Pods and messages"));
    ofSelection_->setText(tr("CPU and memory"));
    const QString what = selection_.kind + QLatin1Char(' ') + selection_.name;
    const QString about =
        ofRun_->isChecked()         ? QString()
        : selection_.kind.isEmpty() ? tr("The whole cluster. Select a part to see its own.")
        : selection_.insteadOfPod   ? tr("%1. Pods are too many for a chart each.").arg(what)
                                    : what;
    const QString leftOut = tr("This build of Maqueta has no charts, so it shows their numbers.");
    about_->setText(drawsCharts() ? about : (leftOut + QLatin1Char('\n') + about).trimmed());
    std::vector<ChartData> all = ofRun_->isChecked() ? chartsOfRun() : chartsOfSelection();
    for (std::size_t i = 0; i < all.size(); ++i) charts_[i]->setData(std::move(all[i]));
    if (std::exchange(shown_, int(all.size())) != shown_) arrange();
}

// A wide page has one row beside the buttons, and a high one has one or two columns below them.
// What finds no room is reached by scrolling.
void ChartsPage::arrange() {
    const int forChart = 13 * fontMetrics().height();
    const bool wide = width() > 2 * height();
    // The buttons and their words may be higher than a low page, but its charts are not.
    const bool low = wide && height() < 11 * fontInfo().pixelSize();
    const QMargins margins = all_->contentsMargins();
    const int room =
        height() - margins.top() - margins.bottom() - horizontalScrollBar()->sizeHint().height();
    const int columns = wide ? shown_ : width() >= 2 * forChart + 40 ? 2 : 1;
    all_->setDirection(wide ? QBoxLayout::LeftToRight : QBoxLayout::TopToBottom);
    buttons_->setDirection(wide ? QBoxLayout::TopToBottom : QBoxLayout::LeftToRight);
    for (int i = 0; i < int(charts_.size()); ++i) {
        ChartFace* face = charts_[std::size_t(i)];
        QWidget* chart = face->asWidget();
        grid_->removeWidget(chart);
        grid_->setColumnStretch(i, i < columns ? 1 : 0);
        grid_->setRowStretch(i, i * columns < shown_ ? 1 : 0);
        chart->setMinimumWidth(wide ? forChart : 0);
        face->setRoom(low ? std::max(room, 1) : 0);
        chart->setVisible(i < shown_);
        if (i < shown_)
            grid_->addWidget(chart, i / columns, i % columns, low ? Qt::AlignTop : Qt::Alignment());
    }
}

void ChartsPage::resizeEvent(QResizeEvent* event) {
    arrange();
    QScrollArea::resizeEvent(event);
}

} // namespace maqueta::views
