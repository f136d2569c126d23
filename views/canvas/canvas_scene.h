// The scene: lays the frame's picture out, makes an item for each of its parts, and draws them
// as a list. Owned by a view, or by an export for the length of one drawing.
#pragma once

#include "application/object_id.h"
#include "diagram/layout/layout.h"
#include "diagram/motion/pose.h"
#include "views/canvas/application/board_zoom.h"
#include "views/canvas/arrange.h"
#include "views/canvas/canvas_choices.h"
#include "views/canvas/drag/drop.h"
#include "views/canvas/frame.h"
#include "views/canvas/placer.h"
#include "views/canvas/progress.h"
#include "views/canvas/scene_background.h"
#include "views/canvas/scene_items.h"
#include "views/canvas/spotlight.h"
#include "views/canvas/transition.h"

#include <QGraphicsScene>
#include <QVector>

namespace maqueta::application {
struct Remedy;
}

namespace maqueta::views {

// What a person has marked on the picture; not part of the cluster.
struct Marks {
    QVector<Part> selected;
    Part hovered;
    Part focused;
    bool hasKeys = true; // the keyboard speaks to the canvas: else nothing on it shows the focus
    DragItem dragged;    // the item that is being dragged over the canvas; see CanvasScene::drag()
    Part dropTarget;
    QPointF dragAt;
    DropContext context;
    QVector<Part> victims;  // pods that make room for the selected one
    QVector<Part> affected; // by the action that an open question asks about
};

class CanvasScene : public QGraphicsScene {
    Q_OBJECT

public:
    explicit CanvasScene(QObject* parent = nullptr);

    CanvasChoices choices() const;
    // For an export, before its frame is set. What was selected is not marked.
    void takeChoices(const CanvasChoices& choices);
    void setFrame(const Frame& frame);
    const Frame& frame() const { return frame_; }
    const cluster::Picture& picture() const { return *frame_.picture; }
    bool empty() const { return frame_.picture == nullptr; }
    const diagram::Layout& layout() const { return layout_; }
    // Returns null unless the subject is Application.
    const diagram::Board* board() const;
    bool isArranging() const { return boardZoom_.isArranging(); } // A newer board is coming.
    bool isBoardLarge() const { return boardZoom_.isTooLargeToWaitFor(); }
    // The view shows this part of the scene. The line of workers stays at its foot.
    void setSeen(const QRectF& seen);
    const QRectF& seen() const { return seen_; }
    // The line leaves room for the controls of the board, unless the view has none.
    void leaveNoRoomForControls() { hasControls_ = false; }
    bool hasControls() const { return hasControls_; }
    // PictureButtons lie over this scene, and show its legend.
    void leaveRoomForButtons() { hasButtons_ = true; }
    void setCornerButtons(const QRectF& box) { cornerButtons_ = box; }
    bool hasButtons() const { return hasButtons_; }
    // The size of a pixel of the line of workers, in units of the scene.
    double unitOfWorkerLine() const { return boardZoom_.leastWords() / look_.scale; }
    // Call it after the selection has changed: the board shows its calls, and lights its pods.
    void followSelection();
    // Returns whether a selected Service, policy or budget selects the pod. With `ofWorkloads` it
    // also counts when it or its workload is selected.
    bool lights(const cluster::PodPicture& pod, bool ofWorkloads) const;

    // Returns null unless the button of a problem is there.
    const application::Remedy* remedyAt(QPointF at) const;
    // Returns all that is drawn: the bounds of the layout, and the notes.
    QRectF extent() const;
    // The scales of a window and of a slide that have room to spare. A larger window shows more.
    static constexpr double largestFitted = 4.0 / 3, largestPresented = 1.6;
    struct Fit {
        double scale = 1;
        QRectF seen;
    };
    // `slide` is as in Look. A slide keeps its layout when a question or a panel takes some of the
    // window, and becomes smaller instead.
    void setPresenting(bool presenting, double slide);
    void fitSlideInto(QSizeF room);
    // Lays the picture out for so much room, and says how to see it, at `largest` at most.
    Fit fitInto(QSizeF room, double largest);
    diagram::Room room() const;
    double wider() const { return boardZoom_.wider(); }
    // Returns whether a room of that size would show the picture with as little folded as now.
    bool keepsItsShapeIn(QSizeF room) const;
    // Words are others now: badges get the room that they need.
    void fitWords();
    // Lets Layout::list begin at that entry. Without one, the view chooses what it shows.
    void scrollList(std::optional<std::size_t> first);
    const diagram::GridFocus& gridFocus() const { return view_.grid; }
    const diagram::Pose& pose() const { return pose_; }
    // It is empty unless a step is told outside Application. Frame::focus has its parts.
    const Spotlight& spotlight() const { return spotlight_; }

