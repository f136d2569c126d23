#include "views/export/screen_sheet.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/caption_painter.h"
#include "views/canvas/words.h"
#include "views/code/code_painter.h"
#include "views/style/drawing.h"
#include "views/style/glyphs.h"
#include "views/style/texts.h"
#include "views/style/trace_words.h"

#include <cmath>

namespace maqueta::views {
namespace {

constexpr double usualStrip = 66;
constexpr double presentedStrip = 102;
constexpr double largestPaperScale = 100; // a picture fills its page
constexpr double narrowestStrip = 240;    // a sentence has no room in a narrower one
constexpr double marginAround = 12;       // around what is selected
constexpr int leastSide = 16;
constexpr int mostSide = 16'384; // of a picture without a size of its own

std::string nameInLayout(const Part& part) {
    if (part.kind == Part::Kind::Pod)
        return (part.object.ns + '/' + part.object.name).toStdString();
    return part.machine.toStdString();
}

// Only the Control plane view has every machine, so it stands in for a view that lacks a chosen
// one.
cluster::Subject subjectThatDraws(const Frame& frame, const PictureOptions& options) {
    using enum cluster::Subject;
    const auto isLacking = [&](const Part& part) {
        const cluster::MachinePicture* machine = frame.picture->machine(part.machine.toStdString());
        if (part.kind != Part::Kind::Machine || !machine) return false;
        return options.subject == Store ? machine->spec.role != cluster::Role::ControlPlane
                                        : !machine->spec.servesPods();
    };
    return std::ranges::any_of(options.only, isLacking) ? ControlPlane : options.subject;
}

// A figure has shorter names for its workloads, or those that a person has given them.
Caption withNamesOf(const diagram::Board& figure, Caption caption) {
    const QString actor = caption.bold.mid(caption.actorAt, caption.actorLength);
    for (const diagram::Element& box : figure.elements) {
        const bool isRenamed = !box.pods.empty() && !box.folded && box.name != box.id.name;
        if (!isRenamed) continue;

        const QRegularExpression name(
            "(?<![\\w-])" + QRegularExpression::escape(toQString(box.id.name)) + "(?![\\w-])");
        const QString shown = toQString(box.name).replace('\\', '/');
        caption.bold.replace(name, shown);
        caption.rest.replace(name, shown);
    }

    // It is also in the names of pods and claims.
    for (QString* text : {&caption.bold, &caption.rest}) text->remove("release-name-");
    caption.actorAt = std::max<qsizetype>(0, caption.bold.indexOf(actor));
    return caption;
}

class ScreenSheet final : public Sheet {
public:
    ScreenSheet(const Frame& frame, const PictureOptions& options)
        : frame_(frame), options_(options) {
        if (!frame.picture) return;
        frame_.layout =
            std::make_shared<const diagram::LayoutOptions>(screenLayout(frame, options));
        if (options.liveBoard) frame_.caption = withNamesOf(*options.liveBoard, frame.caption);
        if (options.presented) scene_.leaveRoomForButtons();
        if (options.liveBoard) scene_.leaveNoRoomForControls();
        scene_.takeChoices(options.choices);
        scene_.setLook(lookAt(options.zoom));
        scene_.setFrame(frame_);
        scene_.showOnly(options.only);
        source_ = wanted();
        if (source_.isEmpty()) return;

        size_ = options.presented ? presentedSize : options.size;
        const double wide =
            size_.isEmpty() ? source_.width() * options.zoom : double(size_.width());
        hasStrip_ = options.caption && wide >= narrowestStrip &&
                    (options.film || !frame.caption.bold.isEmpty());
        const double strip = options.presented ? presentedStrip : hasStrip_ ? usualStrip : 0;
        if (size_.isEmpty()) {
            const double most = mostSide / std::max(source_.width(), source_.height());
            const double zoom = std::min(options.zoom, most);
            size_ = {std::max(leastSide, int(std::ceil(source_.width() * zoom))),
                     std::max(leastSide, int(std::ceil(source_.height() * zoom + strip)))};
        }
        above_ = QRectF(0, 0, size_.width(), std::max(1.0, size_.height() - strip));
        page_ = above_ -
                marginsFor(frame.code && isWhole() ? frame.code->room : code::Room(), codePx());
        if (isWhole()) {
            const CanvasScene::Fit fit =
                scene_.fitInto(page_.size(), options.presented ? CanvasScene::largestPresented
                                                               : largestPaperScale);
            scale_ = fit.scale;
            source_ = fit.seen;
            return;
        }
        scale_ = std::min(page_.width() / source_.width(), page_.height() / source_.height());
        const QSizeF seen = page_.size() / scale_;
        source_ = QRectF(source_.center().x() - seen.width() / 2,
                         source_.center().y() - seen.height() / 2, seen.width(), seen.height());
        scene_.setLook(lookAt(scale_));
    }

    QSizeF size() const override { return size_; }
    PlacedScene placedScene() const override {
        return {&scene_, QTransform::fromTranslate(page_.x(), 0)
                             .scale(scale_, scale_)
                             .translate(-source_.x(), -source_.y())};
    }

