// redis-server and redis-cli, with the RESP protocol and the commands for strings.
#include "base/sentence.h"
#include "base/terminal/shell_words.h"
#include "images/programs/programs.h"
#include "images/programs/server.h"
#include "images/words.h"
#include "shell/applets/words.h"

namespace maqueta::images {
namespace {

constexpr std::size_t mostRedisBytes = 64 << 10;
constexpr std::size_t bytesOfKey = 64; // Each key counts as so many beside its texts.

struct RedisCommand {
    std::string_view name;
    std::size_t fewest = 0;
    std::size_t most = 0;
};
constexpr RedisCommand redisCommands[] = {
    {"PING", 0, 0},   {"ECHO", 1, 1},    {"AUTH", 1, 1},     {"GET", 1, 1},     {"SET", 2, 2},
    {"DEL", 1, 64},   {"EXISTS", 1, 64}, {"INCR", 1, 1},     {"DECR", 1, 1},    {"INCRBY", 2, 2},
    {"KEYS", 1, 1},   {"DBSIZE", 0, 0},  {"FLUSHALL", 0, 0}, {"FLUSHDB", 0, 0}, {"SAVE", 0, 0},
    {"BGSAVE", 0, 0}, {"CONFIG", 2, 2}};

// Returns whether the model knows the command in this form.
bool isRedisCommand(const Words& words) {
    const std::string name = base::upperCase(words[0]);
    const auto* found = base::findBy(redisCommands, &RedisCommand::name, name);
    if (!found || words.size() - 1 < found->fewest || words.size() - 1 > found->most) return false;
    if (name == "KEYS")
        return words[1].find_first_of("*?[") >= words[1].size() - (words[1].ends_with('*') ? 1 : 0);
    return name != "CONFIG" ||
           (base::upperCase(words[1]) == "GET" &&
            isListed(words[2], "maxmemory maxmemory-policy appendonly port dir"));
}

std::string bulk(std::string_view text) {
    return ('$' + std::to_string(text.size()) + "\r\n").append(text).append("\r\n");
}
std::string bulks(const Words& words) {
    std::string bytes = '*' + std::to_string(words.size()) + "\r\n";
    for (const std::string& word : words) bytes += bulk(word);
    return bytes;
}
std::string counted(std::int64_t number) {
    return ':' + std::to_string(number) + "\r\n";
}

std::string_view takeRedisLine(std::string_view& bytes) {
    const auto [line, rest] = base::cut(bytes, '\n');
    bytes = rest;
    return line.substr(0, line.size() - (line.ends_with('\r') ? 1 : 0));
}
// `head` is the line with the length.
std::string takeBulk(std::string_view& bytes, std::string_view head) {
    const auto length =
        static_cast<std::size_t>(numberIn(head.substr(head.empty() ? 0 : 1)).value_or(0));
    std::string text(bytes.substr(0, length));
    bytes.remove_prefix(text.size());
    takeRedisLine(bytes);
    return text;
}
// Parses a RESP array, or an inline command as typed into nc.
Words takeWords(std::string_view& bytes) {
    const std::string_view line = takeRedisLine(bytes);
    if (!line.starts_with('*')) return base::splitShellLine(line).words;
    Words words;
    for (std::int64_t left = numberIn(line.substr(1)).value_or(0); left > 0 && !bytes.empty();
         --left) {
        const std::string_view head = takeRedisLine(bytes);
        words.push_back(takeBulk(bytes, head));
    }
    return words;
}

class RedisServer final : public Cloned<RedisServer> {
    std::optional<Next> prepare(System& system) override {
        if (const std::optional<int> status = configure(system)) return Next::exit(*status);
        const auto port = shell::portNumber(setting("port"));
        if (!port || setting("daemonize") == "yes" || setting("cluster-enabled") == "yes" ||
            std::ranges::any_of(settings_, [](const auto& one) {
                return isListed(
                    one.first,
                    "replicaof slaveof sentinel include loadmodule aclfile user tls-port help");
            }))
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "this configuration of redis-server")));
        ports_ = {{*port, isListed(setting("bind"), "127.0.0.1 localhost")}};
        const std::string saved = system.files().read(dataFile(), 0, 2 * mostRedisBytes).value;
        std::string_view rest = saved;
        const Words words = takeWords(rest);
        for (std::size_t i = 0; i + 1 < words.size(); i += 2) store(words[i], words[i + 1]);
        tell(system, "oO0OoO0OoO0Oo Redis is starting oO0OoO0OoO0Oo");
        tell(system, "Running mode=standalone, port=" + setting("port") + '.');
        system.setTitle({"redis-server", "*:" + setting("port")});
        system.use(0, 3 * mebibyte);
        return std::nullopt;
    }

    std::optional<int> configure(System& system) {
        const Words& args = system.args();
        if (args.size() > 1 && isListed(args[1], "-v --version")) {
            system.out(filledIn(system, "Redis server v={version}\n"));
            return 0;
        }
        settings_ = {{"port", "6379"},
                     {"dir", std::string(system.workingDir())},
                     {"appendonly", "no"},
                     {"maxmemory", "0"},
                     {"maxmemory-policy", "noeviction"}};
        const auto set = [&](const Words& line) {
            if (!line.empty() && !line[0].starts_with('#'))
                settings_[line[0]] = line.size() > 1 ? line[1] : "";
        };
        std::size_t at = 1;
        if (args.size() > 1 && !args[1].starts_with("--")) {
            const auto text = system.files().read(args[at++], 0, 2 * mostRedisBytes);
            if (!text) {
                tell(system, withReason("Fatal error, can't open config file '" + args[1] + "'",
                                        text.error));
                return 1;
            }
            for (const std::string_view line : shell::tools::linesOf(*text))
                set(base::splitShellLine(line).words);
        }
        for (; at < args.size(); ++at) {
            if (!args[at].starts_with("--")) continue;
            Words line = base::splitShellLine(args[at].substr(2)).words;
            if (at + 1 < args.size()) line.push_back(args[at + 1]);
            set(line);
        }
        return std::nullopt;
    }

    std::string setting(const std::string& name) const {
        const auto found = settings_.find(name);
        return found == settings_.end() ? std::string() : found->second;
    }
    bool appends() const { return setting("appendonly") == "yes"; }
    std::string dataFile() const {
        return shell::pathIn(setting("dir"), appends() ? "appendonly.aof" : "dump.rdb");
    }

    void save(System& system) const {
        Words words;
        for (const auto& [key, value] : *values_) words.insert(words.end(), {key, value});
        system.charge(static_cast<std::int64_t>(bytes_) / 256);
        system.files().write(dataFile(), bulks(words));
    }

    bool erase(const std::string& key) {
        const auto found = values_->find(key);
        if (found == values_->end()) return false;
        bytes_ -= bytesOfKey + key.size() + found->second.size();
        return values_.write().erase(key) > 0;
    }
    bool store(const std::string& key, const std::string& value) {
        if (bytes_ + bytesOfKey + key.size() + value.size() > mostRedisBytes) return false;
        erase(key);
        bytes_ += bytesOfKey + key.size() + value.size();
        values_.write()[key] = value;
        return true;
    }

    std::string read(const std::string& name, const Words& words) const {
        if (name == "PING") return "+PONG\r\n";
        if (name == "ECHO") return bulk(words[1]);
        if (name == "DBSIZE") return counted(std::ssize(*values_));
        if (name == "GET")
            return values_->contains(words[1]) ? bulk(values_->at(words[1])) : "$-1\r\n";
        if (name == "EXISTS")
            return counted(
                std::count_if(words.begin() + 1, words.end(),
                              [&](const std::string& key) { return values_->contains(key); }));
        if (name == "CONFIG") {
            const std::string value = setting(words[2]);
            // Sizes are reported in bytes; "2mb" is 2 MiB.
            const auto size = words[2] == "maxmemory"
                                  ? shell::tools::sizeInBytes(
                                        base::upperCase(value.substr(0, value.find_first_of("bB"))))
                                  : std::nullopt;
            return bulks({words[2], size ? std::to_string(*size) : value});
        }
        Words keys;
        for (const auto& [key, value] : *values_)
            if (words[1].ends_with('*') ? key.starts_with(words[1].substr(0, words[1].size() - 1))
                                        : key == words[1])
                keys.push_back(key);
        return bulks(keys);
    }

    std::string change(const std::string& name, const Words& words) {
        const std::string full = "-OOM command not allowed when used memory > 'maxmemory'.\r\n";
        if (name == "SET") return store(words[1], words[2]) ? "+OK\r\n" : full;
        if (name == "DEL")
            return counted(std::count_if(words.begin() + 1, words.end(),
                                         [&](const std::string& key) { return erase(key); }));
        if (name.starts_with("FLUSH")) {
            values_ = {};
            bytes_ = 0;
        }
        if (words.size() == 1) return "+OK\r\n";
        const auto old =
            values_->contains(words[1]) ? shell::wholeNumber(values_->at(words[1])) : 0;
        const auto more = name == "INCRBY" ? shell::wholeNumber(words[2]) : name == "INCR" ? 1 : -1;
        std::int64_t sum = 0;
        if (!old || !more || __builtin_add_overflow(*old, *more, &sum))
            return "-ERR value is not an integer or out of range\r\n";
        return store(words[1], std::to_string(sum)) ? counted(sum) : full;
    }

    std::string carryOut(System& system, const Words& words, bool& admitted) {
        if (!isRedisCommand(words)) return "-ERR unknown command '" + words[0] + "'\r\n";
        const std::string name = base::upperCase(words[0]);
        if (name == "AUTH") {
            if (setting("requirepass").empty())
                return "-ERR AUTH <password> called without any password configured for the "
                       "default user.\r\n";
            admitted = words[1] == setting("requirepass");
            return admitted ? "+OK\r\n"
                            : "-WRONGPASS invalid username-password pair or user is disabled.\r\n";
        }
        if (!admitted) return "-NOAUTH Authentication required.\r\n";
        if (isListed(name, "PING ECHO DBSIZE GET EXISTS CONFIG KEYS")) return read(name, words);
        std::string answer = change(name, words);
        if (appends() || name.ends_with("SAVE")) save(system);
        return answer;
    }

    void serve(System& system, const Incoming& incoming) override {
        constexpr int mostCommands = 64;
        bool admitted = setting("requirepass").empty();
        std::string answers;
        std::string_view rest = incoming.bytes;
        for (int count = 0; !rest.empty() && count < mostCommands; ++count)
            if (const Words words = takeWords(rest); !words.empty())
                answers += carryOut(system, words, admitted);
        system.reply(incoming.ticket, std::move(answers));
    }

    static void tell(System& system, const std::string& what) {
        system.out(filledIn(system, "{pid}:M %d %b %Y %T.%3N * ") + what + '\n');
    }
    void announce(System& system) override { tell(system, "Ready to accept connections tcp"); }
    int giveUp(System& system, std::uint16_t port) override {
        tell(system, "Could not create server TCP listening socket *:" + std::to_string(port) +
                         ": bind: Address already in use");
        return 1;
    }
    int stop(System& system, Signal /*signal*/) override {
        if (!settings_.contains("save") || !setting("save").empty()) save(system);
        tell(system, "Redis is now ready to exit, bye bye...");
        return 0;
    }

    std::map<std::string, std::string> settings_;
    sim::Cow<std::map<std::string, std::string>> values_;
    std::size_t bytes_ = 0;
};

