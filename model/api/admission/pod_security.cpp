// PodSecurity holds pods to the standard that the labels of their namespace name. It refuses pods,
// and warns of templates and of pods that are there already (pod-security-admission/admission).
#include "api/admission/plugins.h"
#include "api/admission/pod_security_checks.h"
#include "api/codec/parts.h"
#include "api/registry/refusals.h"
#include "api/validation/checks.h"
#include "base/strings.h"

#include <algorithm>
#include <map>
#include <set>

namespace maqueta::api::admission {
namespace {

constexpr std::array<std::string_view, 3> levelNames{"privileged", "baseline", "restricted"};
constexpr std::size_t mostCheckedPods = 3000;

// The level of `audit` is only checked for its spelling, because the model keeps no audit log.
struct SecurityPolicy {
    LevelVersion enforce, warn;
    FieldErrors errors;
};

std::optional<std::int64_t> parseSecurityVersion(std::string_view text) {
    if (text == "latest") return LevelVersion::latest;
    if (!text.starts_with("v1.")) return std::nullopt;
    text.remove_prefix(3);
    const std::int64_t minor = base::wholeNumber(text).value_or(-1);
    if (minor < 0 || std::to_string(minor) != text) return std::nullopt;
    return minor;
}

// pod-security-admission/api/helpers.go
SecurityPolicy policyToEvaluate(const StringMap& labels) {
    constexpr std::string_view prefix = "pod-security.kubernetes.io/";
    const auto isOurs = [&](const auto& label) { return label.first.view().starts_with(prefix); };
    if (std::none_of(labels.begin(), labels.end(), isOurs)) return {};
    const auto keyOfMode = [&](std::string_view mode) { return std::string(prefix).append(mode); };
    const validation::Path path("metadata.labels");
    validation::Checks checks;
    const auto read = [&](std::string_view mode, SecurityLevel whenWrong) {
        LevelVersion standard;
        const std::string key = keyOfMode(mode), versionKey = key + "-version";
        if (const Text* name = labels.find(key)) {
            const auto found = std::find(levelNames.begin(), levelNames.end(), name->view());
            standard.level = found == levelNames.end()
                                 ? whenWrong
                                 : static_cast<SecurityLevel>(found - levelNames.begin());
            if (found == levelNames.end())
                checks.invalidText(path.key(key), *name,
                                   "must be one of privileged, baseline, restricted");
        }
        if (const Text* version = labels.find(versionKey)) {
            const auto minor = parseSecurityVersion(*version);
            standard.minor = minor.value_or(LevelVersion::latest);
            if (!minor)
                checks.invalidText(path.key(versionKey), *version, R"(must be "latest" or "v1.x")");
        }
        return standard;
    };
    SecurityPolicy policy;
    policy.enforce = read("enforce", SecurityLevel::Restricted);
    read("audit", SecurityLevel::Privileged);
    policy.warn = read("warn", SecurityLevel::Privileged);
    // Whoever only enforces is warned of the templates whose pods will be refused.
    if (!labels.contains(keyOfMode("warn")) && policy.enforce.level > policy.warn.level) {
        policy.warn.level = policy.enforce.level;
        if (!labels.contains(keyOfMode("warn-version"))) policy.warn.minor = policy.enforce.minor;
    }
    policy.errors = checks.take();
    return policy;
}

std::string nameOfStandard(LevelVersion standard) {
    const bool latest = standard.minor == LevelVersion::latest;
    return goQuoted(std::string(levelNames[static_cast<std::size_t>(standard.level)]) + ":" +
                    (latest ? "latest" : "v1." + std::to_string(standard.minor)));
}

// Returns `PodSecurity "baseline:latest": why (where), ...`, or nothing for a pod that passes.
std::string violated(LevelVersion standard, const base::Json& pod, Version version) {
    Complaints all;
    for (const Violation& one : evaluatePod(standard, pod, version))
        all.push_back(one.reason + " (" + one.detail + ")");
    return all.empty() ? "" : "PodSecurity " + nameOfStandard(standard) + ": " + joined(all, ", ");
}

// One pod of each controller comes first, so that a large namespace shows as many kinds as it can.
std::vector<ObjectRef> prioritizedPods(const ObjectSource& source, const Text& ns) {
    std::vector<ObjectRef> pods, siblings;
    std::set<Text> controllers;
    source.forEach(Kind::Pod, ns, [&](const Versioned& pod) {
        const OwnerReference* owner = pod->meta.controller();
        (!owner || controllers.insert(owner->uid).second ? pods : siblings).push_back(pod.object);
    });
    pods.insert(pods.end(), siblings.begin(), siblings.end());
    return pods;
}

void evaluatePodsInNamespace(const Attributes& attributes, LevelVersion standard) {
    const Text& ns = attributes.object.meta.name;
    std::vector<ObjectRef> pods = prioritizedPods(*attributes.context.source, ns);
    if (pods.size() > mostCheckedPods) {
        attributes.addWarning("new PodSecurity enforce level only checked against the first " +
                              std::to_string(mostCheckedPods) + " of " +
                              std::to_string(pods.size()) + " existing pods");
        pods.resize(mostCheckedPods);
    }
    std::map<std::string, std::set<std::string>> podsByReasons;
    for (const ObjectRef& pod : pods) {
        const std::string reasons =
            joined(evaluatePod(standard, encode(*pod, 0), attributes.context.version), ", ",
                   &Violation::reason);
        if (!reasons.empty()) podsByReasons[reasons].insert(pod->meta.name.str());
    }
    if (podsByReasons.empty()) return;
    attributes.addWarning("existing pods in namespace " + goQuoted(ns) +
                          " violate the new PodSecurity enforce level " + nameOfStandard(standard));
    std::set<std::string> lines;
    for (const auto& [reasons, names] : podsByReasons) {
        std::string line = *names.begin();
        if (const std::size_t others = names.size() - 1; others > 0)
            line +=
                " (and " + std::to_string(others) + (others > 1 ? " other pods)" : " other pod)");
        lines.insert(line.append(": ").append(reasons));
    }
    for (const std::string& line : lines) attributes.addWarning(line);
}

std::optional<Failure> validateSecurityLabels(const Attributes& attributes) {
    const SecurityPolicy now = policyToEvaluate(attributes.object.meta.labels);
    const SecurityPolicy old = attributes.oldObject
                                   ? policyToEvaluate(attributes.oldObject->meta.labels)
                                   : SecurityPolicy();
    if (!now.errors.empty() &&
        !std::ranges::equal(now.errors, old.errors, {}, &FieldError::text, &FieldError::text))
        return registering::refuseInvalid(attributes.object, now.errors);
    const bool relaxed =
        now.enforce.level == SecurityLevel::Privileged ||
        (now.enforce.minor == old.enforce.minor && now.enforce.level <= old.enforce.level);
    if (attributes.oldObject && attributes.context.source && !relaxed)
        evaluatePodsInNamespace(attributes, now.enforce);
    return std::nullopt;
}

// A pod that runs may keep what it has. It is judged again when it gets other programs.
bool isSignificantPodUpdate(const Pod& before, const Pod& now) {
    const auto sameImages = [](const std::vector<Container>& a, const std::vector<Container>& b) {
        return std::ranges::equal(a, b, {}, &Container::image, &Container::image);
    };
    const auto ephemeral = [](const Pod& pod) {
        return codec::at(codec::valueOf(pod.spec->rest), "ephemeralContainers").size();
    };
    return !sameImages(before.spec->containers, now.spec->containers) ||
           !sameImages(before.spec->initContainers, now.spec->initContainers) ||
           ephemeral(before) != ephemeral(now);
}

} // namespace

std::optional<Failure> validatePodSecurity(const Attributes& attributes) {
    const Object& object = attributes.object;
    if (attributes.subresource != Subresource::None &&
        attributes.subresource != Subresource::EphemeralContainers)
        return std::nullopt;
    if (object.kind == Kind::Namespace) return validateSecurityLabels(attributes);
    const bool isTemplate = object.kind == Kind::PodTemplate;
    const std::string place = isTemplate ? "/template" : info(object.kind).templatePointer();
    if (!(isTemplate || info(object.kind).hasPods()) || !attributes.context.source)
        return std::nullopt;
    const Pod* pod = objectCast<Pod>(&object);
    if (pod && attributes.oldObject &&
        !isSignificantPodUpdate(objectAs<Pod>(attributes.oldObject), *pod))
        return std::nullopt;
    const Versioned ns = attributes.context.source->find(Kind::Namespace, {}, object.meta.ns);
    const SecurityPolicy policy = ns ? policyToEvaluate(ns->meta.labels) : SecurityPolicy();
    if (std::max(policy.enforce.level, policy.warn.level) == SecurityLevel::Privileged)
        return std::nullopt;
    const base::Json tree = encode(object, 0);
    const base::Json::json_pointer pointer(place);
    if (!tree.contains(pointer)) return std::nullopt;
    const Version version = attributes.context.version;
    if (const std::string why = pod ? violated(policy.enforce, tree, version) : ""; !why.empty())
        return registering::forbid(object, "violates " + why);
    if (const std::string why = violated(policy.warn, tree[pointer], version); !why.empty())
        attributes.addWarning("would violate " + why);
    return std::nullopt;
}

} // namespace maqueta::api::admission
