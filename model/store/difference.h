// What differs between two tables, for those who keep something that is made from one.
#pragma once

#include "store/value.h"

namespace maqueta::store {

// Calls f(before, now) in order for each key in [from, to) whose value is not the same one in both
// tables; the value of a missing key is nullptr. Revisions do not count, because a restored store
// can have other values at the same ones. What the tables share is passed without reading it.
template <class F>
void forEachDifference(const Table& before, const Table& now, const base::Text& from,
                       const base::Text& to, F&& f) {
    if (before.shares(now)) return;
    auto old = before.lowerBound(from);
    auto fresh = now.lowerBound(from);
    std::size_t oldLeft = before.rank(to) - before.rank(from);
    std::size_t freshLeft = now.rank(to) - now.rank(from);
    while (oldLeft > 0 || freshLeft > 0) {
        const bool shared = oldLeft > 0 && freshLeft > 0 && &old.value() == &fresh.value();
        const bool takeOld = shared || freshLeft == 0 || (oldLeft > 0 && old.key() <= fresh.key());
        const bool takeFresh = shared || !takeOld || (freshLeft > 0 && old.key() == fresh.key());
        if (!shared) {
            const Value* was = takeOld ? old.value().value.get() : nullptr;
            const Value* is = takeFresh ? fresh.value().value.get() : nullptr;
            if (was != is) f(was, is);
        }
        if (takeOld) {
            ++old;
            --oldLeft;
        }
        if (takeFresh) {
            ++fresh;
            --freshLeft;
        }
    }
}

} // namespace maqueta::store
