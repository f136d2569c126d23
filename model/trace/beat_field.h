// The fields of beats: what a caption, a lesson or a ring may know of what happened. Each has a
// constant with the type of its value; a name that nobody wrote down here does not compile, and
// nobody else turns a value into text or back.
//
// Two constants may share a name: "to" is a number of pods, or the member that leads next.
#pragma once

#include <algorithm>
#include <charconv>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::cluster {

struct NodePoints {
    std::string_view node;
    std::int64_t points = 0;
};
using Names = std::vector<std::string>;
// How long ago, in milliseconds; nothing when it never was.
using Ages = std::vector<std::optional<std::int64_t>>;

// clang-format off
#define MAQUETA_BEAT_FIELDS(X)                                                                     \
    /* Who and what. */                                                                            \
    X(machine, std::string, "machine")                                                             \
    X(role, std::string, "role")                                                                   \
    X(process, std::string, "process")                                                             \
    X(node, std::string, "node")                                                                   \
    X(workload, std::string, "workload")                                                           \
    X(workloadKind, std::string, "workloadKind")                                                   \
    X(owner, std::string, "owner")                                                                 \
    X(name, std::string, "name")                                                                   \
    X(replicaSet, std::string, "replicaSet")                                                       \
    X(container, std::string, "container")                                                         \
    X(probe, std::string, "probe")                                                                 \
    X(image, std::string, "image")                                                                 \
    X(ip, std::string, "ip")                                                                       \
    X(writer, std::string, "writer")                                                               \
    X(via, std::string, "via")                                                                     \
    X(store, std::string, "store")                                                                 \
    X(target, std::string, "target")                                                               \
    X(session, std::string, "session")                                                             \
    X(lease, std::string, "lease")                                                                 \
    X(before, std::string, "before")                                                               \
    X(fault, std::string, "fault")                                                                 \
    X(file, std::string, "file")                                                                   \
    X(budget, std::string, "budget")                                                               \
    X(preemptor, std::string, "preemptor")                                                         \
    X(preemptorNamespace, std::string, "preemptorNamespace")                                       \
    /* Why and how. */                                                                             \
    X(reason, std::string, "reason")                                                               \
    X(message, std::string, "message")                                                             \
    X(why, std::string, "why")                                                                     \
    X(cause, std::string, "cause")                                                                 \
    X(changed, std::string, "changed")                                                             \
    X(how, std::string, "how")                                                                     \
    X(stage, std::string, "stage")                                                                 \
    X(plugin, std::string, "plugin")                                                               \
    X(until, std::string, "until")                                                                 \
    X(size, std::string, "size")                                                                   \
    X(took, std::string, "seconds")                                                                \
    X(nominated, std::string, "nominated")                                                         \
    /* Requests. */                                                                                \
    X(act, std::int64_t, "act")                                                                    \
    X(effect, std::int64_t, "effect")                                                              \
    X(isRequest, bool, "request")                                                                  \
    X(request, std::string, "request")                                                             \
    X(ok, bool, "ok")                                                                              \
    X(verb, std::string, "verb")                                                                   \
    X(code, std::int64_t, "code")                                                                  \
    X(unchanged, bool, "unchanged") \
    X(stored, bool, "stored")                                                                      \
    X(warnings, std::string, "warnings") \
    X(lacks, std::string, "lacks")                                                                 \
    X(number, std::int64_t, "number")                                                              \
    X(most, std::int64_t, "most")                                                                  \
    X(seconds, std::int64_t, "seconds")                                                            \
    /* etcd. */                                                                                    \
    X(term, std::int64_t, "term")                                                                  \
    X(votes, std::int64_t, "votes")                                                                \
    X(candidate, std::string, "candidate")                                                         \
    X(leader, std::string, "leader")                                                               \
    X(nextLeader, std::string, "to")                                                               \
    X(behind, std::int64_t, "behind")                                                              \
    X(uncommitted, std::int64_t, "uncommitted")                                                    \
    X(members, std::int64_t, "members")                                                            \
    X(voters, std::int64_t, "voters")                                                              \
    X(learners, std::int64_t, "learners")                                                          \
    X(quorum, std::int64_t, "quorum")                                                              \
    X(answering, std::int64_t, "answering")                                                        \
    X(needed, std::int64_t, "needed")                                                              \
    X(change, std::string, "change")                                                               \
    X(member, std::string, "member")                                                               \
    X(hostsMember, bool, "member")                                                                 \
    /* Snapshots. */                                                                               \
    X(revision, std::int64_t, "revision")                                                          \
    X(keys, std::int64_t, "keys")                                                                  \
    X(bytes, std::int64_t, "bytes")                                                                \
    X(bump, std::int64_t, "bump")                                                                  \
    X(equal, std::int64_t, "equal")                                                                \
    X(returning, std::int64_t, "returning")                                                        \
    X(lost, std::int64_t, "lost")                                                                  \
    X(returns, std::string, "returns")                                                             \
    X(vanishes, std::string, "vanishes")                                                           \
    X(orphaned, std::int64_t, "orphaned")                                                          \
    X(endedLeases, std::int64_t, "leases")                                                         \
    X(watches, std::int64_t, "watches")                                                            \
    X(restarted, bool, "restarted")                                                                \
    /* Machines, ways and nodes. */                                                                \
    X(heldLeases, Names, "leases")                                                                 \
    X(silent, Names, "silent")                                                                     \
    X(sinceRenewal, Ages, "sinceRenewal")                                                          \
    X(silence, std::int64_t, "silence")                                                            \
    X(patience, std::int64_t, "patience")                                                          \
    X(ready, bool, "ready")                                                                        \
    X(ranDns, bool, "dns")                                                                         \
    X(again, bool, "again")                                                                        \
    X(existed, bool, "existed")                                                                    \
    X(cordoned, bool, "cordoned")                                                                  \
    X(sideA, Names, "sideA")                                                                       \
    X(sideB, Names, "sideB")                                                                       \
    X(oneWay, bool, "oneWay")                                                                      \
    X(cuts, std::int64_t, "cuts")                                                                  \
    X(runningPods, std::int64_t, "pods")                                                           \
    X(taints, Names, "taints")                                                                     \
    X(added, Names, "added")                                                                       \
    X(removed, Names, "removed")                                                                   \
    /* Deployments and pods. */                                                                    \
    X(claim, std::string, "claim")                                                                 \
    X(metric, std::string, "metric") \
    X(use, std::string, "use")                                                                     \
    X(aim, std::string, "aim")                                                                     \
    X(product, std::string, "product")                                                             \
    X(replicas, std::int64_t, "replicas")                                                          \
    X(least, std::int64_t, "least")                                                                \
    X(available, std::int64_t, "available")                                                        \
    X(updated, std::int64_t, "updated")                                                            \
    X(old, std::int64_t, "old")                                                                    \
    X(from, std::int64_t, "from")                                                                  \
    X(to, std::int64_t, "to")                                                                      \
    X(created, bool, "created")                                                                    \
    X(deadline, std::int64_t, "deadline")                                                          \
    X(generation, std::int64_t, "generation")                                                      \
    X(cancelled, bool, "cancelled")                                                                \
    X(grace, std::int64_t, "grace")                                                                \
    X(restarts, std::int64_t, "restarts")                                                          \
    X(init, bool, "init")                                                                          \
    X(assumed, bool, "assumed")                                                                    \
    /* The scheduler's decisions. */                                                               \
    X(scores, std::vector<NodePoints>, "scores")                                                   \
    X(points, std::int64_t, "points")                                                              \
    X(others, std::string, "others")                                                               \
    X(feasible, std::int64_t, "feasible")                                                          \
    X(nodes, std::int64_t, "nodes")                                                                \
    X(ruledOut, Names, "nodes")                                                                    \
    X(count, std::int64_t, "count")                                                                \
    X(bound, bool, "bound")                                                                        \
    /* A request that somebody follows. */                                                         \
    X(question, std::int64_t, "question")                                                          \
    X(event, std::int64_t, "event")                                                                \
    X(leg, std::int64_t, "leg")                                                                    \
    X(service, std::string, "service")                                                             \
    X(policy, std::string, "policy")                                                               \
    X(address, std::string, "address")                                                             \
    /* The sentence of a person's act, and the one around it. */                                   \
    X(sentence, std::string, "sentence")                                                           \
    X(around, std::string, "around")
