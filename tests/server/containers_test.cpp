// Clients reach into containers through the handler: exec, attach, logs, port-forward and proxy.
#include "base/terminal/line_editor.h"
#include "document/document.h"
#include "server/handler_stage.h"
#include "test_program.h"

#include <QTest>

using namespace maqueta;
using base::Json;
using namespace std::string_literals;

// Its client also opens WebSockets, and sorts their messages by channel.
class ChannelStage final : public tests::HandlerStage {
public:
    app::RequestNumber openWebSocket(const std::string& target, app::Headers headers = {}) {
        headers.emplace_back("Sec-WebSocket-Protocol", "v4.channel.k8s.io, v5.channel.k8s.io");
        handler().ask(++lastSocket_, {"GET", target, std::move(headers), {}, true});
        return lastSocket_;
    }
    // Returns what has come since the last call.
    std::string take(app::RequestNumber number, char channel) {
        return std::exchange(channels_[{number, channel}], {});
    }
    void piece(app::RequestNumber number, std::string bytes) override {
        if (number < firstSocket) return HandlerStage::piece(number, std::move(bytes));
        channels_[{number, bytes.front()}] += bytes.substr(1);
    }

private:
    static constexpr app::RequestNumber firstSocket = 1'000'000;
    app::RequestNumber lastSocket_ = firstSocket;
    std::map<std::pair<app::RequestNumber, char>, std::string> channels_;
};

class ContainersTest : public QObject {
    Q_OBJECT

    static constexpr char in = 0, out = 1, errors = 2, status = 3;
    static constexpr const char* pods = "/api/v1/namespaces/default/pods";
    std::unique_ptr<ChannelStage> stage_;

    static std::string pathOf(const std::string& rest) { return pods + "/"s + rest; }
    void create(const char* name, const Json& container, const char* restartPolicy = "Always") {
        Json whole = {{"name", "c"}, {"image", "busybox:1.36"}};
        whole.update(container);
        const Json spec = {{"containers", Json::array({whole})}, {"restartPolicy", restartPolicy}};
        const Json pod = {
            {"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", {{"name", name}}}, {"spec", spec}};
        QCOMPARE(stage_->ask("POST", pods, pod).status, 201);
        for (int i = 0; i < 100 && stage_->json(pathOf(name))["status"]["phase"] == "Pending"; ++i)
            stage_->run(sim::milliseconds(200));
    }
    static Json script(const char* text) { return {{"command", {"sh", "-c", text}}}; }
    app::RequestNumber exec(const std::string& query, app::Headers headers = {}) {
        return stage_->openWebSocket(pathOf("tool/exec?stdout=1&stderr=1&" + query),
                                     std::move(headers));
    }
    void type(app::RequestNumber number, const std::string& keys) {
        stage_->handler().hear(number, in + keys);
    }
    std::string endOf(app::RequestNumber number) {
        if (!stage_->ended(number)) return "it goes on";
        const Json said = Json::parse(stage_->take(number, status));
        return said.value("message", said["status"].get<std::string>());
    }
    std::string log(const std::string& rest) {
        const app::HttpResponse answer = stage_->ask("GET", pathOf(rest));
        return answer.status == 200 ? answer.body
                                    : Json::parse(answer.body)["message"].get<std::string>();
    }
    std::size_t acts() const { return stage_->history().actsDone(); }

private Q_SLOTS:
    void initTestCase() {
        stage_ = std::make_unique<ChannelStage>();
        create("tool", {{"command", {"sleep", "1d"}}});
    }

