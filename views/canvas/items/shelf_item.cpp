#include "views/canvas/items/shelf_item.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/words.h"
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

void ShelfItem::draw(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    if (b.isEmpty()) return;
    d.box(b, 10, look(Tone::Panel), border(look, Tone::Border));
    d.strokeAt({b.x() + 23, b.center().y()}, cameraGlyph(), look(Tone::InkSoft), look.stroke(1.8));
    // Up to the first photo; the camera speaks for itself where its name has no room.
    const auto& plane = std::get<diagram::ControlPlaneLayout>(canvas().layout().subject);
    const auto& photos = plane.photos;
    const double room = (photos.empty() ? b.right() : photos.front().x) - 6 - (b.x() + 44);
    const Words name{.px = 13, .weight = semiBold, .ink = look(Tone::Ink)};
    const QString text = plane.firstPhoto > 0 ? CanvasText::tr("%1 more…").arg(plane.firstPhoto)
                                              : CanvasText::tr("Snapshots");
    if (d.fits(text, name, room))
        d.text({b.x() + 44, b.center().y() + look.px(13) * 0.36}, text, name);
}

QString PhotoItem::spoken() const {
    const auto* s = snapshotOf(canvas().picture(), part().snapshot);
    if (!s) return {};
    return CanvasText::tr(
               "Snapshot %1, %2, taken at %3; drag it onto the control plane to restore it")
        .arg(s->number)
        .arg(revisionText(s->revision), views::clockText(s->taken));
}

void PhotoItem::draw(Drawing& d) {
    const Look& look = d.look();
    const QRectF b = box();
    const auto* s = snapshotOf(canvas().picture(), part().snapshot);
    if (!s) return;
    d.box(b, 6, look(Tone::Canvas), border(look, Tone::Border));
    const bool both = look.px(12) <= 14 && !look.paper;
    const Words words{
        .px = 12, .weight = semiBold, .ink = look(Tone::Ink), .widest = b.width() - 12};
    const QString revision = revisionText(s->revision);
    d.text({b.x() + 8, both ? b.y() + 12.5 : b.center().y() + look.px(12) * 0.36},
           d.fits(revision, words, b.width() - 12) ? revision : shortRevisionText(s->revision),
           words);
    if (both)
        d.text({b.x() + 8, b.y() + 25}, views::clockText(s->taken),
               {.px = 12, .ink = look(Tone::InkSoft), .mono = true});
}

} // namespace maqueta::views
