// What a pod needs from the API before it can start. Requested once, and again after each failure.
#include "node/kubelet.h"

#include "api/kinds/attachments.h"
#include "node/inside/worker.h"
#include "node/pod/status.h"
#include "node/tokens.h"

#include <algorithm>

namespace maqueta::node {

// False while the pod waits: for answers, or for a volume whose content is not there.
bool Kubelet::hasMounts(std::uint32_t number, PodState& p, Work& s) {
    if ((p.needs->all.empty() && p.needs->claims.empty()) || p.needs->met) return true;
    Needs& needs = p.needs.write();
    if (needs.unanswered > 0) return false;
    if (!std::exchange(needs.answered, false)) needs.found.clear();
    // One answer leads to the next question: the claim, its volume, that one's attachment.
    const std::size_t known = needs.found.size();
    const auto find = [&](api::Kind kind, const Text&, const Text& name) {
        return needs.want(kind, name);
    };
    for (const Need& need : needs.all) needs.want(need.kind, need.name);
    bool attached = true;
    for (const Text& claim : needs.claims)
        attached = api::canMount(p.object().meta.ns, claim, p.object().nodeName, find) && attached;
    if (needs.found.size() > known) {
        askForNeeds(number, p, known, s);
        return false;
    }
    if (!attached) {
        p.retryAt = s.now + options_->attachCheck;
        return false;
    }
    bool missing = false;
    needs.met = true;
    for (const Need& need : needs.all) {
        const std::string lack = lackOf(need, needs.find(need.kind, need.name));
        if (lack.empty()) continue;
        needs.met = false;
        if (need.volume.empty()) continue;
        missing = true;
        podEvent(p, nullptr, "Warning", "FailedMount",
                 "MountVolume.SetUp failed for volume \"" + need.volume + "\" : " + lack, s);
    }
    if (!missing) return true;
    needs.backoff =
        std::clamp(needs.backoff * 2, options_->mountFirstBackoff, options_->mountLastBackoff);
    p.retryAt = s.now + needs.backoff;
    return false;
}

void Kubelet::askForNeeds(std::uint32_t number, PodState& p, std::size_t first, Work& s) {
    Needs& needs = p.needs.write();
    needs.unanswered = needs.found.size() - first;
    const Text ns = p.object().meta.ns;
    for (std::size_t i = first; i < needs.found.size(); ++i) {
        const base::Ref<api::Request> request(new api::Request);
        request->verb = api::Verb::Get;
        request->kind = needs.found[i].kind;
        if (api::info(request->kind).namespaced) request->ns = ns;
        request->name = needs.found[i].name;
        request->userAgent = "kubelet";
        call(request, tokenOf(Cookie::Need, number) | std::uint64_t{i} << needIndexShift, s);
    }
}

void Kubelet::onNeedReply(std::uint64_t cookie, const api::Response& response, Work& s) {
    const std::uint32_t number = numberOf(cookie);
    PodState* p = find(number);
    if (!p || p->needs->unanswered == 0) return;
    Needs& needs = p->needs.write();
    const std::size_t index = cookie >> needIndexShift & 0xffff;
    if (index < needs.found.size() && response.ok())
        needs.found[index].object = response.object.object;
    if (--needs.unanswered > 0) return;
    needs.answered = true;
    p->retryAt = s.now;
    advance(number, s);
}

// Whether a variable of the container has no value, its user is not allowed, or it has no command.
bool Kubelet::lacksConfig(PodState& p, std::size_t index, Work& s) {
    std::string lack;
    for (const Need& need : p.needs->all)
        if (lack.empty() && !p.needs->met && need.volume.empty() && need.container == index)
            lack = lackOf(need, p.needs->find(need.kind, need.name));
    if (lack.empty()) lack = InsideWorker(*this, p, s).configError(index);
    const api::Container& c = containerAt(*p.object().spec, index);
    const char* reason = lack.empty() ? "CreateContainerError" : "CreateContainerConfigError";
    if (lack.empty() && lacksCommand(c, *options_))
        lack = "failed to generate container spec: failed to generate spec: no command specified";
    if (lack.empty()) return false;
    podEvent(p, &c, "Warning", "Failed", "Error: " + lack, s);
    fail(p, index, reason, lack);
    return true;
}

} // namespace maqueta::node
