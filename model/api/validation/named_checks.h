// The formats and the hand-written checks that a rule of the schema can name (schema/rules.h).
#pragma once

#include "api/validation/name_rules.h"

namespace maqueta::api::validation {

class Field;
using FieldCheck = void(const Field&);

// Has either a function or a format.
struct NamedCheck {
    std::string_view name;
    FieldCheck* function = nullptr;
    Complaints (*format)(std::string_view) = nullptr;
};
const NamedCheck* findNamedCheck(std::string_view name);

// One declaration for each file.
FieldCheck checkCidr, checkIp;
FieldCheck checkDomainPrefixedPath;
FieldCheck checkServiceName, checkTrafficDistribution;
FieldCheck checkWebhookClient;
FieldCheck checkClaimSpec;
FieldCheck checkAtMostAll, checkDaemonStrategy, checkRevisionData, checkSetStrategy, checkShare;
FieldCheck checkEnvFrom, checkEnvSourceName, checkValueFrom;
FieldCheck checkAnnotationMap, checkDnsConfig, checkLabelMap, checkSchedulingGates;
FieldCheck checkProbeHandler, checkReadinessGrace;
FieldCheck checkNotNegative, checkOverhead, checkResources;
FieldCheck checkNodeFieldRequirement, checkNodeRequirement, checkPodTerm, checkRequirement,
    checkSpreadKeys, checkTaintValue, checkTolerations, checkTopologySpread;
FieldCheck checkAppArmorProfile, checkEscalation, checkPodSecurity, checkSeccompProfile;
FieldCheck checkAbsolutePath, checkAzureDisk, checkCsiDriverName, checkDescendingPath,
    checkFibreChannel, checkFlex, checkFlocker, checkGlusterNamespace, checkHostPathType,
    checkIscsiLogin, checkIscsiName, checkNoStepBack, checkQuobyte;
FieldCheck checkDownwardFiles, checkFileMode, checkFilePath, checkInlineCsi, checkNoUid,
    checkProjected, checkSizeLimit;
FieldCheck checkCredentialSpec, checkHostProcesses, checkOperatingSystem, checkWindowsUser;

namespace objects {
FieldCheck checkCelName, checkDenyOrWarn, checkGroupVersion, checkOperations, checkParamReference,
    checkReviewVersions, checkRuleResources, checkValidationMessages;
FieldCheck checkFlowVerbs;
FieldCheck checkBackend, checkIngressHost, checkIngressPath, checkIsNoIp;
FieldCheck checkQuotaAmounts;
FieldCheck checkPeer, checkPolicyPort;
FieldCheck checkConditionReason, checkPort;
FieldCheck checkTargetAmount;
FieldCheck checkIpMode;
FieldCheck checkAccessModes, checkCapacity, checkDataSource;
} // namespace objects

} // namespace maqueta::api::validation
