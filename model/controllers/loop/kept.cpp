#include "controllers/loop/kept.h"

#include "controllers/loop/requests.h"

namespace maqueta::controllers {

Written writeKept(Sync& sync, const api::Versioned& current, api::Subresource sub,
                  const Edit& edit) {
    const base::Ref<api::Object> copy = current.object->copy();
    static const base::Json nothing = base::Json::object();
    const base::Json& before = current->rest ? current->rest->value : nothing;
    base::Json content = before;
    edit(copy->meta, content);
    const bool sameMeta = copy->meta.annotations == current->meta.annotations &&
                          *copy->meta.finalizers == *current->meta.finalizers;
    if (sameMeta && content == before) return {Outcome::Done, current};
    const Answer* answer = sync.ask([&] {
        copy->rest = base::shareJson(std::move(content));
        return updateRequest(copy, current.resourceVersion, sub);
    });
    if (!answer) return {Outcome::Waiting, {}};
    if (!answer->ok()) return {Outcome::Failed, {}};
    return {Outcome::Done, answer->object};
}

Written writeStatus(Sync& sync, const api::Versioned& current, base::Json status) {
    return writeKept(
        sync, current, api::Subresource::Status,
        [&](api::ObjectMeta&, base::Json& content) { content["status"] = std::move(status); });
}

} // namespace maqueta::controllers
