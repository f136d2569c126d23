// This one table has every sign that the canvas draws, with the painter that the canvas uses. The
// sheet "All signs" shows all of it, and the legend those that are on the picture.
#pragma once

#include "views/style/drawing.h"

#include <QCoreApplication>

#include <functional>
#include <string_view>
#include <vector>

namespace maqueta::views {

struct SignText {
    Q_DECLARE_TR_FUNCTIONS(SignText)
};

// It paints around `middle`, and reaches at most `half` up and down.
using SignPainter = std::function<void(Drawing&, QPointF middle, double half)>;

struct CanvasSign {
    QString name; // It has Kubernetes' word where there is one.
    QString meaning;
    SignPainter paint;
    // Only a sign that the legend can show has the rest. signsSeen() finds it by its key.
    std::string_view key = {};
    QString brief = {};
    double wide = 1; // It is so many times as wide as high.
};

struct SignGroup {
    QString title;
    std::vector<CanvasSign> signs;
};

// The sheet gives each sign so much room.
inline constexpr double sheetSignHalf = 17, sheetSignWidth = 164;

// The texts are in the language that is shown.
std::vector<SignGroup> allSigns();
// The parts of that table.
struct WorkloadSigns {
    static std::vector<SignGroup> groups();
    Q_DECLARE_TR_FUNCTIONS(SignText)
};
struct TrafficSigns {
    static std::vector<SignGroup> groups();
    Q_DECLARE_TR_FUNCTIONS(SignText)
};
struct MachineSigns {
    static std::vector<SignGroup> groups();
    Q_DECLARE_TR_FUNCTIONS(SignText)
};

inline QRectF boxAround(QPointF middle, double width, double height) {
    return {middle.x() - width / 2, middle.y() - height / 2, width, height};
}
inline diagram::Road roadThrough(QPointF middle, double length) {
    return {{{middle.x() - length / 2, middle.y()}, {middle.x() + length / 2, middle.y()}}};
}

} // namespace maqueta::views