    void aCommandAnswersWithoutTimeAndTellsItsStatus() {
        const auto number = exec("command=sh&command=-c&command=echo+a%3Becho+b>%262%3Bexit+3");
        QCOMPARE(stage_->responseTo(number).headers.at(0).second, "v5.channel.k8s.io"s);
        QCOMPARE(stage_->take(number, out), "a\n"s);
        QCOMPARE(stage_->take(number, errors), "b\n"s);
        QCOMPARE(endOf(number), "command terminated with non-zero exit code: 3"s);
        QVERIFY(endOf(exec("command=bash")).ends_with("file not found in $PATH: unknown"));
        QCOMPARE(stage_->responseTo(exec("command=ls&container=no")).status, 400);
        QCOMPARE(stage_->ask("POST", pathOf("tool/exec?stdout=1&command=ls")).status, 400);
        const auto refused = exec("command=ls", {{"Impersonate-User", "ana"}});
        QVERIFY(stage_->said(refused).find("cannot create resource") != std::string::npos);
    }

    void aLargeInputTakesFewActsAndSurvivesADocument() {
        const auto number = exec("stdin=1&command=cat");
        const std::size_t before = acts();
        const std::string part = "\xff\0 no text"s + std::string(30'000, 'x');
        for (int i = 0; i < 20; ++i) type(number, part);
        stage_->handler().hear(number, "\xff\0"s);
        QCOMPARE(stage_->take(number, out).size(), 20 * part.size());
        QCOMPARE(endOf(number), "Success"s);
        QCOMPARE(acts(), before + 1);
        const cluster::Intervention& act = stage_->history().journal().pathAct(before)->what;
        const auto read = document::interventionFromJson(Json::parse(document::toJson(act).dump()));
        QVERIFY(read && *read == act);
    }

    void aShellTakesWholeLinesAndHoldsTheClockOnlyWhileItWorks() {
        const auto marks = [&] {
            return std::ranges::count(stage_->history().beats(), cluster::BeatKind::Acted,
                                      &cluster::Beat::kind);
        };
        const auto marksBefore = marks();
        const auto number = exec("stdin=1&tty=1&command=sh");
        const std::size_t before = acts();
        QCOMPARE(stage_->take(number, out), "/ # "s);
        type(number, "cd /et\t");
        QCOMPARE(acts(), before);
        type(number, "\recho pass\t\r");
        QCOMPARE(stage_->take(number, out),
                 "cd /etc/\r\n/etc # echo passwd \r\npasswd\r\n/etc # "s);
        QCOMPARE(stage_->handler().waiting(), std::size_t{0});
        type(number, "sleep 50\r");
        QCOMPARE(stage_->handler().waiting(), std::size_t{1});
        type(number, "\x03");
        QCOMPARE(stage_->take(number, out), "sleep 50\r\n^C\r\n/etc # "s);
        type(number, "true\r\x04");
        QCOMPARE(endOf(number), "Success"s);
        QCOMPARE(marks(), marksBefore + 1);
    }

    void aShellEndsWithItsClientAndWithAJump() {
        stage_->handler().forget(exec("stdin=1&tty=1&command=sleep&command=777"));
        QCOMPARE(stage_->take(exec("command=ps"), out).find("777"), std::string::npos);
        const auto number = exec("stdin=1&tty=1&command=sh");
        stage_->undo();
        QVERIFY(endOf(number).ends_with("has jumped to another moment"));
    }

    void onlyWhoeverStartedAContainerSeesItsFirstWords() {
        Json reader = script("echo first; read word; echo got $word");
        reader.update({{"stdin", true}, {"stdinOnce", true}});
        create("once", reader, "Never");
        const std::string attach = pathOf("once/attach?stdout=1");
        const auto watcher = stage_->openWebSocket(attach);
        const auto runner =
            stage_->openWebSocket(attach + "&stdin=1", {{"Kubectl-Command", "kubectl run"}});
        type(runner, "it\n");
        for (int i = 0; i < 3; ++i) stage_->run(sim::seconds(1));
        QCOMPARE(stage_->take(runner, out), "first\ngot it\n"s);
        QCOMPARE(stage_->take(watcher, out), "got it\n"s);
        QCOMPARE(endOf(watcher), "Success"s);
        QVERIFY(endOf(stage_->openWebSocket(attach)).ends_with("not found in pod once_default"));
        QVERIFY(endOf(stage_->openWebSocket(pathOf("once/exec?stdout=1&command=ls")))
                    .ends_with("container not found (\"c\")"));
    }

    void aLogIsWhatWasPrinted() {
        create("brief", script("echo -n o; echo ne; sleep 20; echo two >&2; echo -n end; exit 1"));
        QCOMPARE(log("brief/log"), "one\n"s);
        QVERIFY(log("brief/log?previous=1").starts_with("previous terminated container \"c\""));
        const auto follower = stage_->send("GET", pathOf("brief/log?follow=1"));
        stage_->run(sim::seconds(25));
        QVERIFY(stage_->ended(follower));
        QCOMPARE(stage_->said(follower), "one\ntwo\nend"s);
        QCOMPARE(log("brief/log"), "one\n"s);
        for (const auto& [query, text] : {std::pair{"tailLines=2", "two\nend"},
                                          {"sinceSeconds=15", "two\nend"},
                                          {"limitBytes=5", "one\nt"},
                                          {"tailLines=0", ""}})
            QCOMPARE(log("brief/log?previous=1&"s + query), std::string(text));
        QVERIFY(QRegularExpression("^2030-\\S+:\\d\\d\\.\\d{9}Z one\\n$")
                    .match(QString::fromStdString(log("brief/log?timestamps=1")))
                    .hasMatch());
        create("typo", {{"image", "nginx:1.91"}});
        QVERIFY(log("typo/log").find("is waiting to start: ") != std::string::npos);
        create("foreign", {{"image", "example.org/shop:v1"}});
        QVERIFY(log("foreign/log").starts_with("[model] example.org/shop:v1 starts on worker-"));
    }

    void aPortIsForwardedAndProxied() {
        create("site", {{"image", "nginx:1.27"}});
        stage_->run(sim::seconds(2));
        const std::size_t before = acts();
        const auto tunnel = stage_->openWebSocket(pathOf("site/portforward?ports=80,81"));
        stage_->handler().hear(tunnel, "\0GET / HTTP/1.1\r\nHo"s);
        QCOMPARE(acts(), before);
        stage_->handler().hear(tunnel, "\0st: x\r\n\r\n"s);
        stage_->handler().hear(tunnel, "\2PING\r\n");
        stage_->run(sim::seconds(1));
        QVERIFY(stage_->take(tunnel, 0).starts_with("P\0HTTP/1.1 200 OK"s));
        QVERIFY(stage_->take(tunnel, 3).ends_with("127.0.0.1:81: connect: connection refused"));
        QVERIFY(stage_->ended(tunnel) && acts() == before + 2);
        for (const auto& [rest, code] : {std::pair{"site/proxy/", 200},
                                         {"http:site:80/proxy/none?a=b", 404},
                                         {"site/proxy", 301},
                                         {"site:81/proxy/", 503}})
            QCOMPARE(stage_->ask("GET", pathOf(rest)).status, code);
    }

    void keysEditALine() {
        base::LineEditor editor;
        const std::pair<std::string_view, const char*> rows[] = {
            {"ecko\x7f\x7fho año\x7f\x7f\r\n", "echo a\n"},
            {"\nwrong\x15ls -l junk\x17/\r", "ls -l /\n"},
            {"at\x1b[D\x1b[Dc\x05 f\r", "cat f\n"},
            {"\x1b[A\x1b[A\x1b[A\x1b[B\r", "ls -l /\n"},
            {"kept\x1bOA\x1bOB\x01\x04\x1b[3~\r", "pt\n"}};
        for (auto [keys, line] : rows) QCOMPARE(editor.take(keys).line, std::string(line));
        // A line that wraps is edited across the edge, and output does not break into it.
        editor.setColumns(6);
        editor.show("# ");
        std::string_view keys = "abcde\x01";
        QCOMPARE(editor.take(keys).echo, "abcd \re\x1b[1A\x1b[1C"s);
        QCOMPARE(editor.show("x\n"), "\x1b[Jx\r\nabcde\x1b[5D"s);
    }
};

MAQUETA_TEST(ContainersTest)
#include "containers_test.moc"
