// How the picture is drawn: shapes and words in scene units, in the colours of a theme.
//
// Text is never under `smallestText` pixels as drawn: where the picture is scaled down, words grow
// in scene units, and where they no longer fit the detail changes instead. The scale is told, not
// asked of the painter, so that an export draws as a window does.
//
// The text size of the preferences applies only as far as cards keep their names
// (diagram::Lettering).
#pragma once

#include "diagram/machine/card_words.h"
#include "views/style/colours.h"
#include "views/style/fonts.h"
#include "views/style/stock.h"

#include <QPainter>
#include <QPainterPath>
#include <QString>
#include <QStringList>

#include <cmath>
#include <functional>
#include <vector>

namespace maqueta::views {

// A text that was drawn, for tests that look for words that are cut or lie on one another. One
// that found no room has only `wanted`.
struct Written {
    QString wanted;
    QString shown;
    QRectF ink;    // its tight box, in pixels of the device
    double px = 0; // its size as drawn
    bool above = false;
};

// A name that is shortened still differs from these.
struct KnownNames {
    std::vector<std::string> all;
    size_t hash = 0;
};

// What is drawn at a scale: everything; no second lines; names and shapes only.
enum class Detail : quint8 { Full, Medium, Small };

struct Look {
    Theme theme = Theme::Light;
    double scale = 1; // pixels a scene unit
    bool presenting = false;
    double letters = 1;                    // as large as a person wants them, of their own size
    std::vector<Written>* words = nullptr; // collects what is written; null = nobody asks
    Stock* stock = nullptr;                // null = all is drawn anew
    bool paper = false;                    // A figure has a white ground and larger words.
    bool controls = true;                  // An export has no switches and no buttons.
    std::vector<PaintedShape>* shapes = nullptr; // Filled only together with `words`.
    double slide = 1;  // While presenting, the pixels of the screen for each one of the slide.
    bool film = false; // It is one frame of many.
    const KnownNames* names = nullptr;

    // Only a window can scroll and zoom. A film has a stock, too.
    bool isOfWindow() const { return stock && !film; }

    QColor operator()(Tone tone) const {
        const bool white = paper && tone == Tone::Canvas && theme == Theme::Light;
        return colour(white ? Tone::Panel : tone, theme);
    }
    QColor operator()(Tone tone, double alpha) const {
        QColor c = (*this)(tone);
        c.setAlphaF(static_cast<float>(alpha));
        return c;
    }
    double smallestText() const { return presenting ? 18 * slide : paper ? 13 : 12; }
    diagram::Lettering lettering() const {
        return {smallestText(), presenting ? diagram::projectorWords : 1, letters};
    }
    double lettersThatFit() const { return lettering().lettersThatFit(scale); }
    // Rounded, so that a slide has the same sizes at every scale.
    double px(double wanted) const { return std::round(lettering().px(wanted, scale) * 1e6) / 1e6; }
    double stroke(double width) const { return presenting ? width * 1.5 : width; }

    bool podNamesFit() const { return px(diagram::smallWords) <= diagram::largestPodWords; }
    Detail detail() const {
        const double readable = scale * 12 / smallestText() / lettersThatFit();
        return readable >= 0.8 ? Detail::Full : readable >= 0.5 ? Detail::Medium : Detail::Small;
    }
};

inline QPointF toQt(diagram::Point p) {
    return {p.x, p.y};
}
inline QRectF toQt(const diagram::Box& b) {
    return {b.x, b.y, b.w, b.h};
}
inline diagram::Box fromQt(const QRectF& b) {
    return {b.x(), b.y(), b.width(), b.height()};
}
QPainterPath toQt(const diagram::Road& road, double cornerRadius);

inline QRectF squareAround(QPointF centre, double radius) {
    return {centre.x() - radius, centre.y() - radius, 2 * radius, 2 * radius};
}

class SmoothPainter : public QPainter {
public:
    explicit SmoothPainter(QPaintDevice* device) : QPainter(device) { setRenderHint(Antialiasing); }
};

inline QPen roundPen(const QColor& ink, double width) {
    return QPen(ink, width, Qt::SolidLine, Qt::RoundCap, Qt::RoundJoin);
}
// Leaves the painter without a pen.
void fillRounded(QPainter& p, const QRectF& box, double radius, const QColor& fill);

// The look of what a panel draws, in the theme of the moment.
const Look& panelLook();

struct Words {
    double px = 13;
    int weight = regular;
    QColor ink = {};
    Qt::AlignmentFlag align = Qt::AlignLeft;
    bool mono = false;
    double widest = 0;  // A longer text gets shorter names, or else is cut. 0 allows any width.
    bool above = false; // passes over the rest, on a ground of its own
};

// As diagram::plainText(). A control character has no glyph, and an SVG that holds one is no XML.
QString plainText(const QString& text);

// As wide as Drawing::text() would draw it, for what is placed before it is drawn.
double textWidth(const Look& look, const QString& text, const Words& words);

// Of what a story's step is not about.
inline constexpr double paleStrength = 0.36;

// Decides how texts and shapes look, and makes Primitives of them. It adds them to a list, or
// paints each at once.
class Drawing {
public:
    // `strength` below 1 dims shapes that nobody has to look at now. Words stay easy to read:
    // beside pale shapes they get the faintest ink.
    Drawing(Primitives& list, const Look& look, double strength = 1)
        : list_(&list), look_(look), strength_(strength) {}
    Drawing(QPainter& painter, const Look& look, double strength = 1)
        : painter_(&painter), look_(look), strength_(strength) {}

