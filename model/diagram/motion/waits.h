// The named waits: moments when the cluster is patient on purpose. Opened and closed by beats; a
// picture shows each as a ring that empties with the cluster's seconds counting in it.
//
// How long they are is the cluster's to say: by its configuration (Timeouts), or in the beat.
#pragma once

#include "picture/picture.h"
#include "trace/trace.h"

#include <optional>
#include <span>
#include <string>
#include <vector>

namespace maqueta::diagram {

struct Wait {
    enum class Kind : std::uint8_t { NodeGrace, Toleration, LeaderLease, Progress };

    Kind kind = Kind::NodeGrace;
    std::string subject; // a machine's name; of Progress the pod's
    sim::Time from;
    sim::Duration length;
    sim::Time ended = sim::Time::never(); // when something ended it

    sim::Time until() const { return from + length; }
    bool isOpen() const { return ended == sim::Time::never(); }
    bool runs(sim::Time at) const { return at >= from && at < ended; }
};

// Whether anybody could do now what ends a wait of that kind. Every end is a write, and all but
// that of a Lease are the controller manager's. A wait that cannot end gets no countdown.
bool canEnd(Wait::Kind kind, const cluster::Picture& picture);

// A renewal of a kubelet's Lease is missing when the one before is older than that: every 10 s, and
// up to 4 % later (component-helpers/apimachinery/lease/controller.go).
inline constexpr sim::Duration renewalDue = sim::milliseconds(10'400);

class Waits {
public:
    explicit Waits(const cluster::Timeouts& timeouts) : timeouts_(timeouts) {}
    void see(const cluster::Beat& beat);
    const std::vector<Wait>& all() const { return all_; }
    // The longest one that still runs and is not yet due at that moment; zero when there is none.
    sim::Duration inForce(sim::Time at) const;

private:
    void open(Wait::Kind kind, std::string_view subject, sim::Time from, sim::Duration length);
    void openLease(std::string_view lease, sim::Time at);
    void close(Wait::Kind kind, std::string_view subject, sim::Time at);
    void openGrace(std::string_view machine, sim::Time at,
                   std::optional<std::int64_t> sinceRenewal);
    void beginGraceAnew(sim::Time at);

    cluster::Timeouts timeouts_;
    std::vector<Wait> all_;
    sim::Time firstLook_; // of the controller manager in charge: it knows of nothing before
};

} // namespace maqueta::diagram
