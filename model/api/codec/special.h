// What JSON spells otherwise than fields.h names it. A struct without an entry here is read and
// written field by field (typed.h).
#pragma once

#include "api/codec/parts.h"
#include "api/kinds/all.h"

namespace maqueta::api::codec {

// --- values with a spelling of their own

Json toJson(const IntOrPercent& share);
bool read(const Json& json, IntOrPercent& out); // false: neither a number nor a percentage
Json toJson(const ContainerState& state);
bool read(const Json& json, ContainerState& out);

Json toJson(ConditionStatus status);
Json toJson(SelectorOperator op);
Json toJson(PodPhase phase);
bool read(const Json& json, ConditionStatus& out);
bool read(const Json& json, SelectorOperator& out);
bool read(const Json& json, PodPhase& out);

// --- structs of which JSON has more members than they have fields

// After the fields were written, and before what the struct does not know is added.
template <class T>
void writeMore(const T&, Json&) {}
void writeMore(const ObjectMeta& meta, Json& tree);
void writeMore(const PodStatus& status, Json& tree);
void writeMore(const Pod& pod, Json& tree);
void writeMore(const Node& node, Json& tree);
void writeMore(const Deployment& deployment, Json& tree);
void writeMore(const Lease& lease, Json& tree);
void writeMore(const Event& event, Json& tree);
void writeMore(const Namespace& ns, Json& tree);

// After the fields were read.
template <class T>
void readMore(const Json&, T&) {}
void readMore(const Json& tree, NodeAffinity& affinity);
void readMore(const Json& tree, Deployment& deployment);
void readMore(const Json& tree, Event& event);
void readMore(const Json& tree, Namespace& ns);

// A struct's `rest` keeps everything in the tree except `known`, which is what the struct itself
// would write. adjustKnown() corrects `known`: it removes what the fields could not hold, and adds
// what another struct holds.
template <class T>
void adjustKnown(const T&, const Json&, Json&) {}
void adjustKnown(const PodSpec& spec, const Json& tree, Json& known);
void adjustKnown(const Deployment& deployment, const Json& tree, Json& known);
void adjustKnown(const Node& node, const Json& tree, Json& known);
// An Event is printed with the fields that it came with, and no others.
void keepEventForm(const Json& tree, Event& event);

// Removes the volume with the service account's token and its mounts from a pod's spec, when they
// are exactly as admission writes them. Returns the volume's name.
Text takeTokenVolume(Json& spec);

} // namespace maqueta::api::codec
