// The releases of Kubernetes that a cluster can have, and what changes from one to the next.
//
// There is one schema and one implementation. Code that differs by release asks for a Feature, and
// never for a number. README.md has the steps for the next release.
#pragma once

#include "base/result.h"

#include <compare>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace maqueta::api {

// Each row has the first minor version with that behaviour by default, or 99 when none has it yet.
// The names are those of Kubernetes' feature gates, where there is one.
#define MAQUETA_FEATURES(X)                                                                        \
    X(BalanceSkipsBestEffort, 33)                                                                  \
    X(DaemonSetNodeUpdateQueue, 33)                                                                \
    X(EndpointsDeprecated, 33)                                                                     \
    X(GitRepoDisabled, 33)                                                                         \
    X(InPlacePodVerticalScaling, 33)                                                               \
    X(MultiCIDRServiceAllocator, 33)                                                               \
    X(OddAddressWarnings, 33)                                                                      \
    X(PodGeneration, 33)                                                                           \
    X(PodLifecycleSleepActionAllowZero, 33)                                                        \
    X(ProcMountType, 33)                                                                           \
    X(RelaxedDNSSearchValidation, 33)                                                              \
    X(SELinuxChangePolicy, 33)                                                                     \
    X(ScaleNotFoundReworded, 33)                                                                   \
    X(SchedulerPopFromBackoffQ, 33)                                                                \
    X(ServiceNameOfSetChecked, 33)                                                                 \
    X(SmallNodesUnresolvable, 33)                                                                  \
    X(SupplementalGroupsPolicy, 33)                                                                \
    X(UserNamespacesSupport, 33)                                                                   \
    X(VolumeAffinityReworded, 33)                                                                  \
    X(ContainerRestartPolicyDropped, 34)                                                           \
    X(DynamicResourceAllocation, 34)                                                               \
    X(ErrorValuesInJson, 34)                                                                       \
    X(HeadlessServiceWarnings, 34)                                                                 \
    X(MatchLabelKeysInPodTopologySpreadSelectorMerge, 34)                                          \
    X(MemoryLimitDecrease, 34)                                                                     \
    X(PodLevelResources, 34)                                                                       \
    X(PodObservedGenerationTracking, 34)                                                           \
    X(PreferSameTrafficDistribution, 34)                                                           \
    X(PreventStaticPodAPIReferences, 34)                                                           \
    X(ReplicaSetAvailabilityCheck, 34)                                                             \
    X(ScaleTargetGroupChecked, 34)                                                                 \
    X(StatefulSetTemplatesChecked, 34)                                                             \
    X(TaintsUnnamed, 34)                                                                           \
    X(VolumeAttributesClass, 34)                                                                   \
    X(AuthorizePodWebsocketUpgradeCreatePermission, 35)                                            \
    X(ContainerRestartRules, 35)                                                                   \
    X(DeploymentReplicaSetTerminatingReplicas, 35)                                                 \
    X(EnvFiles, 35)                                                                                \
    X(HPAConfigurableTolerance, 35)                                                                \
    X(HostnameOverride, 35)                                                                        \
    X(ImageVolume, 35)                                                                             \
    X(MutableCSINodeAllocatableCount, 35)                                                          \
    X(PodTopologyLabelsAdmission, 35)                                                              \
    X(PodResizeValidator, 36)                                                                      \
    X(BalanceByChange, 36)                                                                         \
    X(ComponentFlagz, 36)                                                                          \
    X(ComponentStatusz, 36)                                                                        \
    X(ExternalIPsDeprecated, 36)                                                                   \
    X(MutablePodResourcesForSuspendedJobs, 36)                                                     \
    X(MutableSchedulingDirectivesForSuspendedJobs, 36)                                             \
    X(MutatingAdmissionPolicy, 36)                                                                 \
    X(RelaxedServiceNameValidation, 36)                                                            \
    X(RestartAllContainersOnContainerExits, 36)                                                    \
    X(StrictIPCIDRValidation, 36)                                                                  \
    X(ClusterTrustBundleProjection, 99)                                                            \
    X(ContainerStopSignals, 99)                                                                    \
    X(CoordinatedLeaderElection, 99)                                                               \
    X(GenericWorkload, 99)                                                                         \
    X(MaxUnavailableStatefulSet, 99)                                                               \
    X(PodCertificateRequest, 99)

enum class Feature : std::uint8_t {
#define MAQUETA_NAME(name, minor) name,
    MAQUETA_FEATURES(MAQUETA_NAME)
#undef MAQUETA_NAME
};

// What kubeadm installs.
struct Release {
    std::string_view kubernetes; // "v1.34.3"
    std::string_view etcd;       // "3.6.5"
    std::string_view coreDns;    // "v1.12.1"
};

struct Version {
    int minor = 36; // The newest, which a new cluster has.

    bool has(Feature feature) const;
    std::string text() const; // "1.34"
    // Only a version that is among allVersions() has one.
    const Release& release() const;
    friend auto operator<=>(const Version&, const Version&) = default;
};

inline constexpr Version oldestVersion{32}; // It has no Feature.
inline constexpr Version newestVersion{};

// The oldest comes first.
std::vector<Version> allVersions();
Version nearestVersion(Version any);
// Later than newestVersion for a feature that is off in all of them.
Version firstWith(Feature feature);
std::optional<Feature> featureNamed(std::string_view name);

// Reads "1.34", "v1.34.3" or "v1.31.2+k3s1", whether or not a cluster can have that version.
std::optional<Version> versionIn(std::string_view text);
// The same for what a person has chosen, which has to be among allVersions().
base::Result<Version> chosenVersion(std::string_view text);

// The oldest version after `own` that `accepts`.
template <class Accepts>
std::optional<Version> laterVersionThat(Version own, const Accepts& accepts) {
    for (const Version later : allVersions())
        if (later > own && accepts(later)) return later;
    return std::nullopt;
}
// Tells how to get a version that accepts what has been refused or dropped.
base::Sentence adviceToChoose(Version version);
base::Sentence withAdviceToChoose(Version version, base::Sentence why);

} // namespace maqueta::api
