// These limits keep the inside of a container small. A program that reaches one sees what it would
// see on a real machine: a full disk, a rotated log, a fork that fails.
#pragma once

#include "sim/time.h"

#include <cstddef>
#include <cstdint>

namespace maqueta::shell::limits {

inline constexpr std::int64_t treeBytes = 16 << 20; // per volume and container
// From this size on, fallocate and dd only take room on a machine's disk (File::allocated).
inline constexpr std::int64_t allocatedBytes = 8 << 20;
inline constexpr std::size_t treeFiles = 4096;
inline constexpr std::size_t nameBytes = 255;
inline constexpr std::size_t pathBytes = 1024;
inline constexpr int linksInPath = 16;

inline constexpr std::size_t logBytes = 128 << 10;
inline constexpr std::size_t outputBytes = 20 << 20; // unread output of an exec
inline constexpr std::size_t pipeBytes = 64 << 10;   // beyond it the writer waits
inline constexpr std::size_t textBytes = 20 << 20;   // input that a program may hold

inline constexpr std::size_t processes = 128; // per pod
inline constexpr int descriptors = 64;        // per process
inline constexpr std::size_t sessions = 64;   // concurrent commands per pod

// The budget of all containers of a cluster. A save point holds the files several times in memory.
inline constexpr std::int64_t clusterFileBytes = 64 << 20;
inline constexpr std::int64_t clusterLogBytes = 64 << 20;
inline constexpr std::int64_t clusterMemoryBytes = 128 << 20;
inline constexpr std::int64_t clusterSentBytes = 64
                                                 << 20; // per second, in messages above pipeBytes
// Of each volume, log and container, so that any number of ordinary pods fits.
inline constexpr std::int64_t uncountedBytes = 8 << 10;
inline constexpr std::int64_t bytesPerFile = 256;           // beside its path and content
inline constexpr std::int64_t smallMemoryBytes = 256 << 10; // No smaller container is killed.

// A pod earns steps with time and saves them up. Without any it counts as busy until it has more.
inline constexpr std::int64_t savedSteps = 100'000;
inline constexpr std::int64_t stepsPerSecond = 400;
inline constexpr std::int64_t bytesPerStep = 256;
inline constexpr std::int64_t stepsPerConnection = 20;
// So a busy loop sends about 8 requests a second, where a real one sends hundreds. Each stands for
// many: a real nginx 1.22 used a tenth of the processor time of a loop around wget.
inline constexpr sim::Duration costOfBusyRequest = sim::milliseconds(13);

} // namespace maqueta::shell::limits
