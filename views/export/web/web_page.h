// A web page tells a lesson or a stretch of time step by step, in one HTML file that needs nothing
// else. These structs are plain data in the reader's language, and may be made on any thread.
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
    QString heading = {}; // It follows the step's number.
    QString bold = {};    // It is the text of the question, when there is one.
    QString rest = {};
    std::optional<Question> question = {};
    std::vector<List> lists = {};
    QString remark = {};
};

struct WebPage {
    QString title = {};
    QString subtitle = {};
    QString language = {}; // The steps are in this language, when it is not the page's own.
    std::vector<WebStep> steps = {};
    std::optional<Theme> theme = {}; // Without one the page follows the reader's system.
    std::string document = {};       // The page can be opened again when it has one.
};

// Pictures are left out evenly until a page, without its document, has at most so many bytes.
inline constexpr qsizetype largestWebPage = 3'000'000;
// A picture has this size when the options name none.
inline constexpr QSize webPictureSize{1120, 640};

// Returns whether this one is among `kept` of `all` that are spread from the first to the last.
bool isEvenlyKept(std::size_t index, std::size_t all, std::size_t kept);

// Draws the pictures and writes the file. It needs the application's thread, as every scene does.
ExportOutcome exportWebPage(const WebPage& page, const PictureOptions& wanted, const QString& path,
                            FileWriter replace, const Progress& progress = {});

} // namespace maqueta::views
