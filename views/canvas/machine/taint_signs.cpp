#include "views/canvas/machine/taint_signs.h"

#include "views/canvas/canvas_scene.h"
#include "views/style/glyphs.h"

namespace maqueta::views {
namespace {

Tone toneOfTaint(std::optional<bool> tolerated) {
    if (!tolerated) return Tone::Partitioned;
    return *tolerated ? Tone::Running : Tone::InkFaint;
}

} // namespace

const cluster::PodPicture* selectedPodOf(const CanvasScene& scene) {
    const QVector<Part>& selected = scene.marks().selected;
    if (selected.size() != 1 || !selected.first().object.is(api::Kind::Pod)) return nullptr;
    const ObjectReference& pod = selected.first().object;
    return scene.picture().pod(pod.ns.toStdString(), pod.name.toStdString());
}

void drawTaintSign(Drawing& d, QPointF at, double radius, std::optional<bool> tolerated) {
    const double r = radius;
    if (tolerated) {
        d.dot(at, 1.15 * r, d(*tolerated ? Tone::Running : Tone::InkFaint));
        const QPainterPath bar = polyline({{-0.55 * r, 0}, {0.55 * r, 0}});
        d.strokeAt(at, *tolerated ? tickGlyph(0.62 * r) : bar, d(Tone::Panel), 0.32 * r);
        return;
    }
    QPainterPath drop(QPointF(0, -r));
    drop.arcTo(QRectF(-0.7 * r, -0.4 * r, 1.4 * r, 1.4 * r), 30, -240);
    drop.closeSubpath();
    d.fillAt(at, drop, d(Tone::Partitioned));
}

void drawTaint(Drawing& d, const QRectF& box, const QString& text, std::optional<bool> tolerated,
               bool isSoft) {
    const Tone tone = toneOfTaint(tolerated);
    const double px = d.look().px(12), before = diagram::beforeTaint * px;
    d.box(box, box.height() / 2, d(tone, 0.1), d(tone), d.look().stroke(1.1),
          isSoft ? Qt::DashLine : Qt::SolidLine);
    drawTaintSign(d, {box.x() + before / 2, box.center().y()}, 0.42 * px, tolerated);

    const Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink)};
    d.label({box.x() + before, box.center().y()},
            d.shortened(text, words, box.width() - before - 0.3 * px), words);
}

void drawCordonTape(Drawing& d, const QRectF& edge) {
    const double h = edge.height();
    QPainterPath stripes;
    for (double x = edge.x(); x + 3 * h <= edge.right(); x += 3.5 * h)
        stripes.addPolygon(QPolygonF({{x, edge.bottom()},
                                      {x + h, edge.top()},
                                      {x + 3 * h, edge.top()},
                                      {x + 2 * h, edge.bottom()}}));
    d.fill(stripes, d(Tone::Pending));
}

} // namespace maqueta::views
