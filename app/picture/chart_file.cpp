#include "app/picture/chart_file.h"

#include "app/console/output.h"
#include "app/platform/files.h"
#include "views/charts/chart_export.h"

namespace maqueta::app {

base::Result<ChartChoice> chartNamed(const std::string& name) {
    using views::ChartScope;
    if (name == "story") return ChartChoice{ChartScope::Story};
    if (name == "cluster") return ChartChoice{ChartScope::Selection};
    if (name == "autoscaler") return ChartChoice{ChartScope::Autoscaler};
    if (name == "control-plane") return ChartChoice{ChartScope::ControlPlane};
    if (name == "run") return ChartChoice{ChartScope::WholeRun};

    const QStringList parts = QString::fromStdString(name).split('/', Qt::SkipEmptyParts);
    if (parts.size() != 2 && parts.size() != 3)
        return base::Error{.message = "--chart is story, run, control-plane, autoscaler, cluster, "
                                      "Node/NAME or KIND/NAMESPACE/NAME, not \"" +
                                      name + "\""};

    const std::string ns = parts.size() == 3 ? parts[1].toStdString() : "";
    return ChartChoice{ChartScope::Selection,
                       {parts.first().toStdString(), ns, parts.last().toStdString()}};
}

base::Status writeChart(const Moment& moment, const ChartChoice& choice, const ExportWish& wish) {
    views::ChartData chart = chartOf(moment, choice);
    if (!chart.refusal.isEmpty()) return moment.unknownPast.refusal();
    if (!choice.selected.empty() && !isMeasured(moment, choice.selected))
        return base::Error{.message = "nothing was measured of " + choice.selected.text() +
                                      "; name it like Deployment/default/web or Node/worker-1"};
    if (choice.scope == views::ChartScope::Autoscaler && moment.frame.picture->autoscalers.empty())
        return base::Error{.message = "there is no autoscaler at that moment"};

    if (!wish.chartTitle.isEmpty()) chart.title = wish.chartTitle;

    const QByteArray bytes =
        views::chartFile(chart, views::chartEndingOf(wish.path), wish.options.theme);
    const views::ExportOutcome outcome = views::writeFile(wish.path, bytes, platform::replaceFile);
    if (!outcome.why.isEmpty()) return base::Error{.message = outcome.why.toStdString()};

    const bool beginsLate = moment.unknownPast.until > sim::Time{};
    if (beginsLate && choice.scope != views::ChartScope::Story)
        print(stderr, "The chart begins late: %s.\n", moment.unknownPast.refusal().message.c_str());
    return {};
}

} // namespace maqueta::app
