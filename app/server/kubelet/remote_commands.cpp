#include "app/server/kubelet/remote_commands.h"

#include "api/serving/failures.h"
#include "base/utf8.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"

#include <algorithm>

namespace maqueta::app {

// With kubectl's own session one Undo takes back all of `kubectl run -it --rm`.
std::string RemoteCommands::sessionFor(const HttpRequest& http) const {
    std::string session = headerText(http, "Kubectl-Session");
    const bool taken = std::ranges::any_of(
        open_, [&](const auto& each) { return each.second.session() == session; });
    if (!session.empty() && !taken) return session;
    return cluster::sessionOfAct(cluster_.history().journal().nextNumber());
}

void RemoteCommands::begin(RequestNumber number, const HttpRequest& http, const RequestInfo& asked,
                           const ShownMoment& /*shown*/) {
    const bool attaches = asked.route.sub == "attach";
    std::vector<std::string> words;
    for (const auto& [name, value] : asked.url.query)
        if (name == "command") words.push_back(base::validUtf8(value));
    const auto refuse = [&](const char* why) {
        writer_.respond(number, failureResponse(api::badRequest(why)));
    };
    if (!asked.url.flag("stdin") && !asked.url.flag("stdout") && !asked.url.flag("stderr"))
        return refuse("you must specify at least 1 of stdin, stdout, stderr");
    if (!attaches && words.empty())
        return refuse("you must specify at least one command for the container");
    constexpr std::string_view protocols[] = {"v5.channel.k8s.io", "v4.channel.k8s.io"};
    if (!upgrade(number, http, protocols)) return;
    RemoteCommand& command =
        open_.try_emplace(number, cluster_, writer_, number, asked, sessionFor(http)).first->second;
    // kubectl run and debug started the container, and would miss its first output.
    const std::string client = headerText(http, "Kubectl-Command");
    attaches ? command.attach(client == "kubectl run" || client == "kubectl debug")
             : command.exec(std::move(words));
    dropEnded();
}

void RemoteCommands::hear(RequestNumber number, std::string_view message) {
    const auto found = open_.find(number);
    if (found == open_.end()) return;
    found->second.hear(message);
    dropEnded();
}

void RemoteCommands::forget(RequestNumber number) {
    if (const auto gone = open_.extract(number)) gone.mapped().hangUp();
}

void RemoteCommands::tell(const ShownMoment& /*shown*/) {
    for (auto& each : open_) each.second.movedOn();
    dropEnded();
}

void RemoteCommands::endAll(const std::string& why) {
    for (auto& each : open_) each.second.fail(why);
    open_.clear();
}

std::size_t RemoteCommands::waiting() const {
    return static_cast<std::size_t>(
        std::ranges::count_if(open_, [](const auto& each) { return each.second.needsClock(); }));
}

void RemoteCommands::dropEnded() {
    std::erase_if(open_, [](const auto& each) { return each.second.over(); });
}

} // namespace maqueta::app
