// The only file that pays for compiling Boost.Beast and Asio.
#include "app/server/transport/listener.h"

#include "app/platform/process.h"
#include "app/platform/sockets.h"
#include "app/server/transport/gate.h"
#include "app/server/transport/web_socket.h"
#include "shell/applets/words.h"

#include <boost/asio.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/http.hpp>

#include <array>
#include <ctime>
#include <map>
#include <optional>
#include <set>
#include <sstream>
#include <thread>

namespace maqueta::app {
namespace {

namespace asio = boost::asio;
namespace http = boost::beast::http;
using boost::system::error_code;
using Tcp = asio::ip::tcp;
using Milliseconds = std::chrono::milliseconds;

constexpr unsigned char tlsHandshake = 0x16; // the first byte of every TLS connection
constexpr Milliseconds farewell{1'000};      // for a client to read the last answer and to go
constexpr Milliseconds beforeNextTry{100};   // when there is no file descriptor left

template <class Socket>
std::uintptr_t handleOf(Socket& socket) {
    return static_cast<std::uintptr_t>(socket.native_handle());
}

Refusal refusalOf(const error_code& error, const ListenerOptions& options) {
    if (error == http::error::body_limit)
        return {413, "RequestEntityTooLarge",
                "Request entity too large: limit is " + std::to_string(options.mostBodyBytes)};
    if (error == http::error::header_limit)
        return {431, "BadRequest",
                "the request's headers are too large: limit is " +
                    std::to_string(options.mostHeadBytes)};
    if (error == http::error::bad_version)
        return {505, "BadRequest", "the request is not HTTP/1.1"};
    return {400, "BadRequest", "the request is not well-formed HTTP: " + error.message()};
}

// A line break would let a value begin a header of its own.
std::string inOneLine(std::string value) {
    for (char& c : value)
        if (c == '\r' || c == '\n' || c == '\0') c = ' ';
    return value;
}

} // namespace

class HttpConnection;

// Everything but thread_ is touched on that thread alone.
class ListenerSockets {
public:
    ListenerSockets(const ListenerOptions& limits, const Credentials& credentials,
                    RequestHandler& whoAnswers)
        : options(limits)
        , gate{credentials.token, credentials.accountKey, limits.forBrowser}
        , handler(whoAnswers)
        , ownCredentials(std::make_shared<Credentials>(credentials)) {}

    base::Status open(const Credentials& credentials);
    void begin() {
        accept();
        thread_ = std::thread([this] { context_.run(); });
    }
    void finish();
    std::uint16_t port() const { return gate.port; }
    // Says it to the client that waits for that answer, if it still does. From any thread.
    template <class Say>
    void tell(RequestNumber number, Say say) {
        asio::post(context_, [this, number, say = std::move(say)]() mutable {
            if (const auto found = open_.find(number); found != open_.end()) say(*found->second);
        });
    }

    // For connections.
    RequestNumber ask(HttpConnection& connection, HttpRequest request);
    void answered(RequestNumber number) { open_.erase(number); }
    void forget(RequestNumber number);
    void gone(const std::shared_ptr<HttpConnection>& connection) { connections_.erase(connection); }

    const ListenerOptions options;
    Gate gate;
    RequestHandler& handler;
    const std::shared_ptr<const Credentials> ownCredentials;

private:
    void accept();

