// The server's sockets before a handler that only repeats what it was asked: who is let in, who is
// not, and that a client that goes away is noticed.
#include "test_program.h"

#include "api/authentication/tokens.h"
#include "api/kinds/pod.h"
#include "app/platform/process.h"
#include "app/server/transport/account_key.h"
#include "app/server/transport/listener.h"
#include "server/client.h"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <set>

using namespace maqueta::app;
using maqueta::tests::Client;

namespace {

// Notes what it is asked, and answers GET /watch with a stream, /talk with a WebSocket, /silent
// never, and all else at once.
class Repeater final : public RequestHandler {
public:
    void answerTo(Listener& listener) { writer_ = &listener; }

    void ask(RequestNumber number, HttpRequest request) override {
        HttpResponse answer{.headers = {{"Warning", "one\r\nX-Injected: two"}}, .body = {}};
        answer.body =
            request.method + " " + request.target + " " + std::to_string(request.body.size());
        answer.goesOn = request.target == "/watch" || request.target == "/talk";
        if (request.target == "/talk") answer.status = switchingProtocols;
        if (answer.goesOn) answer.body.clear(); // as of a watch that has nothing to tell yet
        const bool silent = request.target == "/silent";
        const bool staysOpen = answer.goesOn || silent;
        if (!silent) writer_->respond(number, std::move(answer));
        const std::lock_guard lock(mutex_);
        requests_.push_back(std::move(request));
        if (staysOpen) open_.insert(number);
        changed_.notify_all();
    }
    bool hear(RequestNumber number, std::string message) override {
        message == "bye" ? writer_->end(number) : writer_->piece(number, "heard " + message);
        return message != "flood";
    }
    void forget(RequestNumber number) override {
        const std::lock_guard lock(mutex_);
        open_.erase(number);
        changed_.notify_all();
    }

    std::deque<HttpRequest> requests() {
        const std::lock_guard lock(mutex_);
        return requests_;
    }
    // Waits until so many watches (and requests without an answer) are open.
    std::set<RequestNumber> waitForOpen(std::size_t count) {
        std::unique_lock lock(mutex_);
        changed_.wait(lock, [&] { return open_.size() == count; });
        return open_;
    }

private:
    std::mutex mutex_;
    std::condition_variable changed_;
    std::deque<HttpRequest> requests_;
    std::set<RequestNumber> open_;
    ResponseWriter* writer_ = nullptr;
};

std::size_t residentKib() {
    return static_cast<std::size_t>(maqueta::platform::residentMiB() * 1024);
}

} // namespace

class ListenerTest : public QObject {
    Q_OBJECT

    Credentials credentials_;
    std::unique_ptr<Repeater> repeater_;
    std::unique_ptr<Listener> listener_;

    void open(ListenerOptions options = {}) {
        options.port = 0;
        auto made = makeCredentials();
        QVERIFY(made.ok());
        credentials_ = *std::move(made);
        repeater_ = std::make_unique<Repeater>();
        auto listener = Listener::open(options, credentials_, *repeater_);
        QVERIFY2(listener.ok(), listener.ok() ? "" : listener.error().text().c_str());
        listener_ = *std::move(listener);
        repeater_->answerTo(*listener_);
    }
    // A request as an invited client sends it, with {host} and {token} filled in.
    std::string filled(std::string text) const {
        const auto fill = [&text](std::string_view name, const std::string& value) {
            for (std::size_t at; (at = text.find(name)) != std::string::npos;)
                text.replace(at, name.size(), value);
        };
        fill("{host}", "127.0.0.1:" + std::to_string(listener_->port()));
        fill("{port}", std::to_string(listener_->port()));
        fill("{token}", credentials_.token);
        return text;
    }
    std::string get(const std::string& path) const {
        return filled("GET " + path +
                      " HTTP/1.1\r\nHost: {host}\r\nAuthorization: Bearer {token}\r\n\r\n");
    }
    std::string upgrade(const std::string& path, const std::string& more = {}) const {
        std::string request = get(path);
        return request.insert(request.size() - 2,
                              "Connection: Upgrade\r\nUpgrade: websocket\r\n"
                              "Sec-WebSocket-Version: 13\r\n"
                              "Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ==\r\n" +
                                  more);
    }

private Q_SLOTS:
    void cleanup() { listener_.reset(); }

