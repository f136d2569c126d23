// How a picture is to be drawn: one struct for the command line, the window and the clipboard.
#pragma once

#include "diagram/layout/layout.h"
#include "views/canvas/canvas_choices.h"
#include "views/canvas/transition.h"
#include "views/export/figure/figure_options.h"
#include "views/style/theme.h"

#include <QRectF>
#include <QSize>
#include <QVector>

#include <optional>

namespace maqueta::views {

struct PaintedShape;
struct Written;
class Stock;

// When a format that has room for it gets the simulation. See document/own_text.h.
enum class Embedding : quint8 { Never, UnlessOwnText, Always };

struct PictureOptions {
    static constexpr double largestScale = 4;

    Theme theme = Theme::Light;
    QVector<Part> only = {}; // these, machines with all that is on them; empty = everything
    QRectF view = {};        // this part of the scene; null = all of what is drawn
    double wider = 1;        // LayoutOptions::wider of that view
    diagram::Room room = {}; // That view was laid out for this room.
    double zoom = 1;         // pixels a unit of the scene, where `size` does not say otherwise
    QSize size = {};         // in pixels, the caption's strip included; empty = as `zoom` makes it
    double pixelRatio =
        1; // of PNG and films: 2 = twice as many pixels each way, up to largestScale
    bool transparent = false; // no ground below the parts
    cluster::Subject subject = cluster::Subject::ControlPlane;
    bool legend = true;     // where the whole cluster is drawn
    bool caption = true;    // the strip below, when the frame has a caption
    bool film = false;      // It is a frame of an animation, and has a clock.
    bool presented = false; // The slide that presenting shows, in place of `size`.
    FilmTransition transition = {};
    CanvasChoices choices = {};
    Embedding embedding = Embedding::UnlessOwnText;
    // With these it is a figure for a document. Its page then decides the size and what is drawn.
    std::optional<FigureOptions> figure = {};
    // With these the Application view and a storyboard show the application's figure, with the
    // state of their moment. fixLiveFigure() lays it out, as `liveBoard`.
    std::optional<FigureOptions> liveFigure = {};
    std::shared_ptr<const diagram::Board> liveBoard = {};
    Stock* stock = nullptr; // The frames of a film may share one.
    // They collect what is drawn, as those of Look do.
    std::vector<Written>* words = nullptr;
    std::vector<PaintedShape>* shapes = nullptr;

    bool isPaperBoard() const { return figure && subject == cluster::Subject::Application; }
    // It is drawn for the page alone, and is no view of the window.
    bool isOwnFigure() const { return figure && figure->kind != Figure::View; }
    bool isViewOnPage() const { return figure && !isPaperBoard() && !isOwnFigure(); }
};

} // namespace maqueta::views
