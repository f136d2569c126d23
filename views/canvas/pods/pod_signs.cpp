#include "views/canvas/pods/pod_signs.h"

#include "views/canvas/items/small_signs.h"
#include "views/style/glyphs.h"

#include <algorithm>
#include <charconv>
#include <cmath>

namespace maqueta::views {
namespace {

constexpr Words versionWords{.px = 12, .weight = semiBold, .align = Qt::AlignHCenter};

} // namespace

QPainterPath patternOf(int hue, QPointF at, double radius) {
    QPainterPath path;
    path.setFillRule(Qt::WindingFill);
    const double r = radius;
    switch (hue % workloadLooks / hueCount) {
    case 1: path.addEllipse(QPointF(), 0.36 * r, 0.36 * r); break;
    case 2: // Three edges make it a cube.
        for (const double turn : {0, 120, 240}) {
            QPainterPath edge;
            edge.addRect(-0.11 * r, -0.06 * r, 0.22 * r, 0.98 * r);
            path.addPath(QTransform().rotate(turn).map(edge));
        }
        break;
    case 3: path.addPolygon({{{0, -0.58 * r}, {0.52 * r, 0.34 * r}, {-0.52 * r, 0.34 * r}}}); break;
    case 4:
        for (const double y : {-0.38, 0.38}) path.addEllipse(QPointF(0, y * r), 0.25 * r, 0.25 * r);
        break;
    default: break;
    }
    return path.translated(at);
}

QString versionThatFits(const Look& look, std::int64_t version, double radius) {
    if (version <= 0 || radius < 0.58 * look.px(versionWords.px)) return {};
    const QString number = QString::number(version);
    const QString widest = "rev " + QString(number.size(), '0'); // Neighbours get the same form.
    if (textWidth(look, widest, versionWords) <= 1.45 * radius) return "rev " + number;
    return textWidth(look, number, versionWords) <= 1.73 * radius ? number : QString();
}

void drawVersion(Drawing& d, QPointF at, double radius, const QString& version, const QColor& ink) {
    Words words = versionWords;
    words.ink = ink;
    // It grows with a large hexagon, so that the last row of a classroom can read it.
    if (version.size() <= 3) words.px *= std::max(1.0, 0.76 * radius / d.look().px(words.px));
    d.text({at.x(), at.y() + 0.35 * d.look().px(words.px)}, version, words);
}

void paintPlainPod(Drawing& d, QPointF middle, double radius, const PlainPod& pod) {
    const QString version = versionThatFits(d.look(), pod.version, radius);
    const bool versioned = !version.isEmpty();
    d.symbol({-10, pod.hue, std::llround(radius * 64), pod.hollow * 2 + versioned}, middle,
             {-radius - 1, -radius - 1, 2 * radius + 2, 2 * radius + 2}, [&](Drawing& inner) {
                 const QColor ink = workloadHue(pod.hue, inner.look().theme);
                 if (!pod.hollow) inner.fill(hexagon({}, radius), ink);
                 const bool open = pod.hollow;
                 if (open) inner.stroke(hexagon({}, radius - 0.8), ink, 1.3);
                 if (!versioned)
                     inner.fill(patternOf(pod.hue, {}, radius * (open ? 0.7 : 1)),
                                open ? ink : inner(Tone::Panel));
             });
    if (versioned) drawVersion(d, middle, radius, version, d(pod.hollow ? Tone::Ink : Tone::Panel));
}

void drawPodFence(Drawing& d, QPointF at, double radius) {
    d.symbol({-11, std::llround(radius * 64)}, at, {-radius, -radius, 2 * radius, 2 * radius},
             [&](Drawing& inner) {
                 const double gate = radius / 3, line = radius < 14 ? 1 : 1.1;
                 for (double r = radius - 0.6; r > radius - (radius < 14 ? 1 : 4); r -= 2.4) {
                     const double c = r - 0.7 * radius;
                     QPainterPath path(QPointF(gate, -r));
                     path.arcTo(r - 2 * c, -r, 2 * c, 2 * c, 90, -90);
                     path.arcTo(r - 2 * c, r - 2 * c, 2 * c, 2 * c, 0, -90);
                     path.arcTo(-r, r - 2 * c, 2 * c, 2 * c, 270, -90);
                     path.arcTo(-r, -r, 2 * c, 2 * c, 180, -90);
                     path.lineTo(-gate, -r);
                     inner.stroke(path, inner(Tone::InkSoft), line);
                 }
             });
}

PodSign signOf(const cluster::PodPicture& pod) {
    if (cluster::hasOrdinals(pod.workloadKind)) return PodSign::Ordinal;
    if (cluster::runsOnce(pod.workloadKind) || cluster::runsOnSchedule(pod.workloadKind))
        return PodSign::Flag;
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
    constexpr double large = 64; // A font has whole sizes only, so the outline is scaled down.
    QPainterPath shape;
    shape.addText(0, 0, textFont(large, semiBold), sign);
    const double k = radius * (sign.size() < 3 ? 0.9 : 0.6) / large;
    shape = QTransform::fromScale(k, k).map(shape);
    d.fill(shape.translated(at - shape.boundingRect().center()), ink);
}

bool showsSign(const Look& look, const cluster::PodPicture& pod, double radius) {
    if (signOf(pod) == PodSign::None || radius <= 7.5) return false;
    return signOf(pod) == PodSign::Flag || radius >= 0.95 * look.px(12);
}

void drawFlag(Drawing& d, QPointF at, double radius, const QColor& ink) {
    const double s = radius * 0.36;
    d.stroke(polyline({at + QPointF(-s * 0.9, -s), at + QPointF(-s * 0.9, s * 1.2)}), ink,
             std::max(0.8, radius * 0.09));
    d.fill(polygon({at + QPointF(-s * 0.9, -s), at + QPointF(s * 1.1, -s * 0.35),
                    at + QPointF(-s * 0.9, s * 0.35)}),
           ink);
}

void drawPlus(Drawing& d, QPointF at, double radius, const QColor& ink) {
    const double s = radius * 0.36;
    d.stroke(polylines({{at + QPointF(-s, 0), at + QPointF(s, 0)},
                        {at + QPointF(0, -s), at + QPointF(0, s)}}),
             ink, std::max(1.0, radius * 0.11));
}

void drawAssumed(Drawing& d, QPointF at, double radius) {
    const double size = std::clamp(0.34 * radius, 4.4, 8.0), half = 0.66 * size;
    const QPointF centre = at + QPointF(size - radius, size - radius) * 0.95;
    QPainterPath tilde(centre - QPointF(half, -0.15 * size));
    tilde.cubicTo(centre + QPointF(-0.3 * half, -0.9 * size),
                  centre + QPointF(0.3 * half, 0.9 * size), centre + QPointF(half, -0.15 * size));

    d.dot(centre, size, d(Tone::Panel), d(Tone::InkSoft), 0.8);
    d.stroke(tilde, d(Tone::Ink), std::max(1.2, 0.22 * size));
}

void drawDisk(Drawing& d, QPointF at, double radius) {
    const QRectF box(at + QPointF(-0.66, 0.52) * radius, QSizeF(1.32, 0.62) * radius);
    drawCylinder(
        d, box,
        {0.4 * radius, d(Tone::Panel), d(Tone::Line), d(Tone::Ink), std::max(0.7, radius * 0.05)});
}

void drawSign(Drawing& d, const cluster::PodPicture& pod, QPointF at, double radius,
              const QColor& ink) {
    switch (signOf(pod)) {
    case PodSign::Ordinal:
        if (const int number = ordinalOf(pod); number >= 0)
            drawMark(d, at - QPointF(0, radius * 0.1),
                     number > 9 ? radius : std::max(radius, d.look().px(12) / 0.9),
                     QString::number(number), ink);
        break;
    case PodSign::Flag: drawFlag(d, at, radius, ink); break;
    case PodSign::None: break;
    }
}

} // namespace maqueta::views
