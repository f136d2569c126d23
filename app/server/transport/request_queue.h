// The request queue carries requests from the listener's thread to the handler's.
#pragma once

#include "app/server/transport/http.h"

#include <deque>
#include <functional>
#include <mutex>
#include <optional>

namespace maqueta::app {

class RequestQueue final : public RequestHandler {
public:
    // `wake` is called on the listener's thread whenever something has come: it lets the handler's
    // thread call deliverTo() soon.
    explicit RequestQueue(std::function<void()> wake) : wake_(std::move(wake)) {}

    void ask(RequestNumber number, HttpRequest request) override;
    bool hear(RequestNumber number, std::string message) override;
    void forget(RequestNumber number) override;

    bool hasRequest();
    // Empties the queue into the handler's ask(), hear() and forget(), in the order of arrival.
    template <class Handler>
    void deliverTo(Handler& handler) {
        for (Entry& entry : take())
            if (entry.request)
                handler.ask(entry.number, *std::move(entry.request));
            else if (entry.message)
                handler.hear(entry.number, *entry.message);
            else
                handler.forget(entry.number);
    }

private:
    // An entry with neither a request nor a message says that the client has gone.
    struct Entry {
        RequestNumber number;
        std::optional<HttpRequest> request = {};
        std::optional<std::string> message = {};
    };
    bool put(Entry entry);
    std::deque<Entry> take();

    std::function<void()> wake_;
    std::mutex mutex_;
    std::deque<Entry> entries_;
    std::size_t messageBytes_ = 0;
};

} // namespace maqueta::app
