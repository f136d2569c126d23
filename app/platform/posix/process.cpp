#include "app/platform/process.h"

#include "app/platform/posix/native.h"

#include <csignal>
#include <cstdlib>
#include <ctime>
#include <string>

#include <sys/resource.h>
#include <unistd.h>

namespace maqueta::platform {

void prepareProcess() {
    // A file that may not grow then fails to be written, as on a full disk, and the program goes
    // on.
    std::signal(SIGXFSZ, SIG_IGN);
    native::prepare();
}

void leaveConsole() {}

std::int64_t processId() {
    return ::getpid();
}

double processSeconds() {
    return static_cast<double>(std::clock()) / CLOCKS_PER_SEC;
}

double peakMiB() {
    rusage used{};
    ::getrusage(RUSAGE_SELF, &used);
    return static_cast<double>(used.ru_maxrss) / native::peakUnitsPerMiB();
}

double threadSeconds() {
    timespec used{};
    ::clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    return static_cast<double>(used.tv_sec) + static_cast<double>(used.tv_nsec) / 1e9;
}

bool stderrIsTerminal() {
    return ::isatty(STDERR_FILENO) == 1;
}

void native::appendToPath(const std::string& folder) {
    // PATH has no way to quote a colon.
    if (folder.find(':') != std::string::npos) return;
    const char* given = std::getenv("PATH");
    const std::string path = given && *given ? given : "/usr/local/bin:/usr/bin:/bin";
    if ((':' + path + ':').find(':' + folder + ':') == std::string::npos)
        ::setenv("PATH", (path + ':' + folder).c_str(), 1);
}

void addOwnFolderToPath() {
    const std::filesystem::path own = ownProgram().parent_path();
    std::error_code unknown;
    // The package for Debian must leave /usr/bin/kubectl to Debian's own.
    for (const std::filesystem::path& folder : {own.parent_path() / "lib/maqueta", own})
        if (!own.empty() && std::filesystem::exists(folder / "kubectl", unknown))
            native::appendToPath(folder.string());
}

} // namespace maqueta::platform
