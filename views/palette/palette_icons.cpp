#include "views/palette/palette_icons.h"

#include "views/style/colours.h"
#include "views/style/glyphs.h"
#include "views/style/kind_glyphs.h"

#include <QPainter>

namespace maqueta::views {
namespace {

// A sketch lies in a square of 20 units whose origin is its top left corner.
class IconSketch {
public:
    explicit IconSketch(Tone tone = Tone::InkSoft) : tone_(tone) {}

    IconSketch& add(const QPainterPath& more) {
        path_.addPath(more);
        return *this;
    }
    IconSketch& line(std::initializer_list<QPointF> points) {
        path_.addPolygon(QPolygonF(QList<QPointF>(points)));
        return *this;
    }
    IconSketch& box(const QRectF& rect) {
        path_.addRoundedRect(rect, 2, 2);
        return *this;
    }
    IconSketch& ring(QPointF centre, double radius) {
        path_.addEllipse(centre, radius, radius);
        return *this;
    }
    IconSketch& arc(const QRectF& rect, double from, double degrees) {
        path_.arcMoveTo(rect, from);
        path_.arcTo(rect, from, degrees);
        return *this;
    }
    IconSketch& cross(QPointF at) { return add(crossGlyph(2.3).translated(at)); }
    IconSketch& hands(QPointF at) {
        return line({at - QPointF(0, 3.2), at, at + QPointF(2.6, 1.5)});
    }
    IconSketch& pause() { return line({{8, 7.5}, {8, 12.5}}).line({{12, 7.5}, {12, 12.5}}); }
    IconSketch& pod() { return add(hexagon({10, 10}, 8)); }
    IconSketch& process() { return box({2.5, 4.5, 15, 11}); }
    IconSketch& disk() {
        return arc({3.5, 2, 13, 4}, 0, 360)
            .line({{3.5, 4}, {3.5, 16}})
            .line({{16.5, 4}, {16.5, 16}})
            .arc({3.5, 14, 13, 4}, 180, 180);
    }
    IconSketch& arrow(double y, double from = 2.5, double to = 17.5) {
        return line({{from, y}, {to, y}}).line({{to - 3, y - 3}, {to, y}, {to - 3, y + 3}});
    }

