#include "views/export/figure/view_page.h"

#include "views/canvas/canvas_scene.h"
#include "views/canvas/legend/signs_seen.h"
#include "views/export/screen_sheet.h"

namespace maqueta::views {
namespace {

// A slide enlarges the smallest text of paper to that of presenting: 18 of 1280 pixels.
constexpr double viewScaleOnSlide = infoOf(Page::Slide).width / 1280 * 18 / 13;
constexpr double aroundView = 100; // The title, a line below it, and one of the legend.

Look lookOnPage(const PictureOptions& options) {
    return {.theme = options.theme,
            .words = options.words,
            .paper = true,
            .controls = false,
            .shapes = options.shapes};
}

QSizeF roomOnPage(const FigureOptions& figure) {
    const PageInfo& page = infoOf(figure.page);
    if (!page.filled) return {page.width - 2 * figureMargin, page.height - aroundView};

    const double words = figure.title.isEmpty() ? slideLegend : 3 * slideLegend;
    return QSizeF(page.width - 2 * slideMargin, page.height - 2 * slideMargin - words) /
           viewScaleOnSlide;
}

// It only serves to compare two layouts of one picture.
int amountShownBy(const diagram::Layout& layout) {
    std::size_t amount = layout.workers.size();
    for (const diagram::WorkerCard& card : layout.workers) amount += card.pods.size();
    for (const diagram::DrawnShape& shape : layout.shapes.shapes) amount += shape.texts.size();
    return int(amount) - int(layout.fit.band) - int(layout.fit.workers);
}

class ViewPager {
public:
    ViewPager(const Frame& frame, const PictureOptions& options)
        : frame_(frame), options_(options), page_(infoOf(options.figure->page)) {
        scene_->takeChoices(options.choices);
        scene_->setLook(lookOnPage(options));
        scene_->setFrame(frame);
    }

    // The words around the view are only known once it is laid out.
    std::unique_ptr<FigurePage> page() {
        QSizeF room = roomOnPage(*options_.figure);
        if (page_.height > page_.width) room.setHeight(leastHeightIn(room));
        std::unique_ptr<FigurePage> made = pageIn(room);

        const double excess = made->size().height() - page_.height;
        if (excess <= 0 || page_.filled) return made;
        return pageIn({room.width(), std::max(room.height() / 2, room.height() - excess - 1)});
    }

private:
    // Text has a least size, so what does not fit is never made smaller. The page grows instead.
    void layOut(QSizeF room) {
        scene_->fitInto(room, 1);
        Look look = scene_->look();
        look.scale = scene_->layout().fit.scale;
        scene_->setLook(look);
    }

    // An upright page ends with its content, and a grid would fill any height.
    double leastHeightIn(QSizeF room) {
        layOut(room);
        const int all = amountShownBy(scene_->layout());

        for (const double proportion : {0.62, 0.8, 1.0}) {
            const double height = proportion * room.width();
            layOut({room.width(), height});
            const bool fits = scene_->layout().bounds.h * scene_->look().scale <= height + 1;
            if (fits && amountShownBy(scene_->layout()) >= all) return height;
        }
        return room.height();
    }

    std::unique_ptr<FigurePage> pageIn(QSizeF room) {
        layOut(room);
        const Look look = lookOnPage(options_);
        const QRectF all = scene_->extent();
        const QTransform toPage = QTransform::fromScale(scene_->look().scale, scene_->look().scale);

        const auto draw = [scene = scene_, all, toPage](QPainter& painter,
                                                        const Progress& progress) {
            painter.setWorldTransform(toPage, true);
            return scene->paintInto(painter, all, false, progress);
        };
        FigureDrawing drawing{toPage.mapRect(all), signsSeen(*scene_, look), draw};
        drawing.placed = {scene_.get(), toPage};
        return std::make_unique<FigurePage>(
            look, std::move(drawing), figureWords(frame_, nullptr, *options_.figure), options_);
    }

    const Frame& frame_;
    const PictureOptions& options_;
    const PageInfo& page_;
    const std::shared_ptr<CanvasScene> scene_ = std::make_shared<CanvasScene>();
};

} // namespace

Frame frameOnPage(const Frame& frame, const PictureOptions& options) {
    diagram::LayoutOptions layout = screenLayout(frame, options);
    const QSizeF room = roomOnPage(*options.figure);
    layout.room = {room.width(), room.height(), 1, lookOnPage(options).lettering()};
    layout.legend = false; // The page has its own.

    Frame still = frame;
    still.layout = std::make_shared<const diagram::LayoutOptions>(std::move(layout));
    still.settled = true;
    if (!still.picture) still.picture = std::make_shared<const cluster::Picture>();
    if (!still.application) still.application = std::make_shared<const application::Graph>();
    return still;
}

std::unique_ptr<FigurePage> viewPage(const Frame& frame, const PictureOptions& options) {
    return ViewPager(frame, options).page();
}

} // namespace maqueta::views
