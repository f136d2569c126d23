// The report is a PDF on A4 that tells the answer to a what-if, the weak spots, or both. It is in
// the language of the application, and needs no window.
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
    QString name = {}; // The document has this name.
    const document::Origin* origin = nullptr;
    const whatif::Answer* answer = nullptr;
    const whatif::WeakSpots* weakSpots = nullptr;
};

ExportOutcome saveReport(const Report& report, const QString& path, FileWriter replace);

} // namespace maqueta::views
