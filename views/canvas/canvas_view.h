// The diagram of the cluster in a window. It decides nothing: what the user does comes out as
// signals. Every item is a projection of the frame.
//
// Tab and Shift+Tab walk through the parts, and Menu opens the context menu. Every other key and
// every gesture belongs to a CanvasTool (wiring/canvas_tool.h).
#pragma once

#include "acts/edit_objects.h"
#include "views/canvas/arrange.h"
#include "views/canvas/canvas_choices.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/frame.h"
#include "views/canvas/part.h"
#include "views/canvas/tools/card_mover.h"
#include "views/canvas/tools/cut_tool.h"
#include "views/canvas/tools/zoom_tool.h"
#include "views/canvas/wiring/board_edits.h"
#include "views/canvas/wiring/drop_tool.h"
#include "views/canvas/wiring/remedy_tool.h"
#include "views/style/stock.h"
#include "views/style/theme.h"

#include <QGraphicsView>
#include <QVector>

#include <memory>
#include <vector>

namespace maqueta::views {

class CanvasScene;
class RowOpener;
class SelectTool;
class ShownDrawing;
struct PaintedShape;
struct Written;

class CanvasView : public QGraphicsView {
    Q_OBJECT
    Q_MOC_INCLUDE("views/editor/edit_answer.h")

public:
    explicit CanvasView(QWidget* parent = nullptr);
    ~CanvasView() override;

    using QGraphicsView::setViewportMargins;
    void setFrame(const Frame& frame);
    const Frame& currentFrame() const { return frame_; }
    void setTheme(Theme theme);
    Theme theme() const;
    // Text and strokes x1.5 for a projector.
    void setPresenting(bool presenting, double slide = 1); // See Look::slide.

    // What the band above the network shows.
    void setSubject(cluster::Subject subject);
    cluster::Subject subject() const { return subject_; }
    // Letters of the picture are so much larger than they are made; 1 = as they are.
    void setTextScale(double scale);
    void leaveNoRoomForControls(); // The line of workers gets the whole width.
    // Until it is empty again, these parts are bright and the others dimmed.
    void light(const QVector<Part>& parts);

    // What is in sight, in units of the scene, and how many pixels one of them has.
    QRectF seen() const { return mapToScene(viewport()->rect()).boundingRect(); }
    double zoom() const { return transform().m11(); }
    bool isFitted() const { return zoom_->fitted(); } // Nobody has zoomed or panned since.
    CanvasChoices choices() const;
    double wider() const;       // The units of its board are so much wider than usual.
    diagram::Room room() const; // What it shows was laid out for this room.
    // A canvas of that width would show the picture as large as it is.
    bool keepsItsSizeIn(int width) const;

    // Returns what is in sight, without the line of workers below a board.
    QRectF roomForBoard() const;
    void pan(QPoint by) { zoom_->pan(by); } // The picture moves by so many pixels.
    void panTo(QPointF centre) { pan(viewport()->rect().center() - mapFromScene(centre)); }
    // Pans as little as it takes to see a box of the scene, unless it is in sight.
    void reveal(const QRectF& box) { zoom_->reveal(box); }
    // The picture has these options until a frame brings others, or until endPreview().
    void preview(diagram::LayoutOptions options);
    void endPreview();

    QVector<Part> selection() const;
    // Returns the focused part, or else the first selected one.
    Part current() const;
    // Selects a part, and brings it into view.
    void showPart(const Part& part);
    // Returns whether the part is on the picture, or lights tiles there.
    bool canShow(const Part& part) const;
    void select(const QVector<Part>& parts);
    // The part under a point of the viewport.
    Part partAt(QPoint viewportPoint) const;

    // For the keyboard and for screen readers: the parts in the order of Tab, the one that has the
    // focus, and what is said of one.
    QVector<Part> parts() const;
    Part focusedPart() const;
    void setFocusedPart(const Part& part);
    // Parts that are marked as others than in the picture beside this one.
    void setDifferences(const QVector<Part>& parts);
    QRectF boxOf(const Part& part) const; // on the scene; null = there is no such part
    QString spoken(const Part& part) const;
    QString hintFor(const Part& part) const; // It says what keys do with the part.
    // Adds what the tools offer for a part.
    void fillMenu(QMenu& menu, const Part& part);

    // The next click on the canvas places that item, as a drop would; empty = none does.
    void arm(const DragItem& item) { drops_->arm(item); }
    // Puts a new object on the board without a pointer. Returns false for any other item, and on
    // any other subject.
    bool use(const DragItem& item) { return drops_->use(item); }
    // What an act would start at this moment, as the label of a drag says it; empty = nothing new.
    void setForkNote(const QString& note) { forkNote_ = note; }
    const QString& forkNote() const { return forkNote_; }
    // The pods that the dragged item would bring, and what each node says; answers dragBegan().
    void setOpinions(const NewPods& pods);
    // Pods that make room for the selected one, or could.
    void setVictims(const QVector<Part>& pods);
    // What the action of an open question would change. The pods among them would stop.
    void setAffected(const QVector<Part>& parts);
    // Draws the line of a cut, between cables, to be moved, turned and applied or left.
    void beginCut(const QStringList& oneSide = {});
    bool cutting() const { return cuts_->active(); }
    // Of the selected machines, two at least.
    void align(Alignment how) { cards_->align(how); }
    // By a label: `label` is its key, one of labelKeys().
    CardMoves placesOf(Arrangement how, const QString& label = {}) const {
        return cards_->placesOf(how, label);
    }
    QStringList labelKeys() const;

