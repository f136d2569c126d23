// Collects candidate goals. It keeps one only if its expectation holds now, so the list cannot
// disagree with the grading, and notes whether it held at the start of the exercise.
#pragma once

#include "cluster/world.h"
#include "lessons/recording/offers.h"

namespace maqueta::lessons {

struct OfferList {
    const cluster::World& atTurn;
    const cluster::World& now;
    std::string name = {}; // The thing that the next offers are about; `part` is where it is shown.
    std::string part = {};
    std::vector<Offer> offers = {};
    std::vector<Offer> trials = {}; // Not run yet.

    // `says` follows the name. `was` is the value at the start of the exercise, if there is one to
    // show.
    void add(base::Json expect, base::Sentence says, const std::string& was = {});
    // The sentence has its own subject.
    void addWhole(base::Json expect, base::Sentence whole, const std::string& was = {});
    void addTrial(const char* lose, base::Json then, base::Sentence says);
    void tryTrials(Stop stop);
};

bool existsAtTurn(const OfferList& list, const Thing& object);
// Adds that the object exists or is gone, and each field that differs between the two moments.
void offerChanges(OfferList& list, const Thing& object);
// Returns the objects that people have made, changed or deleted since the turn.
std::vector<Thing> changedObjects(const OfferList& list);
std::string partOfThing(const Thing& thing);
// Returns "Deployment/default/web", as expectations name it.
std::string termOfObject(const Thing& object);

} // namespace maqueta::lessons
