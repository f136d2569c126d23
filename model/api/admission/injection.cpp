#include "api/admission/injection.h"

#include "api/admission/plugins.h"
#include "api/admission/webhooks.h"
#include "api/codec/parts.h"
#include "api/defaulting/defaults.h"
#include "base/strings.h"

namespace maqueta::api::admission {
namespace {

void applyInjected(base::Json& spec, const base::Json& change) {
    constexpr std::size_t longestPath = 5; // containers, web, resources, requests, cpu
    const std::vector<Text> path = codec::textsAt(change, "path");
    if (path.empty() || path.size() > longestPath) return;
    const auto nameIn = [](const base::Json& item) { return codec::textAt(item, "name"); };
    base::Json* place = &spec;
    for (const Text& step : path) {
        if (place->is_array())
            place = base::findBy(*place, nameIn, step);
        else
            place = place->is_object() || place->is_null() ? &(*place)[step.str()] : nullptr;
        if (!place) return;
    }
    const base::Json& to = codec::at(change, "to");
    if (!change.contains("index")) {
        if (*place == codec::at(change, "from")) *place = to;
        return;
    }
    if (!place->is_array()) *place = base::Json::array();
    if (nameIn(to).empty() ? base::isAmong(to, *place) : !!base::findBy(*place, nameIn, nameIn(to)))
        return;
    const auto index =
        std::clamp<std::int64_t>(codec::numberAt(change, "index"), 0, std::ssize(*place));
    place->insert(place->begin() + index, to);
}

void eraseNullMembers(base::Json& tree) {
    if (tree.is_object())
        std::erase_if(tree.get_ref<base::Json::object_t&>(),
                      [](const auto& member) { return member.second.is_null(); });
    if (tree.is_structured())
        for (base::Json& part : tree) eraseNullMembers(part);
}

} // namespace

base::Json specTreeOf(const sim::Cow<PodSpec>& spec) {
    Pod bare;
    bare.spec = spec;
    completePodSpec(bare.spec.write());
    return std::move(encode(bare, 0)["spec"]);
}

base::Json injectionOf(const ObjectMeta& meta) {
    const auto read = base::parseJson(meta.annotations.value(injectedMark), {});
    return read ? *read : base::Json();
}

void handOnInjection(const ObjectMeta& owner, ObjectMeta& made) {
    if (const Text* mark = owner.annotations.find(injectedMark))
        made.annotations.set(injectedMark, *mark);
}

void inject(Pod& pod, const ObjectSource& source, PodSpecCache* cache) {
    const Text mark = pod.meta.annotations.value(injectedMark);
    if (mark.empty()) return;
    const base::Json given = injectionOf(pod.meta);
    pod.meta.annotations.erase(injectedMark);
    const auto injects = [](const MatchedWebhook& hook) {
        return hook.mutates() && (hook.failsClosed || hook.down != Truth::Yes);
    };
    if (codec::flagAt(given, "byWebhook") &&
        std::ranges::none_of(webhooksFor(source, {pod}), injects))
        return;
    for (const auto& [key, value] : codec::stringMapAt(given, "labels"))
        if (!pod.meta.labels.contains(key)) pod.meta.labels.set(key, value);
    if (codec::at(given, "changes").empty()) return;
    PodSpecCache::Injected uncached;
    PodSpecCache::Injected& last = cache ? cache->injected : uncached;
    if (!last.before.shares(pod.spec) || last.mark != mark) {
        base::Json tree = {{"apiVersion", "v1"}, {"kind", "Pod"}, {"spec", specTreeOf(pod.spec)}};
        for (const base::Json& change : given["changes"]) applyInjected(tree["spec"], change);
        eraseNullMembers(tree);
        const auto read = readKept(tree);
        if (!read || objectAs<Pod>(**read).spec->containers.empty()) return;
        last = {mark, pod.spec, objectAs<Pod>(**read).spec};
    }
    pod.spec = last.after;
}

std::optional<Failure> injectAsImported(const MutableAttributes& attributes, PodSpecEdits&) {
    const RequestContext& context = attributes.context;
    if (attributes.creates(Kind::Pod) && context.source && !attributes.body)
        inject(static_cast<Pod&>(attributes.object), *context.source, context.podSpecCache);
    return std::nullopt;
}

} // namespace maqueta::api::admission
