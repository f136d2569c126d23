// Generates the dump of a fictitious managed cluster of any size, for benchmarks and tests.
//
// It has the zones a, b and c; the pools general, large, batch and system; three DaemonSets;
// Deployments with their ReplicaSets, Services and budgets; and StatefulSets with zonal disks. From
// 12 nodes and 100 pods on it has these weak spots, too: billing/ledger-db (one pod, whose disk is
// in zone b), accounts/sign-in (all pods in zone b), orders/queue (its budget keeps 3 of 3),
// billing/invoices (one pod), media/thumbnails (no memory requested), and search/search-index (no
// room after the loss of a zone). shop/checkout is an ordinary Deployment.
#pragma once

#include "base/json.h"

#include <cstdio>
#include <functional>
#include <vector>

namespace maqueta::app {

// The cluster has exactly `pods` pods, unless its DaemonSets alone have more.
void makeCluster(int nodes, int pods, const std::function<void(base::Json)>& take);
std::vector<base::Json> madeCluster(int nodes, int pods);
// Writes it as `kubectl get -o json` prints it.
void writeMadeCluster(int nodes, int pods, std::FILE* file);

} // namespace maqueta::app
