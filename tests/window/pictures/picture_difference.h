// How much two pictures of the window differ.
#pragma once

#include "views/style/fonts.h"

#include <QImage>
#include <QPainter>
#include <QRawFont>

#include <algorithm>
#include <cmath>

namespace maqueta::tests::pictures {

constexpr int farApart = 48;        // of 255, in a channel: another colour
constexpr double mayDiffer = 0.006; // of all pixels: edges of letters on other machines
constexpr int tileSize = 24;
constexpr double mayDifferInTile = 0.2;
constexpr int goldenWidth = 640;

// The pictures were made with Debian 12's Inter. Later versions make words a little wider, which
// moves what stands beside them by a pixel of the reduced picture.
inline bool hasInterOfThePictures() {
    const QByteArray revision = QRawFont::fromFont(views::textFont(13)).fontTable("head").mid(4, 4);
    return revision.toHex() == "000304dd";
}

struct Difference {
    double whole = 1; // the part of pixels that are clearly others
    double tile = 1;  // the same of the tile where it is largest: a word that came or went

    bool isTolerable() const { return whole <= mayDiffer && tile <= mayDifferInTile; }
};

// Whether the picture has that colour at the place, or within `reach` pixels of it.
inline bool hasNear(const QImage& picture, QPoint at, int reach, QRgb p) {
    const QRect around = QRect(at, at).adjusted(-reach, -reach, reach, reach) & picture.rect();
    for (int y = around.top(); y <= around.bottom(); ++y)
        for (int x = around.left(); x <= around.right(); ++x)
            if (const QRgb q = picture.pixel(x, y); std::abs(qRed(p) - qRed(q)) <= farApart &&
                                                    std::abs(qGreen(p) - qGreen(q)) <= farApart &&
                                                    std::abs(qBlue(p) - qBlue(q)) <= farApart)
                return true;
    return false;
}

inline Difference apart(const QImage& a, const QImage& b) {
    if (a.size() != b.size()) return {};
    const int reach = hasInterOfThePictures() ? 0 : 1;
    const auto isOther = [&](int x, int y) {
        return !hasNear(a, {x, y}, reach, b.pixel(x, y)) ||
               !hasNear(b, {x, y}, reach, a.pixel(x, y));
    };
    int all = 0, most = 0;
    for (int top = 0; top < a.height(); top += tileSize)
        for (int left = 0; left < a.width(); left += tileSize) {
            int other = 0;
            for (int y = top; y < std::min(top + tileSize, a.height()); ++y)
                for (int x = left; x < std::min(left + tileSize, a.width()); ++x)
                    other += isOther(x, y);
            all += other;
            most = std::max(most, other);
        }
    return {double(all) / (double(a.width()) * a.height()), double(most) / (tileSize * tileSize)};
}

// The edges of letters blur into their ground.
inline QImage reduced(const QImage& picture, const QRegion& blank = {}) {
    if (picture.isNull()) return {};

    QImage whole = picture.convertToFormat(QImage::Format_RGB32);
    for (const QRect& part : blank) QPainter(&whole).fillRect(part, Qt::white);
    return whole.scaledToWidth(std::min(goldenWidth, whole.width() / 2), Qt::SmoothTransformation);
}

} // namespace maqueta::tests::pictures
