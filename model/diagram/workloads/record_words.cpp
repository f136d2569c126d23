#include "diagram/workloads/record_words.h"

#include "base/strings.h"
#include "diagram/workloads/schedule_words.h"
#include "picture/pod_table.h"
#include "picture/words/workload_trouble.h"
#include "story/words.h"

namespace maqueta::diagram {
namespace {

using story::number;

const char* patternOfSum(const cluster::AutoscalerPicture::Sum& sum) {
    if (!sum.isLimited)
        return MAQUETA_TEXT("Grid", "{n} {n|pod|pods} × {use} ÷ {aim} = {product}, so {to}");

    const bool isRaised =
        base::wholeNumber<std::int64_t>(base::cut(sum.product, '.').first) < sum.asked;
    return isRaised ? MAQUETA_TEXT("Grid", "{n} × {use} ÷ {aim} = {product}, but at least {to}")
                    : MAQUETA_TEXT("Grid", "{n} × {use} ÷ {aim} = {product}, limited to {to}");
}

class RecordWriter {
public:
    RecordWriter(const GridDraft& draft, const GridRow& row)
        : draft_(draft)
        , picture_(draft.picture)
        , row_(row)
        , out_{draft.needs.shownName(row.object.name), row.object.kind} {}

    RecordWords take() {
        using enum GridRow::Kind;
        switch (row_.kind) {
        case Owner: owner(*row_.owner); break;
        case Ordinal: ordinal(); break;
        case Claim: claim(*row_.claim); break;
        case Autoscaler: autoscaler(*row_.autoscaler); break;
        case Budget: budget(*row_.budget); break;
        case Quota: quota(*row_.quota); break;
        case Record: out_.state = draft_.sketch.say(row_.record->summary); break;
        case Namespace:
            out_.name = say(out_.name.empty() ? MAQUETA_TEXT("Grid", "in no namespace")
                                              : MAQUETA_TEXT("Grid", "namespace {name}"),
                            {{"name", row_.object.name}});
            break;
        case Rest: rest(); break;
        case Folded: folded(); break;
        case Blank:
        case ReplicaSet: break; // replica_sets.cpp
        }
        return std::move(out_);
    }

private:
    std::string say(const char* pattern, base::SentenceFields fields = {}) const {
        return draft_.sketch.say({pattern, std::move(fields)});
    }

    void trouble(const cluster::Trouble& found) {
        if (found.empty()) return;

        const bool isMild = found.word == "Pending" || !cluster::isFailure(found);
        const RecordWords::Line line{draft_.sketch.say(cluster::headlineOf(found)),
                                     draft_.sketch.say(found.plain)};
        out_.look = isMild ? DrawnShape::Look::Warning : DrawnShape::Look::Failed;
        out_.lines = {line};
        if (out_.inOneLine) out_.lines.push_back(*out_.inOneLine);
        out_.inOneLine.reset();
    }

    void owner(const PodOwner& its) {
        out_.state = say(MAQUETA_TEXT("Grid", "{n} Ready"), {number("n", its.ready)});
        if (its.workload)
            workload(*its.workload);
        else
            withoutRecord(picture_.pods[its.pods.front()]);

        // The rows of its pods tell their own.
        const bool podsTell = row_.isOpen && its.workload && !its.workload->isDeployment() &&
                              its.workload->complaint.reason.empty();
        const cluster::Trouble found = its.trouble(picture_);
        const bool limitsMatterMore =
            row_.isOpen && its.workload && !its.workload->paused && !cluster::isFailure(found);
        if (!podsTell && !limitsMatterMore) trouble(found);
    }

    void withoutRecord(const cluster::PodPicture& pod) {
        out_.lines = {{.text = shortImage(pod.image)}};
        if (pod.workloadKind == "Pod")
            out_.kind = say(pod.workload == row_.object.name ? MAQUETA_TEXT("Grid", "Pod, no owner")
                                                             : MAQUETA_TEXT("Grid", "static pod"));
        if (pod.onlyRunning || (pod.workloadKind != "Pod" && api::info(pod.workloadKind).hasPods()))
            out_.kind = say(MAQUETA_TEXT("Grid", "no record"));
        if (row_.owner->pods.size() == 1 && !pod.trouble)
            out_.state = draft_.sketch.say(stateWordOf(picture_, pod));
    }

