// Checks of the parts of a pod's spec (pkg/apis/core/validation/validation.go). Each reports its
// errors in Kubernetes' order, and accepts an absent part.
#pragma once

#include "api/validation/field.h"

#include <map>
#include <set>

namespace maqueta::api::validation {

// The valid volumes by name. The value is true when a claim provides the volume.
using SoundVolumes = std::map<std::string, bool, std::less<>>;

// `pod` is the metadata of a pod, and null for a template.
void checkPodSpec(const Field& spec, const ObjectMeta* pod);
void checkPodTemplate(const Field& podTemplate);
// Kubernetes leaves "metadata" out of the paths of these errors.
void checkTemplateMetadata(const Field& podTemplate);
// Returns the init containers, the regular ones and the ephemeral ones, in this order.
std::vector<Field> allContainers(const Field& spec);
bool hasContainer(const Field& spec, std::string_view name);

// Checks the well-known annotations of pods.
void checkPodAnnotations(const Field& annotations, const Field& spec);
void checkProfilesAgree(const Field& annotations, const Field& spec);

SoundVolumes checkVolumes(const Field& volumes, std::string_view podName);
// `type` is the name of the source's field in the struct `holder`.
void checkVolumeSource(const Field& source, std::string_view type, std::string_view holder);
bool stepsBack(std::string_view path);

void checkContainers(const Field& spec, const SoundVolumes& volumes);
void checkImageIsTrimmed(const Field& container);
void checkFieldReference(const Field& reference, Field::Names known);
void checkResourceReference(const Field& reference, bool inVolume);
void checkProbesAndHooks(const Field& container, std::int64_t graceSeconds);

void checkPodLevelResources(const Field& spec);
// Each claim of a container is one of its pod's.
void checkClaimsAreNamed(const Field& spec);
void checkResizePolicies(const Field& spec);

// Some resources come only in whole numbers.
void checkResourceAmount(const Field& amount, std::string_view name);
bool isNativeResource(std::string_view name);
bool allowsOvercommit(std::string_view name);
Complaints resourceNameErrors(std::string_view name);
Complaints containerResourceNameErrors(std::string_view name);

constexpr const char* requiredTerms = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr const char* preferredTerms = "preferredDuringSchedulingIgnoredDuringExecution";
// Returns nothing for a label that nodes still have.
std::string oldNodeLabelWarning(std::string_view key);

// Small shared rules.
void checkAtMost(const Field& number, std::int64_t limit, std::string_view detail);
bool isPadded(std::string_view text);

} // namespace maqueta::api::validation
