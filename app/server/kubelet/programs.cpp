#include "app/server/kubelet/programs.h"

#include "base/shell_words.h"
#include "cluster/load/visitors.h"
#include "cluster/load/world_dataplane.h"
#include "traffic/names.h"

#include <algorithm>
#include <charconv>

namespace maqueta::app {
namespace {

using cluster::Question;
using ProgramName = PodProgram::Name;

// Options that are followed by a value, or that change what is printed. Others are passed over.
struct ProgramOption {
    ProgramName program;
    char letter;
    std::string_view word;
    bool hasValue = true;
};
constexpr ProgramOption programOptions[] = {{ProgramName::Curl, 'o', "output"},
                                            {ProgramName::Curl, 'w', "write-out"},
                                            {ProgramName::Curl, 'm', "max-time"},
                                            {ProgramName::Curl, 'm', "connect-timeout"},
                                            {ProgramName::Curl, 'H', "header"},
                                            {ProgramName::Curl, 'X', "request"},
                                            {ProgramName::Curl, 'd', "data"},
                                            {ProgramName::Curl, 'u', "user"},
                                            {ProgramName::Curl, 'A', "user-agent"},
                                            {ProgramName::Curl, 0, "retry"},
                                            {ProgramName::Curl, 'I', "head", false},
                                            {ProgramName::Curl, 'i', "include", false},
                                            {ProgramName::Wget, 'O', "output-document"},
                                            {ProgramName::Wget, 'T', "timeout"},
                                            {ProgramName::Wget, 't', "tries"},
                                            {ProgramName::Wget, 0, "header"}};

// The option in "--max-time", "--timeout=2", "-sI" or "-qO-", and the value that is joined to it.
std::pair<const ProgramOption*, std::string> optionIn(ProgramName program,
                                                      const std::string& word) {
    if (word.starts_with("--")) {
        const std::size_t end = std::min(word.find('='), word.size());
        for (const ProgramOption& option : programOptions)
            if (option.program == program && option.word == word.substr(2, end - 2))
                return {&option, word.substr(std::min(end + 1, word.size()))};
        return {};
    }
    for (std::size_t i = 1; i < word.size(); ++i)
        for (const ProgramOption& option : programOptions)
            if (option.program == program && option.letter == word[i])
                return {&option, word.substr(i + 1)};
    return {};
}

void takeOption(PodProgram& program, char letter, const std::string& value) {
    if (letter == 'o' || letter == 'O') program.body = value == "-";
    if (letter == 'i' || letter == 'I') program.head = true;
    if (letter == 'I') program.body = false;
    if (letter == 'w') program.writeOut = value;
    if (letter != 'm' && letter != 'T') return;
    double seconds = 0;
    std::from_chars(value.data(), value.data() + value.size(), seconds);
    if (seconds > 0 && seconds < 3600)
        program.timeLimit = sim::milliseconds(static_cast<std::int64_t>(seconds * 1000));
}

std::string whyOf(const cluster::RequestAnswer& answer) {
    return base::Sentence{"{why}", answer.says.fields}.text();
}

std::string writtenOut(std::string format, const std::string& code) {
    const auto fill = [&](std::string_view mark, const std::string& value) {
        for (std::size_t at = 0; (at = format.find(mark, at)) != format.npos; at += value.size())
            format.replace(at, mark.size(), value);
    };
    fill("%{http_code}", code);
    fill("\\n", "\n");
    return format;
}

ProgramOutput nameOutput(const cluster::World& world, const cluster::RequestLeg& leg) {
    const cluster::RequestAnswer& where = leg[Question::Where];
    if (!where.good && whyOf(where) != "unknown")
        return {";; connection timed out; no servers could be reached\n", {}, 1};
    const std::string server = traffic::dnsAddress.text();
    std::string out = "Server:\t\t" + server + "\nAddress:\t" + server + "#53\n\n";
    const api::Pod& pod = *cluster::WorldDataplane(world).podNamed(leg.ns, leg.pod);
    const auto ask = [&](const std::string& name, traffic::RecordType type) {
        return traffic::resolve(world.traffic()->known->rules, traffic::resolverOf(pod), name,
                                type);
    };
    const auto print = [&](const traffic::DnsAnswer& answer, const char* before,
                           const char* between) {
        for (const std::string& record : answer.records)
            out.append(before).append(answer.name).append(between).append(record).append("\n");
        return !answer.records.empty();
    };
    bool found = false;
    if (const network::Ip ip = network::readIp(leg.asks); ip.valid()) {
        std::string reverse;
        for (int shift = 0; shift < 32; shift += 8)
            reverse += std::to_string(ip.value >> shift & 255) + ".";
        found = print(ask(reverse + "in-addr.arpa.", traffic::RecordType::Ptr), "", "\tname = ");
    } else {
        found = print(ask(leg.asks, traffic::RecordType::Cname), "", "\tcanonical name = ") ||
                print(ask(leg.asks, traffic::RecordType::A), "Name:\t", "\nAddress: ");
    }
    if (found) return {out};
    return {out + "** server can't find " + leg.asks + ": NXDOMAIN\n", {}, 1};
}

ProgramOutput requestOutput(const PodProgram& program, const cluster::RequestLeg& leg) {
    constexpr int noHost = 6, noConnection = 7, timedOut = 28; // curl(1), exit codes
    const bool curl = program.name == ProgramName::Curl;
    const auto failed = [&](int code, const std::string& ofCurl, const std::string& ofWget) {
        if (!curl) return ProgramOutput{{}, "wget: " + ofWget + "\n", 1};
        return ProgramOutput{writtenOut(program.writeOut, "000"),
                             "curl: (" + std::to_string(code) + ") " + ofCurl + "\n", code};
    };
    const auto inMs = [](sim::Duration time) { return std::to_string(time.ns / 1'000'000); };
    const cluster::RequestAnswer& back = leg[Question::Back];
    const sim::Duration timeout = leg.givesUp - leg.began;
    const sim::Duration limit = std::min(program.timeLimit.value_or(timeout), timeout);
    if (!leg[Question::Where].good)
        return failed(noHost, "Could not resolve host: " + leg.asks,
                      "bad address '" + leg.asks + "'");
    if (back.at >= leg.began + limit)
        return failed(timedOut, "Connection timed out after " + inMs(limit) + " milliseconds",
                      "download timed out");
    if (!back.good && whyOf(back) != "inner")
        return failed(noConnection,
                      "Failed to connect to " + leg.asks + " port " +
                          std::to_string(cluster::readCall(program.request.to).port) +
                          ": Connection refused",
                      "can't connect to remote host (" + leg.address + "): Connection refused");
    // The pod answers with an error when somebody whom it calls has refused.
    const std::string status = back.good ? "200 OK" : "502 Bad Gateway";
    if (!back.good && !curl) return failed(0, {}, "server returned error: HTTP/1.1 " + status);
    std::string out = program.head ? "HTTP/1.1 " + status + "\n\n" : "";
    if (program.body)
        out += status + ": " + leg.toPod + " (" + leg.toNode + "), " + inMs(back.at - leg.began) +
               " ms\n";
    return {out + writtenOut(program.writeOut, status.substr(0, 3))};
}

} // namespace

std::optional<PodProgram> readProgram(const std::vector<std::string>& command) {
    if (command.empty()) return std::nullopt;
    const std::string file = command[0].substr(command[0].rfind('/') + 1);
    if ((file == "sh" || file == "bash") && command.size() == 3 && command[1] == "-c") {
        const base::ShellWords line = base::splitShellLine(command[2]);
        return line.needsShell || line.openQuote ? std::nullopt : readProgram(line.words);
    }
    PodProgram program;
    if (file == "wget")
        program.name = ProgramName::Wget;
    else if (file == "nslookup")
        program.name = ProgramName::Nslookup;
    else if (file != "curl")
        return std::nullopt;
    std::string& to = program.request.to;
    for (std::size_t i = 1; i < command.size(); ++i) {
        if (!command[i].starts_with('-')) {
            if (to.empty()) to = command[i];
            continue;
        }
        auto [option, value] = optionIn(program.name, command[i]);
        if (!option) continue;
        if (option->hasValue && value.empty() && i + 1 < command.size()) value = command[++i];
        takeOption(program, option->letter, value);
    }
    // It enters the journal, which holds text.
    if (to.empty() || std::any_of(to.begin(), to.end(), [](char c) { return c <= ' ' || c > '~'; }))
        return std::nullopt;
    if (to.find("://") == to.npos) to.insert(0, "http://");
    return program;
}

ProgramOutput outputOf(const PodProgram& program, cluster::World world) {
    cluster::Observer nobody;
    const auto leg = [&]() -> const cluster::RequestLeg& {
        return world.traffic()->request.front();
    };
    if (!program.acts()) {
        if (const base::Status sent = world.apply(program.request, 0, nobody); !sent)
            return {{}, sent.error().message + "\n", 1};
        return nameOutput(world, leg());
    }
    while (leg()[Question::Back].at == sim::Time::never() && world.now() <= leg().givesUp)
        world.runUntil(world.now() + sim::milliseconds(20), nobody);
    return requestOutput(program, leg());
}

} // namespace maqueta::app
