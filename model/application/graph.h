// The graph says how an application is built: its objects, what joins them, and which references
// are broken. It is plain data that shares nothing with the world, so it may cross threads. It has
// no pods: a cluster::Picture has those, and they change much more often.
#pragma once

#include "acts/edit_objects.h"
#include "application/detail.h"
#include "application/object_id.h"
#include "base/json.h"
#include "base/sentence.h"
#include "traffic/http/router_outline.h"

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <variant>
#include <vector>

namespace maqueta::application {

using Labels = std::map<std::string, std::string>;

// Members marked "state" below are empty when no cluster runs.

// An Ingress, a Gateway or an HTTPRoute.
struct Router : traffic::RouterOutline {
    bool tls = false;
};
using RouterLine = traffic::RouterLine;
inline ObjectId serviceOf(const RouterLine& line) {
    return {"Service", line.ns, line.service};
}

struct ServicePort {
    std::string name = {};
    std::string protocol = "TCP";
    std::int32_t port = 0;
    std::string target = {};   // The container's port number if known, else its name.
    std::int32_t nodePort = 0; // 0 unless the user chose one.
};
// A range of a text in a manifest.
struct TextRange {
    ObjectId holder = {};
    std::string pointer = {};
    std::size_t offset = 0;
    std::size_t size = 0;
    friend auto operator<=>(const TextRange&, const TextRange&) = default;
};

struct Service {
    std::string type = "ClusterIP";
    bool headless = false;
    std::string externalName = {};
    std::vector<ServicePort> ports = {};
    Labels selector = {};
    std::optional<std::int32_t> endpoints = {}; // state: ready endpoints
    // Where addresses in the manifests contain the Service's name. A range is shorter than the name
    // if the name is composed of several variables.
    std::set<TextRange> mentions = {};
};

struct ClaimTemplate {
    std::string name = {};
    std::int64_t bytes = 0;
};
// A workload, or a Pod that no workload owns.
struct Workload {
    std::vector<std::string> images = {};
    std::string mainImage = {}; // The image of the main container, as opposed to sidecars.

    std::vector<std::int32_t> ports = {};
    Labels podLabels = {};
    std::optional<std::int32_t> replicas = {}; // A DaemonSet and a CronJob have none.
    std::string schedule = {};
    std::vector<ClaimTemplate> claimTemplates = {};
    std::vector<ObjectId> madeClaims = {}; // state: the claims made from the templates
    std::set<std::string> schemes = {};    // The URL schemes that callers use, such as "postgres".
    // The first port of each of the workload's Services. Set only for a figure.
    std::set<std::int32_t> mainPorts = {};
};

// A ConfigMap or a Secret.
struct Data {
    std::vector<std::string> keys = {};
    // The Services that a Secret's values lead to, by key: "postgres://db.shop.svc:5432".
    std::map<std::string, std::set<std::string>> calls = {};
};
struct Claim {
    std::int64_t bytes = 0;
    ObjectId volume = {}; // Empty until the claim is bound or names one.
};
struct Volume {
    std::int64_t bytes = 0;
    std::string zone = {};
};
struct Autoscaler {
    std::int32_t least = 1;
    std::int32_t most = 1;
    std::string aim = {}; // "60 % CPU"
};
// A budget or a policy says its rule in a few words: "keep 2", "lets in only basket".
struct Budget {
    base::Sentence says = {};
};
struct Policy {
    base::Sentence says = {};
    bool ingress = false; // Restricts incoming traffic.
    bool egress = false;
};
struct QuotaLimit {
    std::string resource = {};
    std::string hard = {};
    std::string used = {}; // state
    double share = 0;      // used / hard
};
struct Quota {
    std::vector<QuotaLimit> limits = {};
};
struct Namespace {};

// What a server outside the cluster is.
enum class Outside : std::uint8_t { No, Store, Queue };

// An object of any other kind (figure/other_kinds.h).
struct Other {
    bool routes = false;   // Leads requests to Services.
    bool runsPods = false; // An operator runs pods for the object.
    Labels podLabels = {};
    Outside outside = Outside::No;
    std::vector<RouterLine> lines = {}; // Of a router whose rules are known.
};

// A vertex of the graph: any object, not a Kubernetes Node.
struct Node {
    ObjectId id;
    // The object as a user would write it, and the `before` of an edit.
    std::shared_ptr<const base::Json> manifest = {};
    Labels labels = {};
    bool generated = false; // A controller made it, so no manifest has it.
    std::variant<Namespace, Router, Service, Workload, Data, Claim, Volume, Autoscaler, Budget,
                 Policy, Quota, Other>
        facts = {};
    ObjectId owner = {}; // Only its kind and name.

