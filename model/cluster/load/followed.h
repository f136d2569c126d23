// These plain structs record a request that somebody follows. It meets four questions, each at the
// place where it is decided: where is it, which pod gets it, is that allowed, and what comes back.
// A pod that needs others for its answer asks them in the same way, so one request can have several
// legs.
#pragma once

#include "base/sentence.h"
#include "sim/time.h"

#include <algorithm>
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

    bool given(sim::Time now) const { return at <= now; }
};

struct RequestLeg {
    struct Router {
        std::string kind, ns, name;
    };

    std::vector<Router> routers;   // It passes this Gateway and this route first.
    std::string ns, pod, workload; // They say who asks. A visitor has no pod.
    std::string asks;              // It asks for this name: "db".
    std::string node;              // This node's rules decide.
    std::string address;           // The name stands for this address.
    std::string dns, dnsNode;      // This pod answered for the cluster's DNS.
    std::string serviceNs, service;
    std::string toNs, toPod, toWorkload, toNode, toAddress; // They say who gets it.
    sim::Time began;
    sim::Time givesUp = sim::Time::never(); // It times out then if nobody answers.
    std::array<RequestAnswer, questionCount> answers = {};

    RequestAnswer& operator[](Question q) { return answers[static_cast<std::size_t>(q)]; }
    const RequestAnswer& operator[](Question q) const {
        return answers[static_cast<std::size_t>(q)];
    }
    // Tells whether it has been on its way for longer than an answer takes.
    bool waits(sim::Time now) const {
        constexpr sim::Duration usual = sim::seconds(1);
        const RequestAnswer& allowed = (*this)[Question::Allowed];
        return allowed.given(now) && now > allowed.at + usual &&
               !(*this)[Question::Back].given(now);
    }
    // Returns the time until the timeout, rounded up.
    std::int64_t secondsLeft(sim::Time now) const {
        return std::max<std::int64_t>(1, (givesUp - now + sim::milliseconds(999)).wholeSeconds());
    }
    // Returns the question that was answered last; nothing is answered at first.
    int answered(sim::Time now) const {
        int last = -1;
        for (std::size_t i = 0; i < answers.size(); ++i)
            if (answers[i].given(now)) last = static_cast<int>(i);
        return last;
    }
};

} // namespace maqueta::cluster
