// Databases that start, listen and stop as the real ones do, but understand no query.
#include "base/sentence.h"
#include "images/catalogue.h"
#include "images/programs/programs.h"
#include "images/programs/server.h"
#include "images/words.h"

namespace maqueta::images {
namespace {

// The texts are patterns for filledIn().
struct Engine {
    std::string_view commands; // The first is the usual name of its server.
    std::uint16_t port = 0;
    std::string_view portOptions;
    std::string_view folder = {};
    std::string_view files = {}; // The first tells that it has been set up. Folders end in a slash.
    sim::Duration startUp = {};
    std::int64_t memoryBytes = 0;
    std::string_view withoutPassword = {};
    std::string_view setUp = {};
    std::string_view foundData = {};
    std::string_view starting = {};
    std::string_view ready = {};
    std::string_view stopped = {};
    std::string_view answer = {}; // The reply to any request.
};

constexpr Engine postgres{
    .commands = "postgres",
    .port = 5432,
    .portOptions = "-p --port port",
    .folder = "/var/lib/postgresql/data",
    .files = "PG_VERSION base/ global/ pg_wal/ pg_hba.conf postgresql.conf",
    .startUp = sim::seconds(2),
    .memoryBytes = 24 * mebibyte,
    .withoutPassword =
        "Error: Database is uninitialized and superuser password is not specified.\n"
        "       You must specify POSTGRES_PASSWORD to a non-empty value for the\n"
        "       superuser. For example, \"-e POSTGRES_PASSWORD=password\" on \"docker run\".\n",
    .setUp = "\nPostgreSQL init process complete; ready for start up.\n\n",
    .foundData = "\nPostgreSQL Database directory appears to contain a database; Skipping "
                 "initialization\n\n",
    .starting = "%F %T.%3N UTC [{pid}] LOG:  starting PostgreSQL {version}\n",
    .ready = "%F %T.%3N UTC [{pid}] LOG:  database system is ready to accept connections\n",
    .stopped = "%F %T.%3N UTC [{pid}] LOG:  database system is shut down\n"};

constexpr Engine mysql{
    .commands = "mysqld",
    .port = 3306,
    .portOptions = "-P --port",
    .folder = "/var/lib/mysql",
    .files = "mysql/ performance_schema/ sys/ auto.cnf ibdata1",
    .startUp = sim::seconds(6),
    .memoryBytes = 96 * mebibyte,
    .withoutPassword = "%F %T+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password "
                       "option is not specified\n"
                       "    You need to specify one of the following as an environment variable:\n"
                       "    - MYSQL_ROOT_PASSWORD\n    - MYSQL_ALLOW_EMPTY_PASSWORD\n    - "
                       "MYSQL_RANDOM_ROOT_PASSWORD\n",
    .setUp = "%F %T+00:00 [Note] [Entrypoint]: MySQL init process done. Ready for start up.\n",
    .starting = "%FT%T.%6NZ 0 [System] [Server] /usr/sbin/mysqld (mysqld {version}) starting as "
                "process {pid}\n",
    .ready = "%FT%T.%6NZ 0 [System] [Server] /usr/sbin/mysqld: ready for connections. Version: "
             "'{version}'\n",
    .stopped = "%FT%T.%6NZ 0 [System] [Server] /usr/sbin/mysqld: Shutdown complete\n",
    .answer = "J\n{version}\nGot packets out of order"};

constexpr Engine mariadb{
    .commands = "mariadbd mysqld",
    .port = 3306,
    .portOptions = "-P --port",
    .folder = "/var/lib/mysql",
    .files = "mysql/ performance_schema/ sys/ aria_log_control ibdata1",
    .startUp = sim::seconds(4),
    .memoryBytes = 64 * mebibyte,
    .withoutPassword =
        "%F %T+00:00 [ERROR] [Entrypoint]: Database is uninitialized and password option is not "
        "specified\n"
        "\tYou need to specify one of MARIADB_ROOT_PASSWORD, MARIADB_ROOT_PASSWORD_HASH, "
        "MARIADB_ALLOW_EMPTY_ROOT_PASSWORD and MARIADB_RANDOM_ROOT_PASSWORD\n",
    .setUp = "%F %T+00:00 [Note] [Entrypoint]: MariaDB init process done. Ready for start up.\n",
    .starting = "%F %T 0 [Note] Starting MariaDB {version}-MariaDB as process {pid}\n",
    .ready = "%F %T 0 [Note] mariadbd: ready for connections.\n",
    .stopped = "%F %T 0 [Note] mariadbd: Shutdown complete\n",
    .answer = "Z\n{version}-MariaDB\nGot packets out of order"};

constexpr Engine mongo{
    .commands = "mongod",
    .port = 27017,
    .portOptions = "--port",
    .folder = "/data/db",
    .files = "WiredTiger journal/ mongod.lock storage.bson",
    .startUp = sim::seconds(2),
    .memoryBytes = 64 * mebibyte,
    .starting =
        R"({"t":{"$date":"%FT%T.%3N+00:00"},"s":"I","c":"CONTROL","msg":"MongoDB starting"})"
        "\n",
    .ready =
        R"({"t":{"$date":"%FT%T.%3N+00:00"},"s":"I","c":"NETWORK","msg":"Waiting for connections"})"
        "\n",
    .stopped = R"({"t":{"$date":"%FT%T.%3N+00:00"},"s":"I","c":"CONTROL","msg":"Now exiting"})"
               "\n",
    .answer =
        "HTTP/1.0 200 OK\r\nContent-Type: text/plain\r\n\r\n"
        "It looks like you are trying to access MongoDB over HTTP on the native driver port.\n"};

constexpr Engine memcached{.commands = "memcached",
                           .port = 11211,
                           .portOptions = "-p --port",
                           .memoryBytes = 2 * mebibyte,
                           .answer = "ERROR\r\n"};

// Returns the value of one of these options, as in "-p 1", "--port=1" and "-c port=1".
std::string optionAmong(const Words& args, std::string_view names) {
    for (std::size_t i = 1; i < args.size(); ++i) {
        const auto [name, value] = base::cut(args[i], '=');
        if (!isListed(name, names)) continue;
        if (name != args[i]) return std::string(value);
        if (i + 1 < args.size()) return args[i + 1];
    }
    return {};
}

std::string dataFolder(const System& system, const Engine& engine, const Words& args) {
    std::string folder = optionAmong(args, "--datadir --dbpath");
    if (folder.empty() && &engine == &postgres) folder = system.environment().value("PGDATA");
    return folder.empty() ? std::string(engine.folder) : folder;
}

bool isSetUp(const System& system, const Engine& engine, const std::string& folder) {
    return bool(system.files().stat(shell::pathIn(folder, wordsOf(engine.files, " /").front())));
}

// Returns the exit status, which is 0 when the server can start.
int setUp(System& system, const Engine& engine, const std::string& folder) {
    shell::FileSystem files = system.files();
    shell::Errno why = files.makeDirectories(folder);
    for (const std::string_view name : wordsOf(engine.files)) {
        if (why != shell::Errno::None) break;
        const std::string path = shell::pathIn(folder, name);
        why = name.ends_with('/') ? files.makeDirectories(path)
                                  : files.write(path, filledIn(system, "{version}\n"));
    }
    // The real image names the folder as a volume, so it is writable under a read-only root, too.
    if (why == shell::Errno::None || why == shell::Errno::ReadOnly) return 0;
    return system.fail(withReason("could not write to directory \"" + folder + "\"", why));
}

template <const Engine& Row>
int enterDatabase(System& system) {
    const Words command = commandFor(system, wordsOf(Row.commands).front());
    if (!isListed(command[0], Row.commands) || base::isAmong("--version", command))
        return becomeCommand(system, command);
    const std::string folder = dataFolder(system, Row, command);
    if (isSetUp(system, Row, folder)) {
        system.out(filledIn(system, Row.foundData));
    } else {
        const std::vector<std::string_view> passwords = passwordsOf(system.image());
        if (!passwords.empty() && std::ranges::all_of(passwords, [&](std::string_view name) {
                return system.environment().value(name).empty();
            })) {
            system.err(filledIn(system, Row.withoutPassword));
            return 1;
        }
        if (const int status = setUp(system, Row, folder)) return status;
        system.out(filledIn(system, Row.setUp));
    }
    constexpr std::uint32_t ownAccount = 999;
    system.becomeUser({ownAccount, ownAccount});
    return becomeCommand(system, command);
}

class Database final : public Cloned<Database> {
public:
    explicit Database(const Engine& engine) : engine_(&engine) {}

private:
    std::optional<Next> prepare(System& system) override {
        if (!readyAt_) {
            const Words& args = system.args();
            if (base::isAmong("--version", args)) {
                system.out(args[0] + filledIn(system, " {version}\n"));
                return Next::exit(0);
            }
            if (mayBeToldOtherwise(system))
                return Next::exit(
                    system.unknown(MAQUETA_TEXT("Remarks", "this configuration of ") + args[0]));
            if (engine_ == &mongo && !isSetUp(system, mongo, dataFolder(system, mongo, args)))
                if (const int status = setUp(system, mongo, dataFolder(system, mongo, args)))
                    return Next::exit(status);
            ports_ = {{shell::portNumber(optionAmong(args, engine_->portOptions))
                           .value_or(usualPort(system))}};
            readyAt_ = system.now() + engine_->startUp;
            system.use(0, engine_->memoryBytes);
            system.err(filledIn(system, engine_->starting));
        }
        return system.now() < *readyAt_ ? std::optional(Next::wait(*readyAt_)) : std::nullopt;
    }

