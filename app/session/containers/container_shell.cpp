#include "app/session/containers/container_shell.h"

#include "app/session/containers/container_look.h"
#include "base/terminal/paging.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "views/canvas/words.h"
#include "views/style/trace_words.h"
#include "views/terminal/remarks.h"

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

// The simulated shell still has these commands, but the real kubectl behind them is gone. Returns
// whether there was anything to say.
bool addCutOffNotice(const ExternalCommands& externals,
                     const std::vector<shell::ExternalCommand>& commands, bool hasPrompt,
                     std::string& printed) {
    const auto inGrey = [](const QString& text) {
        return "\x1b[90m" + text.toStdString() + "\x1b[0m\n";
    };
    if (externals.isLive() || commands.empty()) return false;
    if (externals.isCutOff()) {
        printed += inGrey(
            ContainerShell::tr("Rewinding or reopening has stopped this command. Press Ctrl+C."));
        return true;
    }

    const std::size_t beforePrompt = printed.rfind('\n');
    if (!hasPrompt || beforePrompt == printed.npos ||
        std::ranges::none_of(commands, &shell::ExternalCommand::listens))
        return false;
    printed.insert(
        beforePrompt + 1,
        inGrey(ContainerShell::tr(
            "Rewinding or reopening has closed the ports of the commands in the background.")));
    return true;
}

} // namespace

ContainerShell::ContainerShell(Player& player, ShellRequest request, TerminalServer& server)
    : request_(std::move(request)) {
    const cluster::World& world = player.history().world();
    for (const network::MachineId id : world.existingMachines())
        if (const cluster::MachineSpec& spec = world.machine(id).spec;
            isTerminal() && spec.role == cluster::Role::Client && request_.pod.name.isEmpty())
            request_.pod =
                views::objectPart("Pod", "default", std::string(cluster::machinePrefix) + spec.name)
                    .object;
    const std::string pod = request_.pod.name.toStdString();
    if (pod.starts_with(cluster::machinePrefix))
        externals_ = std::make_unique<ExternalCommands>(server, pod, request_.id.toStdString());
    if (isTerminal()) return;

    const ContainerLook look(world, request_.pod, request_.container);
    request_.container = views::toQString(look.name());
    if (!look.runs() || !look.files()) {
        screen_.notice = tr("No shell can be opened.") + ' ' + look.whyNotRunning();
        return;
    }
    program_ = shellIn(*look.files());
    if (program_.empty()) {
        screen_.notice = tr("The image %1 has no shell. Its files and its log can be read all the "
                            "same, and kubectl debug brings a shell along.")
                             .arg(views::toQString(look.state()->config->image));
        return;
    }
    command_ = "kubectl exec -it " + pod;
    if (request_.pod.ns != "default") command_ += " -n " + request_.pod.ns.toStdString();
    if (look.pod() && look.spec() != look.pod()->spec->containers.data())
        command_ += " -c " + look.name();
    command_ += " -- " + program_;
    if (!look.pod()) command_ = "ssh root@" + look.name();
    run_ = look.run().id;
    if (const base::Status status = open(player); !status)
        screen_.notice = tr("No shell can be opened: %1.").arg(views::errorText(status.error()));
}

// Returns the machine that the Terminal logs in to at once, or an empty text.
std::string ContainerShell::firstLogin(const cluster::World& world) const {
    const network::ProcessId server = world.anyApiServer();
    if (!isTerminal() || !world.configuration().machines.asInCourses || !server.valid()) return {};

    const bool isReached =
        world.linked(world.findMachine(request_.pod.name.section('/', -1).toStdString()),
                     world.process(server).machine);
    return isReached ? world.hostOf(server).spec.name : "";
}

cluster::ExecInContainer ContainerShell::opening(const cluster::World& world) const {
    const std::string login = firstLogin(world);
    return {.ns = request_.pod.ns.toStdString(),
            .pod = request_.pod.name.toStdString(),
            .container = request_.container.toStdString(),
            .command = login.empty() ? shell::Words{program_} : shell::Words{"ssh", login},
            .opensStdin = true,
            .tty = true,
            .session = request_.id.toStdString(),
            .inWindow = externals_ != nullptr};
}

