// This class says how the objects of the Gateway API fit together. The controller writes the
// answers into their status, and requests follow the same answers.
#pragma once

#include "api/kinds/network/gateway.h"
#include "store/value.h"

namespace maqueta::api::gateway {

// The keys of all these objects begin so.
inline constexpr std::string_view keyPrefix = "/registry/gateway.networking.k8s.io/";

// Says whether a name such as "*.example.com" covers the host, which may be such a name itself. An
// empty name covers every host.
bool covers(std::string_view name, std::string_view host);

// A listener has taken a route for these hosts. An empty name stands for all.
struct Attachment {
    const Listener* listener = nullptr;
    std::vector<Text> hostnames;
};

// This is what a Gateway makes of a route that names it.
struct Verdict {
    const Object* gateway = nullptr; // It is null when there is none, or nobody serves it.
    std::vector<Attachment> attachments = {};
    std::string_view reason = {}; // The condition Accepted has this reason.
};

class Objects {
public:
    // A store is all three tables at once, and they must outlive this.
    Objects(const store::Table& custom, const store::Table& namespaces,
            const store::Table& definitions);
    explicit Objects(const store::Table& all) : Objects(all, all, all) {}

    // They come by namespace and name.
    const std::vector<Versioned>& all(Kind kind) const {
        return objects_[static_cast<std::size_t>(kind)];
    }
    const Object* find(Kind kind, std::string_view ns, std::string_view name) const;
    // A Gateway needs its class only in a cluster that has the definition of classes.
    bool isServed(const Object& gateway) const;
    Verdict judge(const Object& route, const ParentReference& parent) const;
    // A Service of another namespace needs a ReferenceGrant there.
    bool permits(const Object& route, const BackendReference& backend) const;

private:
    bool allows(const Object& gateway, const Listener& listener, const Object& route) const;

    const store::Table& namespaces_;
    bool definesClasses_;
    std::array<std::vector<Versioned>, 5> objects_; // The index is a Kind.
};

} // namespace maqueta::api::gateway
