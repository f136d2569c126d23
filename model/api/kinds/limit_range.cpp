#include "api/kinds/limit_range.h"

#include "api/codec/typed.h"

namespace maqueta::api {

LimitRange readLimitRange(const Object& object) {
    LimitRange range;
    if (object.rest) codec::readStruct(object.rest->value, range);
    return range;
}

} // namespace maqueta::api
