#include "views/charts/chart_export.h"

#include "base/csv.h"
#include "views/charts/chart_painter.h"
#include "views/export/sheets.h"
#include "views/style/drawing.h"
#include "views/style/texts.h"

#include <QBuffer>
#include <QFileInfo>

namespace maqueta::views {
namespace {

class ChartSheet final : public Sheet {
public:
    ChartSheet(const ChartData& chart, Theme theme)
        : chart_(chart)
        , look_{.theme = theme}
        , layout_(layOutChart(chart, {pageWidth, 80 + laneHeight * double(chart.lanes.size())})) {}

    QSizeF size() const override {
        const double list = stepHeight * double(chart_.marks.size());
        return {pageWidth, titleHeight + layout_.size.height() + list + 2 * chartMargin};
    }

    bool draw(QPainter& painter, const Progress&) override {
        Drawing d(painter, look_);
        painter.fillRect(QRectF({0, 0}, size()), d(Tone::Panel));
        d.label({chartMargin, titleHeight / 2}, chart_.title,
                {.px = 20,
                 .weight = semiBold,
                 .ink = d(Tone::Ink),
                 .widest = pageWidth - 2 * chartMargin});

        painter.save();
        painter.translate(0, titleHeight);
        drawChart(d, chart_, layout_);
        listSteps(d);
        painter.restore();
        return true;
    }

private:
    static constexpr double pageWidth = 760;
    static constexpr double titleHeight = 48;
    static constexpr double laneHeight = 130;
    static constexpr double stepHeight = 26;

    void listSteps(Drawing& d) const {
        const double left = layout_.all.box.left();
        Words words = chartWords(d(Tone::Ink), regular);
        words.widest = pageWidth - left - chartMargin;

        for (std::size_t number = 0; const ChartMark& mark : chart_.marks) {
            const double y = layout_.size.height() + stepHeight * double(++number);
            drawChartBadge(d, {chartMargin + chartBadgeRadius, y}, number);
            d.label({left, y}, chartTime(mark.at) + QStringLiteral(" · ") + mark.title, words);
        }
    }

    const ChartData& chart_;
    Look look_;
    ChartLayout layout_;
};

// One row for each segment and step. Numbers have a decimal point in every language.
QByteArray chartAsCsv(const ChartData& chart) {
    QByteArray csv = QByteArray(base::csvByteOrderMark) + "lane,series,from_s,to_s,value\r\n";
    const auto addRow = [&](const QString& lane, const QString& name, const ChartSegment& row) {
        csv += QByteArray::fromStdString(base::csvCell(lane.toStdString()) + ',' +
                                         base::csvCell(name.toStdString()));
        for (const double number : {row.from, row.to, row.value})
            csv += ',' + QByteArray::number(number, 'g', 9);
        csv += "\r\n";
    };

    for (const ChartLane& lane : chart.lanes)
        for (const ChartLine& line : lane.lines)
            for (const ChartSegment& segment : line.curve)
                addRow(lane.title + " (" + lane.subtitle + ')', line.name, segment);
    for (int number = 0; const ChartMark& mark : chart.marks)
        addRow(ChartText::tr("Steps"), mark.title, {mark.at, mark.at, double(++number)});
    return csv;
}

} // namespace

QStringList chartEndings() {
    return {"svg", "pdf", "png", "csv"};
}

QString chartEndingOf(const QString& path) {
    const QString ending = QFileInfo(path).suffix().toLower();
    return chartEndings().contains(ending) ? ending : QString();
}

QByteArray chartFile(const ChartData& chart, const QString& ending, Theme theme) {
    if (ending == "csv") return chartAsCsv(chart);

    std::vector<std::unique_ptr<Sheet>> pages;
    pages.push_back(std::make_unique<ChartSheet>(chart, theme));
    Sheets sheets(plainText(chart.title), std::move(pages));
    if (ending == "svg") return sheets.svg({});
    if (ending == "pdf") return sheets.pdf({});

    QBuffer png;
    sheets.image(1).save(&png, "PNG");
    return png.data();
}

} // namespace maqueta::views
