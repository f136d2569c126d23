#include "controllers/loop/requests.h"

#include "api/codec/codec.h"

namespace maqueta::controllers {

RequestDraft getRequest(api::Kind kind, const api::Text& ns, const api::Text& name) {
    RequestDraft request = api::newRequest(api::Verb::Get, kind, ns, name);
    request->resourceVersion = -1;
    return request;
}

RequestDraft createRequest(api::ObjectRef object) {
    RequestDraft request =
        api::newRequest(api::Verb::Create, object->kind, object->meta.ns, object->meta.name);
    request->body = std::move(object);
    return request;
}

RequestDraft createRequest(api::Kind kind, const api::Text& ns, base::Json object) {
    RequestDraft request = api::newRequest(api::Verb::Create, kind, ns, {});
    request->json = base::shareJson(std::move(object));
    return request;
}

RequestDraft updateRequest(api::ObjectRef object, std::int64_t resourceVersion,
                           api::Subresource sub) {
    RequestDraft request =
        api::newRequest(api::Verb::Update, object->kind, object->meta.ns, object->meta.name);
    if (object->kind == api::Kind::Other)
        withCustomKind(request, api::apiVersionOf(*object), api::kindNameOf(*object));
    request->body = std::move(object);
    request->resourceVersion = resourceVersion;
    request->sub = sub;
    return request;
}

RequestDraft patchRequest(api::Kind kind, const api::Text& ns, const api::Text& name,
                          api::PatchType type, base::Json patch, api::Subresource sub) {
    RequestDraft request = api::newRequest(api::Verb::Patch, kind, ns, name);
    request->patchType = type;
    request->json = base::shareJson(std::move(patch));
    request->sub = sub;
    return request;
}

RequestDraft deleteRequest(api::Kind kind, const api::Text& ns, const api::Text& name,
                           api::DeleteOptions options) {
    RequestDraft request = api::newRequest(api::Verb::Delete, kind, ns, name);
    request->remove = std::move(options);
    return request;
}

base::Json withoutOwners(const api::Text& uid, const std::vector<api::Text>& owners) {
    base::Json references = base::Json::array();
    for (const api::Text& owner : owners)
        references.push_back({{"$patch", "delete"}, {"uid", owner.view()}});
    return {{"metadata", {{"ownerReferences", references}, {"uid", uid.view()}}}};
}

RequestDraft withCustomKind(RequestDraft request, const api::Text& apiVersion,
                            const api::Text& kindName) {
    if (request->kind == api::Kind::Other) {
        request->apiVersion = apiVersion;
        request->kindName = kindName;
    }
    return request;
}

} // namespace maqueta::controllers
