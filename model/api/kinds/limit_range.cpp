#include "api/kinds/limit_range.h"

#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

LimitRange readLimitRange(const Object& object) {
    return readKept<LimitRange>(object);
}

} // namespace maqueta::api
