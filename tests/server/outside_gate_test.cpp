// A browser's logins reach neither a pod nor a file, by any of the three ways into the cluster.
#include "acts/request_headers.h"
#include "app/server/browser/browser_port.h"
#include "base/bytes/base64.h"
#include "base/strings.h"
#include "document/packed.h"
#include "server/client.h"
#include "server/handler_stage.h"
#include "test_program.h"

#include <QRegularExpression>
#include <QTest>

#include <future>

using namespace maqueta;

class OutsideGateTest : public QObject {
    Q_OBJECT

    std::unique_ptr<tests::HandlerStage> stage_;
    const app::Headers logins_{{"Cookie", "session=okapi"}, {"authorization", "Basic okapi"}};

    // It keeps each request in a file, and prints it.
    static base::Json listeningPod() {
        return base::Json::parse(R"({"apiVersion": "v1", "kind": "Pod",
            "metadata": {"name": "site", "labels": {"app": "site"}},
            "spec": {"containers": [{"name": "c", "image": "busybox:1.36", "command": ["sh", "-c",
            "while :; do printf 'HTTP/1.1 200 OK\\r\\n\\r\\nhi' | nc -l -p 80 | tee -a /heard; done"
            ]}]}})");
    }

    static std::string requestWith(const app::Headers& headers) {
        return shell::http::spell(shell::http::Request{"GET", "/quagga", headers});
    }

    void forward(const std::string& request) {
        const app::RequestNumber tunnel = 1000;
        stage_->handler().ask(tunnel, {"GET",
                                       "/api/v1/namespaces/default/pods/site/portforward?ports=80",
                                       {{"Sec-WebSocket-Protocol", "v4.channel.k8s.io"}},
                                       {},
                                       true});
        stage_->handler().hear(tunnel, '\0' + request);
    }

    void browse(app::Headers headers) {
        const auto port = app::BrowserPort::open(
            {.to = "service/default/site", .session = "browser"},
            [](const char* english) { return std::string(english); }, [] {});
        QVERIFY(port);
        headers.emplace_back("Host", "127.0.0.1:" + std::to_string((*port)->port()));

        auto answer = std::async(std::launch::async, [&] {
            tests::Client client((*port)->port(), *app::makeCredentials());
            client.send(requestWith(headers));
            return client.readAnswer();
        });
        while (answer.wait_for(std::chrono::milliseconds(1)) != std::future_status::ready) {
            (*port)->attend(*stage_);
            if ((*port)->waits()) stage_->run(sim::milliseconds(50));
        }
    }

    void send(const QString& way, const app::Headers& headers) {
        if (way == "port-forward") forward(requestWith(headers));
        if (way == "proxy")
            stage_->ask("GET", "/api/v1/namespaces/default/pods/site:80/proxy/quagga", {}, headers);
        if (way == "browser") browse(headers);
        stage_->run(sim::seconds(5));
    }

    std::string heardByPod() {
        return stage_->ask("GET", "/api/v1/namespaces/default/pods/site/log").body;
    }

    document::Document kept() const {
        history::History run = stage_->history();
        document::Document document;
        document.topology = run.startTopology();
        return document::kept(document, run, base::untranslated);
    }

    // With its save points unpacked.
    static std::string wholeTextOf(const document::Document& document) {
        static const QRegularExpression packed(R"x("([A-Za-z0-9+/=]{200,})")x");
        std::string text = document::toText(document);
        for (auto found = packed.globalMatch(QString::fromStdString(text)); found.hasNext();)
            if (const auto bytes = base::decodeBase64(found.next().captured(1).toStdString()))
                text += document::unpacked(*bytes).value_or("");
        return text;
    }

