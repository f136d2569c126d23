// The catalogue knows which images exist, and their programs behave as courses expect.
#include "images/repository.h"
#include "images/words.h"
#include "shell/lone_pod.h"
#include "test_program.h"

#include <QRegularExpression>

using namespace maqueta;

namespace {

struct Start {
    std::string image;
    shell::Words args = {}; // They replace the image's cmd.
    std::string variable = {};
    std::string file = {}; // A volume brings it, with this content.
    std::string content = {};
    std::uint32_t uid = 0;
};

// Starts the image as a kubelet does, and gives it time to listen.
tests::LonePod podOf(const Start& start) {
    const images::ImageConfig of = images::configOf(start.image);
    shell::Words command = of.entrypoint;
    for (const std::string& word : start.args.empty() ? of.cmd : start.args)
        command.push_back(word);
    tests::LonePod pod(start.image);
    shell::ContainerConfig config = *pod.sandbox.container("main")->config;
    config.command = command;
    config.user = {start.uid, start.uid};
    if (const std::size_t sign = start.variable.find('='); sign != std::string::npos)
        config.environment.set(start.variable.substr(0, sign), start.variable.substr(sign + 1));
    if (!start.file.empty()) {
        shell::Tree tree;
        tree.put('/' + std::string(shell::baseName(start.file)), {{}, shell::Bytes(start.content)});
        pod.sandbox.editVolumes().write("given") = tree;
        config.mounts.push_back({std::string(shell::folderOf(start.file)), "given"});
    }
    pod.sandbox.killAll();
    pod.startError = pod.sandbox.start(config, pod.host()).value_or("");
    pod.runFor(sim::seconds(8));
    return pod;
}

void restart(tests::LonePod& pod, shell::ContainerConfig config) {
    pod.sandbox.terminate("main");
    pod.runFor(sim::seconds(1));
    pod.sandbox.start(std::move(config), pod.host());
    pod.runFor(sim::seconds(8));
}

std::string answerOf(tests::LonePod& pod, std::uint16_t port, const std::string& target) {
    constexpr shell::Ticket ticket = 1'000'000;
    const std::size_t old = pod.effects.size();
    if (!pod.sandbox.deliver(
            {ticket, "10.244.9.9", port, "GET " + target + " HTTP/1.1\r\nHost: web\r\n\r\n"}))
        return "refused";
    pod.runFor(sim::seconds(1));
    for (const shell::Effect& effect : std::span(pod.effects).subspan(old))
        if (const auto* replied = std::get_if<shell::effect::Replied>(&effect);
            replied && replied->ticket == ticket)
            return replied->bytes.value_or("reset");
    return "silent";
}

std::string told(const tests::Outcome& outcome) {
    return outcome.out + outcome.err +
           (outcome.status < 0 ? "runs" : "exit " + std::to_string(outcome.status));
}

bool matches(const std::string& text, const char* pattern) {
    return QRegularExpression(QString::fromUtf8(pattern),
                              QRegularExpression::DotMatchesEverythingOption)
        .match(QString::fromStdString(text))
        .hasMatch();
}

Start nginxWith(const std::string& server) {
    return {.image = "nginx:1.27", .file = "/etc/nginx/conf.d/site.conf", .content = server};
}

shell::effect::Used lastUse(const tests::LonePod& pod) {
    shell::effect::Used last;
    for (const shell::Effect& effect : pod.effects)
        if (const auto* used = std::get_if<shell::effect::Used>(&effect)) last = *used;
    return last;
}

} // namespace

class CatalogueTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anImageIsKnownHoweverItIsSpelled() {
        for (const std::string_view known :
             images::wordsOf("nginx docker.io/nginx docker.io/library/nginx:1.27 nginx@sha256:ab "
                             "mirror.gcr.io/library/redis k8s.gcr.io/pause:3.1 "
                             "gcr.io/google_containers/echoserver:1.4 "
                             "us-docker.pkg.dev/google-samples/containers/gke/hello-app:1.0"))
            QVERIFY2(images::isKnown(known), std::string(known).c_str());
        for (const std::string_view own :
             images::wordsOf("mycorp/nginx registry.example/nginx localhost:5000/redis web:v1 "
                             "wordpress:fpm gcr.io/x"))
            QVERIFY2(!images::isKnown(own), std::string(own).c_str());
    }

    void onlyWhatWasSurelyNeverPublishedIsDoubted() {
        for (const std::string_view real : images::wordsOf(
                 "nginx nginx:1.7.9 nginx:1.14.2 nginx:1.28 nginx:1.39.1 "
                 "nginx:stable-alpine3.20-slim "
                 "postgres:16-bookworm postgres:18beta1 postgres:23 ubuntu:24.04 ubuntu:questing "
                 "debian:bookworm-20250101-slim alpine:20240329 busybox:1.28 busybox:1.36.1-musl "
                 "node:lts-alpine python:3.13.0rc1-slim wordpress:6.2-php8.2-apache mysql:5.7 "
                 "mediawiki:1.39 redis:3.2.8-32bit mariadb:11.4-ubi9 "
                 "jocatalin/kubernetes-bootcamp:v2 "
                 "nginx:1.91@sha256:ab harbor.example/library/nginx:ours mycorp/ngnix "
                 "web:v1 api load:v1 nginx2 mango https"))
            QVERIFY2(images::whyNotPublished(real).empty(), std::string(real).c_str());
        for (const std::string_view wrong : images::wordsOf(
                 "nginx:1.91 nginx:1.161 nginx:1.277 nginx:2.3.5 nginx:v2 nginx:sometag nginx:1..2 "
                 "nginx:1.27-alpin mediawiki:2 redis:77.1 busybox:latset ubuntu:latset "
                 "gcr.io/google-samples/kubernetes-bootcamp:v10 ngnix busybx "
                 "docker.io/library/reddis"))
            QVERIFY2(matches(images::whyNotPublished(wrong), "catalogue"),
                     std::string(wrong).c_str());
    }

    void aServerStaysUpThoughTheModelAssumesIt() {
        QVERIFY(images::staysUp("envoyproxy/envoy:v1.31.0", {"-c", "/etc/envoy.yaml"}));
        QVERIFY(images::staysUp("nginx", {}));
        QVERIFY(!images::staysUp("envoyproxy/envoy", {"--mode", "validate"}));
        QVERIFY(!images::staysUp("postgres", {"psql"}));
        QVERIFY(!images::staysUp("python", {}) && !images::staysUp("migrate:1", {}));
    }

    void everyImageStartsAndListensOnItsPort() {
        QVERIFY(images::repositories().size() > 30);
        for (const images::Repository& row : images::repositories()) {
            if (row.entrypoint.empty() && row.cmd.empty()) continue;
            const std::string name(images::wordsOf(row.names).front());
            const auto passwords = images::passwordsOf(name);
            tests::LonePod pod =
                podOf({.image = name,
                       .variable = passwords.empty() ? "" : std::string(passwords[0]) + "=x"});
            const std::string story = name + ": " + pod.startError + told(pod.outcomeOf());
            QVERIFY2(pod.startError.empty() &&
                         images::whyNotPublished(name + ':' + std::string(row.versions.prefix) +
                                                 std::string(row.versions.latest))
                             .empty(),
                     story.c_str());
            if (row.port == 0) continue;
            QVERIFY2(pod.sandbox.listener(row.port) && pod.outcomeOf().unknown.empty(),
                     story.c_str());
            QVERIFY2(answerOf(pod, row.port, "/") != "silent", story.c_str());
            pod.sandbox.terminate("main");
            pod.runFor(sim::seconds(1));
            // Node has no handler for SIGTERM, so such a pod uses up its time of grace.
            QVERIFY2(pod.sandbox.container("main")->running == row.cmd.starts_with("node"),
                     story.c_str());
        }
    }

    void aContainerTellsWhatTheRealOneWould() {
        const std::pair<Start, const char*> rows[] = {
            {{"busybox"}, "^exit 0$"},
            {{"python:3.12-slim"}, "^exit 0$"},
            {{"hello-world"}, "Hello from Docker!.*exit 0"},
            {{"nginx:1.27"}, "ready for start up.*start worker process \\d.*runs"},
            {{"nginx:1.14.2"}, "^runs$"},
            {{"nginx", {"nginx"}}, "exit 0"},
            {{"nginx", {"echo", "hi"}}, "^hi\nexit 0"},
            {{"nginx", {"frobnicate"}}, "frobnicate: not found\nexit 127"},
            {{.image = "nginx", .uid = 1000},
             "mkdir\\(\\) \"/var/cache/nginx/client_temp\" failed \\(13: Permission "
             "denied\\).*exit 1"},
            {{.image = "nginxinc/nginx-unprivileged", .uid = 1000}, "start worker process.*runs"},
            {nginxWith("server {\n listen 80;\n root /a\n}"),
             "unexpected \"}\" in /etc/nginx/conf.d/site.conf:4.*exit 1"},
            {nginxWith("server { lisen 80; }"), "unknown directive \"lisen\".*exit 1"},
            {nginxWith("events {}"), "\"events\" directive is not allowed here.*exit 1"},
            {nginxWith("server { location / { proxy_pass http://api; } }"),
             "host not found in upstream \"api\".*exit 1"},
            {nginxWith("server { location / { proxy_pass http://example.com; } }"),
             "does not know.*runs"},
            {nginxWith("server { listen 443 ssl; }"), "does not know.*runs"},
            {nginxWith("include conf.d/site.conf;"), "does not know.*runs"},
            {{"postgres:16"}, "superuser password is not specified.*exit 1"},
            {{"postgres:10.4"}, "ready to accept connections.*runs"},
            {{"mysql:8.4"}, "password option is not specified.*exit 1"},
            {{"mariadb", {}, "MYSQL_ROOT_PASSWORD=x"}, "ready for connections.*runs"},
            {{"redis", {"/etc/none.conf"}}, "can't open config file.*exit 1"},
            {{"redis", {"--replicaof", "leader", "6379"}}, "does not know.*runs"},
            {{"perl", {"perl", "-Mbignum=bpi", "-wle", "print bpi(5)"}}, "^3.1416\nexit 0"},
            // Six nines begin at the 762nd place, so the rounding is carried through them.
            {{"perl", {"perl", "-Mbignum=bpi", "-wle", "print bpi(768)"}},
             "^3.14159\\d{750}721135000000\nexit 0"},
            {{"python", {"python", "app.py"}}, "does not know python app.py.*runs"},
        };
        for (const auto& [start, expected] : rows) {
            const std::string log = told(podOf(start).outcomeOf());
            QVERIFY2(matches(log, expected), (start.image + ": " + expected + ": " + log).c_str());
        }
    }

    void aServerAnswersAsTheRealOneWould() {
        const Start proxy = nginxWith(
            "server { listen 8080; location /api/ { proxy_pass http://127.0.0.1:81/v1/; } "
            "location /dead { proxy_pass http://127.0.0.1:82; } "
            "location = /who { return 200 \"$hostname\\n\"; add_header X-Pod yes; } "
            "location / { root /usr/share/nginx/html; try_files $uri /50x.html; } } "
            "server { listen 90; server_name *.example.com; return 200 wildcard; } "
            "upstream two { server 127.0.0.1:81; server 127.0.0.1:82; } "
            "server { listen 90 default_server; location / { try_files $uri /two; } "
            "location /two { proxy_pass http://two; } location /old { return 301 /new; } } "
            "server { listen 127.0.0.1:81; return 200 $request_uri; } ");
        const Start site{
            .image = "nginx:alpine", .file = "/usr/share/nginx/html/a.txt", .content = "A"};
        const std::tuple<Start, std::uint16_t, const char*, const char*> rows[] = {
            {{"nginx:1.27.3"},
             80,
             "/",
             "200 OK.*Server: nginx/1.27.3.*\r\n<!DOCTYPE html>.*<title>Welcome to nginx!"},
            {{"nginx"}, 80, "/../../../../etc/passwd", "404 Not Found"},
            {{"nginx"}, 8080, "/", "refused"},
            {site, 80, "/", "403 Forbidden"},
            {site, 80, "/a.txt", "text/plain.*\r\nA$"},
            {proxy, 8080, "/api/x?y=1", "\r\n/v1/x\\?y=1$"},
            {proxy, 8080, "/dead", "502 Bad Gateway"},
            {proxy, 8080, "/who", "X-Pod: yes.*\r\nlone\n$"},
            {proxy, 8080, "/any/page", "200 OK.*An error occurred"},
            {proxy, 81, "/", "refused"},
            {proxy, 90, "/none", "200 OK.*\r\n/two$"},
            {proxy, 90, "/old", "Location: http://[^/]*:90/new"},
            {{"nginx",
              {},
              "P=90",
              "/etc/nginx/templates/a.conf.template",
              "server { listen ${P}; return 200 $uri; }"},
             90,
             "/b",
             "\r\n/b$"},
            {{"httpd"}, 80, "/", "It works!"},
            {{"wordpress"}, 80, "/", "200 OK.*lone.*wordpress"},
            {{"python", {"python3", "-m", "http.server", "81"}},
             81,
             "/",
             "Directory listing for /.*etc/"},
            {{"hashicorp/http-echo", {"-listen=:81", "-text", "hi"}}, 81, "/", "\r\nhi\n$"},
            {{"traefik/whoami"}, 80, "/", "Hostname: lone.*RemoteAddr: 10.244.9.9"},
            {{"gcr.io/google-samples/hello-app:2.0", {}, "PORT=81"},
             81,
             "/",
             "Version: 2.0.0\nHostname: lone"},
            {{"jocatalin/kubernetes-bootcamp:v2"}, 8080, "/", "Running on: lone \\| v=2\n"},
            {{"registry.k8s.io/e2e-test-images/agnhost:2.39", {"netexec", "--http-port=81"}},
             81,
             "/hostname",
             "\r\nlone$"},
        };
        for (const auto& [start, port, target, expected] : rows) {
            tests::LonePod pod = podOf(start);
            const std::string answer = answerOf(pod, port, target);
            QVERIFY2(matches(answer, expected),
                     (start.image + target + ": " + answer + told(pod.outcomeOf())).c_str());
        }
    }

    void aPersonFindsTheToolsOfTheRealImage() {
        const std::tuple<Start, const char*, const char*> rows[] = {
            {{"busybox", {"sleep", "1h"}}, "curl; bash; slep", "(not found\n.*){3}exit 127"},
            {{"alpine", {"sleep", "1h"}},
             "apk add --no-cache curl && curl -s nowhere",
             "installed.*exit 6"},
            {{"alpine", {"sleep", "1h"}}, "apk add emacs", "does not know the package emacs"},
            {{"nginx"}, "apt-get install -y procps", "Unable to locate package procps.*exit 100"},
            {{"nginx"}, "apt update && apt install -y procps && ps ax", "nginx: master"},
            {{"nginx"}, "wget; ps; ping; frobnicate", "(not found\n.*){4}exit 127"},
            {{"nginx:alpine"}, "ps", "nginx: master process nginx -g daemon off;.*nginx: worker"},
            {{"nginx"}, "nginx -t; nginx", "test is successful.*Address already in use.*exit 1"},
            {{"nginx"},
             "echo 'server { listen 81; return 200 new; }' > /etc/nginx/conf.d/a.conf; nginx -s "
             "reload; sleep 1; curl -s localhost:81",
             "^new"},
            {{"mycorp/app", {"sleep", "1h"}}, "frobnicate", "does not know frobnicate"},
            {{"postgres", {}, "POSTGRES_PASSWORD=x"},
             "pg_isready -q && pg_isready -p 1",
             "no response\nexit 2"},
            {{"mysql", {}, "MYSQL_ROOT_PASSWORD=x"},
             "mysqladmin ping -uroot -px",
             "mysqld is alive\nexit 0"},
            {{"redis"},
             "redis-cli set a 4; redis-cli incr a; echo 'keys *' | redis-cli",
             "^OK\n5\na\nexit 0"},
            {{"redis", {"--requirepass", "s"}},
             "redis-cli ping; redis-cli -a s ping",
             "^NOAUTH.*\nPONG\n"},
            {{"redis", {"--maxmemory", "2mb"}}, "redis-cli config get maxmemory", "2097152"},
            {{"redis"}, "redis-cli lpush a b", "does not know"},
        };
        for (const auto& [start, script, expected] : rows) {
            const std::string seen = told(podOf(start).sh(script));
            QVERIFY2(matches(seen, expected), (start.image + ": " + script + ": " + seen).c_str());
        }
    }

    void nginxLogsToAFileWhereAVolumeHidesItsLinks() {
        constexpr const char* line =
            "10.244.9.9 - - \\[.*\\] \"GET / HTTP/1.1\" 200 \\d+ \"-\" \"-\" \"-\"";
        tests::LonePod plain = podOf({"nginx"}),
                       shared = podOf({.image = "nginx", .file = "/var/log/nginx/x"});
        answerOf(plain, 80, "/");
        answerOf(shared, 80, "/");
        QVERIFY(matches(plain.outcomeOf().out, line));
        QVERIFY(!matches(shared.outcomeOf().out, line));
        QVERIFY(matches(shared.sh("cat /var/log/nginx/access.log").out, line));
        plain.sh("kill 1");
        QCOMPARE(plain.outcomeOf().status, 0);
    }

    void aDatabaseFindsItsDataAgain() {
        tests::LonePod postgres =
            podOf({"postgres", {}, "POSTGRES_PASSWORD=x", "/var/lib/postgresql/data/x"});
        shell::ContainerConfig config = *postgres.sandbox.container("main")->config;
        config.environment.erase("POSTGRES_PASSWORD");
        restart(postgres, config);
        QVERIFY(matches(told(postgres.outcomeOf()), "Skipping initialization.*runs"));

        tests::LonePod redis = podOf({.image = "redis", .file = "/data/x"});
        redis.sh("redis-cli set a 'b c'");
        restart(redis, *redis.sandbox.container("main")->config);
        QCOMPARE(redis.sh("redis-cli get a").out, "b c\n");
    }

    void livenessFallsIllAfterTenSeconds() {
        tests::LonePod pod = podOf({"registry.k8s.io/liveness", {"/server"}});
        QVERIFY(matches(answerOf(pod, 8080, "/healthz"), "200 OK"));
        pod.sandbox.watch();
        pod.runFor(sim::seconds(2));
        QVERIFY(std::holds_alternative<shell::effect::Changed>(pod.effects.back()));
        QVERIFY(matches(answerOf(pod, 8080, "/healthz"), "^HTTP/1.1 500"));
    }

    void loadComesFromThePrograms() {
        const auto hogs = lastUse(
            podOf({"polinux/stress",
                   {"stress", "-c", "2", "--vm", "1", "--vm-bytes", "82M", "--vm-hang", "0"}}));
        QCOMPARE(hogs.cpuMilli, 2000);
        QCOMPARE(hogs.memoryBytes >> 20, 82);
        const auto pieces = lastUse(podOf({"vish/stress",
                                           {"-cpus", "1", "-mem-total", "950Mi", "-mem-alloc-size",
                                            "100Mi", "-mem-alloc-sleep", "2s"}}));
        QCOMPARE(pieces.cpuMilli, 1000);
        QCOMPARE(pieces.memoryBytes >> 20, 501);
        tests::LonePod php = podOf({"registry.k8s.io/hpa-example"});
        QCOMPARE(lastUse(php).cpuMilli, 0);
        for (int second = 0; second < 12; ++second)
            QVERIFY(answerOf(php, 80, "/").ends_with("OK!"));
        QCOMPARE(lastUse(php).cpuMilli, 100);
    }
};

MAQUETA_TEST(CatalogueTest)
#include "catalogue_test.moc"
