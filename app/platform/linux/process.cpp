#include "app/platform/process.h"

#include <fstream>

#include <unistd.h>

namespace maqueta::platform {

double residentMiB() {
    double pages = 0;
    double resident = 0;
    std::ifstream("/proc/self/statm") >> pages >> resident;
    return resident * static_cast<double>(::sysconf(_SC_PAGESIZE)) / (1 << 20);
}

std::filesystem::path ownProgram() {
    std::error_code unknown;
    return std::filesystem::read_symlink("/proc/self/exe", unknown);
}

void onLargeStack(const std::function<void()>& work) {
    work();
}

std::shared_ptr<void> stayAwake() {
    return nullptr;
}

} // namespace maqueta::platform