    std::uint16_t usualPort(const System& system) const {
        const std::string_view name = engine_ == &postgres          ? "PGPORT"
                                      : engine_->port == mysql.port ? "MYSQL_TCP_PORT"
                                                                    : "";
        return shell::portNumber(system.environment().value(name)).value_or(engine_->port);
    }

    // A file that the model does not read may name another port, or send it to the background.
    static bool mayBeToldOtherwise(const System& system) {
        const Words& args = system.args();
        if (!optionAmong(args, "--config -f --defaults-file config_file --config-file").empty() ||
            std::ranges::any_of(args, [](const std::string& word) {
                return isListed(word,
                                "--fork --daemonize --help -d --initialize --initialize-insecure");
            }))
            return true;
        Words paths{"/etc/my.cnf", "/etc/mysql/my.cnf"};
        for (const std::string& name : system.files().list("/etc/mysql/conf.d").value)
            paths.push_back("/etc/mysql/conf.d/" + name);
        return std::ranges::any_of(paths, [&](const std::string& path) {
            return system.files().read(path, 0, 64 << 10).value.find("\nport") != std::string::npos;
        });
    }

    void announce(System& system) override { system.err(filledIn(system, engine_->ready)); }
    int giveUp(System& system, std::uint16_t port) override {
        return system.fail("could not bind to port " + std::to_string(port) +
                           ": Address already in use");
    }
    void serve(System& system, const Incoming& incoming) override {
        system.reply(incoming.ticket, filledIn(system, engine_->answer));
    }
    int stop(System& system, Signal /*signal*/) override {
        system.err(filledIn(system, engine_->stopped));
        return 0;
    }

