// A line is filled from both ends, and gives out only the room that is left between them. So what
// is put on it never overlaps and never leaves it.
#pragma once

#include "views/style/drawing.h"

namespace maqueta::views {

class PlateLine {
public:
    PlateLine(Drawing& d, double from, double to, double y)
        : left(from), right(to), middle(y), d_(d), space_(0.55 * d.look().px(12)) {}

    double room() const { return right - left; }
    // Returns how much of the line a text takes, with the space behind it.
    double takes(const QString& text, const Words& words) const;

    // Both write the first wording that fits, and return false when none does.
    bool put(const QStringList& ways, const Words& words);
    bool putRight(const QStringList& ways, const Words& words);
    // Elides the text, and leaves `spared` free. A text of which too little would remain is left
    // out.
    void putCut(const QString& text, const Words& words, double spared = 0);
    // Writes the words that fit, and returns the others.
    QString putWords(const QString& sentence, const Words& words);

    double left, right, middle;

private:
    double write(double x, const QString& text, const Words& words);

    Drawing& d_;
    double space_;
};

} // namespace maqueta::views
