#include "app/session/terminal/external_commands.h"

#include "app/session/containers/container_look.h"
#include "app/session/terminal/minikube.h"
#include "base/check.h"
#include "base/terminal/shell_words.h"
#include "base/utf8.h"
#include "machines/containers/sessions.h"
#include "views/canvas/words.h"

namespace maqueta::app {
namespace {

// A script that starts more at once waits for its turn.
constexpr std::size_t mostRuns = 8;
constexpr std::size_t largestEdited = 1 << 20;

views::ObjectReference referenceTo(const std::string& pod) {
    return views::objectPart("Pod", "default", pod).object;
}

} // namespace

std::vector<shell::ExternalCommand>
ExternalCommands::commandsIn(const cluster::World& world) const {
    const shell::Sandbox* sandbox = cluster::findPod(world, {}, pod_).sandbox;
    return sandbox ? sandbox->externalCommands(cluster::sessionIdOf(session_))
                   : std::vector<shell::ExternalCommand>();
}

std::string ExternalCommands::podOf(const shell::ExternalCommand& command) const {
    return command.machine.empty() ? pod_
                                   : std::string(cluster::machinePrefix) + command.machine.str();
}

void ExternalCommands::lineTyped(Player& player, std::string_view line) {
    if (base::contains(line, "://")) typed_ += line;
    closeStalePorts(player);
    if (std::exchange(live_, true)) return;
    for (const shell::ExternalCommand& command : commandsIn(player.history().world()))
        fail(player, command.number, {});
}

bool ExternalCommands::waitsForCluster() const {
    return editor_ == 0 && std::ranges::any_of(runs_, [&](const auto& run) {
               return run.second->lingers() || server_.server->watchesOneObject();
           });
}

bool ExternalCommands::awaitsAny(const std::vector<shell::ExternalCommand>& commands,
                                 const cluster::World& world) {
    bool awaits = false;
    for (const shell::ExternalCommand& command : commands) {
        if (inShell_.contains(command.number)) continue;

        const shell::Session* session =
            cluster::findPod(world, {}, pod_).sandbox->session(cluster::sessionIdOf(session_));
        const bool onlyWaits = command.listens || command.args.front() == "minikube";
        if (onlyWaits && session && session->awaitsInput) inBackground_.insert(command.number);
        awaits = awaits || !inBackground_.contains(command.number);
    }
    return awaits;
}

void ExternalCommands::closeStalePorts(Player& player) {
    if (live_) return;
    for (const shell::ExternalCommand& command : commandsIn(player.history().world()))
        if (command.listens)
            fail(player, command.number,
                 tr("Rewinding or reopening has closed this port. Start the command again."));
}

void ExternalCommands::stop() {
    live_ = typesLines_ = false;
    runs_.clear();
    ended_.clear();
    inBackground_.clear();
    inShell_.clear();
    editor_ = 0;
    edited_ = {};
}

void ExternalCommands::attend(Player& player) {
    const std::vector<shell::ExternalCommand> commands = commandsIn(player.history().world());
    const auto isGone = [&](std::uint32_t number) {
        return !base::findBy(commands, &shell::ExternalCommand::number, number);
    };
    std::erase_if(runs_, [&](const auto& run) { return isGone(run.first); });
    std::erase_if(ended_, isGone);
    std::erase_if(inShell_, isGone);
    if (isGone(editor_)) {
        editor_ = 0;
        edited_ = {};
    }

    typesLines_ = live_ && std::ranges::any_of(commands, &shell::ExternalCommand::wantsTty);
    for (const shell::ExternalCommand& command : commands) {
        if (!live_ || ended_.contains(command.number)) continue;
        if (command.args.front() == "minikube")
            runMinikube(player, command);
        else if (command.args.front() != "vi")
            attendKubectl(player, command);
        else if (editor_ == 0)
            openEditor(player, command);
    }
    // An output may have led the shell to its next command.
    const auto next = commands.empty() ? commands : commandsIn(player.history().world());
    awaited_ = awaitsAny(next, player.history().world());
    if (live_ && std::ranges::any_of(next, isGone, &shell::ExternalCommand::number)) server_.wake();
}

std::unique_ptr<KubectlRun>
ExternalCommands::startKubectl(Player& player, const cluster::World& world,
                               const shell::ExternalCommand& command,
                               const std::optional<std::string>& completes) {
    if (!server_.server)
        if (auto opened = EmbeddedServer::open(player, server_.wake, EmbeddedServer::For::Terminal))
            server_.server = *std::move(opened);
    const ContainerLook look(world, referenceTo(podOf(command)), {});
    if (!server_.server || !look.files()) return nullptr;
    return std::make_unique<KubectlRun>(
        command,
        KubectlRun::Setting{world,
                            *look.files(),
                            {server_.server->port(), &server_.server->credentials()},
                            typed_,
                            server_.wake,
                            server_.server->relayMark()},
        completes);
}

void ExternalCommands::attendKubectl(Player& player, const shell::ExternalCommand& command) {
    const cluster::World& world = player.history().world();
    if (!runs_.contains(command.number)) {
        if (runs_.size() >= mostRuns) return;
        auto started = startKubectl(player, world, command);
        if (!started)
            return fail(player, command.number,
                        tr("Maqueta cannot open a port for kubectl on this computer."));
        runs_[command.number] = std::move(started);
    }
    KubectlRun& run = *runs_[command.number];
    run.feed(command);
    if (run.helperIsDone(command))
        if (const ContainerLook look(world, referenceTo(podOf(command)), {}); look.files())
            run.answerHelper(command, *look.files());
    auto output = run.take();
    if (!output) return;

    send(player, command.number, *std::move(output));
    server_.wake(); // It may have more.
}

void ExternalCommands::runMinikube(Player& player, const shell::ExternalCommand& command) {
    ended_.insert(command.number);
    cluster::CommandOutput answer = answerOfMinikube(player, shell::wordsFrom(command.args, 1));
    if (!answer.run.empty()) inShell_.insert(command.number);
    send(player, command.number, std::move(answer));
}

void ExternalCommands::openEditor(Player& player, const shell::ExternalCommand& command) {
    const ContainerLook look(player.history().world(), referenceTo(podOf(command)), {});
    std::string text;
    if (look.files())
        if (const auto content = look.files()->read(command.args.back())) text = *content;
    if (text.size() > largestEdited || base::invalidUtf8At(text) != std::string::npos ||
        base::contains(text, '\0'))
        return fail(player, command.number, tr("The editor opens only texts of up to 1 MiB."));
    editor_ = command.number;
    edited_ = {QString::fromStdString(session_), referenceTo(podOf(command)),
               QString::fromStdString(command.args.back()), QString::fromStdString(text),
               QString::fromStdString(command.workingDir)};
}

bool ExternalCommands::writeEdited(Player& player, const std::string& path,
                                   const std::string& content) {
    MAQUETA_CHECK(editor_ != 0);
    cluster::CommandOutput output;
    output.files = {{path, content}};
    send(player, editor_, std::move(output));
    return live_;
}

void ExternalCommands::endEdit(Player& player) {
    if (editor_ == 0) return;
    cluster::CommandOutput output;
    output.status = 0;
    edited_ = {};
    send(player, std::exchange(editor_, 0), std::move(output));
}

void ExternalCommands::send(Player& player, std::uint32_t command, cluster::CommandOutput output) {
    output.pod = pod_;
    output.session = session_;
    output.command = command;
    if (output.status) {
        runs_.erase(command);
        ended_.insert(command);
    }
    if (!player.actions().actForClient(std::move(output))) stop();
}

void ExternalCommands::fail(Player& player, std::uint32_t command, const QString& why) {
    cluster::CommandOutput output;
    output.status = 1;
    if (!why.isEmpty()) output.err = "[model] " + why.toStdString() + '\n';
    send(player, command, std::move(output));
}

bool ExternalCommands::beginCompletion(Player& player, const cluster::World& world,
                                       std::string_view line) {
    line.remove_prefix(line.find_last_of(";|&(") + 1);
    shell::ExternalCommand command{.args = base::splitShellLine(line).words, .inputEnded = true};
    if (line.ends_with(' ')) command.args.emplace_back();
    if (awaited_ || command.args.size() < 2 || !base::isListed(command.args.front(), "kubectl k"))
        return false;
    const std::string word = command.args.back();
    command.args.pop_back();
    // For these, kubectl would list real folders.
    if (word.find_first_of("/.~\\") == 0 || base::contains(word, "..") ||
        base::isAmong("cp", command.args))
        return false;
    const shell::Sandbox* sandbox = cluster::findPod(world, {}, pod_).sandbox;
    if (!sandbox) return false;
    command.workingDir = sandbox->workingDirOf(cluster::sessionIdOf(session_));
    command.machine = sandbox->loginOf(cluster::sessionIdOf(session_)).machine;
    completed_.clear();
    completion_ = startKubectl(player, world, command, word);
    if (completion_) completion_->feed(command);
    return completion_ != nullptr;
}

std::optional<std::vector<std::string>> ExternalCommands::takeCompletions() {
    const auto output = completion_->take();
    if (output) completed_ += output->out;
    if (!output || !output->status) return std::nullopt;
    completion_.reset();
    // The last line is ":" and a number, which tells a shell whether to offer files.
    std::vector<std::string> words;
    for (const std::string_view line : base::wordsOf(completed_, "\r\n"))
        if (!line.starts_with(':') && !line.starts_with("_activeHelp_")) words.emplace_back(line);
    if (!base::contains(completed_, ":4") && !base::contains(completed_, ":6")) words.clear();
    return words;
}

} // namespace maqueta::app
