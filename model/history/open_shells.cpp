#include "history/open_shells.h"

#include "base/strings.h"
#include "history/pod_name_map.h"
#include "machines/containers/sessions.h"

#include <map>
#include <set>
#include <span>

namespace maqueta::history {
namespace {

using ShellName = std::pair<std::string, std::string>; // pod and session

std::string sessionOpenedBy(const Act& act) {
    const std::string& session = std::get<cluster::ExecInContainer>(act.what).session;
    return session.empty() ? cluster::sessionOfAct(act.number) : session;
}

ShellName shellUsedBy(const cluster::Intervention& act) {
    if (const auto* line = std::get_if<cluster::WriteToContainer>(&act))
        return {line->pod, line->session};
    if (const auto* output = std::get_if<cluster::CommandOutput>(&act))
        return {output->pod, output->session};
    return {};
}

void reopenInPod(const Act& opening, const cluster::PodPlace& repeated, cluster::World& resumed) {
    const auto& exec = std::get<cluster::ExecInContainer>(opening.what);
    const bool isShell = exec.command.size() == 1 && exec.command.front().ends_with("sh");
    // Any other command would do its work a second time.
    if (!isShell) return;

    cluster::BlindObserver blind;
    if (!resumed.apply(exec, opening.number, blind) || !repeated.sandbox) return;

    const std::string session = sessionOpenedBy(opening);
    const std::string folder = repeated.sandbox->workingDirOf(cluster::sessionIdOf(session));
    const cluster::WriteToContainer changeFolder{
        .ns = exec.ns,
        .pod = exec.pod,
        .session = session,
        .bytes = "cd '" + base::replaced(folder, "'", R"('\'')") + "'\n"};
    static_cast<void>(resumed.apply(changeFolder, opening.number, blind));
}

} // namespace

std::vector<std::uint64_t> shellsStillUsed(const std::vector<const Act*>& path, std::size_t done,
                                           bool goesOn) {
    std::map<ShellName, std::size_t> openedAt; // index into the path
    std::set<std::uint64_t> used;

    for (std::size_t i = 0; i < path.size(); ++i) {
        if (const auto* exec = std::get_if<cluster::ExecInContainer>(&path[i]->what)) {
            openedAt[{exec->pod, sessionOpenedBy(*path[i])}] = i;
            if (goesOn && exec->inWindow && i < done) used.insert(path[i]->number);
        }
        if (i < done) continue;

        const auto opened = openedAt.find(shellUsedBy(path[i]->what));
        if (opened != openedAt.end() && opened->second < done)
            used.insert(path[opened->second]->number);
    }
    return {used.begin(), used.end()};
}

void reopenShells(const std::vector<const Act*>& path, const SavePoint& at, cluster::World scratch,
                  cluster::World& resumed) {
    const auto earlier = std::span(path).first(std::min(at.acts, path.size()));
    cluster::BlindObserver blind;
    PodNameMap podNames;

    for (const Act* act : earlier) {
        scratch.runUntil(std::clamp(act->at, scratch.now(), at.state.at), blind);
        static_cast<void>(scratch.apply(podNames.fitted(act->what, scratch), act->number, blind));
    }
    scratch.runUntil(at.state.at, blind);

    for (const Act* act : earlier) {
        if (!base::isAmong(act->number, at.openShells)) continue;
        const cluster::Intervention repeated = podNames.fitted(act->what, scratch);
        const auto* exec = std::get_if<cluster::ExecInContainer>(&repeated);
        if (!exec) continue; // The file was edited.

        if (exec->pod.starts_with(cluster::machinePrefix))
            resumed.takeShellsFrom(scratch, exec->pod.substr(cluster::machinePrefix.size()));
        else
            reopenInPod(*act, cluster::findPod(scratch, exec->ns, exec->pod), resumed);
    }
}

} // namespace maqueta::history
