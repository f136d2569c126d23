#include "application/finding/addresses.h"

#include "base/strings.h"

#include <algorithm>
#include <charconv>
#include <optional>
#include <span>

namespace maqueta::application::finding {
namespace {

using base::isAmong;
using base::isLetter;
constexpr std::size_t nowhere = std::string_view::npos;

// A key that ends in one of these names a server, so even a bare name counts.
constexpr std::string_view serverWords[] = {
    "addr",     "address",   "addresses", "backend",  "broker",    "brokers", "dsn",
    "endpoint", "endpoints", "host",      "hostname", "hosts",     "nodes",   "peers",
    "seeds",    "server",    "servers",   "service",  "svc",       "target",  "tcp",
    "upstream", "uri",       "url",       "urls",     "proxy_pass"};
// A key with one of these says where the program itself listens, or who may come.
constexpr std::string_view inwardWords[] = {"advertise", "advertised", "allowed",   "bind",
                                            "cors",      "listen",     "listener",  "listeners",
                                            "noproxy",   "origins",    "whitelist", "xmlns"};
// A key that ends in one of these names something else that is written like an address.
constexpr std::string_view otherWords[] = {"audience", "exclude", "image",  "images",   "include",
                                           "issuer",   "label",   "labels", "password", "selector",
                                           "tag",      "tags",    "user",   "version"};
// Anywhere in a key, as in DB_HOST_NAME or URL_ORDERS, these let a Service's name count.
constexpr std::string_view hostWords[] = {"addr", "address",  "dsn", "endpoint",
                                          "host", "hostname", "uri", "url"};
// Unless the key ends in one of these.
constexpr std::string_view partWords[] = {"database", "header", "key",    "mode",   "path",
                                          "port",     "prefix", "scheme", "suffix", "type"};
// These programs take a server's name as their argument.
constexpr std::string_view clientPrograms[] = {"curl", "dig", "nc", "nslookup", "ping", "wget"};
// What follows these schemes is a path, a bucket or an image.
constexpr std::string_view hostlessSchemes[] = {
    "abfs", "azure", "classpath", "configmap", "docker", "env",    "file",  "gs",   "k8s",
    "oci",  "s3",    "s3a",       "secret",    "spiffe", "sqlite", "vault", "unix", "wasb"};
constexpr std::pair<std::string_view, std::int32_t> schemePorts[] = {
    {"amqp", 5672},     {"amqps", 5671},      {"http", 80},    {"https", 443},   {"ldap", 389},
    {"mariadb", 3306},  {"mongodb", 27017},   {"mqtt", 1883},  {"mysql", 3306},  {"nats", 4222},
    {"postgres", 5432}, {"postgresql", 5432}, {"redis", 6379}, {"rediss", 6379}, {"smtp", 25},
    {"ws", 80},         {"wss", 443}};
// Well-known ports, which are unlikely to be an image tag or a count.
constexpr std::int32_t usualPorts[] = {80,   443,  2181, 2379, 3306, 4317,  5432,  5672, 6379,
                                       8080, 8443, 9090, 9092, 9200, 11211, 27017, 50051};

// "DB_HOST", "--db-host" and "dbHost" all give "db" and "host".
std::vector<std::string> wordsOfKey(std::string_view key) {
    std::vector<std::string> words;
    char before = ' ';
    for (const char c : key) {
        const bool hump = before >= 'a' && c <= 'Z';
        if (isLetter(c) && (!isLetter(before) || hump)) words.emplace_back();
        if (isLetter(c)) words.back() += c;
        before = c;
    }
    for (std::string& word : words) word = base::lowerCase(word);
    return words;
}

enum class Hint : std::uint8_t { None, Server, MayBeServer, NoServer };

Hint hintOf(std::string_view key) {
    if (key == "-h") return Hint::Server;
    const std::vector<std::string> words = wordsOfKey(key);
    if (words.empty()) return Hint::None;
    const std::string lower = base::lowerCase(key);
    const bool isOwnName = isAmong("eureka", words) && isAmong("instance", words);
    if (lower.ends_with("no_proxy") || isOwnName || isAmong(words.back(), otherWords) ||
        std::ranges::any_of(words, [](const auto& word) { return isAmong(word, inwardWords); }))
        return Hint::NoServer;
    // PGHOST is one word.
    const bool server = isAmong(words.back(), serverWords) || isAmong(lower, serverWords) ||
                        (words.back().ends_with("host") && words.back() != "vhost") ||
                        lower == "data source";
    const bool hasHostWord =
        !isAmong(words.back(), partWords) &&
        std::ranges::any_of(words, [](const auto& word) { return isAmong(word, hostWords); });
    if (!server && (hasHostWord || isAmong("discovery", words))) return Hint::MayBeServer;
    return server ? Hint::Server : Hint::None;
}

bool isHostName(std::string_view host) {
    const auto fits = [](char c) {
        return base::isLower(c) || base::isDigit(c) || c == '-' || c == '.';
    };
    if (host.empty()) return false;

    // A cloud's host may begin with the digits of an account.
    const bool isInDomain = std::ranges::count(host, '.') > 1 && base::isDigit(host.front()) &&
                            base::isListed(host.substr(host.rfind('.') + 1), "cloud com io net");
    return host.size() <= 253 && (isLetter(host.front()) || isInDomain) && host.back() != '-' &&
           std::ranges::all_of(host, fits) && host.find("..") == nowhere && host != "localhost";
}

// Masks "user:password" in each URL before the line is split, because a password may contain
// separators. The line keeps its length.
std::string withUsersMasked(std::string_view line) {
    std::string out;
    for (std::size_t at = line.find("://"); at != nowhere; at = line.find("://")) {
        out += line.substr(0, at + 3);
        line.remove_prefix(at + 3);
        const std::size_t user = line.substr(0, line.find_first_of("/ \t\"")).rfind('@');
        if (user == nowhere) continue;
        out.append(user, 'u');
        line.remove_prefix(user);
    }
    return out.append(line);
}

struct Spelling {
    Address address;
    bool url = false;
    bool path = false;
    bool bare() const { return !url && address.port == 0; }
};

// "jdbc:postgresql" gives "postgresql", and "mongodb+srv" gives "mongodb".
std::string plainScheme(std::string_view written) {
    std::string scheme = base::lowerCase(written);
    scheme.erase(0, scheme.rfind(':') + 1);
    return scheme.substr(0, scheme.find('+'));
}

// Returns 0 for an unknown scheme.
std::int32_t defaultPortOfScheme(std::string_view scheme) {
    for (const auto& [name, port] : schemePorts)
        if (name == scheme) return port;
    return 0;
}

// Removes "_http._tcp." from the start of an SRV name, and returns "http".
std::string_view takeSrvPortName(std::string_view& name) {
    std::string_view portName;
    for (const std::string_view protocol : {"._tcp.", "._udp."}) {
        const std::size_t at = name.find(protocol);
        if (at == nowhere || !name.starts_with('_')) continue;
        portName = name.substr(1, at - 1);
        name.remove_prefix(at + protocol.size());
    }
    return portName;
}

// Reads "[user@]host[:port]" into `read`, and advances the address's offset to the host. Returns
// false if the text is not an address.
bool readAuthority(std::string_view text, Spelling& read) {
    Address& address = read.address;
    const char* const begin = text.data();
    const std::size_t userEnd = text.rfind('@');
    const bool hasUser = userEnd != nowhere;
    if (hasUser) text.remove_prefix(userEnd + 1);
    address.portName = takeSrvPortName(text);

    const std::size_t colon = text.find(':');
    std::string_view host = text.substr(0, colon);
    if (host.ends_with('.')) host.remove_suffix(1);
    address.host = read.url ? base::lowerCase(host) : std::string(host); // DNS ignores case.
    address.offset += static_cast<std::size_t>(host.data() - begin);
    const bool isEmail = hasUser && colon == nowhere && !read.url;
    if (!isHostName(address.host) || isEmail) return false;

    if (colon == nowhere) {
        if (address.portName.empty()) address.port = defaultPortOfScheme(address.scheme);
        address.portImplied = address.port != 0;
        return true;
    }

    std::string_view port = text.substr(colon + 1);
    if (hasUser) port = port.substr(0, port.find(':'));
    address.port = portNumberOf(port);
    // With a variable that could not be expanded, the port stays unknown.
    return address.port != 0 || port.starts_with('$');
}

// Reads "db", "db:5432", "user@db:5432/x" or "jdbc:postgresql://db/x".
std::optional<Spelling> readSpelling(std::string_view word, std::size_t offset) {
    const char* const begin = word.data();
    for (const std::string_view lookup : {"dns+", "dnssrv+", "dnssrvnoa+", "tcp:"})
        if (word.starts_with(lookup) && !word.starts_with("tcp://"))
            word.remove_prefix(lookup.size());

    Spelling read;
    std::string& scheme = read.address.scheme;
    if (const std::size_t at = word.find("://"); at != nowhere) {
        read.url = true;
        scheme = plainScheme(word.substr(0, at));
        if (isAmong(scheme, hostlessSchemes)) return std::nullopt;
        word.remove_prefix(at + 3);
        if (scheme == "dns" && word.starts_with('/')) word.remove_prefix(1); // gRPC's "dns:///db".
    }

    const std::size_t end = word.find_first_of("/?#");
    read.path = end != nowhere;
    // "registry:5000/web:1.2" is an image.
    if (read.path && !read.url && word.find(':', end) != nowhere) return std::nullopt;

    read.address.offset = offset + static_cast<std::size_t>(word.data() - begin);
    if (!readAuthority(word.substr(0, end), read)) return std::nullopt;
    return read;
}

class LineReader {
public:
    LineReader(TextSort sort, Hint ofKey, std::vector<Address>& found)
        : sort_(sort), hint_(ofKey), found_(found) {}