    // For tests: whatever is drawn from now on is also told there.
    void recordWords(std::vector<Written>* into, std::vector<PaintedShape>* shapes = nullptr);

public Q_SLOTS:
    void fit() { zoom_->fit(); }
    void refit() { zoom_->refit(); } // Fits, unless somebody has zoomed or panned.
    void actualSize() { zoom_->zoomTo(viewport()->rect().center(), 1); }
    void zoomBy(double factor) { zoom_->zoomTo(viewport()->rect().center(), zoom() * factor); }
    void selectAll();
    // These concern the board of an application.
    void showProblem(int step) { remedies_->showProblem(step); } // 1 = next, -1 = previous
    void tidyUp() { edits_->tidyUp(); }
    // An edit is about to be made elsewhere, and must not move the units that are there.
    void settlePlaces() { edits_->settle(); }
    void showAnswer(const maqueta::views::EditAnswer& answer) { edits_->answer(answer); }

Q_SIGNALS:
    void selectionChanged(const QVector<maqueta::views::Part>& parts);
    void activated(const maqueta::views::Part& part);   // double click, Enter
    void powerToggled(const QString& machine, bool on); // `on`: what is wished
    void contextMenuWanted(const maqueta::views::Part& part, const QPoint& globalPosition);
    void deleteWanted(const maqueta::views::Part& part);
    void dragBegan(const maqueta::views::DragItem& item);
    // What a drop would do, or why it cannot. The caption is empty when the drag is over.
    void dragExplained(const maqueta::views::Caption& caption, const QString& keys);
    void placed();                    // the armed item was used
    void refused(const QString& why); // it cannot be there
    // `pinned`: Shift was held; the pod goes to that node without the Scheduler.
    void dropped(const maqueta::views::DragItem& item, const maqueta::views::Part& target,
                 const QPointF& scenePoint, bool pinned);
    void cardsMoved(const maqueta::views::CardMoves& moves); // one edit
    void healWanted(int fault);                              // index into Picture::faults
    void amountChosen(int fault, qint64 amount);
    void cutWanted(const QStringList& sideA, const QStringList& sideB, bool oneWay);
    void renameWanted(const maqueta::views::Part& part); // none = the branch that is shown
    void editWanted(const maqueta::cluster::EditObjects& act);
    // A gesture would make this edit. One without edits ends the preview.
    void editPreviewed(const maqueta::cluster::EditObjects& act);
    // An arrow has written a field that a person should look at. `pointer` is a JSON pointer.
    void fieldWanted(const maqueta::views::Part& part, const QString& pointer);
    // These units are to keep these places. That is no step of undo.
    void placesSettled(const std::map<std::string, maqueta::diagram::Point>& places);

protected:
    // Without `editsObjects`, a subclass adds the tools that edit its board.
    CanvasView(QWidget* parent, bool editsObjects);

    void keyPressEvent(QKeyEvent* event) override;
    void keyReleaseEvent(QKeyEvent* event) override;
    void mousePressEvent(QMouseEvent* event) override;
    void mouseMoveEvent(QMouseEvent* event) override;
    void mouseReleaseEvent(QMouseEvent* event) override;
    void mouseDoubleClickEvent(QMouseEvent* event) override { mousePressEvent(event); }
    void contextMenuEvent(QContextMenuEvent* event) override;
    void resizeEvent(QResizeEvent* event) override;
    void showEvent(QShowEvent* event) override;
    bool focusNextPrevChild(bool next) override;
    bool event(QEvent* event) override;
    bool viewportEvent(QEvent* event) override;
    void drawBackground(QPainter* painter, const QRectF& rect) final;
    void drawForeground(QPainter* painter, const QRectF& rect) override;
    // What this paints is kept until the view moves, or repaintGround() is called.
    virtual void drawGround(QPainter& painter, const QRectF& rect);
    void repaintGround();

private:
    friend class CanvasTool;
    friend class ZoomTool;

    void showFrame(bool paintsAll = true);
    std::shared_ptr<const diagram::LayoutOptions> shownOptions();
    void followExtent();
    void letToolsFollow();
    void hover(const Part& part);
    CanvasTool* busyTool() const;
    void cancelTools(const CanvasTool* except = nullptr);
    // Returns the tool that has taken the event, or null.
    template <class Event>
    CanvasTool* offer(bool (CanvasTool::*handler)(const Event&), const Event& event);

    CanvasScene* scene_ = nullptr;
    Stock stock_;
    QVector<Part> differences_;
    QPoint pressedAt_;
    bool pressed_ = false;
    QString forkNote_;
    Frame frame_; // as it came; while cards are moved the scene has another layout
    std::shared_ptr<const diagram::LayoutOptions> preview_;
    cluster::Subject subject_ = cluster::Subject::ControlPlane;
    // The scene gets `ofSubject_`, which is made from `givenOptions_`.
    std::shared_ptr<const diagram::LayoutOptions> givenOptions_;
    std::shared_ptr<const diagram::LayoutOptions> ofSubject_;
    bool outgrown_ = false; // The picture has changed its extent since it was fitted.
    QVector<Part> lit_;
    ShownDrawing* shown_ = nullptr;
    QVector<CanvasTool*> tools_; // They are in the order in which they are asked.
    BoardEdits* edits_ = nullptr;
    SelectTool* selector_ = nullptr;
    CardMover* cards_ = nullptr;
    ZoomTool* zoom_ = nullptr;
    CutTool* cuts_ = nullptr;
    RemedyTool* remedies_ = nullptr;
    DropTool* drops_ = nullptr;
    RowOpener* opener_ = nullptr;
};

} // namespace maqueta::views
