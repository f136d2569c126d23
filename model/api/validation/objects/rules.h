// The rules that the table in objects.cpp assigns to kinds. Each takes the root of a tree.
#pragma once

#include "api/validation/objects/objects.h"
#include "api/validation/workloads/pod_checks.h"

#include <set>

namespace maqueta::api::validation::objects {

using Rule = void(const Field& object);
using ChangeRule = void(const Field& object, const Field& old);

Rule service, endpoints, endpointSlice, ingress, ingressClass, networkPolicy;
Rule configMap, secret, priorityClass, runtimeClass, lease, limitRange, quota;
Rule volume, claim, storageClass, attachment, csiDriver, csiNode, storageCapacity;
Rule node, nameSpace, event, autoscaler, budget, signingRequest;
Rule webhooks, admissionPolicy, policyBinding, flowSchema, priorityLevel, apiService;
// For new objects only.
Rule newIngress, newAttachment, newStrictEvent;

ChangeRule serviceChange, sliceChange, ingressClassChange, configMapChange, secretChange;
ChangeRule priorityClassChange, runtimeClassChange, quotaChange, volumeChange, claimChange;
ChangeRule storageClassChange, attachmentChange, csiDriverChange, csiNodeChange;
ChangeRule storageCapacityChange, nodeChange;

ChangeRule serviceStatus, ingressStatus, quotaStatus, claimStatus, attachmentStatus;
ChangeRule namespaceStatus, autoscalerStatus, budgetStatus, signingStatus, signingApproval;
ChangeRule admissionPolicyStatus, flowStatus, apiServiceStatus;

// Shared by several kinds.
void checkPort(const Field& port);
void checkProtocol(const Field& protocol);
void checkConditions(const Field& conditions);
void checkVolumeSpec(const Field& spec, bool inlined);
// A text that `seen` has already is a duplicate.
void checkUnique(const Field& text, std::set<std::string>& seen);
// Returns false, after an error, when the list has more items than that.
bool checkItemCount(const Field& list, std::size_t most);
void checkLength(const Field& text, std::size_t most);
// A list that has "*" has nothing else. `others` names its items for the error.
void checkWildcardAlone(const Field& list, std::string_view others);
Field annotation(const Field& object, const std::string& name);
std::string_view trimmed(std::string_view text);
// Returns the bytes of a field that JSON holds in base64.
std::string bytesOf(const Field& field);

} // namespace maqueta::api::validation::objects
