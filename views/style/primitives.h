// What a Drawing makes: texts, boxes and paths whose sizes, places and colours are all decided.
// They refer to nothing else, so they can be kept, compared and painted at any later time.
#pragma once

#include <QColor>
#include <QFont>
#include <QPainterPath>
#include <QPixmap>

#include <memory>
#include <span>
#include <variant>
#include <vector>

namespace maqueta::views {

struct Look;
struct Symbol;

// A text as it is drawn: shortened where it is too long, and measured.
struct Lettering {
    QString shown;
    double width = 0;
    QFont font;
    QRectF ink = {};    // It lies around the beginning of the baseline.
    bool isCut = false; // Shorter names were not enough.
    qint64 number = 0;  // A stock gives no two texts the same.

    bool operator==(const Lettering& other) const {
        return shown == other.shown && font == other.font;
    }
};

// A shape that was drawn, for tests that look for what it covers or crosses.
struct PaintedShape {
    enum class Kind : quint8 { OpaqueBox, Pod, Ring, Arrow };

    Kind kind = Kind::OpaqueBox;
    QPainterPath outline;       // In pixels of the device. Of a ring or an arrow, its line.
    std::size_t textsBelow = 0; // So many texts were written before it.

    bool operator==(const PaintedShape&) const = default;
};

struct Primitive {
    struct Text {
        QString wanted;
        Lettering letters; // Nothing is shown of a text that found no room.
        QColor ink = {};
        bool above = false;
        bool operator==(const Text&) const = default;
    };
    struct Box {
        QRectF box;
        double radius = 0;
        QColor fill, border; // Each may be invalid.
        double width = 1;
        bool isDashed = false;
        bool isDot = false;
        bool operator==(const Box&) const = default;
    };
    struct Path {
        QPainterPath path;
        QColor ink;
        double width = 0; // 0 fills it.
        QVector<double> dashes = {};
        bool isGlyph = false; // Many frames draw the same path.
        bool operator==(const Path&) const = default;
    };
    struct Image {
        QPixmap pixels;
        QSizeF size;
        bool operator==(const Image& other) const {
            return pixels.cacheKey() == other.pixels.cacheKey() && size == other.size;
        }
    };
    using What = std::variant<Text, Box, Path, Image, std::shared_ptr<const Symbol>, PaintedShape>;

    What what; // Around the origin, where a text's baseline begins.
    QPointF at;
    double scale = 1;
    double opacity = 1;
    // In a transition. What glides stands on whole pixels, so that the stock has it. What changes
    // its size or its colour is not worth keeping.
    enum class Motion : quint8 { Rests, Glides, Changes } motion = Motion::Rests;

    QRectF bounds() const; // All that it paints lies inside.
    bool operator==(const Primitive& other) const;
};
using Primitives = std::vector<Primitive>;

// Primitives that are drawn together in many frames, such as those of a pod.
struct Symbol {
    Primitives inside;
    QRectF extent;
    qint64 number = 0; // As in Lettering.
};

// Uses only the look's stock, and the lists in which tests collect what is painted.
void paint(QPainter& painter, std::span<const Primitive> primitives, const Look& look);

} // namespace maqueta::views
