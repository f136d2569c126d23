// The pose of everything that moves, at one movie time: a pure function of picture, beats,
// transits and the movie map. Pause, step, scrub, rewind, screenshots and video share this path.
//
// At most `mostMovers` messages move on their own; the rest of a road is one token of each
// kind with a count.
// Routine traffic is a quiet, counted flow. Nothing is hidden without a sign.
#pragma once

#include "diagram/layout/route.h"
#include "diagram/motion/arrow.h"
#include "diagram/motion/cargo.h"
#include "diagram/motion/film.h"
#include "diagram/motion/waits.h"

#include <span>
#include <string>

namespace maqueta::diagram {

inline constexpr std::size_t mostMovers = 5;
inline constexpr double shortestHopMs = 250;
inline constexpr double longestHopMs = 1200;
inline constexpr double burstMs = 300;
inline constexpr double flashMs = 700; // two of 350
inline constexpr double appearMs = 250;
inline constexpr double fadeMs = 150; // instead of a move

struct PoseInput {
    const cluster::Picture& picture;
    const Layout& layout;
    std::span<const cluster::Beat> beats;       // by seq
    std::span<const cluster::Transit> transits; // by seq
    const MovieMap& film;
    double movie = 0;
    bool straight = false;  // hops go straight (above 4x)
    bool stillLife = false; // only messages in flight move (above 8x, or reduced motion)
    bool fades = false;     // they do not move either: they fade at one end and at the other
    bool settled = false;   // nothing is on its way in, nothing flashes: time stands still
    bool oneMover = false;  // a lesson tells a beat: all messages but one stay in the background
    const story::Step* step = nullptr; // The caption tells it.
    // The part of its lead-in that has passed. It stays at 1 afterwards, and is empty without one.
    std::optional<double> lead = {};
    const story::Story* story = nullptr;
    bool pulses = true;
    bool routine = true; // Heartbeats and health checks are drawn one by one, or counted.
};

struct Token {
    cluster::TransitKind kind = cluster::TransitKind::Request;
    Point at = {};
    double opacity = 1;
    double burst = 0;       // 0 = whole; to 1 while it bursts, lost
    int count = 1;          // of the messages that it stands for
    bool quiet = false;     // routine
    bool dashed = false;    // it only asks: a pre-vote
    const char* label = ""; // of the one that matters
};

// A crown or a key on its chip. It is grey on a dark machine.
struct HeadGlyph {
    enum class Kind : std::uint8_t { Crown, SchedulerKey, ControllerManagerKey };
    Kind kind = Kind::Crown;
    Point at; // its centre
    bool grey = false;
    std::uint32_t process = 0; // index into Picture::processes
};

struct MachinePose {
    std::uint32_t machine = 0;
    double flash = 0; // strength of a failure's flash
};

struct Ring {
    std::uint32_t machine = 0;
    Wait::Kind kind = Wait::Kind::NodeGrace;
    double left = 1; // of the wait, 1 to 0
    sim::Duration remaining;
};

// A member of etcd that has not heard of a leader for a while: when its timer is empty, it asks for
// votes. It drains around the chip.
struct ElectionTimer {
    std::uint32_t process = 0; // index into Picture::processes
    Box chip;
    double left = 1;
};

// A request that etcd cannot answer yet, on the chip of the member where it waits; or one that its
// client is about to send again, on the client's chip.
struct Hourglass {
    std::uint32_t process = 0;
    Point at;
    double left = 1; // of the time after which it fails, by etcd's defaults; or until it is sent
};

// Whether the process is a kubelet whose heartbeats are missed: it does not run or is paused, but
// the API server still has its last status, and that says Ready.
bool mayBeMissed(const cluster::Picture& picture, const cluster::ProcessPicture& process);
// The Lease renewals that such a kubelet did not send, drawn on the road that they would have
// taken.
struct MissedHeartbeats {
    std::uint32_t machine = 0;
    Point at;
    int count = 1;
    double opacity = 1;
};

struct Pose {
    std::vector<Token> tokens; // quiet ones first
    Arrow arrow;
    LeadIn leadIn;
    std::vector<Point> pulses; // Heartbeats on their way.
    std::vector<HeadGlyph> glyphs;
    std::vector<MachinePose> machines; // that differ from rest
    std::vector<Ring> rings;
    std::vector<ElectionTimer> timers;
    std::vector<Hourglass> hourglasses;
    std::optional<Ring> progress; // how long a rollout that does not get on is still waited for
    std::vector<MissedHeartbeats> missed;

    // It returns null for a machine that is at rest.
    const MachinePose* ofMachine(std::uint32_t machine) const;
};

Pose poseAt(const PoseInput& moment);
// Which messages are seen at a moment, and where: quiet flows, bundles, then what moves on its own.
std::vector<Token> tokensAt(const PoseInput& moment); // tokens.cpp

// Easing curves, 0 to 1.
double inOutCubic(double t);
// Linear, with the first and last 15 % eased.
double hopEasing(double t);

} // namespace maqueta::diagram
