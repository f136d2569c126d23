// How an autoscaler came to its number: pods × use ÷ aim, rounded up and then limited.
#pragma once

#include <cstdint>
#include <string>

namespace maqueta::controllers {

struct ScaleSum {
    std::int64_t pods = 0;          // Those that were counted. 0 when no metric decided.
    std::string use = {}, aim = {}; // "102 %" and "70 %", or quantities.
    double product = 0;
    std::int64_t asked = 0;  // Within its limits and its stabilization window.
    std::string metric = {}; // "cpu" or "memory"

    // The product to one decimal. 4.02 reads as 4.1, because it asks for 5 pods.
    std::string productText() const;
    // Whether it asked for another number than the rounded product.
    bool isLimited() const;
    friend bool operator==(const ScaleSum&, const ScaleSum&) = default;
};

} // namespace maqueta::controllers