    void workload(const cluster::WorkloadPicture& its) {
        if (cluster::runsOnSchedule(its.kind)) return cronJob(its);
        if (cluster::runsOnce(its.kind)) return job(its);

        out_.count = "×" + std::to_string(its.wanted);
        out_.state = draft_.sketch.say(readyCountOf(row_.owner->ready, its.wanted));
        out_.lines = {{.text = shortImage(its.image)}};
        // The arrow of an autoscaler must point at the number.
        if (picture_.autoscalerOf(row_.object.kind, its.ns, its.name)) out_.lines.clear();
        if (cluster::runsOnEachNode(its.kind))
            out_.lines = {{.text = say(its.wanted > 0 ? MAQUETA_TEXT("Grid", "one per node")
                                                      : MAQUETA_TEXT("Grid", "no node suits it"))}};

        // A lesson comes to the limits with its first update.
        const bool isTooEarly = draft_.options.grid.teaches && its.replicaSets.size() < 2;
        if (row_.isOpen && its.isDeployment() && !isTooEarly) limits(its);
    }

    // The pods are counted as they are drawn. The status follows them a moment later.
    void limits(const cluster::WorkloadPicture& deployment) {
        using enum cluster::PodLook;
        const auto table = cluster::podTableOf(picture_);
        int pods = 0, ready = 0;
        for (const std::uint32_t index : row_.owner->pods) {
            const cluster::PodRow& pod = table->rows()[index];
            const bool hasEnded = pod.look == Succeeded ||
                                  (pod.look == Failed && picture_.pods[index].phase == "Failed");
            pods += pod.look != Terminating && !pod.onlyRunning && !hasEnded;
            ready += pod.look == Ready && !pod.onlyRunning;
        }

        const bool awaitsMinReady = deployment.available < deployment.ready;
        const std::string all = say("{n} {n|pod|pods}", {number("n", pods)});
        const std::string serving =
            awaitsMinReady
                ? say(MAQUETA_TEXT("Grid", "{n} available"), {number("n", deployment.available)})
                : say(MAQUETA_TEXT("Grid", "{n} Ready"), {number("n", ready)});
        out_.state = serving;
        if (deployment.maxSurge.empty()) {
            out_.lines = {{serving, say(MAQUETA_TEXT("Grid", "Recreate: the old pods go first"))}};
            return;
        }

        const std::string atLeast = say(MAQUETA_TEXT("Grid", "at least {n}"),
                                        {number("n", deployment.least)}),
                          atMost = say(MAQUETA_TEXT("Grid", "at most {n}"),
                                       {number("n", deployment.most)});
        out_.lines = {
            {all, atMost, "maxSurge " + deployment.maxSurge, "maxSurge"},
            {serving, atLeast, "maxUnavailable " + deployment.maxUnavailable, "maxUnavailable"}};
        out_.inOneLine = {serving, atLeast, all + ", " + atMost, all};
    }

    void job(const cluster::WorkloadPicture& its) {
        const char* doing = its.running > 0 ? MAQUETA_TEXT("Grid", "{n} running")
                                            : MAQUETA_TEXT("Grid", "about to start");
        if (its.ended) doing = MAQUETA_TEXT("Grid", "finished");
        if (its.suspended) doing = MAQUETA_TEXT("Grid", "suspended");

        out_.state = say(MAQUETA_TEXT("Grid", "{n} of {all} done"),
                         {number("n", its.succeeded), number("all", its.wanted)});
        out_.lines = {{.text = say(doing, {number("n", its.running)})}};
        if (its.failed > 0)
            out_.lines.front().text +=
                ", " + say(MAQUETA_TEXT("Grid", "{n} failed"), {number("n", its.failed)});
    }

