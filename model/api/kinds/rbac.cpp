#include "api/kinds/rbac.h"

#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

Role readRole(const Object& object) {
    return readKept<Role>(object);
}

RoleBinding readRoleBinding(const Object& object) {
    return readKept<RoleBinding>(object);
}

} // namespace maqueta::api
