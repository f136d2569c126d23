// The cluster IPs and node ports that Services have. An API server keeps one, so that a new Service
// does not read all the others.
#pragma once

#include "api/object.h"
#include "store/value.h"

#include <set>

namespace maqueta::api {

class TakenAddresses {
public:
    void add(const Object& service) { count(service, 1); }
    void remove(const Object& service) { count(service, -1); }
    // Applies the changes since the previous table.
    void follow(const store::Table& objects);

    bool contains(const Text& address) const { return addresses_.contains(address); }
    std::set<std::int64_t> nodePorts() const;

private:
    void count(const Object& service, int change);

    // The values count Services: two API servers can give away the same thing at one moment.
    sim::PersistentMap<Text, int> addresses_;
    sim::PersistentMap<std::int64_t, int> nodePorts_;
    store::Table followed_;
};

} // namespace maqueta::api
