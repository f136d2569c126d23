// etcdctl and etcdutl: chooses the command, and repeats its request until an answer or the timeout.
#include "base/sentence.h"
#include "base/strings.h"
#include "images/certificates.h"
#include "images/programs/etcd/commands.h"
#include "images/programs/programs.h"

namespace maqueta::images::etcd {
namespace {

using base::Json;
using shell::Next;
using shell::System;

constexpr const char* clientFlags =
    "write-out|w: help|h endpoints: command-timeout: dial-timeout: cacert: cert: key: "
    "insecure-skip-tls-verify? insecure-transport? ";
constexpr sim::Duration betweenAttempts = sim::milliseconds(100);

class Client final : public shell::Copyable<Client> {
public:
    Client(const Command& command, Invocation call, sim::Duration timeout)
        : command_(&command)
        , call_(std::move(call))
        , timeout_(timeout)
        , findsEndpoints_(call_.flag("cluster")) {}

    Next step(System& system) override {
        if (system.now() < againAt_) return Next::wait(againAt_);
        if (ticket_ == 0) send(system);
        const auto result = system.result(ticket_);
        if (!result) return Next::wait();
        ticket_ = 0;
        system.chargeFor(result->bytes);
        Json answer = Json::parse(result->bytes);
        if (answer.contains("unknown"))
            return Next::exit(system.unknown(answer.value("unknown", "")));
        if (answer.contains("wait") && system.now() < deadline_) {
            if (answer.contains("pending")) call_.request["pending"] = answer["pending"];
            againAt_ = system.now() + betweenAttempts;
            return Next::wait(againAt_);
        }
        if (answer.contains("wait"))
            answer.update({{"error", "context deadline exceeded"}, {"code", "DeadlineExceeded"}});
        deadline_ = sim::Time::never();
        return take(system, std::move(answer));
    }

private:
    bool asksEach() const {
        return command_->asks == Command::Asks::EachEndpoint && !findsEndpoints_;
    }

    void send(System& system) {
        Json request = call_.request;
        if (findsEndpoints_) request["call"] = "member list";
        request["endpoints"] =
            asksEach() ? shell::Words{call_.endpoints[call_.answers.size()]} : call_.endpoints;
        deadline_ = std::min(deadline_, system.now() + timeout_);
        ticket_ = system.dial(
            {.kind = shell::Dial::Kind::Etcd, .host = {}, .bytes = base::jsonText(request)});
    }

    Next take(System& system, Json answer) {
        const std::string error = answer.value("error", "");
        if (answer.contains("code"))
            system.err(logLine(system.date(), "warn", "retrying of unary invoker failed",
                               {{"error", "rpc error: code = " + answer.value("code", "") +
                                              " desc = " + answer.value("wait", error)}}));
        if (!error.empty() && !asksEach())
            return Next::exit(failWith(
                system,
                (findsEndpoints_ ? "failed to fetch endpoints from etcd cluster member list: "
                                 : "") +
                    error,
                command_->print == finishSave ? interrupted : 1));
        if (std::exchange(findsEndpoints_, false)) {
            call_.endpoints.clear();
            for (const Json& member : answer["members"])
                for (const Json& url : member["clientURLs"]) call_.endpoints.push_back(url);
        } else {
            call_.answers.push_back(std::move(answer));
        }
        if (asksEach() && call_.answers.size() < call_.endpoints.size()) return Next::go();
        return Next::exit(command_->print(system, call_));
    }