base::Status ContainerShell::open(Player& player) {
    if (base::Status status =
            player.actions().actForClient(cluster::builtIn(opening(player.history().world())));
        !status)
        return status;
    const history::Journal& journal = player.history().journal();
    act_ = journal.pathAct(journal.pathLength() - 1)->number;
    own_ = busy_ = true;
    if (externals_) externals_->stop();
    forget();
    return {};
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

bool ContainerShell::isOpen(const cluster::World& world) const {
    const shell::Session* session = sessionIn(world);
    return own_ && session && !session->status;
}

cluster::World ContainerShell::worldWithShell(const Player& player) const {
    cluster::World world = player.history().world();
    cluster::BlindObserver nobody;
    if (!isOpen(world)) static_cast<void>(world.apply(opening(world), 0, nobody));
    return world;
}

std::vector<std::string> ContainerShell::completions(const Player& player, std::string_view word,
                                                     bool isCommand) const {
    std::vector<std::string> words = kubectlCompletions_.value_or(std::vector<std::string>());
    std::erase_if(words, [&](const std::string& one) { return !one.starts_with(word); });
    if (!words.empty()) return words;
    const cluster::World world = worldWithShell(player);
    const history::Journal& journal = player.history().journal();
    // After `kubectl exec -it` the files are those of the pod.
    for (std::size_t i = player.history().actsDone();
         i > 0 && externals_ && externals_->typesLines(); --i)
        if (const auto* exec = std::get_if<cluster::ExecInContainer>(&journal.pathAct(i - 1)->what))
            return cluster::completionsOf(
                world, cluster::findPod(world, exec->ns, exec->pod),
                exec->command.empty() ? exec->container : cluster::sessionIdOf(exec->session), word,
                isCommand);
    return cluster::completionsOf(world, placeIn(world),
                                  cluster::sessionIdOf(request_.id.toStdString()), word, isCommand);
}

Reply ContainerShell::type(Player& player, std::string_view keys) {
    if (heldKeys_ && !base::contains(keys, '\x03')) return *heldKeys_ += keys, Reply();
    heldKeys_.reset();
    completes_ = false;
    followJump(player.history());
    takesOver_ = true;
    read(player, true);
    while (!keys.empty() && screen_.notice.isEmpty()) {
        if (keys.front() == '\t' && externals_ && !kubectlCompletions_ &&
            player.lesson().permits(opening(player.history().world())) &&
            externals_->beginCompletion(player, worldWithShell(player),
                                        editor_.line().substr(0, editor_.cursor())))
            return heldKeys_ = keys, completes_ = true, Reply();
        std::string_view next = keys.substr(0, std::max<std::size_t>(keys.find('\t'), 1));
        const std::size_t offered = next.size();
        base::LineEditor::Typed typed =
            editor_.take(next, [&](std::string_view word, bool isCommand) {
                return completions(player, word, isCommand);
            });
        keys.remove_prefix(offered - next.size());
        kubectlCompletions_.reset();
        const bool sends = typed.sends == base::LineEditor::Typed::Sends::Line;
        screen_.bytes += QByteArray::fromStdString(typed.echo);
        if (const base::Status status = enter(player, std::move(typed)); !status) {
            forget();
            return Reply::refusal(status.error());
        }
        read(player, false);
        // As in bash, each line of a paste shows at its own prompt.
        if (const shell::Session* session = sessionIn(player.history().world());
            externals_ && sends && !keys.empty() && session && !session->awaitsInput)
            return heldKeys_ = keys, Reply();
    }
    return {};
}

base::Status ContainerShell::enter(Player& player, base::LineEditor::Typed typed) {
    using Sends = base::LineEditor::Typed::Sends;
    using Then = cluster::WriteToContainer::Then;
    if (typed.sends == Sends::Nothing) return {};
    player.catchUp();
    player.setTyping(true);
    if (isTerminal() && !isOpen(player.history().world())) {
        if (base::trimmed(typed.line).empty()) return forget(), base::Status();
        if (base::Status status = open(player); !status) return status;
    }
    if (externals_) externals_->lineTyped(player, typed.line);
    busy_ = true;
    hurried_ = false;
    typedInPause_ = !player.playing();
    return send(player, std::move(typed.line),
                typed.sends == Sends::Interrupt  ? Then::Interrupt
                : typed.sends == Sends::EndInput ? Then::EndInput
                                                 : Then::Nothing);
}

CopyResult ContainerShell::copyIn(Player& player, std::vector<FileToWrite> files,
                                  Existing existing) {
    const cluster::World world = worldWithShell(player);
    const shell::Sandbox* sandbox = placeIn(world).sandbox;
    if (!sandbox) return {.refusal = whyOver(world)};

    const std::string id = cluster::sessionIdOf(request_.id.toStdString());
    const std::string folder = sandbox->workingDirOf(id);
    views::ObjectReference pod = request_.pod;
    if (const base::Text machine = sandbox->loginOf(id).machine; !machine.empty())
        pod.name = views::toQString(std::string(cluster::machinePrefix) + machine.str());
    const ContainerLook look(world, pod, request_.container);
    if (!look.files()) return {.refusal = look.whyNotRunning()};

    CopyResult result{.folder = views::toQString(folder)};
    for (FileToWrite& file : files) file.path = shell::pathIn(folder, file.path);
    std::erase_if(files, [&](const FileToWrite& file) {
        const auto there = look.files()->read(file.path);
        if (!there) return false;
        if (*there == file.content) return true;
        result.differing << views::toQString(file.path);
        return existing == Existing::Keep;
    });
    if (existing == Existing::Ask && !result.differing.isEmpty()) return result;

    const Reply reply = FileWriter(pod, request_.container, files).write(player);
    (reply.ok ? result.remark : result.refusal) = reply.text;
    if (reply.ok) result.written = int(files.size());
    return result;
}

void ContainerShell::clusterClosing() {
    seen_.reset();
    act_ = isTerminal() ? 0 : act_;
    editor_.forgetHistory(); // A teacher who tries an exercise as a student may be on a projector.
    if (externals_) externals_->stop();
}

void ContainerShell::followJump(const history::History& history) {
    const bool jumped = !seen_ || seen_->jumped(history);
    seen_.emplace(history);
    if (!jumped) return;
    own_ = hasHappened(history, act_);
    takesOver_ = toldCutOff_ = false;
    heldKeys_.reset();
    if (externals_) externals_->stop();
    forget();
}

Reply ContainerShell::attend(Player& player) {
    followJump(player.history());
    Reply reply;
    if (externals_) externals_->attend(player);
    const shell::Session* session = sessionIn(player.history().world());
    if (heldKeys_ && (completes_ ? (kubectlCompletions_ = externals_->takeCompletions()).has_value()
                                 : !session || session->status || session->awaitsInput)) {
        reply = type(player, *std::exchange(heldKeys_, std::nullopt));
        externals_->attend(player);
        session = sessionIn(player.history().world());
    }
    busy_ = busy_ && session && !session->status && !session->awaitsInput;
    if (!std::exchange(hurried_, needsClock()) && hurried_) player.setHurried(true);
    return reply;
}

// kubectl's requests have their own pace. But in a pause it would wait in vain for the cluster.
bool ContainerShell::needsClock() const {
    return busy_ && (!externals_ || !externals_->isAwaited() ||
                     (typedInPause_ && externals_->waitsForCluster()));
}

void ContainerShell::setColumns(int columns) {
    editor_.setColumns(static_cast<std::size_t>(columns));
    forget();
}

// Closing a tab in the past must not start a branch.
void ContainerShell::hangUp(Player& player) {
    const shell::Session* session = sessionIn(player.history().world());
    if (session && !session->status && !player.hasFuture())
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

// Short lines, for a terminal at the side.
std::string ContainerShell::heading(const cluster::World& world) const {
    if (!isTerminal()) return "\r\x1b[90m$ " + command_ + "\x1b[0m\n";
    const std::string login = firstLogin(world);
    const auto& kubelets = world.processesOf(cluster::ProcessKind::Kubelet);
    const network::ProcessId server =
        login.empty() || kubelets.empty() ? world.anyApiServer() : kubelets.back();
    const QStringList lines{
        login.empty()
            ? tr("This shell runs on a simulated computer.")
            : tr("This shell runs on the simulated machine %1.").arg(views::toQString(login)),
        tr("Try: %1").arg("kubectl get pods -o wide"),
        tr("Machines: ssh %1")
            .arg(server.valid() ? views::toQString(world.hostOf(server).spec.name) : "NODE"),
        tr("Tab completes. Drop a file to copy it here.")};
    return "\r\x1b[90m" + lines.join('\n').toStdString() + "\x1b[0m\n";
}

// Whether the Terminal shows a fresh prompt in place of a session's output.
bool ContainerShell::showsOnlyPrompt(Player& player, bool sessionIsOpen) const {
    if (!isTerminal()) return false;
    if (!sessionIsOpen) return true;
    // The commands with which a teacher prepared an exercise would give away the solution.
    return !own_ && (takesOver_ || player.lesson().exercise());
}

void ContainerShell::read(Player& player, bool withEcho) {
    if (act_ == 0 && !isTerminal()) return;
    const history::History& history = player.history();
    followJump(history);
    const shell::Session* session = sessionIn(history.world());
    const bool open = session && !session->status;

    const bool idle = showsOnlyPrompt(player, open);
    if (std::exchange(idle_, idle) != idle) forget();
    const bool jumped = !std::exchange(drawn_, true);
    if (idle && jumped) {
        const std::string login = firstLogin(history.world());
        const std::string prompt = "root@" + (login.empty() ? "you" : login) + ":~# ";
        screen_ = {.clears = true,
                   .bytes =
                       QByteArray::fromStdString(editor_.show(heading(history.world()) + prompt))};
    }
    if (idle) return;

    if (!session && !own_) {
        const QString notOpen = tr("This shell is not open at this moment.");
        screen_ = {.clears = screen_.clears || screen_.notice != notOpen, .notice = notOpen};
        forget();
        return;
    }
    screen_.notice = open ? QString() : whyOver(history.world());
    // A pod takes its sessions with it, and the screen keeps what it showed last.
    if (session) showOutput(player, *session, jumped, withEcho);
}

// Adds the session's new output to the screen, or with `redraw` replaces the screen.
void ContainerShell::showOutput(const Player& player, const shell::Session& session, bool redraw,
                                bool withEcho) {
    const cluster::World& world = player.history().world();
    const shell::Log::Offset end = session.output.end();
    std::string printed;
    if (redraw || end - read_ > mostScreenBytes) {
        screen_.clears = withEcho = true;
        screen_.bytes.clear();
        toldCutOff_ = false;
        read_ = end - std::min(end, mostScreenBytes);
        printed = read_ == 0 ? heading(world) : "\r";
        if (!session.startError.empty()) printed += session.startError + '\n';
    }

    for (const shell::Printed& each : session.output.since(std::exchange(read_, end)))
        if (withEcho || each.channel != shell::Channel::Echo) printed += each.bytes;

    if (redraw) std::erase(printed, base::pagingMark); // That text has been read.
    if (externals_ && !player.hasFuture() && !toldCutOff_)
        toldCutOff_ =
            addCutOffNotice(*externals_, placeIn(world).sandbox->externalCommands(session.id),
                            session.awaitsInput, printed);
    screen_.bytes += QByteArray::fromStdString(editor_.show(views::withRemarksTranslated(printed)));
}

std::optional<ShellScreen> ContainerShell::takeScreen(Player& player) {
    read(player, true);
    if (std::exchange(toldNotice_, screen_.notice) == screen_.notice && !screen_.clears &&
        screen_.bytes.isEmpty())
        return std::nullopt;
    screen_.id = request_.id;
    return std::exchange(screen_, {.notice = toldNotice_});
}

} // namespace maqueta::app
