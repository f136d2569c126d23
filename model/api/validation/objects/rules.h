// The rules that the table in objects.cpp assigns to kinds. Each takes the root of a tree.
#pragma once

#include "api/validation/objects/objects.h"
#include "api/validation/workloads/pod_checks.h"

#include <set>

namespace maqueta::api::validation::objects {

using Rule = void(const Field& object);
using ChangeRule = void(const Field& object, const Field& old);

Rule service, endpoints, endpointSlice, ingress, ingressClass, networkPolicy;
Rule configMap, secret, priorityClass, runtimeClass, limitRange, quota;
Rule volume, storageClass, attachment, csiDriver, csiNode, storageCapacity;
Rule node, nameSpace, event, autoscaler, budget, signingRequest;
Rule webhooks, admissionPolicy, flowSchema, priorityLevel, apiService, role, roleBinding;
// For new objects only.
Rule newIngress, newStrictEvent;

ChangeRule serviceChange, sliceChange, ingressClassChange, sealedChange, secretChange;
ChangeRule priorityClassChange, runtimeClassChange, quotaChange, volumeChange, claimChange;
ChangeRule storageClassChange, attachmentChange, csiDriverChange, csiNodeChange;
ChangeRule storageCapacityChange, nodeChange, roleBindingChange;

ChangeRule serviceStatus, claimStatus, attachmentStatus;
ChangeRule namespaceStatus, signingStatus, signingApproval;

// Shared by several kinds.
void checkVolumeSpec(const Field& spec, bool inlined);
Field annotation(const Field& object, const std::string& name);
// Returns the bytes of a field that JSON holds in base64.
std::string bytesOf(const Field& field);

} // namespace maqueta::api::validation::objects
