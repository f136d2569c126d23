#include "views/canvas/figure/figure_canvas.h"

#include "base/check.h"
#include "views/canvas/canvas_scene.h"
#include "views/canvas/wiring/name_editor.h"
#include "views/canvas/wiring/unit_mover.h"
#include "views/canvas/wiring/wire_tool.h"

#include <QMenu>
#include <QResizeEvent>

#include <algorithm>

namespace maqueta::views {

FigureCanvas::FigureCanvas(QWidget* parent)
    : CanvasView(parent, false)
    , figureEdits_(new FigureEdits(*this))
    , commands_(new BoxCommands(*this, *figureEdits_)) {
    new UnitMover(*this, *figureEdits_);
    new WireTool(*this, *figureEdits_);
    connect(this, &CanvasView::activated, new NameEditor(*this, *figureEdits_), &NameEditor::open);
    connect(this, &CanvasView::contextMenuWanted, this, &FigureCanvas::showMenu);

    auto* drawn = qobject_cast<CanvasScene*>(scene());
    Look look = drawn->look();
    look.paper = true;
    drawn->setLook(look);
    setSubject(cluster::Subject::Application);
    setAccessibleName(tr("Print layout"));
}

void FigureCanvas::showFigure(const Frame& frame, Paper paper) {
    MAQUETA_CHECK(frame.options().sideFile);
    const application::SideFile& side = *frame.options().sideFile;
    const bool isAnother = side.layout.empty() || !paper_.draw ||
                           side.settings != currentFrame().options().sideFile->settings;
    const bool wasFitted = zoom() == fittedZoom_;
    paper_ = std::move(paper);
    figureEdits_->setShown(side);
    setFrame(frame);

    const bool isInSight = seen().contains(qobject_cast<CanvasScene*>(scene())->extent());
    if (isAnother || (wasFitted && !isInSight)) fitPaper();
    repaintGround();
}

void FigureCanvas::fitPaper() {
    constexpr double largest = 1.3, around = 28;
    if (!paper_.draw) return;

    const QSizeF room = QSizeF(viewport()->size()) - QSizeF(around, around);
    zoomBy(std::min(
               {largest, room.width() / paper_.box.width(), room.height() / paper_.box.height()}) /
           zoom());
    panTo(paper_.box.center());
    fittedZoom_ = zoom();
}

void FigureCanvas::resizeEvent(QResizeEvent* event) {
    CanvasView::resizeEvent(event);
    // A remark below the canvas must not move the boxes.
    if (event->size().width() != event->oldSize().width() ||
        std::abs(event->size().height() - event->oldSize().height()) > 80)
        fitPaper();
}

void FigureCanvas::drawGround(QPainter& painter, const QRectF& rect) {
    painter.fillRect(rect, colour(Tone::Line, Theme::Light));
    if (!paper_.draw) return;

    painter.save();
    painter.fillRect(paper_.box.adjusted(-8, -8, 8, 8), colour(Tone::Panel, Theme::Light));
    paper_.draw(painter);
    painter.restore();
}

void FigureCanvas::showMenu(const Part& part, const QPoint& at) {
    auto* menu = new QMenu(this);
    menu->setAttribute(Qt::WA_DeleteOnClose);
    fillMenu(*menu, part);
    menu->popup(at);
}

} // namespace maqueta::views
