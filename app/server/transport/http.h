// Requests and responses cross between two threads as bytes and numbers alone. The Listener owns
// the sockets, on a thread of its own; the handler lives on the thread of the cluster, whose texts
// and counts may not leave it.
#pragma once

#include "app/server/transport/credentials.h"

#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace maqueta::app {

using Headers = std::vector<std::pair<std::string, std::string>>;
// The value of a header, whatever the case of its name; nullptr when it is not there.
const std::string* headerOf(const Headers& headers, std::string_view name);

struct HttpRequest {
    std::string method; // "GET"
    std::string target; // path and query, as they came: "/api/v1/pods?limit=500"
    Headers headers;
    std::string body;
    bool asksForWebSocket = false;
    // The listener has checked its signature. Empty for the administrator.
    std::string accountToken = {};
    std::string accountKey = {}; // The key that signs the tokens which the listener will accept.
    std::optional<CertificateHolder> holder = {};        // Verified. Counts before any token.
    std::shared_ptr<const Credentials> credentials = {}; // The listener's, to sign certificates.
};

// The value of a request's header; empty when it is not there.
std::string headerText(const HttpRequest& request, std::string_view name);

// The status that accepts a WebSocket. Each piece that follows is one message.
inline constexpr int switchingProtocols = 101;

struct HttpResponse {
    int status = 200;
    std::string contentType = "application/json";
    Headers headers;
    std::string body;
    bool goesOn = false; // a watch: pieces follow until its end
};

// Counts the requests of one Listener, from 1.
using RequestNumber = std::uint64_t;

// The Listener calls this on its own thread, so it must pass the request on and return at once.
class RequestHandler {
public:
    virtual ~RequestHandler() = default;
    virtual void ask(RequestNumber number, HttpRequest request) = 0;
    // A message has come over a WebSocket. Returns false when too many wait already, which ends
    // the connection.
    virtual bool hear(RequestNumber number, std::string message) = 0;
    // The client has gone, or has ended its watch: nobody waits for this answer any more.
    virtual void forget(RequestNumber number) = 0;
};

// Sends responses to clients. Any thread may call it; a response to a forgotten request is dropped.
class ResponseWriter {
public:
    virtual ~ResponseWriter() = default;
    virtual void respond(RequestNumber number, HttpResponse response) = 0;
    virtual void piece(RequestNumber number, std::string bytes) = 0; // of an answer that goes on
    virtual void end(RequestNumber number) = 0;
};

} // namespace maqueta::app