    void cronJob(const cluster::WorkloadPicture& its) {
        out_.state = its.next ? say(MAQUETA_TEXT("Grid", "again in {time}"),
                                    {{"time", countdownText(*its.next - picture_.now)}})
                              : say(MAQUETA_TEXT("Grid", "never again"));
        if (its.running > 0) out_.state = say(MAQUETA_TEXT("Grid", "runs now"));
        if (its.suspended) out_.state = say(MAQUETA_TEXT("Grid", "suspended"));
        out_.lines = {{.text = draft_.sketch.say(scheduleInWords(its.schedule))}};
    }

    void ordinal() {
        if (row_.pods.empty()) {
            out_.kind = say(MAQUETA_TEXT("Grid", "no pod"));
            return;
        }
        const cluster::PodPicture& pod = picture_.pods[row_.pods.front()];
        trouble(picture_.troubleOf(pod));
        if (out_.lines.empty()) out_.state = draft_.sketch.say(stateWordOf(picture_, pod));
    }

    std::string placeOf(const cluster::ClaimPicture& its) const {
        if (its.volume.empty()) return say(MAQUETA_TEXT("Grid", "it has no volume"));
        if (its.affinity.empty()) return say(MAQUETA_TEXT("Grid", "any node reaches it"));

        const auto& rules = its.affinity.front();
        const bool hasOnePlace = its.affinity.size() == 1 && rules.size() == 1 &&
                                 rules.front().values.size() == 1 && !rules.front().excludes;
        if (!hasOnePlace) return say(MAQUETA_TEXT("Grid", "some nodes reach it"));
        return say(rules.front().label.ends_with("zone")
                       ? MAQUETA_TEXT("Grid", "a volume in zone {name}")
                       : MAQUETA_TEXT("Grid", "a volume on {name}"),
                   {{"name", rules.front().values.front()}});
    }

    // A claim has one row, below the first of the workloads that use it.
    std::vector<std::string> otherUsersOf(const cluster::ClaimPicture& its) const {
        if (!row_.owner) return {};

        std::set<std::string> users;
        const auto table = cluster::podTableOf(picture_);
        for (const cluster::PodRun& run : table->runs()) {
            const cluster::PodPicture& pod = picture_.pods[run.first];
            if (base::isAmong(its.name, pod.claims) && pod.ns == its.ns) users.insert(pod.workload);
        }
        users.erase(row_.owner->id.name);
        return {users.begin(), users.end()};
    }

    void claim(const cluster::ClaimPicture& its) {
        out_.kind = say(its.name.empty() ? MAQUETA_TEXT("Grid", "Volume, no claim")
                                         : MAQUETA_TEXT("Grid", "Volume claim"));
        if (const auto others = otherUsersOf(its); !others.empty())
            out_.kind = say(MAQUETA_TEXT("Grid", "also used by {names}"),
                            {{"names", base::joined(others, ", ")}});
        out_.state = its.phase;
        out_.lines = {{.text = placeOf(its)}};
    }

    // The wait ends with the first measurement after the window.
    void waitToShrink(sim::Duration left) {
        const std::int64_t seconds = left.wholeSeconds();
        const std::string time =
            std::to_string(seconds / 60) + ':' + std::to_string(100 + seconds % 60).substr(1);
        out_.inOneLine = {say(seconds > 0 ? MAQUETA_TEXT("Grid", "waits {time}, then shrinks")
                                          : MAQUETA_TEXT("Grid", "about to shrink"),
                              {{"time", time}})};
        out_.lines.push_back(*out_.inOneLine);
    }

    void autoscaler(const cluster::AutoscalerPicture& its) {
        const cluster::AutoscalerPicture::Sum& sum = its.lastSum;
        out_.name = say(MAQUETA_TEXT("Grid", "Autoscaler"));
        out_.kind = say(MAQUETA_TEXT("Grid", "{least} to {most} pods"),
                        {number("least", its.least), number("most", its.most)});

        const std::string& use = its.latestUse();
        out_.lines = {
            {.text = say(use.empty() ? MAQUETA_TEXT("Grid", "no measurement, target {aim}")
                                     : MAQUETA_TEXT("Grid", "{metric} at {use}, target {aim}"),
                         {{"metric", its.metric}, {"use", use}, {"aim", its.aim}})}};
        if (its.waitsUntil) return waitToShrink(*its.waitsUntil - picture_.now);
        if (sum.pods == 0) return;

        const std::string text = say(patternOfSum(sum), {number("n", sum.pods),
                                                         {"use", sum.use},
                                                         {"aim", sum.aim},
                                                         {"product", sum.product},
                                                         number("to", sum.asked)});
        // Without its heading, an old sum would read as the present load.
        const bool isCurrent = sum.use == use && sum.metric == its.metric;
        out_.inOneLine = {isCurrent ? text : out_.lines.front().text};
        out_.lines.push_back({.text = say(MAQUETA_TEXT("Grid", "its last change ({metric}):"),
                                          {{"metric", sum.metric}})});
        out_.lines.push_back({text});
    }

