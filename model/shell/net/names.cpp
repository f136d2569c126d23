// Name lookup: nslookup, dig and host query only DNS; getent resolves as any program does.
#include "base/strings.h"
#include "shell/applets/options.h"
#include "shell/applets/words.h"
#include "shell/net/call.h"
#include "shell/net/programs.h"

namespace maqueta::shell::net {
namespace {

struct DnsRecord {
    std::string name, type, value;

    // Returns the value as a zone file has it.
    std::string data() const {
        return type == "A" ? value : (type == "SRV" ? "0 100 " : "") + value + '.';
    }
};

bool isRecordType(const std::string& word) {
    return base::isListed(base::upperCase(word), "A AAAA ANY CNAME MX NS PTR SOA SRV TXT");
}

std::string reverseName(std::string_view address) {
    std::string name = "in-addr.arpa.";
    for (const std::string_view part : tools::split(address, '.'))
        name.insert(0, std::string(part) + '.');
    return name;
}

class NameTool final : public Copyable<NameTool> {
public:
    Next step(System& system) override {
        if (name_.empty())
            if (const std::optional<int> status = begin(system)) return Next::exit(*status);
        if (call_.advance(system) != Call::Progress::Ended) return call_.wait();
        for (const std::string& line : call_.result.records) {
            const auto [name, rest] = base::cut(line, ' ');
            const auto [type, value] = base::cut(rest, ' ');
            records_.push_back({std::string(name), std::string(type), std::string(value)});
        }
        if (tool_ == "getent") return Next::exit(getent(system));
        // The documentation of Kubernetes keeps to this old version, which words it all otherwise.
        if (tool_ == "nslookup" && base::contains(system.image(), "busybox:1.28"))
            return Next::exit(oldNslookup(system));
        if (call_.result.fate == DialResult::Fate::NoNameServer) {
            system.out(";; connection timed out; no servers could be reached\n\n");
            return Next::exit(tool_ == "dig" ? 9 : 1);
        }
        return Next::exit(tool_ == "dig"    ? dig(system)
                          : tool_ == "host" ? host(system)
                                            : nslookup(system));
    }

private:
    // Returns a status when the program ends here.
    std::optional<int> begin(System& system) {
        tool_ = system.name();
        if (const std::optional<int> status =
                tool_ == "getent" ? readDatabase(system) : readWords(system))
            return status;
        if (name_.empty()) return system.unknown(tool_ + " without a name");
        if (isAddress(name_) && (tool_ != "dig" || type_ == "PTR")) type_ = "PTR";
        if (type_ == "ANY") type_ = "A";
        const bool searches = tool_ != "dig" || has("+search") || name_.ends_with('.');
        asked_ = type_ == "PTR" && isAddress(name_) ? reverseName(name_)
                 : searches                         ? name_
                                                    : name_ + '.';
        call_ = Call(
            {.kind = Dial::Kind::LookUp, .host = asked_, .bytes = type_, .nameServer = server_});
        return std::nullopt;
    }

    std::optional<int> readDatabase(System& system) {
        constexpr int notFound = 2;
        const Words& args = system.args();
        const std::string database = args.size() > 1 ? args[1] : "",
                          key = args.size() > 2 ? args[2] : "";
        if (database == "passwd" || database == "group") {
            const std::string file = *system.files().read("/etc/" + database);
            for (const std::string_view line : tools::linesWithFeeds(file)) {
                if (!key.empty() && !line.starts_with(key + ':') &&
                    !base::contains(line, ":x:" + key + ':'))
                    continue;
                system.out(line);
                if (!key.empty()) return 0;
            }
            return key.empty() ? 0 : notFound;
        }
        if (database != "hosts" && !database.starts_with("ahosts"))
            return system.unknown("getent " + database);
        name_ = key;
        const Words line = key.empty() ? Words() : lineInHosts(system, key);
        if (line.empty()) return std::nullopt;
        system.out(tools::padRight(line[0], 15) + ' ' + tools::joined(std::span(line).subspan(1)) +
                   '\n');
        return 0;
    }

    std::optional<int> readWords(System& system) {
        const Words& args = system.args();
        for (std::size_t i = 1; i < args.size(); ++i) {
            const std::string& word = args[i];
            const std::string option = word.substr(0, word.find('='));
            if (base::isListed(option, "-type -query -q -querytype -t")) {
                type_ = base::upperCase(option != word      ? word.substr(option.size() + 1)
                                        : ++i < args.size() ? args[i]
                                                            : "A");
            } else if (word == "-x") {
                type_ = "PTR";
            } else if (word.starts_with('+') ||
                       base::isListed(option, "-4 -timeout -retry -debug")) {
                flags_.push_back(word);
            } else if (word.starts_with('-')) {
                return system.unknown(tool_ + ' ' + word);
            } else if (tool_ == "dig" && isRecordType(word)) {
                type_ = base::upperCase(word);
            } else if (word.starts_with('@') || (!name_.empty() && tool_ != "dig")) {
                server_ = word.substr(word.starts_with('@') ? 1 : 0);
            } else if (name_.empty()) {
                name_ = word;
            }
        }
        if (!isRecordType(type_)) return system.fail("invalid query type \"" + type_ + '"');
        return std::nullopt;
    }

