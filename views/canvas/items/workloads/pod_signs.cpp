#include "views/canvas/items/workloads/pod_signs.h"

#include <algorithm>
#include <charconv>

namespace maqueta::views {

PodSign signOf(const cluster::PodPicture& pod) {
    if (pod.workloadKind == "StatefulSet") return PodSign::Ordinal;
    if (pod.workloadKind == "Job" || pod.workloadKind == "CronJob") return PodSign::Flag;
    return PodSign::None;
}

int ordinalOf(const cluster::PodPicture& pod) {
    const std::size_t hyphen = pod.name.rfind('-');
    if (signOf(pod) != PodSign::Ordinal || hyphen == std::string::npos) return -1;
    int number = -1;
    std::from_chars(pod.name.data() + hyphen + 1, pod.name.data() + pod.name.size(), number);
    return number;
}

void drawMark(Drawing& d, QPointF at, double radius, const QString& sign, const QColor& ink) {
    const double px = radius * (sign.size() < 3 ? 0.9 : 0.6);
    if (d.look().paper) { // A figure has no text as small as this, so it gets the outline.
        QPainterPath shape;
        shape.addText(0, 0, textFont(px, semiBold), sign);
        d.fill(shape.translated(at - shape.boundingRect().center()), ink);
        return;
    }
    Look plain = d.look();
    plain.scale = 100; // the pod alone decides how large its sign is
    plain.presenting = false;
    plain.letters = 1;
    Drawing free(d.painter(), plain);
    free.text({at.x(), at.y() + px * 0.36}, sign,
              {.px = px, .weight = semiBold, .ink = ink, .align = Qt::AlignHCenter});
}

void drawFlag(Drawing& d, QPointF at, double radius, const QColor& ink) {
    const double s = radius * 0.36;
    QPainterPath pole(at + QPointF(-s * 0.9, -s));
    pole.lineTo(at + QPointF(-s * 0.9, s * 1.2));
    d.stroke(pole, ink, std::max(0.8, radius * 0.09));
    QPainterPath cloth(at + QPointF(-s * 0.9, -s));
    cloth.lineTo(at + QPointF(s * 1.1, -s * 0.35));
    cloth.lineTo(at + QPointF(-s * 0.9, s * 0.35));
    cloth.closeSubpath();
    d.fill(cloth, ink);
}

void drawPlus(Drawing& d, QPointF at, double radius, const QColor& ink) {
    const double s = radius * 0.36;
    QPainterPath plus(at + QPointF(-s, 0));
    plus.lineTo(at + QPointF(s, 0));
    plus.moveTo(at + QPointF(0, -s));
    plus.lineTo(at + QPointF(0, s));
    d.stroke(plus, ink, std::max(1.0, radius * 0.11));
}

void drawDisk(Drawing& d, QPointF at, double radius) {
    const double half = radius * 0.66, flat = radius * 0.2, high = radius * 0.22;
    const QPointF top = at + QPointF(0, radius * 0.72);
    QPainterPath body;
    body.moveTo(top.x() - half, top.y());
    body.lineTo(top.x() - half, top.y() + high);
    body.arcTo(QRectF(top.x() - half, top.y() + high - flat, 2 * half, 2 * flat), 180, 180);
    body.lineTo(top.x() + half, top.y());
    body.closeSubpath();
    QPainterPath lid;
    lid.addEllipse(top, half, flat);
    const double line = std::max(0.7, radius * 0.05);
    d.fill(body, d(Tone::Panel));
    d.stroke(body, d(Tone::Ink), line);
    d.fill(lid, d(Tone::Line));
    d.stroke(lid, d(Tone::Ink), line);
}

void drawSign(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
              const QColor& ink) {
    switch (signOf(pod)) {
    case PodSign::Ordinal:
        if (const int number = ordinalOf(pod); number >= 0)
            drawMark(d, at - QPointF(0, radius * 0.1), radius, QString::number(number), ink);
        break;
    case PodSign::Flag: drawFlag(d, at, radius, ink); break;
    case PodSign::None: break;
    }
}

} // namespace maqueta::views
