// Asks every Service once the storm is over: who may be asked answers, and who may not is never
// reached. What a policy means is read here in the plainest way, for the policies that a storm
// makes.
#pragma once

#include "cluster/world.h"
#include "storm/court.h"
#include "traffic/rules.h"

#include <string>
#include <vector>

namespace storm {

struct Probe {
    maqueta::cluster::SendRequest request;
    std::string service;
    bool allowed = true;
    maqueta::traffic::Rules rules; // when the asking began
};

// From outside, and from one pod of each Deployment, to each Service with ready pods.
std::vector<Probe> probesOf(const maqueta::cluster::World& world);
// Whether the request that was sent has come to its end.
bool isOver(const maqueta::cluster::World& world);
bool wasAnswered(const maqueta::cluster::World& world);
// Whether it failed at a pod that has left its Service since the asking began.
bool wentToEndedPod(const maqueta::cluster::World& world, const Probe& probe);
void judge(const maqueta::cluster::World& world, const Probe& probe, Court& court);

} // namespace storm
