// The state in which a random sequence is compared. It maps "Kind/name" to the object's fields,
// each a dotted path with a text, and masks whatever chance or the clock chose.
// real/sequences/state.py makes the same state of the real objects.
#pragma once

#include "base/json.h"
#include "conformance/small_cluster.h"

#include <map>
#include <string>

namespace maqueta::tests {

class SequenceState {
public:
    // `compared` names the fields of each kind. The sequence begins at the cluster's present time.
    SequenceState(const SmallCluster& cluster, const base::Json& compared);

    base::Json look();
    std::string hide(std::string text) const;
    // Puts in this run's values for masks, ${name|uid|node KEY} and ${ago SECONDS}.
    std::string fill(std::string text) const;

private:
    void learn(const api::Object& object);

    const SmallCluster& cluster_;
    std::map<api::Kind, std::vector<std::string>> wanted_;
    std::int64_t firstMinute_;
    std::map<std::string, std::string> pods_, hashes_, minutes_;
    std::map<std::string, api::ObjectRef> objects_; // by their keys in the state
};

} // namespace maqueta::tests
