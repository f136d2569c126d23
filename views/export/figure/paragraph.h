// A paragraph is a text that is broken into lines of a given width. Nothing of it is cut. Phrases
// that are parted by " · " stay on one line where they can, and a line break replaces that dot. So
// does a full stop.
#pragma once

#include "views/style/drawing.h"

namespace maqueta::views {

class Paragraph {
public:
    Paragraph(const Look& look, const QString& text, const Words& words, double width);

    double height() const { return lineHeight() * double(lines_.size()); }
    void draw(Drawing& d, QPointF topLeft) const;

private:
    double lineHeight() const;

    Words words_;
    QStringList lines_;
};

} // namespace maqueta::views
