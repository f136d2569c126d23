// A browser reaches a Service through a port of its own.
#include "app/server/browser/browser_port.h"
#include "server/client.h"
#include "server/handler_stage.h"
#include "test_program.h"

#include <QTest>

#include <future>
#include <set>

using namespace maqueta;

class BrowserTest : public QObject {
    Q_OBJECT

    tests::HandlerStage stage_;
    std::unique_ptr<app::BrowserPort> port_;

    // The cluster runs only while a request waits for it, as under a paused film.
    QString get(const std::string& path, const std::string& headers = {}, std::string host = {}) {
        if (host.empty()) host = "127.0.0.1:" + std::to_string(port_->port());
        auto answer = std::async(std::launch::async, [&] {
            tests::Client client(port_->port(), credentials_);
            client.send("GET " + path + " HTTP/1.1\r\nHost: " + host + "\r\n" + headers + "\r\n");
            return client.readAnswer();
        });
        while (answer.wait_for(std::chrono::milliseconds(1)) != std::future_status::ready) {
            port_->attend(stage_);
            if (port_->waits()) stage_.run(sim::milliseconds(50));
        }
        return QString::fromStdString(answer.get());
    }
    void scale(int replicas) {
        QVERIFY(stage_.act(
            cluster::ScaleObject{.kind = "Deployment", .name = "web", .replicas = replicas}));
        stage_.run(sim::seconds(60));
    }
    const app::Credentials credentials_ = *app::makeCredentials();

private Q_SLOTS:
    void initTestCase() {
        const auto deployment = base::Json::parse(R"({"metadata": {"name": "web"}, "spec": {
            "selector": {"matchLabels": {"app": "web"}},
            "template": {"metadata": {"labels": {"app": "web"}},
                         "spec": {"containers": [{"name": "c", "image": "nginx:1.27"}]}}},
            "apiVersion": "apps/v1", "kind": "Deployment"})");
        const auto service = base::Json::parse(R"({"apiVersion": "v1", "kind": "Service",
            "metadata": {"name": "web"},
            "spec": {"selector": {"app": "web"}, "ports": [{"port": 80}]}})");
        QCOMPARE(
            stage_.ask("POST", "/apis/apps/v1/namespaces/default/deployments", deployment).status,
            201);
        QCOMPARE(stage_.ask("POST", "/api/v1/namespaces/default/services", service).status, 201);
        scale(3);
        auto port = app::BrowserPort::open(
            {.to = "service/default/web", .session = "browser"},
            [](const char* english) { return std::string(english); }, [] {});
        QVERIFY(port);
        port_ = *std::move(port);
    }

    void reloadingShowsOnePodAfterTheOther() {
        QStringList pods;
        for (int reload = 0; reload < 6; ++reload) {
            const QString page = get("/", "Sec-Fetch-Dest: document\r\n");
            QVERIFY2(page.contains("Welcome to nginx"), qPrintable(page));
            QVERIFY(page.contains("no-store") && page.contains("script-src 'none'"));
            pods << page.section("Maqueta-Pod: ", 1).section('\r', 0, 0);
            QVERIFY(page.contains("pod " + pods.last() + " on "));
            get("/favicon.ico");
            get("/logo.png", "Sec-Fetch-Dest: image\r\n");
        }
        QCOMPARE(std::set(pods.begin(), pods.end()).size(), std::size_t{3});
        QCOMPARE(pods.mid(3), pods.mid(0, 3));
    }

    void otherHostsAndSitesAreRefused() {
        const std::size_t acts = stage_.history().actsDone();
        QVERIFY(get("/", {}, "shop.example").startsWith("HTTP/1.1 403"));
        for (const char* headers : {"Origin: http://shop.example\r\n",
                                    "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Dest: image\r\n",
                                    "Sec-Fetch-Site: same-site\r\nSec-Fetch-Dest: iframe\r\n"})
            QVERIFY2(get("/", headers).startsWith("HTTP/1.1 403"), headers);
        QCOMPARE(stage_.history().actsDone(), acts);
        QVERIFY(get("/", "Sec-Fetch-Site: cross-site\r\nSec-Fetch-Dest: document\r\n")
                    .startsWith("HTTP/1.1 200"));
    }

    void aRedirectStaysAtThePort() {
        const app::BrowserPages pages("web", [](const char* same) { return std::string(same); });
        for (const auto& [location, path] : {std::pair{"http://web/a/", "/a/"},
                                             {"http://127.0.0.1:80/a", "/a"},
                                             {"b?c=d:e", "b?c=d:e"},
                                             {"http://web//shop.example", "none"},
                                             {"https://shop.example/", "none"}}) {
            const app::HttpResponse answer = pages.answer(
                shell::http::spell(shell::http::Response{302, {{"Location", location}}}), {}, true);
            const std::string* given = app::headerOf(answer.headers, "Location");
            QCOMPARE(given ? *given : "none", std::string(path));
        }
    }

    void aServiceWithoutPodsSaysSo() {
        scale(0);
        const QString page = get("/");
        QVERIFY2(page.startsWith("HTTP/1.1 502") && page.contains("no pod of web is ready"),
                 qPrintable(page));
    }
};

MAQUETA_TEST(BrowserTest)
#include "browser_test.moc"
