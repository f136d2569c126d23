// A canvas that shows a figure (a print layout) of the application on its page. Its tools edit the
// figure, not the cluster.
#pragma once

#include "views/canvas/canvas_view.h"
#include "views/canvas/figure/box_commands.h"

namespace maqueta::views {

class FigureCanvas : public CanvasView {
    Q_OBJECT

public:
    explicit FigureCanvas(QWidget* parent);

    // The sheet of paper, with its title and its legend. Both are in the units of the board.
    struct Paper {
        QRectF box;
        std::function<void(QPainter&)> draw;
    };

    // `frame` must come from figureFrame(). While the figure keeps its saved layout and settings,
    // the view is fitted again only if the figure has outgrown it.
    void showFigure(const Frame& frame, Paper paper);
    void fitPaper();
    FigureEdits& edits() { return *figureEdits_; }
    BoxCommands& commands() { return *commands_; }

protected:
    void drawGround(QPainter& painter, const QRectF& rect) override;
    void resizeEvent(QResizeEvent* event) override;

private:
    void showMenu(const Part& part, const QPoint& at);

    FigureEdits* figureEdits_;
    BoxCommands* commands_;
    Paper paper_;
    double fittedZoom_ = 0;
};

} // namespace maqueta::views
