// The steps of an import, in order. Each records its assumptions in the Origin.
#pragma once

#include "dump/objects/objects.h"

namespace maqueta::dump {

// Shifts all times so that the latest one reported by a Node, pod or Lease is time 0, which keeps
// ages. A CronJob has missed no start, and is next due by the model's clock, which starts at
// midnight (times.cpp).
void moveTimes(std::vector<base::Json>& dumped);
// A tool that hides names may write some that no machine can have (node_names.cpp).
void renameInvalidNodes(std::vector<base::Json>& dumped, document::Origin& origin);
// Decodes the objects, and gives each a unique uid. Consecutive pods with equal specs share one,
// because decoding the spec is most of a pod's cost. `progress` gets the number done; if it
// cancels, nothing is returned (decoding.cpp).
std::optional<std::vector<api::ObjectRef>>
decodeObjects(std::vector<base::Json> dumped, document::Origin& origin,
              const std::function<bool(std::size_t)>& progress);
// Returns the settings for a common Service range that holds all Services, and for the dump's DNS
// Service. A Service without an IPv4 address gets one (services.cpp).
std::map<std::string, double> placeServices(Objects& objects, document::Origin& origin);
// Creates empty placeholders for what a pod needs to be admitted and to start, except storage.
// ConfigMaps and Secrets get the keys that pods ask for (stand_ins.cpp).
void addStandIns(Objects& objects, document::Origin& origin);
// Rebuilds the workloads that only their pods or ReplicaSets name, from the youngest pod and the
// labels that all pods share; without a shared label, nothing is rebuilt. Replicas are the live
// pods, the strategy is the default, and the template includes what webhooks injected. A rollout in
// progress is frozen: a Deployment is paused, and a set gets OnDelete. A DaemonSet stays off nodes
// that have none of its pods. A Job without a live pod is finished (rebuilding.cpp).
void rebuildWorkloads(Objects& objects, document::Origin& origin);
// Resolves each owner reference, or marks a missing or foreign owner as outside. The dependent is
// then not garbage-collected, and a disruption budget keeps its expected pod count (owners.cpp).
void linkOwners(Objects& objects, document::Origin& origin);
// Keeps controllers from replacing pods that were up to date. The ReplicaSet with the Deployment's
// revision gets the Deployment's template, and a missing ControllerRevision is created with the
// name or hash that the pods have (settling.cpp).
void settleWorkloads(Objects& objects, document::Origin& origin);
// Gives a pod from before Kubernetes 1.33 the generation and the sizes in its status that a resize
// starts from (settling.cpp).
void makeResizable(Objects& objects);
// Creates missing claims, volumes and attachments. A created disk of a known driver is in its pod's
// zone, a folder is on its pod's node, and anything else is reachable everywhere. A foreign
// provisioner that has bound a claim gets a CSIDriver, so the model stands in for it (storage.cpp).
void completeStorage(Objects& objects, document::Origin& origin);
// Creates missing EndpointSlices as the controller would. Missing Endpoints are left to the
// controller, which writes them in the first seconds (services.cpp).
void addSlices(Objects& objects);
// Creates missing Namespaces, and the objects that every cluster has (stand_ins.cpp).
void addUsualObjects(Objects& objects);
// Compares pods with the template of their own revision, and notes on the workload what admission
// gave to them (injections.cpp).
void noteInjections(Objects& objects, document::Origin& origin);
// Freezes the autoscalers, and lists other objects that the model ignores (not_modelled.cpp).
void listNotModelled(Objects& objects, document::Origin& origin);

} // namespace maqueta::dump