    const Engine* engine_;
    std::optional<sim::Time> readyAt_;
};

template <const Engine& Row>
std::unique_ptr<shell::Program> databaseStarted() {
    return std::make_unique<Database>(Row);
}

// pg_isready and "mysqladmin ping" only look whether the server listens.
class ReadinessClient final : public shell::Copyable<ReadinessClient> {
public:
    Next step(System& system) override {
        const bool ofPostgres = system.name() == "pg_isready";
        if (!call_) {
            options_ = shell::Options(
                system, ofPostgres ? "h|host: port|p: U|username: d|dbname: t|timeout: q|quiet"
                                   : "h|host: port|P: u|user: p|password? q|s|silent protocol:");
            if (!options_) return Next::exit(options_.status);
            if (options_.operands != (ofPostgres ? Words{} : Words{"ping"}) ||
                options_.value("d").find('=') != std::string::npos)
                return Next::exit(system.unknown(MAQUETA_TEXT("Remarks", "these arguments of ") +
                                                 system.args()[0]));
            const shell::Environment& variables = system.environment();
            host_ = options_.value("h", variables.value(ofPostgres ? "PGHOST" : "MYSQL_HOST"));
            port_ = shell::portNumber(
                        options_.value("port",
                                       variables.value(ofPostgres ? "PGPORT" : "MYSQL_TCP_PORT")))
                        .value_or(ofPostgres ? postgres.port : mysql.port);
            if (host_.empty() || host_.starts_with('/') || isListed(host_, "localhost 127.0.0.1"))
                return report(system, ofPostgres, base::isAmong(port_, system.openPorts()));
            call_.emplace(shell::Dial{shell::Dial::Kind::Connect, host_, port_},
                          shell::CallLimits{sim::seconds(ofPostgres ? 3 : 0)});
        }
        return hasEnded(system, *call_) ? report(system, ofPostgres, call_->answered())
                                        : call_->wait();
    }

private:
    Next report(System& system, bool ofPostgres, bool listens) const {
        const int status = listens ? 0 : ofPostgres ? 2 : 1;
        if (options_.has("q")) return Next::exit(status);
        if (ofPostgres)
            system.out((host_.empty() ? "/var/run/postgresql" : host_) + ':' +
                       std::to_string(port_) +
                       (listens ? " - accepting connections\n" : " - no response\n"));
        else if (listens)
            system.out("mysqld is alive\n");
        else
            system.fail("connect to server at '" + (host_.empty() ? "localhost" : host_) +
                        "' failed");
        return Next::exit(status);
    }

    shell::Options options_;
    std::string host_;
    std::uint16_t port_ = 0;
    std::optional<shell::Call> call_;
};

} // namespace

std::vector<shell::Applet> databasePrograms() {
    return {
        {"postgres-entrypoint", enterDatabase<postgres>},
        {"mysql-entrypoint", enterDatabase<mysql>},
        {"mariadb-entrypoint", enterDatabase<mariadb>},
        {"mongo-entrypoint", enterDatabase<mongo>},
        {"postgres", databaseStarted<postgres>},
        {"mysqld", databaseStarted<mysql>},
        {"mariadbd", databaseStarted<mariadb>},
        {"mongod", databaseStarted<mongo>},
        {"memcached", databaseStarted<memcached>},
        {"pg_isready", shell::started<ReadinessClient>},
        {"mysqladmin", shell::started<ReadinessClient>},
    };
}

} // namespace maqueta::images
