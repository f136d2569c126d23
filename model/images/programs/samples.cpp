// Small servers from tutorials and tests. Each is a table row that defines its responses.
#include "base/sentence.h"
#include "images/catalogue.h"
#include "images/programs/programs.h"
#include "images/programs/site.h"
#include "images/reference.h"
#include "images/repository.h"
#include "images/roots.h"
#include "images/words.h"
#include "shell/applets/words.h"

namespace maqueta::images {
namespace {

struct Asked {
    System& system;
    const Incoming& incoming;
    const http::Request& request;
    const shell::Options& flags;
    sim::Duration uptime;
    std::int64_t number; // The first request has 1.

    std::string host() const { return std::string(system.hostname()); }
    std::string seconds() const { return shell::tools::withPoint(uptime.ns / 1'000'000, 3); }
    std::string headers(std::string_view before, std::string_view between) const {
        std::string lines;
        for (const auto& [name, value] : request.headers)
            lines.append(before).append(name).append(between).append(value).append("\n");
        return lines;
    }
    // Returns the value of a parameter of the query.
    std::string parameter(const std::string& name) const {
        for (const std::string_view part : wordsOf(request.target, "?&"))
            if (part.starts_with(name + '='))
                return http::Request{.target = std::string(part.substr(name.size() + 1))}.path();
        return {};
    }
};

struct Sample {
    std::uint16_t port = 0;
    http::Response (*answer)(const Asked& asked) = nullptr;
    std::string_view greeting = {}; // A pattern for filledIn(), where {port} is the port.
    std::string_view flags = {};    // The one called "port" may also have an address.
    std::string_view portVariable = {};
    std::string_view script = {}; // The interpreter's only argument.
    // Without one it has no handler for SIGTERM, so as process 1 it goes on until it is killed.
    std::optional<int> stopStatus = {};
    std::int64_t memoryBytes = 2 * mebibyte;
    sim::Duration cost = {}; // Each request takes so much processor time.
};

http::Response plainText(std::string body, int status = 200) {
    return {status, {{"Content-Type", "text/plain; charset=utf-8"}}, std::move(body)};
}

http::Response answerOfHttpEcho(const Asked& asked) {
    if (asked.request.path() == "/health") return plainText("{\"status\":\"ok\"}\n");
    const std::string text =
        asked.flags.value("text", asked.system.environment().value("ECHO_TEXT")) + '\n';
    const int status = shell::portNumber(asked.flags.value("status-code")).value_or(200);
    asked.system.out(filledIn(asked.system, "%Y/%m/%d %H:%M:%S ")
                         .append(http::header(asked.request.headers, "Host")) +
                     ' ' + asked.incoming.from + " \"" + requestLine(asked.incoming) + "\" " +
                     std::to_string(status) + ' ' + std::to_string(text.size()) + " \"" +
                     std::string(http::header(asked.request.headers, "User-Agent")) + "\"\n");
    return plainText(text, status);
}

http::Response answerOfWhoami(const Asked& asked) {
    if (asked.request.path() == "/health") return {};
    const std::string name =
        asked.flags.value("name", asked.system.environment().value("WHOAMI_NAME"));
    return plainText((name.empty() ? "" : "Name: " + name + '\n') + "Hostname: " + asked.host() +
                     "\nIP: 127.0.0.1\nIP: " + std::string(asked.system.address()) +
                     "\nRemoteAddr: " + asked.incoming.from + ':' +
                     std::to_string(40000 + asked.number % 20000) + '\n' +
                     requestLine(asked.incoming) + '\n' + asked.headers("", ": ") + '\n');
}

http::Response answerOfEchoserver(const Asked& asked) {
    const http::Request& request = asked.request;
    asked.system.out(asked.incoming.from +
                     filledIn(asked.system, " - - [%d/%b/%Y:%H:%M:%S +0000] \"") +
                     requestLine(asked.incoming) + "\" 200\n");
    const Reference image = splitReference(asked.system.image());
    const std::string body = request.body.empty() ? "-no body in request-" : request.body;
    if (image.path.starts_with("kicbase/"))
        return plainText("Request served by " + asked.host() + "\n\nHTTP/1.1 " + request.method +
                         ' ' + request.target + "\n\n" + asked.headers("", ": "));
    if (isListed(image.tag, "1.0 1.1 1.2 1.3 1.4"))
        return plainText("CLIENT VALUES:\nclient_address=" + asked.incoming.from +
                         "\ncommand=" + request.method + "\nreal path=" + request.target +
                         "\n\nHEADERS RECEIVED:\n" + asked.headers("", "=") + "BODY:\n" + body);
    return plainText("\n\nHostname: " + asked.host() +
                     "\n\nRequest Information:\n\tclient_address=" + asked.incoming.from +
                     "\n\tmethod=" + request.method + "\n\treal path=" + request.target +
                     "\n\nRequest Headers:\n" + asked.headers("\t", "=") + "\nRequest Body:\n\t" +
                     body + "\n\n");
}

http::Response answerOfHelloApp(const Asked& asked) {
    asked.system.err(filledIn(asked.system, "%Y/%m/%d %H:%M:%S Serving request: ") +
                     asked.request.path() + '\n');
    return plainText(
        filledIn(asked.system, "Hello, world!\nVersion: {version}\nHostname: {host}\n"));
}

http::Response answerOfBootcamp(const Asked& asked) {
    asked.system.out("Running On: " + asked.host() + " | Total Requests: " +
                     std::to_string(asked.number) + " | App Uptime: " + asked.seconds() +
                     filledIn(asked.system, " seconds | Log Time: %Y-%m-%dT%H:%M:%S.%3NZ\n"));
    return plainText(
        filledIn(asked.system, "Hello Kubernetes bootcamp! | Running on: {host} | v={version}\n"));
}

http::Response answerOfHostname(const Asked& asked) {
    asked.system.err(filledIn(asked.system, "%Y/%m/%d %H:%M:%S HTTP request from ") +
                     asked.incoming.from + '\n');
    return plainText(asked.host());
}

http::Response answerOfLiveness(const Asked& asked) {
    constexpr sim::Duration healthy = sim::seconds(10);
    const std::string path = asked.request.path();
    if (path == "/started") return plainText(asked.seconds() + 's');
    if (path != "/healthz") return plainText("404 page not found\n", 404);
    return asked.uptime > healthy ? plainText("error: " + asked.seconds(), 500) : plainText("ok");
}

http::Response answerOfNetexec(const Asked& asked) {
    const std::string path = asked.request.path();
    asked.system.err(filledIn(asked.system, "I%m%d %H:%M:%S.%6N {pid} log.go:195] GET ") + path +
                     '\n');
    if (isListed(path, "/hostname /hostName")) return plainText(asked.host());
    if (path == "/clientip")
        return plainText(asked.incoming.from + ':' + std::to_string(40000 + asked.number % 20000));
    if (path == "/echo")
        return plainText(asked.parameter("msg"),
                         shell::portNumber(asked.parameter("code")).value_or(200));
    if (isListed(path, "/healthz /readyz")) return {};
    if (isListed(path, "/dial /shell /exit /upload /header /redirect"))
        return standInPage(asked.system.hostname(), asked.system.image());
    return plainText(filledIn(asked.system, "NOW: %Y-%m-%d %H:%M:%S.%N +0000 UTC"));
}

// A program in Go that has no handler for a signal ends with this as process 1.
constexpr int goStatus = 2;
constexpr std::int64_t nodeBytes = 10 * mebibyte;

constexpr Sample httpEcho{.port = 5678,
                          .answer = answerOfHttpEcho,
                          .greeting = "%Y/%m/%d %H:%M:%S [INFO] server is listening on :{port}\n",
                          .flags = "port|listen: text: status-code:",
                          .stopStatus = goStatus};
constexpr Sample whoami{.port = 80,
                        .answer = answerOfWhoami,
                        .greeting = "%Y/%m/%d %H:%M:%S Starting up on port {port}\n",
                        .flags = "port: name: verbose?",
                        .portVariable = "WHOAMI_PORT_NUMBER",
                        .stopStatus = goStatus};
constexpr Sample echoserver{.port = 8080, .answer = answerOfEchoserver, .stopStatus = 0};
constexpr Sample helloApp{.port = 8080,
                          .answer = answerOfHelloApp,
                          .greeting = "%Y/%m/%d %H:%M:%S Server listening on port {port}\n",
                          .portVariable = "PORT",
                          .stopStatus = goStatus};
constexpr Sample bootcamp{
    .port = 8080,
    .answer = answerOfBootcamp,
    .greeting =
        "Kubernetes Bootcamp App Started At: %Y-%m-%dT%H:%M:%S.%3NZ | Running On:  {host} \n\n",
    .script = "server.js",
    .memoryBytes = nodeBytes};
constexpr Sample nodeHello{.port = 8080,
                           .answer = [](const Asked&) { return plainText("Hello Kubernetes!"); },
                           .script = "server.js",
                           .memoryBytes = nodeBytes};
constexpr Sample nodejsHelloWorld{.port = 3000,
                                  .answer = [](const Asked&) { return plainText("Hello World\n"); },
                                  .greeting = "Magic happens on port {port}\n",
                                  .script = "app.js",
                                  .memoryBytes = nodeBytes};
constexpr Sample simpleapp{.port = 8080,
                           .answer =
                               [](const Asked& asked) {
                                   return plainText("Hello world from " + asked.host() +
                                                    " and version 2.0\n");
                               },
                           .greeting = "Running on http://0.0.0.0:{port}\n",
                           .script = "server.js",
                           .memoryBytes = nodeBytes};
constexpr Sample serveHostname{.port = 9376,
                               .answer = answerOfHostname,
                               .greeting = "%Y/%m/%d %H:%M:%S Serving on port {port}.\n",
                               .flags = "port: http?",
                               .stopStatus = 0};
constexpr Sample liveness{.port = 8080, .answer = answerOfLiveness, .stopStatus = goStatus};
constexpr Sample netexec{
    .port = 8080,
    .answer = answerOfNetexec,
    .greeting = "I%m%d %H:%M:%S.%6N {pid} log.go:195] Started HTTP server on port {port}\n",
    .flags = "port|http-port: udp-port:",
    .stopStatus = 0,
    .memoryBytes = 6 * mebibyte};
constexpr Sample hpaExample{
    .port = 80,
    .answer =
        [](const Asked&) {
            return http::Response{200, {{"Content-Type", "text/html"}}, "OK!"};
        },
    .greeting = "AH00163: Apache/{version} (Debian) configured -- resuming normal operations\n",
    .stopStatus = 0,
    .memoryBytes = 9 * mebibyte,
    .cost = sim::milliseconds(100)};

class SampleServer final : public Cloned<SampleServer> {
public:
    // A program with subcommands has `skipped` arguments before the sample's own.
    explicit SampleServer(const Sample& sample, std::size_t skipped = 0)
        : sample_(&sample), skipped_(skipped) {}
    bool catches(Signal signal) override { return sample_->stopStatus && Server::catches(signal); }

private:
    struct Working {
        sim::Time until;
        shell::Ticket ticket = 0;
        http::Request request;
        http::Response response;
    };