    const Labels* podLabels() const; // Null if the object runs no pods.

    template <class Facts>
    const Facts* as() const {
        return std::get_if<Facts>(&facts);
    }
};

enum class EdgeType : std::uint8_t {
    Routes,
    Selects,
    Calls,
    Uses,
    Scales,
    Protects,
    Binds,
    Owns,
    Refers
};
// Where an edge is declared.
enum class EdgeOrigin : std::uint8_t {
    Spec,
    Annotation, // maqueta.dev/calls. Simulated visits follow only these calls.
    Variable,
    Argument,
    ConfigMap,
    Secret,
    Environment, // The object is used through env or envFrom.
    Files,
    PullSecret,
    Tls,
    Guess, // No address was found.
    SideFile,
    Search // A file beside the manifests has the address, or a ConfigMap that no pod mounts.
};

// Both ends are nodes of the graph. Two objects have at most one edge per type and port.
struct Edge {
    EdgeType type = EdgeType::Uses;
    ObjectId from = {};
    ObjectId to = {};
    std::int32_t port = 0; // The Service's port; for Selects the pods'. 0 = none.
    EdgeOrigin origin = EdgeOrigin::Spec;
    base::Sentence found = {}; // "in the variable CART_ADDR"
    ObjectId refusedBy = {};   // The policy that blocks the call.
    bool guessed = false;
    std::string label = {}; // From a side file.
    std::string file = {};  // Where a search has found the call,
    std::size_t line = 0;   // counted from 1.
    // The ConfigMap or Secret of a guess, which other workloads take whole too, and the key in it.
    ObjectId sharedSource = {};
    std::string sharedKey = {};
};

// A call that only figures show, because its address or its target is in no manifest.
struct FoundCall {
    ObjectId from = {}; // Empty when neither the path nor the text names a workload.
    // The Service's workload if it has only one, and else the Service. Or else an externalId().
    ObjectId to = {};
    std::string file = {}; // Empty when a manifest has the address.
    std::size_t line = 0;
    std::string key = {}; // The name of the setting. Its value is never kept.
    // The match has a scheme or a port. If false, it is only near a word such as "host".
    bool isAddress = false;
    Outside outside = Outside::No;
    bool guessed = true;
    std::int32_t port = 0; // 0 unless the address has one of the Service's ports.
    bool isUnread = false; // The caller has the address and never uses it, so the call goes.
};

struct Remedy {
    base::Sentence label; // "Point it at search"
    cluster::EditObjects act;
};

// A broken reference, or something that is refused.
struct Problem {
    enum class Kind : std::uint8_t {
        Selector, // Selects no pod.
        Port,
        Service,
        Data, // A ConfigMap, a Secret or one of their keys is missing.
        Claim,
        Target, // An autoscaler's target is missing.
        Quota,
        Policy,
        Unserved // No controller or Gateway takes the rules of a router.
    };
    Kind kind = Kind::Selector;
    ObjectId object = {};                     // Holds the reference.
    ObjectId target = {};                     // The referenced object. May not exist, or be empty.
    std::int32_t port = 0;                    // The requested port; 0 = none.
    base::Sentence title = {};                // "Selects no pod"
    std::vector<base::Sentence> details = {}; // "It looks for app=finder."
    base::Sentence message = {};              // A complete sentence that names what is missing.
    std::optional<Remedy> remedy = {};
    // False when something outside the manifests may mend it: an operator, a hook, another file.
    bool certain = true;
    bool guessed = false; // The object may never read the setting that has the address.

    bool stopsPods() const {
        return kind == Kind::Data || kind == Kind::Claim || kind == Kind::Quota;
    }
};

// Every list is sorted, so the order of the files changes nothing.
struct Graph {
    std::vector<Node> nodes = {}; // Sorted by id.
    std::vector<Edge> edges = {};
    std::vector<Problem> problems = {};
    std::vector<ObjectId> leftOut = {}; // The user's objects that the diagram does not show.
    bool running = false;               // Read from a cluster, so it has state.
    std::vector<Node> others = {};      // Ids and manifests of the objects whose kind is not drawn.
    bool hidesCalls = false;            // A side file has removed some calls.
    bool isDesign = false;              // Its cluster has only tried the manifests out.
    std::vector<FoundCall> foundCalls = {};

    // Returns null when there is no such node.
    const Node* find(const ObjectId& id) const;
    // Restores the order of nodes and edges, and drops repeated edges.
    void sort();
    // Moves nodes to leftOut, and drops their edges and problems.
    void remove(const std::function<bool(const Node&)>& goes);
    // Like remove(), and also removes what only these nodes use, and what selects or scales only
    // them.
    void hide(const std::function<bool(const Node&)>& goes);
};

} // namespace maqueta::application
