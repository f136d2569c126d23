#include "app/console/progress_line.h"

#include "app/console/output.h"
#include "app/platform/process.h"

namespace maqueta::app {
namespace {

// Seconds of processor time, so that a busy computer prints what an idle one does.
// A terminal's line is written over; a log gets a new one each time.
constexpr double firstOnTerminal = 1, nextOnTerminal = 0.25;
constexpr double firstInLog = 2, nextInLog = 5;
// An idle cluster runs a step in less time than the system needs to tell the processor time.
constexpr unsigned stepsBetweenLooks = 8;
constexpr const char* clearLine = "\r\x1b[K";

} // namespace

ProgressLine::ProgressLine(const std::string& doing)
    : doing_(oneLine(doing))
    , terminal_(platform::stderrIsTerminal())
    , due_(platform::processSeconds() + (terminal_ ? firstOnTerminal : firstInLog)) {}

ProgressLine::~ProgressLine() {
    if (shown_ && terminal_) std::fputs(clearLine, stderr);
}

bool ProgressLine::beginsLine() {
    if (platform::processSeconds() < due_) return false;
    due_ = platform::processSeconds() + (terminal_ ? nextOnTerminal : nextInLog);
    // Only a short line is written over: one that wraps would leave its beginning behind.
    if (!shown_) print(stderr, "maqueta: %s; Ctrl+C cancels\n", doing_.c_str());
    shown_ = true;
    if (terminal_) std::fputs(clearLine, stderr);
    return true;
}

void ProgressLine::count(std::size_t done, std::size_t all) {
    if (beginsLine()) print(stderr, "maqueta: %zu of %zu%s", done, all, terminal_ ? "" : "\n");
}

bool ProgressLine::operator()(sim::Duration done, sim::Duration all) {
    if (++calls_ % stepsBetweenLooks != 0 || !beginsLine()) return true;
    print(stderr, "maqueta: %d %%, %s of %s simulated%s",
          static_cast<int>(100 * done.seconds() / all.seconds()),
          sim::clockText(sim::Time{} + done, 0).c_str(),
          sim::clockText(sim::Time{} + all, 0).c_str(), terminal_ ? "" : "\n");
    return true;
}

} // namespace maqueta::app
