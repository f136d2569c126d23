// The watches of clients: what has changed since they last heard, whenever the shown moment has
// moved on.
#pragma once

#include "app/server/handler/request_info.h"
#include "app/server/handler/server_backend.h"

#include <map>

namespace maqueta::app {

class Watches {
public:
    explicit Watches(ResponseWriter& writer) : writer_(writer) {}

    // Everything that depends on the moment: who answers, and how it looks to the clients.
    struct Moment {
        const api::ApiServer& server;
        const ServerBackend& backend;
        ShownMoment shown;
        std::int64_t clientsNow = 0;
    };

    void begin(RequestNumber number, RequestInfo asked, const Moment& moment);
    void tell(const Moment& moment);
    void forget(RequestNumber number) { watches_.erase(number); }
    // Nobody answers any more: the connections break.
    void endAll();
    // `kubectl run`, `wait`, `delete` and `rollout status` wait for one object, and may time out.
    bool anyIsOfOneObject() const;
    bool empty() const { return watches_.empty(); }

private:
    struct Watch {
        RequestInfo asked;
        base::Ref<api::WatchOptions> options;
        std::int64_t told = 0;   // everything up to this version
        std::int64_t endsAt = 0; // by the clients' clock; 0 = when the client wants
        std::int64_t markedAt = 0;
        bool marks = false;  // it wants to hear how far the server has come
        bool columns = true; // the next table has its columns
    };
    void takeBatch(RequestNumber number, Watch& watch, const api::WatchBatch& batch,
                   const Moment& moment);
    void mark(RequestNumber number, Watch& watch, std::int64_t version, bool endOfList,
              const Moment& moment);
    void send(RequestNumber number, std::string_view type, base::Json object);

    ResponseWriter& writer_;
    std::map<RequestNumber, Watch> watches_;
};

} // namespace maqueta::app
