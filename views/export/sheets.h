// Sheets are all pages of one export, and the files that can be made of them. A PDF has a page for
// each sheet. An SVG and a PNG are one picture, so their sheets stand one below the other. Numbered
// files would overwrite files that nobody named.
#pragma once

#include "views/canvas/frame.h"
#include "views/export/picture_options.h"
#include "views/export/sheet.h"

#include <QByteArray>
#include <QImage>

#include <memory>
#include <vector>

namespace maqueta::views {

class Sheets {
public:
    // Only the first sheets are there when `progress` cancelled the work.
    Sheets(const Frame& frame, const PictureOptions& options, const Progress& progress = {});
    // `pages` are measured in the units of a figure.
    Sheets(QString title, std::vector<std::unique_ptr<Sheet>> pages);

    std::size_t count() const { return pages_.size(); }
    const QString& title() const { return title_; }
    void keepFirst();
    const Sheet& first() const { return *pages_.front(); }
    // Returns the size of the largest sheet.
    QSizeF millimetres() const;
    // Tells where a figure is not one page of the size that was asked for. It is empty otherwise.
    QString remark() const;
    // Whether an application does not fit its page, and could be drawn with less detail.
    bool wantsOverview() const;
    // Whether it does not fit even with the least detail.
    bool wantsSplit() const;
    // A figure has the resolution of a print at a ratio of 1.
    QSize pixels(double pixelRatio) const;
    static bool fitsImage(QSize pixels);

    // Each returns nothing when there is nothing to draw, or `progress` cancelled the work.
    QImage image(double pixelRatio, const Progress& progress = {});
    QByteArray svg(const Progress& progress);
    QByteArray pdf(const Progress& progress);

private:
    QSizeF size() const;
    double unitsAnInch() const;
    double dotsAnInch() const;
    int slideText() const; // The smallest, in points.
    bool drawPage(std::size_t page, QPainter& painter, const Progress& progress);
    bool drawAll(QPainter& painter, const Progress& progress);

    PictureOptions options_;
    QString title_;
    bool complete_ = true;
    std::vector<std::unique_ptr<Sheet>> pages_;
};

} // namespace maqueta::views
