// The translated texts of a record, the box that describes the object of a grid row.
#pragma once

#include "diagram/workloads/grid_draft.h"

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
    std::vector<Line> lines = {};       // Dropped from the end when space is short.
    std::optional<Line> inOneLine = {}; // Replaces `lines` if they do not fit.
    // Not Plain if `lines` describe a problem.
    DrawnShape::Look look = DrawnShape::Look::Plain;

    bool repeatsState(std::span<const Line> shown) const;
    std::string spoken(const std::string& fullName) const; // For a screen reader.
};

RecordWords recordWordsOf(const GridDraft& draft, const GridRow& row);
// "Ready", "starting", "CrashLoopBackOff".
base::Sentence stateWordOf(const cluster::Picture& picture, const cluster::PodPicture& pod);

} // namespace maqueta::diagram