private Q_SLOTS:
    void init() {
        stage_ = std::make_unique<tests::HandlerStage>();
        const base::Json service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "site"},
            "spec": {"selector": {"app": "site"}, "ports": [{"port": 80}]}})");
        QVERIFY(
            stage_->act(cluster::ApplyObjects{.objects = {listeningPod(), service}, .title = {}}));
        stage_->run(sim::seconds(20));
    }

    void aCookieIsDroppedWithANotice_data() {
        QTest::addColumn<QString>("way");
        for (const char* way : {"port-forward", "proxy", "browser"}) QTest::newRow(way) << way;
    }
    void aCookieIsDroppedWithANotice() {
        QFETCH(const QString, way);
        send(way, logins_);

        QVERIFY(base::contains(heardByPod(), "GET /quagga"));
        QVERIFY(base::contains(wholeTextOf(kept()), "GET /quagga"));
        QVERIFY(!base::contains(wholeTextOf(kept()), "okapi"));
        QCOMPARE(stage_->notices.size(), std::size_t{1});
        QVERIFY(base::contains(stage_->notices.front(), "without Cookie"));
    }

    void aTypedCookieReachesThePodWithoutTheMark_data() {
        QTest::addColumn<QString>("way");
        for (const char* way : {"port-forward", "proxy"}) QTest::newRow(way) << way;
    }
    void aTypedCookieReachesThePodWithoutTheMark() {
        QFETCH(const QString, way);
        stage_->mark = "f00d";
        send(way, {{"Maqueta-Relay", "guessed"}, {"Cookie", "session=okapi"}});
        QVERIFY(!base::contains(heardByPod(), "okapi"));

        stage_->notices.clear();
        send(way, {{"Maqueta-Relay", "f00d"}, {"Cookie", "canary=always"}});
        QVERIFY(base::contains(heardByPod(), "Cookie: canary=always"));
        QVERIFY(!base::contains(wholeTextOf(kept()), "f00d\\r"));
        QVERIFY(stage_->notices.empty());
    }

    void onlyAllowedAndMatchedHeadersPass_data() { aCookieIsDroppedWithANotice_data(); }
    void onlyAllowedAndMatchedHeadersPass() {
        QFETCH(const QString, way);
        base::Json ingress = base::Json::parse(R"({"apiVersion": "networking.k8s.io/v1",
            "kind": "Ingress", "metadata": {"name": "main"}, "spec": {"rules": [{"host": "a.test",
            "http": {"paths": [{"path": "/", "pathType": "Prefix",
                "backend": {"service": {"name": "site", "port": {"number": 80}}}}]}}]}})");
        base::Json canary = ingress;
        canary["metadata"] = {{"name", "canary"},
                              {"annotations",
                               {{"nginx.ingress.kubernetes.io/canary", "true"},
                                {"nginx.ingress.kubernetes.io/canary-by-header", "X-Beta"}}}};
        QVERIFY(stage_->act(cluster::ApplyObjects{.objects = {ingress, canary}, .title = {}}));
        stage_->run(sim::seconds(5));

        send(way, {{"X-Api-Key", "okapi"},
                   {"Referer", "http://okapi/"},
                   {"x-beta", "always"},
                   {"Accept-Language", "eu"}});
        QVERIFY(!base::contains(wholeTextOf(kept()), "okapi"));
        QVERIFY(base::contains(heardByPod(), "x-beta: always"));
        QVERIFY(base::contains(heardByPod(), "Accept-Language: eu"));
    }

    void onlyTheHeaderGoes_data() {
        QTest::addColumn<QString>("sent");
        QTest::addColumn<QString>("passed");
        const auto row = [](const char* name, const char* sent, const char* passed) {
            QTest::newRow(name) << sent << passed;
        };
        row("another header", "GET / HTTP/1.1\r\nCOOKIE:a\r\nX-Canary: 1\r\n\r\n",
            "GET / HTTP/1.1\r\nX-Canary: 1\r\n\r\n");
        row("folded", "\nGET / HTTP/1.0\nCookie: a;\n b\nHost: h\n\n",
            "GET / HTTP/1.0\nHost: h\n\n");
        row("a body", "PUT / HTTP/1.1\r\nContent-Length: 9\r\n\r\nCookie: a",
            "PUT / HTTP/1.1\r\nContent-Length: 9\r\n\r\nCookie: a");
        row("pipelined", "GET /a HTTP/1.1\r\n\r\nGET /b HTTP/1.1\r\nCookie: a\r\n\r\n",
            "GET /a HTTP/1.1\r\n\r\n");
        row("a trailer",
            "PUT / HTTP/1.1\r\nTransfer-Encoding: "
            "chunked\r\n\r\nb\r\n0\r\nCookie:a\r\n0\r\nCookie: a\r\n\r\n",
            "PUT / HTTP/1.1\r\nTransfer-Encoding: chunked\r\n\r\nb\r\n0\r\nCookie:a\r\n0\r\n\r\n");
        row("cut off", "GET http://h/ HTTP/1.1\r\nCookie: a", "GET http://h/ HTTP/1.1\r\n");
        row("no HTTP", "SET a\r\nCookie: a\r\n", "SET a\r\nCookie: a\r\n");
        row("nothing", "", "");
    }
    void onlyTheHeaderGoes() {
        QFETCH(const QString, sent);
        QFETCH(const QString, passed);
        QCOMPARE(cluster::withoutHeaders(sent.toStdString(), cluster::isCredentialHeader).bytes,
                 passed.toStdString());
    }
};

MAQUETA_TEST(OutsideGateTest)
#include "outside_gate_test.moc"