    RequestNumber last_ = 0;
    std::map<RequestNumber, HttpConnection*> open_;
    // Without the hint of one thread: with it, posts of other threads overtake those of its own.
    asio::io_context context_;
    asio::ssl::context tls_{asio::ssl::context::tls_server};
    Tcp::acceptor acceptor_{context_};
    asio::steady_timer nextTry_{context_};
    std::set<std::shared_ptr<HttpConnection>> connections_;
    std::shared_ptr<void> awake_ = platform::stayAwake();
    std::thread thread_;
};

// One client's connection: a request, its answer, the next request. It reads all the time, also
// while an answer is under way, because only so it hears that the client has gone.
class HttpConnection final : public WebSocket::Owner,
                             public std::enable_shared_from_this<HttpConnection> {
public:
    HttpConnection(ListenerSockets& sockets, Tcp::socket socket, asio::ssl::context& tls)
        : sockets_(sockets), stream_(std::move(socket), tls), deadline_(stream_.get_executor()) {}

    void start() {
        setDeadline(sockets_.options.headTime);
        error_code none;
        socket().set_option(Tcp::no_delay(true), none);
        if (plain()) return read();
        socket().async_wait(Tcp::socket::wait_read,
                            [self = shared_from_this()](const error_code& error) {
                                error ? self->close() : self->greet();
                            });
    }

    void respond(HttpResponse response) {
        if (response.status == switchingProtocols) return upgrade(std::move(response.headers));
        if (state_ == State::Upgraded) return close();
        upgrade_.reset();
        http::response<http::empty_body> head;
        head.version(11);
        head.result(static_cast<unsigned>(response.status));
        head.set(http::field::content_type, inOneLine(std::move(response.contentType)));
        head.set(http::field::cache_control, plain() ? "no-store" : "no-cache, private");
        head.set(http::field::date,
                 shell::tools::formatDate(std::time(nullptr), "%a, %d %b %Y %H:%M:%S GMT"));
        for (auto& [name, value] : response.headers) head.insert(name, inOneLine(std::move(value)));
        head.keep_alive(keepAlive_);
        goesOn_ = response.goesOn;
        if (goesOn_)
            head.chunked(true);
        else
            head.content_length(response.body.size());
        writeHead(head);
        if (goesOn_) {
            piece(response.body);
        } else {
            if (!headOnly_) write(std::move(response.body));
            finishAnswer();
        }
    }
    void piece(const std::string& bytes) {
        if (const auto webSocket = webSocket_.lock()) return webSocket->send(bytes);
        if (!goesOn_ || headOnly_ || bytes.empty()) return;
        write(boost::beast::buffers_to_string(http::make_chunk(asio::buffer(bytes))));
        if (next_.size() > sockets_.options.mostWaitingBytes) close();
    }
    void end() {
        if (const auto webSocket = webSocket_.lock()) {
            sockets_.answered(std::exchange(number_, 0));
            setDeadline(sockets_.options.bodyTime);
            return webSocket->end();
        }
        if (!goesOn_) return;
        goesOn_ = false;
        if (!headOnly_) write(boost::beast::buffers_to_string(http::make_chunk_last()));
        finishAnswer();
    }

    // The listener closes.
    void dismiss() {
        keepAlive_ = false;
        if (number_ != 0) sockets_.forget(number_);
        if (goesOn_ || state_ == State::Upgraded)
            end();
        else if (number_ != 0)
            respond(answerOf({503, "ServiceUnavailable", "the cluster is no longer served"}));
        if (state_ != State::Leaving && state_ != State::Upgraded) return close();
        setDeadline(farewell);
    }

    void heard(std::string message) override {
        if (number_ != 0 && state_ == State::Upgraded &&
            !sockets_.handler.hear(number_, std::move(message)))
            close();
    }

    void close() override {
        if (state_ == State::Closed) return;
        state_ = State::Closed;
        deadline_.cancel();
        error_code none;
        socket().close(none);
        if (number_ != 0) sockets_.forget(number_);
        sockets_.gone(shared_from_this());
    }

private:
    enum class State { Reading, Answering, Upgraded, Leaving, Closed };

    Tcp::socket& socket() { return stream_.next_layer(); }
    bool plain() const { return sockets_.options.forBrowser; }

    void writeHead(const http::response_header<>& head) {
        std::ostringstream text;
        text << head;
        write(std::move(text).str());
    }
    void upgrade(Headers headers) {
        // A client that has not waited for its earlier answers would share the stream with them.
        if (!upgrade_ || reading_ || writing_ || !input_.empty()) return close();
        state_ = State::Upgraded;
        const auto webSocket =
            std::make_shared<WebSocket>(shared_from_this(), stream_, sockets_.options);
        webSocket_ = webSocket;
        webSocket->accept(*upgrade_, std::move(headers));
    }

    void greet() {
        unsigned char first = 0;
        error_code error;
        socket().receive(asio::buffer(&first, 1), Tcp::socket::message_peek, error);
        if (error) return close();
        if (first != tlsHandshake) return refusePlainText();
        stream_.async_handshake(asio::ssl::stream_base::server,
                                [self = shared_from_this()](const error_code& failed) {
                                    if (failed) return self->close();
                                    self->setDeadline(self->sockets_.options.headTime);
                                    self->read();
                                });
    }
    // Somebody typed http:// instead of https://.
    void refusePlainText() {
        static constexpr std::string_view answer =
            "HTTP/1.0 400 Bad Request\r\nContent-Type: text/plain\r\nConnection: close\r\n\r\n"
            "Client sent an HTTP request to an HTTPS server.\n";
        state_ = State::Leaving;
        setDeadline(farewell);
        asio::async_write(
            socket(), asio::buffer(answer),
            [self = shared_from_this()](const error_code&, std::size_t) { self->drain(); });
    }

    void read() {
        // A client that sends requests ahead of their answers waits when it sent too many.
        if (reading_ || upgrade_ || state_ == State::Closed ||
            input_.size() > sockets_.options.mostHeadBytes)
            return;
        reading_ = true;
        auto then = [self = shared_from_this()](const error_code& error, std::size_t size) {
            self->reading_ = false;
            if (self->state_ == State::Leaving) return error ? self->drain() : self->read();
            if (error) return self->close();
            self->input_.append(self->chunk_.data(), size);
            self->parseRequest();
            self->read();
        };
        if (plain()) return socket().async_read_some(asio::buffer(chunk_), std::move(then));
        stream_.async_read_some(asio::buffer(chunk_), std::move(then));
    }

    void parseRequest() {
        while (state_ == State::Reading && !input_.empty()) {
            if (!parser_) {
                parser_.emplace();
                parser_->header_limit(static_cast<std::uint32_t>(sockets_.options.mostHeadBytes));
                parser_->body_limit(sockets_.options.mostBodyBytes);
                checked_ = false;
                setDeadline(sockets_.options.headTime);
            }
            error_code error;
            const std::size_t used = parser_->put(asio::buffer(input_), error);
            input_.erase(0, used);
            if (error && error != http::error::need_more)
                return refuse(refusalOf(error, sockets_.options));
            if (parser_->is_header_done() && !checked_) {
                checked_ = true;
                token_ = Gate::tokenIn(parser_->get());
                holder_ = verifiedHolder(*sockets_.ownCredentials,
                                         SSL_get0_peer_certificate(stream_.native_handle()));
                if (const auto refusal = sockets_.gate.check(parser_->get(), holder_.has_value()))
                    return refuse(*refusal);
                setDeadline(sockets_.options.bodyTime);
                if (!parser_->is_done() &&
                    boost::beast::iequals(parser_->get()[http::field::expect], "100-continue"))
                    write("HTTP/1.1 100 Continue\r\n\r\n");
            }
            if (parser_->is_done()) return ask();
            if (error == http::error::need_more && used == 0) return;
        }
    }

    void ask() {
        http::request<http::string_body> message = parser_->release();
        parser_.reset();
        HttpRequest request{.method = std::string(message.method_string()),
                            .target = std::string(message.target()),
                            .headers = {},
                            .body = std::move(message.body())};
        for (const auto& field : message)
            if (field.name() != http::field::authorization) // already checked
                request.headers.emplace_back(field.name_string(), field.value());
        if (!sockets_.gate.isAdministrators(token_)) request.accountToken = token_;
        request.accountKey = sockets_.gate.accountKey;
        request.holder = holder_;
        request.credentials = sockets_.ownCredentials;
        request.asksForWebSocket = boost::beast::websocket::is_upgrade(message);
        if (request.asksForWebSocket) upgrade_.emplace(message.base());
        keepAlive_ = message.keep_alive();
        headOnly_ = message.method() == http::verb::head;
        state_ = State::Answering;
        deadline_.cancel();
        number_ = sockets_.ask(*this, std::move(request));
    }

    void refuse(const Refusal& refusal) {
        keepAlive_ = false;
        headOnly_ = false;
        state_ = State::Answering;
        respond(answerOf(refusal));
    }

    void finishAnswer() {
        if (state_ == State::Closed) return;
        if (number_ != 0) sockets_.answered(std::exchange(number_, 0));
        if (!keepAlive_) {
            state_ = State::Leaving;
            setDeadline(sockets_.options.bodyTime); // to read the answer
            if (!writing_) leave();
            return;
        }
        state_ = State::Reading;
        setDeadline(sockets_.options.idleTime);
        parseRequest();
        read();
    }

    void write(std::string bytes) {
        if (state_ == State::Closed) return;
        if (next_.empty())
            next_ = std::move(bytes);
        else
            next_ += bytes;
        if (!writing_) flush();
    }
    void flush() {
        if (next_.empty()) return;
        writing_ = true;
        sending_ = std::exchange(next_, {});
        auto then = [self = shared_from_this()](const error_code& error, std::size_t) {
            self->writing_ = false;
            if (error) return self->close();
            self->sending_ = {};
            self->flush();
            if (!self->writing_ && self->state_ == State::Leaving) self->leave();
        };
        if (plain()) return asio::async_write(socket(), asio::buffer(sending_), std::move(then));
        asio::async_write(stream_, asio::buffer(sending_), std::move(then));
    }

    // The last answer is written. The client may still be sending: if its bytes met a closed
    // socket, the system would throw the answer away with them.
    void leave() {
        setDeadline(farewell);
        if (plain()) return drain();
        read();
        stream_.async_shutdown([self = shared_from_this()](const error_code&) { self->drain(); });
    }
    void drain() {
        if (state_ == State::Closed || std::exchange(draining_, true)) return;
        error_code none;
        socket().shutdown(Tcp::socket::shutdown_send, none);
        drainOn();
    }
    void drainOn() {
        socket().async_read_some(asio::buffer(chunk_),
                                 [self = shared_from_this()](const error_code& error, std::size_t) {
                                     error ? self->close() : self->drainOn();
                                 });
    }

    void setDeadline(Milliseconds time) {
        if (state_ == State::Closed) return;
        deadline_.expires_after(time);
        deadline_.async_wait([self = shared_from_this()](const error_code& error) {
            // The deadline may have been reset while this call was queued.
            if (error || self->deadline_.expiry() > asio::steady_timer::clock_type::now()) return;
            if (self->state_ == State::Reading && self->parser_)
                self->refuse({408, "Timeout", "the request did not come in time"});
            else
                self->close();
        });
    }

    ListenerSockets& sockets_;
    asio::ssl::stream<Tcp::socket> stream_;
    asio::steady_timer deadline_;
    State state_ = State::Reading;
    RequestNumber number_ = 0; // of the request that is being answered
    std::array<char, 16384> chunk_{};
    std::string input_; // read, and not yet understood
    std::optional<http::request_parser<http::string_body>> parser_;
    std::optional<WebSocket::Request> upgrade_; // Meanwhile only a WebSocket may read.
    std::weak_ptr<WebSocket> webSocket_;        // Kept alive by its pending reads and writes.
    std::string sending_, next_;
    bool checked_ = false;
    std::string token_; // Taken from the head, because trailers can add fields later.
    std::optional<CertificateHolder> holder_;
    bool reading_ = false;
    bool writing_ = false;
    bool draining_ = false;
    bool keepAlive_ = false;
    bool headOnly_ = false;
    bool goesOn_ = false;
};

base::Status ListenerSockets::open(const Credentials& credentials) {
    const auto failed = [this](const error_code& error) -> base::Status {
        const base::SentenceFields port{{"port", std::to_string(options.port)}};
        if (error == asio::error::address_in_use)
            return base::refusal(
                {MAQUETA_TEXT("Refusals", "port {port} is taken by another program"), port});
        // Windows numbers the errors of sockets in its own way, and the condition is errno's.
        return base::fileRefusal({MAQUETA_TEXT("Refusals", "cannot listen on port {port}"), port},
                                 error.default_error_condition().value(), {});
    };
    error_code error;
    tls_.set_options(asio::ssl::context::no_tlsv1 | asio::ssl::context::no_tlsv1_1 |
                     asio::ssl::context::single_dh_use);
    SSL_CTX_set_mode(tls_.native_handle(), SSL_MODE_RELEASE_BUFFERS); // idle ones need little
    if (!options.forBrowser) {
        // The handshake only proves that a client has its certificate's key. Each request verifies
        // the certificate, so that a foreign or expired one gets a 401.
        SSL_CTX_set_verify(tls_.native_handle(), SSL_VERIFY_PEER,
                           [](int, X509_STORE_CTX*) { return 1; });
        const unsigned char sessions = 1; // Without an id, OpenSSL fails clients that resume one.
        SSL_CTX_set_session_id_context(tls_.native_handle(), &sessions, 1);
        tls_.use_certificate(asio::buffer(credentials.certificate), asio::ssl::context::pem, error);
        if (!error)
            tls_.use_private_key(asio::buffer(credentials.key), asio::ssl::context::pem, error);
    }
    if (error)
        return base::refusal({MAQUETA_TEXT("Refusals", "cannot make a certificate: {why}"),
                              {{"why", error.message()}}});
    const Tcp::endpoint here(asio::ip::address_v4::loopback(), options.port);
    if (acceptor_.open(here.protocol(), error)) return failed(error);
    platform::reservePort(handleOf(acceptor_));
    platform::keepFromChildren(handleOf(acceptor_));
    if (acceptor_.bind(here, error)) return failed(error);
    if (acceptor_.listen(asio::socket_base::max_listen_connections, error)) return failed(error);
    gate.port = acceptor_.local_endpoint(error).port();
    return {};
}

void ListenerSockets::accept() {
    acceptor_.async_accept([this](const error_code& error, Tcp::socket socket) {
        if (!acceptor_.is_open()) return;
        if (error) {
            nextTry_.expires_after(beforeNextTry);
            nextTry_.async_wait([this](const error_code& stopped) {
                if (!stopped) accept();
            });
            return;
        }
        if (connections_.size() < options.mostConnections) {
            platform::keepFromChildren(handleOf(socket));
            const auto connection =
                std::make_shared<HttpConnection>(*this, std::move(socket), tls_);
            connections_.insert(connection);
            connection->start();
        }
        accept();
    });
}

void ListenerSockets::finish() {
    asio::post(context_, [this] {
        error_code none;
        acceptor_.close(none);
        nextTry_.cancel();
        const auto all = connections_;
        for (const auto& connection : all) connection->dismiss();
    });
    thread_.join(); // when the last connection has gone
}

RequestNumber ListenerSockets::ask(HttpConnection& connection, HttpRequest request) {
    const RequestNumber number = ++last_;
    open_.emplace(number, &connection);
    handler.ask(number, std::move(request));
    return number;
}

void ListenerSockets::forget(RequestNumber number) {
    if (open_.erase(number) > 0) handler.forget(number);
}

Listener::Listener(std::unique_ptr<ListenerSockets> sockets) : sockets_(std::move(sockets)) {}

base::Result<std::unique_ptr<Listener>> Listener::open(const ListenerOptions& options,
                                                       const Credentials& credentials,
                                                       RequestHandler& handler) {
    auto sockets = std::make_unique<ListenerSockets>(options, credentials, handler);
    if (base::Status opened = sockets->open(credentials); !opened) return opened.error();
    sockets->begin();
    return std::unique_ptr<Listener>(new Listener(std::move(sockets)));
}

Listener::~Listener() {
    sockets_->finish();
}

std::uint16_t Listener::port() const {
    return sockets_->port();
}

void Listener::respond(RequestNumber number, HttpResponse response) {
    sockets_->tell(number, [response = std::move(response)](HttpConnection& client) mutable {
        client.respond(std::move(response));
    });
}

void Listener::piece(RequestNumber number, std::string bytes) {
    sockets_->tell(number, [bytes = std::move(bytes)](HttpConnection& c) { c.piece(bytes); });
}

void Listener::end(RequestNumber number) {
    sockets_->tell(number, [](HttpConnection& client) { client.end(); });
}

} // namespace maqueta::app
