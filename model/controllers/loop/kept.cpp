#include "controllers/loop/kept.h"

#include "controllers/loop/requests.h"

namespace maqueta::controllers {
namespace {

const base::Json& keptTreeOf(const api::Versioned& object) {
    static const base::Json nothing = base::Json::object();
    return object->rest ? object->rest->value : nothing;
}

// `make` gives the edited object, and is called only for the request.
template <class F>
Written askToWrite(Sync& sync, const api::Versioned& current, api::Subresource sub, F&& make) {
    const Answer* answer =
        sync.ask([&] { return updateRequest(make(), current.resourceVersion, sub); });
    if (!answer) return {Outcome::Waiting, {}};
    if (!answer->ok()) return {Outcome::Failed, {}};
    return {Outcome::Done, answer->object};
}

} // namespace

Written writeKept(Sync& sync, const api::Versioned& current, api::Subresource sub,
                  const Edit& edit) {
    base::Ref<api::Object> copy = current.object->copy();
    base::Json content = keptTreeOf(current);
    edit(copy->meta, content);
    const bool sameMeta = copy->meta.annotations == current->meta.annotations &&
                          *copy->meta.finalizers == *current->meta.finalizers;
    if (sameMeta && content == keptTreeOf(current)) return {Outcome::Done, current};
    return askToWrite(sync, current, sub, [&] {
        copy->rest = base::shareJson(std::move(content));
        return copy;
    });
}

// The spec is large and the status is mostly the same, so nothing is copied before that is known.
Written writeStatus(Sync& sync, const api::Versioned& current, base::Json status) {
    const base::Json& before = keptTreeOf(current);
    if (const auto has = before.find("status"); has != before.end() && *has == status)
        return {Outcome::Done, current};
    return askToWrite(sync, current, api::Subresource::Status, [&] {
        base::Json content = before;
        content["status"] = std::move(status);
        base::Ref<api::Object> copy = current.object->copy();
        copy->rest = base::shareJson(std::move(content));
        return copy;
    });
}

} // namespace maqueta::controllers
