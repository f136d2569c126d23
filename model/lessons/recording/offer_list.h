// An offer list is told what might be true. It keeps what is, and asks whether it was at the turn.
#pragma once

#include "cluster/world.h"
#include "lessons/recording/offers.h"

namespace maqueta::lessons {

struct OfferList {
    const cluster::World& atTurn;
    const cluster::World& now;
    std::string name = {}; // The next offers speak of this thing, and stand at its part.
    std::string part = {};
    std::vector<Offer> offers = {};
    std::vector<Offer> trials = {}; // Nobody has tried them yet.

    // `says` follows the name. `was` is the value at the turn, where a figure says more than "no".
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
