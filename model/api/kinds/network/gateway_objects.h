// How the objects of the Gateway API fit together. The controller writes the results into their
// status, and requests are routed by the same results.
#pragma once

#include "api/kinds/network/gateway.h"
#include "store/value.h"

namespace maqueta::api::gateway {

inline constexpr std::string_view keyPrefix = "/registry/gateway.networking.k8s.io/";

// Says whether a name such as "*.example.com" covers the host, which may be such a name itself. An
// empty name covers every host.
bool covers(std::string_view name, std::string_view host);

// The hosts for which a listener has accepted a route. An empty name means all.
struct Attachment {
    const Listener* listener = nullptr;
    std::vector<Text> hostnames;
};

// A Gateway's decision about a route that names it.
struct RouteAcceptance {
    const Object* gateway = nullptr; // Null if it is missing or no controller serves it.
    std::vector<Attachment> attachments = {};
    std::string_view reason = {}; // Reason of the condition Accepted.
};

class Objects {
public:
    // The tables must outlive this object. A store's table serves as all three.
    Objects(const store::Table& custom, const store::Table& namespaces,
            const store::Table& definitions);
    explicit Objects(const store::Table& all) : Objects(all, all, all) {}

    // Sorted by namespace and name.
    const std::vector<Versioned>& all(Kind kind) const {
        return objects_[static_cast<std::size_t>(kind)];
    }
    const Object* find(Kind kind, std::string_view ns, std::string_view name) const;
    // A Gateway needs its class only in a cluster that has the definition of classes.
    bool isServed(const Object& gateway) const;
    RouteAcceptance judge(const Object& route, const ParentReference& parent) const;
    // A Service of another namespace needs a ReferenceGrant there.
    bool permits(const Object& route, const BackendReference& backend) const;

private:
    bool allows(const Object& gateway, const Listener& listener, const Object& route) const;

    const store::Table& namespaces_;
    bool definesClasses_;
    std::array<std::vector<Versioned>, 5> objects_; // Indexed by Kind.
};

} // namespace maqueta::api::gateway
