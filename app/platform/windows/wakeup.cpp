#include "app/platform/wakeup.h"

#include "app/platform/windows/win32.h"

#include <algorithm>

namespace maqueta::platform {

struct Wakeup::Semaphore {
    Handle event = owned(::CreateEventW(nullptr, FALSE, FALSE, nullptr));
};

Wakeup::Wakeup() : semaphore_(std::make_unique<Semaphore>()) {}

Wakeup::~Wakeup() = default;

void Wakeup::wake() {
    if (!woken_.exchange(true)) ::SetEvent(semaphore_->event.get());
}

void Wakeup::wait(std::chrono::milliseconds most) {
    const auto limit = static_cast<DWORD>(std::clamp<std::int64_t>(most.count(), 0, INFINITE - 1));
    if (::WaitForSingleObject(semaphore_->event.get(), limit) == WAIT_OBJECT_0) woken_ = false;
}

} // namespace maqueta::platform
