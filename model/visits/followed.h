// The record of a followed request. It meets four questions, each where it is decided: where is it,
// which pod gets it, is that allowed, and what comes back. Each call that a pod makes for its
// answer adds a leg. The code that routes every visit writes the record, so it shows what really
// happened.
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

    std::vector<Router> routers;   // The Gateway and route passed first.
    std::string ns, pod, workload; // The caller. A visitor has no pod.
    std::string asks;              // The requested name: "db".
    std::string node;              // The node whose rules decide.
    std::string address;           // What the name resolved to.
    std::string dns, dnsNode;      // The DNS pod that answered.
    std::string serviceNs, service;
    std::string toNs, toPod, toWorkload, toNode, toAddress; // The receiver.
    sim::Time began;
    sim::Time givesUp = sim::Time::never(); // When it times out.
    std::array<RequestAnswer, questionCount> answers = {};

    RequestAnswer& operator[](Question q) { return answers[static_cast<std::size_t>(q)]; }
    const RequestAnswer& operator[](Question q) const {
        return answers[static_cast<std::size_t>(q)];
    }
    // Whether the answer is overdue.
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
    // The index of the last answered question, or -1.
    int answered(sim::Time now) const {
        int last = -1;
        for (std::size_t i = 0; i < answers.size(); ++i)
            if (answers[i].given(now)) last = static_cast<int>(i);
        return last;
    }
};

} // namespace maqueta::cluster
