// The scheduler's message lists a reason for each node. This file says them in a few words.
#include "picture/words/pod_refusal.h"

#include "base/quantity.h"
#include "base/strings.h"
#include "scheduler/framework/status.h"

#include <algorithm>
#include <charconv>

namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;

struct RefusalCause {
    std::string_view mark;       // A substring of the scheduler's reason.
    const char* alone;           // The text when all nodes have this one reason.
    const char* among = nullptr; // Continues "every node". Null for a reason of the pod.
    Cause kind = Cause::Other;
};

constexpr const char* pendingWord = "Pending";
constexpr const char* noNodeReady = MAQUETA_TEXT("Trouble", "no worker is ready");
constexpr const char* isNotReady = MAQUETA_TEXT("Trouble", "is not ready");
constexpr const char* lacksMemory = MAQUETA_TEXT("Trouble", "lacks memory");
constexpr const char* lacksLabel = MAQUETA_TEXT("Trouble", "lacks a label");
constexpr const char* volumeElsewhere = MAQUETA_TEXT("Trouble", "no node can reach its volume");
constexpr const char* lacksVolume = MAQUETA_TEXT("Trouble", "cannot reach its volume");
constexpr const char* diskInUse = MAQUETA_TEXT("Trouble", "another pod holds its volume");
constexpr const char* volumeGone = MAQUETA_TEXT("Trouble", "the volume of its claim is gone");
constexpr const char* noVolume = MAQUETA_TEXT("Trouble", "its claim has no volume");
constexpr const char* allCordoned = MAQUETA_TEXT("Trouble", "every worker is cordoned");
constexpr const char* isCordoned = MAQUETA_TEXT("Trouble", "is cordoned");
constexpr const char* noWorker = MAQUETA_TEXT("Trouble", "there is no worker");

