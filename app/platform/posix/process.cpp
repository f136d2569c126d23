#include "app/platform/process.h"

#include <cstdlib>
#include <ctime>
#include <fstream>
#include <string>

#include <unistd.h>

namespace maqueta::platform {

std::int64_t processId() {
    return ::getpid();
}

double residentMiB() {
    double pages = 0;
    double resident = 0;
    std::ifstream("/proc/self/statm") >> pages >> resident;
    return resident * static_cast<double>(::sysconf(_SC_PAGESIZE)) / (1 << 20);
}

double processSeconds() {
    return static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
}

double threadSeconds() {
    timespec used{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

bool stderrIsTerminal() {
    return ::isatty(STDERR_FILENO) == 1;
}

std::filesystem::path ownProgram() {
    std::error_code unknown;
    return std::filesystem::read_symlink("/proc/self/exe", unknown);
}

void addOwnFolderToPath() {
    const std::filesystem::path folder = ownProgram().parent_path();
    const std::string name = folder.string();
    std::error_code unknown;
    // PATH has no way to quote a colon.
    if (name.empty() || name.find(':') != std::string::npos ||
        !std::filesystem::exists(folder / "kubectl", unknown))
        return;
    const char* given = std::getenv("PATH");
    const std::string path = given && *given ? given : "/usr/local/bin:/usr/bin:/bin";
    if ((':' + path + ':').find(':' + name + ':') == std::string::npos)
        ::setenv("PATH", (path + ':' + name).c_str(), 1);
}

} // namespace maqueta::platform