    std::optional<Next> prepare(System& system) override {
        flags_ = goFlags(system, sample_->flags, shell::wordsFrom(system.args(), skipped_));
        if (!flags_) return Next::exit(flags_.status);
        if (sample_->script.empty() ? !flags_.operands.empty()
                                    : flags_.operands != Words{std::string(sample_->script)})
            return Next::exit(
                system.unknown(MAQUETA_TEXT("Remarks", "these arguments of ") + system.args()[0]));
        const std::string address =
            flags_.value("port", system.environment().value(sample_->portVariable));
        ports_ = {
            {shell::portNumber(address.substr(address.rfind(':') + 1)).value_or(sample_->port),
             address.starts_with("127.") || address.starts_with("localhost")}};
        startedAt_ = system.now();
        system.use(0, sample_->memoryBytes);
        system.setCostOfVisit(sample_->cost);
        return std::nullopt;
    }

    void announce(System& system) override {
        system.out(base::replaced(filledIn(system, sample_->greeting), "{port}",
                                  std::to_string(ports_[0].number)));
    }

    int giveUp(System& system, std::uint16_t port) override {
        system.err("listen tcp :" + std::to_string(port) + ": bind: address already in use\n");
        return 1;
    }

    void serve(System& system, const Incoming& incoming) override {
        constexpr std::size_t mostWorking = 150;
        const std::optional<http::Request> request = http::readRequest(incoming.bytes);
        if (!request || working_.size() >= mostWorking)
            return respond(system, incoming.ticket, {}, pageOfStatus(request ? 503 : 400));
        http::Response response = sample_->answer(
            {system, incoming, *request, flags_, system.now() - startedAt_, ++requests_});
        if (sample_->cost.ns == 0)
            return respond(system, incoming.ticket, *request, std::move(response));
        working_.push_back({system.compute(sample_->cost),
                            incoming.ticket,
                            {request->method},
                            std::move(response)});
    }

