// Seeds for random tests. MAQUETA_SEED chooses the first.
#pragma once

#include "sim/rng.h"

#include <QTest>

namespace maqueta::tests {

// In a _data() function: one row for each seed, so that a failure prints its seed.
inline void addSeeds(int count) {
    QTest::addColumn<int>("seed");
    const int first = std::max(1, qEnvironmentVariableIntValue("MAQUETA_SEED"));
    for (int seed = first; seed < first + count; ++seed) QTest::addRow("seed %d", seed) << seed;
}

inline sim::Rng rngOfRow() {
    QFETCH(int, seed);
    return sim::Rng::stream(static_cast<std::uint64_t>(seed), "test");
}

} // namespace maqueta::tests
