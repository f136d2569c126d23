#include "images/programs/server.h"

#include "images/repository.h"
#include "images/words.h"
#include "shell/applets/words.h"

namespace maqueta::images {

std::string filledIn(System& system, std::string_view pattern) {
    const sim::Time date = !base::contains(pattern, '%') ? sim::Time{} : system.date();
    std::string text = shell::tools::formatDate(
        sim::unixSeconds(date), pattern, std::max<std::int64_t>(date.ns, 0) % sim::seconds(1).ns);
    if (!base::contains(text, '{')) return text;
    text = base::replaced(text, "{pid}", std::to_string(system.pid()));
    if (base::contains(text, "{version}"))
        text = base::replaced(text, "{version}", versionOf(system.image()));
    return base::replaced(text, "{host}", system.hostname());
}

shell::Options goFlags(System& system, std::string_view known, Words args) {
    for (std::string& word : args)
        if (word.size() > 1 && word[0] == '-' && word[1] != '-') word.insert(0, "-");
    return {system, known, args};
}

bool hasEnded(System& system, shell::Call& call) {
    using Progress = shell::Call::Progress;
    const Progress progress = call.advance(system);
    return (progress == Progress::Resolved ? call.advance(system) : progress) == Progress::Ended;
}

std::string numbered(shell::Errno error) {
    return withReason(std::to_string(static_cast<int>(error)), error);
}

bool isAtLeast(const System& system, int major, int minor) {
    const std::string version = versionOf(system.image());
    const auto [first, rest] = base::cut(version, '.');
    return numberIn(first) == major ? numberIn(base::cut(rest, '.').first).value_or(0) >= minor
                                    : numberIn(first) > major;
}

Next Server::step(System& system) {
    if (stoppedBy_) return Next::exit(stop(system, *stoppedBy_));
    if (!listens_) {
        if (const std::optional<Next> next = prepare(system)) return *next;
        listens_ = openPorts(system);
        if (listens_) announce(system);
    }
    const sim::Time until = status_ ? sim::Time::never() : tend(system);
    if (status_) return Next::exit(*status_);
    const std::optional<Incoming> incoming = system.accept();
    if (!incoming) return Next::wait(until);
    // A client that only opens the connection has asked for nothing.
    if (incoming->bytes.empty())
        system.reply(incoming->ticket, {});
    else
        serve(system, *incoming);
    return Next::go();
}

bool Server::catches(Signal signal) {
    const bool stops = asksToStop(signal);
    if (stops) stoppedBy_ = signal;
    return stops;
}

bool Server::openPorts(System& system) {
    for (const Port& port : ports_) {
        if (system.listen(port.number, port.loopbackOnly) == shell::Errno::None) continue;
        status_ = giveUp(system, port.number);
        return false;
    }
    return true;
}

void respond(System& system, shell::Ticket ticket, const http::Request& request,
             http::Response response) {
    const bool namesServer = !response.headers.empty() && response.headers[0].first == "Server";
    if (http::header(response.headers, "Date").empty())
        response.headers.emplace(response.headers.begin() + (namesServer ? 1 : 0), "Date",
                                 filledIn(system, "%a, %d %b %Y %H:%M:%S GMT"));
    system.reply(ticket, http::spell(response, request.method != "HEAD"));
}

int unknownCommand(System& system) {
    const Words& args = system.args();
    return system.unknown(args.size() > 1 ? args[0] + ' ' + args[1] : args[0]);
}

Next IdleWorker::step(System& system) {
    system.setTitle(shell::Words(1, title_));
    system.becomeUser({uid_, uid_});
    return Next::wait();
}

} // namespace maqueta::images
