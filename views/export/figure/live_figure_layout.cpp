#include "views/export/figure/live_figure_layout.h"

#include "diagram/figure/application_figure.h"
#include "diagram/figure/live_figure.h"
#include "views/export/figure/figure_frame.h"

#include <algorithm>

namespace maqueta::views {
namespace {

constexpr QSize usualFilmSize{960, 600};
constexpr diagram::Point roomInFilm{900, 420};  // Above the workers and the caption.
constexpr double heightInPanel = 340;           // Two panels fit a page.
constexpr diagram::Point roomOnSlide{904, 370}; // Enlarged to a slide, its 13 px become 18.

diagram::Point pageOf(LiveRoom room) {
    constexpr diagram::Point forBadgesAndRemark{20, 48};
    if (room == LiveRoom::Panel) return {infoOf(Page::A4).width - 5 * figureMargin, heightInPanel};
    return room == LiveRoom::Film ? roomInFilm : roomOnSlide - forBadgesAndRemark;
}

// The letters of a figure stay between their own size and about that of the caption.
QSize gifSizeFor(const diagram::Board& figure) {
    constexpr double highest = 620, largestScale = 1.3;
    const QSize around = usualFilmSize - QSize(int(roomInFilm.x), int(roomInFilm.y));
    const double scale = std::clamp(
        std::min(roomInFilm.x / figure.bounds.w, highest / figure.bounds.h), 1.0, largestScale);
    const QSize size = (toQt(figure.bounds).size() * scale).toSize() + around;
    return size.expandedTo({usualFilmSize.width(), 0}).boundedTo(3 * usualFilmSize);
}

QSize filmSizeFor(const diagram::Board& figure) {
    constexpr double leastScale = 0.85, mostGrowth = 2;
    const double excess = std::max(figure.bounds.w / roomInFilm.x, figure.bounds.h / roomInFilm.y);
    return usualFilmSize * std::clamp(excess * leastScale, 1.0, mostGrowth);
}

} // namespace

Frame liveFigureFrame(const Frame& frame, FigureOptions figure, LiveRoom room) {
    figure.kind = Figure::View;
    figure.state = figure.split = false;
    if (figure.detail == application::Detail::Full) figure.detail = application::Detail::Normal;
    Frame still = figureFrame(frame, {.subject = cluster::Subject::Application, .figure = figure});

    diagram::LayoutOptions layout = still.options();
    if (room != LiveRoom::Document && layout.sideFile->layout.empty() &&
        layout.arrangement.empty()) {
        layout.fillsPage = room != LiveRoom::Panel;
        layout.pageWidth = pageOf(room).x;
        layout.pageHeight = pageOf(room).y;
    }
    still.layout = std::make_shared<const diagram::LayoutOptions>(std::move(layout));
    return still;
}

bool canBePresented(const diagram::Board& figure) {
    return figure.bounds.w <= diagram::mostShrunkSlide * roomOnSlide.x &&
           figure.bounds.h <= diagram::mostShrunkSlide * roomOnSlide.y;
}

std::shared_ptr<const diagram::Board> liveBoardOf(const Frame& still,
                                                  const std::atomic<bool>* stop) {
    diagram::LayoutOptions layout = still.options();
    layout.stop = stop;
    diagram::Board figure = diagram::boardOf(still.picture.get(), layout, still.application);
    if (!figure.isFigure) return nullptr;
    return std::make_shared<const diagram::Board>(diagram::asLiveFigure(std::move(figure), layout));
}

void fixLiveFigure(const Frame& frame, PictureOptions& options, PictureFormat format) {
    if (!options.liveFigure) return;

    const bool takesAnySize = options.film && options.size.isEmpty();
    LiveRoom room = options.isOwnFigure() ? LiveRoom::Panel : LiveRoom::Film;
    if (takesAnySize && format == PictureFormat::Gif) room = LiveRoom::Document;

    const auto board = liveBoardOf(liveFigureFrame(frame, *options.liveFigure, room));
    if (takesAnySize) options.size = usualFilmSize;
    if (!board) return;
    if (takesAnySize)
        options.size = room == LiveRoom::Document ? gifSizeFor(*board) : filmSizeFor(*board);

    diagram::Board figure = *board;
    figure.stateless = options.liveFigure->stateless;
    options.liveBoard = std::make_shared<const diagram::Board>(std::move(figure));
}

} // namespace maqueta::views
