// Versions that clients hold must not outlive a jump of the shown moment: after a seek, an undo or
// a change of branch the same number would mean something else.
//
// So each stretch of time without a jump is an epoch, and its number is part of every
// resourceVersion that clients see. In the first epoch they are etcd's own revisions. A version of
// another epoch is expired for reads, and for writes one that was overtaken.
#pragma once

#include "api/protocol.h"

#include <cstdint>
#include <string_view>

namespace maqueta::app {

class ResourceVersionEpoch {
public:
    void next() { base_ += step; }
    // What is added to a revision of this epoch.
    std::int64_t base() const { return base_; }

    // The version of a read, as the API knows it; false when it is of another epoch. 0 and -1 are
    // no versions and stay.
    bool take(std::int64_t& version) const;
    // The same for a list, a watch, or the next piece of a list.
    bool take(api::Request& request) const;
    // Versions in the body of a write: of its metadata, and of a deletion's preconditions.
    void take(base::Json& body) const;

private:
    static constexpr std::int64_t step = 1'000'000'000'000; // more revisions than any etcd reaches
    void take(base::Json& tree, const char* part) const;

    std::int64_t base_ = 0;
};

} // namespace maqueta::app
