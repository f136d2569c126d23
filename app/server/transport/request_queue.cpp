#include "app/server/transport/request_queue.h"

#include <utility>

namespace maqueta::app {

void RequestQueue::ask(RequestNumber number, HttpRequest request) {
    put({number, std::move(request)});
}

void RequestQueue::forget(RequestNumber number) {
    put({number, std::nullopt});
}

void RequestQueue::put(Entry entry) {
    {
        const std::lock_guard lock(mutex_);
        entries_.push_back(std::move(entry));
    }
    wake_();
}

std::deque<RequestQueue::Entry> RequestQueue::take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(entries_, {});
}

} // namespace maqueta::app
