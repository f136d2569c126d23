// A BrowserPort leads from a port of 127.0.0.1 to one Service or Ingress of the model. Each request
// becomes an act. It lives on the cluster's thread.
//
// Only the user opens a port, never a document. It has no token, so every local program can use it,
// but it does not reach the API.
//
// A real browser keeps its connection and so its pod. Here each page goes to the next pod, unless
// the Service has session affinity, and the page's resources go to the same pod. A request gives up
// after six simulated seconds, or 20 real ones. A body has at most 1 MiB and a port carries at most
// 8 MiB, because all requests stay in the document.
#pragma once

#include "app/platform/wall_clock.h"
#include "app/server/browser/browser_pages.h"
#include "app/server/forward/outside_gate.h"
#include "app/server/handler/jump_detector.h"
#include "app/server/transport/listener.h"
#include "app/server/transport/request_queue.h"

#include <map>

namespace maqueta::app {

class BrowserPort {
public:
    // `way` names the destination, its port and a session that no other action has. `wake` is
    // called on another thread when attend() has work.
    static base::Result<std::unique_ptr<BrowserPort>>
    open(cluster::ConnectToPod way, Wording wording, std::function<void()> wake);

    std::uint16_t port() const { return listener_->port(); }
    // Answers finished requests and sends new ones. Returns whether it sent any.
    bool attend(ServedCluster& cluster);
    bool waits() const { return !waiting_.empty(); } // If so, simulated time has to pass.

private:
    struct Waiting {
        sim::Time began;
        WallClock::time_point asked;
        std::uint16_t followed = 0; // 0 for a page's resources.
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
    OutsideGate gate_;
    std::map<RequestNumber, Waiting> waiting_;
    std::optional<JumpDetector> seen_;
    std::size_t sentBytes_ = 0;
    RequestQueue requests_;
    std::unique_ptr<Listener> listener_;
};

} // namespace maqueta::app
