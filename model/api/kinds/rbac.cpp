#include "api/kinds/rbac.h"

#include "api/codec/typed.h"

namespace maqueta::api {

Role readRole(const Object& object) {
    Role role;
    if (object.rest) codec::readStruct(object.rest->value, role);
    return role;
}

RoleBinding readRoleBinding(const Object& object) {
    RoleBinding binding;
    if (object.rest) codec::readStruct(object.rest->value, binding);
    return binding;
}

} // namespace maqueta::api
