#include "views/canvas/items/shelf_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/words.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

namespace maqueta::views {
namespace {

const cluster::SnapshotPicture* snapshotOf(const cluster::Picture& picture, quint32 number) {
    for (const auto& s : picture.snapshots)
        if (s.number == number) return &s;
    return nullptr;
}

} // namespace

QString ShelfItem::spoken() const {
    return CanvasText::tr("Snapshots: %1").arg(canvas().picture().snapshots.size());
}

void drawCamera(Drawing& d, const QRectF& box, const QString& text, const QColor& border) {
    const Words words{.px = 13, .weight = semiBold, .ink = d(Tone::Ink)};
    d.box(box, 10, d(Tone::Panel), border);
    d.strokeAt({box.x() + 22, box.center().y()}, cameraGlyph(), d(Tone::Ink), d.look().stroke(1.8),
               0.85);
    if (d.fits(text, words, box.width() - 44))
        d.label({box.x() + 40, box.center().y()}, text, words);
}

void ShelfItem::draw(Drawing& d) {
    const auto& plane = std::get<diagram::ControlPlaneLayout>(canvas().layout().subject);
    const bool covered = canvas().hasButtons() && canvas().frame().machines;
    if (!covered && !plane.camera.empty())
        drawCamera(d, toQt(plane.camera), partName(part()), border(d.look(), Tone::Border));
    if (plane.firstPhoto == 0) return;
    const Words words = boldWords(d, Qt::AlignRight);
    const double right = plane.photos.front().x - 6;
    d.label({right, box().center().y()},
            d.firstThatFits({CanvasText::tr("%1 more…").arg(plane.firstPhoto),
                             QStringLiteral("+%1").arg(plane.firstPhoto)},
                            words, right - box().x()),
            words);
}

QString PhotoItem::spoken() const {
    const auto* s = snapshotOf(canvas().picture(), part().snapshot);
    if (!s) return {};
    return CanvasText::tr(
               "Snapshot %1, %2, taken at %3; drag it onto the control plane to restore it")
        .arg(s->number)
        .arg(revisionText(s->revision), clockLabel(s->taken));
}

void PhotoItem::draw(Drawing& d) {
    const QRectF b = box();
    const auto* s = snapshotOf(canvas().picture(), part().snapshot);
    if (!s) return;
    d.box(b, corner(), d(Tone::Panel), border(d.look(), Tone::Border));
    const auto& plane = std::get<diagram::ControlPlaneLayout>(canvas().layout().subject);
    const Words words{.px = 12, .weight = medium, .ink = d(Tone::Ink)};
    const QString time = QStringLiteral(" · ") + clockLabel(s->taken);
    d.label({b.x() + 8, b.center().y()},
            d.firstThatFits({partName(part()) + time, QString::number(s->number) + time}, words,
                            b.width() - 13 - plane.restores.front().w),
            words);
}

} // namespace maqueta::views
