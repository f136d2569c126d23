#include "app/session/containers/container_shell.h"

#include "app/session/containers/container_look.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"

#include <algorithm>

namespace maqueta::app {
namespace {

constexpr shell::Log::Offset mostScreenBytes = 64 << 10;

std::string shellIn(const shell::FileSystem& files) {
    for (const char* name : {"bash", "sh"})
        for (const char* folder : {"/bin", "/usr/bin", "/usr/local/bin"})
            if (files.stat(shell::pathIn(folder, name))) return name;
    return {};
}

bool hasHappened(const history::History& history, std::uint64_t act) {
    for (std::size_t i = history.actsDone(); i > 0; --i)
        if (history.journal().pathAct(i - 1)->number == act) return true;
    return false;
}

} // namespace

ContainerShell::ContainerShell(Player& player, ShellRequest request)
    : request_(std::move(request)) {
    const ContainerLook look(player.history().world(), request_.pod, request_.container);
    request_.container = views::toQString(look.name());
    if (!look.runs() || !look.files()) {
        screen_.notice = tr("No shell can be opened.") + ' ' + look.whyNotRunning();
        return;
    }
    const std::string program = shellIn(*look.files());
    if (program.empty()) {
        screen_.notice = tr("The image %1 has no shell. Its files and its log can be read all the "
                            "same, and kubectl debug brings a shell along.")
                             .arg(views::toQString(look.state()->config->image));
        return;
    }
    const cluster::ExecInContainer exec{.ns = request_.pod.ns.toStdString(),
                                        .pod = request_.pod.name.toStdString(),
                                        .container = look.name(),
                                        .command = {program},
                                        .opensStdin = true,
                                        .tty = true,
                                        .session = request_.id.toStdString()};
    command_ = "kubectl exec -it " + exec.pod;
    if (exec.ns != "default") command_ += " -n " + exec.ns;
    if (look.pod() && look.spec() != look.pod()->spec->containers.data())
        command_ += " -c " + exec.container;
    command_ += " -- " + program;
    if (!look.pod()) command_ = "ssh root@" + look.name();
    run_ = look.run().id;
    if (const base::Status status = player.actions().actForClient(exec); !status) {
        screen_.notice = tr("No shell can be opened: %1.").arg(views::errorText(status.error()));
        return;
    }
    const history::Journal& journal = player.history().journal();
    act_ = journal.pathAct(journal.pathLength() - 1)->number;
    busy_ = true;
    player.setHurried(true);
}

cluster::PodPlace ContainerShell::placeIn(const cluster::World& world) const {
    return cluster::findPod(world, request_.pod.ns.toStdString(), request_.pod.name.toStdString());
}

const shell::Session* ContainerShell::sessionIn(const cluster::World& world) const {
    const shell::Sandbox* sandbox = placeIn(world).sandbox;
    return sandbox ? sandbox->session(cluster::sessionIdOf(request_.id.toStdString())) : nullptr;
}

base::Status ContainerShell::send(Player& player, std::string bytes,
                                  cluster::WriteToContainer::Then then) {
    return player.actions().actForClient(
        cluster::WriteToContainer{.ns = request_.pod.ns.toStdString(),
                                  .pod = request_.pod.name.toStdString(),
                                  .session = request_.id.toStdString(),
                                  .bytes = std::move(bytes),
                                  .then = then});
}

Reply ContainerShell::type(Player& player, std::string_view keys) {
    using Sends = base::LineEditor::Typed::Sends;
    using Then = cluster::WriteToContainer::Then;
    const history::History& history = player.history();
    const auto complete = [&](std::string_view word, bool isCommand) {
        return cluster::completionsOf(history.world(), placeIn(history.world()),
                                      cluster::sessionIdOf(request_.id.toStdString()), word,
                                      isCommand);
    };
    read(history, true);
    while (!keys.empty() && screen_.notice.isEmpty()) {
        base::LineEditor::Typed typed = editor_.take(keys, complete);
        screen_.bytes += QByteArray::fromStdString(typed.echo);
        if (typed.sends == Sends::Nothing) continue;
        const Then then = typed.sends == Sends::Interrupt  ? Then::Interrupt
                          : typed.sends == Sends::EndInput ? Then::EndInput
                                                           : Then::Nothing;
        if (const base::Status status = send(player, std::move(typed.line), then); !status) {
            forget();
            return Reply::refusal(status.error());
        }
        busy_ = true;
        player.setHurried(true);
        read(history, false);
    }
    return {};
}

void ContainerShell::setColumns(int columns) {
    editor_.setColumns(static_cast<std::size_t>(columns));
    forget();
}

// Closing a tab in the past must not start a branch.
void ContainerShell::hangUp(Player& player) {
    const shell::Session* session = sessionIn(player.history().world());
    if (session && !session->status && !player.knowsWhatComes())
        static_cast<void>(send(player, {}, cluster::WriteToContainer::Then::HangUp));
}

QString ContainerShell::whyOver(const cluster::World& world) const {
    const cluster::PodPlace place = placeIn(world);
    const node::ContainerRecord* record =
        place.record ? place.record->find(request_.container.toStdString()) : nullptr;
    if (request_.pod.name.toStdString().starts_with(cluster::machinePrefix))
        return tr("The shell has ended.");
    if (!record) return tr("The pod is gone, and its shell with it.");
    if (!world.machine(place.machine).on) return tr("The pod's machine is off.");
    if (record->current.id != run_ || !record->current.running(world.localTime(place.machine)))
        return tr("The container has ended, and its shell with it.");
    return tr("The shell has ended.");
}

void ContainerShell::read(const history::History& history, bool withEcho) {
    if (act_ == 0) return;
    const bool jumped = !seen_ || seen_->jumped(history);
    seen_.emplace(history);
    const shell::Session* session = sessionIn(history.world());
    const bool open = session && !session->status;
    busy_ = busy_ && open && !session->awaitsInput;
    if (!session && !hasHappened(history, act_)) {
        const QString notOpen = tr("This shell is not open at this moment.");
        screen_ = {.clears = screen_.clears || screen_.notice != notOpen, .notice = notOpen};
        forget();
        return;
    }
    screen_.notice = open ? QString() : whyOver(history.world());
    // A pod takes its sessions with it, and the screen keeps what it showed last.
    if (!session) return;
    const shell::Log::Offset end = session->output.end();
    std::string printed;
    if (jumped || end - read_ > mostScreenBytes) {
        screen_.clears = withEcho = true;
        screen_.bytes.clear();
        read_ = end - std::min(end, mostScreenBytes);
        printed = read_ == 0 ? "\r\x1b[90m$ " + command_ + "\x1b[0m\n" : "\r";
        if (!session->startError.empty()) printed += session->startError + '\n';
    }
    for (const shell::Printed& each : session->output.since(std::exchange(read_, end)))
        if (withEcho || each.channel != shell::Channel::Echo) printed += each.bytes;
    screen_.bytes += QByteArray::fromStdString(editor_.show(printed));
}

std::optional<ShellScreen> ContainerShell::takeScreen(const history::History& history) {
    read(history, true);
    if (std::exchange(toldNotice_, screen_.notice) == screen_.notice && !screen_.clears &&
        screen_.bytes.isEmpty())
        return std::nullopt;
    screen_.id = request_.id;
    return std::exchange(screen_, {.notice = toldNotice_});
}

} // namespace maqueta::app
