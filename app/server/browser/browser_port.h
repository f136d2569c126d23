// A BrowserPort leads from a port of 127.0.0.1 to one Service or Ingress of the model. Each request
// becomes an act. It lives on the cluster's thread.
#pragma once

#include "app/server/browser/browser_pages.h"
#include "app/server/handler/api_handler.h"
#include "app/server/handler/jump_detector.h"
#include "app/server/transport/listener.h"
#include "app/server/transport/request_queue.h"

#include <map>

namespace maqueta::app {

class BrowserPort {
public:
    // `way` names the aim, its port and a session that no other act has. `wake` is called on
    // another thread when attend() has work.
    static base::Result<std::unique_ptr<BrowserPort>>
    open(cluster::ConnectToPod way, Wording wording, std::function<void()> wake);

    std::uint16_t port() const { return listener_->port(); }
    // It answers what has ended, and sends what has come. Returns whether it has sent something.
    bool attend(ServedCluster& cluster);
    bool waits() const { return !waiting_.empty(); } // Time has to pass then.

private:
    struct Waiting {
        sim::Time began;
        std::chrono::steady_clock::time_point asked;
        std::uint16_t followed = 0; // It is 0 for a part of a page.
        bool shownAsPage = false;
    };
    struct Inbox;

    BrowserPort(cluster::ConnectToPod way, Wording wording, std::function<void()> wake);
    void ask(ServedCluster& cluster, RequestNumber number, const HttpRequest& request);
    std::optional<HttpResponse> answerFor(const cluster::World& world, RequestNumber number,
                                          const Waiting& waiting) const;
    std::string ticketOf(RequestNumber number) const;

    cluster::ConnectToPod way_;
    BrowserPages pages_;
    std::map<RequestNumber, Waiting> waiting_;
    std::optional<JumpDetector> seen_;
    std::size_t sentBytes_ = 0;
    RequestQueue requests_;
    std::unique_ptr<Listener> listener_;
};

} // namespace maqueta::app