    // Both draw into the same list. The first has its origin at `origin`, and units of `scale`.
    Drawing within(QPointF origin, double scale, const Look& look) const;
    Drawing dimmedTo(double strength) const;
    void setOpacity(double opacity) { opacity_ = opacity; }
    double opacity() const { return opacity_; }

    // From now on the places of words are added here, roughly and in scene units, so that others
    // can keep clear of them.
    void tellWords(std::vector<diagram::Box>* into) { told_ = into; }

    QPainter& painter() const; // Only of a drawing that paints at once.
    const Look& look() const { return look_; }
    QColor operator()(Tone tone) const { return look_(tone); }
    QColor operator()(Tone tone, double alpha) const { return look_(tone, alpha); }

    // At a baseline. Returns the width of what was drawn.
    double text(QPointF baseline, const QString& text, const Words& words);
    // The middle of its capitals is at the height of `middle`.
    double label(QPointF middle, const QString& text, const Words& words) {
        return this->text(middle + QPointF(0, 0.36 * look_.px(words.px)), text, words);
    }
    double width(const QString& text, const Words& words) const {
        return textWidth(look_, text, words);
    }
    bool fits(const QString& text, const Words& words, double room) const {
        return width(text, words) <= room;
    }
    // Returns the words in the largest size at which the text fits, but not below `least`.
    Words shrunk(const QString& text, Words words, double room, double least = 12) const;
    // The longest of several texts that fits; they are ordered from the longest on. Empty when none
    // does.
    QString firstThatFits(const QStringList& ways, const Words& words, double room) const;
    // Returns the text, with shorter names if it needs them. Empty when they are not enough.
    QString shortened(const QString& text, Words words, double room) const;
    // Adds a text that has no room to Look::words.
    void drop(const QString& text) const;
    void box(const QRectF& box, double radius, const QColor& fill, const QColor& border = {},
             double width = 1, Qt::PenStyle style = Qt::SolidLine);
    void pill(const QRectF& box, const QColor& fill, const QColor& border = {}, double width = 1) {
        this->box(box, box.height() / 2, fill, border, width);
    }
    void fill(const QPainterPath& path, const QColor& fill);
    void stroke(const QPainterPath& path, const QColor& ink, double width,
                const QVector<double>& dashes = {});
    // A filled triangle. Its width lies along `direction`, which is a unit vector.
    void arrowhead(QPointF tip, QPointF direction, QSizeF size, const QColor& ink);
    // Adds to Look::shapes. Opaque boxes and rings add themselves.
    void record(PaintedShape::Kind kind, const QPainterPath& outline);
    // A glyph at a place.
    void fillAt(QPointF at, const QPainterPath& glyph, const QColor& fill, double scale = 1) {
        strokeAt(at, glyph, fill, 0, scale);
    }
    void strokeAt(QPointF at, const QPainterPath& glyph, const QColor& ink, double width,
                  double scale = 1);
    void dot(QPointF at, double radius, const QColor& fill, const QColor& border = {},
             double width = 1);
    void image(const QRectF& box, const QPixmap& pixels) {
        add(Primitive::Image{pixels, box.size()}, box.topLeft());
    }
    // Shapes that are drawn together in many frames. `draw` draws them around the origin, unless
    // the stock has them. So all that they depend on must be in the key.
    void symbol(Stock::Key key, QPointF at, const QRectF& extent,
                const std::function<void(Drawing&)>& draw);

private:
    void add(Primitive::What what, QPointF at = {}, double scale = 1) const;
    // Towards the ground, not see-through: what lies below stays covered.
    QColor dimmed(const QColor& colour) const;

    Primitives* list_ = nullptr;
    QPainter* painter_ = nullptr;
    Look look_;
    double strength_;
    double opacity_ = 1;
    QPointF origin_;
    double scale_ = 1;
    std::vector<diagram::Box>* told_ = nullptr;
};

// The two usual kinds of small words.
inline Words softWords(const Drawing& d, Qt::AlignmentFlag align = Qt::AlignLeft) {
    return {.px = 12, .ink = d(Tone::InkSoft), .align = align};
}
inline Words boldWords(const Drawing& d, Qt::AlignmentFlag align = Qt::AlignLeft) {
    return {.px = 12, .weight = semiBold, .ink = d(Tone::Ink), .align = align};
}

} // namespace maqueta::views
