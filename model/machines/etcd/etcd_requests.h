// Answers the requests of etcdctl (images/programs/etcd), in the JSON of etcd's API.
//
// A request makes no message of its own, but needs power, cables and a quorum as a real one does,
// and a change goes through Raft. Instead of a result, an answer may have "error", "unknown" for
// what the model lacks, or "wait". The client then asks again, with "pending" if it got that.
#pragma once

#include "machines/step.h"

namespace maqueta::cluster {

struct EtcdCaller {
    network::MachineId machine;
    bool hostNetwork = false;
    bool isPerson = false;
};

base::Json answerEtcdRequest(Step& step, const EtcdCaller& caller, const base::Json& request);

} // namespace maqueta::cluster
