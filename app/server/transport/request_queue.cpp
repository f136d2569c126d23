#include "app/server/transport/request_queue.h"

#include <utility>

namespace maqueta::app {

void Inbox::ask(RequestNumber number, HttpRequest request) {
    put({number, std::move(request)});
}

void Inbox::forget(RequestNumber number) {
    put({number, std::nullopt});
}

void Inbox::put(Letter letter) {
    {
        const std::lock_guard lock(mutex_);
        letters_.push_back(std::move(letter));
    }
    wake_();
}

std::deque<Inbox::Letter> Inbox::take() {
    const std::lock_guard lock(mutex_);
    return std::exchange(letters_, {});
}

} // namespace maqueta::app