// The first that fits counts, so a special reason stands before the general one. They speak of
// workers, because a control plane may have room and refuse the pod only for its taint.
constexpr RefusalCause refusalCauses[] = {
    {"Insufficient cpu", MAQUETA_TEXT("Trouble", "no worker has {cpu} free"),
     MAQUETA_TEXT("Trouble", "lacks CPU"), Cause::Room},
    {"Insufficient memory", MAQUETA_TEXT("Trouble", "no worker has {memory} of memory free"),
     lacksMemory, Cause::Room},
    {"Insufficient ephemeral-storage", MAQUETA_TEXT("Trouble", "no worker has enough disk free"),
     MAQUETA_TEXT("Trouble", "lacks disk space"), Cause::Room},
    {"Insufficient ", MAQUETA_TEXT("Trouble", "no worker has enough {rest} free"),
     MAQUETA_TEXT("Trouble", "lacks {rest}")},
    {"Too many pods", MAQUETA_TEXT("Trouble", "every worker is full of pods"),
     MAQUETA_TEXT("Trouble", "is full of pods"), Cause::Room},
    {"{node.kubernetes.io/not-ready", noNodeReady, isNotReady},
    {"{node.kubernetes.io/unreachable", noNodeReady, isNotReady},
    {"{node.kubernetes.io/memory-pressure",
     MAQUETA_TEXT("Trouble", "every worker is short of memory"), lacksMemory},
    {"{node.kubernetes.io/unschedulable", allCordoned, isCordoned},
    {"untolerated taint", MAQUETA_TEXT("Trouble", "it tolerates no node's taint"),
     MAQUETA_TEXT("Trouble", "has a taint")},
    {"were unschedulable", allCordoned, isCordoned},
    {"volume node affinity", volumeElsewhere, lacksVolume},
    {"PersistentVolume's node affinity", volumeElsewhere, lacksVolume},
    {"no available volume zone", volumeElsewhere, lacksVolume},
    {"node affinity/selector", MAQUETA_TEXT("Trouble", "no node has the labels it asks for"),
     lacksLabel, Cause::Labels},
    {"missing required label", MAQUETA_TEXT("Trouble", "no node has the label it spreads by"),
     lacksLabel, Cause::Spread},
    {"satisfy plugin", MAQUETA_TEXT("Trouble", "the node it asks for is not there"),
     MAQUETA_TEXT("Trouble", "is not the one it asks for"), Cause::OtherNode},
    {"requested node name", MAQUETA_TEXT("Trouble", "the node it asks for is not there"),
     MAQUETA_TEXT("Trouble", "is not the one it asks for")},
    {"affinity terms conflict",
     MAQUETA_TEXT("Trouble", "its affinity rules contradict each other")},
    {"anti-affinity rules", MAQUETA_TEXT("Trouble", "anti-affinity keeps it off every worker"),
     MAQUETA_TEXT("Trouble", "is near a pod it must avoid"), Cause::AntiAffinity},
    {"pod affinity rules", MAQUETA_TEXT("Trouble", "no node is near the pod it must join"),
     MAQUETA_TEXT("Trouble", "is far from the pod it must join"), Cause::Affinity},
    {"topology spread", MAQUETA_TEXT("Trouble", "its pods would be spread unevenly"),
     MAQUETA_TEXT("Trouble", "would upset the spread"), Cause::Spread},
    {"free ports", MAQUETA_TEXT("Trouble", "its host port is taken on every worker"),
     MAQUETA_TEXT("Trouble", "has its port taken"), Cause::HostPort},
    {"max volume count", MAQUETA_TEXT("Trouble", "no node can attach another volume"),
     MAQUETA_TEXT("Trouble", "is full of volumes")},
    {"no available disk", diskInUse, MAQUETA_TEXT("Trouble", "has its volume in use")},
    {"ReadWriteOncePod", diskInUse, MAQUETA_TEXT("Trouble", "has its volume in use")},
    {"available persistent volumes", noVolume, MAQUETA_TEXT("Trouble", "has no volume for it"),
     Cause::NoVolume},
    {"non-existent p", volumeGone},
    {"is being deleted", MAQUETA_TEXT("Trouble", "its claim {name} is being deleted")},
    {"pod is not owner", MAQUETA_TEXT("Trouble", "its claim belongs to another pod")},
    {"ephemeral volume controller", MAQUETA_TEXT("Trouble", "its claim has not been made yet")},
    {"persistentvolumeclaim \"", MAQUETA_TEXT("Trouble", "its claim {name} is missing"), nullptr,
     Cause::NoClaim},
    {"PersistentVolume", noVolume, nullptr, Cause::NoVolume},
    {"persistentvolume", volumeGone},
    {"StorageClass", noVolume, nullptr, Cause::NoVolume},
    {"storageclass", noVolume, nullptr, Cause::NoVolume},
    {"no nodes available", noWorker}};

base::Sentence cpusInWords(std::int64_t milli) {
    if (milli == 1000) return {MAQUETA_TEXT("Trouble", "1 CPU")};
    const std::string amount = base::Quantity::fromMilli(milli).text();
    if (milli % 1000 == 0) return {MAQUETA_TEXT("Trouble", "{n} CPUs"), {{"n", amount}}};
    return {MAQUETA_TEXT("Trouble", "{n} of CPU"), {{"n", amount}}};
}

struct FoundCause {
    const RefusalCause* cause;
    std::string_view reason;
    int nodes;

    base::Sentence said(const char* pattern, const PodPicture& pod) const {
        const std::string_view quoted = reason.substr(reason.find('"') + 1);
        return {
            pattern,
            {{"memory", base::Quantity::fromBytes(pod.memory).text()},
             {"name", std::string(quoted.substr(0, quoted.find('"')))},
             {"rest", std::string(reason.substr(reason.find(cause->mark) + cause->mark.size()))}},
            {{"cpu", cpusInWords(pod.cpuMilli)}}};
    }
};

// Returns the list of reasons in "0/3 nodes are available: 1 ..., 2 ...".
std::string_view reasonsInRefusal(std::string_view message) {
    constexpr std::string_view opening = "nodes are available: ";
    message = scheduler::withoutPostFilters(message);
    if (const std::size_t at = message.find(opening); at != message.npos)
        message.remove_prefix(at + opening.size());
    if (message.ends_with('.')) message.remove_suffix(1);
    return message;
}

