// What a window shows of its scene: the last drawing, with its transitions. It compares each
// drawing with the one before, and asks the view to paint only where they differ. The ground and
// all that lies below the moving parts are kept as pixels. Transitions have a clock of their own,
// so they end even if no further frame comes.
#pragma once

#include "views/canvas/frame.h"
#include "views/canvas/transition.h"

#include <QElapsedTimer>
#include <QGraphicsView>
#include <QTimer>

namespace maqueta::views {

class CanvasScene;

class ShownDrawing : public QObject {
    Q_OBJECT

public:
    using Ground = std::function<void(QPainter&, const QRectF&)>;
    ShownDrawing(QGraphicsView& view, const CanvasScene& scene, Ground ground);

    // Call it when the scene has got `frame` in place of `before`.
    void follow(const Frame& before, const Frame& frame);
    void cut() { transition_.clear(); }
    void forgetGround() { stale_ = view_.viewport()->rect(); }
    // `exposed` is in units of the scene.
    void paint(QPainter& painter, const QRectF& exposed);
    Part movingPartAt(QPointF at) const { return transition_.movingPartAt(at); }

private:
    QRectF seen() const;
    DrawnParts draw();
    QRegion replaceDrawing();
    void refresh();
    void paintParts(QPainter& painter, const QRectF& area, bool areBelowMotion) const;
    void refreshStillLayer();

    QGraphicsView& view_;
    const CanvasScene& scene_;
    Ground ground_;
    Transition transition_;
    Transition::Mode mode_ = Transition::Mode::Cuts; // For the next drawing.
    DrawnParts shown_;
    QTransform toView_; // `shown_` was drawn with this transform.
    QPixmap stillLayer_;
    QRegion stale_;           // Where the still layer differs from `shown_`.
    Theme theme_ = {};        // The still layer was painted in this theme.
    bool isRestless_ = false; // So much has just changed that keeping it would not pay.
    QElapsedTimer clock_;
    QTimer next_;
};

} // namespace maqueta::views