// A terminal gets the kinds of the values, too.
std::string shownReply(std::string_view bytes, bool forPerson) {
    if (bytes.starts_with('*')) {
        std::string lines;
        int number = 0;
        for (const std::string& word : takeWords(bytes))
            lines += forPerson ? std::to_string(++number) + ") \"" + word + "\"\n" : word + '\n';
        return !lines.empty() ? lines : forPerson ? "(empty array)\n" : "\n";
    }
    const std::string_view head = takeRedisLine(bytes);
    if (head.empty()) return {};
    if (head == "$-1") return forPerson ? "(nil)\n" : "\n";
    const std::string text = head[0] == '$' ? takeBulk(bytes, head) : std::string(head.substr(1));
    if (!forPerson || head[0] == '+') return text + '\n';
    return head[0] == '$' ? '"' + text + "\"\n"
                          : (head[0] == ':' ? "(integer) " : "(error) ") + text + '\n';
}

// Each command has a connection of its own, so each begins with the password.
class RedisClient final : public shell::Copyable<RedisClient> {
public:
    Next step(System& system) override {
        if (host_.empty()) return begin(system);
        if (!call_) return readCommand(system);
        if (!hasEnded(system, *call_)) return call_->wait();
        const shell::DialResult result = std::exchange(call_, std::nullopt)->result;
        const bool answered = result.fate == shell::DialResult::Fate::Answered;
        std::string_view reply = result.bytes;
        if (!answered)
            system.err("Could not connect to Redis at " + place() + ": " +
                       std::string(shell::errorText(result.fate)) + '\n');
        else if (reply.starts_with("HTTP/"))
            return Next::exit(system.unknown(
                base::fill(MAQUETA_TEXT("Remarks", "what the server at {place} answers"),
                           {{"place", place()}})));
        if (sentPassword_ && takeRedisLine(reply).starts_with('-')) system.err("AUTH failed\n");
        system.out(shownReply(reply, system.isTerminal(1) && !options_.has("raw")));
        return options_.operands.empty() ? prompt(system) : Next::exit(answered ? 0 : 1);
    }

private:
    Next begin(System& system) {
        options_ = shell::Options(system, "+h: p: a|pass: raw no-auth-warning");
        if (!options_) return Next::exit(options_.status);
        host_ = options_.value("h");
        if (host_.empty()) host_ = "127.0.0.1";
        port_ = shell::portNumber(options_.value("p")).value_or(6379);
        password_ = options_.value("a", system.environment().value("REDISCLI_AUTH"));
        return options_.operands.empty() ? prompt(system) : send(system, options_.operands);
    }

