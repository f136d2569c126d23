#include "manifest/chart_hooks.h"

#include "api/codec/parts.h"
#include "base/strings.h"

#include <algorithm>
#include <charconv>

namespace maqueta::manifest {
namespace {

enum class InstallStage : std::uint8_t { Definitions, Before, Release, After, Never };

std::string hookNote(const ManifestObject& object, const char* key) {
    using api::codec::at;
    return api::codec::textAt(object.json, "metadata", "annotations", key).str();
}

// A hook may stand in a namespace of the chart, or be a custom object.
bool needsToBeFirst(const ManifestObject& object) {
    const base::Json& kind = api::codec::at(object.json, "kind");
    return kind == "CustomResourceDefinition" || kind == "Namespace";
}

std::pair<InstallStage, int> placeInInstall(const ManifestObject& object) {
    const std::string events = base::lowerCase(hookNote(object, "helm.sh/hook"));
    if (events.empty())
        return {needsToBeFirst(object) ? InstallStage::Definitions : InstallStage::Release, 0};
    const std::string written = hookNote(object, "helm.sh/hook-weight");
    int weight = 0;
    std::from_chars(written.data(), written.data() + written.size(), weight);
    return {base::contains(events, "pre-install")    ? InstallStage::Before
            : base::contains(events, "post-install") ? InstallStage::After
                                                     : InstallStage::Never,
            weight};
}

bool isTestHook(const ManifestObject& object) {
    return base::contains(base::lowerCase(hookNote(object, "helm.sh/hook")), "test") &&
           placeInInstall(object).first == InstallStage::Never;
}

} // namespace

void leaveOutTests(std::vector<ManifestObject>& objects, base::Warnings& warnings) {
    const auto first = std::ranges::find_if(objects, isTestHook);
    if (first == objects.end() || std::ranges::all_of(objects, isTestHook)) return;
    base::warn(
        warnings,
        first->errorAt(
            "", {MAQUETA_TEXT("Refusals",
                              "Helm's test hooks are left out, as helm install leaves them out")}));
    std::erase_if(objects, isTestHook);
}

std::vector<ManifestObject> asInstalled(std::vector<ManifestObject> printed) {
    std::erase_if(printed, [](const ManifestObject& object) {
        return placeInInstall(object).first == InstallStage::Never;
    });
    std::ranges::stable_sort(printed, {}, placeInInstall);
    return printed;
}

} // namespace maqueta::manifest
