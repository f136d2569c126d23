#include "api/kinds/priority_class.h"

#include "api/codec/typed.h"

namespace maqueta::api {

PriorityClass readPriorityClass(const Object& object) {
    PriorityClass priority;
    priority.name = object.meta.name;
    if (object.rest) codec::readStruct(object.rest->value, priority);
    return priority;
}

} // namespace maqueta::api
