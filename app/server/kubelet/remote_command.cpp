#include "app/server/kubelet/remote_command.h"

#include "api/codec/parts.h"
#include "api/kinds/pod_rest.h"
#include "app/server/handler/world_backend.h"
#include "base/sentence.h"
#include "base/utf8.h"
#include "cluster/world.h"
#include "machines/containers/sessions.h"
#include "shell/limits.h"

namespace maqueta::app {
namespace {

constexpr std::size_t longestMessage = 32 << 10;
constexpr std::size_t mostGatheredBytes = 4 << 20;
// All input is stored in the journal, so its size is limited.
constexpr std::size_t mostInputActs = 10'000;
// A command that never ends must not keep the film from being paused for ever.
constexpr sim::Duration longestHoldOnClock = sim::minutes(3);

base::Json exitStatus(int code) {
    if (code == 0) return {{"metadata", base::Json::object()}, {"status", "Success"}};
    const base::Json cause = {{"reason", "ExitCode"}, {"message", std::to_string(code)}};
    return {{"metadata", base::Json::object()},
            {"status", "Failure"},
            {"message", "command terminated with non-zero exit code: " + std::to_string(code)},
            {"reason", "NonZeroExitCode"},
            {"details", {{"causes", base::Json::array({cause})}}}};
}

std::vector<std::string> commandOfSpec(const api::ContainerRest& container) {
    std::vector<std::string> words;
    for (const auto* list : {&container.command, &container.args})
        for (const base::Text& word : *list) words.push_back(word.str());
    return words;
}

} // namespace

RemoteCommand::RemoteCommand(ServedCluster& cluster, ResponseWriter& writer, RequestNumber number,
                             const RequestInfo& asked, std::string session)
    : cluster_(cluster)
    , writer_(writer)
    , number_(number)
    , of_(asked.container)
    , session_(std::move(session))
    , stdin_(asked.url.flag("stdin"))
    , stdout_(asked.url.flag("stdout"))
    , stderr_(asked.url.flag("stderr"))
    , tty_(asked.url.flag("tty"))
    , lines_(stdin_ && !tty_ && cluster.clientTypesLines())
    , lastActAt_(cluster.world().now()) {}

std::string RemoteCommand::sandboxId() const {
    return attached() ? of_.name : cluster::sessionIdOf(session_);
}

const shell::Session* RemoteCommand::sessionIn(const ContainerRun& found) const {
    return found.pod.sandbox ? found.pod.sandbox->session(sandboxId()) : nullptr;
}

bool RemoteCommand::start(std::vector<std::string> command) {
    const base::Status started =
        cluster_.act(cluster::ExecInContainer{.ns = of_.pod->meta.ns.str(),
                                              .pod = of_.pod->meta.name.str(),
                                              .container = of_.name,
                                              .command = std::move(command),
                                              .opensStdin = stdin_,
                                              .tty = tty_ || lines_,
                                              .session = session_});
    if (!started) fail(started.error().message);
    return !over_;
}

void RemoteCommand::exec(std::vector<std::string> command) {
    if (findRun(cluster_.world(), of_).over)
        return fail("unable to upgrade connection: container not found (\"" + of_.name + "\")");
    if (start(std::move(command))) passOutput();
}

// Replaces `attach` for a container whose program is not simulated. The default command is sh.
void RemoteCommand::execBeside(std::vector<std::string> command) {
    // `kubectl debug node` only wants a shell, and gets one, so it needs no notice.
    if (!WorldBackend::debugsNode(*of_.pod))
        print(CommandChannel::Err,
              base::remark(MAQUETA_TEXT("Remarks", "The model only assumes that this container "
                                                   "does its work. Your command runs beside it.")));
    if (command.empty()) command.emplace_back("sh");
    exec(std::move(command));
}

void RemoteCommand::attach(bool fromStart) {
    const ContainerRun found = findRun(cluster_.world(), of_);
    if (!found.run || (found.over && !fromStart))
        return fail("unable to upgrade connection: container " + of_.name + " not found in pod " +
                    of_.pod->meta.name + "_" + of_.pod->meta.ns);

    const api::ContainerRest& spec = api::readRest(*of_.spec());
    const bool neverRead = !found.run->read && (!found.printed || found.printed->end() == 0);
    if (neverRead) {
        if (stdin_ && !found.over)
            return execBeside(fromStart ? commandOfSpec(spec) : std::vector<std::string>());
        print(CommandChannel::Err,
              base::remark(MAQUETA_TEXT("Remarks", "The model only assumes that this container "
                                                   "does its work, so it prints nothing.")));
    }

    run_ = found.run->id;
    stdin_ = stdin_ && !found.over && spec.opensStdin;
    if (found.printed && !fromStart) {
        offset_ = found.printed->end();
        const std::string before = found.printed->text();
        // The shell has printed its prompt already.
        if (tty_ || lines_) print(CommandChannel::Out, before.substr(before.rfind('\n') + 1));
    }
    if (!stdin_ || start({})) passOutput();
}

void RemoteCommand::hear(std::string_view message) {
    if (message.empty()) return;
    const auto channel = static_cast<CommandChannel>(message.front());
    message.remove_prefix(1);
    if (channel == CommandChannel::Resize) {
        const base::Json size = base::Json::parse(message.substr(0, 100), nullptr, false);
        const base::Json& width = api::codec::at(size, "Width");
        if (width.is_number_unsigned()) editor_.setColumns(width.get<std::uint16_t>());
    }
    if (!stdin_) return;
    if (channel == CommandChannel::Close && message == std::string_view("\0", 1)) {
        stdin_ = false;
        // A container's own input stays open for the next client, unless it has stdinOnce.
        write(std::exchange(gathered_, {}), attached() ? Then::HangUp : Then::EndInput);
    } else if (channel == CommandChannel::In && tty_) {
        pressKeys(message);
    } else if (channel == CommandChannel::In && lines_) {
        typeLines(message);
    } else if (channel == CommandChannel::In) {
        gathered_ += message;
        gatheredMore_ = true;
        if (gathered_.size() >= mostGatheredBytes)
            write(std::exchange(gathered_, {}), Then::Nothing);
    }
}

void RemoteCommand::pressKeys(std::string_view keys) {
    using Sends = base::LineEditor::Typed::Sends;
    const auto complete = [this](std::string_view word, bool isCommand) {
        const cluster::World& world = cluster_.world();
        return cluster::completionsOf(world, findRun(world, of_).pod, sandboxId(), word, isCommand);
    };
    while (!keys.empty() && !over_) {
        base::LineEditor::Typed typed = editor_.take(keys, complete);
        send(CommandChannel::Out, typed.echo);
        if (typed.sends == Sends::Line) write(std::move(typed.line), Then::Nothing);
        if (typed.sends == Sends::Interrupt) write({}, Then::Interrupt);
        if (typed.sends == Sends::EndInput) write({}, Then::EndInput);
    }
}

void RemoteCommand::typeLines(std::string_view lines) {
    while (!lines.empty() && !over_) {
        const std::size_t end = std::min(lines.find_first_of("\x03\x04"), lines.size());
        write(std::string(lines.substr(0, end)), end == lines.size()    ? Then::Nothing
                                                 : lines[end] == '\x03' ? Then::Interrupt
                                                                        : Then::EndInput);
        lines.remove_prefix(std::min(end + 1, lines.size()));
    }
}

void RemoteCommand::write(std::string bytes, Then then) {
    passOutput();
    if (over_) return;
    bytesWritten_ += bytes.size();
    if (bytesWritten_ > shell::limits::textBytes || ++actsWritten_ > mostInputActs) {
        fail("the model takes at most " + std::to_string(shell::limits::textBytes >> 20) +
             " MiB or " + std::to_string(mostInputActs) + " lines as the input of one command");
        bytes.clear();
        then = Then::HangUp;
    }
    const base::Status written =
        cluster_.act(cluster::WriteToContainer{.ns = of_.pod->meta.ns.str(),
                                               .pod = of_.pod->meta.name.str(),
                                               .session = session_,
                                               .attachedTo = attached() ? of_.name : "",
                                               .bytes = std::move(bytes),
                                               .then = then});
    if (!written) return fail(written.error().message);
    lastActAt_ = cluster_.world().now();
    passOutput(!tty_); // The editor has echoed it.
}

void RemoteCommand::movedOn() {
    if (!std::exchange(gatheredMore_, false) && !gathered_.empty())
        write(std::exchange(gathered_, {}), Then::Nothing);
    passOutput();
}

void RemoteCommand::hangUp() {
    stdout_ = stderr_ = false;
    if (stdin_ && !tty_ && !attached()) write(std::exchange(gathered_, {}), Then::EndInput);
    if (stdin_ || !attached()) write({}, Then::HangUp);
}

bool RemoteCommand::needsClock() const {
    if (!gathered_.empty()) return true;
    const cluster::World& world = cluster_.world();
    const shell::Session* session = sessionIn(findRun(world, of_));
    // Whoever only watches a container follows the film, as with `logs -f`.
    const bool watches = attached() && !stdin_ && actsWritten_ == 0;
    return session && !session->awaitsInput && !watches &&
           world.now() - lastActAt_ < longestHoldOnClock;
}

// Also ends the stream when the command has ended.
void RemoteCommand::passOutput(bool withEcho) {
    if (over_) return;
    const cluster::World& world = cluster_.world();
    const WorldBackend backend(world);
    if (!backend.reaches(*of_.pod))
        return fail("the connection to the kubelet of " + of_.pod->nodeName + " was lost");
    std::string why;
    if (WorldBackend::debugsNode(*of_.pod) && !toldOfOutage_ &&
        (!backend.kubeletAnswers(of_.pod->nodeName) || !backend.server(why))) {
        toldOfOutage_ = true;
        print(CommandChannel::Err,
              '\n' +
                  base::remark(MAQUETA_TEXT(
                      "Remarks", "A real shell would end here, with its kubelet or API server. "
                                 "This one stays, but you cannot open another until both run.")));
    }
    const ContainerRun found = findRun(world, of_, run_);
    const shell::Session* session = sessionIn(found);
    if (const shell::Log* log = attached() ? found.printed : session ? &session->output : nullptr) {
        std::string bytes;
        CommandChannel channel = CommandChannel::Out;
        for (const shell::Printed& printed :
             log->since(std::exchange(offset_, std::max(offset_, log->end())))) {
            if (printed.channel == shell::Channel::Echo && (!withEcho || lines_)) continue;
            const CommandChannel next =
                printed.channel == shell::Channel::Err ? CommandChannel::Err : CommandChannel::Out;
            if (next != channel) print(std::exchange(channel, next), std::exchange(bytes, {}));
            bytes += printed.bytes;
        }
        print(channel, bytes);
    }
    // The runtime tells an attached client no exit code. kubectl reads it from the pod.
    if (attached()) return found.over ? finish(exitStatus(0)) : void();
    if (!session) return finish(exitStatus(node::killedExitCode));
    if (!session->startError.empty())
        return fail("error executing command in container: failed to exec in container: failed to "
                    "start exec: OCI runtime exec failed: exec failed: unable to start container "
                    "process: " +
                    session->startError + ": unknown");
    if (session->status) finish(exitStatus(*session->status));
}

// A terminal has one channel for both.
void RemoteCommand::print(CommandChannel channel, std::string_view bytes) {
    tty_ ? send(CommandChannel::Out, editor_.show(bytes)) : send(channel, bytes);
}

void RemoteCommand::send(CommandChannel channel, std::string_view bytes) {
    if ((channel == CommandChannel::Out && !stdout_) ||
        (channel == CommandChannel::Err && !stderr_))
        return;
    for (std::size_t at = 0; at < bytes.size(); at += longestMessage)
        writer_.piece(
            number_,
            std::string(1, static_cast<char>(channel)).append(bytes.substr(at, longestMessage)));
}

void RemoteCommand::fail(const std::string& why) {
    if (over_) return;
    if (tty_ && offset_ > 0) send(CommandChannel::Out, "\r\n");
    finish({{"metadata", base::Json::object()},
            {"status", "Failure"},
            {"message", "Internal error occurred: " + base::validUtf8(why)},
            {"reason", "InternalError"},
            {"code", 500}});
}

void RemoteCommand::finish(const base::Json& status) {
    over_ = true;
    send(CommandChannel::Status, status.dump());
    writer_.end(number_);
}

} // namespace maqueta::app
