// Images and the start of containers (pkg/kubelet/kuberuntime/kuberuntime_container.go,
// pkg/kubelet/images/image_manager.go).
#include "node/kubelet.h"

#include "api/names.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "images/catalogue.h"
#include "node/imported.h"
#include "node/inside/worker.h"
#include "node/pod/hooks.h"
#include "node/pod/probes.h"
#include "node/pod/status.h"
#include "node/pod/usual_use.h"
#include "node/pod/words.h"
#include "node/tokens.h"

#include <algorithm>
#include <bit>

namespace maqueta::node {
namespace {

// client-go/util/flowcontrol/backoff.go: doubles up to the last, begins anew after twice that.
void nextBackoff(sim::Duration& backoff, sim::Time& updatedAt, sim::Time event, sim::Time now,
                 sim::Duration first, sim::Duration last) {
    const bool fresh = backoff == sim::Duration{} || event - updatedAt > last * 2;
    backoff = fresh ? first : std::min(backoff * 2, last);
    updatedAt = now;
}

// The catalogue knows of some servers only that they do not end by themselves.
bool staysUp(const api::Container& container) {
    const api::ContainerRest& rest = api::readRest(container);
    shell::Words args;
    for (const Text& word : rest.args) args.push_back(word.str());
    return rest.command.empty() && images::staysUp(container.image, args);
}

// Nobody reads each pod of a large cluster, where one more Event for each would cost much.
bool tellsOfUnknownImage(const api::Pod& pod, const api::Container& container,
                         const KubeletOptions& options, Outbox& out) {
    constexpr std::size_t mostObjects = 10'000;
    const Image& image = options.images.find(container.image);
    return !image.imported && !image.runsFor && image.flaw == Flaw::None &&
           pod.meta.ns != "kube-system" && out.objects().size() <= mostObjects &&
           !images::isKnown(container.image);
}

// Docker Hub does not tell a missing repository from a private one.
std::string pullError(std::string_view image, bool lacksRepository) {
    const std::string full = fullImageName(image);
    const std::string failure = "failed to pull and unpack image " + inQuotes(full) +
                                ": failed to resolve reference " + inQuotes(full) + ": ";
    if (!lacksRepository)
        return "rpc error: code = NotFound desc = " + failure + full + ": not found";
    return failure + "pull access denied, repository does not exist or may require authorization: "
                     "server message: insufficient_scope: authorization failed";
}

std::string assumptionOf(const api::Container& container) {
    const std::int32_t port = undeclaredProbedPort(container);
    return "[model] " +
           base::fill(
               port == 0
                   ? MAQUETA_TEXT("Remarks",
                                  "The model does not know the image \"{image}\", and assumes that "
                                  "it exists and that its command, hooks and probes work")
                   : MAQUETA_TEXT("Remarks", "The model does not know the image \"{image}\", and "
                                             "assumes that it works. It even answers the probe on "
                                             "port {port}, which the container does not declare"),
               {{"image", container.image.str()}, {"port", std::to_string(port)}});
}

PodName nameOf(const PodState& p) {
    const api::ObjectMeta& meta = p.object().meta;
    return {meta.ns, meta.name, meta.uid};
}

} // namespace

// Goes on with the next container of the pass; false when there is none left.
bool Kubelet::startNext(std::uint32_t number, PodState& p, Work& s) {
    if (p.plan == 0) return false;
    const auto index = static_cast<std::size_t>(std::countr_zero(p.plan));
    p.container = static_cast<std::uint8_t>(index);
    if (killChanged(p, index, s)) return true;
    p.plan &= p.plan - 1;
    if (!waitsAsInDump(p, index) && !crashBackoff(p, index, s) && !needImage(number, p, index, s))
        beginStart(p, s);
    return true;
}

// Whether the dump shows that the container cannot be created. Publishing its image mends a pull.
bool Kubelet::waitsAsInDump(PodState& p, std::size_t index) {
    const api::Container& c = containerAt(*p.object().spec, index);
    const ImportedState* importedState = importedStateOf(p.object(), c, *options_);
    if (!importedState || importedState->kind != ImportedState::Kind::Waits) return false;
    if (base::contains(importedState->reason, "Image") && options_->images.isOnNodes(c.image))
        return false;
    fail(p, index, importedState->reason, importedState->message.str());
    return true;
}

// A kubelet that starts has forgotten why containers wait. An imported or resumed one reads it in
// their status, so that they do not seem to recover for a moment.
void Kubelet::resumeTrouble(PodState& p, const PodRecord& record) const {
    constexpr std::int32_t mostDoublings = 16;
    const api::Pod& pod = p.object();
    for (std::size_t i = 0; i < containerCount(*pod.spec); ++i) {
        const api::Container& c = containerAt(*pod.spec, i);
        const api::ContainerStatus* status = statusOf(pod.status, c.name);
        if (!status || status->state.type != api::ContainerState::Type::Waiting) continue;
        const bool imported = importedStateOf(pod, c, *options_);
        const bool onlyStarts =
            base::isListed(status->state.reason.view(), "ContainerCreating PodInitializing");
        if (!imported && (!resumed_ || onlyStarts)) continue;
        Trouble& trouble = p.containers[i].trouble.write();
        trouble.reason = status->state.reason;
        trouble.message = status->state.message;
        const ContainerRecord* r = record.find(c.name);
        if (!r || r->current.endsAt == sim::Time::never()) continue;
        for (std::int32_t n = imported ? 0 : 1; n <= std::min(r->attempt, mostDoublings); ++n)
            nextBackoff(trouble.crashBackoff, trouble.crashUpdatedAt, r->current.endsAt,
                        r->current.endsAt, options_->crashFirstBackoff, options_->crashLastBackoff);
    }
}

void Kubelet::fail(PodState& p, std::size_t index, std::string_view reason, std::string message) {
    Trouble& trouble = p.containers[index].trouble.write();
    trouble.reason = reason;
    trouble.message = message;
    p.failed = true;
}

// Whether the container still runs with another image or size. The pass then waits for its end.
bool Kubelet::killChanged(PodState& p, std::size_t index, Work& s) {
    const api::Container& c = containerAt(*p.object().spec, index);
    const ContainerRecord* r = s.runtime.find(p.uid)->find(c.name);
    if (!r || !r->current.running(s.now)) return false;
    const bool resized = (p.restartsToResize & containerBit(index)) != 0;
    if (r->image == c.image && !resized) { // It was changed back in time.
        p.plan &= ~(std::uint64_t{1} << index);
        return true;
    }
    InsideWorker(*this, p, s)
        .killAndWait(c, "Container " + c.name +
                            (resized ? " resize requires restart"
                                     : " definition changed, will be restarted"));
    return true;
}

// Whether the container must wait before it is started again.
bool Kubelet::crashBackoff(PodState& p, std::size_t index, Work& s) {
    const PodRecord* record = s.runtime.find(p.uid);
    const api::Container& c = containerAt(*p.object().spec, index);
    const ContainerRecord* r = record->find(c.name);
    if (!r || r->sandboxAttempt != record->sandboxAttempt || !r->current.ended(s.now)) return false;
    const sim::Time endedAt = r->current.endsAt;
    Trouble& trouble = p.containers[index].trouble.write();
    // It has ended only so that its image is pulled again, and that is what fails.
    if (r->image != c.image || options_->images.find(c.image).flaw == Flaw::Missing) {
        trouble.crashBackoff = {};
        return false;
    }
    const sim::Duration backoff = trouble.crashBackoff;
    const bool expired = endedAt - trouble.crashUpdatedAt > options_->crashLastBackoff * 2;
    if (backoff > sim::Duration{} && !expired && s.now - endedAt < backoff) {
        const bool news = trouble.reason != "CrashLoopBackOff";
        const std::string pod = podText(p.object());
        podEvent(p, &c, "Warning", "BackOff",
                 "Back-off restarting failed container " + c.name + " in pod " + pod, s);
        if (news)
            s.out.record(BackOffStarted{nameOf(p), c.name, c.image, "CrashLoopBackOff", backoff,
                                        endedAt + backoff});
        fail(p, index, "CrashLoopBackOff",
             "back-off " + goDuration(backoff) + " restarting failed container=" + c.name +
                 " pod=" + pod);
        return true;
    }
    nextBackoff(trouble.crashBackoff, trouble.crashUpdatedAt, endedAt, s.now,
                options_->crashFirstBackoff, options_->crashLastBackoff);
    return false;
}

// Whether the container's image has a name that no image can have.
bool Kubelet::invalidName(PodState& p, std::size_t index, Work& s) {
    const api::Container& c = containerAt(*p.object().spec, index);
    const std::string_view why = referenceError(c.image);
    if (why.empty()) return false;
    const std::string quoted = inQuotes(c.image);
    const std::string message = "Failed to apply default image tag " + quoted +
                                ": couldn't parse image name " + quoted + ": " + std::string(why);
    podEvent(p, &c, "Warning", "InspectFailed", message, s);
    podEvent(p, &c, "Warning", "Failed", "Error: InvalidImageName", s);
    if (p.containers[index].trouble->reason != "InvalidImageName")
        s.out.record(ImagePullFailed{nameOf(p), c.image, "InvalidImageName", message});
    fail(p, index, "InvalidImageName", message);
    return true;
}

// False when the image is here; otherwise its pull was asked for, or cannot be.
bool Kubelet::needImage(std::uint32_t number, PodState& p, std::size_t index, Work& s) {
    const api::Container& c = containerAt(*p.object().spec, index);
    const bool imported = options_->images.find(c.image).imported;
    if (!imported && invalidName(p, index, s)) return true;
    if (options_->images.isOnNodes(c.image))
        s.runtime.addImage({c.image, options_->images.find(c.image).bytes, s.now});
    const bool isLost = options_->images.find(c.image).flaw == Flaw::Missing &&
                        !options_->images.isOnNodes(c.image);
    const bool present =
        !isLost && (s.runtime.hasImage(c.image) || (imported && c.imagePullPolicy == "Never"));
    if (present && c.imagePullPolicy != "Always") {
        podEvent(p, &c, "Normal", "Pulled",
                 "Container image " + inQuotes(c.image) + " already present on machine", s);
        return false;
    }
    if (c.imagePullPolicy == "Never") {
        const std::string message =
            "Container image " + inQuotes(c.image) + " is not present with pull policy of Never";
        podEvent(p, &c, "Warning", "ErrImageNeverPull", message, s);
        podEvent(p, &c, "Warning", "Failed", "Error: ErrImageNeverPull", s);
        fail(p, index, "ErrImageNeverPull", message);
        return true;
    }
    if (const Text& failed = p.containers[index].trouble->pulledImage;
        !failed.empty() && failed != c.image)
        p.containers[index].trouble.write().pullBackoff = {};
    const Trouble& trouble = *p.containers[index].trouble;
    const sim::Time until = trouble.pullUpdatedAt + trouble.pullBackoff;
    if (trouble.pullBackoff > sim::Duration{} && s.now < until) {
        const std::string message = "Back-off pulling image " + inQuotes(c.image);
        if (trouble.reason != "ImagePullBackOff")
            s.out.record(BackOffStarted{nameOf(p), c.name, c.image, "ImagePullBackOff",
                                        trouble.pullBackoff, until});
        podEvent(p, &c, "Normal", "BackOff", message, s);
        podEvent(p, &c, "Warning", "Failed", "Error: ImagePullBackOff", s);
        fail(p, index, "ImagePullBackOff", message + ": ErrImagePull: " + trouble.pullError);
        return true;
    }
    podEvent(p, &c, "Normal", "Pulling", "Pulling image " + inQuotes(c.image), s);
    PullJob job;
    job.image = c.image;
    job.pod = number;
    job.container = static_cast<std::uint32_t>(index);
    job.askedAt = s.now;
    puller_.ask(std::move(job));
    p.operation = PodOperation::Pull;
    p.operationEndsAt = sim::Time::never();
    beginPull(s);
    return true;
}

void Kubelet::beginPull(Work& s) {
    const PullJob* job = puller_.begin(*options_, s.runtime, s.now);
    if (!job) return;
    s.out.setTimer(job->endsAt, tokenOf(Token::Pull));
    if (const PodState* p = find(job->pod))
        s.out.record(ImagePulling{nameOf(*p), job->image, options_->images.find(job->image).bytes,
                                  job->endsAt});
}

void Kubelet::onPullTimer(Work& s) {
    const std::optional<PullJob> job = puller_.finish(s.now);
    if (!job) return;
    if (!job->willFail && !s.runtime.hasImage(job->image)) {
        s.runtime.addImage({job->image, options_->images.find(job->image).bytes, s.now});
        planStatusLook(s);
    }
    if (PodState* p = find(job->pod); p && p->operation == PodOperation::Pull) {
        p->operation = PodOperation::None;
        if (job->willFail)
            pullFailed(*p, *job, s);
        else
            pulled(*p, *job, s);
        advance(job->pod, s);
    }
    beginPull(s);
}

void Kubelet::pulled(PodState& p, const PullJob& job, Work& s) {
    const api::Container& c = containerAt(*p.object().spec, job.container);
    const std::int64_t bytes = options_->images.find(job.image).bytes;
    podEvent(p, &c, "Normal", "Pulled",
             "Successfully pulled image " + inQuotes(job.image) + " in " +
                 goDuration(s.now - job.startedAt) + " (" + goDuration(s.now - job.askedAt) +
                 " including waiting). Image size: " + std::to_string(bytes) + " bytes.",
             s);
    s.out.record(ImagePulled{nameOf(p), job.image, bytes, s.now - job.askedAt});
    beginStart(p, s);
}

void Kubelet::pullFailed(PodState& p, const PullJob& job, Work& s) {
    const api::Container& c = containerAt(*p.object().spec, job.container);
    std::string doubt = options_->images.doubtOf(job.image);
    if (options_->images.isOnNodes(job.image)) doubt = alwaysIgnoresImageOnNode;
    const std::string message =
        pullError(job.image, !doubt.empty() && !images::unofficialNameIn(job.image).empty()) +
        (doubt.empty() ? "" : ". [model] " + doubt);
    podEvent(p, &c, "Warning", "Failed",
             "Failed to pull image " + inQuotes(job.image) + ": " + message, s);
    podEvent(p, &c, "Warning", "Failed", "Error: ErrImagePull", s);
    s.out.record(ImagePullFailed{nameOf(p), job.image, "ErrImagePull", message});
    Trouble& trouble = p.containers[job.container].trouble.write();
    trouble.pullError = message;
    trouble.pulledImage = job.image;
    nextBackoff(trouble.pullBackoff, trouble.pullUpdatedAt, s.now, s.now,
                options_->pullFirstBackoff, options_->pullLastBackoff);
    fail(p, job.container, "ErrImagePull", message);
}

void Kubelet::beginStart(PodState& p, Work& s) {
    if (lacksConfig(p, p.container, s)) return;
    const api::Container& c = containerAt(*p.object().spec, p.container);
    p.operation = PodOperation::Start;
    p.operationEndsAt = s.now + jittered(options_->containerStart, options_->runtimeJitterPercent) +
                        (isRead(c, *options_) ? sim::Duration() : postStartTime(c));
}

ProgramEnd Kubelet::programEnd(const api::Pod& pod, std::size_t index, sim::Time now) const {
    const api::PodSpec& spec = *pod.spec;
    const api::Container& c = containerAt(spec, index);
    const Image& image = options_->images.find(c.image);
    if (image.flaw == Flaw::Crashes) return {.at = now + sim::seconds(1), .exitCode = 1};
    if (image.runsFor) return {.at = now + *image.runsFor, .exitCode = image.exitCode};
    if (const ImportedState* importedState = importedStateOf(pod, c, *options_);
        importedState && importedState->kind != ImportedState::Kind::Waits) {
        if (importedState->kind != ImportedState::Kind::Crashes) return {};
        return {.at = now + importedState->runsFor,
                .exitCode = importedState->exitCode,
                .outOfMemory = importedState->reason == text(ExitReason::OomKilled)};
    }
    if (isSidecar(c) || isEphemeral(spec, index)) return {};
    const Text& policy = c.restartPolicy.empty() ? spec.restartPolicy : c.restartPolicy;
    const bool job = policy == "OnFailure" || policy == "Never";
    if (isInit(spec, index)) return {.at = now + options_->initContainerRun, .assumed = true};
    if (job && !staysUp(c)) return {.at = now + options_->jobContainerRun, .assumed = true};
    return {};
}

void Kubelet::started(PodState& p, Work& s) {
    const api::Container& c = containerAt(*p.object().spec, p.container);
    const ContainerRecord* earlier = s.runtime.find(p.uid)->find(c.name);
    const bool isNew = !earlier || earlier->image != c.image;
    InsideWorker inside(*this, p, s);
    ContainerRecord record = recordWithUsualUse(c, *options_);
    record.memoryLimitBytes = api::limitsOf(*p.object().spec, c).value(api::names::memory);
    if (options_->images.find(c.image).flaw == Flaw::FailsProbes) record.silence.from = s.now;
    p.restartsToResize &= ~containerBit(p.container);
    const std::optional<std::string> error = inside.start(p.container, std::move(record));
    if (!p.containers[p.container].trouble->reason.empty()) {
        Trouble& trouble = p.containers[p.container].trouble.write();
        trouble.reason = {};
        trouble.message = {};
    }
    podEvent(p, &c, "Normal", "Created", "Created container: " + c.name, s);
    if (error) {
        podEvent(p, &c, "Warning", "Failed", "Error: " + *error, s);
        return fail(p, p.container, "RunContainerError", *error);
    }
    podEvent(p, &c, "Normal", "Started", "Started container " + c.name, s);
    if (isNew && tellsOfUnknownImage(p.object(), c, *options_, s.out))
        podEvent(p, &c, "Normal", "Assumed", assumptionOf(c), s);
    s.out.record(ContainerStarted{nameOf(p), c.name, s.runtime.find(p.uid)->find(c.name)->attempt});
    checkPressure(s);
    inside.beginPostStart(c);
}

} // namespace maqueta::node
