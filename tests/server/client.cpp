#include "server/client.h"

#include <openssl/pem.h>
#include <openssl/x509v3.h>

#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <csignal>

namespace maqueta::tests {

Client::Client(std::uint16_t port, const app::Credentials& credentials)
    : context_(SSL_CTX_new(TLS_client_method())), socket_(::socket(AF_INET, SOCK_STREAM, 0)) {
    ::fcntl(socket_, F_SETFD, FD_CLOEXEC);
    std::signal(SIGPIPE, SIG_IGN); // a server that closes is what many tests wait for
    BIO* pem = BIO_new_mem_buf(credentials.authority.data(),
                               static_cast<int>(credentials.authority.size()));
    X509* authority = PEM_read_bio_X509(pem, nullptr, nullptr, nullptr);
    X509_STORE_add_cert(SSL_CTX_get_cert_store(context_), authority);
    X509_free(authority);
    BIO_free(pem);
    SSL_CTX_set_verify(context_, SSL_VERIFY_PEER, nullptr);
    sockaddr_in server{};
    server.sin_family = AF_INET;
    server.sin_port = htons(port);
    server.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
    if (::connect(socket_, reinterpret_cast<sockaddr*>(&server), sizeof server) != 0)
        qFatal("nothing listens on port %d", port);
}

Client::~Client() {
    SSL_free(tls_);
    SSL_CTX_free(context_);
    ::close(socket_);
}

bool Client::beginTls() {
    tls_ = SSL_new(context_);
    SSL_set_fd(tls_, socket_);
    X509_VERIFY_PARAM_set1_ip_asc(SSL_get0_param(tls_), "127.0.0.1");
    X509_VERIFY_PARAM_set_flags(SSL_get0_param(tls_), X509_V_FLAG_X509_STRICT);
    return SSL_connect(tls_) == 1;
}

bool Client::send(std::string_view bytes) {
    while (!bytes.empty()) {
        const int size = static_cast<int>(bytes.size());
        const auto sent = tls_ ? SSL_write(tls_, bytes.data(), size)
                               : static_cast<int>(::send(socket_, bytes.data(), bytes.size(), 0));
        if (sent <= 0) return false;
        bytes.remove_prefix(static_cast<std::size_t>(sent));
    }
    return true;
}

bool Client::readMore() {
    std::array<char, 16384> chunk;
    const int size = static_cast<int>(chunk.size());
    const auto got = tls_ ? SSL_read(tls_, chunk.data(), size)
                          : static_cast<int>(::recv(socket_, chunk.data(), chunk.size(), 0));
    if (got <= 0) return false;
    seen_.append(chunk.data(), static_cast<std::size_t>(got));
    return true;
}

std::string Client::readToEnd() {
    while (readMore()) {
    }
    return std::exchange(seen_, {});
}

std::string Client::readUntil(std::string_view text) {
    std::size_t at = 0;
    while ((at = seen_.find(text)) == std::string::npos)
        if (!readMore()) return std::exchange(seen_, {});
    std::string out = seen_.substr(0, at + text.size());
    seen_.erase(0, out.size());
    return out;
}

std::string Client::readAnswer() {
    constexpr std::string_view length = "Content-Length: ";
    std::string out = readUntil("\r\n\r\n");
    const std::size_t at = out.find(length);
    const std::size_t size =
        at == std::string::npos ? 0 : std::stoul(out.substr(at + length.size()));
    return out + readBytes(size);
}

std::string Client::readBytes(std::size_t count) {
    while (seen_.size() < count && readMore()) {
    }
    std::string out = seen_.substr(0, count);
    seen_.erase(0, count);
    return out;
}

bool Client::sendMessage(std::string_view message) {
    constexpr std::size_t twoByteLength = 126;
    std::string frame = {'\x82', static_cast<char>(0x80 | std::min(message.size(), twoByteLength))};
    if (message.size() >= twoByteLength)
        frame += {static_cast<char>(message.size() >> 8), static_cast<char>(message.size())};
    return send(frame.append(4, '\0').append(message)); // A mask of zeros changes nothing.
}

std::string Client::readMessage() {
    const std::string head = readBytes(2);
    if (head.size() < 2 || head[0] == '\x88') return "closed";
    std::size_t size = static_cast<unsigned char>(head[1]);
    if (size >= 126) {
        const std::string digits = readBytes(size == 126 ? 2 : 8);
        size = 0;
        for (const char digit : digits) size = size << 8 | static_cast<unsigned char>(digit);
    }
    return readBytes(size);
}

} // namespace maqueta::tests
