// When a thread ends, MinGW frees its thread_local objects first and runs their destructors
// afterwards. So this file takes the place of the C++ library's list of those destructors. It keeps
// them in fiber-local storage, whose callback Windows calls before MinGW's.
#include "app/platform/windows/win32.h"

#include <cstdlib>
#include <new>

namespace maqueta::platform {
namespace {

struct ThreadObject {
    void (*destroy)(void*);
    void* object;
    ThreadObject* older;
};

DWORD threadObjectsSlot();

// A destructor may make another thread_local object, which then comes next.
void WINAPI destroyThreadObjects(void* newest) {
    while (newest) {
        const std::unique_ptr<ThreadObject> entry(static_cast<ThreadObject*>(newest));
        ::FlsSetValue(threadObjectsSlot(), entry->older);
        entry->destroy(entry->object);
        newest = ::FlsGetValue(threadObjectsSlot());
    }
}

DWORD threadObjectsSlot() {
    static const DWORD slot = [] {
        // For the main thread the callback would come when no static object is left.
        std::atexit([] { destroyThreadObjects(::FlsGetValue(threadObjectsSlot())); });
        return ::FlsAlloc(destroyThreadObjects);
    }();
    return slot;
}

} // namespace

extern "C" int __cxa_thread_atexit(void (*destroy)(void*), void* object, void*) noexcept {
    auto* older = static_cast<ThreadObject*>(::FlsGetValue(threadObjectsSlot()));
    auto* entry = new (std::nothrow) ThreadObject{destroy, object, older};
    return entry && ::FlsSetValue(threadObjectsSlot(), entry) ? 0 : -1;
}

} // namespace maqueta::platform
