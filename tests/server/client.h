// A client that sends what it is told, byte for byte, and reads the answer: for requests that no
// well-kept library would send.
#pragma once

#include "app/server/transport/credentials.h"

#include <openssl/ssl.h>

#include <cstdint>
#include <string>
#include <string_view>

namespace maqueta::tests {

class Client {
public:
    // Connects to 127.0.0.1. Trusts what the credentials name as their authority.
    Client(std::uint16_t port, const app::Credentials& credentials);
    ~Client();
    Client(const Client&) = delete;
    Client& operator=(const Client&) = delete;

    // Without it the connection is plain TCP. False when the server's certificate is not trusted.
    bool beginTls();
    // False when the connection is gone.
    bool send(std::string_view bytes);
    // All until the server closes.
    std::string readToEnd();
    // Until the text was seen, or the server has closed; what came after it stays unread.
    std::string readUntil(std::string_view text);
    // One answer with a Content-Length: its status line, headers and body.
    std::string readAnswer();
    // These two speak the frames of a WebSocket. A frame that closes it reads as "closed".
    bool sendMessage(std::string_view message);
    std::string readMessage();

private:
    std::string readBytes(std::size_t count);
    bool readMore();

    SSL_CTX* context_;
    SSL* tls_ = nullptr;
    int socket_;
    std::string seen_; // read, and not yet asked for
};

} // namespace maqueta::tests
