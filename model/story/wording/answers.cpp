#include "story/wording/answers.h"

#include "base/strings.h"
#include "story/judging/cluster_checks.h"
#include "story/wording/findings.h"
#include "story/words.h"

namespace maqueta::story {
namespace {

using base::Sentence;
using cluster::Beat;
using cluster::Picture;
namespace field = cluster::field;

// An answer names its pod as "pod/web-1". Null unless exactly one namespace has such a pod.
const cluster::PodPicture* podOf(const Beat& answer, const Picture& now) {
    const std::string name(base::cut(answer.object, '/').second);
    if (std::count_if(now.pods.begin(), now.pods.end(),
                      [&](const auto& pod) { return pod.name == name; }) != 1)
        return nullptr;
    return base::findBy(now.pods, &cluster::PodPicture::name, name);
}

struct Unserved {
    std::string_view why; // as the answer's beat has it
    const char* cause;
    bool mayBeStored = false;
};

constexpr Unserved unservedRequests[] = {
    {"no-quorum", MAQUETA_TEXT("Story", "etcd has no majority (quorum)"), true},
    {"no-leader", MAQUETA_TEXT("Story", "etcd had no leader"), true},
    {"no-space", MAQUETA_TEXT("Story", "etcd's database is full")},
    {"no-server", MAQUETA_TEXT("Story", "no API server is ready")},
    {"balancer", MAQUETA_TEXT("Story", "kubectl cannot reach the load balancer")},
    {"cable", MAQUETA_TEXT("Story", "your own network cable is out")}};

Sentence whatStopsWrites(const Story& story, const Picture& now) {
    const Obstacle store = storeObstacle(now, story.meanwhile.machinesChanged);
    return store ? wordsOf(*store, now).says : Sentence{};
}

} // namespace

Result whileUnanswered(const Story& story, const Picture& now) {
    return {{story.action->field("client") ? MAQUETA_TEXT("Story", "Your request is on its way.")
                                           : MAQUETA_TEXT("Story", "You ask the cluster: {act}."),
             {},
             {{"act", sentenceIn(*story.action)}}},
            Sentence{MAQUETA_TEXT("Story", "kubectl waits for the answer.")} +
                whatStopsWrites(story, now)};
}

Result afterFailedRemoval(const Story& story, const Picture& now) {
    const std::string name(story.action->get(field::machine));
    const cluster::MachinePicture* node = now.machine(name);
    const Sentence says{node && !node->exists
                            ? MAQUETA_TEXT("Story", "{node} is gone, but its Node is not deleted.")
                            : MAQUETA_TEXT("Story", "{node} is not removed."),
                        {{"node", name}}};

    const std::string_view message = story.answer->get(field::message);
    if (base::contains(message, "declare no controller"))
        return {says,
                {MAQUETA_TEXT("Story", "A drain evicts no pod that nothing would replace. Delete "
                                       "{pods} first, or uncordon the node."),
                 {{"pods", std::string(base::cut(message, ':').second.substr(1))}}}};
    if (message.ends_with("has been uncordoned"))
        return {says, {MAQUETA_TEXT("Story", "It was uncordoned before its drain had ended.")}};

    const Result usual = afterRefusal(story, now);
    return {says, story.answer->get(field::why).empty() ? usual.why : usual.says};
}

Result afterRefusal(const Story& story, const Picture& now) {
    const Beat& answer = *story.answer;
    const Sentence late{MAQUETA_TEXT(
        "Story", "It can still be stored later only if a leader has put it in its log.")};
    if (answer.get(field::why) == "no-quorum" && answer.get(field::answering) == 0)
        return {{MAQUETA_TEXT("Story", "Your request has failed.")},
                {MAQUETA_TEXT("Story", "No member of etcd was running.")}};

    if (answer.get(field::why) == "no-quorum" && answer.get(field::voters) == 2)
        return {{MAQUETA_TEXT("Story", "Not confirmed: two etcd members are no safer than one.")},
                Sentence{MAQUETA_TEXT("Story", "Of two, a majority means both.")} + late};

    for (const Unserved& each : unservedRequests)
        if (each.why == answer.get(field::why))
            return {{MAQUETA_TEXT("Story", "Refused: {cause}."), {}, {{"cause", {each.cause}}}},
                    each.mayBeStored ? late
                                     : Sentence{story.steps.empty()
                                                    ? MAQUETA_TEXT("Story", "Nothing has changed.")
                                                    : ""}};

    if (answer.get(field::code) == 0 && story.steps.empty()) {
        const Sentence cause = whatStopsWrites(story, now);
        return {{MAQUETA_TEXT("Story", "No answer has reached kubectl.")},
                cause.empty() ? late : cause};
    }

    constexpr int tooManyRequests = 429; // A budget refuses an eviction with this code.
    const auto* pod = answer.get(field::code) == tooManyRequests ? podOf(answer, now) : nullptr;
    if (pod && pod->machine >= 0)
        return {
            {MAQUETA_TEXT("Story", "A pod of {workload} may not be evicted, and stays on {node}."),
             {{"workload", pod->workload}, {"node", now.machineAt(pod->machine)->spec.name}}},
            {MAQUETA_TEXT(
                "Story",
                "A PodDisruptionBudget allows no loss. Run more pods, or loosen the budget.")}};

    return {{story.steps.empty() ? MAQUETA_TEXT("Story", "Your request has failed.")
                                 : MAQUETA_TEXT("Story", "A part of your request has failed.")},
            base::verbatim(std::string(answer.get(field::message)))};
}

Sentence remarkIn(const Beat* answer) {
    if (!answer) return {};
    if (const std::string_view warnings = answer->get(field::warnings); !warnings.empty())
        return {MAQUETA_TEXT("Story", "The API server warns: {warning}"),
                {{"warning", std::string(base::cut(warnings, '\n').first)}}};
    const std::string* lacks = answer->field(field::lacks.name);
    if (!lacks) return {};
    return {MAQUETA_TEXT("Story", "A limit of this model: {lacks}."),
            {},
            {{"lacks", {lacks->c_str()}}}};
}

} // namespace maqueta::story
