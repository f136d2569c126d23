// The record of a followed request. It meets four questions, each where it is decided: where is it,
// which pod gets it, is that allowed, and what comes back. Each call that a pod makes for its
// answer adds a leg. The code that routes every visit writes the record, so it shows what really
// happened.
#pragma once

#include "base/sentence.h"
#include "sim/time.h"
#include "trace/request_event.h"

#include <array>
#include <cstdint>
#include <string>
#include <vector>

namespace maqueta::cluster {

enum class Question : std::uint8_t { Where, Which, Allowed, Back };
inline constexpr std::size_t questionCount = 4;

struct RequestAnswer {
    sim::Time at = sim::Time::never(); // never: nobody got as far as this question
    bool good = true;
    base::Sentence says = {}; // "DNS says 10.96.0.44"
    RequestEvent event = RequestEvent::None;

    bool given(sim::Time now) const { return at <= now; }
};

// The NetworkPolicy that has decided.
struct RequestPolicy {
    std::string ns, name;
    bool ofSender = false;
    std::string selector;  // Of the pods that it protects. Empty means all.
    base::Sentence allows; // The peers and ports of its rules.
    std::string other;     // What it sees of the other end: labels, or an address.
    std::int32_t port = 0;
    bool otherFits = false; // Then only the port can be wrong.
};

// The rule of an Ingress or an HTTPRoute.
struct RequestRule {
    std::string asked;   // "shop.example/blog/news"
    std::string match;   // "shop.example/blog"
    std::string backend; // "blog:80"
    int percent = 100;
    int status = 0;         // Of the proxy's own answer.
    bool isDefault = false; // No rule matches, and the default backend of an Ingress takes it.
    bool lacksController = false; // The model answers for an Ingress that no controller serves.
};

struct RequestLeg {
    struct Router {
        std::string kind, ns, name;
    };

    std::vector<Router> routers;   // The Gateway and route passed first.
    std::string ns, pod, workload; // The caller. A visitor has no pod.
    std::string asks;              // The requested name: "db".
    std::string node;              // The node whose rules decide.
    std::string address;           // What the name resolved to.
    std::string dns, dnsNode;      // The DNS pod that answered.
    std::string serviceNs, service;
    std::string toNs, toPod, toWorkload, toNode, toAddress; // The receiver.

    std::string fromNode, fromAddress; // A visitor and the person's computer have no node.
    std::string source;                // The node's address, if SNAT replaces `fromAddress`.
    std::string fullName, alias;       // As DNS knows the name, and what it stands for.
    std::string triedName;             // An unknown name, as the search list has completed it.
    std::string namedNs, named;        // The Service of that name.
    std::vector<std::string> records;  // The first addresses in the answer of DNS.
    std::string dialled;               // The address in the packet, before any rule.
    std::int32_t port = 0, toPort = 0;
    // What the node's own rule chooses among: the first ones, and always the chosen one.
    std::vector<std::string> endpoints;
    std::size_t endpointCount = 0;
    bool frozen = false; // The node's rules no longer follow the API.
    bool sticky = false;
    bool isHostPort = false; // The receiver has a port of its node, and an address of its own.
    std::string selector;    // The Service's.
    std::string openPorts;   // Those of the Service or the pod, where another was asked for.
    std::string range;       // The receiver's node gives its pods these addresses.
    std::string lostOn;      // The machine at which it ends without an answer.
    std::string
        cause; // Tells the causes of one failure apart. story/request_plots.cpp has the words.
    RequestPolicy policy;
    RequestRule rule;
    // A picture hides what is decided later, but not these: a diagram has to keep room for them.
    std::string headsForNode, headsForPod;

    sim::Time began;
    std::array<RequestAnswer, questionCount> answers = {};
    RequestAnswer hop; // The way over the network, between Which and Allowed.

    RequestAnswer& operator[](Question q) { return answers[static_cast<std::size_t>(q)]; }
    const RequestAnswer& operator[](Question q) const {
        return answers[static_cast<std::size_t>(q)];
    }
    // The index of the last answered question, or -1.
    int answered(sim::Time now) const {
        int last = -1;
        for (std::size_t i = 0; i < answers.size(); ++i)
            if (answers[i].given(now)) last = static_cast<int>(i);
        return last;
    }
};

// A ping that went to the address of a Service, where nothing answers one.
struct ServicePing {
    sim::Time at;
    std::string service;
};

} // namespace maqueta::cluster