    sim::Time tend(System& system) override {
        while (!working_.empty() && working_.front().until <= system.now()) {
            respond(system, working_.front().ticket, working_.front().request,
                    working_.front().response);
            working_.erase(working_.begin());
        }
        // Waking at that moment tells the kubelet that a probe may get another answer.
        const sim::Time fallsIll = startedAt_ + sim::milliseconds(10'001);
        if (sample_ == &liveness && system.now() < fallsIll) return fallsIll;
        return working_.empty() ? sim::Time::never() : working_.front().until;
    }

    int stop(System& /*system*/, Signal /*signal*/) override {
        return sample_->stopStatus.value_or(0);
    }

    const Sample* sample_;
    std::size_t skipped_;
    shell::Options flags_;
    sim::Time startedAt_;
    std::int64_t requests_ = 0;
    std::vector<Working> working_;
};

template <const Sample& Row, std::size_t Skipped = 0>
std::unique_ptr<shell::Program> sampleStarted() {
    return std::make_unique<SampleServer>(Row, Skipped);
}

// agnhost is many programs in one, and its first argument chooses.
int runAgnhost(System& system) {
    const std::string name = system.args().size() > 1 ? system.args()[1] : "";
    if (name == "netexec") return system.continueAs(sampleStarted<netexec, 1>());
    if (name == "serve-hostname") return system.continueAs(sampleStarted<serveHostname, 1>());
    if (name == "liveness") return system.continueAs(sampleStarted<liveness, 1>());
    if (name != "pause") return unknownCommand(system);
    system.out("Paused\n");
    return system.continueAs(shell::startIdle());
}

} // namespace

std::vector<shell::Applet> samplePrograms() {
    return {
        {"http-echo", sampleStarted<httpEcho>},
        {"traefik-whoami", sampleStarted<whoami>},
        {"echoserver", sampleStarted<echoserver>},
        {"hello-app", sampleStarted<helloApp>},
        {"bootcamp", sampleStarted<bootcamp>},
        {"node-hello", sampleStarted<nodeHello>},
        {"nodejs-hello-world", sampleStarted<nodejsHelloWorld>},
        {"simpleapp", sampleStarted<simpleapp>},
        {"serve_hostname", sampleStarted<serveHostname>},
        {"liveness", sampleStarted<liveness>},
        {"hpa-example", sampleStarted<hpaExample>},
        {"agnhost", runAgnhost},
    };
}

void addBootcampFiles(shell::ImageFiles& files) {
    addFile(files, "/server.js",
            "// The real image has a small web server here. The model plays its part.\n");
}

} // namespace maqueta::images