// clang-format on

template <class T>
struct BeatKey {
    std::string_view name;
};

namespace field {
#define MAQUETA_BEAT_KEY(id, type, name) inline constexpr BeatKey<type> id{name};
MAQUETA_BEAT_FIELDS(MAQUETA_BEAT_KEY)
#undef MAQUETA_BEAT_KEY
} // namespace field

// As lessons, captions and files have it: "yes" and "no", lists with ", " between.
struct BeatField {
    std::string name;
    std::string text;

    // Of an act's sentence, whose fields have names of their own; and of a saved beat.
    static BeatField ofText(std::pair<std::string, std::string> field) {
        BeatField out;
        out.name = std::move(field.first);
        out.text = std::move(field.second);
        return out;
    }

    BeatField(BeatKey<std::string> key, std::string_view says) : name(key.name), text(says) {}
    template <std::integral N>
    requires(!std::same_as<N, bool>) BeatField(BeatKey<std::int64_t> key, N number)
        : name(key.name), text(std::to_string(number)) {}
    BeatField(BeatKey<std::int64_t> key, std::optional<std::int64_t> number)
        : name(key.name), text(number ? std::to_string(*number) : "") {}
    template <std::same_as<bool> Flag>
    BeatField(BeatKey<bool> key, Flag flag) : name(key.name), text(flag ? "yes" : "no") {}
    BeatField(BeatKey<Names> key, const Names& list) : name(key.name) {
        for (const std::string& one : list) add(one);
    }
    BeatField(BeatKey<Ages> key, const Ages& ages) : name(key.name) {
        for (std::size_t i = 0; i < ages.size(); ++i)
            text += (i == 0 ? "" : ", ") + (ages[i] ? std::to_string(*ages[i]) : "");
    }
    BeatField(BeatKey<std::vector<NodePoints>> key, const std::vector<NodePoints>& scores)
        : name(key.name) {
        for (const NodePoints& one : scores)
            add(std::string(one.node) + " " + std::to_string(one.points));
    }

private:
    BeatField() = default;
    void add(const std::string& entry) { text += (text.empty() ? "" : ", ") + entry; }
};
using Fields = std::vector<BeatField>;

