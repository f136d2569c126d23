// DefaultTolerationSeconds lets a pod stay for a while on a node that is not ready or unreachable
// (plugin/pkg/admission/defaulttolerationseconds).
#include "api/admission/plugins.h"
#include "api/names.h"

namespace maqueta::api::admission {
namespace {

void tolerate(PodSpec& spec, std::string_view taint, std::int64_t seconds) {
    for (const Toleration& t : spec.tolerations)
        if ((t.key == taint || t.key.empty()) && (t.effect.empty() || t.effect == "NoExecute"))
            return;
    spec.tolerations.push_back({taint, "Exists", {}, "NoExecute", seconds});
}

void tolerateBoth(PodSpec& spec, const Options& options) {
    tolerate(spec, names::taintNotReady, options.notReadyTolerationSeconds);
    tolerate(spec, names::taintUnreachable, options.unreachableTolerationSeconds);
}

} // namespace

std::optional<Failure> addDefaultTolerations(const MutableAttributes& attributes,
                                             PodSpecEdits& edits) {
    if (attributes.kind() != Kind::Pod || attributes.subresource != Subresource::None)
        return std::nullopt;
    const Options& options = attributes.context.admissionOptions;
    auto& pod = static_cast<Pod&>(attributes.object);
    if (attributes.operation == Verb::Create)
        edits.add(0, [&options](PodSpec& spec, base::Json&) { tolerateBoth(spec, options); });
    else if (!pod.spec.shares(objectAs<Pod>(attributes.oldObject).spec))
        tolerateBoth(pod.spec.write(), options);
    return std::nullopt;
}

} // namespace maqueta::api::admission
