// An import takes these steps, in this order. Each says in the Origin what it has assumed.
#pragma once

#include "dump/objects/objects.h"

namespace maqueta::dump {

// Moves all times together, so that the moment of the dump is the model's time 0 (times.cpp).
void moveTimes(std::vector<base::Json>& dumped);
// Decodes the objects, and gives each a uid of its own. Returns nothing when `progress`, which
// hears how many are done, has cancelled it (decoding.cpp).
std::optional<std::vector<api::ObjectRef>>
decodeObjects(std::vector<base::Json> dumped, document::Origin& origin,
              const std::function<bool(std::size_t)>& progress);
// Returns the settings for the range of Services and for DNS (services.cpp).
std::map<std::string, double> placeServices(Objects& objects, document::Origin& origin);
// Makes up what a pod needs to be admitted and to start, but for storage (stand_ins.cpp).
void addStandIns(Objects& objects, document::Origin& origin);
// Rebuilds the workloads that only their pods or their ReplicaSets name (rebuilding.cpp).
void rebuildWorkloads(Objects& objects, document::Origin& origin);
// Makes every reference lead to its owner, or marks that owner as outside (owners.cpp).
void linkOwners(Objects& objects, document::Origin& origin);
// Sees to it that the controllers find the pods up to date that were so (settling.cpp).
void settleWorkloads(Objects& objects, document::Origin& origin);
// Gives pods their claims, claims their volumes, and volumes their attachments (storage.cpp).
void completeStorage(Objects& objects, document::Origin& origin);
// Gives each Service without an EndpointSlice those that the controller would (services.cpp).
void addSlices(Objects& objects);
// Makes up the missing Namespaces, and what every cluster has (stand_ins.cpp).
void addUsualObjects(Objects& objects);
// Holds the autoscalers, and lists what else nothing in the model acts on (not_modelled.cpp).
void listNotModelled(Objects& objects, document::Origin& origin);

} // namespace maqueta::dump
