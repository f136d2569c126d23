// Says on standard error how far a long replay is. A short one prints nothing.
#pragma once

#include "sim/time.h"

#include <string>

namespace maqueta::app {

class ProgressLine {
public:
    // "opening shop.maqueta"
    explicit ProgressLine(const std::string& doing);
    ~ProgressLine(); // a terminal's line is cleared
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;

    // As a document::Progress. It never cancels: Ctrl+C ends the program, which has written
    // nothing.
    bool operator()(sim::Duration done, sim::Duration all);

private:
    std::string doing_;
    bool terminal_;
    bool shown_ = false;
    unsigned calls_ = 0;
    double due_; // in seconds of processor time
};

} // namespace maqueta::app
