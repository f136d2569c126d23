#include "app/server/transport/request_queue.h"

#include <algorithm>
#include <utility>

namespace maqueta::app {

void RequestQueue::ask(RequestNumber number, HttpRequest request) {
    put({number, std::move(request)});
}

bool RequestQueue::hear(RequestNumber number, std::string message) {
    return put({.number = number, .message = std::move(message)});
}

bool RequestQueue::hasRequest() {
    const std::lock_guard lock(mutex_);
    return std::ranges::any_of(entries_, [](const Entry& entry) { return bool(entry.request); });
}

void RequestQueue::forget(RequestNumber number) {
    put({number});
}

bool RequestQueue::put(Entry entry) {
    constexpr std::size_t mostMessageBytes = 64 << 20;
    {
        const std::lock_guard lock(mutex_);
        if (entry.message) {
            if (messageBytes_ > mostMessageBytes) return false;
            messageBytes_ += sizeof entry + entry.message->size();
        }
        entries_.push_back(std::move(entry));
    }
    wake_();
    return true;
}

std::deque<RequestQueue::Entry> RequestQueue::take() {
    const std::lock_guard lock(mutex_);
    messageBytes_ = 0;
    return std::exchange(entries_, {});
}

} // namespace maqueta::app
