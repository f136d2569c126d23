// What the record of a row says, in the reader's language.
#pragma once

#include "diagram/grid/grid_draft.h"

namespace maqueta::diagram {

struct RecordWords {
    struct Line {
        std::string lead = {}; // Bold.
        std::string text = {};
        std::string note = {}; // At the right, if there is room.
        std::string briefNote = {};
    };

    std::string name = {};
    std::string kind = {};
    std::string count = {};             // "×4"
    std::string state = {};             // "4 Ready"
    std::vector<Line> lines = {};       // The last go first where room is short.
    std::optional<Line> inOneLine = {}; // It takes their place where only one fits.
    DrawnShape::Look look =
        DrawnShape::Look::Plain; // Any other means that `lines` tell of trouble.

    std::string spoken() const;
};

RecordWords recordWordsOf(const GridDraft& draft, const GridRow& row);
// "Ready", "starting", "CrashLoopBackOff".
base::Sentence stateWordOf(const cluster::Picture& picture, const cluster::PodPicture& pod);

} // namespace maqueta::diagram
