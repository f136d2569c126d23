// Requests on their way from the listener's thread to the desk's.
#pragma once

#include "app/server/transport/http.h"

#include <deque>
#include <functional>
#include <mutex>
#include <optional>

namespace maqueta::app {

class Inbox final : public RequestHandler {
public:
    // `wake` is called on the listener's thread whenever something has come: it lets the desk's
    // thread call deliverTo() soon.
    explicit Inbox(std::function<void()> wake) : wake_(std::move(wake)) {}

    void ask(RequestNumber number, HttpRequest request) override;
    void forget(RequestNumber number) override;

    // Hands over what has come until now, in its order. A desk has ask() and forget(), too.
    template <class AnyDesk>
    void deliverTo(AnyDesk& desk) {
        for (Letter& letter : take())
            if (letter.request)
                desk.ask(letter.number, *std::move(letter.request));
            else
                desk.forget(letter.number);
    }

private:
    struct Letter {
        RequestNumber number;
        std::optional<HttpRequest> request; // nullopt: forget it
    };
    void put(Letter letter);
    std::deque<Letter> take();

    std::function<void()> wake_;
    std::mutex mutex_;
    std::deque<Letter> letters_;
};

} // namespace maqueta::app