    Next prompt(System& system) const {
        if (system.isTerminal(0)) system.out(place() + "> ");
        return Next::go();
    }

    Next readCommand(System& system) {
        const shell::Input input = system.readLine(0);
        if (input.waits()) return Next::wait();
        const Words words =
            base::splitShellLine(input.bytes.substr(0, input.bytes.find('\n'))).words;
        if (input.bytes.empty() ||
            (!words.empty() && isListed(base::upperCase(words[0]), "QUIT EXIT")))
            return Next::exit(0);
        return words.empty() ? prompt(system) : send(system, words);
    }

    Next send(System& system, const Words& words) {
        if (!isRedisCommand(words)) {
            const int status = system.unknown(MAQUETA_TEXT("Remarks", "this form of the command ") +
                                              words[0] + " of Redis");
            return options_.operands.empty() ? prompt(system) : Next::exit(status);
        }
        const bool logsIn = base::upperCase(words[0]) == "AUTH";
        if (logsIn) password_ = words[1];
        sentPassword_ = !logsIn && !password_.empty();
        call_.emplace(
            shell::Dial{.host = host_,
                        .port = port_,
                        .bytes = (sentPassword_ ? bulks({"AUTH", password_}) : "") + bulks(words)});
        return Next::go();
    }

    std::string place() const { return host_ + ':' + std::to_string(port_); }

    shell::Options options_;
    std::string host_;
    std::uint16_t port_ = 0;
    std::string password_;
    bool sentPassword_ = false;
    std::optional<shell::Call> call_;
};

} // namespace

std::vector<shell::Applet> redisPrograms() {
    return {{"redis-server", shell::started<RedisServer>},
            {"redis-cli", shell::started<RedisClient>}};
}

} // namespace maqueta::images