    void read(std::string_view line, std::size_t offset) {
        constexpr std::string_view separators = " \t\r\"'`,;=&|<>()[]{}\\";
        for (std::size_t at = line.find_first_not_of(separators); at != nowhere;) {
            const std::size_t end = std::min(line.find_first_of(separators, at), line.size());
            const std::size_t next = line.find_first_not_of(separators, end);
            const std::string_view gap = line.substr(end, next - end);
            const std::string_view word = line.substr(at, end - at);
            const bool goesOn = gap.find(',') != nowhere;
            whole_ = sort_ == TextSort::Value && word.size() == line.size();
            const bool query = word.find('?') != nowhere; // The start of "URL?a=b".
            readWord(word, offset + at, goesOn,
                     (gap.starts_with('=') && !query) || word.ends_with(':'));
            if (query) hint_ = hintOf(word.substr(word.find('?')));
            if (gap.find_first_of(";|&") != nowhere) client_ = false;
            if (gap.contains('|')) hint_ = Hint::None; // As in the pattern "a-service|b".
            inList_ = goesOn;
            at = next;
        }
    }

private:
    void readWord(std::string_view word, std::size_t offset, bool goesOn, bool isKey) {
        if (word == ":" || word == "-") return;
        // "mysql -hdb" joins the option and its value.
        if (sort_ == TextSort::Command && word.starts_with("-h") && !isKey)
            if (const auto joined = readSpelling(word.substr(2), offset + 2))
                found_.push_back(joined->address);
        const std::optional<Spelling> spelling = isKey ? std::nullopt : readSpelling(word, offset);
        if (spelling && hint_ != Hint::NoServer) judge(*spelling, goesOn || inList_);
        client_ = client_ || (sort_ != TextSort::Value && isAmong(word, clientPrograms));
        // A key holds for a whole list, and for addresses that follow one another.
        if (isKey || (!goesOn && (!spelling || spelling->bare()))) hint_ = hintAfter(word, isKey);
        before_ = word;
    }

