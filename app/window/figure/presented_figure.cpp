#include "app/window/figure/presented_figure.h"

#include "app/session/questions.h"
#include "app/window/panels/window_layout.h"
#include "application/figure/side_file.h"
#include "views/canvas/canvas_view.h"
#include "views/export/figure/live_figure_layout.h"

namespace maqueta::app {

PresentedFigure::PresentedFigure(Workspace& workspace) : Feature(workspace) {
    connect(workspace.layout, &WindowLayout::lookChanged, this, [this] {
        if (workspace_.canvas->subject() == cluster::Subject::Application) workspace_.refresh();
    });
}

// Lessons, what-ifs and comparisons point at objects that only the cards show.
bool PresentedFigure::isWanted(const Moment& moment) const {
    const bool needsCards =
        !moment.lesson.id.isEmpty() || moment.exercise || moment.comparison || moment.frame.whatIf;
    return workspace_.layout->isPresenting() &&
           workspace_.canvas->subject() == cluster::Subject::Application &&
           moment.frame.application && !needsCards;
}

bool PresentedFigure::isOutdatedBy(const views::Frame& frame) const {
    if (!graph_ || given_ != frame.layout) return true;
    return graph_ != frame.application &&
           !std::ranges::equal(graph_->nodes, frame.application->nodes, {},
                               &application::Node::manifest, &application::Node::manifest);
}

void PresentedFigure::prepare(const Moment& moment, Display& display) {
    if (!isWanted(moment)) {
        graph_ = nullptr;
        shown_ = nullptr;
        return;
    }

    if (!isOrdered_ && isOutdatedBy(moment.frame)) {
        graph_ = moment.frame.application;
        given_ = moment.frame.layout;
        order();
    }
    if (shown_) display.frame.layout = shown_;
}

void PresentedFigure::order() {
    isOrdered_ = true;
    session().ask(
        [&thread = session().clusterThread()](Player&) { return clipboardSourceOf(thread); }, this,
        [this](const std::shared_ptr<views::ExportSource>& source) { layOut(source->frame); });
}

void PresentedFigure::layOut(const views::Frame& frame) {
    using Figure = base::Result<std::shared_ptr<const diagram::Board>>;
    views::FigureOptions figure;
    if (const auto& side = frame.options().sideFile) figure.correctBy(*side);

    // NOLINTNEXTLINE(clang-analyzer-cplusplus.NewDeleteLeaks): Qt owns what start() makes.
    jobs_.start(
        [frame, figure](Job& job) {
            return Figure(views::liveBoardOf(
                views::liveFigureFrame(frame, figure, views::LiveRoom::Presented),
                job.cancelled()));
        },
        [this, layout = frame.options()](const Figure& board) {
            auto shown = std::make_shared<diagram::LayoutOptions>(layout);
            const bool isCorrected = layout.sideFile && !layout.sideFile->layout.empty();
            if (board && *board && (isCorrected || views::canBePresented(**board)))
                shown->liveFigure = *board;
            if (graph_) shown_ = std::move(shown);
            isOrdered_ = false;
            workspace_.refresh();
        });
}

} // namespace maqueta::app
