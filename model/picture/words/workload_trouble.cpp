#include "picture/words/workload_trouble.h"

#include "base/strings.h"
#include "picture/pod_table.h"
namespace maqueta::cluster {
namespace {

using Cause = Trouble::Cause;

constexpr const char* unmeasured = MAQUETA_TEXT("Reasons", "the autoscaler has no measurements");

// Returns what stands behind a mark, up to the next of some signs. It is empty without the mark.
std::string wordBehind(const std::string& text, std::string_view mark, const char* ends) {
    const std::size_t at = text.find(mark);
    if (at == std::string::npos) return {};
    const std::size_t from = at + mark.size();
    return text.substr(from, text.find_first_of(ends, from) - from);
}

// The whole list is too long for a caption, and the details of the pod's owner have it.
std::string firstViolation(const std::string& message) {
    return std::string(
        base::trimmed(wordBehind(message.substr(message.find("PodSecurity ")), "\": ", "(")));
}

Trouble troubleOfRefusal(const std::string& message) {
    const auto has = [&](const char* words) { return base::contains(message, words); };
    const auto refusal = [](Cause cause, const char* plain, base::SentenceFields fields = {}) {
        return Trouble{"FailedCreate", {plain, std::move(fields)}, {cause}};
    };

    if (has("exceeded quota: "))
        return refusal(Cause::Quota,
                       MAQUETA_TEXT("Reasons", "exceeded quota: the namespace allows only {limit}"),
                       {{"limit", wordBehind(message, "limited: ", ", ")}});
    if (has("violates PodSecurity "))
        return refusal(
            Cause::PodSecurity,
            MAQUETA_TEXT("Reasons", "its namespace allows only {level} pods (Pod Security): {why}"),
            {{"level", wordBehind(message, "PodSecurity \"", ":")},
             {"why", firstViolation(message)}});
    if (has("pod rejected: RuntimeClass ") && has("not found"))
        return refusal(Cause::RuntimeClass,
                       MAQUETA_TEXT("Reasons", "its RuntimeClass does not exist"));
    if (has("failed quota: ") && has("must specify "))
        return refusal(Cause::QuotaNeeds,
                       MAQUETA_TEXT("Reasons", "the quota wants each pod to state {resource}"),
                       {{"resource", wordBehind(message, "must specify ", " ")}});
    if (has("error looking up service account "))
        return refusal(Cause::Account,
                       MAQUETA_TEXT("Reasons", "its ServiceAccount does not exist"));
    if (has("no PriorityClass "))
        return refusal(Cause::PriorityClass,
                       MAQUETA_TEXT("Reasons", "its PriorityClass does not exist"));
    if (has(" per Container") || has(" per Pod"))
        return refusal(Cause::LimitRange,
                       MAQUETA_TEXT("Reasons", "a LimitRange forbids pods of this size"));
    return refusal(Cause::Other, MAQUETA_TEXT("Reasons", "the API server refuses its pods"));
}

Trouble troubleIn(const Complaint& complaint, const Trouble& ofPod) {
    const std::string& word = complaint.reason;
    if (word.empty()) return ofPod;
    if (word == "FailedCreate") return troubleOfRefusal(complaint.message);
    if (word == "BackoffLimitExceeded")
        return {word, {MAQUETA_TEXT("Reasons", "its pods failed too often, so it gave up")}};
    if (word == "DeadlineExceeded")
        return {word, {MAQUETA_TEXT("Reasons", "it ran out of time, so it gave up")}};
    if (word == "PodFailurePolicy")
        return {word, {MAQUETA_TEXT("Reasons", "a pod failed in a way that ends the Job")}};
    if (word != "ProgressDeadlineExceeded") return {word, base::verbatim(complaint.message)};

    // That a rollout has passed its deadline says less than what stops its pods.
    if (!ofPod.empty() && !isOfResize(ofPod)) return ofPod;
    return {word, {MAQUETA_TEXT("Reasons", "no new pod became Ready before its deadline")}};
}

// A CronJob keeps the pods of earlier runs, and only the newest tells.
bool lastRunFailed(const Picture& picture, const WorkloadPicture& of) {
    if (!runsOnSchedule(of.kind)) return false;

    const PodPicture* last = nullptr;
    for (const std::uint32_t index : podsOfWorkload(picture, of.kindName(), of.ns, of.name))
        if (const PodPicture& pod = picture.pods[index];
            base::isAmong(pod.phase, {"Failed", "Succeeded"}) &&
            (!last || pod.created > last->created))
            last = &pod;
    return last && last->phase == "Failed";
}

// A StatefulSet makes no pod while the record of its name is left, so that pod is its problem.
Trouble troubleOfHeldOrdinal(const Picture& picture, const WorkloadPicture& of, PodIndices pods) {
    if (!hasOrdinals(of.kind) || of.ready >= of.wanted) return {};

    for (const std::uint32_t index : pods)
        if (const PodPicture& pod = picture.pods[index]; pod.look == PodLook::Terminating)
            if (Trouble trouble = picture.troubleOf(pod); !trouble.empty()) return trouble;
    return {};
}

} // namespace

const AutoscalerPicture* autoscalerNamed(const Picture& picture, std::string_view ns,
                                         std::string_view name) {
    const auto found = std::ranges::find_if(
        picture.autoscalers, [&](const auto& each) { return each.ns == ns && each.name == name; });
    return found == picture.autoscalers.end() ? nullptr : &*found;
}

Trouble troubleOfAutoscaler(const AutoscalerPicture* scaler) {
    if (!scaler) return {};
    const auto& [word, message] = scaler->complaint;
    if (word == "TooManyReplicas" && scaler->share > 1) // Its condition outlasts the load.
        return {
            word,
            {MAQUETA_TEXT("Reasons", "the autoscaler needs more pods, but may make only {most}"),
             {{"most", std::to_string(scaler->most)}}}};
    if (!word.starts_with("Failed")) return {};
    if (word == "FailedGetScale")
        return {word,
                {MAQUETA_TEXT("Reasons", "the autoscaler finds no {kind} {name}"),
                 {{"kind", scaler->kind}, {"name", scaler->target}}}};
    if (const std::string lacks = wordBehind(message, "missing request for ", " "); !lacks.empty())
        return {word,
                {MAQUETA_TEXT("Reasons", "the autoscaler needs pods that request {resource}"),
                 {{"resource", lacks}}},
                {Cause::AutoscalerNeeds}};
    return {word, {unmeasured}};
}

bool isOfResize(const Trouble& trouble) {
    return trouble.word.starts_with("Resize");
}

bool isFailure(const Trouble& trouble) {
    return !trouble.empty() && trouble.word != "DeploymentPaused" &&
           trouble.word != "TooManyReplicas" && !isOfResize(trouble) &&
           !trouble.has(Cause::DataHasCome) && trouble.plain.text() != unmeasured;
}

base::Sentence headlineOf(const Trouble& trouble) {
    if (trouble.word == "TooManyReplicas") return {MAQUETA_TEXT("Reasons", "at maximum")};
    if (trouble.plain.text() == unmeasured) return {MAQUETA_TEXT("Reasons", "no metrics")};
    if (trouble.has(Cause::TargetPort)) return {MAQUETA_TEXT("Reasons", "wrong targetPort")};
    if (trouble.has(Cause::Protocol)) return {MAQUETA_TEXT("Reasons", "wrong protocol")};
    if (trouble.has(Cause::SharedLabel)) return {MAQUETA_TEXT("Reasons", "selects too much")};
    if (trouble.has(Cause::Loopback)) return {MAQUETA_TEXT("Reasons", "only on 127.0.0.1")};
    return base::verbatim(trouble.word);
}

const PodPicture* troubledPodAmong(const Picture& picture, PodIndices pods, bool withEnded) {
    constexpr std::size_t fewPods = 64; // Reading so few is faster than getting the table.
    const auto table = pods.size() > fewPods ? podTableOf(picture) : nullptr;

    const PodPicture *old = nullptr, *resized = nullptr;
    for (const std::uint32_t index : pods) {
        if (table && table->rows()[index].well) continue;
        const PodPicture& pod = picture.pods[index];
        if (pod.look == PodLook::Terminating || (!withEnded && pod.phase == "Failed")) continue;

        const Trouble trouble = picture.troubleOf(pod);
        if (trouble.empty()) continue;
        if (!isOfResize(trouble) && !picture.isOld(pod)) return &pod;
        if (const PodPicture*& first = isOfResize(trouble) ? resized : old; !first) first = &pod;
    }
    return old ? old : resized;
}

Trouble troubleAmong(const Picture& picture, PodIndices pods, bool withEnded) {
    const PodPicture* pod = troubledPodAmong(picture, pods, withEnded);
    return pod ? picture.troubleOf(*pod) : Trouble{};
}

Trouble troubleOfWorkload(const Picture& picture, const WorkloadPicture& of, PodIndices pods) {
    // A Job that waits before it tries again has nothing but its failed pod to tell why.
    const bool waits = runsOnce(of.kind) && !of.ended && of.running == 0;
    Trouble own =
        troubleIn(of.complaint, troubleAmong(picture, pods, waits || lastRunFailed(picture, of)));
    if (!own.empty() && !isOfResize(own)) return own;
    if (Trouble held = troubleOfHeldOrdinal(picture, of, pods); !held.empty()) return held;
    if (of.paused)
        return {"DeploymentPaused", {MAQUETA_TEXT("Reasons", "changes wait until it is resumed")}};
    Trouble ofScaler = troubleOfAutoscaler(picture.autoscalerOf(of.kindName(), of.ns, of.name));
    return ofScaler.empty() ? own : ofScaler;
}

Trouble troubleOfWorkload(const Picture& picture, std::string_view kind, std::string_view ns,
                          std::string_view name) {
    const std::vector<std::uint32_t> pods = podsOfWorkload(picture, kind, ns, name);
    if (const WorkloadPicture* known = picture.workload({kind, ns, name}))
        return troubleOfWorkload(picture, *known, pods);
    return troubleAmong(picture, pods, true);
}

} // namespace maqueta::cluster