    void anInvitedClientIsAnswered() {
        open();
        Client client(listener_->port(), credentials_);
        QVERIFY(client.beginTls());
        client.send(get("/api?x=1"));
        const std::string first = client.readAnswer();
        QVERIFY2(first.starts_with("HTTP/1.1 200 OK\r\n"), first.c_str());
        QVERIFY2(first.ends_with("GET /api?x=1 0"), first.c_str());
        QVERIFY2(first.find("\r\nDate: ") != std::string::npos, first.c_str());
        // A value of a header cannot begin another one.
        QCOMPARE(first.find("\r\nX-Injected"), std::string::npos);

        // The same connection serves the next ones, also when they come at once.
        const std::string body(200'000, 'b');
        client.send(filled("POST /pods HTTP/1.1\r\nhost: LOCALHOST:{port}\r\nauthorization: bearer "
                           "{token}\r\nContent-Length: 200000\r\n\r\n") +
                    body + get("/second"));
        QVERIFY(client.readAnswer().ends_with("POST /pods 200000"));
        QVERIFY(client.readAnswer().ends_with("GET /second 0"));

        const HttpRequest request = repeater_->requests().at(1);
        QCOMPARE(request.body, body);
        QVERIFY(headerOf(request.headers, "Host"));
        QVERIFY2(!headerOf(request.headers, "Authorization"), "the token goes no further");
    }

    void aWebSocketCarriesMessagesBothWays() {
        open({.mostBodyBytes = 40'000});
        const std::string large(32'000, '\xff');
        // The handler ends it, the handler has no room, or a message is too large.
        for (const std::string& last : {std::string("bye"), std::string("flood"), large + large}) {
            Client client(listener_->port(), credentials_);
            QVERIFY(client.beginTls());
            // A refused upgrade leaves the connection as it was.
            client.send(upgrade("/other"));
            QVERIFY(client.readAnswer().ends_with("GET /other 0"));
            client.send(upgrade("/talk"));
            const std::string head = client.readUntil("\r\n\r\n");
            QVERIFY2(head.starts_with("HTTP/1.1 101 ") &&
                         head.find("s3pPLMBiTxaQ9kYGzzhZRbK+xOo=") != head.npos &&
                         head.find("\r\nX-Injected") == head.npos,
                     head.c_str());
            client.sendMessage("one");
            client.sendMessage(large);
            QCOMPARE(client.readMessage(), std::string("heard one"));
            QVERIFY(client.readMessage() == "heard " + large);
            client.sendMessage(last);
            QCOMPARE(client.readMessage(), std::string("closed"));
        }
    }

    void aWebSocketIsCheckedAndForgottenAsAnyRequest() {
        open();
        std::string stranger = upgrade("/talk");
        stranger.replace(stranger.find(credentials_.token), 1, "?");
        for (const std::string& request : {upgrade("/talk", "Origin: null\r\n"), stranger}) {
            Client client(listener_->port(), credentials_);
            QVERIFY(client.beginTls() && client.send(request));
            QVERIFY(client.readAnswer().starts_with("HTTP/1.1 40"));
        }
        QVERIFY(repeater_->requests().empty());
        Client stays(listener_->port(), credentials_);
        QVERIFY(stays.beginTls() && stays.send(upgrade("/talk")));
        {
            Client goes(listener_->port(), credentials_);
            QVERIFY(goes.beginTls() && goes.send(upgrade("/talk")));
            repeater_->waitForOpen(2);
        }
        repeater_->waitForOpen(1);
        stays.readUntil("\r\n\r\n");
        listener_.reset();
        QCOMPARE(stays.readMessage(), std::string("closed"));
    }

    void onlyTokensThatThisServerSignedAreLetIn() {
        open();
        const std::string ofPod =
            maqueta::api::authentication::accountFiles(maqueta::api::Pod(), nullptr).token;
        const std::string own = ofPod + signatureOf(credentials_.accountKey, ofPod);
        const std::string earlier = ofPod + signatureOf(makeCredentials()->accountKey, ofPod);
        for (const std::string& token : {ofPod, earlier, own + "x", "x" + own, own}) {
            Client client(listener_->port(), credentials_);
            QVERIFY(client.beginTls());
            client.send(filled("GET /api HTTP/1.1\r\nHost: {host}\r\nAuthorization: Bearer " +
                               token + "\r\n\r\n"));
            QCOMPARE(client.readAnswer().substr(9, 3), token == own ? "200" : "401");
        }
        listener_.reset();
        QCOMPARE(repeater_->requests().at(0).accountToken, own);
    }

    void aBodyMayBeAnnouncedAndComeInChunks() {
        open();
        Client client(listener_->port(), credentials_);
        QVERIFY(client.beginTls());
        client.send(filled("PUT /x HTTP/1.1\r\nHost: {host}\r\nAuthorization: Bearer {token}\r\n"
                           "Transfer-Encoding: chunked\r\nExpect: 100-continue\r\n\r\n"));
        QCOMPARE(client.readUntil("\r\n\r\n"), std::string("HTTP/1.1 100 Continue\r\n\r\n"));
        client.send("3\r\nabc\r\n4\r\ndefg\r\n0\r\n\r\n");
        QVERIFY(client.readAnswer().ends_with("PUT /x 7"));
    }

    void aHeadHasNoBody() {
        open();
        Client client(listener_->port(), credentials_);
        QVERIFY(client.beginTls());
        client.send(filled("HEAD /x HTTP/1.1\r\nHost: {host}\r\nAuthorization: Bearer {token}\r\n"
                           "Connection: close\r\n\r\n"));
        const std::string answer = client.readToEnd();
        QVERIFY2(answer.find("Content-Length: 9\r\n") != std::string::npos, answer.c_str());
        QVERIFY2(answer.ends_with("\r\n\r\n"), answer.c_str());
    }

    void othersAreRefused_data() {
        QTest::addColumn<QByteArray>("bytes");
        QTest::addColumn<int>("status"); // 0: closed without a word
        const auto row = [](const char* name, const std::string& bytes, int status) {
            QTest::newRow(name) << QByteArray::fromStdString(bytes) << status;
        };
        // A whole request; what `headers` has comes in the place of what it would have.
        const auto request = [](const std::string& line, const std::string& headers) {
            return line + "\r\n" + headers + "\r\n";
        };
        const std::string line = "GET /api HTTP/1.1";
        const std::string host = "Host: {host}\r\n";
        const std::string token = "Authorization: Bearer {token}\r\n";
        const std::string both = host + token;

        row("another host", request(line, "Host: kubernetes.example.com\r\n" + token), 403);
        row("another host with the port", request(line, "Host: example.com:{port}\r\n" + token),
            403);
        row("another port", request(line, "Host: 127.0.0.1:1\r\n" + token), 403);
        row("no port", request(line, "Host: 127.0.0.1\r\n" + token), 403);
        row("a host that begins alike",
            request(line, "Host: 127.0.0.1:{port}.example.com\r\n" + token), 403);
        row("another address of this machine", request(line, "Host: 0.0.0.0:{port}\r\n" + token),
            403);
        row("no host", request(line, token), 400);
        row("two hosts", request(line, host + both), 400);
        row("an empty host", request(line, "Host:\r\n" + token), 403);
        row("a whole address", request("GET https://{host}/api HTTP/1.1", both), 400);
        row("a host as path", request("GET example.com:443 HTTP/1.1", both), 400);

        row("a web page", request(line, both + "Origin: https://example.com\r\n"), 403);
        row("a page of this address", request(line, both + "Origin: https://{host}\r\n"), 403);
        row("a page without a name", request(line, both + "Origin: null\r\n"), 403);

        row("no token", request(line, host), 401);
        row("another token",
            request(line, host + "Authorization: Bearer " + std::string(64, 'a') + "\r\n"), 401);
        row("the token and more", request(line, host + "Authorization: Bearer {token}a\r\n"), 401);
        row("an empty token", request(line, host + "Authorization: Bearer \r\n"), 401);
        row("a password", request(line, host + "Authorization: Basic {token}\r\n"), 401);
        row("the token alone", request(line, host + "Authorization: {token}\r\n"), 401);
        row("two tokens", request(line, both + token), 401);
        row("the token in the query", request("GET /api?token={token} HTTP/1.1", host), 401);
        row("the token as a cookie", request(line, host + "Cookie: token={token}\r\n"), 401);

        row("OPTIONS", request("OPTIONS /api HTTP/1.1", both), 405);
        row("TRACE", request("TRACE /api HTTP/1.1", both), 405);
        row("PROPFIND", request("PROPFIND /api HTTP/1.1", both), 405);
        row("a method that nobody knows", request("FETCH /api HTTP/1.1", both), 405);
        row("CONNECT", request("CONNECT {host} HTTP/1.1", both), 400);

        row("HTTP/1.0", request("GET /api HTTP/1.0", both), 505);
        row("HTTP/2 without asking", "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", 505);
        row("HTTP/0.9", "GET /api\r\n\r\n", 400);
        row("no HTTP", "hello, is there anybody?\r\n\r\n", 400);
        row("bytes", std::string("\0\1\2\3\r\n\r\n", 8), 400);
        row("a header without a name", request(line, both + ": x\r\n"), 400);
        row("a header that goes on", request(line, "Host: 127.0\r\n .0.1\r\n" + token), 403);

        row("a long path", request("GET /" + std::string(70'000, 'a') + " HTTP/1.1", both), 431);
        row("a long header", request(line, both + "X: " + std::string(70'000, 'a') + "\r\n"), 431);
        row("headers without end", line + "\r\n" + std::string(300'000, 'a'), 431);
        row("a large body",
            request("POST /api HTTP/1.1", both + "Content-Length: 3145729\r\n") + "{", 413);
        row("a huge body",
            request("POST /api HTTP/1.1", both + "Content-Length: 18446744073709551615\r\n"), 413);
        row("a body of no length", request("POST /api HTTP/1.1", both + "Content-Length: many\r\n"),
            400);
        row("two lengths",
            request("POST /api HTTP/1.1", both + "Content-Length: 1\r\nContent-Length: 2\r\n") +
                "ab",
            400);
        row("a length and chunks",
            request("POST /api HTTP/1.1",
                    both + "Content-Length: 3\r\nTransfer-Encoding: chunked\r\n") +
                "0\r\n\r\n",
            400);
        row("a chunk that is too large",
            request("POST /api HTTP/1.1", both + "Transfer-Encoding: chunked\r\n") + "FFFFFFF\r\n",
            413);
        row("a chunk of no size",
            request("POST /api HTTP/1.1", both + "Transfer-Encoding: chunked\r\n") + "x\r\n", 400);
        row("a large body without a token",
            request("POST /api HTTP/1.1", host + "Content-Length: 3000000\r\n") +
                std::string(3'000'000, 'a'),
            401);
        row("half a head", line + "\r\n" + host, 408);
        row("half a body", request("POST /api HTTP/1.1", both + "Content-Length: 9\r\n") + "half",
            408);
        row("nothing", "", 0);
    }
    void othersAreRefused() {
        QFETCH(QByteArray, bytes);
        QFETCH(int, status);
        ListenerOptions impatient;
        impatient.headTime = impatient.bodyTime = std::chrono::milliseconds(300);
        open(impatient);
        Client client(listener_->port(), credentials_);
        QVERIFY(client.beginTls());
        client.send(filled(bytes.toStdString()));
        const std::string answer = client.readToEnd(); // it closes, too
        if (status == 0) {
            QCOMPARE(answer, std::string());
        } else {
            const std::string begin = "HTTP/1.1 " + std::to_string(status) + " ";
            QVERIFY2(answer.starts_with(begin), answer.c_str());
            const auto said =
                maqueta::base::Json::parse(answer.substr(answer.find("\r\n\r\n") + 4));
            QCOMPARE(said.at("kind").get<std::string>(), std::string("Status"));
            QCOMPARE(said.at("code").get<int>(), status);
            QVERIFY(!said.at("message").get<std::string>().empty());
        }
        QCOMPARE(repeater_->requests().size(), std::size_t{0});
        // The next one is answered all the same.
        Client next(listener_->port(), credentials_);
        QVERIFY(next.beginTls());
        next.send(get("/next"));
        QVERIFY(next.readAnswer().ends_with("GET /next 0"));
    }

    void brokenTlsIsClosed() {
        ListenerOptions impatient;
        impatient.headTime = std::chrono::milliseconds(300);
        open(impatient);
        Client plain(listener_->port(), credentials_);
        plain.send(get("/api"));
        const std::string said = plain.readToEnd();
        QVERIFY2(said.ends_with("Client sent an HTTP request to an HTTPS server.\n"), said.c_str());

        Client garbage(listener_->port(), credentials_);
        garbage.send(
            "\x16\x03\x01\x02garbage that is no handshake, and long enough to be read as one");
        QVERIFY(garbage.readToEnd().size() < 32); // an alert at most

        Client half(listener_->port(), credentials_);
        half.send(std::string_view("\x16\x03\x01\x02\x00\x01", 6));
        QVERIFY(half.readToEnd().size() < 32);

        Client silent(listener_->port(), credentials_);
        QCOMPARE(silent.readToEnd(), std::string());

        // Who trusts another authority does not talk to this one.
        const auto others = makeCredentials();
        QVERIFY(others.ok());
        Client distrustful(listener_->port(), *others);
        QVERIFY(!distrustful.beginTls());
        QCOMPARE(repeater_->requests().size(), std::size_t{0});
    }

    void fiftyWatchesAtOnceHearTheSame() {
        open();
        std::vector<std::unique_ptr<Client>> clients;
        for (int i = 0; i < 50; ++i) {
            clients.push_back(std::make_unique<Client>(listener_->port(), credentials_));
            QVERIFY(clients.back()->beginTls());
            clients.back()->send(get("/watch"));
        }
        const auto watches = repeater_->waitForOpen(50);
        for (int event = 0; event < 20; ++event)
            for (const RequestNumber number : watches)
                listener_->piece(number, "event " + std::to_string(event) + "\n");
        for (const auto& client : clients) {
            const std::string head = client->readUntil("\r\n\r\n");
            QVERIFY2(head.find("Transfer-Encoding: chunked\r\n") != std::string::npos,
                     head.c_str());
            // The answer is not over with its head.
            QCOMPARE(client->readUntil("event 0\n"), std::string("8\r\nevent 0\n"));
            client->readUntil("event 19\n\r\n");
        }
        // Half of them go away. The others are ended, and their connections serve on.
        clients.resize(25);
        for (const RequestNumber number : repeater_->waitForOpen(25)) listener_->end(number);
        for (const auto& client : clients) {
            QVERIFY(client->readUntil("0\r\n\r\n").ends_with("0\r\n\r\n"));
            client->send(get("/on"));
            QVERIFY(client->readAnswer().ends_with("GET /on 0"));
        }
    }

    void aWatchThatNobodyReadsIsCutOff() {
        ListenerOptions narrow;
        narrow.mostWaitingBytes = 1'000'000;
        open(narrow);
        Client client(listener_->port(), credentials_);
        QVERIFY(client.beginTls());
        client.send(get("/watch"));
        const RequestNumber number = *repeater_->waitForOpen(1).begin();
        // More than the system's buffers hold for it.
        for (int i = 0; i < 40; ++i) listener_->piece(number, std::string(1'000'000, 'x'));
        repeater_->waitForOpen(0);
    }

    void manyConnectionsNeedLittleMemory() {
#ifdef __SANITIZE_THREAD__
        QSKIP("the thread sanitizer's own memory would be counted");
#endif
        ListenerOptions few;
        few.mostConnections = 200;
        open(few);
        const std::size_t before = residentKib();
        std::vector<std::unique_ptr<Client>> clients;
        for (int i = 0; i < 200; ++i) {
            clients.push_back(std::make_unique<Client>(listener_->port(), credentials_));
            QVERIFY(clients.back()->beginTls());
            clients.back()->send("GET /" + std::string(60'000, 'a'));
        }
        // One more is closed at once.
        Client late(listener_->port(), credentials_);
        QVERIFY(!late.beginTls());
        const std::size_t grown = residentKib() - before; // both sides are in this process
        QVERIFY2(grown < std::size_t{64} << 10, std::to_string(grown).c_str());
    }

    void whoeverWaitsIsToldWhenTheListenerCloses() {
        open();
        Client watching(listener_->port(), credentials_);
        Client waiting(listener_->port(), credentials_);
        Client idle(listener_->port(), credentials_);
        QVERIFY(watching.beginTls() && waiting.beginTls() && idle.beginTls());
        watching.send(get("/watch"));
        waiting.send(get("/silent"));
        repeater_->waitForOpen(2);
        listener_.reset();
        repeater_->waitForOpen(0);
        QVERIFY(watching.readToEnd().ends_with("0\r\n\r\n"));
        const std::string said = waiting.readToEnd();
        QVERIFY2(said.starts_with("HTTP/1.1 503 "), said.c_str());
        QCOMPARE(idle.readToEnd(), std::string());
    }

    void aPortThatIsTakenIsAnError() {
        open();
        const auto second = Listener::open({.port = listener_->port()}, credentials_, *repeater_);
        QVERIFY(!second.ok());
        QCOMPARE(second.error().message,
                 "port " + std::to_string(listener_->port()) + " is taken by another program");
    }
};

MAQUETA_TEST(ListenerTest)
#include "listener_test.moc"
