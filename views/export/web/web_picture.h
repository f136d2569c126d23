// A web picture is the SVG of one step, made small enough for a page that holds hundreds of them.
//
// It is drawn in both themes, and the dark colours become classes. No font is embedded: each text
// has a `textLength`, so another font gets the same width.
#pragma once

#include "views/canvas/frame.h"
#include "views/canvas/progress.h"
#include "views/export/picture_options.h"

#include <QByteArray>
#include <QStringList>

namespace maqueta::views {

struct WebPicture {
    // The SVG after zlib and base64. Its <desc> has a line for each part of the cluster.
    QByteArray packed = {};
    // Its attributes have the light colours. A class such as "f12161c" or "s2a323d" names the dark
    // colour of a fill or a stroke, and the page's style sheet needs a rule for each of these.
    QStringList darkClasses = {};
    QString summary = {}; // What the picture shows, and what stands out in it.
    QSize size = {};
    QPointF centre = {0.5, 0.5}; // The point of interest, as shares of the size.
};

// Nothing is packed when there is nothing to draw, or `progress` cancelled the work.
WebPicture webPicture(const Frame& frame, PictureOptions options, const Progress& progress);

} // namespace maqueta::views
