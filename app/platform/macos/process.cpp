#include "app/platform/process.h"

#include "app/platform/macos/objects.h"

#include <future>
#include <string>

#include <mach-o/dyld.h>
#include <mach/mach.h>
#include <pthread.h>

namespace maqueta::platform {

double residentMiB() {
    mach_task_basic_info_data_t info{};
    mach_msg_type_number_t count = MACH_TASK_BASIC_INFO_COUNT;
    const kern_return_t status = ::task_info(mach_task_self(), MACH_TASK_BASIC_INFO,
                                             reinterpret_cast<task_info_t>(&info), &count);
    return status == KERN_SUCCESS ? static_cast<double>(info.resident_size) / (1 << 20) : 0;
}

std::filesystem::path ownProgram() {
    std::uint32_t size = 0;
    ::_NSGetExecutablePath(nullptr, &size); // Fails, and sets the required size.
    std::string path(size, '\0');
    if (::_NSGetExecutablePath(path.data(), &size) != 0) return {};
    std::error_code unknown;
    return std::filesystem::canonical(path.c_str(), unknown);
}

// A thread's stack cannot grow, so another thread does the work while this one waits.
void onLargeStack(const std::function<void()>& work) {
    using Task = std::packaged_task<void()>;
    Task task(std::cref(work));
    const auto perform = [](void* given) -> void* {
        (*static_cast<Task*>(given))();
        return nullptr;
    };
    pthread_attr_t attributes;
    ::pthread_attr_init(&attributes);
    ::pthread_attr_setstacksize(&attributes, std::size_t{8} << 20);
    pthread_t thread{};
    const int failed = ::pthread_create(&thread, &attributes, perform, &task);
    ::pthread_attr_destroy(&attributes);
    // The small stack is enough for all but the deepest documents.
    if (failed != 0) return work();
    ::pthread_join(thread, nullptr);
    task.get_future().get();
}

// App Nap would delay the timers of a covered window, and kubectl is often typed in front of it.
std::shared_ptr<void> stayAwake() {
    // Foundation calls this NSActivityUserInitiatedAllowingIdleSystemSleep.
    constexpr std::uint64_t options = 0x00EF'FFFF;
    const id pool = objc::send(objc::classNamed("NSAutoreleasePool"), "new");
    const id process = objc::send(objc::classNamed("NSProcessInfo"), "processInfo");
    const id reason =
        objc::send(objc::classNamed("NSString"), "stringWithUTF8String:", "Clients are let in");
    const id activity = objc::send(
        objc::send(process, "beginActivityWithOptions:reason:", options, reason), "retain");
    objc::send<void>(pool, "drain");
    return {activity, [process](id ended) {
                objc::send<void>(process, "endActivity:", ended);
                objc::send<void>(ended, "release");
            }};
}

} // namespace maqueta::platform
