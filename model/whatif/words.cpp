#include "whatif/words.h"

#include "api/names.h"
#include "api/selectors/node_place.h"
#include "base/overloaded.h"
#include "whatif/lookup.h"

#include <algorithm>

namespace maqueta::whatif {
namespace {

using base::Sentence;

template <class Number>
Sentence counted(const char* pattern, Number n) {
    return {pattern, {{"n", std::to_string(n)}}};
}

Sentence aboutNodes(const char* pattern, const Nodes& nodes) {
    return {pattern, {}, {{"nodes", sentenceOf(nodes)}}};
}

Sentence aboutScale(const char* pattern, const Scale& scale) {
    return {pattern, {{"name", scale.workload.name}, {"n", std::to_string(scale.replicas)}}};
}

Sentence clauseOf(const Change& change) {
    return std::visit(
        base::Overloaded{
            [](const Lose& c) {
                return aboutNodes(MAQUETA_TEXT("WhatIf", "lose {nodes}"), c.nodes);
            },
            [](const Drain& c) {
                return aboutNodes(MAQUETA_TEXT("WhatIf", "drain {nodes}"), c.nodes);
            },
            [](const Upgrade& c) {
                return aboutNodes(MAQUETA_TEXT("WhatIf", "upgrade {nodes}"), c.nodes);
            },
            [](const Scale& c) {
                return aboutScale(MAQUETA_TEXT("WhatIf", "scale {name} to {n}"), c);
            },
            [](const AddNodes& c) {
                return counted(MAQUETA_TEXT("WhatIf", "add {n} {n|node|nodes}"), c.count);
            },
            [](const Edit&) { return Sentence{MAQUETA_TEXT("WhatIf", "make the change")}; },
            [](const Fill& c) {
                return Sentence{MAQUETA_TEXT("WhatIf", "fill the memory of {node}"),
                                {{"node", c.node}}};
            }},
        change);
}

Sentence conditionOf(const Question& question) {
    std::vector<Sentence> lost, clauses;
    for (const Change& change : question.changes) {
        clauses.push_back(clauseOf(change));
        if (const auto* lose = std::get_if<Lose>(&change)) lost.push_back(sentenceOf(lose->nodes));
    }
    if (clauses.empty()) return {MAQUETA_TEXT("WhatIf", "Today")};
    if (lost.size() == clauses.size())
        return {MAQUETA_TEXT("WhatIf", "Without {nodes}"), {}, {{"nodes", listOf(lost)}}};
    return {MAQUETA_TEXT("WhatIf", "If you {changes}"), {}, {{"changes", listOf(clauses)}}};
}

Sentence aboutNames(const char* pattern, const auto& names) {
    std::vector<Sentence> items;
    for (const std::string& name : names) items.push_back(base::verbatim(name));
    return {pattern, {{"n", std::to_string(items.size())}}, {{"names", listOf(items)}}};
}

Sentence withHiccup(const Sentence& calm, const Hiccup& hiccup) {
    if (hiccup.services.empty()) return calm;
    return {
        MAQUETA_TEXT("WhatIf",
                     "{calm}, but {n} {n|Service loses|Services lose} some requests for {length}"),
        {{"n", std::to_string(hiccup.services.size())}, {"length", lengthText(hiccup.length)}},
        {{"calm", calm}}};
}

// Of the gravest harm that lasts.
Sentence causeOf(const Answer& answer) {
    const auto about = [](const std::string& name, const Sentence& reason) {
        return Sentence{"{name}: {reason}", {{"name", name}}, {{"reason", reason}}};
    };
    if (answer.controlPlaneStops) return answer.whyItStops;
    if (!answer.down.empty() && !answer.down[0].length &&
        (answer.down[0].cause != Outage::Cause::NoRoom || answer.shortages.empty()))
        return answer.down.size() == 1 ? answer.down[0].reason
                                       : about(answer.down[0].workload.name, answer.down[0].reason);
    if (!answer.shortages.empty())
        return about(answer.shortages[0].workload.name, answer.shortages[0].rest);
    return answer.stranded.empty() ? Sentence()
                                   : about(answer.stranded[0].pod, answer.stranded[0].reason);
}

std::vector<Sentence> harmsIn(const Answer& answer) {
    std::vector<Sentence> harms;
    if (answer.controlPlaneStops)
        harms.push_back({MAQUETA_TEXT("WhatIf", "the control plane stops")});
    if (!answer.blocked.empty())
        harms.push_back(counted(MAQUETA_TEXT("WhatIf", "{n} {n|pod blocks|pods block} the drain"),
                                answer.blocked.size()));
    if (answer.down.size() == 1)
        harms.push_back({MAQUETA_TEXT("WhatIf", "{name} goes down"),
                         {{"name", answer.down.front().workload.name}}});
    else if (!answer.down.empty())
        harms.push_back(
            counted(MAQUETA_TEXT("WhatIf", "{n} workloads go down"), answer.down.size()));
    if (!answer.emptiedServices.empty())
        harms.push_back(aboutNames(
            MAQUETA_TEXT("WhatIf",
                         "the {n|Service|Services} {names} {n|loses all its|lose all their} pods"),
            answer.emptiedServices));
    std::size_t homeless = 0;
    for (const Shortage& shortage : answer.shortages) homeless += shortage.pods;
    if (homeless > 0)
        harms.push_back(
            counted(MAQUETA_TEXT("WhatIf", "{n} {n|pod finds|pods find} no room"), homeless));
    const auto stranded = std::ssize(answer.stranded) +
                          std::ranges::count(answer.unplaced, true, &Unplaced::tiedByDisk);
    if (harms.empty() && stranded > 0)
        harms.push_back(counted(
            answer.lostPods > 0 ? MAQUETA_TEXT("WhatIf", "{n} {n|pod does|pods do} not run again")
                                : MAQUETA_TEXT("WhatIf", "{n} {n|pod does|pods do} not get ready"),
            stranded));
    return harms;
}

// "It" is clear only where the outage is all that the headline tells.
Sentence howLongDown(const std::vector<Outage>& down, bool onlyHarm) {
    constexpr std::size_t longestName = 30;
    const auto forGood = std::ranges::count_if(down, [](const Outage& o) { return !o.length; });
    const base::SentenceFields fields{
        {"n", std::to_string(forGood)},
        {"name", down.front().workload.name},
        {"all", std::to_string(down.size())},
        {"length", lengthText(down.front().length.value_or(sim::Duration{}))}};
    const bool one = down.size() == 1;
    if (forGood == 0)
        return {!one       ? MAQUETA_TEXT("WhatIf", "The longest outage lasts {length}.")
                : onlyHarm ? MAQUETA_TEXT("WhatIf", "It is back after {length}.")
                           : MAQUETA_TEXT("WhatIf", "{name} is back after {length}."),
                fields};
    if (one)
        return {onlyHarm ? MAQUETA_TEXT("WhatIf", "It stays down {until}.")
                         : MAQUETA_TEXT("WhatIf", "{name} stays down {until}."),
                fields,
                {{"until", down[0].until}}};
    if (forGood == 1 && down.front().workload.name.size() <= longestName)
        return {MAQUETA_TEXT("WhatIf", "Of the {all}, {name} stays down."), fields};
    return {forGood == std::ssize(down) ? MAQUETA_TEXT("WhatIf", "They all stay down.")
            : forGood == 1              ? MAQUETA_TEXT("WhatIf", "One of the {all} stays down.")
                                        : MAQUETA_TEXT("WhatIf", "{n} of the {all} stay down."),
            fields};
}

Sentence detailOf(const Answer& answer, std::size_t harms) {
    if (!answer.down.empty()) return howLongDown(answer.down, harms == 1 && answer.doubts.empty());
    if (!answer.blocked.empty())
        return {"{pod}: {reason}",
                {{"pod", answer.blocked.front().pod}},
                {{"reason", answer.blocked.front().reason}}};
    if (answer.ok && answer.lostPods == 0 && asksFor<Lose>(answer.question))
        return {answer.doubts.gap.empty() ? MAQUETA_TEXT("WhatIf", "No pod runs there.")
                                          : MAQUETA_TEXT("WhatIf", "The dump shows no pod there.")};
    if (answer.controlPlaneStops) return {MAQUETA_TEXT("WhatIf", "The other pods go on running.")};
    if (!answer.emptiedServices.empty()) return {};
    if (!answer.ok)
        return {
            "{all}.",
            {},
            {{"all", withHiccup({MAQUETA_TEXT("WhatIf", "Nothing goes down")}, answer.hiccup)}}};
    for (const FateCount& count : answer.fates)
        if (count.fate == Fate::RunsAgain)
            return {"{n} {pods} {says}.",
                    {{"n", std::to_string(count.pods)}, {"pods", count.pods == 1 ? "pod" : "pods"}},
                    {{"says", count.says}}};
    return {};
}

Sentence fitsSentence(const Fit& fit) {
    const std::int64_t fits = fit.afterwards.value_or(fit.today).fits;
    const Sentence count{
        fit.afterwards ? MAQUETA_TEXT("WhatIf", "Then {n} more {n|pod|pods} of {name} "
                                                "{n|fits|fit}, and today {today}.")
        : fits == 0    ? MAQUETA_TEXT("WhatIf", "No more pods of {name} fit.")
                       : MAQUETA_TEXT("WhatIf", "{n} more {n|pod|pods} of {name} {n|fits|fit}."),
        {{"n", std::to_string(fits)},
         {"name", fit.workload.name},
         {"today", std::to_string(fit.today.fits)}}};
    return inARow({count, preemptionSentence(fit.afterwards.value_or(fit.today))});
}

Sentence joined(const char* pattern, const std::vector<Sentence>& items) {
    Sentence all;
    for (const Sentence& item : items) {
        if (item.empty()) continue;
        all = all.empty() ? item : Sentence{pattern, {}, {{"a", all}, {"b", item}}};
    }
    return all;
}

} // namespace

Sentence listOf(const std::vector<Sentence>& items) {
    constexpr std::size_t mostNamed = 5;
    if (items.size() < 2) return items.empty() ? Sentence() : items.front();
    const std::size_t before = std::min(items.size(), mostNamed) - 1;
    return {
        MAQUETA_TEXT("WhatIf", "{others} and {last}"),
        {},
        {{"others", joined("{a}, {b}", {items.begin(), items.begin() + std::ptrdiff_t(before)})},
         {"last", items.size() > mostNamed
                      ? counted(MAQUETA_TEXT("WhatIf", "{n} more"), items.size() - before)
                      : items.back()}}};
}

Sentence inARow(const std::vector<Sentence>& sentences) {
    return joined("{a} {b}", sentences);
}

Sentence sentenceOf(const Nodes& nodes) {
    if (nodes.key == "node") return base::verbatim(nodes.value);
    return {nodes.key.empty()     ? MAQUETA_TEXT("WhatIf", "all nodes")
            : nodes.key == "pool" ? MAQUETA_TEXT("WhatIf", "the pool “{value}”")
            : namesZone(nodes)    ? MAQUETA_TEXT("WhatIf", "zone {value}")
                                  : MAQUETA_TEXT("WhatIf", "the nodes with {key}={value}"),
            {{"key", nodes.key}, {"value", nodes.value}}};
}

Sentence sentenceOf(const Change& change) {
    return std::visit(
        base::Overloaded{
            [](const Lose& c) {
                return aboutNodes(MAQUETA_TEXT("WhatIf", "Lose {nodes}"), c.nodes);
            },
            [](const Drain& c) {
                return aboutNodes(MAQUETA_TEXT("WhatIf", "Drain {nodes}"), c.nodes);
            },
            [](const Upgrade& c) {
                return aboutNodes(MAQUETA_TEXT("WhatIf", "Upgrade {nodes}"), c.nodes);
            },
            [](const Scale& c) {
                return aboutScale(MAQUETA_TEXT("WhatIf", "Scale {name} to {n}"), c);
            },
            [](const AddNodes& c) {
                return Sentence{MAQUETA_TEXT("WhatIf", "Add {n} {n|node|nodes} like {nodes}"),
                                {{"n", std::to_string(c.count)}},
                                {{"nodes", sentenceOf(c.like)}}};
            },
            [](const Edit&) { return Sentence{MAQUETA_TEXT("WhatIf", "Make the change")}; },
            [](const Fill& c) {
                return Sentence{MAQUETA_TEXT("WhatIf", "Fill the memory of {node}"),
                                {{"node", c.node}}};
            }},
        change);
}

Sentence sentenceOf(const Question& question) {
    std::vector<Sentence> parts;
    for (const Change& change : question.changes) parts.push_back(sentenceOf(change));
    if (question.fit)
        parts.push_back({MAQUETA_TEXT("WhatIf", "How many more pods of {name} fit?"),
                         {{"name", question.fit->name}}});
    return joined("{a} · {b}", parts);
}

std::string lengthText(sim::Duration length) {
    const std::int64_t all = (length + sim::milliseconds(999)).wholeSeconds();
    const auto two = [](std::int64_t a, const char* unit, std::int64_t b, const char* smaller) {
        return std::to_string(a) + unit + (b > 0 ? " " + std::to_string(b) + smaller : "");
    };
    if (all >= 3600) return two(all / 3600, " h", all / 60 % 60, " min");
    return all >= 60 ? two(all / 60, " min", all % 60, " s") : std::to_string(all) + " s";
}

std::string amountText(std::string_view resource, const base::Quantity& amount) {
    if (resource == api::names::cpu) return amount.text() + " CPU";
    if (resource != api::names::memory) return amount.text() + " " + std::string(resource);
    constexpr std::int64_t mebibyte = 1 << 20;
    const std::int64_t mebibytes = amount.value() / mebibyte + (amount.value() % mebibyte > 0);
    if (mebibytes % 1024 == 0) return std::to_string(mebibytes / 1024) + " GiB";
    return std::to_string(mebibytes) + " MiB";
}

bool hasSeveralPools(const api::ClusterView& view) {
    const std::vector<const api::Node*> nodes = view.all<api::Node>();
    return std::ranges::any_of(nodes, [&](const api::Node* node) {
        return api::poolNameOf(*node) != api::poolNameOf(*nodes.front());
    });
}

Sentence limitSentence(const std::string& limit, const std::string& pool) {
    constexpr std::pair<std::string_view, const char*> rules[] = {
        {"quota", MAQUETA_TEXT("WhatIf", "A quota of the namespace allows no more.")},
        {"admission", MAQUETA_TEXT("WhatIf", "The API server refuses the next pod.")},
        {"ports", MAQUETA_TEXT("WhatIf", "Its host port is taken on the nodes.")},
        {"taint", MAQUETA_TEXT("WhatIf", "The nodes have taints that it does not tolerate.")},
        {"node-affinity", MAQUETA_TEXT("WhatIf", "No node that takes pods matches its selector.")},
        {"pod-affinity", MAQUETA_TEXT("WhatIf", "No node is near the pods that it must be near.")},
        {"anti-affinity", MAQUETA_TEXT("WhatIf", "Anti-affinity leaves no node for another pod.")},
        {"spread", MAQUETA_TEXT("WhatIf", "One more pod would break its spread constraint.")},
        {"volume", MAQUETA_TEXT("WhatIf", "No node can give it its volumes.")},
        {"unschedulable", MAQUETA_TEXT("WhatIf", "No node takes pods.")}};
    for (const auto& [name, pattern] : rules)
        if (name == limit) return {pattern};
    const Sentence what = limit == "cpu"      ? base::verbatim("CPU")
                          : limit == "memory" ? Sentence{MAQUETA_TEXT("WhatIf", "Memory")}
                          : limit == "pods"   ? Sentence{MAQUETA_TEXT("WhatIf", "Room for pods")}
                                              : base::verbatim(limit);
    return {pool.empty() ? MAQUETA_TEXT("WhatIf", "{what} runs out first.")
                         : MAQUETA_TEXT("WhatIf", "{what} in the pool “{pool}” runs out first."),
            {{"pool", pool}},
            {{"what", what}}};
}

Sentence refusalSentence(const std::string& message) {
    return {MAQUETA_TEXT("WhatIf", "The API server refuses its new pods: {why}."),
            {{"why", message}}};
}

Sentence preemptionSentence(const Room& room) {
    if (room.byPreemption == 0) return {};
    return counted(
        MAQUETA_TEXT("WhatIf", "With preemption of lower-priority pods, {n} {n|fits|fit}."),
        room.fits + room.byPreemption);
}

void Doubts::add(const Doubts& more) {
    for (const auto& [pattern, its] : more.names) names[pattern].insert(its.begin(), its.end());
}

std::vector<Sentence> Doubts::sentences() const {
    std::vector<Sentence> all;
    if (!gap.empty()) all.push_back(gap);
    for (const auto& [pattern, its] : names) all.push_back(aboutNames(pattern.data(), its));
    return all;
}

Sentence Doubts::around(const Sentence& headline) const {
    if (empty()) return headline;
    return inARow({{MAQUETA_TEXT("WhatIf", "Uncertain:")}, headline, inARow(sentences())});
}

void sumUp(Answer& answer) {
    answer.condition = conditionOf(answer.question);
    if (!answer.refused.empty()) {
        answer.ok = false;
        answer.headline = {MAQUETA_TEXT("WhatIf", "The cluster refuses the change.")};
        answer.rest = base::verbatim(answer.refused);
        return;
    }
    if (answer.question.changes.empty()) {
        answer.ok = answer.fit->today.fits > 0;
        answer.headline = fitsSentence(*answer.fit);
        answer.rest = answer.fit->today.says;
        return;
    }
    std::vector<Sentence> harms = harmsIn(answer);
    answer.ok = harms.empty();
    if (answer.ok)
        harms.push_back(withHiccup({answer.doubts.gap.empty()
                                        ? MAQUETA_TEXT("WhatIf", "nothing goes down")
                                        : MAQUETA_TEXT("WhatIf", "no known workload goes down")},
                                   answer.hiccup));
    answer.headline = {
        "{condition}, {harms}.", {}, {{"condition", answer.condition}, {"harms", listOf(harms)}}};
    std::vector<Sentence> rest{detailOf(answer, harms.size())};
    if (answer.controlPlaneStops)
        rest.insert(rest.begin(), Sentence{MAQUETA_TEXT(
                                      "WhatIf", "Nothing can be changed or replaced any more.")});
    if (!answer.blocked.empty() && asksFor<Upgrade>(answer.question) &&
        !asksFor<Drain>(answer.question))
        rest.insert(rest.begin(), {MAQUETA_TEXT("WhatIf", "The upgrade stops at {node}."),
                                   {{"node", answer.blocked.front().node}}});
    if (answer.fit) rest.push_back(fitsSentence(*answer.fit));
    rest.push_back(causeOf(answer));
    if (!answer.settled)
        rest.push_back(
            {MAQUETA_TEXT("WhatIf", "The run ended after {length}, before all had settled."),
             {{"length", lengthText(answer.ended - answer.struck)}}});
    answer.rest = inARow(rest);
    if (answer.fit && answer.fit->afterwards->fits == 0) answer.ok = false;
}

} // namespace maqueta::whatif