    void setLook(const Look& look);
    const Look& look() const { return look_; }

    // For pictures that leave the window: only these are drawn, machines with all that is on them.
    // Empty = everything.
    void showOnly(const QVector<Part>& parts) { only_ = parts; }
    bool showsAll() const { return only_.isEmpty(); }
    bool shows(const Part& part) const;
    // Returns what touches `area`, with all labels placed. Nothing if `progress` has ended it.
    std::optional<DrawnParts> drawing(const QRectF& area, const Progress& progress = {}) const;
    // Paints that, and the ground if asked, with a painter that stands in units of the scene.
    // Returns false if `progress` has ended it.
    bool paintInto(QPainter& painter, const QRectF& area, bool ground, const Progress& progress,
                   const FilmTransition& film = {}) const;

    Marks& editMarks() { return marks_; }
    const Marks& marks() const { return marks_; }
    DropVerdict verdictFor(const Part& part) const;
    // `item` is being dragged over the picture, or none is. For a new machine all others step aside
    // already, as they will after the drop.
    void drag(const DragItem& item);
    // Where the machine that is dragged will stand; null = it is no machine.
    const QRectF& newcomer() const { return newcomer_; }

    // SceneItems describes the next functions.
    Part partAt(QPointF at) const { return items_.partAt(at); }
    Part dropPartAt(QPointF at, double least) const { return items_.dropPartAt(at, least); }
    QString powerSwitchAt(QPointF at) const { return items_.powerSwitchAt(at); }
    QVector<Part> partsIn(const QRectF& box) const { return items_.partsIn(box); }
    bool hasPartsBeyond(const QRectF& box) const { return items_.hasPartsBeyond(box); }
    QVector<Part> walk() const { return items_.walk(); }
    std::span<const Item> allItems() const { return items_.all(); }
    std::span<const diagram::PlacedNote> placedNotes() const { return items_.notes; }
    // The machines of the zone whose area is there, where zones are areas.
    QVector<Part> zoneAt(QPointF at) const;
    QRectF boxOf(const Part& part) const; // Null for a part that is not there.
    QString spoken(const Part& part) const;

    // Of all machines, each once.
    const std::vector<std::string>& zones() const { return zones_; }
    // The hue of a workload; from the ninth on with a pattern.
    int hueOf(const std::string& ns, const std::string& workload) const;
    // A card, or of one with badges of faults what is right of them.
    QRectF upperEdgeOf(std::uint32_t machine) const;
    // It knows what the last drawing has so far, in units of the scene.
    Placer& placer() const { return placer_; }
    void drawBackground(QPainter* painter, const QRectF& rect) override;

Q_SIGNALS:
    // These tell of a board that was laid out in the background.
    void boardFitted();
    void boardArrived(bool needsFit);

protected:
    void drawForeground(QPainter* painter, const QRectF& rect) override;

private:
    friend class BoardZoom;

    void remakeItems() { items_.remake(layoutOptions()); }
    // What a new picture means for the places that things have; `before` may be none.
    void follow(const cluster::Picture* before);
    void relayout();
    void showArrivedBoard(bool isFitted);
    void followLayout();
    void lightSelection();
    void placePods(); // and the bars of cards, for words as large as they are drawn
    void bringIntoLine();
    void takePose();

    bool takeFocus(); // Returns whether it has changed.
    void lightFocus();
    // Of the machine that this item would be; none when it is no machine of this cluster.
    std::optional<cluster::Role> arriving(const DragItem& item) const;
    void makeRoomFor(cluster::Role role);
    diagram::LayoutOptions layoutOptions() const;
    diagram::Room roomIn(QSizeF pixels, double largest) const;
    void learnNames();

    Frame frame_;
    diagram::Layout layout_;
    diagram::Pose pose_;
    diagram::ViewState view_;
    Spotlight spotlight_;

    std::map<cluster::Subject, std::optional<std::size_t>> firstInList_;
    Look look_;
    double wholeSlide_ = 1; // Look::slide, if the slide has the window to itself.
    Marks marks_;
    QRectF newcomer_;
    QVector<Part> only_;
    std::optional<CanvasChoices> taken_;
    std::vector<std::string> zones_;
    SceneItems items_{*this};
    diagram::Room room_;
    QRectF seen_;
    bool hasControls_ = true;
    bool hasButtons_ = false;

    QVector<Part> followedSelection_;
    // These are the selected objects, and with true the workloads that they select.
    std::map<application::ObjectId, bool> lit_;
    BoardZoom boardZoom_{*this};
    SceneBackground background_;
    QRectF cornerButtons_;
    KnownNames names_;
    mutable Placer placer_;
};

} // namespace maqueta::views
