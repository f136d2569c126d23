// An Action is one run of a probe or a hook in a sandbox: a command, a request, a connection or a
// sleep (pkg/probe, pkg/kubelet/lifecycle/handlers.go).
#pragma once

#include "api/kinds/pod_rest.h"
#include "api/version.h"
#include "node/runtime.h"

namespace maqueta::node {

// The container that an action runs against. Valid until the runtime changes.
struct ActionTarget {
    shell::Sandbox& sandbox;
    shell::Host host;
    const PodRecord& pod;
    const api::Container& container;
    api::Version version; // of the kubelet
};

struct ActionResult {
    enum class Kind : std::uint8_t {
        Success,
        BadStatus, // The server has answered with an error, which is enough for a hook.
        Failure,
        TimedOut,
        Error // could not be attempted
    } kind = Kind::Success;
    std::string text = {};  // for a success: what was assumed, if anything
    bool mayChange = false; // the next result may differ even if the pod is unchanged

    bool failsHook() const { return kind != Kind::Success && kind != Kind::BadStatus; }
};

class Action {
public:
    // `purpose` tells it from the other actions of the container.
    void begin(const api::Handler& handler, std::string_view purpose, std::string_view userAgent,
               sim::Time deadline, const ActionTarget& target);
    void hear(const shell::effect::Replied& replied);
    // Returns the result once, when there is one.
    std::optional<ActionResult> finish(const api::Handler& handler, const ActionTarget& target);
    void abandon(shell::Sandbox& sandbox);

    bool pending() const { return pending_; }
    sim::Time dueAt() const { return pending_ ? deadline_ : sim::Time::never(); }

private:
    void connect(const api::Handler& handler, std::string_view userAgent,
                 const ActionTarget& target);
    std::optional<ActionResult> commandResult(const ActionTarget& target) const;
    ActionResult responseResult(const api::HttpGetAction& get, const ActionTarget& target) const;
    ActionResult timeoutResult(const api::Handler& handler, const ActionTarget& target) const;

    bool pending_ = false;
    bool replied_ = false;
    bool servesOutside_ = false; // The server has a volume that other pods may change.
    Text session_;
    shell::Ticket ticket_ = 0;
    sim::Time beganAt_;
    sim::Time deadline_;
    std::optional<std::string> reply_;
    std::optional<ActionResult> early_; // a result that begin() already knew
};

} // namespace maqueta::node
