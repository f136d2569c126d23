#include "controllers/workload/kept_workload.h"

#include "api/codec/typed.h"
#include "api/selectors/selector_json.h"

namespace maqueta::controllers {
namespace {

const base::Json& partOf(const api::Object& object, const char* name) {
    static const base::Json nothing = base::Json::object();
    const base::Json* part = api::member(&contentOf(object), name);
    return part && part->is_object() ? *part : nothing;
}

} // namespace

const base::Json& specOf(const api::Object& object) {
    return partOf(object, "spec");
}

const base::Json& statusOf(const api::Object& object) {
    return partOf(object, "status");
}

std::optional<api::LabelSelector> selectorOf(const api::Object& object) {
    const base::Json* selector = api::member(&specOf(object), "selector");
    if (object.kind != api::Kind::ReplicationController) return api::readSelector(selector);
    api::LabelSelector labels;
    labels.matchLabels = api::readLabels(selector);
    return labels;
}

sim::Cow<api::PodTemplate> readTemplate(const base::Json& json) {
    api::PodTemplate podTemplate;
    api::codec::readInto(json, podTemplate);
    return sim::Cow<api::PodTemplate>(std::move(podTemplate));
}

sim::Cow<api::PodTemplate> templateOf(const api::Object& object) {
    const base::Json* json = api::member(&specOf(object), "template");
    return json ? readTemplate(*json) : sim::Cow<api::PodTemplate>();
}

bool selects(const api::Object& object, const api::StringMap& labels) {
    const auto selector = selectorOf(object);
    return selector && !selector->empty() && selector->matches(labels);
}

std::int32_t minReadySecondsOf(const api::Object& object) {
    return static_cast<std::int32_t>(api::numberMember(&specOf(object), "minReadySeconds", 0));
}

Written writeStatus(Sync& sync, const api::Versioned& current, base::Json status) {
    return writeKept(
        sync, current, api::Subresource::Status,
        [&](api::ObjectMeta&, base::Json& content) { content["status"] = std::move(status); });
}

void putNumber(base::Json& json, const char* name, std::int64_t value) {
    if (value != 0) json[name] = value;
}

} // namespace maqueta::controllers
