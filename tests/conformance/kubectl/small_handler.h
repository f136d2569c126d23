// Answers clients before the smallest cluster, as app::ApiHandler does before a whole one.
#pragma once

#include "app/server/handler/watches.h"
#include "conformance/small_cluster.h"

namespace maqueta::tests {

class SmallHandler {
public:
    SmallHandler(SmallCluster& cluster, app::ResponseWriter& writer)
        : cluster_(cluster), writer_(writer), watches_(writer) {}

    void ask(app::RequestNumber number, const app::HttpRequest& http);
    void hear(app::RequestNumber, std::string_view) {} // It accepts no WebSocket.
    void forget(app::RequestNumber number) { watches_.forget(number); }
    // After every step of the clock.
    void movedOn();

private:
    class Around;
    app::ShownMoment shown() const;

    SmallCluster& cluster_;
    app::ResponseWriter& writer_;
    app::Watches watches_;
    mutable api::http::ClientsClock clock_;
};

} // namespace maqueta::tests
