// One terminal of the person at the keyboard: turns a command's objects into calls through the load
// balancer, one after another, as kubectl does, and reports how each ended.
//
// Owned by the cluster. Each terminal is a process of the client's machine with a connection of its
// own; the cluster opens as many as there are commands at a time (supervisor_terminals.cpp), so
// that none holds up another. A command that loses its connection before an answer came tries again
// for a while when repeating it is harmless (apply, get, scale to a number, set image, delete by
// name, undo of a rollout), as a person would: unless its client has done so already.
#pragma once

#include "api/client/client.h"
#include "kubectl/drain_progress.h"
#include "kubectl/kubectl_request.h"
#include "kubectl/options.h"
#include "sim/persistent_map.h"

#include <vector>

namespace maqueta::cluster {

// How a request ended.
struct KubectlRequestEnd {
    std::uint64_t act = 0;
    base::Text title{};
    base::Text verb{}; // "created", "configured", "unchanged", "deleted", "patched"
    bool ok = false;
    int code = 0;
    base::Text reason{};
    base::Text message{};
    api::Versioned object{}; // as answered
    base::Text client{};     // a real client's name: "helm"; empty = the person at the keyboard
    // A real client's request has its whole answer here, and so has the last request of an edit.
    // There `remainingItems` counts the edits that were not sent.
    api::ResponseRef answer{};
    std::vector<base::Text> warnings{}; // From the API server.
};

// The drain of a RemoveWorker has ended, so the person takes the machine away.
struct NodeDrained {
    std::uint64_t act = 0;
    base::Text node{};
};

// EvictionBlocked is told once for each pod, when its budget first forbids that it goes.
using PersonNote = std::variant<KubectlRequestEnd, EvictionBlocked, NodeDrained>;

class PersonOutbox : public api::Outbox {
public:
    virtual void record(PersonNote note) = 0;
};

class Person final {
public:
    Person() = default;
    Person(PersonOptions options, sim::Rng rng);

    void start(PersonOutbox&) {} // A terminal waits for its first command.
    void ask(std::vector<KubectlRequest> requests, PersonOutbox& out);
    void onMessage(const api::ToClient& message, PersonOutbox& out);
    void onConnectionLost(api::ConnectionEnd how, PersonOutbox& out);
    void onTimer(std::uint64_t token, PersonOutbox& out);
    bool busy() const { return !queue_.empty(); }
    std::uint64_t act() const { return busy() ? front().act : 0; }
    const api::Client& client() const { return client_; }

    sim::Time lastAsked() const { return lastAsked_; }
    // Whether a command that is given now is meant to follow what is under way here.
    bool followed(sim::Time now) const;
    bool edits() const { return busy() && front().ofEdit; }
    // What was to follow a drain: nobody waits for the end of one. It is forgotten here.
    bool hasMoreBehindDrain() const { return stage_ == Stage::Draining && queue_.size() > 1; }
    std::vector<KubectlRequest> takeBehindDrain();
    // Of every drain that was asked for here and has not ended; without progress it has not begun.
    template <class F>
    void forEachDrain(F&& f) const {
        const DrainProgress* progress = stage_ == Stage::Draining ? &drain_ : nullptr;
        for (const auto& [number, request] : queue_) {
            if (request.type == KubectlRequest::Type::Drain) f(request, progress);
            progress = nullptr;
        }
    }

private:
    class Ear;
    enum class Stage : std::uint8_t { Idle, Reading, Listing, Writing, Pausing, Draining };

    const KubectlRequest& front() const { return queue_.begin().value(); }
    void begin(PersonOutbox& out);
    void onReply(const api::Response& response, PersonOutbox& out);
    void changeContainer(const api::Response& read, PersonOutbox& out);
    void undoRollout(const api::Response& listed, PersonOutbox& out);
    void pause(sim::Duration length, PersonOutbox& out);
    void refuse(int code, std::string_view reason, const std::string& message, PersonOutbox& out);
    void finish(const api::Response& response, std::string_view verb, PersonOutbox& out);
    void send(base::Ref<api::Request> request, PersonOutbox& out);

    void sendPatch(api::PatchType type, base::JsonRef patch, PersonOutbox& out);
    // Of a drain (person_drain.cpp).
    void drain(const api::Response& listed, PersonOutbox& out);
    void evict(std::uint32_t pod, PersonOutbox& out);
    void lookAfter(std::uint32_t pod, PersonOutbox& out);
    void onPodReply(std::uint32_t pod, const api::Response& response, PersonOutbox& out);
    void onEvictionReply(std::uint32_t pod, const api::Response& response, PersonOutbox& out);
    void onEvictedPodRead(std::uint32_t pod, const api::Response& response, PersonOutbox& out);
    void askForPod(std::uint32_t pod, base::Ref<api::Request> request, PersonOutbox& out);
    void pausePod(std::uint32_t pod, sim::Duration length, PersonOutbox& out);
    void leave(std::uint32_t pod, std::string error, PersonOutbox& out);
    void removeNode(const api::Response& read, PersonOutbox& out);
    void goOnWithRemoval(const KubectlRequest& ended, bool ok);

    PersonOptions options_;
    api::Client client_;
    sim::PersistentMap<std::uint64_t, KubectlRequest> queue_; // in order; the first is under way
    std::uint64_t nextRequest_ = 1;
    sim::Time lastAsked_;
    Stage stage_ = Stage::Idle;
    api::Versioned deployment_; // UndoRollout: as it was read, while its ReplicaSets are listed
    int attempt_ = 0;
    // Calls and timers are numbered: this one is awaited by the request, those by pods of a drain.
    std::uint64_t lastTicket_ = 0;
    std::uint64_t awaited_ = 0;
    sim::PersistentMap<std::uint64_t, std::uint32_t> awaitedByPod_;
    DrainProgress drain_;
};

} // namespace maqueta::cluster