// What a field's text says; of one that is not there, the text is empty.
template <class T>
struct BeatValue;
template <>
struct BeatValue<std::string> {
    static std::string_view read(std::string_view text) { return text; }
};
template <>
struct BeatValue<std::int64_t> {
    static std::optional<std::int64_t> read(std::string_view text) {
        std::int64_t number = 0;
        const auto end = std::from_chars(text.data(), text.data() + text.size(), number);
        return end.ec == std::errc() ? std::optional(number) : std::nullopt;
    }
};
template <>
struct BeatValue<bool> {
    static bool read(std::string_view text) { return text == "yes"; }
};
template <class Entry, class Of>
std::vector<Entry> readEntries(std::string_view text, Of&& of) {
    std::vector<Entry> out;
    while (!text.empty()) {
        const std::size_t end = std::min(text.find(", "), text.size());
        out.push_back(of(text.substr(0, end)));
        text.remove_prefix(std::min(end + 2, text.size()));
    }
    return out;
}
template <>
struct BeatValue<Names> {
    static std::vector<std::string_view> read(std::string_view text) {
        return readEntries<std::string_view>(text, [](std::string_view entry) { return entry; });
    }
};
template <>
struct BeatValue<Ages> {
    static Ages read(std::string_view text) {
        return readEntries<std::optional<std::int64_t>>(text, BeatValue<std::int64_t>::read);
    }
};
template <>
struct BeatValue<std::vector<NodePoints>> {
    static std::vector<NodePoints> read(std::string_view text) {
        return readEntries<NodePoints>(text, [](std::string_view entry) {
            const std::size_t space = std::min(entry.rfind(' '), entry.size());
            return NodePoints{
                entry.substr(0, space),
                BeatValue<std::int64_t>::read(entry.substr(std::min(space + 1, entry.size())))
                    .value_or(0)};
        });
    }
};

} // namespace maqueta::cluster
