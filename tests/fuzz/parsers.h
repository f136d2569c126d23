// The parsers of this program, each behind a function that takes any bytes. libFuzzer calls them
// (main.cpp), and so does the test that keeps what it found (findings_test.cpp).
#pragma once

#include <span>
#include <string_view>

namespace maqueta::tests {

struct FuzzTarget {
    std::string_view name; // it is also the folder of its inputs in tests/data/fuzz
    // Returns whether the input was accepted. Aborts when what was read is not what it should be.
    bool (*read)(std::string_view bytes);
};

std::span<const FuzzTarget> fuzzTargets();

} // namespace maqueta::tests
