// A build with MAQUETA_CHARTS=OFF takes this file in place of charts/chart.cpp.
#include "views/charts/charts_page.h"
#include "views/style/texts.h"

#include <QCoreApplication>
#include <QLabel>

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

QString figureText(double value) {
    return shownLocale().toString(value, 'f', value < 100 && value != std::floor(value) ? 1 : 0);
}

// A table gives each line's value at the displayed moment, and its highest one in the run.
class ChartFigures final : public QLabel, public ChartFace {
public:
    explicit ChartFigures(QWidget* parent) : QLabel(parent) {
        setTextFormat(Qt::RichText);
        setAlignment(Qt::AlignTop | Qt::AlignLeft);
        setWordWrap(true);
    }

    QWidget* asWidget() override { return this; }
    void setData(ChartData figures) override {
        figures_ = std::move(figures);
        write();
    }
    void setNow(double seconds) override {
        now_ = seconds;
        write();
    }
    // A table has no axis, takes its colours from the window, and scrolls with a low page.
    void setBegin(double) override {}
    void setRoom(int) override {}

private:
    void write() {
        const auto row = [](const QString& name, const QString& now, const QString& most) {
            return QStringLiteral("<tr><td>%1</td><td align=right>&nbsp;&nbsp;%2</td>"
                                  "<td align=right>&nbsp;&nbsp;%3</td></tr>")
                .arg(name.toHtmlEscaped(), now, most);
        };
        const auto past = static_cast<std::size_t>(
            std::ranges::upper_bound(figures_.seconds, now_) - figures_.seconds.begin());
        const QString none = QStringLiteral("–");
        QString rows = row({}, QCoreApplication::translate("ChartFigures", "now"),
                           QCoreApplication::translate("ChartFigures", "highest"));
        for (const ChartLine& line : figures_.lines)
            rows += row(line.name, past == 0 ? none : figureText(line.values[past - 1]),
                        line.values.empty() ? none : figureText(std::ranges::max(line.values)));
        setText(
            QStringLiteral("<b>%1</b><table>%2</table>").arg(figures_.title.toHtmlEscaped(), rows));
    }

    ChartData figures_;
    double now_ = 0;
};

} // namespace

ChartFace* makeChartFace(ChartsPage& page) {
    return new ChartFigures(page.widget());
}

bool drawsCharts() {
    return false;
}

} // namespace maqueta::views
