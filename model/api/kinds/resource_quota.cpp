#include "api/kinds/resource_quota.h"

#include "api/kinds/workloads/reader.h"

namespace maqueta::api {

ResourceQuota readResourceQuota(const Object& object) {
    return readKept<ResourceQuota>(object);
}

ObjectRef withQuotaStatus(const ObjectRef& quota, const ResourceList& hard,
                          const ResourceList& used) {
    base::Json content = quota->rest ? quota->rest->value : base::Json::object();
    base::Json& status = content["status"] = base::Json::object();
    if (!hard.empty()) status["hard"] = codec::treeOf(hard);
    if (!used.empty()) status["used"] = codec::treeOf(used);
    if (quota->rest && content == quota->rest->value) return quota;
    base::Ref<Object> next = quota->copy();
    next->rest = base::shareJson(std::move(content));
    return next;
}

} // namespace maqueta::api
