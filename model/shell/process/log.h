// A log holds what a command has printed, and when. The oldest goes when it is full. Copies share
// all but its last block.
#pragma once

#include "base/text.h"
#include "shell/limits.h"
#include "sim/cow.h"
#include "sim/time.h"

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::shell {

enum class Channel : std::uint8_t {
    Out,
    Err,
    Echo // A terminal repeats what a person has typed.
};

struct Printed {
    sim::Time at;
    Channel channel = Channel::Out;
    std::string bytes; // of one write; not always a line
};

class Log {
public:
    // Offsets only grow, so a reader can remember where it was.
    using Offset = std::uint64_t;

    void add(sim::Time at, Channel channel, std::string_view bytes, std::size_t limit);
    Offset begin() const { return dropped_; } // above 0 after a rotation
    Offset end() const { return dropped_ + sealedBytes_ + open_.size(); }
    std::vector<Printed> since(Offset from = 0) const;
    std::string text() const; // all channels joined
    // What it takes of the cluster's budget.
    std::int64_t countedBytes() const {
        return std::max<std::int64_t>(
            static_cast<std::int64_t>(sealedBytes_) - limits::uncountedBytes, 0);
    }

private:
    sim::Cow<std::vector<base::Text>> sealed_;
    std::string open_;
    std::size_t sealedBytes_ = 0;
    Offset dropped_ = 0;
};

} // namespace maqueta::shell