    bool has(std::string_view flag) const { return base::isAmong(flag, flags_); }
    std::string missing() const {
        return asked_.ends_with('.') && !name_.ends_with('.') ? asked_.substr(0, asked_.size() - 1)
                                                              : name_;
    }

    int getent(System& system) const {
        int status = 2;
        for (const DnsRecord& record : records_) {
            if (record.type == "CNAME") continue;
            system.out(record.type == "A"
                           ? tools::padRight(record.value, 15) + ' ' + record.name + '\n'
                           : tools::padRight(name_, 15) + ' ' + record.value + '\n');
            status = 0;
        }
        return status;
    }

    int oldNslookup(System& system) const {
        const std::string& server = call_.result.nameServer;
        const bool ofCluster =
            server == "10.96.0.10" && call_.result.fate != DialResult::Fate::NoNameServer;
        system.out("Server:    " + server + "\nAddress 1: " + server +
                   (ofCluster ? " kube-dns.kube-system.svc.cluster.local" : "") + "\n\n");
        std::string out;
        int count = 0;
        for (const DnsRecord& record : records_) {
            if (record.type == "CNAME") continue;
            out += "Address " + std::to_string(++count) + ": " +
                   (record.type == "PTR"   ? name_ + ' ' + record.value
                    : records_.size() == 1 ? record.value + ' ' + record.name
                                           : record.value) +
                   '\n';
        }
        if (count == 0) return system.fail("can't resolve '" + name_ + "'");
        system.out("Name:      " + name_ + '\n' + out);
        return 0;
    }

    int nslookup(System& system) const {
        // An image that has dig has the nslookup of BIND, too.
        const bool bind =
            system.userland() == Userland::Gnu || system.which("dig", "/usr/bin:/bin");
        const std::string& server = call_.result.nameServer;
        std::string out =
            "Server:\t\t" + server + "\nAddress:\t" + server + (bind ? '#' : ':') + "53\n\n";
        for (const DnsRecord& record : records_) {
            const std::string data = record.data();
            out += record.type == "A" ? "Name:\t" + record.name + "\nAddress: " + data
                                      : record.name + '\t' +
                                            (record.type == "SRV"   ? "service"
                                             : record.type == "PTR" ? "name"
                                                                    : "canonical name") +
                                            " = " + data.substr(0, data.size() - (bind ? 0 : 1));
            out += '\n';
        }
        if (!call_.answered())
            out += "** server can't find " + missing() + ": NXDOMAIN\n";
        else if (records_.empty())
            out += "*** Can't find " + name_ + ": No answer\n";
        system.out(out + '\n');
        return call_.answered() ? 0 : 1;
    }

    int host(System& system) const {
        for (const DnsRecord& record : records_)
            system.out(record.name +
                       (record.type == "A"     ? " has address "
                        : record.type == "SRV" ? " has SRV record "
                        : record.type == "PTR" ? " domain name pointer "
                                               : " is an alias for ") +
                       record.data() + '\n');
        if (!call_.answered())
            system.out("Host " + missing() + " not found: 3(NXDOMAIN)\n");
        else if (records_.empty())
            system.out(call_.result.name + " has no " + type_ + " record\n");
        return call_.answered() ? 0 : 1;
    }

    int dig(System& system) const {
        std::string answers;
        for (const DnsRecord& record : records_)
            answers += (has("+short") ? "" : record.name + ".\t30\tIN\t" + record.type + '\t') +
                       record.data() + '\n';
        if (has("+short") || has("+noall")) {
            system.out(has("+short") || has("+answer") ? answers : "");
            return 0;
        }
        const std::string line = ' ' + tools::joined(std::span(system.args()).subspan(1));
        const std::string& server = call_.result.nameServer;
        system.out("\n; <<>> DiG 9.18 <<>>" + line +
                   "\n;; global options: +cmd\n;; Got answer:\n"
                   ";; ->>HEADER<<- opcode: QUERY, status: " +
                   (call_.answered() ? "NOERROR" : "NXDOMAIN") +
                   ", id: " + std::to_string(system.random() % UINT16_MAX) +
                   "\n;; flags: qr aa rd; QUERY: 1, ANSWER: " + std::to_string(records_.size()) +
                   ", AUTHORITY: 0, ADDITIONAL: 0\n\n;; QUESTION SECTION:\n;" +
                   (call_.answered() ? call_.result.name + '.' : asked_) + "\tIN\t" + type_ +
                   "\n\n" + (answers.empty() ? "" : ";; ANSWER SECTION:\n" + answers + '\n') +
                   ";; Query time: 0 msec\n;; SERVER: " + server + "#53(" + server + ") (UDP)\n\n");
        return 0;
    }

    std::string tool_;
    std::string name_;  // The person wrote this.
    std::string asked_; // DNS gets this.
    std::string type_ = "A";
    std::string server_;
    Words flags_;
    Call call_;
    std::vector<DnsRecord> records_;
};

} // namespace

std::unique_ptr<Program> nameTool() {
    return started<NameTool>();
}

} // namespace maqueta::shell::net
