// Says on standard error how far long work is. Short work prints nothing.
#pragma once

#include "sim/time.h"

#include <string>

namespace maqueta::app {

class ProgressLine {
public:
    // `doing` is a phrase such as "opening shop.maqueta".
    explicit ProgressLine(const std::string& doing);
    ~ProgressLine(); // a terminal's line is cleared
    ProgressLine(const ProgressLine&) = delete;
    ProgressLine& operator=(const ProgressLine&) = delete;

    // As a document::Progress. It never cancels: Ctrl+C ends the program, which has written
    // nothing.
    bool operator()(sim::Duration done, sim::Duration all);
    void count(std::size_t done, std::size_t all);

private:
    bool beginsLine(); // Returns false while no line is due.

    std::string doing_;
    bool terminal_;
    bool shown_ = false;
    unsigned calls_ = 0;
    double due_; // in seconds of processor time
};

} // namespace maqueta::app
