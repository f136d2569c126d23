// A figure page puts a head above a drawing, and the legend below. A sheet of paper never scales
// the drawing: it grows where that needs more room. A slide keeps its size, and is filled.
#pragma once

#include "views/export/figure/figure_legend.h"
#include "views/export/figure/paragraph.h"
#include "views/export/picture_options.h"
#include "views/export/sheet.h"

namespace maqueta::views {

struct FigureDrawing {
    QRectF bounds;
    std::vector<CanvasSign> signs;
    std::function<bool(QPainter&, const Progress&)> draw;
    double smallestText = 13;
    PlacedScene placed = {}; // In the units of `bounds`.
};

class FigurePage final : public Sheet {
public:
    FigurePage(const Look& look, FigureDrawing drawing, const FigureWords& words,
               const PictureOptions& options);

    void setNumber(std::size_t number, std::size_t of);
    QSizeF size() const override { return size_; }
    double smallestText() const override { return drawing_.smallestText * scale_; }
    bool draw(QPainter& painter, const Progress& progress) override;
    PlacedScene placedScene() const override {
        return {drawing_.placed.scene, drawing_.placed.toSheet * drawingTransform()};
    }
    // The title and the legend.
    void drawWords(QPainter& painter) const;
    // From the units of the drawing to those of the page.
    QTransform drawingTransform() const;

private:
    double headHeight() const;
    double legendHeight() const;

    Look look_;
    bool ground_;
    bool slide_;
    FigureDrawing drawing_;
    double margin_;
    double wordsScale_; // Of the head and the legend.
    QSizeF size_;
    double wordsWidth_; // Before they are scaled.
    Paragraph title_;
    Paragraph counts_;
    FigureLegend legend_;
    QString number_;
    double scale_ = 1;
};

} // namespace maqueta::views