    // Neither "kubectl get service web" nor the list "auth-service quiz-service" calls anything.
    Hint hintAfter(std::string_view word, bool isKey) const {
        const bool isName = !isKey && !word.starts_with('-');
        if (isName && base::isListed(word.substr(word.rfind('-') + 1), "service svc"))
            return Hint::None;
        return hintOf(base::lowerCase(before_) == "data" ? "data " + std::string(word) : word);
    }

    void judge(Spelling spelling, bool listed) {
        Address& address = spelling.address;
        const bool server = hint_ == Hint::Server || client_ || !address.portName.empty();
        const bool qualified =
            address.host.ends_with(".svc") || address.host.ends_with(".svc.cluster.local");
        if (spelling.bare()) {
            // "--host=web,web.shop.svc" lists the names of a certificate.
            if (sort_ == TextSort::Command && listed) return;
            if (!qualified &&
                ((!server && hint_ != Hint::MayBeServer) || (spelling.path && !client_)))
                return;
            address.sure = qualified && server;
        } else if (spelling.url) {
            // A file often defines such a name itself, as an upstream of nginx does.
            const bool written = address.port != 0 && !address.portImplied;
            address.sure = qualified || written || (address.portImplied && sort_ != TextSort::File);
        } else {
            address.sure =
                qualified || server || (whole_ && base::isAmong(address.port, usualPorts));
        }
        found_.push_back(std::move(address));
    }

