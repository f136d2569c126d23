// These limits keep the inside of a container small. A program that reaches one sees what it would
// see on a real machine: a full disk, a rotated log, a fork that fails.
#pragma once

#include <cstddef>
#include <cstdint>

namespace maqueta::shell::limits {

inline constexpr std::int64_t treeBytes = 16 << 20; // It holds for each volume and container.
inline constexpr std::size_t treeFiles = 4096;
inline constexpr std::size_t nameBytes = 255;
inline constexpr std::size_t pathBytes = 1024;
inline constexpr int linksInPath = 16;

inline constexpr std::size_t logBytes = 128 << 10;
inline constexpr std::size_t outputBytes = 20 << 20; // A client may be this far behind an exec.
inline constexpr std::size_t pipeBytes = 64 << 10;   // Beyond it the writer waits.
inline constexpr std::size_t textBytes = 20 << 20;   // A program may hold so much of its input.

inline constexpr std::size_t processes = 128; // It holds for a pod.
inline constexpr int descriptors = 64;        // It holds for a process.
inline constexpr std::size_t sessions = 64;   // So many commands may run in a pod at once.

// A pod earns steps with time and saves them up. Without any it counts as busy until it has more.
inline constexpr std::int64_t savedSteps = 100'000;
inline constexpr std::int64_t stepsPerSecond = 400;
inline constexpr std::int64_t bytesPerStep = 256;
inline constexpr std::int64_t stepsPerConnection = 20;

} // namespace maqueta::shell::limits
