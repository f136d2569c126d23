// The Listener serves HTTPS on 127.0.0.1 to whoever has the token, or plain HTTP to a browser.
//
// It owns the sockets on a thread of its own and knows nothing of Kubernetes but the form of a
// refusal. These requests end here and never reach the handler: those with another Host, an Origin
// (a web page), no token, more bytes than allowed, or bytes that come too slowly.
//
// Only listener.cpp includes Boost.Beast, which is slow to compile. Qt's sockets are missing in a
// build without the window. There is no HTTP/2: clients fall back to HTTP/1.1, with a connection
// for each watch.
#pragma once

#include "app/server/transport/credentials.h"
#include "app/server/transport/http.h"
#include "base/result.h"

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <memory>

namespace maqueta::app {

struct ListenerOptions {
    std::uint16_t port = 6443; // 0: any that is free
    // Plain HTTP without credentials. Only requests from other sites are refused.
    bool forBrowser = false;
    std::size_t mostConnections = 512;
    std::size_t mostHeadBytes = std::size_t{64} << 10; // request line and headers
    std::size_t mostBodyBytes = std::size_t{3} << 20;  // as kube-apiserver
    // Of a watch whose client does not read. It is cut off then, and lists anew.
    std::size_t mostWaitingBytes = std::size_t{16} << 20;
    // A whole volume must fit, because a command prints it at once.
    std::size_t mostWaitingMessageBytes = std::size_t{32} << 20;
    std::chrono::milliseconds headTime{10'000}; // for the TLS handshake, and for a request's head
    std::chrono::milliseconds bodyTime{30'000};
    std::chrono::milliseconds idleTime{90'000}; // between two requests, as kube-apiserver
};

// Holds the sockets, so that only listener.cpp includes Boost.Asio.
class ListenerSockets;

class Listener final : public ResponseWriter {
public:
    // Listens from now on; the handler must outlive the listener. An error when the port is taken.
    static base::Result<std::unique_ptr<Listener>>
    open(const ListenerOptions& options, const Credentials& credentials, RequestHandler& handler);
    // Ends the watches, tells the handler to forget every open request, and closes all sockets.
    ~Listener() override;
    Listener(const Listener&) = delete;
    Listener& operator=(const Listener&) = delete;

    std::uint16_t port() const;

    void respond(RequestNumber number, HttpResponse response) override;
    void piece(RequestNumber number, std::string bytes) override;
    void end(RequestNumber number) override;

private:
    explicit Listener(std::unique_ptr<ListenerSockets> sockets);
    std::unique_ptr<ListenerSockets> sockets_;
};

} // namespace maqueta::app
