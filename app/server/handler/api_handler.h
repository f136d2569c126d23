// Answers real clients (kubectl, helm, client libraries) as the API servers of a model cluster
// would: what a request means, and what its answer is. Knows no sockets.
//
// Lives on the cluster's thread. Reads and watches are answered from the shown moment and send no
// messages. A write is an act like any other: it goes through the load balancer and is answered
// when the cluster has run on far enough.
//
// A cluster::ClientRequest holds method, URL and body, so a document replays without the client. It
// is sent once, because real clients retry by themselves. A dry run is answered like a read.
#pragma once

#include "app/server/transport/http.h"
#include "history/history.h"

#include <cstddef>
#include <memory>

namespace maqueta::app {

// The cluster behind a handler: the history of a headless run, or the one of the window's player.
class ServedCluster {
public:
    virtual ~ServedCluster() = default;
    virtual const history::History& history() const = 0;
    const cluster::World& world() const { return history().world(); }
    // Does it at the shown moment, as if a person had.
    virtual base::Status act(cluster::Intervention what) = 0;
    // Gives the user a notice.
    virtual void tell(const base::Sentence& notice) = 0;
    // An exercise forbids some acts, and a client gets a 403 for them.
    virtual base::Status permits(const cluster::Intervention&) const { return {}; }
    // The clients' clock in seconds since 1970, which corresponds to the shown moment. This is the
    // system's clock, except in tests. A date that clients read is their own time at which the
    // thing happened, so it stays the same at every speed (api/http/dates.h). One offset for all
    // dates would put a fast cluster's dates in the future, or change unchanged objects.
    virtual std::int64_t clientsNow() const;
    // How time passes at the shown moment. It decides which writes of a Lease are stored.
    enum class Time : std::uint8_t {
        Runs,
        Stands, // it is paused, or as good as paused while something is told
        Known   // what comes next is known already, and an act would replace it
    };
    virtual Time time() const { return Time::Runs; }
    // The Terminal's kubectl has sessions of its own; see cluster::followsTypedLine().
    virtual bool servesTerminal() const { return false; }
    // A secret by which the Terminal's own requests to pods are known. Empty for other servers.
    virtual std::string relayMark() const { return {}; }
    // It has no real terminal, so it cannot ask for one. While this holds, the input of a command
    // in a pod is typed lines; see shell::ExternalCommand::wantsTty.
    virtual bool clientTypesLines() const { return false; }
};

class ApiHandler {
public:
    // Both must outlive the handler.
    ApiHandler(ServedCluster& cluster, ResponseWriter& writer);
    ~ApiHandler();
    ApiHandler(const ApiHandler&) = delete;
    ApiHandler& operator=(const ApiHandler&) = delete;

    void ask(RequestNumber number, HttpRequest request);
    void hear(RequestNumber number, std::string_view message); // A message from a WebSocket.
    void forget(RequestNumber number);

    // The shown moment has run on: writes that were answered meanwhile get their answer, and
    // watches what has changed. To be called after every step of the clock.
    void movedOn();
    // The shown moment has jumped: a seek, an undo or another branch. Watches end, versions of
    // before are gone, and writes that nobody will answer any more fail.
    void jumped();

    // The number of writes and commands that wait for the cluster. Playback must run while any do.
    std::size_t waiting() const;
    bool watches() const;
    bool watchesOneObject() const;

private:
    class Work;
    std::unique_ptr<Work> work_;
};

} // namespace maqueta::app
