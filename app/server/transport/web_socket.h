// A WebSocket carries messages over a connection that the listener has checked. Only listener.cpp
// includes this file, so that Boost.Beast is compiled once.
#pragma once

#include "app/server/transport/listener.h"

#include <boost/asio.hpp>
#include <boost/asio/ssl.hpp>
#include <boost/beast/core/buffers_to_string.hpp>
#include <boost/beast/core/flat_buffer.hpp>
#include <boost/beast/websocket.hpp>
#include <boost/beast/websocket/ssl.hpp>

#include <deque>

namespace maqueta::app {

class WebSocket : public std::enable_shared_from_this<WebSocket> {
public:
    using Stream = boost::asio::ssl::stream<boost::asio::ip::tcp::socket>;
    using Request = boost::beast::http::request<boost::beast::http::empty_body>;

    // Owns the stream and closes its socket.
    class Owner {
    public:
        virtual ~Owner() = default;
        virtual void heard(std::string message) = 0;
        virtual void close() = 0;
    };

    WebSocket(std::shared_ptr<Owner> owner, Stream& stream, const ListenerOptions& options)
        : owner_(std::move(owner))
        , options_(options)
        , socket_(stream)
        , settling_(stream.get_executor()) {}

    // Only the subprotocol is taken from the headers.
    void accept(const Request& request, Headers headers) {
        socket_.binary(true);
        socket_.auto_fragment(false);
        socket_.read_message_max(options_.mostBodyBytes);
        socket_.set_option(boost::beast::websocket::stream_base::decorator(
            [headers = std::move(headers)](boost::beast::websocket::response_type& head) {
                if (const std::string* protocol = headerOf(headers, "Sec-WebSocket-Protocol"))
                    head.set(boost::beast::http::field::sec_websocket_protocol, *protocol);
            }));
        socket_.async_accept(request, [self = shared_from_this()](const Error& error) {
            if (error) return self->owner_->close();
            self->read();
            self->settling_.expires_after(settlingTime);
            self->settling_.async_wait([self](const Error&) { self->flush(); });
        });
    }

    void send(std::string message) {
        if (ends_) return;
        waitingBytes_ += message.size();
        if (waitingBytes_ > options_.mostWaitingMessageBytes) return owner_->close();
        waiting_.push_back(std::move(message));
        if (idle_) flush();
    }

    // Closes once all messages are sent.
    void end() {
        if (!std::exchange(ends_, true) && idle_) flush();
    }

private:
    using Error = boost::system::error_code;
    // kubectl drops what comes before it has opened its channels (kubernetes/kubernetes#131189).
    // Its first message shows that it has.
    static constexpr std::chrono::milliseconds settlingTime{150};

    void read() {
        socket_.async_read(input_, [self = shared_from_this()](const Error& error, std::size_t) {
            if (error) return self->owner_->close();
            self->settling_.cancel();
            std::string message = boost::beast::buffers_to_string(self->input_.data());
            self->input_.clear();
            self->owner_->heard(std::move(message));
            self->read();
        });
    }

    void flush() {
        idle_ = waiting_.empty() && !ends_;
        if (idle_) return;
        if (waiting_.empty())
            return socket_.async_close(
                boost::beast::websocket::close_code::normal,
                [self = shared_from_this()](const Error&) { self->owner_->close(); });
        socket_.async_write(boost::asio::buffer(waiting_.front()),
                            [self = shared_from_this()](const Error& error, std::size_t) {
                                if (error) return self->owner_->close();
                                self->waitingBytes_ -= self->waiting_.front().size();
                                self->waiting_.pop_front();
                                self->flush();
                            });
    }

    std::shared_ptr<Owner> owner_;
    const ListenerOptions& options_;
    boost::beast::websocket::stream<Stream&, false> socket_; // Without compression.
    boost::asio::steady_timer settling_;
    boost::beast::flat_buffer input_;
    std::deque<std::string> waiting_;
    std::size_t waitingBytes_ = 0;
    bool idle_ = false; // Open, and not writing.
    bool ends_ = false;
};

} // namespace maqueta::app