    void budget(const cluster::BudgetPicture& its) {
        out_.kind = say(MAQUETA_TEXT("Grid", "Disruption budget"));
        out_.state = say(MAQUETA_TEXT("Grid", "{n} may go"), {number("n", its.allowed)});
        out_.lines = {{.text = say(MAQUETA_TEXT("Grid", "{n} Ready, at least {least}"),
                                   {number("n", its.healthy), number("least", its.needed)})}};
    }

    void quota(const cluster::QuotaPicture& its) {
        out_.state =
            say(MAQUETA_TEXT("Grid", "{used} of {hard}"), {{"used", its.used}, {"hard", its.hard}});
        out_.state.insert(0, its.resource.substr(its.resource.rfind('.') + 1) + ' ');
        out_.lines = {{.text = its.resource}};
        if (its.share < 1) return;

        out_.lines.front().lead = say(MAQUETA_TEXT("Grid", "quota is full"));
        out_.look = DrawnShape::Look::Warning;
    }

    void rest() {
        std::vector<std::string> parts;
        if (!row_.pods.empty())
            parts.push_back(say(MAQUETA_TEXT("Grid", "{n} more {n|pod|pods}"),
                                {number("n", row_.pods.size())}));
        if (row_.count > 0)
            parts.push_back(
                say(MAQUETA_TEXT("Grid", "{n} more {n|claim|claims}"), {number("n", row_.count)}));
        out_.name = base::joined(parts, ", ");
    }

    void folded() {
        const char* pattern = row_.unwell > 0
                                  ? MAQUETA_TEXT("Grid", "{n} more, {unwell} waiting or stuck")
                                  : MAQUETA_TEXT("Grid", "{n} more, all ready");
        out_.name = say(row_.count > 0 ? pattern : MAQUETA_TEXT("Grid", "show fewer"),
                        {number("n", row_.count), number("unwell", row_.unwell)});
    }

    const GridDraft& draft_;
    const cluster::Picture& picture_;
    const GridRow& row_;
    RecordWords out_;
};

} // namespace

bool RecordWords::repeatsState(std::span<const Line> shown) const {
    return !state.empty() && std::ranges::count(shown, state, &Line::lead) > 0;
}

std::string RecordWords::spoken(const std::string& fullName) const {
    std::vector<std::string> parts{count, repeatsState(lines) ? "" : state};
    for (const Line& line : lines) parts.insert(parts.end(), {line.lead, line.text, line.note});
    std::erase(parts, "");
    return kind + ' ' + fullName + ": " + base::joined(parts, ", ");
}

RecordWords recordWordsOf(const GridDraft& draft, const GridRow& row) {
    return RecordWriter(draft, row).take();
}

base::Sentence stateWordOf(const cluster::Picture& picture, const cluster::PodPicture& pod) {
    using enum cluster::PodLook;
    if (pod.look == Terminating) return base::verbatim("Terminating");
    if (const cluster::Trouble trouble = picture.troubleOf(pod); !trouble.empty())
        return base::verbatim(trouble.word);

    switch (pod.look) {
    case Assigned:
    case Starting: return {MAQUETA_TEXT("Grid", "starting")};
    case Running: return {MAQUETA_TEXT("Grid", "not Ready")};
    case Ready: return base::verbatim("Ready");
    default: return base::verbatim(std::string(picture.phaseOf(pod)));
    }
}

} // namespace maqueta::diagram
