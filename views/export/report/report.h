// The report is a PDF on A4 that tells the answer to a what-if, the weak spots, or both. It is in
// the language of the application, and needs no window.
//
// A table has at most 300 rows, and more than 60 moves are summed up by namespace. The report has
// no YAML, because a manifest may hold passwords.
#pragma once

#include "views/export/picture_export.h"

namespace maqueta::document {
struct Origin;
}
namespace maqueta::whatif {
struct Answer;
struct WeakSpots;
} // namespace maqueta::whatif

namespace maqueta::views {

// What is null is left out.
struct Report {
    Frame frame;       // The board is drawn from it, as the canvas shows it afterwards.
    QString name = {}; // The document's name.
    const document::Origin* origin = nullptr;
    const whatif::Answer* answer = nullptr;
    const whatif::WeakSpots* weakSpots = nullptr;
};

ExportOutcome saveReport(const Report& report, const QString& path, FileWriter replace);

} // namespace maqueta::views