    const Command* command_;
    Invocation call_;
    sim::Duration timeout_;
    bool findsEndpoints_;
    shell::Ticket ticket_ = 0;
    sim::Time againAt_;
    sim::Time deadline_ = sim::Time::never();
};

bool offers(const System& system, const Command& command) {
    const bool ofFiles = command.asks == Command::Asks::NoEndpoint;
    return system.name() == "etcdutl" ? ofFiles : !ofFiles || isBefore36(system.etcdVersion());
}

// Whether the real program has this command.
bool exists(const System& system, std::string_view command) {
    const bool isOld = isBefore36(system.etcdVersion());
    if (system.name() == "etcdutl")
        return base::isListed(command, isOld ? "backup check defrag snapshot"
                                             : "completion defrag hashkv migrate snapshot");

    return base::isListed(command,
                          "alarm auth check defrag del elect endpoint lease lock make-mirror "
                          "member move-leader put role snapshot txn user watch") ||
           base::isListed(command, isOld ? "backup" : "completion downgrade");
}

// etcd 3.6 has only one API, so the variable that chose it is unknown there.
void warnOfApiVariable(System& system) {
    const std::string api(system.environment().value("ETCDCTL_API"));
    if (api.empty() || system.name() != "etcdctl" || isBefore36(system.etcdVersion())) return;

    system.err(logLine(system.date(), "warn", "unrecognized environment variable",
                       {{"environment-variable", "ETCDCTL_API=" + api}}));
}

int printHelp(System& system) {
    system.out(base::remark(MAQUETA_TEXT("Remarks", "These commands of {program} are simulated:"),
                            {{"program", std::string(system.name())}}));
    for (const Command& command : commands()) {
        if (!offers(system, command)) continue;
        std::string line = "  " + std::string(command.name);
        for (const std::string_view flag : base::wordsOf(command.flags, " :?"))
            line.append(" --").append(flag);
        system.out(line + '\n');
    }
    if (system.name() != "etcdutl")
        system.out("All take --endpoints, --cacert, --cert, --key and --write-out.\n");
    return 0;
}

// Returns the name within the folder of certificates that the flag's file stands for, if any.
std::string certificateAt(System& system, const Invocation& call, const std::string& flag) {
    const std::string path =
        call.options.value(flag, system.environment().value("ETCDCTL_" + base::upperCase(flag)));
    if (const auto text = system.files().read(path); text && text->starts_with(certificateStandIn))
        return std::string(
            base::trimmed(std::string_view(*text).substr(certificateStandIn.size())));
    // The machines of older files have no certificates.
    return path.starts_with(pkiFolder) ? path.substr(pkiFolder.size()) : "";
}

// Returns the status with which etcdctl fails for its certificates, or 0.
int checkCertificates(System& system, const Invocation& call) {
    for (const char* flag : {"cert", "key", "cacert"})
        if (const std::string path = call.options.value(flag);
            !path.empty() && !system.files().stat(path))
            return failWith(system, "open " + path + ": no such file or directory");

    const std::string certificate = certificateAt(system, call, "cert");
    const bool isPlain = std::ranges::any_of(
        call.endpoints, [](const std::string& url) { return url.starts_with("http://"); });
    const char* wrong = nullptr;
    if (isPlain)
        wrong = MAQUETA_TEXT("Remarks", "--endpoints needs https://");
    else if (certificateAt(system, call, "cacert") != "etcd/ca.crt" &&
             !call.options.has("insecure-skip-tls-verify"))
        wrong = MAQUETA_TEXT("Remarks", "--cacert does not name etcd's authority");
    else if (!base::isListed(certificate, "etcd/server.crt etcd/peer.crt "
                                          "etcd/healthcheck-client.crt apiserver-etcd-client.crt"))
        wrong = MAQUETA_TEXT("Remarks", "--cert does not name a certificate that etcd accepts");
    else if (certificateAt(system, call, "key") != base::replaced(certificate, ".crt", ".key"))
        wrong = MAQUETA_TEXT("Remarks", "--key does not name the key of --cert");
    if (!wrong) return 0;

    const std::string folder = std::string(pkiFolder) + "etcd/";
    const int status = failWith(system, "context deadline exceeded");
    system.err(
        base::remark(MAQUETA_TEXT("Remarks", "etcd refuses this, because {why}. Use: {flags}"),
                     {{"why", wrong},
                      {"flags", "--cacert=" + folder + "ca.crt --cert=" + folder +
                                    "server.crt --key=" + folder + "server.key"}}));
    return status;
}

int start(System& system, const Command& command, shell::Options options) {
    const std::string flags =
        (system.name() == "etcdutl" ? "write-out " : clientFlags) + std::string(command.flags);
    for (const auto& [name, value] : options.given)
        if (!base::isAmong(name, base::wordsOf(flags, " :?|")))
            return failWith(system, "unknown flag: --" + name);
    for (const std::string_view name : {"endpoints", "write-out", "command-timeout"}) {
        const std::string_view value = system.environment().value(
            "ETCDCTL_" + base::replaced(base::upperCase(name), "-", "_"));
        if (value.empty() || system.name() == "etcdutl") continue;
        if (options.has(name))
            return failWith(system, "conflicting environment variable is shadowed by corresponding "
                                    "command-line flag --" +
                                        std::string(name));
        options.given.emplace_back(name, value);
    }
    Invocation call{std::move(options), {}, {{"call", command.name}}, {}};
    for (const std::string& list : call.options.values("endpoints"))
        for (const std::string_view one : base::wordsOf(list, ","))
            call.endpoints.emplace_back(one);
    if (call.endpoints.empty()) call.endpoints = {"127.0.0.1:2379"};
    if (call.format() == "protobuf" || (call.format() == "fields" && command.name != "get"))
        return system.unknown(MAQUETA_TEXT("Remarks", "this output format"));
    if (!base::isAmong(call.format(), {"simple", "table", "json", "fields"}))
        return failWith(system, "unsupported output format", badFeature);
    const auto timeout = shell::lengthOfTime(
        base::replaced(call.options.value("command-timeout", "5s"), "ms", "e-3"));
    if (!timeout) return system.unknown(MAQUETA_TEXT("Remarks", "this --command-timeout"));
    warnOfApiVariable(system);
    // On the user's own computer, the answer says where to go.
    const bool isOwnComputer =
        system.inWindow() && !system.files().stat(pkiFolder) && !call.options.has("endpoints");
    const bool needsCertificates = command.asks != Command::Asks::NoEndpoint && !isOwnComputer;
    int status = needsCertificates ? checkCertificates(system, call) : 0;
    if (status == 0 && command.prepare) status = command.prepare(system, call);
    return status != 0
               ? status
               : system.continueAs(std::make_unique<Client>(command, std::move(call), *timeout));
}

int run(System& system) {
    const std::string program(system.name());
    if (system.environment().value("ETCDCTL_API") == "2" && isBefore36(system.etcdVersion()))
        return system.unknown(MAQUETA_TEXT("Remarks", "version 2 of etcd's API"));
    // The last is a flag of etcd itself, which write-ups pass by mistake. No command has it.
    shell::Options options(system, clientFlags + base::joined(commands(), " ", &Command::flags) +
                                       " initial-cluster-state:");
    if (!options) return options.status;
    shell::Words& words = options.operands;
    if (words.empty() || words[0] == "help" || options.has("help")) return printHelp(system);
    if (words[0] == "version") {
        const std::string version(system.etcdVersion());
        system.out(program + " version: " + version +
                   "\nAPI version: " + version.substr(0, version.rfind('.')) + '\n');
        return 0;
    }
    if (words[0] == "compact") words[0] = "compaction";
    const std::string both = words[0] + (words.size() > 1 ? ' ' + words[1] : "");
    for (const Command& command : commands()) {
        if (!offers(system, command) || (command.name != words[0] && command.name != both))
            continue;
        words = shell::wordsFrom(words, command.name == words[0] ? 1 : 2);
        return start(system, command, options);
    }
    if (both == "snapshot restore" || both == "snapshot status")
        return failWith(
            system,
            (options.has("data-dir")
                 ? "unknown flag: --data-dir"
                 : "unknown command \"" + words[1] + "\" for \"etcdctl snapshot\"") +
                "\n[model] " +
                base::fill(MAQUETA_TEXT("Remarks", "Since etcd 3.6 this is done with: {command}"),
                           {{"command", "etcdutl " + both}}));
    if (exists(system, words[0])) return system.unknown(program + ' ' + both);
    return failWith(system, "unknown command \"" + words[0] + "\" for \"" + program + '"');
}

} // namespace
} // namespace maqueta::images::etcd

std::vector<maqueta::shell::Applet> maqueta::images::etcdPrograms() {
    return {{"etcdctl", etcd::run}, {"etcdutl", etcd::run}};
}