// Returns null for an unknown reason.
const RefusalCause* refusalCauseOf(std::string_view reason) {
    for (const RefusalCause& cause : refusalCauses)
        if (base::contains(reason, cause.mark)) return &cause;
    return nullptr;
}

// Causes with the same wording are merged.
void addFoundCause(std::vector<FoundCause>& found, const FoundCause& one) {
    const auto same = std::find_if(found.begin(), found.end(), [&](const FoundCause& other) {
        return std::string_view(other.cause->among) == one.cause->among;
    });
    if (same == found.end())
        found.push_back(one);
    else
        same->nodes += one.nodes;
}

// "lacks CPU, has a taint or is cordoned", with the most frequent cause first.
base::Sentence listOfCauses(std::vector<FoundCause> found, const PodPicture& pod) {
    std::stable_sort(found.begin(), found.end(),
                     [](const FoundCause& a, const FoundCause& b) { return a.nodes > b.nodes; });
    base::Sentence list = found.front().said(found.front().cause->among, pod);
    for (std::size_t i = 1; i < found.size(); ++i)
        list = {i + 1 < found.size() ? "{one}, {other}"
                                     : MAQUETA_TEXT("Trouble", "{one} or {other}"),
                {},
                {{"one", list}, {"other", found[i].said(found[i].cause->among, pod)}}};
    return list;
}

} // namespace

std::string withoutPreemption(std::string_view text) {
    return std::string(scheduler::withoutPostFilters(text));
}

Trouble plainRefusal(std::string_view message, const PodPicture& pod) {
    message = reasonsInRefusal(message);
    std::vector<FoundCause> found;
    std::vector<Cause> causes;
    bool anyUnknown = false;
    while (!message.empty()) {
        const std::string_view reason = message.substr(0, message.find(", "));
        message.remove_prefix(std::min(reason.size() + 2, message.size()));
        if (base::contains(reason, "{node-role.kubernetes.io/control-plane")) continue;

        const RefusalCause* cause = refusalCauseOf(reason);
        if (!cause) {
            anyUnknown = true;
            continue;
        }
        FoundCause one{cause, reason, 0};
        if (!cause->among) return {pendingWord, one.said(cause->alone, pod), {cause->kind}};
        causes.push_back(cause->kind);
        std::from_chars(reason.data(), reason.data() + reason.size(), one.nodes);
        addFoundCause(found, one);
    }
    if (anyUnknown) return {pendingWord, {MAQUETA_TEXT("Trouble", "no node can take it")}, causes};

    // A pod that names its node, as a DaemonSet's does, is kept out by that node's reason alone.
    const auto elsewhere = [](const FoundCause& f) { return f.cause->kind == Cause::OtherNode; };
    const bool named = found.size() > 1 && std::erase_if(found, elsewhere) > 0;
    if (found.empty()) return {pendingWord, {noWorker}};
    if (found.size() == 1 && !named)
        return {pendingWord, found[0].said(found[0].cause->alone, pod), causes};
    return {pendingWord,
            {named ? MAQUETA_TEXT("Trouble", "its node {reasons}")
                   : MAQUETA_TEXT("Trouble", "every worker {reasons}"),
             {},
             {{"reasons", listOfCauses(std::move(found), pod)}}},
            causes};
}

bool needsAnotherNode(const Trouble& trouble) {
    return trouble.has(Cause::Room) || trouble.has(Cause::AntiAffinity) ||
           trouble.has(Cause::HostPort);
}

base::Sentence plainRejection(std::string_view reason) {
    const RefusalCause* cause = refusalCauseOf(reason);
    if (!cause) return base::verbatim(std::string(reason));
    return FoundCause{cause, reason, 1}.said(cause->among ? cause->among : cause->alone, {});
}

} // namespace maqueta::cluster
