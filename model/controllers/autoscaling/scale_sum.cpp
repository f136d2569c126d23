#include "controllers/autoscaling/scale_sum.h"

#include <cmath>

namespace maqueta::controllers {

std::string ScaleSum::productText() const {
    const auto nearest = std::llround(product * 10);
    const bool looksWhole = nearest % 10 == 0 && product * 10 > static_cast<double>(nearest);
    const auto tenths = looksWhole ? nearest + 1 : nearest;
    return std::to_string(tenths / 10) + '.' + std::to_string(tenths % 10);
}

bool ScaleSum::isLimited() const {
    return std::llround(std::ceil(product)) != asked;
}

} // namespace maqueta::controllers
