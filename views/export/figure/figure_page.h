// A figure page puts a head above a drawing, the legend into a free corner or below, and a foot
// under both. It never scales the drawing: it grows where that needs more room.
#pragma once

#include "views/export/figure/figure_legend.h"
#include "views/export/figure/paragraph.h"
#include "views/export/picture_options.h"
#include "views/export/sheet.h"

namespace maqueta::views {

struct FigureDrawing {
    QRectF bounds;
    std::vector<QRectF> taken; // The legend keeps clear of these.
    std::vector<CanvasSign> signs;
    std::function<bool(QPainter&, const Progress&)> draw;
};

class FigurePage final : public Sheet {
public:
    FigurePage(const Look& look, FigureDrawing drawing, const FigureWords& words,
               const PictureOptions& options);

    void setNumber(std::size_t number, std::size_t of);
    QSizeF size() const override { return size_; }
    bool draw(QPainter& painter, const Progress& progress) override;

private:
    QRectF legendPlace() const;
    double headHeight() const;
    double footHeight() const;

    Look look_;
    bool ground_;
    FigureDrawing drawing_;
    QSizeF size_;
    Paragraph title_;
    Paragraph counts_;
    Paragraph foot_;
    QString mark_ = QStringLiteral("Maqueta");
    FigureLegend legend_;
    QRectF legendBox_; // In the drawing's coordinates.
    QPointF origin_;   // The drawing's origin lies here on the page.
};

} // namespace maqueta::views
