#include "app/bench/own_run.h"

#include "app/platform/child.h"
#include "app/platform/process.h"

#include <QtGlobal>

#include <cstdio>
#include <iostream>
#include <sstream>

namespace maqueta::app {
namespace {

constexpr const char* usageVariable = "MAQUETA_TELL_USAGE";
constexpr std::string_view usageLine = "used: ";

} // namespace

std::optional<OwnRun> runOwnProgram(std::vector<std::string> words) {
    words.insert(words.begin(), platform::ownProgram().string());
    qputenv(usageVariable, "1");
    const auto child = platform::runChild(words, std::chrono::hours(1));
    qunsetenv(usageVariable);
    if (!child) return {};

    const std::size_t usage = child->errors.rfind(usageLine);
    if (child->status != 0 || usage == std::string::npos) {
        std::fputs(child->errors.c_str(), stderr);
        return {};
    }

    OwnRun run{.out = child->out};
    std::istringstream(child->errors.substr(usage + usageLine.size())) >> run.seconds >>
        run.peakMiB;
    return run;
}

void tellUsageIfAsked() {
    if (qEnvironmentVariableIsSet(usageVariable))
        std::cerr << usageLine << platform::processSeconds() << ' ' << platform::peakMiB() << '\n';
}

} // namespace maqueta::app
