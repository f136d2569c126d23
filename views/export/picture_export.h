// The picture of the cluster as a file: SVG and PDF, where text stays text and shapes stay shapes,
// PNG, or one of the text formats (diagram/export/write_text.h). Drawn from a fresh scene without
// caches; needs a QGuiApplication ("offscreen" will do), no window. Nothing is left behind of what
// could not be completed.
//
// CanvasScene::paintInto() draws item by item, so that an export can report progress, be cancelled,
// and draw only a selection. The same input gives the same bytes: a PDF has no date, and its fonts
// have a fixed order.
#pragma once

#include "base/result.h"
#include "diagram/export/outline.h"
#include "views/canvas/frame.h"
#include "views/canvas/progress.h"
#include "views/export/picture_format.h"
#include "views/export/picture_options.h"

#include <QByteArray>
#include <QImage>
#include <QString>

#include <string>

namespace maqueta::views {

// What there is to export, of one moment.
struct ExportSource {
    Frame frame;
    std::string objects = {};  // what was deployed, as YAML; empty = nothing
    std::string document = {}; // its text, for pictures that can be opened again
    std::shared_ptr<const story::Storyboard> storyboard = {}; // of the last action; may be none
    bool hasOwnText = true;       // That document has text that a person brought.
    QString appliedNames = {};    // Of the files that were applied. They name the application.
    QString whyNoStoryboard = {}; // Set when the last action reaches into an unknown past.

    // The whole document, or an empty text.
    std::string embedded(Embedding embedding) const {
        return embedding == Embedding::Never || withholds(embedding) ? std::string() : document;
    }
    bool withholds(Embedding embedding) const {
        return embedding == Embedding::UnlessOwnText && hasOwnText;
    }
};

// What became of an export.
struct ExportOutcome {
    enum class Kind : quint8 { Done, Cancelled, Failed };
    Kind kind = Kind::Done;
    // It failed: what, where, and what to do. It is done: what somebody should know all the same.
    QString why = {};
};

// The views write no file themselves. They are given this function, which completes the file or
// leaves what was there.
using FileWriter = base::Status (*)(const std::string& path, std::string_view content);

// Exports every format but films (app/picture/film.h).
ExportOutcome exportPicture(const ExportSource& source, const PictureOptions& options,
                            PictureFormat format, const QString& path, FileWriter replace,
                            const Progress& progress = {});

// In pixels at a ratio of 1; empty when nothing of what was asked for is in the picture.
QSize sizeOf(const Frame& frame, const PictureOptions& options);
// In words for the person who asked; empty when it can be drawn.
QString whyNoPixels(const Frame& frame, const PictureOptions& options);
// Says so if the Application view would show nothing. Otherwise it is empty.
QString whyEmpty(const Frame& frame, const PictureOptions& options);
// Its device pixel ratio is 1. Null when whyNoPixels() says why, and when it was left.
QImage renderImage(const Frame& frame, const PictureOptions& options,
                   const Progress& progress = {});
// Empty when there is nothing to draw.
QByteArray renderSvg(const Frame& frame, const PictureOptions& options,
                     const Progress& progress = {});
QByteArray renderPdf(const Frame& frame, const PictureOptions& options,
                     const Progress& progress = {});
Encoded encodePng(const ExportSource& source, const PictureOptions& options,
                  const Progress& progress);
diagram::Outline renderOutline(const Frame& frame, const PictureOptions& asked);
// Returns the file of a text format. It is empty when nothing of what was asked for is there.
QByteArray writeText(const ExportSource& source, const PictureOptions& options,
                     PictureFormat format);
// What is deployed and not in a picture, and why; empty = nothing.
QString leftOutText(const Frame& frame, const PictureOptions& options, PictureFormat format);
// Puts the document into the bytes of a format that opens. When it could not be opened again, they
// stay as they are, and the result says why.
QString addDocument(QByteArray& bytes, PictureFormat format, const std::string& inside,
                    const QString& path);
// Tells a failure in words for the person who asked, and else the remark.
ExportOutcome writeFile(const QString& path, const QByteArray& bytes, FileWriter replace,
                        const QString& remark = {});
// Without a reason, it says that nothing of what was asked for is there.
ExportOutcome notWritten(const QString& path, const QString& why = {});

} // namespace maqueta::views
