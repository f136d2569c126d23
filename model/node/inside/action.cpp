#include "node/inside/action.h"

#include "base/hash.h"
#include "base/sentence.h"
#include "base/strings.h"
#include "base/utf8.h"
#include "node/pod/probes.h"
#include "node/pod/words.h"
#include "shell/net/http.h"

#include <algorithm>

namespace maqueta::node {
namespace {

using ResultKind = ActionResult::Kind;

constexpr std::size_t mostOutputBytes = 1024;

ActionResult assumedSuccess(const std::string& unknown, bool mayChange = false) {
    return {
        ResultKind::Success,
        "[model] " +
            base::fill(MAQUETA_TEXT("Remarks",
                                    "The model does not know {what}, and assumes that it succeeds"),
                       {{"what", unknown}}),
        mayChange};
}

std::string addressOf(const api::IntOrString& port, const ActionTarget& target) {
    return target.pod.ip.text() + ":" + std::to_string(portOf(port, target.container));
}

std::string requestOf(const api::HttpGetAction& get, std::string_view userAgent,
                      const ActionTarget& target) {
    shell::http::Request request{.target = targetOf(get)};
    for (const api::HttpHeader& own : get.httpHeaders)
        request.headers.emplace_back(own.name.str(), own.value.str());
    const shell::http::Headers usual{{"Host", addressOf(get.port, target)},
                                     {"User-Agent", std::string(userAgent)},
                                     {"Accept", "*/*"},
                                     {"Connection", "close"}};
    for (const auto& header : usual)
        if (shell::http::header(request.headers, header.first).empty())
            request.headers.push_back(header);
    return shell::http::spell(request);
}

// The kubelet's connections come from the node's bridge, which has the first address of the range.
std::string kubeletAddress(const PodRecord& pod) {
    return (pod.hostNetwork ? pod.ip : network::Ip{(pod.ip.value & ~0xffU) + 1}).text();
}

} // namespace

void Action::begin(const api::Handler& handler, std::string_view purpose,
                   std::string_view userAgent, sim::Time deadline, const ActionTarget& target) {
    *this = {};
    pending_ = true;
    beganAt_ = target.host.date;
    deadline_ = deadline;
    const Text id = "kubelet/" + target.container.name + "/" + std::string(purpose);
    if (!handler.command.empty()) {
        shell::Command command{.of = shell::Command::Of::Kubelet, .args = {}};
        for (const Text& word : handler.command) command.args.push_back(word.str());
        session_ = id;
        target.sandbox.hangUp(id); // A kubelet before this one may have left it.
        if (!target.sandbox.exec(id, target.container.name, command, target.host))
            early_ = {ResultKind::Success, {}, true};
    } else if (handler.httpGet || handler.tcpSocket) {
        ticket_ = kubeletTicket | base::hashBytes(id, static_cast<std::uint64_t>(beganAt_.ns));
        connect(handler, userAgent, target);
    } else {
        // A probe of gRPC passes as a sleep of no length does.
        deadline_ = std::min(deadline, beganAt_ + sim::seconds(handler.sleepSeconds));
    }
}

void Action::connect(const api::Handler& handler, std::string_view userAgent,
                     const ActionTarget& target) {
    const api::IntOrString& wanted =
        handler.httpGet ? handler.httpGet->port : handler.tcpSocket->port;
    const auto port = static_cast<std::uint16_t>(portOf(wanted, target.container));
    if (port == 0) {
        early_ = {ResultKind::Error,
                  "strconv.Atoi: parsing " + inQuotes(wanted.strVal) + ": invalid syntax"};
        return;
    }
    const Text& host = handler.httpGet ? handler.httpGet->host : handler.tcpSocket->host;
    const bool loopback = target.pod.hostNetwork && (host == "127.0.0.1" || host == "localhost");
    const shell::ContainerState* server = target.sandbox.listener(port, loopback);
    const bool anyAssumed = std::ranges::any_of(target.pod.containers, [&](const auto& c) {
        return c.current.running(beganAt_) && !c.current.read;
    });
    // The model does not know another host, or the ports of an assumed container.
    if (!host.empty() && !loopback) {
        early_ = assumedSuccess("its host");
    } else if (server ? !handler.httpGet : anyAssumed) {
        early_ = ActionResult();
    } else if (!server) {
        early_ = {ResultKind::Failure,
                  probeFailure(handler, target.container, target.pod.ip.text(), false)};
    } else {
        servesOutside_ = std::ranges::any_of(server->config->mounts, &shell::Mount::outside);
        target.sandbox.deliver({ticket_, kubeletAddress(target.pod), port,
                                requestOf(*handler.httpGet, userAgent, target)},
                               loopback);
    }
}

void Action::hear(const shell::effect::Replied& replied) {
    if (!pending_ || replied.ticket != ticket_) return;
    replied_ = true;
    reply_ = replied.bytes;
}

std::optional<ActionResult> Action::commandResult(const ActionTarget& target) const {
    const shell::Session* session = target.sandbox.session(session_);
    if (!session) return ActionResult{ResultKind::Success, {}, true};
    if (!session->status) return std::nullopt;
    if (!session->startError.empty())
        return ActionResult{
            ResultKind::Error,
            "rpc error: code = Unknown desc = failed to exec in container: OCI "
            "runtime exec failed: exec failed: unable to start container process: " +
                session->startError + ": unknown"};
    // The event does not name the part, which may hold a secret.
    if (!session->unknown.empty())
        return assumedSuccess("a part of its command (kubectl exec shows which)",
                              session->lookedOutside);
    if (*session->status == 0) return ActionResult{ResultKind::Success, {}, session->lookedOutside};
    return ActionResult{ResultKind::Failure,
                        base::validUtf8(session->output.text().substr(0, mostOutputBytes)),
                        session->lookedOutside};
}

ActionResult Action::responseResult(const api::HttpGetAction& get,
                                    const ActionTarget& target) const {
    constexpr int firstGood = 200, firstBad = 400;
    // An answer that took time has come from elsewhere, or from a program that has work to do.
    const bool mayChange = servesOutside_ || target.host.date > beganAt_;
    const auto response = reply_ ? shell::http::readResponse(*reply_) : std::nullopt;
    if (!response)
        return {ResultKind::Failure,
                httpFailure(get, addressOf(get.port, target),
                            reply_.value_or("").empty()
                                ? "EOF"
                                : "net/http: HTTP/1.x transport connection broken: malformed HTTP "
                                  "response"),
                mayChange};
    if (response->status >= firstGood && response->status < firstBad)
        return {ResultKind::Success, {}, mayChange};
    return {ResultKind::BadStatus,
            "HTTP probe failed with statuscode: " + std::to_string(response->status), mayChange};
}

ActionResult Action::timeoutResult(const api::Handler& handler, const ActionTarget& target) const {
    if (handler.httpGet)
        return {ResultKind::TimedOut,
                probeFailure(handler, target.container, target.pod.ip.text(), true), true};
    if (handler.command.empty())
        return handler.sleepSeconds > 0 ? ActionResult() : assumedSuccess("gRPC");
    const std::string line = base::joined(handler.command, " ");
    return {ResultKind::TimedOut, "command " + goQuoted(line) + " timed out", true};
}

std::optional<ActionResult> Action::finish(const api::Handler& handler,
                                           const ActionTarget& target) {
    if (!pending_) return std::nullopt;
    std::optional<ActionResult> result = early_;
    if (!result && !session_.empty()) result = commandResult(target);
    if (!result && replied_ && handler.httpGet) result = responseResult(*handler.httpGet, target);
    if (!result && target.host.date >= deadline_) result = timeoutResult(handler, target);
    if (result) abandon(target.sandbox);
    return result;
}

void Action::abandon(shell::Sandbox& sandbox) {
    if (!session_.empty()) sandbox.hangUp(session_);
    *this = {};
}

} // namespace maqueta::node
