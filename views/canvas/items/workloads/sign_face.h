// Paints the boxes of Services, routers and policies. Needs no scene, so a legend can use it.
#pragma once

#include "diagram/layout/signs.h"
#include "views/style/drawing.h"

#include <optional>

namespace maqueta::views {

// Each text has alternative wordings, longest first. The first that fits is drawn.
struct SignFace {
    diagram::Sign::Kind kind = diagram::Sign::Kind::Service;
    QString title = {};
    std::optional<int> hue = {}; // A Service that leads to no workload has none.
    QString count = {};          // "3 of 4"
    QStringList second = {};     // A sign of one line writes this beside its title.
    QStringList third = {};
    int lines = 2;
    bool troubled = false;
    bool passable = false;  // Some requests get through in spite of its trouble.
    QColor border = {};     // Invalid means the usual colour.
    bool bold = false;      // Its border is thick.
    std::string glyph = {}; // For a router, the glyph of its kind.
};

// `unit` is the height of the small words for which the box was made.
QPainterPath signShape(diagram::Sign::Kind kind, const QRectF& box, double unit);
void drawSignFace(Drawing& d, const QRectF& box, const SignFace& face, double unit);
// A policy has the double frame of the fence around its pods.
void drawPolicyFace(Drawing& d, const QRectF& box, const QString& title, const QString& says,
                    int lines, double unit);
// The head lies at the end of the road. A call that a policy refuses is dashed.
void drawCallArrow(Drawing& d, const diagram::Road& road, const QColor& ink, bool refused,
                   double unit);

} // namespace maqueta::views