    TextSort sort_;
    Hint hint_; // What the previous word suggests about the next.
    std::vector<Address>& found_;
    bool client_ = false;     // The words are the arguments of a client program.
    std::string_view before_; // The last word.
    bool inList_ = false;
    bool whole_ = false; // The word is the whole value.
};

} // namespace

bool mayNameServer(std::string_view key) {
    return hintOf(key) != Hint::NoServer;
}

bool namesServer(std::string_view key) {
    const std::vector<std::string> words = wordsOfKey(key);
    return hintOf(key) == Hint::Server ||
           (isAmong("connection", words) && words.back() == "string");
}

bool isForBrowsers(std::string_view key) {
    const std::vector<std::string> words = wordsOfKey(key);
    if (words.empty() || !base::isListed(words.back(), "origin uri url")) return false;
    if (isAmong("service", words) || isAmong("svc", words)) return false;

    return base::isListed(words.front(), "client frontend website") ||
           std::ranges::any_of(words, [](const std::string& word) {
               return base::isListed(word, "callback origin redirect");
           });
}

bool isBuiltIntoPages(std::string_view key) {
    return base::isListed(base::cut(key, '_').first, "NEXT REACT VITE VUE");
}

std::vector<Address> addressesIn(std::string_view text, std::string_view key, TextSort sort) {
    std::vector<Address> found;
    Hint hint = hintOf(key);
    if (hint == Hint::NoServer) return found;
    for (std::string_view line : base::split(text, '\n')) {
        line.remove_prefix(std::min(line.find_first_not_of(" \t"), line.size()));
        if (line.starts_with('#') || line.starts_with("//") || line.starts_with(';')) continue;
        LineReader(sort, hint, found)
            .read(withUsersMasked(line.substr(0, line.find(" # "))),
                  static_cast<std::size_t>(line.data() - text.data()));
        hint = Hint::None;
    }
    return found;
}

std::int32_t portNumberOf(std::string_view text) {
    const std::int32_t port = base::wholeNumber<std::int32_t>(text).value_or(0);
    return port > 0 && port <= 65535 ? port : 0;
}

} // namespace maqueta::application::finding
