#include "app/picture/export_remarks.h"

#include "app/console/output.h"
#include "diagram/application/board.h"
#include "views/export/figure/figure_frame.h"
#include "views/export/figure/unused_corrections.h"
#include "views/export/picture_export.h"
#include "views/export/sheets.h"

#include <algorithm>

namespace maqueta::app {
namespace {

// Says why --group-by gave no frame. It returns nothing when there is one.
QString whyNothingIsGrouped(const views::Frame& frame, const views::PictureOptions& options) {
    const std::string label = options.isPaperBoard() ? options.figure->groupBy.value_or("") : "";
    if (label.empty()) return {};
    const views::Frame still = views::figureFrame(frame, options);
    const diagram::Board board =
        diagram::boardOf(still.picture.get(), still.options(), still.application);
    if (std::ranges::any_of(board.units, [](const auto& unit) { return !unit.group.empty(); }))
        return {};
    const auto hasLabel = [&](const application::Node& node) {
        const auto* workload = node.as<application::Workload>();
        if (workload && workload->podLabels.contains(label)) return true;
        return node.labels.contains(label) &&
               (workload || node.as<application::Service>() || node.as<application::Router>());
    };
    return QString::fromStdString("--group-by " + label + " gives no frame, because " +
                                  (std::ranges::any_of(still.application->nodes, hasLabel)
                                       ? "no two workloads have the same value of this label."
                                       : "no workload, Service or Ingress has this label."));
}

bool knowsNoCall(const application::Graph& graph) {
    const auto isMissingService = [](const application::Problem& problem) {
        return problem.kind == application::Problem::Kind::Service;
    };
    return graph.foundCalls.empty() && std::ranges::none_of(graph.problems, isMissingService) &&
           std::ranges::count(graph.edges, application::EdgeType::Calls,
                              &application::Edge::type) == 0 &&
           std::ranges::count_if(graph.nodes, &application::Node::podLabels) > 1;
}

} // namespace

void tellLines(const QString& lines) {
    if (!lines.isEmpty()) print(stderr, "%s\n", qPrintable(lines));
}

base::Status checkNamespaces(const views::Frame& frame, const views::PictureOptions& options) {
    if (!options.figure || !frame.figureApplication()) return {};
    QStringList known;
    for (const std::string& name : views::namespacesIn(*frame.figureApplication()))
        known << QString::fromStdString(name);
    for (const std::string& name : options.figure->namespaces)
        if (!known.contains(QString::fromStdString(name)))
            return base::Error{.message = "--namespace " + name + " has nothing to draw" +
                                          (known.isEmpty() ? "" : "; there is something in ") +
                                          known.join(QStringLiteral(", ")).toStdString()};
    return {};
}

void tellOfPicture(const views::Frame& frame, const ExportWish& wish) {
    tellLines(whyNothingIsGrouped(frame, wish.options));
    tellLines(views::unusedCorrectionsText(frame, wish.options));
    tellLines(views::leftOutText(frame, wish.options, wish.format));
    const views::Nature nature = views::infoOf(wish.format).nature;
    if (!wish.options.figure || nature != views::Nature::Drawn) return;
    tellLines(views::lostArrangementText(frame, wish.options));
    const views::Sheets sheets(frame, wish.options);
    tellLines(sheets.remark());
    if (sheets.wantsOverview()) tellLines("It does not fit one page. Try --detail overview.");
    if (wish.options.isPaperBoard() && sheets.wantsSplit())
        tellLines("Try --split, or draw less with --namespace or --side-file.");
    const auto& graph = frame.figureApplication();
    if (wish.options.isPaperBoard() && wish.options.figure->sideFile.calls.empty() && graph &&
        knowsNoCall(*graph))
        tellLines("No address of a call was found. Give --apply the folder that has the sources "
                  "too, or add calls with --side-file.");
}

void tellOfOwnText(views::Embedding embedding) {
    if (embedding == views::Embedding::UnlessOwnText)
        tellLines("The picture has no simulation, because that may hold your own text. "
                  "--with-secrets embeds all of it.");
    if (embedding == views::Embedding::Always)
        tellLines("The picture contains the whole simulation: manifests with their Secrets, notes, "
                  "typed lines, files and logs.");
}

} // namespace maqueta::app
