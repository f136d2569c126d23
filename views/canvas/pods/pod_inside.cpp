#include "views/canvas/pods/pod_inside.h"

#include "views/canvas/pods/pod_signs.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"

#include <algorithm>
#include <cmath>

namespace maqueta::views {
namespace {

using cluster::ContainerPicture;

// Where not all have room, those that fail stay, and those that are done go first.
std::vector<const ContainerPicture*> containersShown(const cluster::PodPicture& pod,
                                                     std::size_t most) {
    std::vector<const ContainerPicture*> all;
    for (const ContainerPicture& each : pod.containers) all.push_back(&each);
    if (all.size() <= most) return all;
    const auto rank = [](const ContainerPicture* c) {
        return c->state == ContainerPicture::State::Failed ? 0
               : c->role == ContainerPicture::Role::Main   ? 1
               : c->state == ContainerPicture::State::Done ? 3
                                                           : 2;
    };
    std::ranges::stable_sort(all, {}, rank);
    all.resize(most);
    std::sort(all.begin(), all.end());
    return all;
}

double shareOf(const ContainerPicture& container) {
    return container.role == ContainerPicture::Role::Main ? 1.5 : 1;
}

} // namespace

void drawContainer(Drawing& d, const QRectF& room, const ContainerPicture& container,
                   const QColor& hue) {
    using State = ContainerPicture::State;
    const double least = std::min(room.width(), room.height());
    const double line = std::clamp(least / 6, 0.8, 1.6);
    QRectF box = room;
    if (container.role == ContainerPicture::Role::Sidecar)
        box.adjust(0, 0.2 * room.height(), 0, -0.2 * room.height());
    box.adjust(line / 2, line / 2, -line / 2, -line / 2);
    QPainterPath shape;
    if (container.role == ContainerPicture::Role::Init)
        shape.addEllipse(box.center(), (least - line) / 2, (least - line) / 2);
    else
        shape.addRoundedRect(box, least / 7, least / 7);
    const bool open = container.state == State::Waiting || container.state == State::Running;
    const QColor ink = container.state == State::Failed ? d(Tone::Failed)
                       : container.state == State::Done ? d(Tone::Terminating)
                                                        : hue;
    d.fill(shape, open ? d(Tone::Panel) : ink);
    d.stroke(shape, ink, line,
             container.state == State::Waiting ? QVector<double>{line, line} : QVector<double>());
    if (container.state != State::Failed) return;
    const QPointF reach(0.22 * least, 0.22 * least), across(reach.x(), -reach.y());
    d.stroke(polylines({{box.center() - reach, box.center() + reach},
                        {box.center() - across, box.center() + across}}),
             d(Tone::Panel), line);
}

void drawContainers(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
                    int hue) {
    const auto shown = containersShown(pod, radius < 12 ? 3 : 4);
    const double width = 1.36 * radius, gap = std::max(0.9, 0.07 * radius);
    double shares = 0;
    for (const ContainerPicture* each : shown) shares += shareOf(*each);
    const double unit = (width - gap * static_cast<double>(shown.size() - 1)) / shares;
    double x = at.x() - width / 2;
    for (const ContainerPicture* each : shown) {
        const QRectF room(x, at.y() - 0.44 * radius, unit * shareOf(*each), 0.88 * radius);
        drawContainer(d, room, *each, workloadHue(hue, d.look().theme));
        if (each->role == ContainerPicture::Role::Main &&
            each->state == ContainerPicture::State::Ready)
            d.fill(patternOf(hue, room.center(), std::min(0.6 * room.width(), 0.44 * radius)),
                   d(Tone::Panel));
        x += room.width() + gap;
    }
}

bool showsNames(const Look& look, const cluster::PodPicture& pod, double radius) {
    return !pod.containers.empty() &&
           radius * look.scale >= 3.8 * look.smallestText() * look.letters;
}

// The scene's words grow with the zoom and would never fit, so these have a size of their own.
void drawNamedContainers(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
                         int hue, const QString& heading) {
    const double r = radius * d.look().scale;
    const double px = std::floor(std::max(d.look().smallestText() * d.look().letters, r / 5));
    const Look look{.theme = d.look().theme, .words = d.look().words};
    Drawing close = d.within(at, radius / r, look).dimmedTo(1);
    const double pitch = 1.3 * px, indent = 1.2 * px;
    const auto shown = containersShown(pod, static_cast<std::size_t>(1.06 * r / pitch));
    const Words words{.px = px, .ink = d(Tone::Ink), .widest = 1.56 * r - indent};
    if (!heading.isEmpty())
        close.text({0, -0.58 * r}, heading,
                   {.px = px, .weight = semiBold, .ink = words.ink, .align = Qt::AlignHCenter});
    double widest = 0;
    for (const ContainerPicture* each : shown)
        widest = std::max(widest, close.width(toQString(each->name), words));
    const double left = -(std::min(widest, words.widest) + indent) / 2;
    double y = -pitch * static_cast<double>(shown.size()) / 2;
    for (const ContainerPicture* each : shown) {
        drawContainer(close, {left, y + 0.2 * px, 0.9 * px, 0.9 * px}, *each,
                      workloadHue(hue, look.theme));
        close.text({left + indent, y + px}, toQString(each->name), words);
        y += pitch;
    }
}

} // namespace maqueta::views
