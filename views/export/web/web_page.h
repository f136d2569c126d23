// A lesson or a stretch of time as one self-contained HTML file, step by step. The structs are
// plain data in the reader's language, and may be built on any thread.
//
// Each step has an SVG from the canvas's renderer, packed with zlib. The script only unpacks it
// (with DecompressionStream), shows it and asks questions. All text is escaped in the HTML, which
// reads as a list of steps without the script. The Content-Security-Policy allows that script and
// style by their hashes, and no request. The right answers are in the file. An exercise has no
// hints here, because a submission counts them. A worksheet starts a new page after each question,
// because the next step tells the answer.
#pragma once

#include "views/export/picture_export.h"

#include <optional>
#include <vector>

namespace maqueta::views {

struct WebStep {
    struct Question {
        QStringList answers;
        QVector<bool> right;
        QString why;
    };
    struct List {
        QString heading;
        QStringList items;
        bool ticked = false; // Each item has a box to tick on paper.
    };

    // A step whose frame has no picture keeps the picture of the step before it.
    Frame frame;
    cluster::Subject subject = cluster::Subject::ControlPlane;
    QString heading = {}; // Follows the step's number.
    QString bold = {};    // The text of the question, when there is one.
    QString rest = {};
    std::optional<Question> question = {};
    std::vector<List> lists = {};
    QString remark = {};
    bool isTask = false; // It says what the reader is to do.
};

struct WebPage {
    QString title = {};
    QString subtitle = {};
    QString language = {}; // The steps are in this language, when it is not the page's own.
    std::vector<WebStep> steps = {};
    std::optional<Theme> theme = {}; // Without one the page follows the reader's system.
    std::string document = {};       // If set, the page can be opened as a simulation.
};

// The most bytes of a page without its document. Pictures are dropped evenly to fit, but never
// text.
inline constexpr qsizetype largestWebPage = 3'000'000;
// A picture has this size when the options name none.
inline constexpr QSize webPictureSize{1120, 640};

// Returns whether this one is among `kept` of `all` that are spread from the first to the last.
bool isEvenlyKept(std::size_t index, std::size_t all, std::size_t kept);

// Draws the pictures and writes the file. It needs the application's thread, as every scene does.
ExportOutcome exportWebPage(const WebPage& page, const PictureOptions& wanted, const QString& path,
                            FileWriter replace, const Progress& progress = {});

} // namespace maqueta::views