    bool draw(QPainter& painter, const Progress& progress) override {
        painter.save();
        painter.setWorldTransform(placedScene().toSheet, true);
        const bool all = scene_.paintInto(painter, source_, !options_.transparent, progress,
                                          options_.transition);
        painter.restore();
        if (!all) return false;
        const Look look{.theme = options_.theme, .stock = options_.stock};
        Drawing d(painter, look);
        drawCode(d);

        constexpr double clockRoom = 72;
        const QRectF strip(0, above_.bottom(), size_.width(), size_.height() - above_.bottom());
        if (hasStrip_) {
            d.box(strip, 0, d(Tone::Panel));
            d.stroke(polyline({strip.topLeft(), strip.topRight()}), d(Tone::Line), 1);
            drawCaption(d, frame_.caption,
                        strip.adjusted(22, 0, options_.film ? -clockRoom - 8 : -22, -3));
        } else if (!options_.transparent) {
            painter.fillRect(strip, d(Tone::Canvas));
        }

        // An animation runs at changing speeds, so it shows the model's time.
        const Words clock{.px = 14, .ink = d(Tone::InkSoft), .align = Qt::AlignRight, .mono = true};
        const QPointF clockAt(size_.width() - 12, hasStrip_ ? (above_.bottom() + size_.height()) / 2
                                                            : size_.height() - 12);
        if (options_.film) d.label(clockAt, clockLabel(frame_.picture->now, 1), clock);
        return true;
    }

    std::vector<SpokenPart> spoken() const override {
        std::vector<SpokenPart> parts;
        for (const Part& part : scene_.walk()) {
            const QRectF box = scene_.boxOf(part);
            if (!scene_.shows(part) || !box.intersects(source_)) continue;
            const QString words = scene_.spoken(part);
            parts.push_back({words.isEmpty() ? partName(part) : words,
                             placedScene().toSheet.mapRect(box), isFocused(part)});
        }
        return parts;
    }

private:
    double codePx() const { return options_.presented ? presentedCodePx : 15; }

    void drawCode(Drawing& d) const {
        const QRectF manifest(0, 0, page_.x(), page_.height());
        const QRectF command(0, page_.bottom(), above_.width(), above_.bottom() - page_.bottom());
        if (!options_.transparent)
            for (const QRectF& area : {manifest, command})
                d.painter().fillRect(area, d(Tone::Canvas));

        if (!manifest.isEmpty()) drawManifest(d, frame_.code->manifest, manifest, codePx());
        if (!command.isEmpty()) drawCommand(d, frame_.code->command, command, codePx());
    }

    // A slide of a story has the clock of an animation, and all else of a still picture.
    Look lookAt(double scale) const {
        return {.theme = options_.theme,
                .scale = scale,
                .presenting = options_.presented,
                .words = options_.words,
                .stock = options_.stock,
                .controls = false,
                .shapes = options_.shapes,
                .film = options_.film && !options_.presented};
    }

    bool isFocused(const Part& part) const {
        return frame_.focus.contains(part) || frame_.focus.contains(part.everywhere());
    }
    bool isWhole() const { return options_.view.isNull() && options_.only.isEmpty(); }
    QRectF wanted() const {
        if (!options_.view.isNull()) return options_.view;
        if (options_.only.isEmpty()) return scene_.extent();
        QRectF box;
        for (const Part& part : options_.only) box = box.united(boxOf(part));
        for (const diagram::PodSlot& slot : scene_.layout().podsApart)
            box = box.united(toQt(slot.nameBox));
        return box.isEmpty()
                   ? box
                   : box.adjusted(-marginAround, -marginAround, marginAround, marginAround);
    }
    // A machine of many has no item of its own, and what sticks out of a card belongs to it.
    QRectF boxOf(const Part& part) const {
        QRectF box = scene_.boxOf(part);
        if (part.kind != Part::Kind::Machine) return box;
        const auto& machines = scene_.picture().machines;
        for (std::size_t i = 0; i < machines.size(); ++i)
            if (machines[i].spec.name == part.machine.toStdString())
                box = box.united(toQt(scene_.layout().boxOf(static_cast<std::uint32_t>(i))));
        const auto& faults = scene_.picture().faults;
        for (std::size_t i = 0; i < faults.size(); ++i) {
            const Part fault{.kind = Part::Kind::Fault, .fault = static_cast<quint32>(i)};
            if (scene_.shows(fault) && box.intersects(scene_.boxOf(fault)))
                box = box.united(scene_.boxOf(fault));
        }
        return box;
    }

    Frame frame_;
    PictureOptions options_;
    CanvasScene scene_;
    QSize size_;
    QRectF source_;
    QRectF above_; // All but the caption.
    QRectF page_;  // The diagram's part of that.
    double scale_ = 1;
    bool hasStrip_ = false;
};

} // namespace

diagram::LayoutOptions screenLayout(const Frame& frame, const PictureOptions& options) {
    using enum cluster::Subject;
    diagram::LayoutOptions layout = frame.options();
    // People move cards on the other two subjects alone.
    if (options.subject != ControlPlane && options.subject != Application) layout.positions.clear();
    layout.legend = options.legend;
    layout.subject = subjectThatDraws(frame, options);
    layout.store = frame.storeFocus();
    layout.local = modelText;
    layout.liveFigure = options.liveBoard;
    for (const Part& part : options.only) layout.only.push_back(nameInLayout(part));
    if (!options.view.isNull()) {
        layout.wider = options.wider;
        layout.room = options.room;
    }
    // A view and a film show what the window shows.
    layout.onPaper = options.view.isNull() && !options.film && !options.presented;
    layout.controls = false;
    return layout;
}

std::unique_ptr<Sheet> screenSheet(const Frame& frame, const PictureOptions& options) {
    return std::make_unique<ScreenSheet>(frame, options);
}

} // namespace maqueta::views