    QIcon icon(Theme theme) const {
        QPixmap pixmap(40, 40);
        pixmap.setDevicePixelRatio(2);
        pixmap.fill(Qt::transparent);
        QPainter painter(&pixmap);
        painter.setRenderHint(QPainter::Antialiasing);
        painter.strokePath(path_, QPen(colour(tone_, theme), kindGlyphPen, Qt::SolidLine,
                                       Qt::RoundCap, Qt::RoundJoin));
        painter.end();
        return QIcon(pixmap);
    }

private:
    Tone tone_;
    QPainterPath path_;
};

IconSketch kindSketch(std::string_view kind) {
    return IconSketch().add(kindGlyph(kind).translated(10, 10));
}

IconSketch iconSketch(const NewObject& object) {
    return kindSketch(object.kind);
}

IconSketch iconSketch(const NewVisitors&) {
    return kindSketch("Visitors");
}

IconSketch iconSketch(const NewMachine& machine) {
    IconSketch s;
    s.box({2, 3, 16, 14});
    if (machine.role == cluster::Role::Worker) return s.add(hexagon({10, 10}, 3.8));
    if (machine.role == cluster::Role::Etcd)
        return s.line(
            {{6, 13}, {5.5, 7.5}, {8, 10}, {10, 7}, {12, 10}, {14.5, 7.5}, {14, 13}, {6, 13}});
    for (const double y : {7.0, 10.0, 13.0}) s.line({{6, y}, {14, y}});
    return s;
}

IconSketch iconSketch(const NewNote& note) {
    using Kind = diagram::Note::Kind;
    IconSketch s;
    if (note.kind == Kind::Text)
        return s
            .line({{3, 3.5},
                   {17, 3.5},
                   {17, 13.5},
                   {9, 13.5},
                   {5.5, 17},
                   {5.5, 13.5},
                   {3, 13.5},
                   {3, 3.5}})
            .line({{6.5, 8.5}, {13.5, 8.5}});
    if (note.kind == Kind::Arrow)
        return s.line({{4, 16}, {16, 4}}).line({{9, 4}, {16, 4}, {16, 11}});
    for (const double x : {3.0, 17.0})
        for (const double y : {3.0, 17.0}) s.line({{x, (y + 10) / 2}, {x, y}, {(x + 10) / 2, y}});
    return s;
}

IconSketch iconSketch(Tool tool) {
    IconSketch broken(Tone::Failed), cut(Tone::Partitioned);
    switch (tool) {
    case Tool::PowerCut:
        return broken.line(
            {{11, 2.5}, {4.5, 11}, {9, 11}, {8, 17.5}, {15, 8}, {10.4, 8}, {11, 2.5}});
    case Tool::Crash: return broken.process().cross({10, 10});
    case Tool::Cable:
        cut.line({{2, 10}, {8, 10}}).line({{12, 10}, {18, 10}});
        return cut.line({{8, 6}, {8, 14}}).line({{12, 6}, {12, 14}});
    case Tool::Partition: break;
    }
    cut.line({{2, 10}, {6, 10}}).line({{14, 10}, {18, 10}});
    return cut.line({{11, 2}, {8, 7}, {12, 11}, {9, 18}});
}

IconSketch iconSketch(const Trouble& trouble) {
    using How = cluster::Misbehave::How;
    IconSketch s = IconSketch(Tone::Failed).pod();
    if (trouble.how == How::Silent) return s.pause();
    if (trouble.how == How::Slow) return s.hands({10, 10.3});
    if (trouble.how == How::Crash) return s.cross({10, 10});
    return s.line({{7, 9.5}, {10, 6.5}, {13, 9.5}}).line({{10, 6.5}, {10, 13.5}});
}

IconSketch iconSketch(const NewFault& fault) {
    using cluster::FaultKind;
    IconSketch broken(Tone::Failed), link(Tone::Partitioned);
    switch (fault.kind) {
    case FaultKind::Pause: return broken.process().pause();
    case FaultKind::CrashLoop:
        return broken.arc({3, 3, 14, 14}, 60, 280).line({{9.5, 1.6}, {13.6, 4}, {10.6, 7.6}});
    case FaultKind::ClockSkew:
        return broken.ring({10, 10}, 7.5).line({{13, 5.5}, {10, 10}, {5.5, 11}});
    case FaultKind::SlowDisk: return broken.disk().hands({9.5, 12.5});
    case FaultKind::FullDisk:
        return broken.disk().arc({3.5, 6, 13, 4}, 180, 180).arc({3.5, 10, 13, 4}, 180, 180);
    case FaultKind::FullStore: return broken.disk().line({{10, 9}, {10, 12}}).ring({10, 15}, 0.2);
    case FaultKind::LostDisk: return broken.disk().cross({10, 12});
    case FaultKind::CorruptLog:
        return broken.disk().line({{3.5, 12}, {7, 10}, {10, 14}, {13, 10}, {16.5, 12}});
    case FaultKind::Latency:
        return link.ring({7.5, 10}, 5.5).hands({7.3, 10.3}).arrow(10, 13, 18.5);
    case FaultKind::Loss:
        return link.line({{2, 10}, {5, 10}}).cross({10, 10}).line({{15, 10}, {18, 10}});
    case FaultKind::Duplication: return link.arrow(6).arrow(14);
    case FaultKind::Reordering:
        return link.line({{2.5, 6}, {6, 6}, {12, 14}})
            .arrow(14, 12)
            .line({{2.5, 14}, {6, 14}, {12, 6}})
            .arrow(6, 12);
    case FaultKind::Bandwidth:
        return link.line({{2.5, 4}, {9, 8.3}, {17.5, 8.3}})
            .line({{2.5, 16}, {9, 11.7}, {17.5, 11.7}});
    }
    return broken;
}

IconSketch iconSketch(const Example& example) {
    IconSketch s;
    if (example.name == "shop")
        return s.line({{4.5, 7.5}, {15.5, 7.5}, {16.5, 17}, {3.5, 17}, {4.5, 7.5}})
            .arc({7, 3, 6, 9}, 0, 180);
    if (example.name == "blog")
        return s.line({{3, 17}, {4, 12.5}, {13.5, 3}, {17, 6.5}, {7.5, 16}, {3, 17}})
            .line({{11, 5.5}, {14.5, 9}});
    if (example.name == "guestbook")
        return s.line({{10, 6},
                       {2.5, 4},
                       {2.5, 14.5},
                       {10, 16.5},
                       {17.5, 14.5},
                       {17.5, 4},
                       {10, 6},
                       {10, 16.5}});
    return s.line({{5, 10}, {10, 5}, {15, 10}}).line({{5, 15}, {10, 10}, {15, 15}});
}

// A file goes into a tray. So do the items that the palette does not offer.
IconSketch iconSketch(const auto&) {
    return IconSketch()
        .line({{3, 12}, {3, 16.5}, {17, 16.5}, {17, 12}})
        .line({{10, 3}, {10, 12.5}})
        .line({{6.5, 9}, {10, 12.5}, {13.5, 9}});
}

} // namespace

QIcon paletteIcon(const DragItem& item, Theme theme) {
    return std::visit([](const auto& one) { return iconSketch(one); }, item).icon(theme);
}

} // namespace maqueta::views
