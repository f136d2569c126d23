// This header lists the conditions for the table in expectation.cpp. Each is a struct whose
// constructor reads its fields.
#pragma once

#include "expectations/expectation.h"
#include "expectations/terms.h"

namespace maqueta::expectations {

// A condition stands in this place of an expectation.
struct Place {
    bool afterLoss = false; // It is in the "then" of a trial, where the API may be out of date.
    int depth = 0;          // So many expectations lie around it.
};

using Maker = std::shared_ptr<const Condition> (*)(base::Fields&, Place);

template <class Question>
std::shared_ptr<const Condition> make(base::Fields& f, Place place) {
    return std::make_shared<const Question>(f, place);
}

extern const Maker makeReady, makeLeader, makeMembers, makeNodes; // machines.cpp
extern const Maker makeAvailable, makePods, makeSpread;           // workloads.cpp
extern const Maker makeField, makeExists;                         // stored.cpp
extern const Maker makeCan, makeCanOnly;                          // rights.cpp
extern const Maker makeLog, makeFile;                             // insides.cpp
extern const Maker makeReaches, makeVisitors;                     // requests.cpp

// Returns the condition that runs a whole trial of `then` when it is asked.
std::shared_ptr<const Condition> survival(Loss lose, std::shared_ptr<const Expectation> then);

} // namespace maqueta::expectations
